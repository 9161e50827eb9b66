/* SPDX-License-Identifier: Apache-2.0 */
/* The leader counts the votes in the members' records (votes.h), and publishes its decision. */
#ifndef MUSTER_CORE_COORDINATOR_DECISION_H
#define MUSTER_CORE_COORDINATOR_DECISION_H

#include "core/coordinator/redis_state.h"

/* Collect the votes of this electorate; the own vote is the current health. Returns their
 * number. */
uint32_t decision_collect_votes(const struct muster_redis_coordinator *c, muster_time now,
                                struct muster_vote vote[MUSTER_VOTERS_MAX]);
/* Decide, and write the decision to the store if there is one. Only for a leader. */
void decision_make(struct muster_redis_coordinator *c, muster_time now, struct muster_effects *out);

#endif
