/* SPDX-License-Identifier: Apache-2.0 */
/* Ids and attributes of a process: pids, groups, sessions and prctl. */
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/prctl.h>
#include <sys/resource.h>

#define GET_AUXV 0x41555856 /* PR_GET_AUXV of Linux 6.4 */

static struct sv_process *target(const struct sv_thread *t)
{
    struct sv_process *p = (pid_t)t->arg[0] ? sv_process_of(t->node, (pid_t)t->arg[0]) : t->process;
    if (!p)
        sv_reject(ESRCH);
    return p;
}

static long call_get_id(struct sv_thread *t)
{
    switch (t->call.number) {
    case SYS_getpid:
        return t->process->id;
    case SYS_gettid:
        return t->id;
    case SYS_getppid:
        return sv_parent_id(t->process);
    case SYS_getpgrp:
        return t->process->group;
    case SYS_getpgid:
        return target(t)->group;
    default:
        return target(t)->session;
    }
}

static bool session_has_group(const struct sv_process *member, pid_t group)
{
    const struct sv_process *p;
    TAILQ_FOREACH (p, &member->node->processes, in_node)
        if (p->group == group && p->session == member->session)
            return true;
    return false;
}

static long call_setpgid(struct sv_thread *t)
{
    struct sv_process *p = target(t);
    const pid_t group = (pid_t)t->arg[1] ? (pid_t)t->arg[1] : p->id;
    if (p != t->process && p->parent != t->process)
        return -ESRCH;
    if (group != p->group &&
        (p->session == p->id || (group != p->id && !session_has_group(p, group))))
        return -EPERM;
    p->group = group;
    return 0;
}

static long call_setsid(struct sv_thread *t)
{
    struct sv_process *p = t->process;
    if (session_has_group(p, p->id) && p->program != p->id)
        return -EPERM;
    return p->session = p->group = p->id;
}

static long call_prlimit(struct sv_thread *t)
{
    const int resource = (int)t->arg[1];
    const uint64_t new_at = t->arg[2], old_at = t->arg[3];
    if (resource == RLIMIT_AS)
        return sv_limit_address_space(t, target(t), new_at, old_at);
    if (!(pid_t)t->arg[0])
        return NATIVE;
    t->arg[0] = target(t)->real_pid;
    return FORWARD(t);
}

static long call_prctl(struct sv_thread *t)
{
    switch ((int)t->arg[0]) {
    case PR_SET_PDEATHSIG:
        if (t->arg[1] >= NSIG)
            return -EINVAL;
        t->process->parent_death_signal = (int)t->arg[1];
        return 0;
    case PR_GET_PDEATHSIG:
        return POKE(t, t->arg[1], t->process->parent_death_signal);
    case PR_SET_CHILD_SUBREAPER:
        t->process->is_subreaper = t->arg[1];
        return NATIVE;
    case PR_SET_DUMPABLE: /* would lock the supervisor out of the process's memory */
        return 0;
    case GET_AUXV: /* would name the kernel's vDSO; programs fall back to /proc/self/auxv */
        return -EINVAL;
    case PR_SET_TSC:
        return sv_unsupported(t, "PR_SET_TSC", EINVAL);
    case PR_SET_SECCOMP:
        return sv_refuse_probe(t, "PR_SET_SECCOMP", EINVAL);
    default:
        return sv_credentials_prctl(t);
    }
}

const struct sv_syscall sv_identity_calls[] = {
    {SYS(getpid), call_get_id, FAST_PATH},
    {SYS(gettid), call_get_id, FAST_PATH},
    {SYS(getppid), call_get_id},
    {SYS(getpgrp), call_get_id},
    {SYS(getpgid), call_get_id},
    {SYS(getsid), call_get_id},
    {SYS(setpgid), call_setpgid},
    {SYS(setsid), call_setsid},
    {SYS(prlimit64), call_prlimit},
    {SYS(prctl), call_prctl},
    {0},
};
