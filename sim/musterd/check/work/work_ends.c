/* SPDX-License-Identifier: Apache-2.0 */
/* Property: every accepted work item gets its terminal record. */
#include "core/anomalies/enhanced_config.h"
#include "core/work/work_record.h"
#include "sim/musterd/check/check.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

struct process {
    bool unfit;     /* it has no vote */
    bool is_new;    /* it waits for its first vote */
    bool ails;      /* nobody gives it an item */
    bool yields;    /* it leads, and a switchover waits for what it runs: it gives out none */
    uint64_t asked; /* record of the last word of an operator */
    muster_time fit_since, free_since; /* true time at which it ailed, or yielded, last */
    bool was_ordered, dry_run;         /* in this life; else its config decides */
    muster_time ordered;               /* true time */
};

/* ---- members ---- */

HANDLER_DOES(on_unfit, struct process, p, p->unfit = true)
HANDLER_DOES(on_waits, struct process, p, p->is_new = true)
HANDLER_DOES(on_first_state, struct process, p, p->is_new = false)

HANDLER(on_health, struct process, p)
{
    p->fit_since = p->ails ? r->time : p->fit_since;
    p->ails = r->health.score < MUSTER_PPM / 2;
}

HANDLER(on_dry_run, struct process, p)
{
    p->was_ordered = true;
    p->dry_run = r->dry_run.on;
    p->ordered = r->time;
}

/* Since when a member grants and runs items; MUSTER_NEVER: it is in dry run, or may assume one. */
static muster_time works_since(const struct muster_world *w, uint32_t i)
{
    const struct process *p = muster_state_of(w, i);
    const struct muster_enhanced_config *c = muster_check_config_of(w, i)->enhanced;
    if (c && (p->was_ordered ? p->dry_run : c->dry_run || p->unfit))
        return MUSTER_NEVER;
    return muster_time_max(muster_world_observed(w, i)->up_since, p->ordered);
}

HANDLER_DOES(on_command, struct process, p, p->asked = r->number)
HANDLER_DOES(on_handover, struct process, p, p->yields = r->handover.planned)

HANDLER(on_lost, struct process, p)
{
    p->free_since = p->yields ? r->time : p->free_since;
    p->yields = false;
}

HANDLER(on_handover_refused, struct process, p)
{
    if (r->cause == 0 || r->cause != p->asked)
        on_lost(p, w, r); /* else another one was refused, at once */
}

/* ---- items ---- */

HANDLER(on_accepted, void, own)
{
    struct muster_check_item *item =
        muster_check_items_take(muster_shared(w), r->work_accepted.intent);
    if (item && item->accepted == 0) {
        item->accepted = r->time;
        item->submitter = r->process;
        item->is_claim = musterd_is_claim_id(muster_world_scenario(w), r->data);
    }
}

HANDLER(on_ended, void, own)
{
    struct muster_check_item *item =
        muster_check_items_take(muster_shared(w), r->work_ended.intent);
    if (!item)
        return;
    muster_judged(w);
    item->ended = true;
}

/* ---- the end ---- */

/* A leader has to come, to notice that an assignee is gone, and two runs may use all their time. */
static muster_dur time_to_end(const struct muster_config *c)
{
    muster_dur noticed = c->vote_ttl + 3 * c->heartbeat_every;
    muster_dur run = c->work_timeout + c->request_timeout + 4 * c->poll_every;
    return muster_check_failover_bound(c) + muster_check_with_drift(c, noticed + 2 * run);
}

/* Since when an item can be given to somebody; MUSTER_NEVER: it cannot. A claim needs no healthy
 * member. */
static muster_time assignable_since(const struct muster_world *w, const struct muster_config *c,
                                    bool is_claim)
{
    muster_time fit = is_claim ? 0 : MUSTER_NEVER, from = 0;
    uint32_t voters = muster_world_voters(w), up = 0;
    bool has_candidate = false;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        const struct muster_observed *o = muster_world_observed(w, i);
        if (!muster_is_up(w, i))
            continue;
        up += i < voters && !p->unfit && !p->is_new;
        has_candidate |= i < voters && !muster_check_config_of(w, i)->witness;
        if (!o->drains && !p->ails && !o->refuses && muster_check_config_of(w, i)->work_items > 0)
            fit = muster_time_min(fit, muster_time_max(works_since(w, i), p->fit_since));
        from = muster_time_max(from, p->yields ? MUSTER_NEVER : p->free_since);
    }
    if (!has_candidate || !muster_check_agrees(w))
        return MUSTER_NEVER;
    bool alone = c->local ||
                 muster_config_trusts_store(muster_check_config_of(w, 0)); /* one voter may lead */
    return up >= (alone ? 1 : voters / 2 + 1) ? muster_time_max(fit, from) : MUSTER_NEVER;
}

static void end(void *self, struct muster_world *w)
{
    const struct muster_check_items *items = self;
    const struct muster_config *c = muster_check_config(w);
    if (!c)
        return;
    const muster_time now = muster_world_now(w), calm = muster_world_calm_since(w);
    const muster_time assignable[] = {assignable_since(w, c, false), assignable_since(w, c, true)};
    for (uint32_t i = 0; i <= items->mask; i++) {
        if (items->index[i] == 0)
            continue;
        const struct muster_check_item *item = &items->at[items->index[i] - 1];
        uint32_t p = item->submitter;
        if (item->accepted == 0 || item->ended || p >= muster_world_members(w) ||
            !muster_is_up(w, p) || muster_world_observed(w, p)->refuses ||
            muster_check_config_of(w, p)->work_items == 0)
            continue;
        muster_time from = muster_time_max(item->accepted, muster_world_observed(w, p)->up_since);
        from = muster_time_max(from, item->is_claim ? 0 : works_since(w, p));
        from = muster_time_max(from, muster_time_max(calm, assignable[item->is_claim]));
        if (muster_time_since(now, from) <= time_to_end(muster_check_slowest_config(w)))
            continue;
        muster_judged(w);
        muster_violated(w,
                        "%s accepted item " X64 " at " SECONDS " and has no end of it " SECONDS
                        " after everything was well",
                        muster_world_name(w, p), item->intent, SECONDS_OF(item->accepted),
                        SECONDS_OF(now - from));
        return;
    }
}

static const struct muster_on on[] = {
    {NOTE(WORK_ACCEPTED), on_accepted},
    {NOTE(WORK_ENDED), on_ended},
    {INPUT(COMMAND), on_command},
    {NOTE(VOTER_UNFIT), on_unfit},
    {NOTE(NEWCOMER_WAITS), on_waits},
    {NOTE(VOTER_ADMITTED), on_first_state},
    {NOTE(VOTER_INITIALISED), on_first_state},
    {NOTE(HEALTH), on_health},
    {NOTE(DRY_RUN), on_dry_run},
    {NOTE(HANDOVER), on_handover},
    {NOTE(HANDOVER_REFUSED), on_handover_refused},
    {NOTE(LEADER_LOST), on_lost},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_work_ends = {
    .name = "work_ends",
    .rule = "every accepted work item gets its terminal record once the faults have stopped",
    .explain =
        "A client may forget an accepted item. A live submitter that has not yielded to a "
        "duplicate node therefore tracks it until its outcome is known or unknowable, despite "
        "Redis data loss, a leader dying after assignment, a lost assignee or its own restart. "
        "The bound is a failover, a vote's lifetime to detect a dead assignee, and two full runs, "
        "from when faults have ended, a healthy member stays up and a leader assigns work. An "
        "item waits while its submitter is in dry run. A violation means that an item was lost: "
        "it is never requeued, or never taken from a departed member.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_DRIFT,
    .shared = sizeof(struct muster_check_items),
    .per_process = sizeof(struct process),
    .size = muster_check_items_size,
    .init = muster_check_items_init,
    .on = on,
    .end = end,
};
