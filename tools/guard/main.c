/* SPDX-License-Identifier: Apache-2.0 */
/* muster-guard runs the program of `while_leading`, and ends it in time whatever becomes of the
 * member (R17). It decides nothing: it keeps to the limits that it got last
 * (live/guard_protocol.h).
 *
 *   the member stands still   no later limits come: TERM and KILL at the last ones
 *   the member dies           the socket closes: TERM at once, KILL after stop_timeout
 *   the guard dies            the kernel kills the program's group (process_tree.h)
 *   the guard stands still    its timer sends SIGCONT, so a stopped guard goes on in time
 */
#include "live/clock.h"
#include "live/guard_protocol.h"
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
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define EXIT_USAGE 64
#define RETRY      (20 * MUSTER_MILLISECOND) /* between two tries for the lock, or two KILLs */

static const char usage[] =
    "usage: " MUSTER_GUARD_NAME " LOCK PROGRAM [ARGUMENT...]\n\n"
    "musterd and muster-lead start this program for 'while_leading'; it is of no use by itself.\n"
    "It ends PROGRAM before the lease ends, even if the member is killed or stalls.\n";

struct guard {
    struct muster_guard_limits limits;
    int member;       /* the socket; -1: the member has closed it */
    int signals;      /* a signalfd */
    timer_t timer;    /* sends SIGCONT */
    bool is_stopping; /* the limits can only come sooner */
    bool sent_term;
    enum muster_program_end end;
    struct process_tree tree;
};

/* The program, if it runs, dies with the guard. */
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
            stop_now(g);
        } else if (g->is_stopping) {
            stop_by(g, limits.kill_at);
        } else {
            g->limits = limits;
        }
    }
}

/* A service manager sends TERM to every process of a service, and so to the guard. */
static void read_signals(struct guard *g)
{
    struct signalfd_siginfo info;
    while (read(g->signals, &info, sizeof info) == (ssize_t)sizeof info)
        if (info.ssi_signo == SIGTERM || info.ssi_signo == SIGINT)
            stop_now(g);
}

/* ---- time ---- */

/* Sleep until then, or until the member or a signal has something to say. The timer repeats, in
 * case the guard is stopped again before it has acted. */
static void wait_until(struct guard *g, muster_time at)
{
    const struct itimerspec t = {.it_value = {(time_t)(at / MUSTER_SECOND),
                                              (long)(at % MUSTER_SECOND)},
                                 .it_interval = {0, RETRY}};
    struct pollfd watched[] = {{.fd = g->member, .events = POLLIN},
                               {.fd = g->signals, .events = POLLIN}};
    assert(at > 0); /* 0 would stop the timer */
    if (timer_settime(g->timer, TIMER_ABSTIME, &t, NULL) != 0)
        die("timer_settime");
    if (poll(watched, sizeof watched / sizeof *watched, -1) < 0 && errno != EINTR)
        die("poll");
    read_limits(g);
    read_signals(g);
}

/* ---- the program ---- */

static void report(const struct guard *g, bool has_ended)
{
    const struct muster_guard_report r = {has_ended, g->tree.first, g->end, (uint32_t)g->tree.code};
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
    return muster_live_clock() < g->limits.term_at;
}

/* Send the signal that is due. Returns when to look again. */
static muster_time enforce_limits(struct guard *g)
{
    if (g->tree.has_ended) /* the processes that it has left behind */
        stop_now(g);
    const muster_time now = muster_live_clock();
    if (now >= g->limits.kill_at) {
        stop_by(g, now);
        process_tree_signal(&g->tree, SIGKILL);
        g->end = g->tree.has_ended ? g->end : MUSTER_END_KILLED;
        return now + RETRY;
    }
    if (now >= g->limits.term_at && !g->sent_term) {
        stop_by(g, g->limits.kill_at);
        process_tree_signal(&g->tree, SIGTERM);
        process_tree_signal(&g->tree, SIGCONT);
        g->sent_term = true;
        g->end = g->tree.has_ended ? g->end : MUSTER_END_STOPPED;
    }
    return g->sent_term ? g->limits.kill_at : g->limits.term_at;
}

static void run_program(struct guard *g, char *const *argument)
{
    if (!process_tree_start(&g->tree, argument))
        die("cannot create a process");
    g->end = MUSTER_END_EXITED;
    report(g, false);
    while (!process_tree_reap(&g->tree))
        wait_until(g, enforce_limits(g));
}

static void open_guard(struct guard *g)
{
    struct sigevent go_on = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGCONT};
    sigset_t taken;
    sigemptyset(&taken);
    sigaddset(&taken, SIGCHLD);
    sigaddset(&taken, SIGCONT);
    sigaddset(&taken, SIGTERM);
    sigaddset(&taken, SIGINT);
    *g = (struct guard){.member = MUSTER_GUARD_FD, .end = MUSTER_END_SKIPPED};
    g->signals = signalfd(-1, &taken, SFD_CLOEXEC | SFD_NONBLOCK);
    sigaddset(&taken, SIGHUP); /* these two are meant for the member */
    sigaddset(&taken, SIGUSR1);
    if (g->signals < 0 || sigprocmask(SIG_SETMASK, &taken, NULL) != 0 ||
        timer_create(CLOCK_BOOTTIME, &go_on, &g->timer) != 0)
        die("cannot watch time and signals");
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
    struct guard g;
    if (argc == 2 && strcmp(argv[1], "--version") == 0)
        return puts(MUSTER_GUARD_NAME " " MUSTER_VERSION) < 0;
    if (argc == 2 && strcmp(argv[1], "--help") == 0)
        return fputs(usage, stdout) < 0;
    if (argc < 3 || !has_member()) {
        fputs(usage, stderr);
        return EXIT_USAGE;
    }
    open_guard(&g);
    read_limits(&g);
    if (wait_for_lock(&g, argv[1]))
        run_program(&g, argv + 2);
    report(&g, true);
    return 0;
}
