/* SPDX-License-Identifier: Apache-2.0 */
/* Gives each new image the same addresses, whether or not ASLR can be disabled.
 *
 * Before the first instruction, only the registers and the stack point into the image, so it can
 * be moved. The kernel places later mappings in the highest gap below a random base. We reserve
 * every address that this base can have, so the first gap is always the one below the loader:
 *
 *   program | heap ... shared memory ... libraries | loader | stubs | reserved | ... stack */
#include "sim/supervisor/needed_calls.h"
#include "sim/supervisor/tracee/elf_summary.h"
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#define HEAP_ADDRESS    (PROGRAM_ADDRESS + PROGRAM_BYTES_MAX)
#define STACK_GAP_MIN   (UINT64_C(128) << 20) /* that the kernel leaves above the base */
#define STACK_SPARE     (128 << 10)
#define AUXILIARY_BYTES 1024       /* fixed, because the length of the vector varies by kernel */
#define ANONYMOUS       (MAP_PRIVATE | MAP_ANONYMOUS)

struct image {
    const struct sv_mapping *parts, *last_part; /* the program's come before the loader's */
    const struct sv_mapping *stack;
    uint64_t vdso;               /* the kernel's, which is near the base */
    uint64_t *words, *auxiliary; /* our copy of the stack, and the vector within it */
    uint64_t program_shift, loader_shift;
};

uint64_t sv_layout_reserved_bytes(void)
{
    struct rlimit limit;
    if (prctl(PR_SET_MM, PR_SET_MM_MAP_SIZE, &(unsigned){0}, 0, 0) != 0 ||
        getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur != RLIM_INFINITY)
        return 0;
    return STACK_END - STACK_GAP_MIN - STUBS_USUAL + MAP_32BIT_BYTES;
}

bool sv_layout_is_reserved(const struct sv_thread *t, uint64_t start, uint64_t size)
{
    const bool is_low = start >= MAP_32BIT_BASE && start < MAP_32BIT_BASE + MAP_32BIT_BYTES;
    if (!sv.reserved_bytes || !t->process->stubs || (start < t->process->stubs && !is_low))
        return false;
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next)
        if (m->start <= start && start < m->end)
            return size <= m->end - start && m->access == PROT_NONE && !m->name[0];
    return false;
}

static void check(const struct sv_thread *t, long result)
{
    if (result < 0)
        sv_fail_with(
            t, (int)-result,
            sv_format("cannot give a program fixed addresses: %s; raise its 'ulimit -v', or "
                      "use 'time: real'",
                      strerror((int)-result)));
}

static bool is_part(const struct sv_mapping *m)
{
    return m->start != SHARED_ADDRESS && strncmp(m->name, "[v", 2) != 0 &&
           strcmp(m->name, "[stack]") != 0;
}

static struct image read_image(const struct sv_thread *t)
{
    struct image image = {0};
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next) {
        if (is_part(m)) {
            image.parts = image.parts ? image.parts : m;
            image.last_part = m;
        } else if (strcmp(m->name, "[stack]") == 0) {
            image.stack = m;
        } else if (m->name[0] == '[' && m->start < STACK_END && !image.vdso) {
            image.vdso = m->start;
        }
    }
    if (!image.stack || !image.parts)
        return (struct image){0};
    image.words = sv_scratch(image.stack->end - SP_OF(t->regs));
    sv_peek(t, SP_OF(t->regs), image.words, image.stack->end - SP_OF(t->regs));
    image.auxiliary = image.words + image.words[0] + 2;
    while (*image.auxiliary++) /* skip the environment */
        continue;
    return image;
}

static uint64_t *auxiliary_value(const struct image *image, uint64_t type)
{
    uint64_t *entry = image->auxiliary;
    for (; entry[0] != type; entry += 2)
        assert(entry[0] != AT_NULL);
    return &entry[1];
}

static void move_code(struct sv_thread *t, const struct image *image)
{
    const uint64_t loader = *auxiliary_value(image, AT_BASE);
    for (const struct sv_mapping *m = image->parts; m; m = m->next) {
        const uint64_t size = m->end - m->start;
        const uint64_t shift =
            loader && m->start >= loader ? image->loader_shift : image->program_shift;
        if (shift && is_part(m))
            check(t, KERNEL(t, mremap, m->start, size, size, MREMAP_MAYMOVE | MREMAP_FIXED,
                            m->start + shift));
    }
    *auxiliary_value(image, AT_BASE) += image->loader_shift;
    *auxiliary_value(image, AT_PHDR) += image->program_shift;
    *auxiliary_value(image, AT_ENTRY) += image->program_shift;
}

static void move_kernel_vdso(struct sv_thread *t)
{
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next)
        if (strcmp(m->name, "[vdso]") == 0)
            check(t, KERNEL(t, mremap, m->start, m->end - m->start, m->end - m->start,
                            MREMAP_MAYMOVE | MREMAP_FIXED, KERNEL_VDSO));
}

/* This also removes the old stack, and the kernel's vDSO unless that has been moved. */
static void reserve_from(struct sv_thread *t, uint64_t start)
{
    struct rlimit stack = {0};
    prlimit(t->real_id, RLIMIT_STACK, NULL, &stack);
    const uint64_t end = STACK_END - MAX(STACK_GAP_MIN, stack.rlim_cur & -HOST_PAGE_BYTES);
    check(t, KERNEL(t, munmap, start, STACK_END - start));
    check(t, KERNEL(t, mmap, start, end - start, PROT_NONE, ANONYMOUS | MAP_FIXED, -1));
    KERNEL(t, madvise, start, end - start, MADV_DONTDUMP); /* or gcore would write all of it */
    if (MAP_32BIT_BYTES)
        KERNEL(t, mmap, MAP_32BIT_BASE, MAP_32BIT_BYTES, PROT_NONE, ANONYMOUS | MAP_FIXED_NOREPLACE,
               -1);
}

/* The stack holds the vectors, up to the platform's name; a gap of random size; and the strings. */
static struct prctl_mm_map *rebuild_stack(struct sv_thread *t, const struct image *image)
{
    uint64_t *words = image->words, *variables = words + words[0] + 2;
    uint64_t *file_name = auxiliary_value(image, AT_EXECFN);
    const uint64_t old_top = SP_OF(t->regs), old_end = image->stack->end;
    const uint64_t shift = STACK_END - old_end;
    const uint64_t environment = *variables ? *variables : *file_name;
    const uint64_t strings = words[0] ? words[1] : environment;
    const uint64_t size = *auxiliary_value(image, AT_PLATFORM) + sizeof ARCH_NAME - old_top;
    const uint64_t room = (image->auxiliary - words) * sizeof *words + AUXILIARY_BYTES;
    const uint64_t top = (strings + shift - room) & -16;
    const uint64_t start = (top & -HOST_PAGE_BYTES) - STACK_SPARE;
    assert(size <= room && old_top + size <= strings && strings < old_end);
    for (uint64_t *pointer = words + 1; pointer < image->auxiliary; pointer++)
        *pointer += *pointer ? shift : 0;
    *file_name += shift;
    *auxiliary_value(image, AT_PLATFORM) += top - old_top;
    *auxiliary_value(image, AT_RANDOM) += top - old_top;
    check(t, KERNEL(t, mmap, start, STACK_END - start, image->stack->access,
                    ANONYMOUS | MAP_FIXED | MAP_GROWSDOWN, -1));
    sv_poke(t, top, words, size);
    sv_poke(t, strings + shift, (char *)words + (strings - old_top), old_end - strings);
    SP_OF(t->regs) = top;

    const uint64_t code = image->parts->start + image->program_shift;
    struct prctl_mm_map *layout = sv_scratch(sizeof *layout);
    *layout = (struct prctl_mm_map){
        .start_code = code,
        .end_code = code + 1,
        .start_data = code,
        .end_data = code + 1,
        .start_brk = HEAP_ADDRESS,
        .brk = HEAP_ADDRESS,
        .start_stack = top,
        .arg_start = strings + shift,
        .arg_end = environment + shift,
        .env_start = environment + shift,
        .env_end = *file_name,
        .auxv = (void *)(top + (image->auxiliary - words) * sizeof *words),
        .auxv_size = (auxiliary_value(image, AT_NULL) + 1 - image->auxiliary) * sizeof *words,
        .exe_fd = -1,
    };
    return layout;
}

static void map_stubs(struct sv_thread *t, uint64_t at)
{
    const long result =
        KERNEL(t, mmap, at, sizeof sv.shared->stubs, PROT_READ | PROT_EXEC,
               MAP_SHARED | MAP_FIXED_NOREPLACE, SHARED_FD, offsetof(struct sv_shared, stubs));
    t->process->stubs = (uint64_t)result == at ? at : 0;
}

static void keep_layout(struct sv_thread *t)
{
    t->process->stubs = 0;
    if (sv.has_aslr)
        sv_warn(NULL, "address space randomization (ASLR) cannot be disabled here, so runs of one "
                      "seed may differ; remove any 'ulimit -v' or, " DOCKER_REMEDY);
    else
        map_stubs(t, STUBS_UNMOVED);
}

const struct prctl_mm_map *sv_layout_fix(struct sv_thread *t, const char *program)
{
    const struct sv_elf_summary elf = sv_elf_of(program ? program : sv_real_proc(t, "exe"));
    const uint64_t stubs = elf.has_sanitizer ? STUBS_SANITIZED : STUBS_USUAL;
    const uint64_t reserved = stubs + sizeof sv.shared->stubs, entry = PC_OF(t->regs);
    struct image image = read_image(t);
    const struct prctl_mm_map *layout = NULL;
    PC_OF(t->regs) = AFTER_GATE;
    if (!sv.reserved_bytes || image.vdso < reserved) { /* an unlimited stack lowers the base */
        keep_layout(t);
    } else {
        if (program)
            image.program_shift = stubs - image.last_part->end;
        else if (elf.is_position_independent)
            image.program_shift = PROGRAM_ADDRESS - image.parts->start;
        if (*auxiliary_value(&image, AT_BASE))
            image.loader_shift = stubs - image.last_part->end;
        move_code(t, &image);
        if (KERNEL_VDSO)
            move_kernel_vdso(t);
        reserve_from(t, reserved);
        map_stubs(t, stubs);
        layout = rebuild_stack(t, &image);
    }
    PC_OF(t->regs) = entry + (image.loader_shift ? image.loader_shift : image.program_shift);
    return layout;
}

void sv_layout_publish(struct sv_thread *t, const struct prctl_mm_map *layout)
{
    const uint64_t entry = PC_OF(t->regs);
    if (!layout)
        return;
    memcpy(sv.shared->buffer, layout, sizeof *layout);
    PC_OF(t->regs) = AFTER_GATE;
    /* This form of PR_SET_MM needs no capability. */
    check(t, KERNEL(t, prctl, PR_SET_MM, PR_SET_MM_MAP, IN_PROGRAM(sv.shared->buffer),
                    sizeof *layout));
    PC_OF(t->regs) = entry;
}
