/* SPDX-License-Identifier: Apache-2.0 */
/* Start-up snapshots of real programs, for commands that run many similar scenarios.
 *
 * Workers are short-lived, so each snapshot lives in a keeper process that any worker can borrow.
 * Snapshots only save time: a run has the same result without one. The caller confirms from scratch
 * whatever it reports. A process has one set of keepers.
 *
 * If a scenario changes its start-up seed after `setup`, the keeper's own snapshot is of that time.
 * A branch of it runs on, becomes the later snapshot, and serves requests until one needs another.
 * A snapshot that a `lead` has chosen is such a base, too.
 *
 * A keeper is busy while its run asks for a control, so controls have keepers of their own.
 *
 * snapshots.h and jobs.h are one mechanism. */
#ifndef MUSTER_SIM_RUNNER_SNAPSHOTS_H
#define MUSTER_SIM_RUNNER_SNAPSHOTS_H

#include "sim/run/run_order.h"
#include "sim/runner/jobs.h"

#define MUSTER_SNAPSHOT_JOB_MAX (512 << 10) /* bytes; must hold the largest question of the judge */

/* ---- in the parent ---- */

/* Start the keepers for so many workers. False, and nothing is to be closed, if they run already
 * or MUSTER_SNAPSHOTS is "off". */
bool muster_snapshots_open(uint32_t workers, const struct muster_registry *registry,
                           muster_message_sink say);
/* Likewise, but only one, and those for controls. A later muster_snapshots_open adds the others,
 * and returns true. */
bool muster_snapshots_open_first(const struct muster_registry *registry, muster_message_sink say);
/* Likewise, for a few experiments in a row. Only MUSTER_SNAPSHOTS=check prints anything. */
bool muster_snapshots_open_quietly(const struct muster_registry *registry, muster_message_sink say);
void muster_snapshots_close(void);
/* Print why scenarios have begun to run from scratch. Closing does so, too. */
void muster_snapshots_report(void);
/* End the run that a keeper does for a worker that has been ended, and with it the keeper.
 * Returns when that has died. */
void muster_snapshots_abandon(pid_t worker);
/* The CPU time of the keepers in ns; 0 in other processes, and once they are closed. */
muster_dur muster_snapshots_cpu(void);

/* ---- in a worker ---- */

/* The CPU time that keepers have spent on the jobs of this process, in ns. */
muster_dur muster_snapshots_borrowed_cpu(void);

/* With which they were opened. Only while they are open. */
const struct muster_registry *muster_snapshots_registry(void);
/* A time for the snapshot of a finding: where it changes its seed, or somewhat before its first
 * fault, which a shrinker may round down. 0: there is none. */
muster_time muster_snapshots_time_for(const struct muster_scenario *s);

struct muster_snapshot_job {
    const struct muster_scenario *scenario; /* null: it runs from scratch */
    const char *text; /* of that scenario; needs no other file */
    uint64_t seed;
    muster_time until; /* where to take a snapshot if none fits; 0: nowhere */
    muster_dur slack;  /* an existing one may be so much earlier */
    /* Executes the run. With a `start` it loads the text, because it is in another process, whose
     * private memory is the parent's as of muster_snapshots_open. Otherwise it is in this one. */
    void (*run)(void *data, const char *text, struct muster_shared_start *start);
    void *data; /* input and result; is copied there and back */
    size_t size;
    /* Whether a result from a snapshot must be confirmed from scratch. Null: none must. */
    bool (*needs_repeat)(const void *data);
    /* After a repeat: false blames the snapshot, and these programs get no further ones. Null: the
     * job is never repeated. */
    bool (*agrees)(void *data, const void *from_snapshot);
    enum muster_purpose purpose; /* of the first run */
    bool is_costly;              /* so a later job tests the snapshots instead */
    /* Called before a repeat, with `data` as it was before the first run. May be null. */
    void (*repeats)(void *data, const void *from_snapshot);
    /* Turns the loaded text into `scenario`, in the keeper. Null: they are the same. */
    void (*adapt)(const void *data, struct muster_scenario *s, struct muster_memory *m);
    /* Instead of `until`, for a snapshot whose time only the run shows. Runs the new world in the
     * keeper until it knows that time, and returns it; 0: there is none. It may declare that no
     * other job can use the snapshot. The scenario must have no timeline. May be null. */
    muster_time (*lead)(void *data, struct muster_shared_start *start, bool *ret_is_private);
    uint64_t variant; /* equal for jobs whose `adapt` makes the same change to the start; 0: none */
};

/* Run a job from a snapshot if it can have one, and from scratch otherwise, or to confirm it, or to
 * test the snapshot. `data` has the last result. Returns whether a snapshot was used. */
bool muster_snapshots_run(const struct muster_snapshot_job *job);

#endif
