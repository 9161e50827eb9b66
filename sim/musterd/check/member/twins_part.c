/* SPDX-License-Identifier: Apache-2.0 */
/* Property: of two processes with one id one refuses to work. */
#include "core/coordinator/subscription.h"
#include "sim/musterd/check/check.h"

struct state {
    muster_time
        deaf_until; /* a subscription that has died in silence may be unnoticed until then */
};

HANDLER(on_reset, void, own)
{
    struct state *s = muster_shared(w);
    const muster_dur unnoticed = MUSTER_SUBSCRIPTION_QUIET_MAX + MUSTER_SUBSCRIPTION_CONFIRM_MAX;
    if (r->reset.silent)
        s->deaf_until = r->time + unnoticed;
}

/* Each sees the other's record advance twice, and its own record is back in its place after a poll.
 */
static muster_dur time_to_meet(const struct muster_config *c)
{
    return muster_check_with_drift(c, 4 * (c->heartbeat_every + c->poll_every));
}

/* Whether a process has worked for long enough to have met another. */
static bool is_settled(const struct muster_world *w, uint32_t process)
{
    const struct muster_observed *o = muster_world_observed(w, process);
    return o->joined && !o->refuses && muster_is_up(w, process) &&
           o->up_since + time_to_meet(muster_check_config(w)) <= muster_world_now(w);
}

static void end(void *self, struct muster_world *w)
{
    const struct muster_config *c = muster_check_config(w);
    uint32_t members = muster_world_members(w);
    const struct state *s = muster_shared(w);
    const muster_time calm = muster_time_max(muster_world_calm_since(w), s->deaf_until);
    if (!muster_to_clustered(w, MUSTER_NOBODY) || calm + time_to_meet(c) > muster_world_now(w))
        return;
    for (uint32_t q = 1; q < members; q++)
        for (uint32_t p = 0; p < q; p++) {
            if (muster_world_place(w, p)->index != muster_world_place(w, q)->index)
                continue;
            muster_judged(w);
            if (!is_settled(w, p) || !is_settled(w, q))
                continue;
            muster_violated(w,
                            "two processes work as %s, the one since " SECONDS
                            " and the other since " SECONDS,
                            muster_world_name(w, p),
                            SECONDS_OF(muster_world_observed(w, p)->up_since),
                            SECONDS_OF(muster_world_observed(w, q)->up_since));
            return;
        }
}

static const struct muster_on on[] = {{EVENT(RESET), on_reset}, {0}};

const struct muster_property muster_check_twins_part = {
    .name = "twins_part",
    .rule = "of two processes with one id one refuses to work, once they can see each other",
    .explain =
        "Two processes with one id overwrite each other's record and act as one inconsistent "
        "voter. Each watches its own key: another incarnation that advances is a duplicate node, "
        "and one of the two must refuse (rule R9; twin_refuses defines which). Checked at the "
        "end, after four heartbeats and polls with both up and no faults; a silently dropped "
        "connection is a fault until it must have been detected. A violation means that a member "
        "does not check who wrote its record.",
    .class = MUSTER_LIVENESS,
    .shared = sizeof(struct state),
    .on = on,
    .end = end,
};
