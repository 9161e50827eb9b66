/* SPDX-License-Identifier: Apache-2.0 */
/* Runs that decide what the findings of `--known` excuse. */
#ifndef MUSTER_SIM_CAMPAIGN_FUZZ_KNOWN_H
#define MUSTER_SIM_CAMPAIGN_FUZZ_KNOWN_H

#include "sim/campaign/fuzz.h"

/* Before a campaign, run each known finding, and set its `still_fails`. */
enum muster_jobs_end muster_fuzz_rerun_known(struct muster_fuzz *x);
/* In a worker: whether a known finding excuses this failure of an input only because a power
 * failure includes a kill, although kills alone do not cause it. This may take a run. */
bool muster_fuzz_needs_power(struct muster_fuzz *x, uint32_t input,
                             const struct muster_known_finding *known,
                             const struct muster_run_result *result);

#endif
