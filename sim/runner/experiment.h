/* SPDX-License-Identifier: Apache-2.0 */
/* An experiment is one run of a scenario, with options and an observer. It runs in a child process,
 * because the code under test may crash, and because a process has only one supervisor.
 *
 * The judge needs experiments, so experiment.h, run_judge.h, run_scenario.h, jobs.h and snapshots.h
 * are one mechanism. */
#ifndef MUSTER_SIM_RUNNER_EXPERIMENT_H
#define MUSTER_SIM_RUNNER_EXPERIMENT_H

#include "sim/runner/jobs.h"

/* A trial shows whether the checks can fail; its scenario has the faults. It waits briefly for
 * recovery, whatever the faults, and then runs every final check, even after one has failed. */
enum muster_trial {
    MUSTER_NO_TRIAL,
    MUSTER_TRIAL_LOST_DISKS, /* of the properties, only those of the history are checked */
    MUSTER_TRIAL_STOPPED_SERVERS, /* no property is checked, and no final check is retried */
};

/* How the run differs from its scenario. Zero: it does not. */
struct muster_experiment_options {
    bool without_faults; /* and without checks: see muster_without_faults */
    enum muster_trial trial;
    const struct muster_spared_files *spared; /* sim/scenario/spared_files.h; may be null */
    /* Makes any other change, given the observer's data. It may only change the timeline, and is
     * called in each process that needs the scenario. May be null. */
    void (*change)(const void *data, struct muster_scenario *s, struct muster_memory *m);
};

/* Its functions run in the child, on a copy of `data`. That is copied back afterwards, even if the
 * child has died, so a pointer that they store in it is of no use to the caller. */
struct muster_observer {
    muster_record_sink on_record; /* may be null */
    void *data;
    size_t size;
    /* Carries out the order, for an observer that has to act before or after the run. It may change
     * the order, and end the process. Null: muster_run_seed does, and sets *result. */
    void (*run)(void *data, struct muster_run_order *order, struct muster_run_result *result);
};

struct muster_experiment {
    const struct muster_scenario *scenario;
    uint64_t seed;
    enum muster_purpose purpose;
    uint8_t shortcuts; /* that it may take: enum muster_shortcut */
    struct muster_experiment_options options;
    struct muster_observer observer;

    /* While snapshots are open (snapshots.h), a run with a `text` starts from one that is taken at
     * `at`, unless its observer's data or its list of spared files is too large. That
     * data may then only point to what existed when they were opened. */
    struct {
        const char *text; /* that loads as `scenario`, without any other file; may be null */
        const struct muster_registry *registry;
        muster_time at;
    } snapshot;

    /* With `say`, the child is a worker of jobs.h: its crash is described in the result, an
     * interrupt ends it, and `tick` is called meanwhile. Otherwise it is a plain child, and `wait`
     * replaces muster_subprocess_wait, and returns -1 after an interrupt. Each may be null. */
    muster_message_sink say;
    void (*tick)(void *cookie);
    int (*wait)(void *cookie, pid_t child);
    void *cookie;
    bool is_quiet; /* a plain child has no standard error, and dumps no core */
};

/* Run an experiment and wait for it. *result, which may be null, is valid if this returns DONE; its
 * cause is MUSTER_CAUSE_CRASH if the child has ended early. FAILED means that the host is in
 * trouble; `say` is told why, or else errno is set. */
enum muster_jobs_end muster_experiment_run(const struct muster_experiment *e,
                                           struct muster_run_result *result);

/* For `wait`: muster_wait_unless_interrupted. */
int muster_experiment_wait_interruptibly(void *cookie, pid_t child);

#endif
