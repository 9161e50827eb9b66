/* SPDX-License-Identifier: Apache-2.0 */
/* Looks for the failure of a finding whose own seeds pass. An edit, such as a longer timeout, can
 * move a bug away from the saved faults without fixing it, so a short campaign aims new ones: of
 * the same kinds, at the same groups, and within the bounds of the fuzzed scenario. */
#ifndef MUSTER_SIM_CAMPAIGN_NEARBY_SEARCH_H
#define MUSTER_SIM_CAMPAIGN_NEARBY_SEARCH_H

#include "sim/runner/jobs.h"

struct muster_nearby_search {
    /* Set by the caller. */
    const struct muster_scenario *finding;
    const struct muster_registry *registry;
    uint32_t jobs; /* does not affect the result */
    /* Results. */
    uint64_t runs, others;           /* others: runs that failed with another symptom */
    struct muster_scenario *found;   /* fails with its first seed; the caller frees it; or null */
    struct muster_run_result result; /* of that run */
    char problem[512];               /* why the search could not be made; else empty */
    /* Runs with the symptom, but with faults aimed at file operations, which the finding did not
     * need. A store has many ways to lose data, and these probably show another one. */
    uint64_t deeper;
    uint64_t fresh_seeds; /* of `runs`, those that had the saved faults */
    bool is_unexercised;  /* no run exercised the property, although the scenario names it */
    bool is_out_of_reach; /* … but the original scenario does; the caller finds that out */
};

struct muster_finding;
struct muster_finding_file;

/* Give the `key` of a new finding a search, if one is possible. s: its scenario, whose document is
 * `root`. Returns that document, with the bounds of the search if it lacked them. */
const struct muster_doc *muster_nearby_search_plan(const struct muster_finding_file *f,
                                                   const struct muster_scenario *s,
                                                   const struct muster_doc *root,
                                                   struct muster_finding *key);
/* Whether a scenario is a finding that asks for such a search, and has something to vary. */
bool muster_nearby_search_applies(const struct muster_scenario *s);
/* Search; the results must be zero before. Writes no files. Must not be called while jobs run. */
enum muster_jobs_end muster_nearby_search_run(struct muster_nearby_search *n);

#endif
