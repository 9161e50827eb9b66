/* SPDX-License-Identifier: Apache-2.0 */
/* See program_mapping.h. */
#include "sim/supervisor/tracee/program_mapping.h"

#include "sim/supervisor/tracee/tracee.h"

#include <sys/mman.h>

static bool read_at(int fd, void *to, size_t size, uint64_t offset)
{
    return pread(fd, to, size, (off_t)offset) == (ssize_t)size;
}

static bool is_mappable(const Elf64_Phdr *s, uint64_t file_size)
{
    return s->p_filesz <= s->p_memsz && s->p_memsz < PROGRAM_BYTES_MAX &&
           s->p_vaddr < PROGRAM_BYTES_MAX - s->p_memsz &&
           (!s->p_filesz || (s->p_offset <= file_size && s->p_filesz <= file_size - s->p_offset &&
                             (s->p_vaddr - s->p_offset) % HOST_PAGE_BYTES == 0));
}

bool sv_program_read(int fd, struct sv_program *p)
{
    const Elf64_Ehdr *h = &p->header;
    struct stat status;
    memset(p, 0, sizeof *p);
    if (fstat(fd, &status) != 0 || !read_at(fd, &p->header, sizeof *h, 0) ||
        memcmp(h->e_ident, ELFMAG, SELFMAG) != 0 || h->e_ident[EI_CLASS] != ELFCLASS64 ||
        h->e_machine != ARCH_ELF || (h->e_type != ET_EXEC && h->e_type != ET_DYN) ||
        h->e_phentsize != sizeof *p->segments || h->e_phnum > COUNT(p->segments) ||
        !read_at(fd, p->segments, h->e_phnum * sizeof *p->segments, h->e_phoff))
        return false;
    for (const Elf64_Phdr *s = p->segments; s < p->segments + h->e_phnum; s++) {
        if (s->p_type == PT_LOAD && !is_mappable(s, status.st_size))
            return false;
        if (s->p_type == PT_INTERP &&
            (s->p_filesz >= sizeof p->loader || !read_at(fd, p->loader, s->p_filesz, s->p_offset)))
            return false;
    }
    return true;
}

static bool map_segment(struct sv_thread *t, const Elf64_Phdr *s, uint64_t base, long fd)
{
    static const char zeros[HOST_PAGE_MAX];
    const uint64_t at = base + s->p_vaddr, skew = at % HOST_PAGE_BYTES;
    const uint64_t data_end = at + s->p_filesz;
    const uint64_t mapped_end = s->p_filesz ? roundup(data_end, HOST_PAGE_BYTES) : at - skew;
    const int flags = MAP_PRIVATE | MAP_FIXED;
    const int access =
        PROT_READ | ((s->p_flags & PF_W) ? PROT_WRITE : 0) | ((s->p_flags & PF_X) ? PROT_EXEC : 0);
    if (s->p_filesz &&
        KERNEL(t, mmap, at - skew, s->p_filesz + skew, access, flags, fd, s->p_offset - skew) < 0)
        return false;
    if (s->p_memsz > s->p_filesz && mapped_end > data_end && (access & PROT_WRITE))
        sv_poke(t, data_end, zeros, mapped_end - data_end);
    return at + s->p_memsz <= mapped_end ||
           KERNEL(t, mmap, mapped_end, at + s->p_memsz - mapped_end, access, flags | MAP_ANONYMOUS,
                  -1) >= 0;
}

static uint64_t *value_of(Elf64_auxv_t *vector, uint64_t type)
{
    for (; vector->a_type != type; vector++)
        assert(vector->a_type != AT_NULL);
    return &vector->a_un.a_val;
}

void sv_program_map(struct sv_thread *t, const struct sv_program *p, const char *real)
{
    const uint64_t base = p->header.e_type == ET_DYN ? PROGRAM_ADDRESS : 0, entry = PC_OF(t->regs);
    Elf64_auxv_t vector[64] = {0};
    const size_t size = sv_try_peek(t, t->process->auxiliary_vector, vector, sizeof vector);
    /* So far the vector describes the loader, whose headers are in its first page. */
    *value_of(vector, AT_BASE) = *value_of(vector, AT_PHDR) & -HOST_PAGE_BYTES;
    *value_of(vector, AT_PHNUM) = p->header.e_phnum;
    *value_of(vector, AT_ENTRY) = base + p->header.e_entry;
    PC_OF(t->regs) = AFTER_GATE;
    stpcpy(sv.shared->buffer, real);
    const long fd = KERNEL(t, openat, AT_FDCWD, IN_PROGRAM(sv.shared->buffer), O_RDONLY);
    for (const Elf64_Phdr *s = p->segments; s < p->segments + p->header.e_phnum; s++) {
        if (s->p_type != PT_LOAD)
            continue;
        if (fd < 0 || !map_segment(t, s, base, fd))
            sv_fail(t, sv_format("cannot map '%s'; check that its file system allows execution",
                                 real));
        if (p->header.e_phoff - s->p_offset < s->p_filesz)
            *value_of(vector, AT_PHDR) = base + s->p_vaddr + p->header.e_phoff - s->p_offset;
    }
    KERNEL(t, close, fd);
    PC_OF(t->regs) = entry;
    sv_poke(t, t->process->auxiliary_vector, vector, size);
}
