/* SPDX-License-Identifier: Apache-2.0 */
/* Property: two processes with one name do not take the legacy lock from each other. */
#include "sim/musterd/check/disturbances.h"

struct cluster {
    uint64_t verbs;
    muster_time twin_at; /* when a twin was started in a calm cluster; 0: none was */
    uint32_t losses;     /* of the lock since then */
};

static bool has_lock(const struct muster_world *w, uint32_t process)
{
    return muster_to_clustered(w, process) &&
           (process == MUSTER_NOBODY ||
            muster_check_config_of(w, process)->wire != MUSTER_WIRE_NATIVE);
}

/* The record comes before its fault, so the calm that it ends can still be asked for. */
HANDLER(on_fired, struct cluster, x)
{
    const uint64_t verbs = muster_check_verbs(w, r);
    x->verbs |= verbs;
    if (verbs != VERB(TWIN) || !muster_check_config(w))
        return;
    const muster_dur settles = muster_check_failover_bound(muster_check_slowest_config(w));
    x->twin_at = muster_world_calm_since(w) + settles <= r->time ? r->time : 0;
    x->losses = 0;
}

static uint32_t count_namesakes(const struct muster_world *w, uint32_t process)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        count += muster_world_place(w, i)->index == muster_world_place(w, process)->index;
    return count;
}

/* On the legacy wire the newcomer cannot tell the lock from one of its own earlier life. */
HANDLER(on_lost, struct cluster, x)
{
    const struct muster_config *c = config_of(w, r);
    const uint64_t reason = r->leader_lost.reason;
    if (x->twin_at == 0 || muster_world_calm_since(w) > x->twin_at || (x->verbs & VERB(CLOCK)) ||
        (reason != MUSTER_LOST_RECORD_GONE && reason != MUSTER_LOST_ORIGIN_LOCK) ||
        count_namesakes(w, r->process) != 2 || !muster_check_is_near(w, r->process, c))
        return;
    x->losses++;
    JUDGE(
        w, r, c->wire == MUSTER_WIRE_ASTRA && x->losses == 1,
        "has lost the legacy lock, and nothing has happened but the start of its twin at " SECONDS,
        SECONDS_OF(x->twin_at));
}

static const struct muster_on on[] = {{EVENT(FIRED), on_fired}, {NOTE(LEADER_LOST), on_lost}, {0}};

const struct muster_property muster_check_twin_leaves_lock = {
    .name = "twin_leaves_lock",
    .rule = "a second process with the leader's name takes the legacy lock once on the legacy "
            "protocol, and never from a bridge",
    .explain =
        "The legacy lock names a member, not a process. On the legacy protocol the newer of two "
        "processes takes it, and the older one must leave it there: else they take turns forever, "
        "and both believe that they lead. A bridge knows its duplicate by the native protocol, "
        "and the newcomer leaves the lock alone (rule R9). Checked if the duplicate is the only "
        "fault since a failover. A violation means that a process takes or clears a lock for its "
        "name alone.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = has_lock,
    .shared = sizeof(struct cluster),
    .on = on,
};
