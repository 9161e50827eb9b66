/* SPDX-License-Identifier: Apache-2.0 */
/* What any of the runs of one scenario has exercised. Runs only set bits and widen ranges, so
 * workers can add to one tally in shared memory, in any order, and a repeat changes nothing. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_CHECK_TALLY_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_CHECK_TALLY_H

#include "sim/judge/all_runs/exercised.h"
#include "sim/world/observe/goals.h"

/* Beside enum muster_entry_deed: the entry has fired, and found something to act on. */
#define MUSTER_ENTRY_MATCHED 128

/* To begin, zero muster_check_tally_size bytes and set `scenario`, which must outlive them. */
struct muster_check_tally {
    const struct muster_scenario *scenario;
    uint64_t exercised[MUSTER_EXERCISED_WORDS];
    uint64_t missed[MUSTER_EXERCISED_WORDS];    /* a run has warned that it was not exercised */
    uint64_t explained[MUSTER_EXERCISED_WORDS]; /* it has a `reason` */
    _Atomic bool has_leader, has_token;         /* a node has reported one */
    _Atomic uint16_t waivers;                   /* enum recovery_wait_waiver */
    _Atomic bool failed_as_expected, passed;
    /* 1 + the fewest and the most operations of a history that have succeeded in a run, before
     * `duration` and without the final ones; 0: no run has had a history. */
    uint32_t fewest_operations, most_operations;
    struct muster_goals goals;
    char reason[MUSTER_JUDGED_MAX][400]; /* why some run did not exercise a property */
    uint8_t deeds[];                     /* of each entry, and then muster_vacuity_add's bytes */
};

size_t muster_check_tally_size(const struct muster_scenario *s);

/* Widen the range of operations to include a run's count. */
void muster_check_tally_add_operations(struct muster_check_tally *t, uint32_t count);
/* Add a finished run of the scenario as it is written, possibly from another load. */
void muster_check_tally_add(struct muster_check_tally *t, const struct muster_arena *a);
/* Add a run of a variant that a search has made of it, with more faults or fewer checks. */
void muster_check_tally_add_variant(struct muster_check_tally *t, const struct muster_arena *a);

#endif
