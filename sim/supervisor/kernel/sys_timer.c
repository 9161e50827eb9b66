/* SPDX-License-Identifier: Apache-2.0 */
/* Timers: alarm, setitimer, POSIX timers and timerfd. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"
#include "sim/supervisor/wait_counts.h"

#include <sys/time.h>

#include <sys/timerfd.h>

#define ALARM_ID (-1)

struct sv_timer {
    struct sv_file file;
    struct sv_event event;
    int clock;
    int64_t period;
    uint64_t expirations;       /* since it was read, or that its last signal stands for */
    struct sv_process *process; /* that it signals; null for a timerfd */
    LIST_ENTRY(sv_timer) in_process;
    int id;
    pid_t thread; /* 0: any */
    siginfo_t signal;
};

static void on_expiry(struct sv_event *e)
{
    struct sv_timer *x = OWNER(e, sv_timer, event);
    struct sv_node *n = x->file.node;
    const int64_t count =
        1 + (x->period ? (sv_read_clock(n, e->clock) - e->reading) / x->period : 0);
    if (x->period)
        sv_event_at_reading(e, n, e->clock, e->reading + count * x->period);
    x->expirations += count;
    if (!x->process) {
        sv_file_changed(&x->file, POLLIN);
    } else if (!sv_timer_is_pending(x->process, &x->signal)) {
        x->expirations = count;
        sv_signal_send(x->process, sv_thread_of(n, x->thread), x->signal);
    }
}

static unsigned timer_events(struct sv_file *f)
{
    return ((struct sv_timer *)f)->expirations ? POLLIN : 0;
}

static long timer_read(struct sv_file *f, struct sv_io *io)
{
    struct sv_timer *x = (struct sv_timer *)f;
    if (io->size < sizeof x->expirations)
        return -EINVAL;
    if (!x->expirations)
        return -EAGAIN;
    memcpy(io->data, &x->expirations, sizeof x->expirations);
    x->expirations = 0;
    return sizeof x->expirations;
}

static void timer_close(struct sv_file *f)
{
    struct sv_timer *x = (struct sv_timer *)f;
    if (x->process)
        LIST_REMOVE(x, in_process);
    sv_event_cancel(&x->event);
    sv_free(x);
}

static const struct sv_file_type timer_type = {timer_events, timer_read, NULL, timer_close};

void sv_timers_delete(struct sv_process *p, bool keeps_alarm)
{
    struct sv_timer *x;
    LIST_FOREACH (x, &p->timers, in_process)
        if (!keeps_alarm || x->id != ALARM_ID)
            timer_close(&x->file);
}

static struct sv_timer *find(const struct sv_process *p, int id)
{
    struct sv_timer *x;
    LIST_FOREACH (x, &p->timers, in_process)
        if (x->id == id)
            break;
    return x;
}

static struct sv_timer *add(struct sv_process *p, int id)
{
    struct sv_timer *x = sv_file_new(p->node, &timer_type, sizeof *x, 0);
    x->process = p;
    x->id = id;
    x->signal.si_signo = SIGALRM;
    x->signal.si_code = id == ALARM_ID ? SI_KERNEL : SI_TIMER;
    LIST_INSERT_HEAD(&p->timers, x, in_process);
    return x;
}

static struct sv_timer *alarm_of(struct sv_process *p)
{
    struct sv_timer *x = find(p, ALARM_ID);
    return x ? x : add(p, ALARM_ID);
}

/* The timer that the first argument names. */
static struct sv_timer *timer_of(const struct sv_thread *t)
{
    const bool is_file =
        t->call.number == SYS_timerfd_settime || t->call.number == SYS_timerfd_gettime;
    struct sv_timer *x =
        is_file ? sv_first_file_as(t, &timer_type) : find(t->process, (int)t->arg[0]);
    if (!x || x->id == ALARM_ID)
        sv_reject(EINVAL);
    return x;
}

/* A time of 0 disarms it. */
static void arm(struct sv_timer *x, int64_t time, int64_t period, bool is_absolute)
{
    if (time && sv_is_cpu_clock(x->clock))
        sv_report_difference(DIFFERS_CPU_TIMER);
    x->event.fire = on_expiry;
    x->period = time || !x->process ? period : 0;
    x->expirations = 0;
    sv_note_timeout(x->file.node->index,
                    is_absolute ? time - sv_read_clock(x->file.node, x->clock) : time);
    if (time == 0)
        sv_event_cancel(&x->event);
    else if (is_absolute)
        sv_event_at_reading(&x->event, x->file.node, x->clock, time);
    else
        sv_event_after(&x->event, x->file.node, time);
}

static long get(const struct sv_thread *t, const struct sv_timer *x, uint64_t to,
                enum sv_time_unit unit)
{
    if (!to)
        return 0;
    sv_poke_time(t, to, x->period, unit);
    return sv_poke_time(t, to + sizeof(struct timespec), sv_event_remaining(&x->event), unit);
}

/* `arg`: the addresses of the new and the old setting. */
static long set(const struct sv_thread *t, struct sv_timer *x, const uint64_t *arg,
                enum sv_time_unit unit, bool is_absolute)
{
    const int64_t period = sv_peek_time(t, arg[0], unit);
    const int64_t time = sv_peek_time(t, arg[0] + sizeof(struct timespec), unit);
    get(t, x, arg[1], unit);
    arm(x, time, period, is_absolute);
    return 0;
}

static long call_alarm(struct sv_thread *t)
{
    struct sv_timer *x = alarm_of(t->process);
    const int64_t left = sv_event_remaining(&x->event);
    arm(x, (uint32_t)t->arg[0] * SECOND, 0, false);
    return left ? MAX((left + SECOND / 2) / SECOND, 1) : 0;
}

static long call_itimer(struct sv_thread *t)
{
    if ((int)t->arg[0] != ITIMER_REAL) /* profilers and PHP's time limit do without */
        return sv_refuse_probe(t, "a CPU time clock", EINVAL);
    struct sv_timer *x = alarm_of(t->process);
    return t->call.number == SYS_getitimer ? get(t, x, t->arg[1], TIMEVAL)
                                           : set(t, x, &t->arg[1], TIMEVAL, false);
}

static long call_timer_create(struct sv_thread *t)
{
    struct {
        union sigval value;
        int number, notify, thread;
    } event = {.number = SIGALRM, .notify = SIGEV_SIGNAL}; /* the kernel's struct sigevent */
    int id = 0;
    if (t->arg[1])
        PEEK(t, t->arg[1], event);
    if ((int)t->arg[0] > CLOCK_TAI || (unsigned)event.notify > SIGEV_THREAD_ID)
        return -EINVAL;
    if (event.notify != SIGEV_NONE && (event.number < 1 || event.number >= NSIG))
        return -EINVAL;
    while (find(t->process, id))
        id++;
    struct sv_timer *x = add(t->process, id);
    x->clock = (int)t->arg[0];
    x->thread = event.notify == SIGEV_THREAD_ID ? event.thread : 0;
    x->signal.si_signo = event.notify == SIGEV_NONE ? 0 : event.number;
    x->signal.si_timerid = id;
    x->signal.si_value = event.value;
    return POKE(t, t->arg[2], id);
}

static long call_timer_delete(struct sv_thread *t)
{
    timer_close(&timer_of(t)->file);
    return 0;
}

static long call_settime(struct sv_thread *t)
{
    const int known = TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET;
    if (t->call.number == SYS_timerfd_settime && ((int)t->arg[1] & ~known))
        return -EINVAL;
    return set(t, timer_of(t), &t->arg[2], TIMESPEC, t->arg[1] & TIMER_ABSTIME);
}

static long call_gettime(struct sv_thread *t)
{
    return get(t, timer_of(t), t->arg[1], TIMESPEC);
}

static long call_getoverrun(struct sv_thread *t)
{
    const uint64_t count = timer_of(t)->expirations;
    return count ? (long)MIN(count - 1, INT_MAX) : 0;
}

static long call_timerfd_create(struct sv_thread *t)
{
    struct sv_timer *x = sv_file_new(t->node, &timer_type, sizeof *x, t->arg[1]);
    x->clock = (int)t->arg[0];
    return sv_install(t->process, FORWARD(t), &x->file);
}

const struct sv_syscall sv_timer_calls[] = {
    {SYS(alarm), call_alarm},
    {SYS(setitimer), call_itimer},
    {SYS(getitimer), call_itimer},
    {SYS(timer_create), call_timer_create},
    {SYS(timer_delete), call_timer_delete},
    {SYS(timer_settime), call_settime},
    {SYS(timer_gettime), call_gettime},
    {SYS(timer_getoverrun), call_getoverrun},
    {SYS(timerfd_create), call_timerfd_create},
    {SYS(timerfd_settime), call_settime},
    {SYS(timerfd_gettime), call_gettime},
    {0},
};
