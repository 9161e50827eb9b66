/* SPDX-License-Identifier: Apache-2.0 */
/* Property: without faults, a leader loses the leadership only when it is asked to give it up. */
#include "sim/musterd/check/check.h"

static const char *const reasons[] = {
#define X(id, text) text,
    MUSTER_LOST(X)
#undef X
};

struct process {
    uint64_t hands_over; /* the epoch that it decided to hand over during a fault; 0: none */
};

/* When the last fault and what it has left behind are over. */
static muster_time settled_from(const struct muster_world *w)
{
    return muster_world_calm_since(w) + muster_check_failover_bound(muster_check_config(w));
}

/* Without a majority that has been up for a failover bound nobody can lead. */
static bool has_steady_majority(const struct muster_world *w)
{
    uint32_t voters = muster_world_voters(w), steady = 0;
    muster_dur bound = muster_check_failover_bound(muster_check_config(w));
    for (uint32_t p = 0; p < voters; p++)
        steady += muster_is_up(w, p) &&
                  muster_world_observed(w, p)->up_since + bound <= muster_world_now(w);
    return steady > voters / 2;
}

/* A leader that cannot act lets its running action end before it hands over. */
HANDLER(on_stuck, struct process, p)
{
    if (r->stuck.hands_over && r->time < settled_from(w))
        p->hands_over = r->stuck.epoch;
}

HANDLER(on_lost, struct process, p)
{
    uint64_t reason = r->leader_lost.reason;
    if (r->time < settled_from(w) || !has_steady_majority(w) ||
        (reason == MUSTER_LOST_STUCK && r->leader_lost.epoch == p->hands_over))
        return;
    JUDGE(w, r,
          reason == MUSTER_LOST_SHUTDOWN || reason == MUSTER_LOST_STEP_DOWN ||
              reason == MUSTER_LOST_SWITCHOVER || reason == MUSTER_LOST_PROGRAM ||
              reason == MUSTER_LOST_NO_PROGRAM || reason == MUSTER_LOST_UNHEALTHY ||
              reason == MUSTER_LOST_REELECTION, /* voters_back_leader checks its cause */
          "lost epoch " U64 " (%s) " SECONDS " after the last fault", r->leader_lost.epoch,
          reason < MUSTER_LOST_COUNT ? reasons[reason] : "?",
          SECONDS_OF(r->time - muster_world_calm_since(w)));
}

static void end(void *self, struct muster_world *w)
{
    if (muster_check_config(w) && settled_from(w) <= muster_world_now(w))
        muster_judged(w);
}

static const struct muster_on on[] = {{NOTE(STUCK), on_stuck}, {NOTE(LEADER_LOST), on_lost}, {0}};

const struct muster_property muster_check_leadership_stable = {
    .name = "leadership_stable",
    .rule = "once faults and what they left behind are over, a leader loses the leadership only "
            "by a shutdown, on an operator command, because its program or health fails, or to "
            "regain a voter",
    .explain =
        "At every change of the leader no cluster action runs for a while. In quiet times there "
        "is no reason for one: renewals are repeated several times within a lease (renew_every "
        "against renew_deadline and lease_ttl, rule R6; the same three numbers as in the "
        "Kubernetes leader election). Checked from a failover bound after the last fault, while a "
        "majority of the voters has been up for that long. A violation means that renewals starve "
        "behind other work, or that a voter campaigns against a leader that is alive.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
