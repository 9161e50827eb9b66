/* SPDX-License-Identifier: Apache-2.0 */
/* The constants and registers of Linux on arm64. Include arch.h instead. ../x86_64/abi.h explains
 * each name. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_ABI_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_ABI_H

#include <stdint.h>
#include <sys/user.h>

#define ARCH_NAME  "aarch64"
#define ARCH_TITLE "arm64"
#define ARCH_AUDIT AUDIT_ARCH_AARCH64
#define ARCH_ELF   EM_AARCH64
#define ARCH_CPU_INFO                                                                              \
    "Features\t: fp asimd\nCPU implementer\t: 0x00\nCPU architecture: 8\nCPU variant\t: 0x0\n"     \
    "CPU part\t: 0x000\nCPU revision\t: 0\n"
#define ARCH_HAS_SMAPS 1 /* Redis starts only if it shows that a page stays dirty across a fork */
#define VDSO_PREFIX    "__kernel_"

#define SYSCALL_CODE  0xd4000001
#define SYSCALL_BYTES 4
/* svc; ret. Injected calls return to the rest: mov x8, SYS_getpid; svc */
#define GATE_CODE          ((const uint32_t[]){SYSCALL_CODE, 0xd65f03c0, 0xd2801588, SYSCALL_CODE})
#define CLONE_CHILD_ID_ARG 4
#define GO_SLEEP_OFFSET    8

#define HAS_LEGACY_CALLS     0
#define INTERRUPT_HIDES_CALL 1

/* The calls that arm64 lacks get numbers that no kernel has, so that the tables can name them. */
/* clang-format off */
enum {
    SYS__sysctl = 0x7000, SYS_access, SYS_alarm, SYS_arch_prctl, SYS_chmod, SYS_chown, SYS_creat,
    SYS_dup2, SYS_epoll_create, SYS_epoll_wait, SYS_eventfd, SYS_fork, SYS_futimesat, SYS_getdents,
    SYS_getpgrp, SYS_inotify_init, SYS_ioperm, SYS_iopl, SYS_lchown, SYS_link, SYS_lstat, SYS_mkdir,
    SYS_mknod, SYS_modify_ldt, SYS_open, SYS_pause, SYS_pipe, SYS_poll, SYS_readlink, SYS_rename,
    SYS_rmdir, SYS_select, SYS_signalfd, SYS_stat, SYS_symlink, SYS_sysfs, SYS_time, SYS_unlink,
    SYS_ustat, SYS_utime, SYS_utimes, SYS_vfork,
};
/* clang-format on */

#define TRAP_WORD    uint32_t
#define TRAP_CODE    0xd4200000 /* brk 0 */
#define TRAP_ADVANCE 0
#define DWARF_FP     29
#define DWARF_LR     30
#define DWARF_SP     31
#define CALL_PUSHES  0

/* ---- The address space. Its size and that of a page depend on the kernel. ---- */

unsigned sv_address_bits(void);

#define PAGE_BYTES      4096
#define HOST_PAGE_BYTES ((uint64_t)getpagesize())
#define HOST_PAGE_MAX   65536

/* ThreadSanitizer accepts only the first 8 GiB, the last 4, and 20 from PROGRAM_ADDRESS on. */
#define SHARED_ADDRESS    0x1f0000000
#define KERNEL_VDSO       0x1ef000000 /* signal handlers return through it */
#define PROGRAM_ADDRESS   (STACK_END / 3 * 2 & -PROGRAM_BYTES_MAX)
#define PROGRAM_BYTES_MAX (UINT64_C(1) << 32)

#define JUMP_REACH        0x7fffffc
#define STUBS_OFFSET      0x10000
#define STUBS_BYTES       0x80000 /* each lock in a Go program needs a stub of its own */
#define STUBS_GAP         0x7800000
#define STUBS_MAY_PRECEDE 1

#define STUBS_USUAL     (STACK_END - 0x210000000000) /* even with vm.mmap_rnd_bits=33 */
#define STUBS_SANITIZED (STACK_END - 0x90000000)     /* this covers only the default of 18 */
#define STUBS_UNMOVED   (STACK_END - 0x6000000)
#define STACK_END       (UINT64_C(1) << sv_address_bits())
#define MAP_32BIT_BASE  0x40000000
#define MAP_32BIT_BYTES 0 /* there is no such flag */

/* ---- Registers ---- */

struct sv_registers {
    struct user_regs_struct user;
    uint64_t call;
};

#define PC_OF(r)     ((r).user.pc)
#define SP_OF(r)     ((r).user.sp)
#define FP_OF(r)     ((r).user.regs[29])
#define LR_OF(r)     ((r).user.regs[30])
#define NUMBER_OF(r) ((r).user.regs[8])
#define RESULT_OF(r) ((r).user.regs[0]) /* also the first argument */
#define CALL_OF(r)   ((r).call)
#define NO_CALL      UINT64_MAX

#endif
