/* SPDX-License-Identifier: Apache-2.0 */
/* The claims of a scenario (core/work/work_claim.h), and their simulated callers. */
#ifndef MUSTER_SIM_MUSTERD_CLAIMS_H
#define MUSTER_SIM_MUSTERD_CLAIMS_H

#include "core/work/work_claim.h"
#include "sim/scenario.h"

bool musterd_submits_claim(const struct muster_entry *e);
bool musterd_has_claims(const struct muster_scenario *s);
/* Whether the timeline submits claims with this id, in any round. */
bool musterd_is_claim_id(const struct muster_scenario *s, struct muster_bytes id);

/* Append the parameters of a claim that process p gets now. They name its caller, who leaves after
 * `wait` (0: never) or when this life of the process ends. */
void musterd_write_caller(const struct muster_world *w, uint32_t p, muster_dur wait,
                          struct muster_text *t);
/* As `answers_caller` in struct muster_system. */
bool musterd_answers_caller(const struct muster_world *w, uint32_t p, struct muster_bytes action,
                            muster_time *ret_leaves);

#endif
