/* SPDX-License-Identifier: Apache-2.0 */
/* A restarted member releases the lease of its previous incarnation (R22), so that the next leader
 * need not wait for it to expire. It does so only if all of this holds:
 *
 * - The host has seen that very incarnation and its program exit (MUSTER_VERB_PREDECESSOR). A name,
 *   or a promise on the disk, would prove nothing: a copy of the disk has both.
 * - The newest ledger lists no action of that leadership as open. One might still run elsewhere.
 * - The record is not being renewed, and no duplicate node has answered a question that the channel
 *   has delivered (twin.h). A snapshot of a machine's memory copies even the host's evidence.
 *
 * Otherwise the lease expires as after any crash. */
#ifndef MUSTER_CORE_COORDINATOR_PREDECESSOR_H
#define MUSTER_CORE_COORDINATOR_PREDECESSOR_H

#include "core/coordinator/redis_state.h"

/* Take the text of MUSTER_VERB_PREDECESSOR. A malformed one names nobody. */
void predecessor_exited(struct muster_redis_coordinator *c, struct muster_bytes text);
/* Call it after the lease and the ledger have seen a poll. */
void predecessor_polled(struct muster_redis_coordinator *c, muster_time now,
                        const struct muster_lease_view *v);

/* When a duplicate node has had time to answer; MUSTER_NEVER: no poll is needed for that. */
static inline muster_time predecessor_poll_at(const struct muster_redis_coordinator *c)
{
    if (c->predecessor == 0 || c->twin.heard == 0)
        return MUSTER_NEVER;
    /* The answer takes one round trip, and request_timeout allows for many. */
    const muster_time answered = muster_time_add(c->twin.heard, c->cfg->request_timeout / 4);
    return answered > c->poll_sent ? answered : MUSTER_NEVER;
}

#endif
