/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action carries the epoch of the lease under which it is handed out. */
#include "core/node/seal.h"
#include "core/work/work_record.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"
#include "sim/scenario.h"

struct process {
    muster_time paused_at;  /* own clock */
    muster_time fresh_from; /* own clock at the end of the last stall; 0: none so far */
};

struct state {
    bool heard; /* somebody has claimed to lead: this kind of process says so */
};

HANDLER_DOES(on_lease, void, own, ((struct state *)muster_shared(w))->heard = true)

/* ---- stalls ---- */

/* A process that works has a deadline within every heartbeat: one that stood still for longer has
 * missed one, and can know it. */
static void end_stall(struct process *p, const struct muster_world *w,
                      const struct muster_record *r, muster_dur length)
{
    const struct muster_config *c = config_of(w, r);
    if (c && length > c->heartbeat_every + c->stop_time + MUSTER_MILLISECOND)
        p->fresh_from = clock_of(w, r);
}

HANDLER_DOES(on_pause, struct process, p, p->paused_at = clock_of(w, r))
HANDLER_DOES(on_resume, struct process, p,
             end_stall(p, w, r, muster_time_since(clock_of(w, r), p->paused_at)))

HANDLER(on_clock, void, own)
{
    int64_t step = (int64_t)r->clock_changed.step;
    if (own && r->clock_changed.which == MUSTER_CLOCK_LEASE && step > 0)
        end_stall(own, w, r, (muster_dur)step);
}

HANDLER_DOES(on_new_life, struct process, p, p->fresh_from = 0)

/* ---- actions ---- */

static void judge_local(struct muster_world *w, const struct muster_record *r)
{
    const struct muster_config *c = config_of(w, r);
    if (!c)
        return;
    const struct muster_bytes name = muster_check_action_name(r);
    uint32_t action = muster_check_action(c, r);
    JUDGE(w, r,
          action != MUSTER_ACTIONS_MAX && c->recovery.action[action].scope == MUSTER_SCOPE_LOCAL,
          "handed out %.*s without an epoch, though it is no local action", (int)name.size,
          name.size > 0 ? (const char *)name.at : "");
}

/* Whether the renewal on which the lease rests was sent before the process stood still (R13). The
 * lease of a bridge may end earlier, with its lock, and does not show that. */
static bool is_stale(const struct process *p, const struct muster_observed *leader,
                     const struct muster_config *c)
{
    return c && c->wire != MUSTER_WIRE_BRIDGE && p->fresh_from > 0 &&
           leader->until <
               muster_time_add(p->fresh_from, muster_check_lease_used(c, leader->attempt));
}

static void judge_cluster(const struct process *p, struct muster_world *w,
                          const struct muster_record *r)
{
    const struct muster_observed *leader = muster_world_observed(w, r->process);
    const char *name = name_of(w, r);
    uint64_t epoch = r->out_action.epoch, not_after = r->out_action.not_after;
    muster_judged(w);
    if (!leader->claims)
        muster_violated(w, "%s handed out intent " U64 " with epoch " U64 " without leading", name,
                        r->tag, epoch);
    else if (leader->epoch != epoch)
        muster_violated(w,
                        "%s handed out intent " U64 " with epoch " U64
                        " while it leads with epoch " U64,
                        name, r->tag, epoch, leader->epoch);
    else if (!muster_leads(w, r->process))
        muster_violated(w,
                        "%s handed out intent " U64 " with epoch " U64 " " SECONDS
                        " after its lease had ended",
                        name, r->tag, epoch, SECONDS_OF(clock_of(w, r) - leader->until));
    else if (not_after > leader->until)
        muster_violated(w,
                        "%s allows intent " U64 " to start until " SECONDS
                        ", later than its lease's end at " SECONDS " of its clock",
                        name, r->tag, SECONDS_OF(not_after), SECONDS_OF(leader->until));
    else if (is_stale(p, leader, config_of(w, r)))
        muster_violated(w,
                        "%s handed out intent " U64 " with epoch " U64
                        " after it had stood still until " SECONDS
                        " of its clock, and no renewal sent since then has been echoed",
                        name, r->tag, epoch, SECONDS_OF(p->fresh_from));
}

ATTEMPT_HANDLER(on_handed_out, void, own)
{
    const struct state *s = muster_shared(w);
    bool ours = config_of(w, r) != NULL;
    if (ours && (muster_work_is_intent(r->tag) || muster_seal_is_probe(r->tag)))
        return; /* under no lease: the submitter has granted it (work_once), or it does nothing */
    if (r->out_action.epoch == 0)
        judge_local(w, r);
    else if (s->heard || ours)
        judge_cluster(own, w, r);
}

/* An extension for one intent rests on a leader's grant, not on a lease of this member. */
HANDLER(on_extended, void, own)
{
    const struct muster_observed *leader = muster_world_observed(w, r->process);
    if (r->tag == 0 && config_of(w, r))
        JUDGE(w, r, r->out_extend.until <= leader->until,
              "lets its actions run until " SECONDS ", later than its lease's end at " SECONDS,
              SECONDS_OF(r->out_extend.until), SECONDS_OF(leader->until));
}

static const struct muster_on on[] = {
    {EFFECT(EXTEND), on_extended},
    ON_ATTEMPT(on_handed_out),
    {NOTE(LEASE_EXTENDED), on_lease},
    {NOTE(LEADER_ELECTED), on_lease},
    {EVENT(PAUSE), on_pause},
    {EVENT(RESUME), on_resume},
    {EVENT(CLOCK), on_clock},
    {EVENT(CRASH), on_new_life},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_effect_epoch = {
    .name = "effect_epoch",
    .rule = "a cluster action is dispatched under a valid lease, with its epoch and within its "
            "time, and after a stall only once a renewal sent afterwards was echoed",
    .explain =
        "A process that dispatches a cluster action must be leading, attach its epoch, and set a "
        "start deadline within its lease (rule R14; Kleppmann 2016 on fencing). Checked against "
        "its claimed lease and actual clock, not the target's state. Only `local` actions have no "
        "epoch. After a detectable pause or clock jump, the lease needs a renewal sent afterwards "
        "(rule R13). A violation means that a stall, step-down or retry under a newer lease came "
        "between checking the lease and acting.",
    .by_default = true,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
};
