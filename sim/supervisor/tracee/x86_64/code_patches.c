/* SPDX-License-Identifier: Apache-2.0 */
/* Rewrites two library functions as they are loaded, in the process's memory only. */
#include "sim/supervisor/tracee/elf_summary.h"
#include "sim/supervisor/tracee/x86_64/stubs.h"

#include <sys/mman.h>

#define ENDBR64   "\xf3\x0f\x1e\xfa"
#define MOVED_MAX 8

struct __attribute__((packed)) lock_stub {
    uint8_t mov_rax[2];
    uint64_t counter;
    uint8_t yield[9]; /* decl (%rax); jns 1f; push $SYS_sched_yield; pop %rax; syscall; 1: */
    uint8_t moved[MOVED_MAX]; /* the instructions that the jump to this stub has replaced */
    uint8_t jmp_to_next_word[6];
    uint64_t rest;
};

/* The size of a typical prologue instruction that works at any address; 0 for any other. */
static size_t movable_size(const uint8_t *code)
{
    const size_t prefix = (code[0] & 0xf0) == 0x40;
    const uint8_t opcode = code[prefix], mode = code[prefix + 1] >> 6, base = code[prefix + 1] & 7;
    if ((opcode & 0xf8) == 0x50) /* push */
        return prefix + 1;
    if (opcode == 0x83 && mode == 3) /* arithmetic on a register and a small constant */
        return prefix + 3;
    if (opcode != 0x89 && opcode != 0x8b) /* mov */
        return 0;
    return mode == 3 ? prefix + 2 : mode == 1 && base != 4 ? prefix + 3 : 0;
}

/* A loop that polls under a mutex and counts its attempts never repeats a state, so spin_loops.c
 * cannot preempt it. Yielding after a fixed number of locks can, at the same point in every run. */
static void count_locks(const struct sv_thread *t, uint64_t function)
{
    uint8_t code[SV_PATCH_BYTES] = {0};
    sv_try_peek(t, function, code, sizeof code);
    const size_t start = memcmp(code, ENDBR64, strlen(ENDBR64)) == 0 ? strlen(ENDBR64) : 0;
    size_t end = start;
    while (end < start + JUMP_BYTES) {
        if (!movable_size(code + end))
            return;
        end += movable_size(code + end);
    }
    assert(end - start <= MOVED_MAX);
    struct lock_stub stub = {
        .mov_rax = {0x48, 0xb8},
        .counter = IN_PROGRAM(&sv.shared->free_locks),
        .yield = {0xff, 0x08, 0x79, 0x05, 0x6a, SYS_sched_yield, 0x58, 0x0f, 0x05},
        .jmp_to_next_word = {0xff, 0x25},
        .rest = function + end,
    };
    memset(stub.moved, NOP, sizeof stub.moved);
    memcpy(stub.moved, code + start, end - start);
    sv_jump_to_stub(t, function + start, &stub, sizeof stub);
}

/* libstdc++ uses rdseed or rdrand, which cannot be trapped. Call getrandom instead. */
static void replace_random_device(const struct sv_thread *t, uint64_t function)
{
    /* push %rax; mov %rsp, %rdi; push $4; pop %rsi; xor %edx, %edx; mov $SYS_getrandom, %eax;
     * syscall; pop %rax; ret */
    static const uint8_t code[SV_PATCH_BYTES] = {0x50, 0x48, 0x89, 0xe7, 0x6a, 0x04,
                                                 0x5e, 0x31, 0xd2, 0xb8, 0x3e, 0x01,
                                                 0x00, 0x00, 0x0f, 0x05, 0x58, 0xc3};
    sv_write_code(t, function, code, sizeof code);
}

static bool has_function(const struct sv_mapping *m, uint64_t offset)
{
    return offset && (m->access & PROT_EXEC) && offset >= m->offset &&
           offset - m->offset + SV_PATCH_BYTES <= m->end - m->start;
}

void sv_patch_code(const struct sv_thread *t, const struct sv_mapping *m)
{
    const struct sv_elf_summary elf = sv_elf_of(m->name);
    if (has_function(m, elf.mutex_lock))
        count_locks(t, m->start + elf.mutex_lock - m->offset);
    if (has_function(m, elf.random_device))
        replace_random_device(t, m->start + elf.random_device - m->offset);
    if (elf.is_go && (m->access & PROT_EXEC))
        sv_patch_go(t, m);
}

void sv_patch_program(const struct sv_thread *t, const char *real)
{
    if (!t->process->program_stubs && !sv_elf_of(real).random_device) /* which needs no stub */
        return;
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next)
        if (m->name[0] == '/')
            sv_patch_code(t, m);
}
