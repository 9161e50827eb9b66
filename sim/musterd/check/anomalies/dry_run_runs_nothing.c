/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process in dry run hands no action out. */
#include "core/work/work_submitter.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

/* By what it was told. */
struct process {
    bool on, kept;         /* kept: so it is on its disk, as it has said */
    bool by_config;        /* and nobody has ended it in this life */
    muster_time told;      /* true time of the last order */
    muster_time kept_told; /* and of the one that is on its disk */
    bool stored; /* of its cluster: a majority has on disk that the leader is in dry run */
};

struct state {
    muster_time ended; /* somebody was told last that it is over */
};

static struct process *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

static void init(void *self, const struct muster_world *w)
{
    for (uint32_t i = 0; muster_to_enhanced(w, MUSTER_NOBODY) && i < muster_world_places(w); i++)
        ((struct process *)muster_state_of(w, i))->by_config =
            muster_check_config(w)->enhanced->dry_run;
}

/* ---- orders ---- */

HANDLER(on_command, struct process, p)
{
    bool on = muster_text_equal(r->data, "on");
    if (r->in_command.verb != MUSTER_VERB_DRY_RUN || (!on && !muster_text_equal(r->data, "off")))
        return;
    /* An end may be on the disk before that is said, and a later order not: a crash then brings the
     * older dry run back, which a leader may have been told is over. */
    *p = (struct process){.on = on,
                          .kept = on && p->kept,
                          .told = r->time,
                          .kept_told = p->kept_told,
                          .stored = p->stored};
    if (on)
        return;
    ((struct state *)muster_shared(w))->ended = r->time;
    cluster_of(w, r)->stored = false; /* a majority may have that before anybody knows */
}

HANDLER(on_kept, struct process, p)
{
    p->kept = r->orders_kept.dry_run;
    p->kept_told = p->told;
}

HANDLER_DOES(on_stored, void, own, cluster_of(w, r)->stored = r->orders_held.dry_run)

/* Orders that cannot be read may have been a dry run. */
HANDLER(on_lost, struct process, p)
{
    p->on = true;
    p->told = r->time;
}

/* A new leader's ledger may bring a newer order along. */
HANDLER(on_inherited, struct process, p)
{
    muster_time ended = ((const struct state *)muster_shared(w))->ended;
    p->on = p->on && (ended == 0 || (muster_check_dates_orders(w) && ended < p->told));
    p->kept = p->kept && p->on;
}

/* A new life goes on with what the last one has kept, unless it was told otherwise since. */
HANDLER(on_restart, struct process, p)
{
    p->on = p->on && p->kept && muster_check_keeps(w);
    p->told = p->kept_told;
    p->by_config = config_of(w, r)->enhanced->dry_run;
}

/* ---- actions ---- */

HANDLER(on_skipped, const struct process, p)
{
    if (p->on || p->by_config || cluster_of(w, r)->stored)
        muster_judged(w);
}

ATTEMPT_HANDLER(on_handed_out, const struct process, p)
{
    uint64_t epoch = r->out_action.epoch;
    if (!muster_check_is_action(r))
        return;
    if (p->on || p->by_config) {
        muster_judged(w);
        VIOLATED(w, r, "handed intent " U64 " out (attempt " U64 ") in dry run", r->tag,
                 r->out_action.attempt);
    } else if (epoch != 0 && cluster_of(w, r)->stored && muster_check_hands_on(w, r->process)) {
        muster_judged(w);
        VIOLATED(w, r,
                 "handed intent " U64 " out with epoch " U64
                 ", though the leader before was in dry run, and nobody has ended it",
                 r->tag, epoch);
    }
}

HANDLER(on_accepted, const struct process, p)
{
    if (p->on || p->by_config)
        JUDGE(w, r, false, "ran the leader's intent " U64 " in dry run",
              r->delegation_accepted.intent);
}

HANDLER(on_work_started, const struct process, p)
{
    if ((p->on || p->by_config) && !musterd_is_claim_id(muster_world_scenario(w), r->data))
        JUDGE(w, r, false, "started work item " X64 " in dry run", r->work_started.intent);
}

HANDLER(on_work_refused, void, own)
{
    if (r->work_refused.reason == MUSTER_WORK_REFUSED_DRY_RUN)
        muster_judged(w);
}

static const struct muster_on on[] = {
    {NOTE(DELEGATION_ACCEPTED), on_accepted},
    {NOTE(DELEGATION_DECLINED), on_skipped},
    {NOTE(WORK_STARTED), on_work_started},
    {NOTE(WORK_REFUSED), on_work_refused},
    ON_ATTEMPT(on_handed_out),
    {NOTE(ACTION_SKIPPED), on_skipped},
    {INPUT(COMMAND), on_command},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(ORDERS_HELD), on_stored},
    {NOTE(ORDERS_LOST), on_lost},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_dry_run_runs_nothing = {
    .name = "dry_run_runs_nothing",
    .rule = "a process in dry run dispatches no action or work item, even on retry or after a "
            "restart; a new leader dispatches no cluster action if its predecessor was in dry run",
    .explain =
        "Operators rely on dry run to try policies on a real cluster, so no state loss may end it "
        "(rule R16). Running actions finish but are not retried. Checked against the command that "
        "the process received; across restarts after orders_kept; and across leaders after "
        "orders_held, until any member is told to end it. A process that cannot read its orders "
        "(orders_lost) enters dry run. A violation means that a dispatch path skips the check, or "
        "that a command was not stored, reloaded or inherited.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .init = init,
    .on = on,
};
