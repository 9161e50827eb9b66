/* SPDX-License-Identifier: Apache-2.0 */
/* The state of `muster run`. Only for run.c and run_state.c. */
#ifndef MUSTER_TOOLS_RUN_STATE_H
#define MUSTER_TOOLS_RUN_STATE_H

#include "sim/campaign/nearby_search.h"
#include "sim/musterd/coverage/rule_watch.h"
#include "tools/muster/results/check_list.h"
#include "tools/muster/results/config_coverage_files.h"
#include "tools/muster/results/found_warnings.h"
#include "tools/muster/results/last_failed.h"
#include "tools/muster/run/run_options.h"
#include "tools/muster/run/run_progress.h"
#include "tools/muster/run/run_real.h"

struct run {
    struct muster_run_request request;
    struct muster_suite suite;
    const char *program;
    const struct muster_registry *registry;
    struct muster_report_scenario *scenarios; /* for each entry of the suite */
    uint64_t *left;                           /* for each scenario: runs without a result */
    struct muster_failed_list failed;         /* --last-failed: runs to repeat … */
    struct muster_suite_item *items;          /* … as items of the suite */
    bool *hung;                               /* for each scenario: a run hangs, so start no more */
    struct muster_nearby_search *searches;    /* for each scenario; zero: none has run */
    uint32_t printed;                         /* number of scenarios reported so far */
    struct muster_jobs_range *ranges;
    size_t range_count;
    struct {
        uint32_t scenario;
        uint64_t seed;
    } limit;                     /* --fail-fast: ignore all runs after this one */
    struct muster_runner runner; /* used by a worker */
    struct muster_real_runs real;
    struct muster_coverage *coverage; /* shared with the workers; null: not requested */
    struct muster_config_coverage *rules; /* likewise */
    struct muster_rule_watch rule_watch;  /* of a worker's run; without `rules` it has none */
    const uint32_t *rule_index;           /* of that run's scenario */
    struct muster_check_tally **tallies; /* for each scenario that has loaded; shared, too */
    struct muster_memory check_names;    /* for `dropped` in the report */
    FILE *out;                        /* for the report that people read */
    int name_width;
    bool color;
    bool unread;       /* nobody is there for what the runs would tell: start no more */
    bool trace_all;    /* every run writes a trace, not only the first one and failures */
    struct muster_progress progress;
    int code;
};

static inline uint64_t seeds_of(const struct muster_report_scenario *s)
{
    return s->seed_last - s->seed_first + 1;
}

/* Set up the reports and the ranges of seeds for a loaded suite. False when memory is short. */
bool muster_run_prepare(struct run *x);
/* Free x, which is from the heap, and all that it owns, whether it was prepared or not. */
void muster_run_free(struct run *x);

#endif
