/* SPDX-License-Identifier: Apache-2.0 */
/* Property: in the end the leader lists every member that is up as live. */
#include "core/member_set.h"
#include "sim/musterd/check/check.h"

struct process {
    struct muster_member_set live; /* those that it has said are live */
};

HANDLER(on_member, struct process, p)
{
    uint64_t member = r->member_live.member; /* of the other two notes, too */
    if (member >= MUSTER_MEMBERS_MAX)
        return;
    if (r->kind == NOTE(MEMBER_LIVE))
        muster_member_set_add(&p->live, (uint32_t)member);
    else
        muster_member_set_remove(&p->live, (uint32_t)member);
}

/* Whether a member has been up for long enough to be seen. Where a record of its former life still
 * stands, it looks first whether that is a twin's: for two heartbeats and a poll. */
static bool is_settled(const struct muster_world *w, uint32_t process, muster_dur enough)
{
    return muster_is_up(w, process) &&
           muster_world_observed(w, process)->up_since + enough <= muster_world_now(w);
}

static void end(void *self, struct muster_world *w)
{
    const struct muster_config *c = muster_check_config(w);
    uint32_t leader = 0, members = muster_world_members(w);
    while (leader < members && !muster_leads(w, leader))
        leader++;
    if (!c || leader == members)
        return;
    const struct process *p = muster_state_of(w, leader);
    muster_dur enough =
        muster_check_with_drift(c, 3 * c->heartbeat_every + 4 * c->poll_every + c->renew_every);
    if (muster_world_calm_since(w) + enough > muster_world_now(w) || !is_settled(w, leader, enough))
        return;
    for (uint32_t m = 0; m < members && m < MUSTER_MEMBERS_MAX; m++) {
        if (m == leader || !is_settled(w, m, enough))
            continue;
        muster_judged(w);
        if (muster_member_set_has(p->live, m))
            continue;
        muster_violated(w,
                        "%s leads and does not list %s as live, which has been up since " SECONDS,
                        muster_world_name(w, leader), muster_world_name(w, m),
                        SECONDS_OF(muster_world_observed(w, m)->up_since));
        return;
    }
}

static const struct muster_on on[] = {
    {NOTE(MEMBER_LIVE), on_member},
    {NOTE(MEMBER_SUSPECT), on_member},
    {NOTE(MEMBER_GONE), on_member},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_members_listed = {
    .name = "members_listed",
    .rule = "in the end the leader lists every member that is up as live",
    .explain =
        "Work goes only to members that are listed as live; one that is forgotten costs capacity, "
        "and nobody hears of it. A member counts once it has been up, without faults, for three "
        "heartbeats, a renewal and four polls. Failure detectors may be wrong for a while, but "
        "not forever (Chandra and Toueg 1996). A violation means that the leader does not notice "
        "that a member is back, most likely because its new incarnation begins with a lower "
        "sequence than the old one had.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_UNIQUE,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
