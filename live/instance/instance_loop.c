/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the member's loop in turns, behind one descriptor: libuv's epoll instance. A timerfd in it
 * stands for libuv's timers, which would otherwise need a timeout from the caller. */
#include "live/instance/instance_inside.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#define RUNS_MAX 4 /* of the loop in one turn, while it has more to do at once */

/* ---- signals ---- */

static const int of_writes[] = {SIGPIPE, SIGXFSZ};
static const int of_faults[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS, SIGABRT};

void instance_enter(struct muster_instance *m, struct instance_shield *ret_shield)
{
    ret_shield->is_up = !m->owner.ignores_write_signals;
    if (ret_shield->is_up) {
        sigset_t blocked;
        sigfillset(&blocked);
        for (size_t i = 0; i < sizeof of_faults / sizeof *of_faults; i++)
            sigdelset(&blocked, of_faults[i]); /* a blocked one would bypass its handler */
        pthread_sigmask(SIG_BLOCK, &blocked, &ret_shield->mask);
        sigemptyset(&ret_shield->pending);
        if (sigismember(&ret_shield->mask, SIGPIPE) || sigismember(&ret_shield->mask, SIGXFSZ))
            sigpending(&ret_shield->pending);
    }
    pthread_mutex_lock(&m->lock);
    live_forks_hold();
    ret_shield->reserve = live_reserve_use(m->reserve);
}

void instance_leave(struct muster_instance *m, const struct instance_shield *shield)
{
    sigset_t raised;
    (void)live_reserve_use(shield->reserve);
    live_forks_allow();
    pthread_mutex_unlock(&m->lock);
    if (!shield->is_up)
        return;
    sigemptyset(&raised);
    for (size_t i = 0; i < sizeof of_writes / sizeof *of_writes; i++)
        if (!sigismember(&shield->pending, of_writes[i]))
            sigaddset(&raised, of_writes[i]);
    while (sigtimedwait(&raised, NULL, &(struct timespec){0}) > 0)
        continue;
    pthread_sigmask(SIG_SETMASK, &shield->mask, NULL);
}

/* ---- the descriptor ---- */

void instance_wake(struct muster_instance *m)
{
    const int saved = errno;
    (void)eventfd_write(m->wake_fd, 1);
    errno = saved;
}

static void on_wake(uv_poll_t *wake, int status, int events)
{
    struct muster_instance *m = wake->data;
    eventfd_t count;
    (void)status, (void)events;
    (void)eventfd_read(m->wake_fd, &count);
    if (m->has_health) {
        m->has_health = false;
        muster_live_host_answer_health(m->host, m->health);
    }
    if (atomic_load(&m->must_stop) && !m->is_stopping) {
        m->is_stopping = true;
        muster_live_host_command(m->host, MUSTER_VERB_SHUTDOWN, "");
    }
}

/* Setting the timerfd again, at the end of the turn, also clears it. */
static void on_timer(uv_poll_t *timer, int status, int events)
{
    struct muster_instance *m = timer->data;
    (void)status, (void)events;
    m->timer_due = 0;
}

/* In ms; -1: none. */
static int timeout_of(const uv_loop_t *loop)
{
#if UV_VERSION_HEX < 0x012d00 /* it may ignore watchers that are not in the epoll instance yet */
    if (loop->watcher_queue[0] != (const void *)&loop->watcher_queue)
        return 0;
#endif
    return uv_backend_timeout(loop);
}

static void set_timer(struct muster_instance *m, int ms)
{
    const uint64_t due = ms < 0 ? UINT64_MAX : uv_now(&m->loop) + (uint64_t)ms;
    struct itimerspec t = {0}; /* zero stops the timer */
    if (due == m->timer_due)
        return;
    if (ms >= 0)
        t.it_value = (struct timespec){ms / 1000, ms % 1000 * 1000000L + 1};
    (void)timerfd_settime(m->timer_fd, 0, &t, NULL);
    m->timer_due = due;
}

static void watch(struct muster_instance *m, uv_poll_t *poll, int fd, uv_poll_cb on_readable)
{
    if (uv_poll_init(&m->loop, poll, fd) != 0) {
        live_memory_failed(); /* the kernel's, since the descriptor is valid */
        return;
    }
    poll->data = m;
    uv_poll_start(poll, UV_READABLE, on_readable);
}

int instance_loop_open(struct muster_instance *m)
{
    m->wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    m->timer_fd = m->wake_fd < 0 ? -1 : timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
    const int code =
        m->timer_fd < 0 ? uv_translate_sys_error(errno) : live_loop_init(&m->loop);
    if (code != 0) {
        if (m->wake_fd >= 0)
            close(m->wake_fd);
        if (m->timer_fd >= 0)
            close(m->timer_fd);
        return code;
    }
    live_reserve_wake(m->reserve, m->wake_fd);
    watch(m, &m->wake, m->wake_fd, on_wake);
    watch(m, &m->timer, m->timer_fd, on_timer);
    return 0;
}

void instance_loop_free(struct muster_instance *m)
{
    const int code = live_loop_close(&m->loop);
    assert(code == 0); /* else we have leaked a handle */
    (void)code;
    close(m->wake_fd);
    close(m->timer_fd);
}

int muster_instance_fd(const struct muster_instance *m)
{
    return instance_is_forked(m) ? -1 : uv_backend_fd(&m->loop);
}

/* ---- turns ---- */

static void take_turn(struct muster_instance *m)
{
    int timeout = 0;
    for (int i = 0; i < RUNS_MAX && timeout == 0 && !m->has_stopped && !live_memory_is_short();
         i++) {
        (void)uv_run(&m->loop, UV_RUN_NOWAIT);
        timeout = timeout_of(&m->loop);
    }
    m->has_run_short = !m->has_stopped && live_memory_is_short();
    if (m->has_run_short)
        muster_live_log_say(&m->log, MUSTER_LIVE_ERROR, "out_of_memory",
                            "an allocation has failed, so the member stops");
    m->has_stopped |= m->has_run_short;
    if (m->has_stopped) {
        instance_parts_close(m);
    } else {
        set_timer(m, timeout);
        instance_lease_publish(m);
    }
    instance_tell_change(m);
}

bool muster_instance_dispatch(struct muster_instance *m)
{
    struct instance_shield shield;
    if (instance_is_forked(m))
        return false;
    instance_enter(m, &shield);
    if (!m->is_closed)
        take_turn(m);
    const bool runs = !m->is_closed;
    instance_leave(m, &shield);
    instance_calls_make(m);
    return runs && !instance_is_forked(m); /* a callback may have forked */
}

void instance_run(struct muster_instance *m)
{
    while (muster_instance_dispatch(m))
        (void)poll(&(struct pollfd){muster_instance_fd(m), POLLIN, 0}, 1, -1);
}
