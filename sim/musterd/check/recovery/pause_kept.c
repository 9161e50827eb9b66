/* SPDX-License-Identifier: Apache-2.0 */
/* Property: while recovery is paused, no cluster action is handed out; and a leader pauses and
 * resumes when it is told to. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

struct process {
    muster_time
        leads_until; /* own clock: so long it must take an operator's order; 0: it need not */
    muster_time fresh_from; /* own clock: a renewal that was sent before does not count */
    /* Of its cluster. */
    bool paused;
    uint64_t epoch, count; /* of the order */
};

static struct process *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

/* ---- no action while paused ---- */

HANDLER(on_acknowledged, void, own)
{
    struct process *cluster = cluster_of(w, r);
    cluster->paused = r->pause_durable.on;
    cluster->epoch = r->pause_durable.epoch;
    cluster->count = r->pause_durable.count;
    if (cluster->paused)
        muster_judged(w);
}

/* A resume may be durable before anybody knows that it is. */
HANDLER(on_asked, void, own)
{
    if (!r->pause_asked.on)
        cluster_of(w, r)->paused = false;
}

ATTEMPT_HANDLER(on_handed_out, void, own)
{
    const struct process *cluster = cluster_of(w, r);
    if (!cluster->paused)
        return;
    JUDGE(w, r, r->out_action.epoch == 0 || !muster_check_is_action(r),
          "handed out intent " U64 " with epoch " U64
          ", while the cluster's recovery is paused since word " U64 " of epoch " U64,
          r->tag, r->out_action.epoch, cluster->count, cluster->epoch);
}

/* ---- a leader takes the order ---- */

HANDLER(on_lease, struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    muster_time sent =
        r->leader_elected.until - muster_check_lease_used(c, r->leader_elected.attempt);
    if (sent >= p->fresh_from)
        p->leads_until = sent + c->renew_deadline;
}

HANDLER_DOES(on_lost, struct process, p, p->leads_until = 0)

HANDLER(on_disturbance, struct process, p)
{
    if (!p)
        return; /* the store's clock */
    bool goes_on = r->kind == EVENT(SLOW) && r->slow.delay > 0;
    p->leads_until = 0;
    p->fresh_from = goes_on ? MUSTER_NEVER : clock_of(w, r);
}

/* That former leaders have had orders, however many, is no reason to refuse a new one. */
HANDLER(on_refused, const struct process, p)
{
    if (r->pause_refused.reason != MUSTER_REFUSAL_NOT_LEADER || clock_of(w, r) >= p->leads_until)
        return;
    muster_judged(w);
    VIOLATED(w, r, "refused to %s the cluster's recovery as if it did not lead, and it does",
             r->pause_refused.on ? "pause" : "resume");
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    {NOTE(PAUSE_ASKED), on_asked},
    {NOTE(PAUSE_DURABLE), on_acknowledged},
    {NOTE(PAUSE_REFUSED), on_refused},
    {NOTE(LEASE_EXTENDED), on_lease},
    {NOTE(LEADER_ELECTED), on_lease},
    {NOTE(LEADER_LOST), on_lost},
    {NOTE(STOPPED), on_lost},
    {EVENT(CRASH), on_lost},
    {EVENT(RESTART), on_lost},
    {NOTE(STALLED), on_disturbance},
    {EVENT(PAUSE), on_disturbance},
    {EVENT(RESUME), on_disturbance},
    {EVENT(SLOW), on_disturbance},
    {EVENT(CLOCK), on_disturbance},
    {0},
};

const struct muster_property muster_check_pause_kept = {
    .name = "pause_kept",
    .rule = "no cluster action is dispatched between an acknowledged pause and a request to "
            "resume, and a leader accepts the operator's command",
    .explain =
        "Operators pause recovery to work on its targets. A failover, restart or Redis data loss "
        "must not end the pause (rule R16), so it is acknowledged only once a majority has stored "
        "it, and the next election sees it. A violation means that a pause was acknowledged early "
        "or lost with a disk or leader, an older command was taken for the newest, or a leader "
        "rejected a command because its predecessors had received more.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
