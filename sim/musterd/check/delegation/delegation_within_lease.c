/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a subject has cancelled a leader's commands before another member leads. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/scenario.h"

struct process {
    struct muster_check_intents running; /* and not cancelled */
    uint64_t epoch;                      /* of those */
    bool is_slow;
    bool is_excused; /* since the first of them began, it was held up, or a clock has jumped */
};

HANDLER(on_started, struct process, p)
{
    if (!muster_check_is_granted(w, r))
        return;
    if (muster_check_any(&p->running) == 0)
        p->is_excused = p->is_slow;
    p->epoch = r->out_action.epoch;
    muster_check_replace(&p->running, 0, r->tag);
}

HANDLER_DOES(on_stopped, struct process, p, muster_check_replace(&p->running, r->tag, 0))
HANDLER_DOES(on_crash, struct process, p, p->running = (struct muster_check_intents){0})

HANDLER(on_held_up, struct process, p)
{
    if (r->kind == EVENT(SLOW))
        p->is_slow = r->slow.delay > 0;
    p->is_excused = true;
}

/* A leader whose clock jumps ahead takes its lease for ended, and releases it. */
HANDLER(on_clock, void, own)
{
    if (r->clock_changed.which != MUSTER_CLOCK_LEASE || r->clock_changed.step == 0)
        return;
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        ((struct process *)muster_state_of(w, i))->is_excused = true;
}

HANDLER(on_elected, void, own)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        const uint64_t intent = muster_check_any(&p->running);
        if (p->epoch == 0 || p->is_excused)
            continue;
        JUDGE(w, r, intent == 0 || p->epoch >= r->leader_elected.epoch,
              "leads with epoch " U64 " while %s runs intent " U64 " of epoch " U64,
              r->leader_elected.epoch, muster_world_name(w, i), intent, p->epoch);
    }
}

static const struct muster_on on[] = {
    {EFFECT(ACTION), on_started}, {EFFECT(CANCEL), on_stopped},       {INPUT(ACTION), on_stopped},
    {EVENT(CRASH), on_crash},     {EVENT(PAUSE), on_held_up},         {EVENT(SLOW), on_held_up},
    {EVENT(CLOCK), on_clock},     {NOTE(LEADER_ELECTED), on_elected}, {0},
};

const struct muster_property muster_check_delegation_within_lease = {
    .name = "delegation_within_lease",
    .rule = "a subject has cancelled the commands of a leader before the next one is elected",
    .explain =
        "A subject that is cut off hears neither a cancellation nor the next epoch. So a command "
        "runs only while the leader extends its grant, and the leader does not release a lease on "
        "which a grant rests (rule R23). Not checked for a subject that stalls or crashes, nor "
        "after a clock has jumped. A violation means that two leaders' actions overlap.",
    .assumes =
        MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE | MUSTER_ASSUME_STORE,
    .by_default = true,
    .applies = muster_to_delegating,
    .per_process = sizeof(struct process),
    .on = on,
};
