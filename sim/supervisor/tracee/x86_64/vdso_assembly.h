/* SPDX-License-Identifier: Apache-2.0 */
/* The assembly code of the vDSO, which runs inside programs. Include arch.h instead. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_X86_64_VDSO_ASSEMBLY_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_X86_64_VDSO_ASSEMBLY_H

#include <stdint.h>

#define FAST_STACK_END 0x555000001000

/* Passes the registers to try_call in vdso_fast_path.c.
 *
 * A stub jumps here with the address of its syscall instruction in %rcx. Like that instruction,
 * this changes only %rax, %rcx and %r11, and uses none of the thread's stack, which in Go may be
 * almost full. Threads never switch in here, so one stack serves all. */
#define FAST_ENTRY                                                                                 \
    ".pushsection .text; .globl fast_entry; fast_entry:\n"                                         \
    "mov %rsp, %r11; movabs $0x555000001000, %rsp; push %r11; pushfq\n"                            \
    "push %r9; push %r8; push %r10; push %rdx; push %rsi; push %rdi; push %rcx; push %rax\n"       \
    "mov %rsp, %rdi; call try_call\n"                                                              \
    "pop %rax; pop %rcx; pop %rdi; pop %rsi; pop %rdx; pop %r10; pop %r8; pop %r9\n"               \
    "popfq; pop %rsp; mov %rcx, %r11; jmp *%rcx; .popsection"

/* A system call that does not stop. Returns its result. */
static inline long sv_call_gate(const void *gate, long number, const uint64_t arg[4])
{
    __asm__ volatile("mov %4, %%r10; call *%5"
                     : "+a"(number)
                     : "D"(arg[0]), "S"(arg[1]), "d"(arg[2]), "r"(arg[3]), "r"(gate)
                     : "rcx", "r10", "r11", "memory");
    return number;
}

/* An ordinary system call. Returns its result. */
static inline long sv_call_supervisor(long number, long first, void *second)
{
    __asm__ volatile("syscall" : "+a"(number) : "D"(first), "S"(second) : "rcx", "r11", "memory");
    return number;
}

#endif
