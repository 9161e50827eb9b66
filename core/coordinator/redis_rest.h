/* SPDX-License-Identifier: Apache-2.0 */
/* The rest of the Redis coordinator. Most inputs of a member bring it nothing to do, and then the
 * node need not call its `advance` and `deadline` (core/node/node_rest.h).
 *
 * self: the state of muster_coordinator_redis. */
#ifndef MUSTER_CORE_COORDINATOR_REDIS_REST_H
#define MUSTER_CORE_COORDINATOR_REDIS_REST_H

#include "core/coordinator/coordinator.h"

/* Call this after `advance`. True: before the deadline `advance` has nothing to do, and neither the
 * deadline nor the standing changes with time. */
bool muster_redis_rests(const void *self, muster_time now);

/* The same as `handle`, for a REPLY or a PUSH. While the coordinator rests, false means that
 * the rest goes on, though a REPLY may have changed the standing. */
bool muster_redis_take(void *self, const struct muster_input *in, struct muster_effects *out);

/* The same as `standing`, without a copy: that of bytes which were just written stalls a
 * processor. */
void muster_redis_standing(const void *self, muster_time now, struct muster_standing *ret_standing);

#endif
