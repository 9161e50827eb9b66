/* SPDX-License-Identifier: Apache-2.0 */
/* Property: every member obeys the phase that was ordered last, whichever member got the order. */
#include "core/base/text.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

struct process {
    uint32_t obeyed; /* a bit for each phase, as it has said in this life; 0: the initial one */
    uint64_t input;  /* the record of its last command or action result */
    bool is_kept;    /* its disk has its last phase */
    RING(uint64_t, MUSTER_RUNS_MAX) entering; /* intents of enter_safe_mode */
    uint32_t owed; /* the bit of SAFE_MODE, from such a result until it says that it obeys */
};

struct state {
    bool is_due;    /* every member must obey the last order */
    uint32_t phase; /* of that order */
    uint32_t origin;
    muster_time at;
    uint32_t recent;   /* the phases that were ordered since all members last agreed */
    bool has_spread;   /* all members have agreed since the last order */
    bool may_mislead;  /* the store has shown its past since then */
    bool is_undefined; /* a member has had other phases in its config, or no common phase */
};

static bool shares_phase(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) && muster_to_native_wire(w, process);
}

/* A member reads with every heartbeat, and two orders may have to be joined and written again. */
static muster_dur time_to_reach(const struct muster_config *c)
{
    return muster_check_time_to_hear(c) + muster_check_with_drift(c, c->renew_deadline);
}

/* ---- orders ---- */

HANDLER_DOES(on_input, struct process, p, p->input = r->number)
HANDLER_DOES(on_kept, struct process, p, p->is_kept = true)

static uint32_t phases_in(const struct muster_phase_config *c, struct muster_bytes text)
{
    uint32_t phases = 0;
    while (text.size > 0) {
        struct muster_bytes name = muster_text_token(&text), value = name, key;
        const uint32_t i =
            muster_phase_find(c, muster_text_split(&value, '=', &key) ? value : name);
        phases |= i == MUSTER_NAME_NONE ? 0 : UINT32_C(1) << i;
    }
    return phases;
}

HANDLER(on_phase, struct process, p)
{
    struct state *s = muster_shared(w);
    const uint32_t phase = (uint32_t)r->phase.phase;
    p->obeyed = phases_in(&config_of(w, r)->enhanced->phases, r->data);
    p->is_kept = false;
    p->owed &= ~p->obeyed;
    if (r->cause != p->input)
        return;
    /* A member that lags may repeat an order that others have had, and have left again. */
    const bool repeats =
        !s->has_spread && (s->recent >> phase & 1) && !(s->is_due && s->phase == phase);
    s->is_due = !repeats && !s->may_mislead;
    s->phase = phase;
    s->origin = r->process;
    s->at = r->time;
    s->has_spread = false;
    s->recent |= UINT32_C(1) << phase;
}

/* ---- enter_safe_mode ---- */

static uint32_t obeyed_by(const struct process *p, const struct muster_phase_config *c)
{
    return p->obeyed ? p->obeyed : UINT32_C(1) << c->initial;
}

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    if (muster_check_is_action(r) &&
        muster_text_equal(muster_check_action_name(r), "enter_safe_mode"))
        *RING_ADD(&p->entering) = r->tag;
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    const struct muster_phase_config *c = &config_of(w, r)->enhanced->phases;
    const uint64_t result = r->in_action.result;
    for (uint64_t i = 0; i < RING_KEPT(&p->entering); i++) {
        if (r->tag == 0 || p->entering.at[i] != r->tag)
            continue;
        p->entering.at[i] = 0;
        if (result == MUSTER_RESULT_SUCCESS || result == MUSTER_RESULT_UNKNOWN)
            p->owed = phases_in(c, muster_text_bytes("SAFE_MODE")) & ~obeyed_by(p, c);
    }
}

/* Any input can end an attempt that runs on its subject. */
HANDLER(on_result, struct process, p)
{
    p->input = r->kind == NOTE(DELEGATION_ENDED) ? r->cause : r->number;
    on_came_back(p, w, r);
}

/* ---- faults ---- */

HANDLER(on_store, void, own)
{
    struct state *s = muster_shared(w);
    s->may_mislead |= s->recent != 0 && muster_check_shows_past(w, r);
}

/* An order that only its member knows ends with that member's memory, or with its disk. */
HANDLER(on_start, struct process, p)
{
    struct state *s = muster_shared(w);
    const struct muster_config *c = config_of(w, r), *first = muster_check_config(w);
    s->is_undefined |= !shares_phase(w, r->process) || c->enhanced != first->enhanced;
    if (r->process == s->origin && !s->has_spread)
        s->is_due &= p->is_kept && muster_check_keeps(w);
    *p = (struct process){0};
}

/* ---- members ---- */

static bool takes_part(const struct muster_world *w, uint32_t process, muster_time since)
{
    const struct muster_observed *o = muster_world_observed(w, process);
    return muster_is_up(w, process) && o->joined && !o->refuses && !o->drains &&
           o->up_since <= since;
}

HANDLER(on_timer, struct process, own)
{
    struct state *s = muster_shared(w);
    if (own->owed != 0)
        VIOLATED(w, r, "does not obey SAFE_MODE, although its enter_safe_mode may have run");
    if (s->recent == 0 || s->is_undefined)
        return;
    const struct muster_config *c = muster_check_config(w);
    const muster_time since = muster_time_since(r->time, time_to_reach(c));
    if (s->at > since || muster_world_calm_since(w) > since || !takes_part(w, s->origin, since))
        return;
    uint32_t obeyed = 0, members = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const uint32_t phases = obeyed_by(muster_state_of(w, i), &c->enhanced->phases);
        if (!takes_part(w, i, since))
            continue;
        JUDGE(w, r, !s->is_due || (phases >> s->phase & 1),
              "finds that %s does not obey %s, which %s entered at " SECONDS,
              muster_world_name(w, i), c->enhanced->phases.phase[s->phase].name,
              muster_world_name(w, s->origin), SECONDS_OF(s->at));
        JUDGE(w, r, obeyed == 0 || phases == obeyed,
              "finds that %s obeys other phases than the members before it",
              muster_world_name(w, i));
        obeyed = phases;
        members++;
    }
    if (members < muster_world_members(w))
        return;
    s->recent = obeyed;
    s->may_mislead = false;
    s->has_spread = true;
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_result),
    {INPUT(COMMAND), on_input},
    {NOTE(PHASE), on_phase},
    {NOTE(ORDERS_KEPT), on_kept},
    {EVENT(STORE), on_store},
    {EVENT(ENDED), on_store},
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
        "phase. Every member must then obey that phase, also one that was down or cut off, after a "
        "failover, and after Redis has lost its data. Checked at each timer, once the order and "
        "the last fault are five heartbeats and a renew_deadline old, while the member that got "
        "the order is up and all members have the same config. An order is exempt if it was lost "
        "before it reached a disk, or if its member lagged and the store may have shown its past. "
        "phase_restrictions_kept checks that an obeyed phase stops actions. A violation means that "
        "a member can run an action that the cluster's phase forbids.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = shares_phase,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
};
