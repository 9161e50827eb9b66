/* SPDX-License-Identifier: Apache-2.0 */
/* The identity of a cluster, which keeps two clusters apart even if all their names are equal and
 * they meet in one Redis (R24).
 *
 * Each voter stores one proposal, and never changes it. It takes the lowest proposal that it sees,
 * or else derives one from the incarnation of the first voter that is present, so they mostly
 * agree. The identity is the proposal that a majority has stored. If all have stored one and none
 * has a majority, it is the lowest. Both depend only on values that never change, so all voters
 * reach the same result. A member without an identity, such as one with a new disk, takes the one
 * in the others' records. Until then it belongs to any cluster.
 *
 * A member that has an identity ignores records with another one (members.h), and backs no attempt
 * of their writers. It writes nothing until it has read the store. It refuses to take part if more
 * members there have another identity than its own, unless its own cluster has the leader.
 *
 * A blank disk takes any identity, so the identity does not prove that a member belongs here. A
 * voter's state does, because only the other voters or an operator give it one (newcomer.h). A
 * member that needs no such state has to join, which shows that no other process has its name.
 * A member without an identity refuses before it writes anything if the settings in the store name
 * other voters than its config does (neighbours.h). */
#ifndef MUSTER_CORE_COORDINATOR_CLUSTER_IDENTITY_H
#define MUSTER_CORE_COORDINATOR_CLUSTER_IDENTITY_H

#include "core/coordinator/redis_state.h"

/* True if this member has proved that it belongs to the cluster. */
static inline bool identity_is_proven(const struct muster_redis_coordinator *c)
{
    const bool has_joined = c->life >= MUSTER_LIFE_ACTIVE;
    if (c->place->index >= c->place->voters)
        return has_joined;
    if (!muster_lease_is_fit(&c->lease) && !c->adopts)
        return false;
    return has_joined || !c->disk_is_new || (!c->lease.trusts_store && c->place->voters > 1);
}
/* True if a voter's last record had other voters in the same generation, so that this cluster
 * cannot have given it a vote. Only a member that has one itself can tell who is wrong. */
static inline bool identity_is_disproved(const struct muster_redis_coordinator *c, uint32_t i)
{
    const struct muster_member_record *r = &c->members.at[i].record;
    return r->electorate != c->lease.electorate.digest &&
           r->generation == c->lease.electorate.generation && i < c->place->voters &&
           i != c->place->index && !c->lease.trusts_store && muster_lease_is_fit(&c->lease);
}
/* True if the last poll has shown that a member of another cluster wrote this record. */
bool identity_is_of_stranger(const struct muster_redis_coordinator *c,
                             const struct muster_leader_record *r);
/* The records of a poll were read. True: this member must refuse, and a note says why. */
bool identity_is_wrong(const struct muster_redis_coordinator *c, const struct muster_lease_view *v,
                       struct muster_effects *out);
/* The poll has been applied: propose, decide or learn the identity. */
void identity_polled(struct muster_redis_coordinator *c);
/* Use the identity that the memory file has, and note it if it is new to this process. */
void identity_use(struct muster_redis_coordinator *c, struct muster_effects *out);

#endif
