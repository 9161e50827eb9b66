/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader gives no work to a member that has failed or is gone. */
#include "sim/musterd/check/check.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

struct process {
    muster_time unfit; /* 1 + the true time since which it can do nothing; 0: it is well */
    bool down;
};

HANDLER(on_health, struct process, p)
{
    bool failed = r->health.score < MUSTER_PPM / 2;
    p->unfit = !failed ? 0 : p->unfit == 0 ? r->time + 1 : p->unfit;
}

HANDLER_DOES(on_gone, struct process, p, *p = (struct process){r->time + 1, true})

HANDLER(on_assigned, void, own)
{
    const struct muster_config *c = muster_check_config(w);
    uint32_t member = (uint32_t)r->work_assigned.member;
    if (r->work_assigned.member >= muster_world_members(w))
        return;
    const struct process *to = muster_state_of(w, member);
    if (to->unfit > 0 && !to->down && musterd_is_claim_id(muster_world_scenario(w), r->data))
        return;
    /* Until then a vote from before may still count. */
    muster_dur known =
        muster_check_with_drift(c, c->vote_ttl + 2 * c->poll_every + c->request_timeout);
    JUDGE(w, r,
          to->unfit == 0 || r->time - (to->unfit - 1) <= known ||
              muster_time_since(r->time, muster_world_calm_since(w)) <= known,
          "gave item " X64 " to %s, which %s since " SECONDS, r->work_assigned.intent,
          muster_world_name(w, member), to->down ? "has been down" : "has failed",
          SECONDS_OF(to->unfit - 1));
}

static const struct muster_on on[] = {
    {NOTE(WORK_ASSIGNED), on_assigned}, {NOTE(HEALTH), on_health},
    {NOTE(STOPPED), on_gone},           {EVENT(CRASH), on_gone},
    {EVENT(RESTART), muster_forget},    {0},
};

const struct muster_property muster_check_work_for_the_healthy = {
    .name = "work_for_the_healthy",
    .rule = "a leader gives no work to a member that has failed, or is gone, for longer than its "
            "last vote lives",
    .explain =
        "An item assigned to a failed member is late at best and ends as unknown at worst. The "
        "leader reads liveness and health from the votes, and skips FAILED members. Checked "
        "against the member's own health and liveness, once unchanged for a vote_ttl with no "
        "fault delaying updates. A violation means that the leader picks an ineligible member or "
        "uses an expired vote. A claim goes to its submitter, whatever its health.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
