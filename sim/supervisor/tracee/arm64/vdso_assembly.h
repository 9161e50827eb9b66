/* SPDX-License-Identifier: Apache-2.0 */
/* The assembly code of the vDSO, which runs inside programs. Include arch.h instead. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_VDSO_ASSEMBLY_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_VDSO_ASSEMBLY_H

#include <stdint.h>

#define FAST_STACK_END 0x1f0001000

/* clang-format off */
#define SCRATCH_REGISTERS(op)                                                                      \
    op " x0, x1, [x16, 16];" op " x2, x3, [x16, 32];" op " x4, x5, [x16, 48]\n"                    \
    op " x6, x7, [x16, 64];" op " x8, x9, [x16, 80];" op " x10, x11, [x16, 96]\n"                  \
    op " x12, x13, [x16, 112];" op " x14, x15, [x16, 128];" op " x17, x18, [x16, 144]\n"

/* Without vector registers, compilers call these for large structs. */
#define MEMORY_FUNCTIONS                                                                           \
    ".globl memcpy, memset; .hidden memcpy, memset\n"                                              \
    "1: sub x2, x2, 1; ldrb w3, [x1, x2]; strb w3, [x0, x2]; memcpy: cbnz x2, 1b; ret\n"           \
    "1: sub x2, x2, 1; strb w1, [x0, x2]; memset: cbnz x2, 1b; ret\n"

/* Passes the registers to try_call in vdso_fast_path.c.
 *
 * A stub calls this, having saved x16 and x30. If the call is answered, it returns one instruction
 * later, with the result in x0. Nothing else changes. Threads never switch in here, so one stack
 * serves all. */
#define FAST_ENTRY                                                                                 \
    ".pushsection .text; .balign 4; .globl fast_entry; fast_entry:\n"                              \
    "mov x16, 0x1f0000000; add x16, x16, 4096 - 192; stp x8, x30, [x16]\n"                         \
    SCRATCH_REGISTERS("stp")                                                                       \
    "mov x0, sp; mrs x1, nzcv; stp x0, x1, [x16, 160]; str x30, [x16, 176]\n"                      \
    "mov sp, x16; mov x0, x16; bl try_call; mov x16, sp\n"                                         \
    "ldp x8, x30, [x16]; ldr w1, [x16, 176]; cmp w1, w30; b.eq 1f; str x8, [x16, 16]\n"            \
    "1: ldp x0, x1, [x16, 160]; mov sp, x0; msr nzcv, x1\n"                                        \
    SCRATCH_REGISTERS("ldp")                                                                       \
    "ret\n" MEMORY_FUNCTIONS ".popsection"
/* clang-format on */

/* A system call that does not stop. Returns its result. */
static inline long sv_call_gate(const void *gate, long number, const uint64_t arg[4])
{
    __asm__ volatile("mov x8, %0; ldp x0, x1, [%1]; ldp x2, x3, [%1, 16]; blr %2; mov %0, x0"
                     : "+r"(number)
                     : "r"(arg), "r"(gate)
                     : "x0", "x1", "x2", "x3", "x8", "x30", "memory");
    return number;
}

/* An ordinary system call. Returns its result. */
static inline long sv_call_supervisor(long number, long first, void *second)
{
    __asm__ volatile("mov x8, %0; mov x0, %1; mov x1, %2; svc 0; mov %0, x0"
                     : "+r"(number)
                     : "r"(first), "r"(second)
                     : "x0", "x1", "x8", "memory");
    return number;
}

#endif
