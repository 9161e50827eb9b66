/* SPDX-License-Identifier: Apache-2.0 */
/* System calls in a stopped thread, at one stop each. The thread calls the gate, which the seccomp
 * filter lets pass, and returns to code that stops with the result. */
#include "sim/supervisor/tracee/frozen_process.h"

void sv_aim(pid_t real_id, long number, const uint64_t arg[6])
{
    struct sv_registers r;
    sv_require(sv_get_registers(real_id, &r), "registers");
    CALL_OF(r) = NO_CALL;
    NUMBER_OF(r) = number;
    PC_OF(r) = IN_PROGRAM(sv.shared->gate);
    sv_return_to_stop(&r);
    sv_set_arguments(&r, arg);
    sv_require(sv_set_registers(real_id, &r), "registers");
}

int sv_await_stop(pid_t real_id)
{
    int status = 0;
    if (TEMP_FAILURE_RETRY(waitpid(real_id, &status, __WALL)) < 0 || !WIFSTOPPED(status) ||
        STOP_EVENT(status) == PTRACE_EVENT_EXIT || WSTOPSIG(status) == SIGSEGV)
        sv_fail_with(NULL, ENOMEM,
                     "a process of the snapshot has died; check whether memory ran out");
    return status;
}

long sv_inject(pid_t real_id, long number, const uint64_t arg[6])
{
    sv_aim(real_id, number, arg);
    do
        ptrace(PTRACE_CONT, real_id, 0, 0);
    while (STOP_EVENT(sv_await_stop(real_id)) != PTRACE_EVENT_SECCOMP);
    struct sv_registers r;
    uint64_t passed[6];
    sv_require(sv_get_registers(real_id, &r), "registers");
    sv_get_arguments(&r, passed);
    const long result = (long)passed[0];
    errno = result < 0 ? (int)-result : 0;
    return result;
}

uint64_t sv_share(const void *data, size_t size)
{
    assert(size <= sizeof sv.shared->buffer);
    return IN_PROGRAM(memcpy(sv.shared->buffer, data, size));
}
