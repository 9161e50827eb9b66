/* SPDX-License-Identifier: Apache-2.0 */
/* Shows whether the final checks and the history of real programs can fail at all. In one run the
 * servers lose their disks after the workload, and in another they are down for the final checks.
 * A correct check may notice neither, so the results are only notes. */
#ifndef MUSTER_SIM_SEARCH_CHECK_TRIALS_H
#define MUSTER_SIM_SEARCH_CHECK_TRIALS_H

#include "sim/judge/all_runs/check_tally.h"
#include "sim/runner/jobs.h"

/* Each takes the tally of a scenario. The first three are for one whose written run has not failed.
 *
 * How many runs its trials are expected to take; 0 if none applies. */
uint32_t muster_check_trials_count(const struct muster_check_tally *tally);
/* Run them, and add the results to the tally. tick: gets the tally meanwhile; may be null. */
enum muster_jobs_end muster_check_trials_run(struct muster_check_tally *tally,
                                             const struct muster_registry *registry,
                                             muster_message_sink say, void (*tick)(void *tally));
/* Note in the tally why they have not run. */
void muster_check_trials_abandon(struct muster_check_tally *tally, const char *why);
/* A history that one shard has made fail can fail, so this withdraws another's note about it. */
void muster_check_trials_see_finding(struct muster_check_tally *tally, const char *property);

#endif
