/* SPDX-License-Identifier: Apache-2.0 */
/* Which member leads: see known_leader.h. */
#include "core/coordinator/known_leader.h"

#include "core/coordinator/redis_state.h"

static bool majority_has_promised(const struct muster_redis_coordinator *c, struct muster_pair pair)
{
    uint32_t promised = 0;
    for (uint32_t i = 0; i < c->place->voters; i++)
        promised += muster_electorate_has(c->place, MUSTER_ELECTORATE_NOW, i) &&
                    muster_pair_equal(c->members.at[i].record.promise, pair);
    return promised > muster_electorate_size(c->place, MUSTER_ELECTORATE_NOW) / 2;
}

struct muster_leadership known_leader(const void *self)
{
    const struct muster_redis_coordinator *c = self;
    const struct muster_lease *l = &c->lease;
    const char *own = c->place->names[c->place->index];
    if (l->state == MUSTER_LEASE_LEADING)
        return (struct muster_leadership){l->pair.epoch, own, muster_lease_until(l)};
    const bool is_others = !muster_lease_sees_no_leader(l) && strcmp(c->leader.id, own) != 0 &&
                           !(muster_lease_guards_record(l) && muster_lease_record_may_be_stale(l));
    if (is_others && (l->trusts_store || majority_has_promised(c, c->leader.pair)))
        return (struct muster_leadership){c->leader.pair.epoch, c->leader.id, 0};
    return (struct muster_leadership){0, "", 0};
}

uint64_t known_leader_floor(const void *self)
{
    const struct muster_redis_coordinator *c = self;
    return c->lease.trusts_store ? c->lease.known : muster_lease_promise(&c->lease).epoch;
}
