/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the likely mistakes of the many runs of a campaign or a search. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_MERGE_MISTAKES_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_MERGE_MISTAKES_H

#include "sim/world.h"

/* Add those that *all lacks, as far as it has room. Counts are not summed. A property that one run
 * left unexercised is no mistake here. */
void muster_mistakes_merge(struct muster_mistakes *all, const struct muster_mistakes *more);
/* False for the kinds that are mistakes only if every run makes them. */
bool muster_mistake_is_of_one_run(const struct muster_mistake *m);
/* Write the warning for a mistake. Returns `text`. */
const char *muster_mistake_describe(const struct muster_mistake *m, char *text, size_t size);

#endif
