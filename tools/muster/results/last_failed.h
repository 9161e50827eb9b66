/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers which runs failed, for `muster run --last-failed`.
 *
 * One file for a user, `muster/last-failed` in $XDG_CACHE_HOME or ~/.cache, so that it works from
 * any folder and with a source tree that is read-only. A line is the seeds, a tab, and the absolute
 * path of the scenario; without seeds the file did not load. The options --process and --with
 * follow, if the runs had them. Commands that run at the same time take turns. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_LAST_FAILED_H
#define MUSTER_TOOLS_MUSTER_RESULTS_LAST_FAILED_H

#include "reports/report.h"
#include "tools/muster/cli/suite.h"

#define MUSTER_FAILED_SEEDS_MAX 100 /* that are remembered of one scenario */

struct muster_failed {
    char *path;    /* absolute */
    char *process; /* value of --process, absolute; null: none */
    char *change;  /* value of --with, absolute if it is a file; null: none */
    uint64_t seed[MUSTER_FAILED_SEEDS_MAX];
    uint32_t count; /* 0: the file did not load */
};

struct muster_failed_list {
    struct muster_failed *at;
    size_t count, capacity;
};

void muster_failed_free(struct muster_failed_list *l);

/* Load the scenarios that failed last time, with the options that they had; those in `request` come
 * first. They are looked for among the suite's paths; without paths in the current folder and below
 * it. If none of the paths failed, all are loaded. Returns 0, or an exit code after a message.
 * *items: from the heap; the suite and `request` refer to them and to the list. */
int muster_failed_load(struct muster_failed_list *l, struct muster_suite *suite,
                       struct muster_suite_request *request, struct muster_suite_item **items);

/* Remember the runs that failed, and forget those that passed now. Does nothing if it cannot write:
 * no run fails because of this. */
void muster_failed_update(const struct muster_report_suite *suite);

#endif
