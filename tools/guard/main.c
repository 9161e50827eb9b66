/* SPDX-License-Identifier: Apache-2.0 */
/* muster-guard runs a program, a hook or an action, and stops it and its descendants in time
 * whatever becomes of the member (R17). It decides nothing: it keeps to the limits that it got last
 * (live/os/guard_protocol.h).
 *
 * It is two nested subreapers with shared state: member, muster-guard, muster-reaper, command. The
 * inner one does the work. The member itself cannot be the outer one, because it could not tell the
 * orphans of a dead guard from those of a daemon that an action has detached.
 *
 *   the member stalls       no later limits come: TERM and KILL at the last ones
 *   the member dies         the socket closes: a program gets TERM at once, KILL after stop_timeout
 *   one process dies        the other sends TERM at once, and KILL after stop_timeout
 *   the inner one stalls    the outer one sends a program KILL at the last limit
 *   both die                the kernel kills the command's group (process_tree.h)
 *   a process is stopped    its timer sends SIGCONT, so it continues in time
 */
#include "core/version.h"
#include "live/os/clock.h"
#include "live/os/guard_protocol.h"
#include "tools/guard/process_tree.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define EXIT_USAGE 64
#define RETRY      (20 * MUSTER_MILLISECOND) /* between two tries for the lock, or two KILLs */
/* A process that daemonizes leaves the group only after its parent has exited (daemon(3)). */
#define DETACH_TIME (200 * MUSTER_MILLISECOND)
#define EMPTY_KILLS 5 /* in a row, before the rest of an action or hook counts as out of reach */

static const char usage[] =
    "usage: " MUSTER_GUARD_NAME " LOCK|--action|--hook PROGRAM [ARGUMENT...]\n\n"
    "musterd and muster-lead run every command under this program; it is of no use by itself.\n"
    "It stops an overdue PROGRAM and its descendants, even if the member is killed or stalls.\n";

/* In shared memory. While there is an inner process, the outer one writes only `end`. */
struct guard {
    struct muster_guard_limits limits;
    int member;       /* the socket; -1: the member has closed it */
    bool is_stopping; /* the limits can only come sooner */
    bool sent_term;
    bool is_done;          /* nothing more is to be stopped */
    muster_time detach_by; /* of an action that has exited in time */
    uint32_t empty_kills;
    enum muster_program_end end;
    struct process_tree tree;
};

/* Each process has its own. */
static int signals;   /* a signalfd */
static timer_t timer; /* sends SIGCONT */

static _Noreturn void die(const char *what)
{
    fprintf(stderr, MUSTER_GUARD_NAME ": %s: %s\n", what, strerror(errno));
    exit(MUSTER_CODE_CANNOT_RUN);
}

/* ---- limits ---- */

static void stop_by(struct guard *g, muster_time kill_at)
{
    g->is_stopping = true;
    g->limits.term_at = 0;
    g->limits.kill_at = muster_time_min(g->limits.kill_at, kill_at);
}

static void stop_now(struct guard *g)
{
    stop_by(g, muster_time_add(muster_live_clock(), g->limits.stop_timeout));
}

static void read_limits(struct guard *g)
{
    while (g->member >= 0) {
        struct muster_guard_limits limits;
        const ssize_t size = recv(g->member, &limits, sizeof limits, MSG_DONTWAIT);
        if (size < 0 && errno == EAGAIN)
            return;
        if (size != (ssize_t)sizeof limits) {
            g->member = -1;
            if (g->tree.kind == MUSTER_GUARD_PROGRAM)
                stop_now(g);
        } else if (g->is_stopping) {
            stop_by(g, limits.kill_at);
        } else {
            g->limits = limits;
        }
    }
}

/* ---- time and signals ---- */

static void watch_time_and_signals(void)
{
    struct sigevent go_on = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGCONT};
    sigset_t taken;
    sigemptyset(&taken);
    sigaddset(&taken, SIGCHLD);
    sigaddset(&taken, SIGCONT);
    sigaddset(&taken, SIGTERM);
    sigaddset(&taken, SIGINT);
    signals = signalfd(-1, &taken, SFD_CLOEXEC | SFD_NONBLOCK);
    sigaddset(&taken, SIGHUP); /* these two are meant for the member */
    sigaddset(&taken, SIGUSR1);
    if (signals < 0 || sigprocmask(SIG_SETMASK, &taken, NULL) != 0 ||
        timer_create(CLOCK_BOOTTIME, &go_on, &timer) != 0)
        die("cannot watch time and signals");
}

/* Sleep until then, a signal, or input on fd (-1: none). The timer repeats, in case the guard is
 * stopped again before it has acted. True: TERM or INT came, as from a service manager. */
static bool sleep_until(muster_time at, int fd)
{
    const struct itimerspec t = {.it_value = {(time_t)(at / MUSTER_SECOND),
                                              (long)(at % MUSTER_SECOND)},
                                 .it_interval = {0, RETRY}};
    struct pollfd watched[] = {{.fd = fd, .events = POLLIN}, {.fd = signals, .events = POLLIN}};
    struct signalfd_siginfo info;
    bool must_stop = false;
    assert(at > 0); /* 0 would stop the timer */
    if (timer_settime(timer, TIMER_ABSTIME, &t, NULL) != 0)
        die("timer_settime");
    if (poll(watched, sizeof watched / sizeof *watched, -1) < 0 && errno != EINTR)
        die("poll");
    while (read(signals, &info, sizeof info) == (ssize_t)sizeof info)
        must_stop |= info.ssi_signo == SIGTERM || info.ssi_signo == SIGINT;
    return must_stop;
}

static void wait_until(struct guard *g, muster_time at)
{
    const bool must_stop = sleep_until(at, g->member);
    read_limits(g);
    if (must_stop)
        stop_now(g);
}

/* ---- the command ---- */

static int shell_code(int status)
{
    return WIFEXITED(status) ? WEXITSTATUS(status) : MUSTER_CODE_SIGNAL + WTERMSIG(status);
}

static void report(const struct guard *g, bool has_ended)
{
    const struct process_tree *tree = &g->tree;
    struct muster_guard_report r = {has_ended, tree->first, g->end, (uint32_t)tree->status};
    if (tree->kind == MUSTER_GUARD_PROGRAM) {
        r.code = tree->has_ended ? (uint32_t)shell_code(tree->status) : 0;
    } else if (tree->start_error != 0) {
        r.end = MUSTER_END_SKIPPED;
        r.code = (uint32_t)tree->start_error;
    }
    (void)send(MUSTER_GUARD_FD, &r, sizeof r, MSG_DONTWAIT | MSG_NOSIGNAL);
}

/* The guard of a former life of this member may still be stopping its program. The lock is kept
 * until the exit. False: the time to start is over. */
static bool wait_for_lock(struct guard *g, const char *path)
{
    const int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0)
        die(path);
    while (flock(fd, LOCK_EX | LOCK_NB) != 0) {
        const muster_time now = muster_live_clock();
        if (errno != EWOULDBLOCK)
            die(path);
        if (now >= g->limits.term_at)
            return false;
        wait_until(g, now + RETRY);
    }
    read_limits(g); /* if the member has died, its successor may have found the lock free */
    return muster_live_clock() < g->limits.term_at;
}

static muster_time next_limit(const struct guard *g)
{
    return g->sent_term ? g->limits.kill_at : g->limits.term_at;
}

/* Send the signal that is due. Returns when to look again. */
static muster_time enforce_limits(struct guard *g)
{
    if (g->tree.has_ended && muster_live_clock() >= g->detach_by) /* what it has left behind */
        stop_now(g);
    const muster_time now = muster_live_clock();
    /* A late guard still sends TERM first, except to a program, whose lease does not wait. */
    if (g->tree.kind != MUSTER_GUARD_PROGRAM && !g->sent_term && now >= g->limits.term_at)
        g->limits.kill_at = muster_time_add(now, muster_time_max(g->limits.stop_timeout, 1));
    if (now >= g->limits.kill_at) {
        stop_by(g, now);
        g->end = g->tree.has_ended ? g->end : MUSTER_END_KILLED;
        g->empty_kills = process_tree_kill(&g->tree, getpid()) ? 0 : g->empty_kills + 1;
        return muster_live_clock() + RETRY;
    }
    if (now >= g->limits.term_at && !g->sent_term) {
        stop_by(g, g->limits.kill_at);
        g->end = g->tree.has_ended ? g->end : MUSTER_END_STOPPED;
        process_tree_terminate(&g->tree);
        g->sent_term = true;
    }
    /* No signal tells that a process has left the group. */
    return muster_time_min(next_limit(g), g->tree.is_group_only ? now + RETRY : MUSTER_NEVER);
}

static bool has_finished(struct guard *g)
{
    if (process_tree_reap(&g->tree))
        return true;
    if (g->tree.kind == MUSTER_GUARD_PROGRAM || !g->tree.has_ended)
        return false;
    if (g->end != MUSTER_END_EXITED || g->tree.is_group_only || g->tree.kind == MUSTER_GUARD_PROBE)
        return g->empty_kills >= EMPTY_KILLS;
    g->detach_by = muster_live_clock() + DETACH_TIME;
    g->tree.is_group_only = true;
    return g->tree.kind == MUSTER_GUARD_HOOK || process_tree_reap(&g->tree);
}

static void supervise(struct guard *g)
{
    while (!has_finished(g))
        wait_until(g, enforce_limits(g));
    process_tree_release(&g->tree);
    report(g, true);
    g->is_done = true;
}

/* ---- the two processes ---- */

/* It has a name and a group of its own, so that one kill by name or group does not hit both. */
static void run_inner(struct guard *g, pid_t outer, char *const *argument)
{
    close(signals);
    watch_time_and_signals();
    (void)prctl(PR_SET_NAME, "muster-reaper");
    if (setpgid(0, 0) != 0 || prctl(PR_SET_CHILD_SUBREAPER, 1) != 0 ||
        prctl(PR_SET_PDEATHSIG, SIGTERM) != 0 || getppid() != outer ||
        !process_tree_start(&g->tree, argument))
        die("cannot create a process");
    report(g, false);
    supervise(g);
    if (getppid() == outer)
        kill(outer, SIGCONT); /* the member waits for its exit */
}

/* A lease does not wait for a stalled inner process. Returns when to look again. */
static muster_time back_up_inner(struct guard *g, pid_t inner)
{
    const muster_time now = muster_live_clock(), kill_at = g->limits.kill_at;
    const muster_time next = muster_time_max(next_limit(g), now + RETRY);
    if (g->tree.kind != MUSTER_GUARD_PROGRAM)
        return next;
    if (now < kill_at)
        return muster_time_min(next, kill_at);
    if (!g->tree.has_ended)
        g->end = MUSTER_END_KILLED;
    (void)process_tree_kill(&g->tree, inner);
    return muster_live_clock() + RETRY;
}

/* Returns the exit code of the inner process. */
static int run_outer(struct guard *g, pid_t inner)
{
    int status = 0;
    while (waitpid(inner, &status, WNOHANG) == 0)
        if (sleep_until(back_up_inner(g, inner), -1))
            kill(inner, SIGTERM);
    if (g->is_done)
        return 0;
    stop_now(g);
    supervise(g);
    return shell_code(status);
}

static int run(struct guard *g, char *const *argument)
{
    g->end = MUSTER_END_EXITED;
    const pid_t outer = getpid(), inner = prctl(PR_SET_CHILD_SUBREAPER, 1) == 0 ? fork() : -1;
    if (inner < 0)
        die("cannot create a process");
    if (inner > 0)
        return run_outer(g, inner);
    run_inner(g, outer, argument);
    return 0;
}

static struct guard *open_guard(const char *option)
{
    const enum muster_guard_kind kind =
        strcmp(option, MUSTER_GUARD_ACTION_OPTION) == 0  ? MUSTER_GUARD_ACTION
        : strcmp(option, MUSTER_GUARD_HOOK_OPTION) == 0  ? MUSTER_GUARD_HOOK
        : strcmp(option, MUSTER_GUARD_PROBE_OPTION) == 0 ? MUSTER_GUARD_PROBE
                                                         : MUSTER_GUARD_PROGRAM;
    struct guard *g =
        mmap(NULL, sizeof *g, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (g == MAP_FAILED || !process_tree_open(&g->tree, kind))
        die("cannot start");
    g->member = MUSTER_GUARD_FD;
    g->end = MUSTER_END_SKIPPED;
    return g;
}

static bool has_member(void)
{
    int type = 0;
    socklen_t size = sizeof type;
    return getsockopt(MUSTER_GUARD_FD, SOL_SOCKET, SO_TYPE, &type, &size) == 0 &&
           type == SOCK_SEQPACKET && fcntl(MUSTER_GUARD_FD, F_SETFD, FD_CLOEXEC) == 0;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--version") == 0)
        return puts(MUSTER_GUARD_NAME " " MUSTER_VERSION) < 0;
    if (argc == 2 && strcmp(argv[1], "--help") == 0)
        return fputs(usage, stdout) < 0;
    if (argc < 3 || !has_member()) {
        fputs(usage, stderr);
        return EXIT_USAGE;
    }
    watch_time_and_signals();
    struct guard *g = open_guard(argv[1]);
    read_limits(g);
    if (g->tree.kind == MUSTER_GUARD_PROGRAM ? wait_for_lock(g, argv[1])
                                             : muster_live_clock() < g->limits.term_at)
        return run(g, argv + 2);
    g->tree.start_error = ECANCELED;
    report(g, true);
    return 0;
}
