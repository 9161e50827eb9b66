/* SPDX-License-Identifier: Apache-2.0 */
/* A part of every search: run the scenario as `muster run` would. A search adds faults, and so
 * must relax some checks; this keeps it from passing a scenario that fails as it is written. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_WRITTEN_RUN_H
#define MUSTER_TOOLS_MUSTER_RESULTS_WRITTEN_RUN_H

#include "sim/runner/budget.h"
#include "tools/muster/results/check_list.h"

struct muster_fuzz;

struct muster_written_request {
    const struct muster_scenario *scenario; /* as the search has loaded it */
    const struct muster_registry *registry;
    const uint64_t *seed; /* the only one to run; null: the scenario's */
    uint32_t jobs;        /* 0: the default */
    muster_dur time;      /* real time after which no further seed starts; 0: no limit */
    /* Whether the search accepts a failure of `scenario`. May be null. */
    bool (*is_known)(void *cookie, const struct muster_scenario *s,
                     const struct muster_run_result *failure);
    void *cookie;
    bool is_checked_later; /* the search tests determinism, so no seed that passes runs twice */
    bool shows_progress;
};

struct muster_written_run {
    struct muster_scenario *scenario; /* without the keys that a search adds */
    struct muster_check_tally *tally; /* of the request's scenario; the search adds its runs */
    /* Of the lowest seed that fails; its code is 0 if none does. Something unexercised is no
     * failure yet, because added faults may exercise it. */
    struct muster_run_result failure;
    struct muster_mistakes mistakes;
    char problem[768];          /* why a campaign fails for this scenario, if not by a finding */
    bool is_unconfirmed;        /* the first input of a campaign is to repeat that failure */
    bool has_branched;          /* it has failed from a snapshot, which may be to blame */
    bool lacks_seeds;           /* not all of the scenario's have run */
    uint64_t started;           /* seeds */
    struct muster_expense cost; /* of muster_written_run_first */
};

/* Sets *x, which the caller must close however the jobs have ended. */
enum muster_jobs_end muster_written_run(struct muster_written_run *x,
                                        const struct muster_written_request *request);
/* The same in steps, with one request. The first seed is optional. campaign: null, or one that is
 * in its `run_written`, and takes the run as its baseline if it can. */
void muster_written_run_open(struct muster_written_run *x,
                             const struct muster_written_request *request);
enum muster_jobs_end muster_written_run_first(struct muster_written_run *x,
                                              const struct muster_written_request *request,
                                              struct muster_fuzz *campaign);
enum muster_jobs_end muster_written_run_rest(struct muster_written_run *x,
                                             const struct muster_written_request *request);
/* Accepts a zeroed *x. The request's scenario must still exist. */
void muster_written_run_close(struct muster_written_run *x);

#endif
