/* SPDX-License-Identifier: Apache-2.0 */
/* Register access, and the calling convention of system calls. See arch.h. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

#include <sys/ucontext.h>

/* At a CALL_STOP, this register reads as 0 at the start and 1 at the end, and ignores writes. */
#define STOP_REGISTER   7
#define LOADS_SIGRETURN 0xd2801168 /* mov x8, SYS_rt_sigreturn */
#define SVE_IS_LIVE     1          /* SVE_PT_REGS_SVE */

struct extended_registers {
    struct user_fpsimd_struct vectors;
    uint64_t thread_pointer;
    struct {
        uint32_t size, size_max;
        uint16_t length, length_max, flags, reserved;
        uint8_t registers[9216]; /* enough for the longest vectors */
    } sve;
};

long sv_get_registers(pid_t real_id, struct sv_registers *r)
{
    int call = -1;
    const long result = GET_SET(real_id, NT_ARM_SYSTEM_CALL, call);
    r->call = (uint64_t)(int64_t)call;
    return result ? result : GET_SET(real_id, NT_PRSTATUS, r->user);
}

long sv_set_registers(pid_t real_id, const struct sv_registers *r)
{
    const int call = (int)r->call;
    return PUT_SET(real_id, NT_ARM_SYSTEM_CALL, call) | PUT_SET(real_id, NT_PRSTATUS, r->user);
}

/* SVE is hidden, but a program that is compiled for it does not ask. */
static long get_extended(pid_t real_id, struct extended_registers *x)
{
    if (!(getauxval(AT_HWCAP) & HWCAP_SVE) || GET_SET(real_id, NT_ARM_SVE, x->sve) != 0)
        x->sve.flags = 0;
    return GET_SET(real_id, NT_PRFPREG, x->vectors) |
           GET_SET(real_id, NT_ARM_TLS, x->thread_pointer);
}

long sv_save_extended_registers(pid_t real_id, struct iovec *saved)
{
    struct extended_registers *x = sv_alloc(sizeof *x);
    *saved = (struct iovec){x, sizeof *x};
    return get_extended(real_id, x);
}

long sv_restore_extended_registers(pid_t real_id, const struct iovec *saved)
{
    struct extended_registers *x = saved->iov_base;
    if (PUT_SET(real_id, NT_ARM_TLS, x->thread_pointer) != 0)
        return -1;
    if (x->sve.flags & SVE_IS_LIVE)
        return ptrace(PTRACE_SETREGSET, real_id, NT_ARM_SVE, &(struct iovec){&x->sve, x->sve.size});
    return PUT_SET(real_id, NT_PRFPREG, x->vectors);
}

static uint64_t get_register(pid_t real_id, int number)
{
    struct user_regs_struct r = {0};
    GET_SET(real_id, NT_PRSTATUS, r);
    return r.regs[number];
}

void sv_complete_registers(pid_t real_id, struct sv_registers *r)
{
    r->user.regs[STOP_REGISTER] = get_register(real_id, STOP_REGISTER);
}

bool sv_unwind_signal(const struct sv_thread *t, struct sv_registers *r)
{
    const uint64_t saved = SP_OF(*r) + sizeof(siginfo_t) + offsetof(ucontext_t, uc_mcontext.regs);
    return sv_instruction_at(t, PC_OF(*r)) == LOADS_SIGRETURN &&
           sv_try_peek(t, saved, &r->user, sizeof r->user) == sizeof r->user;
}

/* Without the rest of SVE's registers: whether they are live depends on real context switches. */
uint64_t sv_hash_registers(const struct sv_thread *t)
{
    struct user_regs_struct r = {0};
    struct user_fpsimd_struct f = {0};
    GET_SET(t->real_id, NT_PRSTATUS, r);
    GET_SET(t->real_id, NT_PRFPREG, f);
    r.pstate &= PROGRAM_FLAGS;
    return sv_hash(sv_hash(0, &r, sizeof r), f.vregs, sizeof f.vregs);
}

bool sv_is_64_bit(const struct sv_thread *t)
{
    struct user_regs_struct r;
    struct iovec got = {&r, sizeof r};
    return ptrace(PTRACE_GETREGSET, t->real_id, NT_PRSTATUS, &got) == 0 && got.iov_len == sizeof r;
}

/* ---- System calls ---- */

void sv_get_arguments(const struct sv_registers *r, uint64_t arg[6])
{
    memcpy(arg, r->user.regs, 6 * sizeof *arg);
}

void sv_set_arguments(struct sv_registers *r, const uint64_t arg[6])
{
    memcpy(r->user.regs, arg, 6 * sizeof *arg);
}

long sv_kernel_result(const struct sv_thread *t)
{
    return (long)get_register(t->real_id, 0);
}

bool sv_is_call_end(const struct sv_thread *t)
{
    return get_register(t->real_id, STOP_REGISTER) == 1;
}

/* The result has replaced the first argument, of which only /proc shows the kernel's copy. */
bool sv_recover_call(const struct sv_thread *t, struct sv_registers *r)
{
    char text[64] = ""; /* "NUMBER 0xFIRST ..." */
    if (r->call == NO_CALL || r->user.regs[STOP_REGISTER] != 1)
        return false;
    const int fd = open(sv_real_proc(t, "syscall"), O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    const char *first = read(fd, text, sizeof text - 1) > 0 ? strchr(text, ' ') : NULL;
    close(fd);
    if (first)
        r->user.regs[0] = strtoull(first, NULL, 16);
    return first != NULL;
}

void sv_return_to_stop(struct sv_registers *r)
{
    LR_OF(*r) = AFTER_GATE + WORD_BYTES;
}
