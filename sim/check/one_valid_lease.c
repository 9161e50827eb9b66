/* SPDX-License-Identifier: Apache-2.0 */
/* Property: at no instant do two processes have a lease that is valid by their own clocks. */
#include "sim/check/handlers.h"

HANDLER(on_lease, void, none)
{
    if (!muster_leads(w, r->process))
        return;
    muster_judged(w);
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct muster_observed *other = muster_world_observed(w, q);
        if (q == r->process || !muster_leads(w, q))
            continue;
        VIOLATED(w, r,
                 "leads with epoch " U64 " while %s still does with epoch " U64
                 ": by its own clock for another " SECONDS,
                 r->leader_elected.epoch, muster_world_name(w, q), other->epoch,
                 SECONDS_OF(other->until - muster_world_clock(w, q)));
        return;
    }
}

static const struct muster_on on[] = {
    {NOTE(LEASE_EXTENDED), on_lease},
    {NOTE(LEADER_ELECTED), on_lease},
    {0},
};

const struct muster_property muster_check_one_valid_lease = {
    .name = "one_valid_lease",
    .rule = "no two processes have a valid lease at one instant",
    .explain =
        "A lease (Gray and Cheriton 1989) lets its holder act until it expires on the holder's "
        "clock. Every election and renewal is checked against the actual clocks of all other "
        "leaders, even paused or partitioned ones. The property depends on rules R4 to R6: a "
        "lease starts when the renewal is sent, voters wait a full lease_ttl after their last "
        "echo, and the margin covers drift. A violation is a split brain, with fencing as the "
        "only defense. Not checked with excessive drift, lost voter disks or duplicate ids.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .on = on,
};
