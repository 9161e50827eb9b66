/* SPDX-License-Identifier: Apache-2.0 */
/* Distributes runs over forked workers. They are processes, not threads, so that a crash affects
 * one run only. */
#ifndef MUSTER_SIM_RUNNER_JOBS_H
#define MUSTER_SIM_RUNNER_JOBS_H

#include "sim/os/subprocess.h"
#include "sim/runner/run_scenario.h"

#include <signal.h>

#define MUSTER_JOBS_MAX 256

/* Set when SIGINT or SIGTERM comes during muster_jobs_run, or after muster_catch_interrupts. */
extern volatile sig_atomic_t muster_interrupted;
void muster_catch_interrupts(void);

/* Block both signals, as muster_jobs_run does. Releasing sets muster_interrupted if one came, and
 * returns whether it did. */
void muster_hold_interrupts(sigset_t *ret_before);
bool muster_release_interrupts(const sigset_t *before);
/* Like muster_subprocess_wait, but a held interrupt kills the child. Then the result is -1. */
int muster_wait_unless_interrupted(pid_t pid);

/* The usual number of workers: one for each processor that we may use, at most 16. */
uint32_t muster_jobs_default(void);

/* The CPU time in ns of this process, its workers and their programs. A run counts once it ends. */
muster_dur muster_jobs_cpu(void);

/* A piece of work: some seeds of one scenario. */
struct muster_jobs_range {
    uint32_t scenario;
    uint64_t first, last;
};

struct muster_jobs {
    uint32_t workers;
    const struct muster_jobs_range *ranges; /* handed out in this order */
    size_t count;
    muster_message_sink say;
    void *cookie;
    /* In a worker, once, before any run. False: it lacks the memory to run anything. */
    bool (*open)(void *cookie);
    /* In a worker: run one seed. result->scenario is set. */
    void (*work)(void *cookie, uint64_t seed, struct muster_run_result *result);
    /* In the parent, before a range is handed out. False skips the range. May be null. */
    bool (*wanted)(void *cookie, const struct muster_jobs_range *range);
    /* In the parent: a result has come. Results of one range come in the order of seeds; ranges are
     * not ordered. */
    void (*done)(void *cookie, const struct muster_run_result *result);
    /* In the parent, many times a second. May be null. */
    void (*tick)(void *cookie);
    /* `done` also gets runs that have no verdict because of the host, such as a full disk. Else the
     * first one ends all jobs: a search would take it for a finding, or for a pass. */
    bool reports_host_trouble;
    /* In the parent, instead of `ranges`: get work for an idle worker, while so many others are
     * busy. False: there is none for now. The jobs end when that leaves all workers idle. */
    bool (*next)(void *cookie, uint32_t busy, struct muster_jobs_range *ret_range);
    /* A worker sees the parent's memory as of its fork. One that was forked before this number
     * last changed is replaced before it gets more work. May be null. */
    const uint64_t *generation;
    /* In the parent, many times a second, with what is left of a range in progress. True ends its
     * worker, and those seeds get no result. May be null. */
    bool (*abandons)(void *cookie, const struct muster_jobs_range *range);
};

enum muster_jobs_end { MUSTER_JOBS_DONE, MUSTER_JOBS_INTERRUPTED, MUSTER_JOBS_FAILED };

/* Run all ranges. If a worker dies, it is replaced, and its run violates `no_crash`, with the
 * signal and the first line of its standard error. If a worker is killed from outside (SIGKILL,
 * SIGTERM), its run is repeated; if that happens again, the run has the code INTERNAL. SIGINT or
 * SIGTERM to the parent stop everything: INTERRUPTED, even at the very end. FAILED, after a
 * message, if no process can be created or the host is in trouble. */
enum muster_jobs_end muster_jobs_run(const struct muster_jobs *j);

/* Run one seed once, as `muster run` would: in a new worker, after no other run. *result is valid
 * if this returns DONE. earlier: a failure that is expected again; may be null. If two runs
 * differed then, two are compared now, and if it hung, the wait is short. tick: as in struct
 * muster_jobs, with `cookie`. */
enum muster_jobs_end muster_run_alone(const struct muster_scenario *s, uint64_t seed,
                                      const struct muster_run_result *earlier,
                                      muster_message_sink say, void (*tick)(void *cookie),
                                      void *cookie, struct muster_run_result *result);
/* Likewise, as the last run of a finding, whose trace is cached. Real programs that fail with
 * another hash than earlier->hash run once more, to tell whether they are deterministic, unless
 * that is 0. */
enum muster_jobs_end muster_run_last(const struct muster_scenario *s, uint64_t seed,
                                     const struct muster_run_result *earlier,
                                     muster_message_sink say, struct muster_run_result *result);

#endif
