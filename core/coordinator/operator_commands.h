/* SPDX-License-Identifier: Apache-2.0 */
/* An operator's commands to the leader of a cluster (R12).
 *
 *   STEP_DOWN   The leader cancels its cluster actions, releases the leadership at once, and does
 *               not campaign for a lease_ttl.
 *   SWITCHOVER  The leader starts no cluster action any more. When none runs, it releases the
 *               leadership in favour of the named voter. That voter must be live and have promised
 *               this leadership, both at the request and at the release; else the cluster would
 *               wait a confirm_timeout for a successor that cannot lead. The newest request counts.
 *
 * Every member that does not lead refuses both. */
#ifndef MUSTER_CORE_COORDINATOR_OPERATOR_COMMANDS_H
#define MUSTER_CORE_COORDINATOR_OPERATOR_COMMANDS_H

#include "core/coordinator/redis_state.h"

/* Functions for the table of a coordinator (coordinator.h). */
bool operator_command(void *self, const struct muster_input *in, struct muster_effects *out);
void operator_yield(void *self, muster_time now, struct muster_effects *out);
/* Hands over as for a switchover, to the next voter in the list that can follow. So each of them
 * gets its turn with a program that fails on the others. */
void operator_give_up(void *self, muster_time now, struct muster_effects *out);

/* A leader without the singleton service hands over to a voter that has it, once one can follow. */
void operator_make_way(struct muster_redis_coordinator *c, muster_time now,
                       struct muster_effects *out);

/* True if the member can lead at once; false: *ret_refusal says why not. */
bool operator_can_follow(const struct muster_redis_coordinator *c, muster_time now, uint32_t index,
                         enum muster_refusal *ret_refusal);
/* A stuck leader hands over as for a switchover (stuck_leader.h). */
void operator_hand_over(struct muster_redis_coordinator *c, uint32_t successor);
/* So does an unhealthy one (health_failover.h). */
void operator_fail_over(struct muster_redis_coordinator *c, uint32_t successor,
                        struct muster_effects *out);

/* Refuse a switchover whose leadership has ended. */
void operator_advance(struct muster_redis_coordinator *c, struct muster_effects *out);
/* Begin a planned handover to this member itself (reelection.h). */
void operator_reelect(struct muster_redis_coordinator *c, struct muster_effects *out);

#endif
