/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with redis_coordinator.c: how that coordinator rests. Most inputs of a member bring
 * it nothing to do, and then the node need not call its `advance` and `deadline`
 * (core/node/node_rest.h).
 *
 * self: the state of muster_coordinator_redis. */
#ifndef MUSTER_CORE_COORDINATOR_REDIS_REST_H
#define MUSTER_CORE_COORDINATOR_REDIS_REST_H

#include "core/coordinator/coordinator.h"

/* Before `until`, `advance` has nothing to do but one poll, and time does not change the standing.
 * The earlier of the two times is the deadline. */
struct muster_redis_rest {
    muster_time until; /* 0: it does not rest */
    muster_time poll_at;
};

/* The rest that begins now. Call this after `advance`. */
struct muster_redis_rest muster_redis_rest(const void *self, muster_time now);

/* Send that poll. */
void muster_redis_poll(void *self, muster_time now, struct muster_effects *out);

/* The same as `handle`, for a REPLY or a PUSH. While the coordinator rests, false means that
 * the rest goes on, though a REPLY may have changed the standing's `unsaid`. */
bool muster_redis_take(void *self, const struct muster_input *in, struct muster_effects *out);
bool muster_redis_is_unsaid(const void *self);

/* The same as `standing`, without a copy: that of bytes which were just written stalls a
 * processor. */
void muster_redis_standing(const void *self, muster_time now, struct muster_standing *ret_standing);

#endif
