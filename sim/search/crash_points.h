/* SPDX-License-Identifier: Apache-2.0 */
/* Crashes an unmodified program after each of its file operations in turn. */
#ifndef MUSTER_SIM_SEARCH_CRASH_POINTS_H
#define MUSTER_SIM_SEARCH_CRASH_POINTS_H

#include "sim/runner/jobs.h"

#define MUSTER_CRASH_POINTS_MAX 50000

struct muster_crash_runs {
    uint32_t all;
    uint32_t idle;                         /* a named property had nothing to check */
    uint32_t exercised[MUSTER_JUDGED_MAX]; /* by property of the scenario */
};

struct muster_crash_totals {
    uint32_t points; /* may exceed MUSTER_CRASH_POINTS_MAX */
    uint32_t done, failed;
    struct muster_crash_runs runs; /* set when the search ends */
    struct muster_mistakes mistakes; /* the warnings of all runs */
};

/* All pointers must outlive the search. */
struct muster_crash_options {
    struct muster_scenario *scenario; /* in virtual time */
    const char *path;                 /* of its file */
    const struct muster_registry *registry;
    const bool *is_selected; /* by node: whether to crash it */
    uint64_t seed;
    muster_time from, until; /* of the operations, inclusive */
    muster_time expect_until; /* a later crash leaves no time to meet `expect`, and drops it */
    struct muster_check_tally *tally; /* of the scenario, in shared memory */
    muster_dur downtime;
    muster_time deadline; /* by muster_runner_now; no point starts after it */
    muster_dur cpu_deadline; /* likewise, by muster_jobs_cpu */
    uint32_t workers;
    muster_message_sink say;
    void (*progress)(void *cookie, const struct muster_crash_totals *totals); /* after each point */
    void *cookie;
};

/* The file operation after which a node crashes. */
struct muster_crash_operation {
    uint16_t kind, node;
    muster_time time;
    char path[160];
};

struct muster_crash_search;

/* Run the baseline, which lists the points. Null if that is impossible. */
struct muster_crash_search *muster_crash_search_open(const struct muster_crash_options *options);
/* Accepts null. Frees all that the functions below return, except scenarios. */
void muster_crash_search_close(struct muster_crash_search *x);

/* Try the points, of which there must be 1 to MUSTER_CRASH_POINTS_MAX, until the deadline or an
 * interrupt. False, after a message, if no worker can start. */
bool muster_crash_search_run(struct muster_crash_search *x);
const struct muster_crash_totals *muster_crash_search_totals(const struct muster_crash_search *x);

/* Points are numbered from 1, in the order of time. */
const struct muster_crash_operation *muster_crash_operation(const struct muster_crash_search *x,
                                                            uint32_t point);

/* In the rest, point 0 is the baseline. Null: the point has passed, or was not tried. */
const struct muster_run_result *muster_crash_failure(const struct muster_crash_search *x,
                                                     uint32_t point);
/* The input of the point's last run, and in *ret_own the timeline to which it adds a crash. */
const struct muster_doc *muster_crash_input(struct muster_crash_search *x, uint32_t point,
                                            const struct muster_doc **ret_own);
/* The scenario of the point's last run; the caller frees it. Null after a message. */
struct muster_scenario *muster_crash_scenario(const struct muster_crash_search *x, uint32_t point);

#endif
