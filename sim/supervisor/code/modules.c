/* SPDX-License-Identifier: Apache-2.0 */
/* See modules.h. */
#include "sim/supervisor/code/modules.h"

#include "sim/supervisor/out_of_memory.h"
#include "sim/supervisor/symbols/code_names.h"
#include "sim/supervisor/symbols/elf_file.h"
#include "sim/supervisor/tracee/elf_summary.h"

#include <sys/mman.h>

#define CACHED_FILES 1021

static struct sv_binary *binaries;

void *sv_keep(size_t size)
{
    void *memory = calloc(1, size + 1);
    if (!memory)
        sv_memory_short();
    return memory;
}

static struct sv_binary *find_binary(const struct sv_elf *file, const char *path)
{
    const uint64_t key = sv_elf_key(file);
    struct sv_binary *b = binaries;
    GElf_Phdr segment;
    while (b && b->key != key)
        b = b->next;
    if (b)
        return b;
    b = sv_keep(sizeof *b);
    b->key = key;
    (void)snprintf(b->name, sizeof b->name, "%s", basename(path));
    const struct sv_elf_summary elf = sv_elf_of(path);
    b->is_runtime = elf.is_python || elf.is_node || sv_is_part_of_python(path) ||
                    strstr(path, "/gconv/") || (!elf.is_go && sv_is_runtime_binary(b->name));
    size_t count = 0;
    for (int i = 0; count < COUNT(b->segments) && gelf_getphdr(file->elf, i, &segment); i++)
        if (segment.p_type == PT_LOAD && (segment.p_flags & PF_X))
            b->segments[count++] = segment;
    b->next = binaries;
    binaries = b;
    return b;
}

/* Null if it is no ELF file, or has been deleted. */
static struct sv_binary *binary_of(const char *path)
{
    static struct cached_file {
        uint64_t version[5];
        struct sv_binary *binary;
    } cache[CACHED_FILES];
    struct sv_elf file;
    struct stat s;
    if (stat(path, &s) != 0)
        return NULL;
    const struct cached_file fresh = {
        .version = {s.st_dev, s.st_ino, s.st_size, s.st_ctim.tv_sec, s.st_ctim.tv_nsec}};
    struct cached_file *slot = &cache[s.st_ino % CACHED_FILES];
    if (memcmp(slot->version, fresh.version, sizeof fresh.version) != 0) {
        *slot = fresh;
        if (sv_elf_open(&file, path))
            slot->binary = find_binary(&file, path);
        sv_elf_close(&file);
    }
    return slot->binary;
}

/* Lists are shared with children. So a change only adds an entry without a binary, which hides the
 * older ones in its range and marks the list as out of date. */
void sv_modules_changed(struct sv_process *p, uint64_t start, uint64_t end)
{
    p->code.generation = 0;
    if (!p->code.modules)
        return;
    struct sv_module *change = sv_alloc(sizeof *change);
    *change = (struct sv_module){.next = p->code.modules, .start = start, .end = end};
    p->code.modules = change;
}

static const struct sv_module *find_module(const struct sv_module *m, uint64_t address)
{
    while (m && (address < m->start || address >= m->end))
        m = m->next;
    return m && m->binary ? m : NULL;
}

/* `known` may be null. It keeps a file that has been deleted since. */
static void add_module(struct sv_process *p, const struct sv_mapping *m,
                       const struct sv_module *known)
{
    struct sv_binary *b = known ? known->binary : binary_of(m->name);
    for (size_t i = 0; b && i < COUNT(b->segments); i++) {
        const Elf64_Phdr *s = &b->segments[i];
        if (s->p_offset + s->p_filesz <= m->offset || s->p_offset >= m->offset + m->end - m->start)
            continue;
        struct sv_module *module = sv_alloc(sizeof *module + strlen(m->name) + 1);
        *module = (struct sv_module){.next = p->code.modules,
                                     .start = m->start,
                                     .end = m->end,
                                     .bias = m->start - m->offset - (s->p_vaddr - s->p_offset),
                                     .binary = b,
                                     .is_covered = known && known->is_covered};
        stpcpy(module->path, m->name);
        p->code.modules = module;
        return;
    }
}

struct sv_module *sv_modules(const struct sv_thread *t)
{
    struct sv_process *p = t->process;
    struct sv_module *old = p->code.modules;
    if ((old && old->binary) || !p->executable) /* before its first execve, it runs our code */
        return old;
    p->code.modules = NULL;
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next)
        if ((m->access & PROT_EXEC) && m->name[0] == '/')
            add_module(p, m, find_module(old, m->start));
    return p->code.modules;
}

const struct sv_module *sv_module_at(const struct sv_thread *t, uint64_t address)
{
    return find_module(sv_modules(t), address);
}

const char *sv_module_file(const struct sv_module *m)
{
    return binary_of(m->path) == m->binary ? m->path : "";
}

const struct sv_code_map *sv_module_map(const struct sv_module *m)
{
    static struct sv_code_map empty;
    struct sv_binary *b = m->binary;
    struct sv_code_map *map = b->map.count || sv_module_file(m)[0] ? &b->map : &empty;
    if (!map->count)
        *map = sv_code_map_of(sv_module_file(m), b->is_runtime);
    return map;
}
