/* SPDX-License-Identifier: Apache-2.0 */
/* With `health_failover`, an unhealthy leader hands over to a healthy voter (R12).
 *
 * Each voter publishes its eligibility in its settings (records/member_settings.h). A leader whose
 * checks keep failing reads them anew, and hands over to the next eligible voter as for a
 * switchover. If there is none, it stays and reads them again every poll_every.
 *
 * Two rules prevent flapping. A voter is ineligible from its first bad sample, while a leader acts
 * only after several, so a fault that strikes all members at once moves nothing. And a member that
 * has failed stays ineligible until checks have passed for health_recovery_time. A follower cannot
 * check a program, so there the leader's checks count: a program that fails everywhere is tried
 * once on each voter. */
#ifndef MUSTER_CORE_COORDINATOR_HEALTH_FAILOVER_H
#define MUSTER_CORE_COORDINATOR_HEALTH_FAILOVER_H

#include "core/coordinator/redis_state.h"

#define MUSTER_FAILOVER_SAMPLE_EVERY (400 * MUSTER_MILLISECOND)
/* Checks must fail for this long. By then every other member has taken a sample too. */
#define MUSTER_FAILOVER_CONFIRM (600 * MUSTER_MILLISECOND)

/* Evaluate a new sample, if there is one. */
void health_failover_advance(struct muster_redis_coordinator *c, muster_time now,
                             struct muster_effects *out);
/* The voters' settings have just been read: hand over, if that is due. */
void health_failover_decide(struct muster_redis_coordinator *c, muster_time now,
                            struct muster_effects *out);
/* True if the voter would hand the leadership back to this member because of its health. */
bool health_failover_would_return(const struct muster_redis_coordinator *c, uint32_t voter);

#endif
