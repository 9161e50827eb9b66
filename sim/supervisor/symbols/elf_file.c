/* SPDX-License-Identifier: Apache-2.0 */
/* See elf_file.h. */
#include "sim/supervisor/symbols/elf_file.h"

#include "sim/supervisor/supervisor_state.h"

#include <elfutils/libdwelf.h>
#include <sys/mman.h>
#include <zlib.h>

#define BUILD_ID_MIN 16 /* bytes; some build systems write a short constant */
#define BUILD_ID_MAX 64
#define GO_NOTE_MIN  64

bool sv_elf_open_memory(struct sv_elf *f, uint8_t *data, size_t size)
{
    *f = (struct sv_elf){.data = data, .size = size};
    (void)elf_version(EV_CURRENT);
    if (size >= sizeof f->header && data[EI_CLASS] == ELFCLASS64 && data[EI_DATA] == ELFDATA2LSB)
        f->elf = elf_memory((char *)data, size);
    if (!gelf_getehdr(f->elf, &f->header) || f->header.e_machine != ARCH_ELF)
        sv_elf_close(f);
    return f->elf != NULL;
}

bool sv_elf_open(struct sv_elf *f, const char *path)
{
    struct stat s;
    *f = (struct sv_elf){0};
    if (stat(path, &s) != 0 || !S_ISREG(s.st_mode))
        return false;
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    /* libelf updates a section's header when it decompresses the section. */
    uint8_t *data = mmap(NULL, s.st_size, PROT_READ | PROT_WRITE, MAP_PRIVATE, fd, 0);
    close(fd);
    if (data == MAP_FAILED)
        return false;
    if (sv_elf_open_memory(f, data, s.st_size))
        f->is_mapped = true;
    else
        munmap(data, s.st_size);
    return f->is_mapped;
}

void sv_elf_close(struct sv_elf *f)
{
    elf_end(f->elf);
    if (f->is_mapped)
        munmap((void *)f->data, f->size);
    *f = (struct sv_elf){0};
}

static bool fits(uint64_t offset, uint64_t size, uint64_t whole)
{
    return offset <= whole && size <= whole - offset;
}

struct sv_section sv_elf_section(const struct sv_elf *f, const char *name)
{
    size_t names = 0;
    GElf_Shdr h;
    (void)elf_getshdrstrndx(f->elf, &names);
    for (Elf_Scn *s = NULL; (s = elf_nextscn(f->elf, s)) && gelf_getshdr(s, &h);) {
        const char *own = elf_strptr(f->elf, names, h.sh_name);
        if (own && strcmp(own, name) == 0 && h.sh_type != SHT_NOBITS &&
            fits(h.sh_offset, h.sh_size, f->size))
            return (struct sv_section){f->data + h.sh_offset, h.sh_addr, h.sh_size};
    }
    return (struct sv_section){0};
}

const uint8_t *sv_elf_bytes(const struct sv_elf *f, uint64_t address, uint64_t size)
{
    GElf_Phdr h;
    for (int i = 0; gelf_getphdr(f->elf, i, &h); i++)
        if (h.p_type == PT_LOAD && fits(address - h.p_vaddr, size, h.p_filesz) &&
            fits(h.p_offset, h.p_filesz, f->size))
            return f->data + h.p_offset + (address - h.p_vaddr);
    return NULL;
}

bool sv_elf_is_executable(const struct sv_elf *f)
{
    const struct sv_section dynamic = sv_elf_section(f, ".dynamic");
    Elf64_Dyn entry;
    for (size_t at = 0; at + sizeof entry <= dynamic.size; at += sizeof entry) {
        memcpy(&entry, dynamic.data + at, sizeof entry);
        if (entry.d_tag == DT_DEBUG)
            return true;
    }
    return f->header.e_type == ET_EXEC;
}

void sv_elf_symbols(const struct sv_elf *f,
                    void (*visit)(void *cookie, const char *name, const GElf_Sym *symbol),
                    void *cookie)
{
    GElf_Shdr h;
    GElf_Sym symbol;
    for (Elf_Scn *s = NULL; (s = elf_nextscn(f->elf, s)) && gelf_getshdr(s, &h);) {
        if (h.sh_type != SHT_SYMTAB && h.sh_type != SHT_DYNSYM)
            continue;
        Elf_Data *table = elf_getdata(s, NULL);
        for (int i = 0; gelf_getsym(table, i, &symbol); i++) {
            const char *name = elf_strptr(f->elf, h.sh_link, symbol.st_name);
            if (name)
                visit(cookie, name, &symbol);
        }
    }
}

/* In hexadecimal; empty if there is none. */
static void read_build_id(const struct sv_elf *f, char text[2 * BUILD_ID_MAX + 1])
{
    const void *id = NULL;
    const ssize_t size = dwelf_elf_gnu_build_id(f->elf, &id);
    text[0] = 0;
    for (ssize_t i = 0; i < MIN(size, BUILD_ID_MAX); i++)
        (void)snprintf(text + 2 * i, 3, "%02x", ((const uint8_t *)id)[i]);
}

/* The checksum identifies a file without a build id. */
static bool open_with_id(struct sv_elf *f, const char *path, const char *wanted, uint32_t checksum)
{
    char id[2 * BUILD_ID_MAX + 1];
    if (!sv_elf_open(f, path))
        return false;
    read_build_id(f, id);
    if (strcmp(id, wanted) != 0 || (!id[0] && crc32_z(0, f->data, f->size) != checksum))
        sv_elf_close(f);
    return f->elf != NULL;
}

bool sv_elf_open_debug(struct sv_elf *debug, const struct sv_elf *f, const char *path)
{
    char id[2 * BUILD_ID_MAX + 1];
    GElf_Word sum = 0;
    const char *link = dwelf_elf_gnu_debuglink(f->elf, &sum);
    const int directory = (int)(basename(path) - path);
    *debug = (struct sv_elf){0};
    read_build_id(f, id);
    if (id[0] &&
        open_with_id(debug, sv_format("/usr/lib/debug/.build-id/%.2s/%s.debug", id, id + 2), id, 0))
        return true;
    return link &&
           (open_with_id(debug, sv_format("%.*s.debug/%s", directory, path, link), id, sum) ||
            open_with_id(debug, sv_format("%.*s%s", directory, path, link), id, sum));
}

uint64_t sv_elf_key(const struct sv_elf *f)
{
    const struct sv_section go = sv_elf_section(f, ".note.go.buildid");
    const void *id = NULL;
    const ssize_t size = dwelf_elf_gnu_build_id(f->elf, &id);
    if (go.size >= GO_NOTE_MIN)
        return sv_hash(f->size, go.data, go.size);
    /* Go derives the GNU id from its own, even from a constant one. */
    if (size >= BUILD_ID_MIN && !go.size)
        return sv_hash(f->size, id, size);
    return sv_hash(0, f->data, f->size);
}
