/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a subject starts nothing for an earlier epoch than it has seen, or beside one. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

struct process {
    uint64_t highest;
    uint64_t promised; /* a restart keeps it, if the disk does */
    struct muster_check_intents running;
    uint64_t running_epoch;
};

/* The first integer of these notes is the epoch. */
HANDLER_DOES(on_epoch, struct process, p, p->highest = muster_time_max(p->highest, r->arg[0]))

HANDLER(on_promised, struct process, p)
{
    on_epoch(p, w, r);
    p->promised = muster_time_max(p->promised, r->arg[0]);
}

HANDLER(on_restart, struct process, p)
{
    const uint64_t kept = muster_check_keeps(w) ? p->promised : 0;
    *p = (struct process){.highest = kept, .promised = kept};
}

HANDLER(on_started, struct process, p)
{
    const uint64_t epoch = r->out_action.epoch, other = muster_check_any(&p->running);
    if (!muster_check_is_granted(w, r))
        return;
    JUDGE(w, r, epoch >= p->highest,
          "starts intent " U64 " of epoch " U64 " after it has seen epoch " U64, r->tag, epoch,
          p->highest);
    JUDGE(w, r, other == 0 || p->running_epoch == epoch,
          "starts intent " U64 " of epoch " U64 " while intent " U64 " of epoch " U64 " runs",
          r->tag, epoch, other, p->running_epoch);
    p->highest = p->running_epoch = epoch;
    muster_check_replace(&p->running, 0, r->tag);
}

HANDLER_DOES(on_ended, struct process, p, muster_check_replace(&p->running, r->tag, 0))

static const struct muster_on on[] = {
    {NOTE(PROMISED), on_promised}, {NOTE(LEADER_ELECTED), on_epoch}, {EFFECT(ACTION), on_started},
    {INPUT(ACTION), on_ended},     {EVENT(RESTART), on_restart},     {0},
};

const struct muster_property muster_check_delegation_fenced = {
    .name = "delegation_fenced",
    .rule = "a subject starts no attempt after it has seen a later epoch, nor while one of an "
            "earlier epoch runs",
    .explain =
        "If Redis is the authority and splits, two leaders can both hold a lease, so a deadline "
        "does not stop the earlier one. The subject compares epochs, as a fencing target does "
        "(rule R23). It has seen an epoch once it has promised it, won it or run a command for it. "
        "A violation means that a former leader can undo its successor's work.",
    .by_default = true,
    .applies = muster_to_delegating,
    .per_process = sizeof(struct process),
    .on = on,
};
