/* SPDX-License-Identifier: Apache-2.0 */
/* See elf_summary.h. */
#include "sim/supervisor/tracee/elf_summary.h"

#include "sim/supervisor/symbols/go_table.h"

#include <string.h>
#include <sys/stat.h>

#define CACHE_SLOTS 1021

struct summarizing {
    const struct sv_elf *file;
    struct sv_elf_summary summary;
};

static uint64_t function_offset(const struct sv_elf *f, const GElf_Sym *symbol)
{
    const uint8_t *code = sv_elf_bytes(f, symbol->st_value, symbol->st_size);
    const bool is_defined = GELF_ST_TYPE(symbol->st_info) == STT_FUNC && symbol->st_shndx && code;
    return is_defined && symbol->st_size >= SV_PATCH_BYTES ? code - f->data : 0;
}

static void read_symbol(void *cookie, const char *name, const GElf_Sym *symbol)
{
    struct summarizing *x = cookie;
    if (strcmp(name, "__msan_init") == 0 || strcmp(name, "__tsan_init") == 0)
        x->summary.has_sanitizer = true;
    else if (strcmp(name, "pthread_mutex_lock") == 0)
        x->summary.mutex_lock = function_offset(x->file, symbol);
    else if (strcmp(name, "_ZNSt13random_device9_M_getvalEv") == 0)
        x->summary.random_device = function_offset(x->file, symbol);
    else if (strcmp(name, "Py_BytesMain") == 0 || strcmp(name, "_Py_UnixMain") == 0)
        x->summary.is_python = true;
    else if (strcmp(name, "_ZN4node5StartEiPPc") == 0)
        x->summary.is_node = true;
}

struct sv_elf_summary sv_elf_summarize(const struct sv_elf *file)
{
    struct sv_go_table go;
    struct summarizing x = {file, {.is_position_independent = file->header.e_type == ET_DYN}};
    x.summary.is_go = sv_go_open(&go, file);
    sv_elf_symbols(file, read_symbol, &x);
    return x.summary;
}

struct sv_elf_summary sv_elf_of(const char *path)
{
    static struct entry {
        uint64_t key[5];
        struct sv_elf_summary summary;
    } cache[CACHE_SLOTS];
    struct stat s;
    if (stat(path, &s) != 0 || !S_ISREG(s.st_mode))
        return (struct sv_elf_summary){0};
    struct entry fresh = {
        .key = {s.st_dev, s.st_ino, s.st_size, s.st_ctim.tv_sec, s.st_ctim.tv_nsec}};
    struct entry *slot = &cache[s.st_ino % CACHE_SLOTS];
    if (memcmp(slot->key, fresh.key, sizeof fresh.key) == 0)
        return slot->summary;
    struct sv_elf file;
    if (sv_elf_open(&file, path)) {
        fresh.summary = sv_elf_summarize(&file);
        *slot = fresh;
    }
    sv_elf_close(&file);
    return fresh.summary;
}
