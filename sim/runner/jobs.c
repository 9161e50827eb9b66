/* SPDX-License-Identifier: Apache-2.0 */
/* A pool of forked workers. Each reads ranges of seeds from its socket and writes back results. */
#include "config/yaml/memory_shortage.h"
#include "sim/os/host_capacity.h"
#include "sim/os/temporary_file.h"
#include "sim/runner/budget.h"
#include "sim/runner/jobs.h"
#include "sim/runner/scrambled_messages.h"
#include "sim/runner/snapshots.h"
#include "sim/runner/watchdog.h"
#include "sim/shrink/symptom.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <malloc.h>
#endif

#define DEFAULT_MAX     16
#define HEAP_KEPT       (16 << 20) /* bytes */
#define SIGNAL_CHECK_MS 50         /* the parent looks for SIGINT and SIGTERM at least so often */

struct worker {
    pid_t pid; /* 0: none */
    int socket;
    int said;                      /* a temporary file with its standard error */
    struct muster_jobs_range left; /* the part of its range without results */
    muster_dur cpu;                /* as of its last result */
    uint64_t generation;           /* at its fork */
    bool busy;
    bool again; /* an earlier worker was killed at the next seed */
};

struct pool {
    const struct muster_jobs *jobs;
    bool has_said_why; /* it fails */
    struct worker *worker;
    size_t next; /* index of the next range */
    struct muster_jobs_range unassigned; /* no worker could be started for it */
    bool has_unassigned;
    sigset_t before;
};

volatile sig_atomic_t muster_interrupted;

static void on_interrupt(int)
{
    muster_interrupted = 1;
}

void muster_catch_interrupts(void)
{
    muster_interrupted = 0;
    signal(SIGINT, on_interrupt);
    signal(SIGTERM, on_interrupt);
}

uint32_t muster_jobs_default(void)
{
    return (uint32_t)muster_time_min(muster_host_capacity("").processors, DEFAULT_MAX);
}

/* The kernel adds a child's time to its parent's only when the child is reaped. */
static muster_dur live_workers_cpu;

static muster_dur cpu_of(int who)
{
    struct rusage u = {0};
    (void)getrusage(who, &u);
    return (muster_dur)(u.ru_utime.tv_sec + u.ru_stime.tv_sec) * MUSTER_SECOND +
           (muster_dur)(u.ru_utime.tv_usec + u.ru_stime.tv_usec) * 1000;
}

muster_dur muster_jobs_cpu(void)
{
    return cpu_of(RUSAGE_SELF) + cpu_of(RUSAGE_CHILDREN) + live_workers_cpu +
           muster_snapshots_cpu();
}

static void set_worker_cpu(struct worker *w, muster_dur cpu)
{
    live_workers_cpu = live_workers_cpu - w->cpu + cpu;
    w->cpu = cpu;
}

/* ---- in a worker ---- */

/* Run ranges until the socket ends. Ends by exit(), so that a coverage build can write its counts.
 */
static _Noreturn void run_ranges(const struct muster_jobs *j, int socket)
{
    struct muster_jobs_range range;
    struct muster_run_result result;
    memset(&result, 0, sizeof result);
    if (!j->open(j->cookie))
        muster_memory_short();
    while (muster_subprocess_receive(socket, &range, sizeof range)) {
        for (uint64_t seed = range.first;; seed++) {
            result.scenario = range.scenario;
            j->work(j->cookie, seed, &result);
            result.worker_cpu = muster_jobs_cpu();
            if (!muster_subprocess_send(socket, &result, sizeof result))
                exit(MUSTER_EXIT_INTERNAL);
            if (seed == range.last)
                break;
        }
    }
    exit(0);
}

static _Noreturn void become_worker(struct pool *p, struct worker *w)
{
    for (uint32_t i = 0; i < p->jobs->workers; i++) {
        if (&p->worker[i] == w || !p->worker[i].pid)
            continue;
        close(p->worker[i].socket);
        close(p->worker[i].said);
    }
    live_workers_cpu = 0;
    dup2(w->said, STDERR_FILENO);
    signal(SIGTERM, SIG_DFL); /* remove the parent's handler */
    signal(SIGPIPE, SIG_IGN);
    sigprocmask(SIG_SETMASK, &p->before, NULL);
#ifdef M_TRIM_THRESHOLD
    /* Keep freed memory: the next run needs it again, and the kernel would clear it anew. */
    mallopt(M_TRIM_THRESHOLD, HEAP_KEPT);
    mallopt(M_MMAP_THRESHOLD, HEAP_KEPT / 2);
#endif
    run_ranges(p->jobs, w->socket);
}

/* ---- in the parent ---- */

static bool start_worker(struct pool *p, struct worker *w)
{
    w->said = muster_temporary_file_unnamed();
    if (w->said < 0)
        return false;
    const pid_t pid = muster_subprocess_fork_worker(&w->socket);
    if (pid == 0)
        become_worker(p, w);
    if (pid < 0)
        close(w->said);
    w->pid = pid > 0 ? pid : 0;
    w->generation = p->jobs->generation ? *p->jobs->generation : 0;
    return pid > 0;
}

static bool hand_out(struct pool *p, struct worker *w, const struct muster_jobs_range *range)
{
    if (!w->pid && !start_worker(p, w))
        return false;
    w->left = *range;
    w->busy = true;
    w->again = false;
    /* If the worker is dead already, the end of its results shows that. */
    (void)muster_subprocess_send(w->socket, range, sizeof *range);
    return true;
}

/* Take the next range that is still wanted. False if there is none. */
static bool next_range(struct pool *p, uint32_t busy, struct muster_jobs_range *range)
{
    if (p->jobs->next)
        return p->jobs->next(p->jobs->cookie, busy, range);
    while (p->next < p->jobs->count) {
        *range = p->jobs->ranges[p->next++];
        if (!p->jobs->wanted || p->jobs->wanted(p->jobs->cookie, range))
            return true;
    }
    return false;
}

/* Read the first line of the worker's standard error. True if there are more lines. */
static bool read_first_line(const struct worker *w, char *text, size_t size)
{
    ssize_t n = pread(w->said, text, size - 1, 0);
    text[n > 0 ? n : 0] = 0;
    size_t line = strcspn(text, "\n");
    bool more = text[line] && text[line + 1];
    text[line] = 0;
    return more;
}

/* Print the worker's standard error, such as a sanitizer's warning. */
static void print_stderr(const struct worker *w)
{
    char text[4096];
    off_t at = 0;
    ssize_t n;
    while ((n = pread(w->said, text, sizeof text, at)) > 0) {
        fwrite(text, 1, (size_t)n, stderr);
        at += n;
    }
}

static int reap(struct worker *w)
{
    close(w->socket);
    const int status = muster_subprocess_wait(w->pid);
    w->pid = 0;
    set_worker_cpu(w, 0);
    return status;
}

/* True if the worker was killed from outside, by an operator or for lack of memory. The code under
 * test does not die of these signals. */
static bool was_killed(int status)
{
    return WIFSIGNALED(status) && (WTERMSIG(status) == SIGKILL || WTERMSIG(status) == SIGTERM);
}

static void make_crash(const struct worker *w, int status, struct muster_run_result *result)
{
    char death[96], said[320];
    bool killed = was_killed(status);
    muster_subprocess_death(status, death, sizeof death);
    if (read_first_line(w, said, sizeof said))
        print_stderr(w); /* a sanitizer's report, printed as it is */
    memset(result, 0, sizeof *result);
    result->scenario = w->left.scenario;
    result->seed = w->left.first;
    result->hung = WIFSIGNALED(status) && WTERMSIG(status) == MUSTER_WATCHDOG_SIGNAL;
    muster_run_result_fail(result, killed ? MUSTER_CAUSE_MACHINE : MUSTER_CAUSE_CRASH,
                           killed ? "worker" : "no_crash", "");
    if (killed)
        snprintf(result->text, sizeof result->text,
                 "the worker was killed from outside twice: %s; the run has no verdict", death);
    else
        snprintf(result->text, sizeof result->text, "the code under test died of %s%s%s", death,
                 said[0] ? ": " : "", said);
    muster_message_scramble(result->text, NULL);
    if (!killed)
        result->evidence = *EVIDENCE(CRASHED, .status = &status, .quote = said);
    muster_crash_identify(result->evidence.quote, result->identity);
    if (muster_memory_shortage && *muster_memory_shortage && WIFEXITED(status))
        muster_run_result_fail(result, MUSTER_CAUSE_MACHINE, "machine",
                               "the host lacks memory; check `ulimit -v` and `ulimit -d`");
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXFSZ)
        muster_run_result_fail(result, MUSTER_CAUSE_MACHINE, "machine",
                               "a file exceeds the host's size limit; raise `ulimit -f`");
    if (muster_subprocess_hit_filter(status))
        muster_run_result_fail(result, MUSTER_CAUSE_MACHINE, "machine",
                               MUSTER_FILTER_KILLED_WORKER);
}

/* Returns false, after a message, if the host has left the run without a verdict. */
static bool deliver(struct pool *p, const struct muster_run_result *result)
{
    p->has_said_why = result->cause == MUSTER_CAUSE_MACHINE && !p->jobs->reports_host_trouble;
    if (p->has_said_why)
        p->jobs->say("stopped by a problem of this machine: %s", result->text);
    else
        p->jobs->done(p->jobs->cookie, result);
    return !p->has_said_why;
}

/* A busy worker has died. Its run is a failure, and a new worker gets the rest of its range. If
 * the worker was killed from outside, its run is repeated once. */
static bool replace_worker(struct pool *p, struct worker *w)
{
    int status = reap(w);
    struct muster_jobs_range rest = w->left;
    if (was_killed(status) && !w->again) {
        close(w->said);
        bool given = hand_out(p, w, &rest);
        w->again = true;
        return given;
    }
    struct muster_run_result crash;
    make_crash(w, status, &crash);
    close(w->said);
    w->busy = false;
    if (!deliver(p, &crash))
        return false;
    bool more = rest.first < rest.last;
    rest.first++;
    if (!more || (p->jobs->wanted && !p->jobs->wanted(p->jobs->cookie, &rest)))
        return true;
    return hand_out(p, w, &rest);
}

/* Read results of a worker, or notice that it has died. */
static bool receive(struct pool *p, struct worker *w)
{
    struct muster_run_result result;
    if (!muster_subprocess_receive(w->socket, &result, sizeof result))
        return replace_worker(p, w);
    assert(w->busy);
    assert(result.seed == w->left.first);
    set_worker_cpu(w, result.worker_cpu);
    muster_snapshots_report();
    w->busy = w->left.first++ < w->left.last;
    w->again = false;
    return deliver(p, &result);
}

/* An idle worker exits when its socket closes. */
static void dismiss(struct worker *w)
{
    if (!w->pid)
        return;
    reap(w);
    print_stderr(w);
    close(w->said);
}

static void abandon_unwanted(struct pool *p)
{
    for (struct worker *w = p->worker; w < p->worker + p->jobs->workers; w++) {
        if (!w->busy || !p->jobs->abandons(p->jobs->cookie, &w->left))
            continue;
        const pid_t pid = w->pid;
        const muster_dur before = muster_budget_own_cpu();
        kill(pid, SIGTERM);
        dismiss(w);
        muster_snapshots_abandon(pid);
        muster_budget_keep_cpu(before);
        w->busy = false;
    }
}

/* Hand out ranges. Returns the number of busy workers, or -1 if none could be started. */
static int keep_busy(struct pool *p)
{
    uint32_t busy = 0;
    for (uint32_t i = 0; i < p->jobs->workers; i++)
        busy += p->worker[i].busy;
    for (struct worker *w = p->worker; w < p->worker + p->jobs->workers; w++) {
        if (w->busy)
            continue;
        if (!p->has_unassigned && !next_range(p, busy, &p->unassigned))
            break;
        if (p->jobs->generation && *p->jobs->generation != w->generation)
            dismiss(w);
        p->has_unassigned = !hand_out(p, w, &p->unassigned);
        busy += w->busy;
    }
    return busy == 0 && p->has_unassigned ? -1 : (int)busy;
}

/* Take SIGINT and SIGTERM, which are blocked, if they are pending. True if one was. */
static bool take_signals(void)
{
    static const int numbers[] = {SIGINT, SIGTERM};
    bool taken = false;
    sigset_t pending, one;
    sigpending(&pending);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        int number;
        sigemptyset(&one);
        sigaddset(&one, numbers[i]);
        if (sigismember(&pending, numbers[i]) == 1)
            taken |= sigwait(&one, &number) == 0;
    }
    muster_interrupted |= taken;
    return taken;
}

void muster_hold_interrupts(sigset_t *ret_before)
{
    sigset_t held;
    sigemptyset(&held);
    sigaddset(&held, SIGINT);
    sigaddset(&held, SIGTERM);
    sigprocmask(SIG_BLOCK, &held, ret_before);
}

bool muster_release_interrupts(const sigset_t *before)
{
    const bool taken = take_signals();
    sigprocmask(SIG_SETMASK, before, NULL);
    return taken;
}

int muster_wait_unless_interrupted(pid_t pid)
{
    int status = 0;
    for (int ms = 1; pid > 0 && waitpid(pid, &status, WNOHANG) == 0; ms += ms < SIGNAL_CHECK_MS) {
        sigset_t pending;
        sigpending(&pending);
        if (sigismember(&pending, SIGINT) == 1 || sigismember(&pending, SIGTERM) == 1) {
            kill(pid, SIGKILL);
            muster_subprocess_wait(pid);
            return -1;
        }
        (void)poll(NULL, 0, ms);
    }
    return status;
}

static enum muster_jobs_end run_loop(struct pool *p)
{
    struct pollfd fd[MUSTER_JOBS_MAX];
    for (;;) {
        int busy = keep_busy(p);
        if (busy <= 0)
            return busy == 0 ? MUSTER_JOBS_DONE : MUSTER_JOBS_FAILED;
        for (uint32_t i = 0; i < p->jobs->workers; i++)
            fd[i] = (struct pollfd){p->worker[i].busy ? p->worker[i].socket : -1, POLLIN, 0};
        if (poll(fd, p->jobs->workers, SIGNAL_CHECK_MS) < 0 && errno != EINTR)
            return MUSTER_JOBS_FAILED;
        if (take_signals())
            return MUSTER_JOBS_INTERRUPTED;
        if (p->jobs->tick)
            p->jobs->tick(p->jobs->cookie);
        for (uint32_t i = 0; i < p->jobs->workers; i++)
            if (fd[i].revents && !receive(p, &p->worker[i]))
                return MUSTER_JOBS_FAILED;
        if (p->jobs->abandons)
            abandon_unwanted(p);
    }
}

/* Only after an interrupt or an error are some busy. */
static void stop_workers(struct pool *p)
{
    for (uint32_t i = 0; i < p->jobs->workers; i++)
        if (p->worker[i].pid && p->worker[i].busy)
            kill(p->worker[i].pid, SIGTERM);
    for (uint32_t i = 0; i < p->jobs->workers; i++)
        dismiss(&p->worker[i]);
}

enum muster_jobs_end muster_jobs_run(const struct muster_jobs *j)
{
    if (!muster_memory_shortage)
        muster_memory_shortage = muster_subprocess_share(sizeof *muster_memory_shortage);
    assert(j->workers >= 1);
    assert(j->workers <= MUSTER_JOBS_MAX);
    struct pool p = {.jobs = j};
    muster_hold_interrupts(&p.before);
    void (*pipes)(int) = signal(SIGPIPE, SIG_IGN);
    p.worker = calloc(j->workers, sizeof *p.worker);
    enum muster_jobs_end end = MUSTER_JOBS_FAILED;
    if (p.worker)
        end = run_loop(&p);
    if (end == MUSTER_JOBS_FAILED && !p.has_said_why)
        j->say("cannot keep workers running: %s", strerror(errno));
    if (p.worker)
        stop_workers(&p);
    if (muster_release_interrupts(&p.before) && end == MUSTER_JOBS_DONE)
        end = MUSTER_JOBS_INTERRUPTED; /* a signal came while the workers exited */
    free(p.worker);
    signal(SIGPIPE, pipes);
    return end;
}
