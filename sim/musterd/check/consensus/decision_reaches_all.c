/* SPDX-License-Identifier: Apache-2.0 */
/* Property: in the end every member has applied the last decision of its leader. */
#include "core/coordinator/votes.h"
#include "sim/musterd/check/check.h"

struct decision {
    uint64_t epoch, sequence;
};

struct process {
    struct decision decided, applied; /* the last ones */
    uint64_t outcome;                 /* of the one that it has decided */
    muster_time decided_at;           /* true time */
};

HANDLER(on_decided, struct process, p)
{
    p->decided = (struct decision){r->consensus.epoch, r->consensus.sequence};
    p->outcome = r->consensus.outcome;
    p->decided_at = r->time;
}

HANDLER_DOES(on_applied, struct process, p,
             p->applied = (struct decision){r->consensus_applied.epoch,
                                            r->consensus_applied.sequence})
HANDLER_DOES(on_restart, struct process, p, p->applied = (struct decision){0, 0})

/* The next heartbeat writes the decision, the next poll shows it; a member that was started since
 * then has to see its leader renew first. */
static muster_dur time_to_reach(const struct muster_config *c)
{
    return muster_check_with_drift(c, c->renew_every + 2 * c->heartbeat_every + 2 * c->poll_every +
                                          c->request_timeout);
}

static void judge_members(struct muster_world *w, uint32_t leader, muster_dur enough)
{
    const struct process *from = muster_state_of(w, leader);
    muster_time now = muster_world_now(w);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *to = muster_state_of(w, i);
        if (!muster_is_up(w, i) || muster_world_observed(w, i)->up_since + enough > now)
            continue;
        muster_judged(w);
        if (to->applied.epoch != from->decided.epoch ||
            to->applied.sequence != from->decided.sequence)
            muster_violated(w,
                            "%s has decided (epoch " U64 ", sequence " U64 ") " SECONDS
                            " ago, and %s has not applied it: its last one is of epoch " U64
                            ", sequence " U64,
                            muster_world_name(w, leader), from->decided.epoch,
                            from->decided.sequence, SECONDS_OF(now - from->decided_at),
                            muster_world_name(w, i), to->applied.epoch, to->applied.sequence);
    }
}

static void end(void *self, struct muster_world *w)
{
    if (!muster_to_native_wire(w, MUSTER_NOBODY))
        return; /* each decides for itself */
    muster_dur enough = time_to_reach(muster_check_config(w));
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        muster_time from = muster_time_max(muster_world_calm_since(w), p->decided_at);
        if (muster_leads(w, i) && p->decided.epoch == muster_world_observed(w, i)->epoch &&
            p->outcome == MUSTER_OUTCOME_DECIDED && from + enough <= muster_world_now(w))
            judge_members(w, i, enough);
    }
}

static const struct muster_on on[] = {
    {NOTE(CONSENSUS), on_decided},
    {NOTE(CONSENSUS_APPLIED), on_applied},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_decision_reaches_all = {
    .name = "decision_reaches_all",
    .rule = "once faults are over, every member has applied the last decision of its leader",
    .explain =
        "Each leader restarts the sequence, so a decision with a higher epoch is always newer. A "
        "member that compares only sequences ignores a new leader until it catches up, and runs "
        "in the wrong mode meanwhile. The leader republishes with every heartbeat, so two "
        "heartbeats and two polls suffice for every live member. Checked at the end if the last "
        "decision had a majority; not on the legacy protocol, which does not distribute decisions.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
