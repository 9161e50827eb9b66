/* SPDX-License-Identifier: Apache-2.0 */
/* See elf_summary.h. */
#include "sim/supervisor/tracee/elf_summary.h"

#include <elf.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define CACHE_SLOTS 1021

struct elf_file {
    const uint8_t *data;
    size_t size;
    Elf64_Ehdr header;
};

static bool contains(const struct elf_file *f, uint64_t offset, uint64_t size)
{
    return offset <= f->size && size <= f->size - offset;
}

/* An empty section if it is not within the file. */
static Elf64_Shdr section_at(const struct elf_file *f, size_t index)
{
    Elf64_Shdr s = {0};
    if (index < f->header.e_shnum && contains(f, f->header.e_shoff, (index + 1) * sizeof s))
        memcpy(&s, f->data + f->header.e_shoff + index * sizeof s, sizeof s);
    return contains(f, s.sh_offset, s.sh_size) ? s : (Elf64_Shdr){0};
}

static uint64_t function_offset(const struct elf_file *f, const Elf64_Sym *symbol)
{
    const Elf64_Shdr code = section_at(f, symbol->st_shndx);
    const uint64_t offset = symbol->st_value - code.sh_addr;
    const bool is_defined = ELF64_ST_TYPE(symbol->st_info) == STT_FUNC && offset < code.sh_size;
    return is_defined && symbol->st_size >= SV_PATCH_BYTES ? code.sh_offset + offset : 0;
}

static void read_symbols(const struct elf_file *f, Elf64_Shdr table, struct sv_elf_summary *out)
{
    const Elf64_Shdr names = section_at(f, table.sh_link);
    Elf64_Sym symbol;
    if (!names.sh_size || f->data[names.sh_offset + names.sh_size - 1] != 0)
        return;
    for (size_t at = 0; at + sizeof symbol <= table.sh_size; at += sizeof symbol) {
        memcpy(&symbol, f->data + table.sh_offset + at, sizeof symbol);
        if (symbol.st_name >= names.sh_size)
            continue;
        const char *name = (const char *)f->data + names.sh_offset + symbol.st_name;
        if (strcmp(name, "__msan_init") == 0 || strcmp(name, "__tsan_init") == 0)
            out->has_sanitizer = true;
        else if (strcmp(name, "pthread_mutex_lock") == 0)
            out->mutex_lock = function_offset(f, &symbol);
        else if (strcmp(name, "_ZNSt13random_device9_M_getvalEv") == 0)
            out->random_device = function_offset(f, &symbol);
    }
}

/* ---- Go: see pcHeader and moduledata in its runtime/symtab.go ---- */

#define GO_MAGIC_1_18  0xfffffff0
#define GO_MAGIC_1_20  0xfffffff1
#define GO_MODULE_TEXT 176 /* the offset of moduledata.text */

struct go_header {
    uint32_t magic, sizes;
    uint64_t count, files, text, names, other_tables[3], entries;
};

static bool read_at(const struct elf_file *f, uint64_t offset, void *to, size_t size)
{
    return contains(f, offset, size) && memcpy(to, f->data + offset, size);
}

static const char *string_at(const struct elf_file *f, uint64_t offset)
{
    const bool is_valid = offset < f->size && memchr(f->data + offset, 0, f->size - offset);
    return is_valid ? (const char *)f->data + offset : "";
}

/* Go puts ".data.rel.ro" before some names in a position-independent program. */
static Elf64_Shdr section_named(const struct elf_file *f, const char *wanted)
{
    static const char prefix[] = ".data.rel.ro";
    const uint64_t names = section_at(f, f->header.e_shstrndx).sh_offset;
    for (size_t i = 0; i < f->header.e_shnum; i++) {
        const char *name = string_at(f, names + section_at(f, i).sh_name);
        name += strncmp(name, prefix, strlen(prefix)) == 0 ? strlen(prefix) : 0;
        if (strcmp(name, wanted) == 0)
            return section_at(f, i);
    }
    return (Elf64_Shdr){0};
}

static struct sv_go_table read_go_table(const struct elf_file *f)
{
    const Elf64_Shdr table = section_named(f, ".gopclntab");
    struct go_header h;
    if (!read_at(f, table.sh_offset, &h, sizeof h) || h.count >= table.sh_size ||
        (h.magic != GO_MAGIC_1_18 && h.magic != GO_MAGIC_1_20))
        return (struct sv_go_table){0};
    const Elf64_Shdr text = section_named(f, ".text"), module = section_named(f, ".go.module");
    if (module.sh_size) /* since Go 1.26 */
        read_at(f, module.sh_offset + GO_MODULE_TEXT, &h.text, sizeof h.text);
    if (h.text - text.sh_addr >= text.sh_size)
        return (struct sv_go_table){0};
    return (struct sv_go_table){.count = h.count,
                                .entries = table.sh_offset + h.entries,
                                .names = table.sh_offset + h.names,
                                .code = text.sh_offset + h.text - text.sh_addr};
}

struct sv_function sv_go_function(const uint8_t *data, size_t size, const struct sv_go_table *go,
                                  uint64_t index)
{
    const struct elf_file f = {.data = data, .size = size};
    struct {
        uint32_t start, details;
    } entry[2];
    uint32_t name;
    if (!read_at(&f, go->entries + index * sizeof *entry, entry, sizeof entry) ||
        !read_at(&f, go->entries + entry->details + sizeof entry->start, &name, sizeof name) ||
        !contains(&f, go->code + entry->start, entry[1].start - entry->start))
        return (struct sv_function){.name = ""};
    return (struct sv_function){string_at(&f, go->names + name), go->code + entry->start,
                                entry[1].start - entry->start};
}

/* ---- The summary ---- */

struct sv_elf_summary sv_elf_parse(const uint8_t *data, size_t size)
{
    struct elf_file f = {.data = data, .size = size};
    struct sv_elf_summary summary = {0};
    if (size < sizeof f.header || memcmp(data, ELFMAG, SELFMAG) != 0)
        return summary;
    memcpy(&f.header, data, sizeof f.header);
    summary.is_position_independent = f.header.e_type == ET_DYN;
    summary.go = read_go_table(&f);
    for (size_t i = 0; i < f.header.e_shnum; i++) {
        const Elf64_Shdr s = section_at(&f, i);
        if (s.sh_type == SHT_DYNSYM || s.sh_type == SHT_SYMTAB)
            read_symbols(&f, s, &summary);
    }
    return summary;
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
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return fresh.summary;
    void *data = mmap(NULL, s.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
    close(fd);
    if (data != MAP_FAILED) {
        fresh.summary = sv_elf_parse(data, s.st_size);
        *slot = fresh;
        munmap(data, s.st_size);
    }
    return fresh.summary;
}
