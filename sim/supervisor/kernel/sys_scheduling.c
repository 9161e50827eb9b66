/* SPDX-License-Identifier: Apache-2.0 */
/* Priorities, policies and affinity. They are checked and reported back, but the seed schedules
 * threads. Only the root of an image may raise a priority. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sched.h>
#include <sys/resource.h>

#define NICE_MIN       (-20)
#define NICE_MAX       19
#define PRIORITY_MAX   99
#define IO_CLASS_SHIFT 13
#define TIME_SLICE     (4 * MILLISECOND)

enum { IO_REAL_TIME = 1, IO_IDLE = 3 };
enum { RESETS_ON_FORK = 1, KEEPS_POLICY = 8, KEEPS_PARAMETERS = 16 }; /* SCHED_FLAG_* */

/* The first version of the kernel's struct sched_attr. */
struct attributes {
    uint32_t size;
    int32_t policy;
    uint64_t flags;
    int32_t nice, priority;
    uint64_t deadline[3];
};

static struct sv_scheduling *settings_of(struct sv_thread *t, pid_t id)
{
    struct sv_thread *other = id ? sv_thread_of(t->node, id) : t;
    if (other)
        return &other->scheduling;
    if (id != INIT_ID && id != LAUNCHER_ID && !sv_process_of(t->node, id))
        sv_reject(ESRCH);
    return memset(sv_scratch(sizeof t->scheduling), 0, sizeof t->scheduling);
}

static struct sv_scheduling *target(struct sv_thread *t)
{
    if ((pid_t)t->arg[0] < 0)
        sv_reject(EINVAL);
    return settings_of(t, (pid_t)t->arg[0]);
}

static int clamp_nice(int nice)
{
    return MIN(MAX(nice, NICE_MIN), NICE_MAX);
}

/* ---- Policies ---- */

static long set_policy(const struct sv_thread *t, struct sv_scheduling *s, int policy, int priority,
                       int nice)
{
    const int kind = policy & ~SCHED_RESET_ON_FORK;
    const bool is_real_time = kind == SCHED_FIFO || kind == SCHED_RR;
    if ((!is_real_time && kind != SCHED_OTHER && kind != SCHED_BATCH && kind != SCHED_IDLE) ||
        (unsigned)priority > PRIORITY_MAX || is_real_time != (priority > 0))
        return -EINVAL;
    if (sv.uid && (priority > s->priority || nice < s->nice))
        return sv_refuse_probe(t, "a higher priority", EPERM);
    s->policy = policy;
    s->priority = priority;
    s->nice = nice;
    return 0;
}

static long call_setscheduler(struct sv_thread *t)
{
    const bool has_policy = t->call.number == SYS_sched_setscheduler;
    struct sv_scheduling *s = target(t);
    int priority;
    if (!t->arg[1 + has_policy])
        return -EINVAL;
    PEEK(t, t->arg[1 + has_policy], priority);
    return set_policy(t, s, has_policy ? (int)t->arg[1] : s->policy, priority, s->nice);
}

static long call_getscheduler(struct sv_thread *t)
{
    return target(t)->policy;
}

static long call_getparam(struct sv_thread *t)
{
    const struct sv_scheduling *s = target(t);
    return t->arg[1] ? POKE(t, t->arg[1], s->priority) : -EINVAL;
}

static long call_setattr(struct sv_thread *t)
{
    struct sv_scheduling *s = target(t);
    struct attributes a;
    if (!t->arg[1] || (uint32_t)t->arg[2])
        return -EINVAL;
    PEEK(t, t->arg[1], a);
    if (a.size && a.size < sizeof a)
        return -E2BIG;
    if (a.flags & ~(uint64_t)(RESETS_ON_FORK | KEEPS_POLICY | KEEPS_PARAMETERS))
        return sv_refuse_probe(t, "utilization or deadline flags", EOPNOTSUPP);
    if (a.flags & KEEPS_POLICY)
        a.policy = s->policy;
    if (a.flags & RESETS_ON_FORK)
        a.policy |= SCHED_RESET_ON_FORK;
    if (a.flags & KEEPS_PARAMETERS)
        return set_policy(t, s, a.policy, s->priority, s->nice);
    return set_policy(t, s, a.policy, a.priority, clamp_nice(a.nice));
}

static long call_getattr(struct sv_thread *t)
{
    const struct sv_scheduling *s = target(t);
    const struct attributes a = {.size = sizeof a,
                                 .policy = s->policy & ~SCHED_RESET_ON_FORK,
                                 .flags = (s->policy & SCHED_RESET_ON_FORK) ? RESETS_ON_FORK : 0,
                                 .nice = s->nice,
                                 .priority = s->priority};
    if (!t->arg[1] || (uint32_t)t->arg[2] < sizeof a || (uint32_t)t->arg[3])
        return -EINVAL;
    return POKE(t, t->arg[1], a);
}

static long call_get_interval(struct sv_thread *t)
{
    return sv_poke_time(t, t->arg[1], target(t)->policy == SCHED_FIFO ? 0 : TIME_SLICE, TIMESPEC);
}

struct sv_scheduling sv_scheduling_of_child(const struct sv_thread *parent)
{
    struct sv_scheduling s = parent->scheduling;
    if (s.policy & SCHED_RESET_ON_FORK) {
        s.policy = s.priority ? SCHED_OTHER : s.policy & ~SCHED_RESET_ON_FORK;
        s.priority = 0;
        s.nice = MAX(s.nice, 0);
    }
    return s;
}

/* ---- Priorities of a thread, a process group or a user ---- */

static long apply_priority(const struct sv_thread *t, struct sv_scheduling *s)
{
    const int value = (int)t->arg[2];
    const unsigned io_class = (unsigned)value >> IO_CLASS_SHIFT;
    switch (t->call.number) {
    case SYS_getpriority:
        return NICE_MAX + 1 - s->nice;
    case SYS_setpriority:
        if (sv.uid && clamp_nice(value) < s->nice)
            sv_reject((int)-sv_refuse_probe(t, "a higher priority", EACCES));
        s->nice = clamp_nice(value);
        return 0;
    case SYS_ioprio_get:
        return s->io_priority;
    default:
        if (io_class > IO_IDLE || (sv.uid && io_class == IO_REAL_TIME))
            sv_reject(io_class > IO_IDLE ? EINVAL : EPERM);
        s->io_priority = value;
        return 0;
    }
}

static long call_priority(struct sv_thread *t)
{
    const bool is_io = t->call.number == SYS_ioprio_get || t->call.number == SYS_ioprio_set;
    const unsigned which = (unsigned)t->arg[0] - is_io; /* IOPRIO_WHO_* count from 1 */
    const pid_t who = (pid_t)t->arg[1], group = who ? who : t->process->group;
    const uid_t user = who ? (uid_t)who : t->process->user.uid.real;
    struct sv_thread *x;
    long best = -ESRCH;
    if (which > PRIO_USER)
        return -EINVAL;
    if (which == PRIO_PROCESS)
        return apply_priority(t, settings_of(t, who));
    TAILQ_FOREACH (x, &t->node->threads, in_node) {
        if (which == PRIO_PGRP ? x->process->group == group : x->process->user.uid.real == user) {
            const long result = apply_priority(t, &x->scheduling);
            best = MAX(best, result);
        }
    }
    return best;
}

/* ---- Affinity ---- */

static uint64_t all_processors(void)
{
    return (UINT64_C(1) << sv.options.processors) - 1;
}

static long call_getaffinity(struct sv_thread *t)
{
    const uint64_t set = all_processors();
    if ((uint32_t)t->arg[1] < sizeof set)
        return -EINVAL;
    settings_of(t, (pid_t)t->arg[0]);
    POKE(t, t->arg[2], set);
    return sizeof set;
}

/* It accepts missing processors, so that a configuration for a larger machine works. */
static long call_setaffinity(struct sv_thread *t)
{
    uint64_t set[CPU_SETSIZE / 64] = {0}, any = 0;
    sv_peek(t, t->arg[2], set, MIN((uint32_t)t->arg[1], sizeof set));
    settings_of(t, (pid_t)t->arg[0]);
    for (size_t i = 0; i < COUNT(set); i++)
        any |= set[i];
    if (any && (all_processors() & ~set[0]))
        sv_report_difference(DIFFERS_AFFINITY);
    return any ? 0 : -EINVAL;
}

const struct sv_syscall sv_scheduling_calls[] = {
    {SYS(sched_getscheduler), call_getscheduler},
    {SYS(sched_setscheduler), call_setscheduler},
    {SYS(sched_getparam), call_getparam},
    {SYS(sched_setparam), call_setscheduler},
    {SYS(sched_getattr), call_getattr},
    {SYS(sched_setattr), call_setattr},
    {SYS(sched_rr_get_interval), call_get_interval},
    {SYS(sched_getaffinity), call_getaffinity},
    {SYS(sched_setaffinity), call_setaffinity},
    {SYS(getpriority), call_priority},
    {SYS(setpriority), call_priority},
    {SYS(ioprio_get), call_priority},
    {SYS(ioprio_set), call_priority},
    {0},
};
