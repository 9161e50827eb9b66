/* SPDX-License-Identifier: Apache-2.0 */
/* The constants and registers of Linux on x86-64. Include arch.h instead. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_X86_64_ABI_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_X86_64_ABI_H

#include <stdint.h>
#include <sys/user.h>

#define ARCH_NAME      "x86_64" /* for uname and AT_PLATFORM */
#define ARCH_TITLE     "x86-64" /* for messages */
#define ARCH_AUDIT     AUDIT_ARCH_X86_64
#define ARCH_ELF       EM_X86_64
#define ARCH_CPU_FLAGS "fpu tsc cx8 cmov mmx fxsr sse sse2 syscall lm"

#define SYSCALL_CODE       0x050f
#define SYSCALL_BYTES      2
#define GATE_CODE          "\x0f\x05\xc3" /* syscall; ret */
#define CLONE_CHILD_ID_ARG 3              /* the position of clone's child_tid, from 0 */

#define TRAP_WORD    uint8_t /* the type of TRAP_CODE */
#define TRAP_CODE    0xcc    /* int3 */
#define TRAP_ADVANCE 1       /* of the program counter, when the thread has stopped there */
#define DWARF_FP     6       /* the numbers of registers in call frame information */
#define DWARF_SP     7
#define CALL_PUSHES  8 /* bytes, for the return address */

/* ---- The address space ---- */

#define PAGE_BYTES 4096 /* of memory; the simulated disk has DISK_PAGE_BYTES */
#define JUMP_REACH INT32_MAX
#define STUBS_GAP  0x60000000 /* beyond any program, and within a jump */
/* Places for the stubs, which must be within a jump of the libraries. */
#define STUBS_USUAL     0x6f0000000000 /* below every base, even with vm.mmap_rnd_bits=32 */
#define STUBS_SANITIZED 0x7ef000000000 /* sanitizers claim the other; this covers only 28 bits */
#define STUBS_UNMOVED   0x7ffffc000000 /* in the kernel's own layout without ASLR */
#define STACK_END       0x7ffffffff000
#define MAP_32BIT_BASE  0x40000000 /* this flag has a random base of its own */
#define MAP_32BIT_BYTES 0x2000000

/* ---- Registers. The macros are lvalues, and two of them may be the same register. ---- */

struct sv_registers {
    struct user_regs_struct user;
};

#define PC_OF(r)     ((r).user.rip)
#define SP_OF(r)     ((r).user.rsp)
#define FP_OF(r)     ((r).user.rbp)
#define NUMBER_OF(r) ((r).user.rax)      /* what a system call instruction reads */
#define RESULT_OF(r) ((r).user.rax)      /* and what it writes */
#define CALL_OF(r)   ((r).user.orig_rax) /* the number of the call in progress */
#define NO_CALL      UINT64_MAX          /* as CALL_OF: the kernel skips the call */

#endif
