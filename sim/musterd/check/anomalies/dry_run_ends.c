/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a dry run that a leader was told is over is over for the next leaders. */
#include "core/base/text.h"
#include "sim/musterd/check/orders.h"

/* An order to a leader carries its epoch, so of two such orders everybody knows the later one. An
 * order to a member that does not lead is undated, and may count for good. */
struct cluster {
    uint64_t on;       /* the highest epoch under which a dry run was begun */
    uint64_t off;      /* the highest under which one was ended, and a majority has that on disk */
    uint64_t off_told; /* the same, before a majority had it */
    uint64_t newest;   /* the epoch of the last leader that began with a ledger */
    bool undated;      /* that leader goes by an undated dry run */
};

struct process {
    uint64_t inherited; /* the epoch with which it goes on with a former leader's ledger */
    uint64_t acts;      /* the epoch with which it surely leads: it has acted as a leader does */
    bool undated;       /* it was told of an undated dry run, or has taken one over */
    bool on_disk;       /* its disk may say so, after a crash that takes a later order with it */
    uint64_t told;      /* record of the last order */
    bool told_on;
    struct cluster cluster;
};

static struct cluster *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    struct process *p = muster_state_of(w, muster_check_cluster(w, r->process));
    return &p->cluster;
}

static void begin_undated(struct process *p)
{
    p->undated = p->on_disk = true; /* one of its two places may be written at once */
}

static void begin(struct cluster *x, uint64_t epoch)
{
    x->on = epoch > x->on ? epoch : x->on;
}

/* ---- orders ---- */

HANDLER(on_command, struct process, p)
{
    struct cluster *x = cluster_of(w, r);
    uint64_t epoch = muster_world_observed(w, r->process)->epoch;
    bool elected = muster_leads(w, r->process), leads = elected && p->acts == epoch;
    if (r->in_command.verb != MUSTER_VERB_DRY_RUN)
        return;
    p->told = r->number;
    p->told_on = muster_text_equal(r->data, "on");
    p->undated = false;
    if (p->told_on && !leads)
        begin_undated(p);
    if (elected)
        x->undated = p->undated;
    else if (epoch != 0 && epoch >= x->newest) /* the last leader may still write the ledger */
        x->undated |= p->undated;
    if (p->told_on && elected) /* perhaps it has dated it before anybody can know */
        begin(x, epoch);
    else if (!p->told_on && leads)
        x->off_told = epoch;
}

/* It was told as it woke up, and finds that it does not lead any more: the order has no date. */
static void undate(struct process *p, struct cluster *x, const struct muster_record *r)
{
    if (r->cause == 0 || r->cause != p->told)
        return;
    if (p->told_on) {
        begin_undated(p);
        x->undated = true;
    } else {
        x->off_told = 0;
    }
}

HANDLER_DOES(on_lost_lead, void, own, undate(own, cluster_of(w, r), r))

/* It acts again when it has heard of its voters. */
HANDLER(on_stalled, struct process, p)
{
    undate(p, cluster_of(w, r), r);
    p->acts = 0;
}

HANDLER_DOES(on_handover, struct process, p, p->acts = 0)

/* ---- what disks keep ---- */

HANDLER_DOES(on_kept, struct process, p, p->on_disk = p->undated)

/* A member that has lost its orders begins a dry run. */
HANDLER(on_orders_lost, void, own)
{
    begin_undated(own);
    cluster_of(w, r)->undated |= muster_world_observed(w, r->process)->claims;
}

HANDLER_DOES(on_crash, struct process, p, p->undated |= p->on_disk)

/* ---- leaders ---- */

/* A new leader goes by its own order and by the last one's. */
HANDLER(on_inherited, struct process, p)
{
    struct cluster *x = cluster_of(w, r);
    const struct muster_observed *o = muster_world_observed(w, r->process);
    p->inherited = o->claims ? o->epoch : 0;
    if (p->inherited > x->newest)
        x->newest = p->inherited;
    if (x->undated)
        begin_undated(p);
    x->undated = p->undated;
    if (p->undated)
        begin(x, p->inherited);
}

/* A leader that goes by an undated dry run gives it its own epoch. */
static void act(struct process *p, const struct muster_world *w, const struct muster_record *r,
                uint64_t epoch)
{
    struct cluster *x = cluster_of(w, r);
    const struct muster_observed *o = muster_world_observed(w, r->process);
    p->acts = epoch;
    if (!p->undated || !o->claims || o->epoch != epoch)
        return;
    begin(x, epoch);
    p->undated = x->undated = false;
}

HANDLER_DOES(on_prepared, void, own, act(own, w, r, r->action_prepared.epoch))

HANDLER(on_stored, void, own)
{
    struct cluster *x = cluster_of(w, r);
    act(own, w, r, r->orders_held.epoch);
    if (r->orders_held.dry_run == 0 && r->orders_held.epoch == x->off_told)
        x->off = x->off_told;
}

HANDLER(on_action, const struct process, p)
{
    const struct cluster *x = cluster_of(w, r);
    const struct muster_observed *o = muster_world_observed(w, r->process);
    if (p->undated || x->undated || x->off == 0 || x->off <= x->on || !o->claims ||
        p->inherited != o->epoch || o->epoch <= x->off || config_of(w, r)->enhanced->dry_run ||
        !muster_check_hands_on(w, r->process))
        return;
    JUDGE(w, r,
          r->kind != NOTE(ACTION_SKIPPED) ||
              r->action_skipped.result != MUSTER_RESULT_SKIPPED_DRY_RUN,
          "leads with epoch " U64 " and is in dry run, which the leader of epoch " U64
          " was told is over; it was last begun under epoch " U64,
          o->epoch, x->off, x->on);
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_SKIPPED), on_action},
    {NOTE(ACTION_STARTED), on_action},
    {NOTE(ORDERS_HELD), on_stored},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(ORDERS_LOST), on_orders_lost},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {NOTE(STALLED), on_stalled},
    {NOTE(HANDOVER), on_handover},
    {NOTE(LEADER_LOST), on_lost_lead},
    {EVENT(CRASH), on_crash},
    {0},
};

const struct muster_property muster_check_dry_run_ends = {
    .name = "dry_run_ends",
    .rule = "a dry run ended at the leader stays ended for later leaders, whatever they were told "
            "before",
    .explain =
        "A returning leader may have missed the command that ended a dry run. Commands to a "
        "leader carry its epoch, so the later one wins (rule R16). Checked against a newer "
        "leader's dry-run refusals, once a majority has stored the command (orders_held) and that "
        "leader has inherited the ledger with it. Not checked if the config sets dry run, or if a "
        "follower received a dry-run command, which cannot be ordered. A violation means that the "
        "cluster recovers nothing while its operator believes it does.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
