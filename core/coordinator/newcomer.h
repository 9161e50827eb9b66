/* SPDX-License-Identifier: Apache-2.0 */
/* How a new member gets a vote without an operator (R7).
 *
 * A new member has an empty disk, and so has a voter that lost its promises with its disk. The
 * other voters can tell them apart, because each remembers every voter with the first disk it had
 * (cluster_memory.h). The new member writes an identity to its disk and publishes it in its
 * settings. The others remember it. Once a majority of the voters does, the new member has a vote.
 * Its own disk does not count, since it may be the one that was lost. The new member promises only
 * epochs above the highest one it knows, and that of a leader whom the others have already elected.
 *
 * If the others remember a voter with another disk, that voter has lost its disk, and an operator
 * must run voter-init. A blank voter takes over what the store still shows of a stopped cluster, so
 * that also holds if all voters are blank.
 *
 * With `bootstrap: all` a new cluster is founded in the same way: all voters of three must be
 * present once, and four of five. With `bootstrap: true` a majority founds it as soon as the store
 * knows no epoch (poll_reply.c). That is faster, but a voter that loses its disk before the first
 * election then passes for a new one. */
#ifndef MUSTER_CORE_COORDINATOR_NEWCOMER_H
#define MUSTER_CORE_COORDINATOR_NEWCOMER_H

#include "core/coordinator/redis_state.h"

/* The members' records and settings were read: form a voter state, or log what it waits for. */
void newcomer_check(struct muster_redis_coordinator *c, muster_time now,
                    const struct muster_lease_view *v,
                    struct muster_effects *out);

/* This voter has a valid state: remember it with this disk. */
void newcomer_has_vote(struct muster_redis_coordinator *c);

#endif
