/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of all runs of a scenario together. A failure is reported for the last seed, with a
 * command that repeats them all. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_ALL_SEEDS_H
#define MUSTER_TOOLS_MUSTER_RESULTS_ALL_SEEDS_H

#include "tools/muster/results/check_list.h"
#include "tools/muster/results/failure.h"

/* Judge the checks of `s` into an empty list. runs: what `s` does not tell. */
void muster_all_seeds_check(struct muster_report_scenario *s, struct muster_check_runs runs,
                            struct muster_check_list *list, struct muster_warnings *warnings,
                            struct muster_failure_request request);
/* Fail a finding that has passed with a stale test binary; warn if it has failed with one. */
void muster_all_seeds_check_binary(struct muster_report_scenario *s,
                                   const struct muster_scenario *scenario,
                                   struct muster_warnings *warnings,
                                   struct muster_failure_request request);
/* Fail if there are warnings. */
void muster_all_seeds_check_strict(struct muster_report_scenario *s,
                                   const struct muster_warnings *warnings,
                                   struct muster_failure_request request);

#endif
