/* SPDX-License-Identifier: Apache-2.0 */
/* Register access, and the calling convention of system calls. See arch.h. */
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>
#include <sys/uio.h>

#define USER_CODE_64  0x33  /* the code segment of a 64-bit program */
#define PROGRAM_FLAGS 0xcd5 /* the arithmetic flags, and the direction */
#define XSTATE_MAX    16384

long sv_get_registers(pid_t real_id, struct sv_registers *r)
{
    return ptrace(PTRACE_GETREGS, real_id, 0, &r->user);
}

long sv_set_registers(pid_t real_id, const struct sv_registers *r)
{
    return ptrace(PTRACE_SETREGS, real_id, 0, &r->user);
}

long sv_save_extended_registers(pid_t real_id, struct iovec *saved)
{
    *saved = (struct iovec){sv_alloc(XSTATE_MAX), XSTATE_MAX};
    const long result = ptrace(PTRACE_GETREGSET, real_id, NT_X86_XSTATE, saved);
    const bool lacks_xsave = result != 0 && errno == ENODEV; /* as QEMU's default processor does */
    return lacks_xsave ? ptrace(PTRACE_GETREGSET, real_id, NT_PRFPREG, saved) : result;
}

long sv_restore_extended_registers(pid_t real_id, const struct iovec *saved)
{
    const bool has_xsave = saved->iov_len > sizeof(struct user_fpregs_struct);
    return ptrace(PTRACE_SETREGSET, real_id, has_xsave ? NT_X86_XSTATE : NT_PRFPREG, saved);
}

uint64_t sv_hash_registers(const struct sv_thread *t)
{
    struct user_regs_struct r;
    struct {
        struct user_fpregs_struct sse;
        uint8_t header[64], avx[2112];
    } f = {0};
    ptrace(PTRACE_GETREGS, t->real_id, 0, &r);
    if (ptrace(PTRACE_GETREGSET, t->real_id, NT_X86_XSTATE, &(struct iovec){&f, sizeof f}) != 0)
        ptrace(PTRACE_GETFPREGS, t->real_id, 0, &f.sse);
    r.orig_rax = 0;
    r.eflags &= PROGRAM_FLAGS;
    uint64_t hash = sv_hash(0, &r, sizeof r);
    hash = sv_hash(hash, f.sse.st_space, sizeof f.sse.st_space);
    hash = sv_hash(hash, f.sse.xmm_space, sizeof f.sse.xmm_space);
    return sv_hash(hash, f.avx, sizeof f.avx);
}

bool sv_is_64_bit(const struct sv_thread *t)
{
    return t->regs.user.cs == USER_CODE_64;
}

/* ---- System calls ---- */

void sv_get_arguments(const struct sv_registers *r, uint64_t arg[6])
{
    arg[0] = r->user.rdi, arg[1] = r->user.rsi, arg[2] = r->user.rdx;
    arg[3] = r->user.r10, arg[4] = r->user.r8, arg[5] = r->user.r9;
}

void sv_set_arguments(struct sv_registers *r, const uint64_t arg[6])
{
    r->user.rdi = arg[0], r->user.rsi = arg[1], r->user.rdx = arg[2];
    r->user.r10 = arg[3], r->user.r8 = arg[4], r->user.r9 = arg[5];
}

long sv_kernel_result(const struct sv_thread *t)
{
    return ptrace(PTRACE_PEEKUSER, t->real_id, offsetof(struct user_regs_struct, rax), 0);
}

/* The kernel presets the result at the start of a call. */
bool sv_is_call_end(const struct sv_thread *t)
{
    return sv_kernel_result(t) != -ENOSYS;
}

/* A syscall instruction saves the address behind it in %rcx. */
bool sv_recover_call(const struct sv_thread *, struct sv_registers *r)
{
    return (long)r->user.orig_rax >= 0 && r->user.rcx == r->user.rip;
}

struct trampoline {
    uint64_t return_address;
    uint8_t code[16];
};

void sv_return_to_stop(struct sv_registers *r)
{
    struct trampoline *back = (void *)sv.shared->path[1];
    /* mov %rax, %rdi; mov $SYS_getpid, %eax; syscall */
    *back = (struct trampoline){.return_address = IN_PROGRAM(back->code),
                                .code = {0x48, 0x89, 0xc7, 0xb8, SYS_getpid, 0, 0, 0, 0x0f, 0x05}};
    r->user.rsp = IN_PROGRAM(&back->return_address);
}
