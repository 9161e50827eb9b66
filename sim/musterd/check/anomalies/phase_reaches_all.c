/* SPDX-License-Identifier: Apache-2.0 */
/* Property: every member obeys the phase that was ordered last, whichever member got the order. */
#include "core/base/crc32c.h"
#include "core/base/text.h"
#include "sim/musterd/check/command_log.h"
#include "sim/musterd/check/attempt_records.h"

struct process {
    struct muster_member_commands commands;
    uint32_t obeyed; /* a bit for each phase, as it has said in this life; 0: the initial one */
    uint64_t names;  /* a hash of those phases, with the ones that its config lacks */
    uint64_t input;  /* the record of its last command or action result */
    bool has_vote;   /* its disk has a voter state */
    RING(uint64_t, MUSTER_RUNS_MAX) entering; /* intents of enter_safe_mode */
    uint32_t owed; /* the bit of SAFE_MODE, from such a result until it says that it obeys */
};

struct state {
    struct muster_command_log log;
    uint32_t origin; /* of the last command */
};

/* A member reads with every heartbeat, and two orders may have to be joined and written again. */
static muster_dur time_to_reach(const struct muster_config *c)
{
    return muster_check_time_to_hear(c) + muster_check_with_drift(c, c->renew_deadline);
}

static const struct muster_phase_config *phases_of(const struct muster_world *w, uint32_t process)
{
    return &muster_check_config_of(w, process)->enhanced->phases;
}

/* 0: the config lacks it. */
static uint32_t bit_of(const struct muster_phase_config *c, struct muster_bytes name)
{
    const uint32_t i = muster_phase_find(c, name);
    return i == MUSTER_NAME_NONE ? 0 : UINT32_C(1) << i;
}

static uint32_t obeyed_by(const struct process *p, const struct muster_phase_config *c)
{
    return p->obeyed ? p->obeyed : UINT32_C(1) << c->initial;
}

/* ---- orders ---- */

HANDLER_DOES(on_input, struct process, p, p->input = r->number)
HANDLER_DOES(on_kept, struct process, p, p->commands.is_kept = true)

HANDLER(on_answer, struct process, p)
{
    struct state *s = muster_shared(w);
    const struct muster_bytes phase = muster_commanded_phase(r, p->input);
    if (phase.size == 0)
        return;
    muster_command_given(&s->log, &p->commands, r, phase);
    s->origin = r->process;
}

HANDLER(on_phase, struct process, p)
{
    struct muster_bytes text = r->data, name;
    p->obeyed = p->names = 0;
    while ((name = muster_next_phase(&text)).size > 0) {
        p->obeyed |= bit_of(phases_of(w, r->process), name);
        p->names += muster_fingerprint(name);
    }
    p->owed &= ~p->obeyed;
    on_answer(p, w, r);
}

HANDLER(on_confirmed, const struct process, p)
{
    if (r->orders_held.verb == MUSTER_VERB_PHASE)
        muster_command_confirmed(muster_shared(w), &p->commands, r);
}

/* ---- enter_safe_mode ---- */

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    if (muster_check_is_action(r) &&
        muster_text_equal(muster_check_action_name(r), "enter_safe_mode"))
        *RING_ADD(&p->entering) = r->tag;
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    const struct muster_phase_config *c = phases_of(w, r->process);
    const uint64_t result = r->in_action.result;
    for (uint64_t i = 0; i < RING_KEPT(&p->entering); i++) {
        if (r->tag == 0 || p->entering.at[i] != r->tag)
            continue;
        p->entering.at[i] = 0;
        if (result == MUSTER_RESULT_SUCCESS || result == MUSTER_RESULT_UNKNOWN)
            p->owed = bit_of(c, muster_text_bytes("SAFE_MODE")) & ~obeyed_by(p, c);
    }
}

/* Any input can end an attempt that runs on its subject. */
HANDLER(on_result, struct process, p)
{
    p->input = r->kind == NOTE(DELEGATION_ENDED) ? r->cause : r->number;
    on_came_back(p, w, r);
}

/* ---- members ---- */

HANDLER(on_start, struct process, p)
{
    muster_command_restarted(&p->commands, w);
    *p = (struct process){.commands = p->commands};
}

HANDLER_DOES(on_vote, struct process, p, p->has_vote |= muster_check_shows_vote(r))

/* A voter without a state listens, but gives no order. */
static bool speaks(const struct muster_world *w, uint32_t process)
{
    const struct process *p = muster_state_of(w, process);
    return p->has_vote || !muster_check_needs_vote(w, process);
}

static bool takes_part(const struct muster_world *w, uint32_t process, muster_time since)
{
    const struct muster_observed *o = muster_world_observed(w, process);
    return muster_check_shares_commands(w, process) && muster_is_up(w, process) && o->joined &&
           !o->refuses && !o->drains && o->up_since <= since;
}

/* Whether a member that takes part still has the last command: its own member, or after the
 * confirmation one of any majority. */
static bool is_due(const struct muster_world *w, const struct state *s, muster_time since)
{
    const struct process *origin = muster_state_of(w, s->origin);
    const struct muster_place *place = muster_world_place(w, s->origin);
    uint32_t voters = 0;
    for (uint32_t i = 0; i < place->voters; i++)
        voters += takes_part(w, i, since) && speaks(w, i);
    if (s->log.confirmed.value[0] && s->log.confirmed.at == s->log.last.at &&
        strcmp(s->log.confirmed.value, s->log.last.value) == 0 && muster_check_keeps(w) &&
        2 * voters > place->voters)
        return true;
    return origin->commands.own.value[0] && takes_part(w, s->origin, since) && speaks(w, s->origin);
}

HANDLER(on_timer, struct process, own)
{
    const struct state *s = muster_shared(w);
    const struct muster_command *last = &s->log.last;
    if (own->owed != 0)
        VIOLATED(w, r, "does not obey SAFE_MODE, although its enter_safe_mode may have run");
    if (!last->value[0])
        return;
    const muster_time since =
        muster_time_since(r->time, time_to_reach(muster_check_slowest_config(w)));
    if (last->at > since || muster_world_calm_since(w) > since || !is_due(w, s, since))
        return;
    uint64_t names = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        if (!takes_part(w, i, since))
            continue;
        const uint32_t due = bit_of(phases_of(w, i), muster_text_bytes(last->value));
        JUDGE(w, r, (due & ~obeyed_by(p, phases_of(w, i))) == 0 ||
                        !muster_command_stands(&s->log, last, w),
              "finds that %s does not obey %s, which %s entered at " SECONDS,
              muster_world_name(w, i), last->value, muster_world_name(w, s->origin),
              SECONDS_OF(last->at));
        if (!speaks(w, i) || p->names == 0)
            continue;
        JUDGE(w, r, names == 0 || p->names == names,
              "finds that %s obeys other phases than the members before it",
              muster_world_name(w, i));
        names = p->names;
    }
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_result),
    {INPUT(COMMAND), on_input},
    {NOTE(PHASE), on_phase},
    {NOTE(PHASE_REFUSED), on_answer},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(ORDERS_HELD), on_confirmed},
    {INPUT(DISK), on_vote},
    {EVENT(DURABLE), on_vote},
    {INPUT(START), on_start},
    {INPUT(TIMER), on_timer},
    {0},
};

const struct muster_property muster_check_phase_reaches_all = {
    .name = "phase_reaches_all",
    .rule = "every member obeys the phase that was ordered last, by an operator or by "
            "enter_safe_mode, and all members obey the same phases",
    .explain =
        "The leader starts enter_safe_mode, often for another member, and an operator may reach "
        "any member. A success or an unknown result of that action orders SAFE_MODE from any "
        "phase. Every member that has the phase in its config must then obey it, whatever Redis "
        "loses or restores. Checked at each timer, once the order and the last fault are five "
        "heartbeats and a renew_deadline old. A confirmed order needs a majority of the voters to "
        "be up, and any other order needs its own member. phase_restrictions_kept checks that an "
        "obeyed phase stops actions. A violation means that a member can run an action that the "
        "cluster's phase forbids.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_check_shares_commands,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
};
