/* SPDX-License-Identifier: Apache-2.0 */
/* What the runs of a shard have exercised, as lines in its state file (shard_state.h). One shard
 * may miss what another reaches, so only the merge judges, by their sum. */
#ifndef MUSTER_SIM_CAMPAIGN_SHARD_CHECKS_H
#define MUSTER_SIM_CAMPAIGN_SHARD_CHECKS_H

#include "sim/judge/all_runs/check_tally.h"

#include <stdio.h>

/* Of one scenario. Empty when zeroed, apart from `tally`. */
struct muster_shard_checks {
    struct muster_check_tally *tally;    /* not owned */
    uint64_t runs;
    uint64_t checked[MUSTER_JUDGED_MAX]; /* the runs that exercised each property */
    bool could_fail;                     /* one of them has exercised some property */
    bool had_effect;                     /* not all faults of the campaign were idle */
    uint32_t sources;                    /* the texts that were added */
};

/* position: tells scenarios of one name apart. */
void muster_shard_checks_write(FILE *out, const struct muster_shard_checks *c, uint32_t position);
/* Add what a text says about the same scenario. It says nothing if the scenario has since got
 * other properties, or another number of entries or expectations. Invalid lines are skipped. */
void muster_shard_checks_add(struct muster_shard_checks *c, uint32_t position, const char *text);

#endif
