/* SPDX-License-Identifier: Apache-2.0 */
/* When the Redis coordinator rests: see redis_rest.h. */
#include "core/coordinator/redis_rest.h"

#include "core/coordinator/store_commands.h"
#include "core/coordinator/stuck_leader.h"

/* True if one more answer or message of the store would change nothing: it cannot count as lost
 * before the next heartbeat, and the subscription works. */
static bool is_connected(const struct muster_redis_coordinator *c)
{
    return !c->store_lost &&
           c->heartbeat_at < muster_time_add(c->answered, c->cfg->renew_deadline) &&
           send_busy(c, MUSTER_ASK_SUBSCRIBE) && c->subscription.ended == 0;
}

bool muster_redis_rests(const void *self, muster_time now)
{
    const struct muster_redis_coordinator *c = self;
    return c->life == MUSTER_LIFE_ACTIVE && is_connected(c) && muster_lease_rests(&c->lease, now) &&
           stuck_leader_rests(c);
}
