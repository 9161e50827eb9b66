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
#define ARCH_CPU_INFO  "flags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 syscall lm\n"
#define ARCH_HAS_SMAPS 0 /* whether programs see /proc/PID/smaps */
#define VDSO_PREFIX    "__vdso_"

#define SYSCALL_CODE       0x050f
#define SYSCALL_BYTES      2
#define GATE_CODE          "\x0f\x05\xc3" /* syscall; ret */
#define CLONE_CHILD_ID_ARG 3              /* the position of clone's child_tid, from 0 */
#define GO_SLEEP_OFFSET    0              /* of the timespec of Go's usleep, in its frame */

#define HAS_LEGACY_CALLS     1 /* such as open and poll */
#define INTERRUPT_HIDES_CALL 0 /* whether its stop lacks the call that it has cut short */

#define TRAP_WORD    uint8_t /* the type of TRAP_CODE */
#define TRAP_CODE    0xcc    /* int3 */
#define TRAP_ADVANCE 1       /* of the program counter, when the thread has stopped there */
#define DWARF_FP     6       /* the numbers of registers in call frame information */
#define DWARF_SP     7
#define DWARF_LR     UINT32_MAX /* there is no link register */
#define CALL_PUSHES  8 /* bytes, for the return address */

/* ---- The address space ---- */

#define PAGE_BYTES      4096 /* the smallest of any kernel; the disk has DISK_PAGE_BYTES */
#define HOST_PAGE_BYTES UINT64_C(4096) /* that of the running kernel */
#define HOST_PAGE_MAX   4096

#define SHARED_ADDRESS 0x555000000000 /* ASLR never uses it, and sanitizers accept it */
#define KERNEL_VDSO    0              /* where the kernel's vDSO is moved; 0: it is unmapped */
/* Below the kernel's choices, so that a move never overlaps, and accepted by all sanitizers. */
#define PROGRAM_ADDRESS   0x550000000000
#define PROGRAM_BYTES_MAX (UINT64_C(1) << 36) /* the heap follows */

#define JUMP_REACH        INT32_MAX
#define STUBS_OFFSET      0x4000 /* in the shared memory; a multiple of HOST_PAGE_MAX */
#define STUBS_BYTES       0x8000
#define STUBS_GAP         0x60000000 /* beyond any program, and within a jump */
#define STUBS_MAY_PRECEDE 0          /* a program that is larger than that */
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
#define LR_OF(r)     0                   /* the link register, only for reading */
#define NUMBER_OF(r) ((r).user.rax)      /* what a system call instruction reads */
#define RESULT_OF(r) ((r).user.rax)      /* and what it writes */
#define CALL_OF(r)   ((r).user.orig_rax) /* the number of the call in progress */
#define NO_CALL      UINT64_MAX          /* as CALL_OF: the kernel skips the call */

#endif
