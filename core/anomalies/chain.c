/* SPDX-License-Identifier: Apache-2.0 */
/* Escalation chains: see enhanced_state.h. */
#include "core/anomalies/chain.h"

#include "core/notes.h"

#include <assert.h>
#include <string.h>

/* Effects of one call. Only coverage reads these notes, so they leave the room to all others. */
#define CONDITION_NOTES_BELOW (MUSTER_EFFECTS_MAX / 8)

static_assert(MUSTER_HISTORY_TEXT_MAX >= MUSTER_NAME_MAX, "a record tells an anomaly's type");
static_assert(MUSTER_ACTIONS_MAX <= 64, "what failed is a bit of the facts");
static_assert(MUSTER_POLICY_STEPS_MAX <= 64, "a blocked step is a bit of the anomaly");

bool chain_is_active(const struct muster_enhanced_recovery *e, const struct muster_anomaly *x,
                     muster_time now)
{
    return chain_is_taken(x) && !x->is_over &&
           now < muster_time_add(x->last_seen, e->cfg->active_for);
}

const struct muster_chain_policy *chain_policy(const struct muster_enhanced_recovery *e,
                                               const struct muster_anomaly *x)
{
    assert(x->policy < e->cfg->policy_count);
    return &e->cfg->policy[x->policy];
}

const struct muster_condition_facts *chain_facts(struct muster_enhanced_recovery *e,
                                                 struct muster_anomaly *x, muster_time now)
{
    x->facts.duration = muster_time_since(now, x->first_seen);
    x->facts.step = x->chain == MUSTER_CHAIN_RESTS ? 0 : x->step + 1;
    x->facts.active = 0;
    x->facts.simultaneous_faults = 0;
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        const struct muster_anomaly *other = &e->anomaly[i];
        if (!chain_is_active(e, other, now) || other->origin != x->origin)
            continue;
        x->facts.simultaneous_faults++;
        if (other->type != MUSTER_NAME_NONE)
            x->facts.active |= UINT64_C(1) << other->type;
    }
    return &x->facts;
}

void chain_note_condition(struct muster_turn *t, const struct muster_anomaly *x,
                          const struct muster_condition *c, uint32_t step, uint32_t rule,
                          uint64_t intent)
{
    if (muster_condition_is_compound(c) && t->out->count < CONDITION_NOTES_BELOW)
        muster_put_note(t->out, MUSTER_NOTE_CONDITION_VALUES, step, rule,
                        muster_condition_values(c, &x->facts), intent);
}

struct muster_trigger chain_trigger(const struct muster_enhanced_recovery *e,
                                    const struct muster_anomaly *x, uint32_t action)
{
    return (struct muster_trigger){.action = action,
                                   .subject = chain_subject(e, x),
                                   .is_true = true,
                                   .cause = MUSTER_CAUSE_ANOMALY,
                                   .value = x->facts.severity_ppm == MUSTER_FACT_UNKNOWN
                                                ? UINT64_MAX
                                                : x->facts.severity_ppm,
                                   .text = x->name,
                                   .metadata = x->metadata[0] ? x->metadata : NULL};
}

/* ---- triggers ---- */

/* Start the action unless a rule stops it. A run of the same action for another cause does not
 * count: it stops this one. */
static enum muster_result consider(struct muster_enhanced_recovery *e, struct muster_turn *t,
                                   const struct muster_trigger *d, struct muster_why_not *block)
{
    struct muster_intents *intents = &e->base.intents;
    if (d->subject != e->base.place->index &&
        intents->cfg->action[d->action].scope == MUSTER_SCOPE_LOCAL)
        return MUSTER_RESULT_CONDITION_NOT_MET; /* only that member can run it */
    if (muster_intents_runs(intents, d->action, d->subject) == 0)
        return muster_intents_consider(intents, t, d, block);
    muster_intents_refuse(intents, t, d, MUSTER_RESULT_SKIPPED_CONCURRENCY, block);
    return MUSTER_RESULT_SKIPPED_CONCURRENCY;
}

/* Whether the rule stops all actions for now, not only this one. */
static bool is_obstacle(enum muster_result result)
{
    return result == MUSTER_RESULT_SKIPPED_CONCURRENCY || result == MUSTER_RESULT_SKIPPED_PAUSED ||
           result == MUSTER_RESULT_SKIPPED_BLAST_RADIUS ||
           result == MUSTER_RESULT_SKIPPED_NOT_LEADER ||
           result == MUSTER_RESULT_SKIPPED_NO_QUORUM || result == MUSTER_RESULT_SKIPPED_STORE_LOST;
}

/* Whether the rule stops this action alone, and only for a time. */
static bool is_passing(uint32_t result)
{
    return result == MUSTER_RESULT_SKIPPED_COOLDOWN || result == MUSTER_RESULT_SKIPPED_RATE_LIMIT ||
           result == MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN;
}

/* The rule that stops an action now. */
static struct muster_why_not ask(const struct muster_enhanced_recovery *e,
                                 const struct muster_turn *t, const struct muster_anomaly *x,
                                 uint32_t action)
{
    return muster_intents_ask(&e->base.intents, t, action, chain_subject(e, x));
}

/* Whether an action that a rule has stopped is due again: at its time, or when no rule stops it. */
static bool is_due(const struct muster_enhanced_recovery *e, const struct muster_turn *t,
                   const struct muster_anomaly *x, muster_time due,
                   const struct muster_why_not *block, uint32_t action)
{
    return t->now >= due || (block->result != MUSTER_RESULT_SUCCESS &&
                             ask(e, t, x, action).result == MUSTER_RESULT_SUCCESS);
}

static void try_answer(struct muster_enhanced_recovery *e, struct muster_turn *t,
                       const struct muster_anomaly *x, struct muster_answer_wait *w,
                       uint32_t action)
{
    struct muster_trigger trigger = chain_trigger(e, x, action);
    if (w->action != action || is_passing(w->block.result))
        muster_why_not_clear(&w->block);
    enum muster_result result = consider(e, t, &trigger, &w->block);
    w->action = is_obstacle(result) || is_passing(result) ? action : MUSTER_NAME_NONE;
    w->phase = e->phase.current;
    w->due = muster_time_max(muster_time_add(t->now, MUSTER_CHAIN_PAUSE), w->block.until);
}

/* A stronger answer may wait a day for its limit, so a weaker one waits beside it. */
void chain_answer(struct muster_enhanced_recovery *e, struct muster_turn *t,
                  struct muster_anomaly *x, uint32_t action, enum muster_decision decision)
{
    struct muster_answer_wait once = {.action = MUSTER_NAME_NONE}, *place = &once;
    EACH_ANSWER(w, x) {
        if (w->action != MUSTER_NAME_NONE && decision < w->decision)
            continue;
        if (place == &once)
            place = w;
        else
            w->action = MUSTER_NAME_NONE;
    }
    place->decision = decision;
    try_answer(e, t, x, place, action);
}

/* ---- steps ---- */

static void next_step(struct muster_enhanced_recovery *e, struct muster_anomaly *x, muster_time due)
{
    x->step++;
    x->intent = 0;
    bool rests = x->comes_again || x->step >= chain_policy(e, x)->count;
    x->chain = rests ? MUSTER_CHAIN_RESTS : MUSTER_CHAIN_DUE;
    x->comes_again = false;
    x->due = due;
    muster_why_not_clear(&x->block);
}

/* True after so many failures in a row that steps are taken whatever their conditions say. */
static bool is_escalated(const struct muster_enhanced_recovery *e, const struct muster_anomaly *x)
{
    return e->cfg->auto_escalate && x->failures > 0 &&
           x->failures >= e->cfg->escalation_failure_threshold;
}

/* Whether the present phase leaves the anomaly to its policy, as it was when the chain began. */
static bool phase_allows_chain(struct muster_enhanced_recovery *e, struct muster_anomaly *x,
                               muster_time now)
{
    struct muster_phase_decision d;
    if (!e->cfg->phases_decide || x->phase == e->phase.current)
        return true;
    muster_phase_decide(&e->cfg->phases, e->phase.current, chain_facts(e, x, now), &d);
    if (d.decision != MUSTER_DECISION_CONTROLLED_ACTION || d.action != MUSTER_NAME_NONE)
        return false;
    x->phase = e->phase.current;
    return true;
}

/* The step that is due or runs. */
static const struct muster_policy_step *step_of(const struct muster_enhanced_recovery *e,
                                                const struct muster_anomaly *x)
{
    return &e->cfg->step[chain_policy(e, x)->first + x->step];
}

/* Take the step that is due. True when the next one is due at once. */
static bool take_step(struct muster_enhanced_recovery *e, struct muster_turn *t,
                      struct muster_anomaly *x)
{
    const struct muster_policy_step *step = step_of(e, x);
    bool escalates = x->step > 0 && is_escalated(e, x);
    if (t->notes_left == 0)
        return false; /* a refusal could not be noted: try again in the next call */
    x->blocked &= ~(UINT64_C(1) << x->step);
    struct muster_trigger trigger = chain_trigger(e, x, step->action);
    trigger.params = step->params[0] ? step->params : NULL;
    trigger.timeout = step->timeout;
    if (!phase_allows_chain(e, x, t->now)) {
        trigger.remedy = "another report: the phase has changed";
        muster_intents_refuse(&e->base.intents, t, &trigger, MUSTER_RESULT_CONDITION_NOT_MET,
                              &x->block);
        x->chain = MUSTER_CHAIN_RESTS;
        x->blocked = 0;
        return false;
    }
    if (!escalates && !muster_condition_holds(&step->condition, chain_facts(e, x, t->now))) {
        chain_note_condition(t, x, &step->condition, (uint32_t)(step - e->cfg->step) + 1, 0, 0);
        trigger.remedy = "its condition";
        muster_intents_refuse(&e->base.intents, t, &trigger, MUSTER_RESULT_CONDITION_NOT_MET,
                              &x->block);
        next_step(e, x, t->now);
        return true;
    }
    enum muster_result result = consider(e, t, &trigger, &x->block);
    if (result == MUSTER_RESULT_SUCCESS) {
        x->chain = MUSTER_CHAIN_WAITS;
        x->intent = muster_intents_runs(&e->base.intents, trigger.action, trigger.subject);
        if (!escalates)
            chain_note_condition(t, x, &step->condition, (uint32_t)(step - e->cfg->step) + 1, 0,
                                 x->intent);
        x->failures = escalates ? 0 : x->failures;
        x->beyond = x->beyond > x->step ? x->beyond : x->step + 1;
    } else if (is_obstacle(result)) {
        x->due = muster_time_add(t->now, MUSTER_CHAIN_PAUSE);
    } else {
        x->blocked |= (uint64_t)is_passing(result) << x->step;
        next_step(e, x, muster_time_add(t->now, MUSTER_CHAIN_PAUSE));
    }
    return false;
}

static bool is_run_for(const struct muster_enhanced_recovery *e, const struct muster_run *run,
                       const struct muster_anomaly *x)
{
    return run->state != MUSTER_RUN_NONE && run->record.cause == MUSTER_CAUSE_ANOMALY &&
           strcmp(run->record.text, x->name) == 0 && run->record.subject == chain_subject(e, x);
}

void chain_mark_dropped(struct muster_enhanced_recovery *e, const struct muster_anomaly *x)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        e->base.intents.run[i].is_cause_dropped |= is_run_for(e, &e->base.intents.run[i], x);
}

void chain_cancel_outdated(struct muster_enhanced_recovery *e, muster_time now)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        struct muster_run *run = &e->base.intents.run[i];
        if (run->state != MUSTER_RUN_PREPARED || run->record.cause != MUSTER_CAUSE_ANOMALY)
            continue;
        bool is_needed = run->is_cause_dropped; /* then nobody knows whether it is over */
        for (uint32_t k = 0; k < MUSTER_ANOMALIES_MAX; k++)
            is_needed |=
                chain_is_active(e, &e->anomaly[k], now) && is_run_for(e, run, &e->anomaly[k]);
        if (!is_needed) {
            run->cancelled = true;
            run->due = now;
        }
    }
}

static bool is_under_recovery(const struct muster_enhanced_recovery *e,
                              const struct muster_anomaly *x)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (is_run_for(e, &e->base.intents.run[i], x))
            return true;
    return false;
}

/* A chain is at rest: take up a blocked step that no rule stops any more. */
static void take_blocked_step(struct muster_enhanced_recovery *e, const struct muster_turn *t,
                              struct muster_anomaly *x)
{
    const struct muster_chain_policy *policy = chain_policy(e, x);
    x->due = MUSTER_NEVER;
    for (uint32_t i = 0; i < policy->count && !is_under_recovery(e, x); i++) {
        if ((x->blocked >> i & 1) == 0)
            continue;
        struct muster_why_not why = ask(e, t, x, e->cfg->step[policy->first + i].action);
        if (why.until > t->now)
            x->due = muster_time_min(x->due, why.until);
        if (why.result != MUSTER_RESULT_SUCCESS)
            continue;
        x->chain = MUSTER_CHAIN_DUE;
        x->step = i;
        x->comes_again = true;
        x->due = t->now;
        return;
    }
}

/* Drop anomalies that are no longer active. One whose action still runs is kept until that ends. */
static void drop_inactive(struct muster_enhanced_recovery *e, struct muster_turn *t)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        struct muster_anomaly *x = &e->anomaly[i];
        if (!chain_is_taken(x) || chain_is_active(e, x, t->now))
            continue;
        x->answer[0].action = x->answer[1].action = MUSTER_NAME_NONE;
        if (x->chain != MUSTER_CHAIN_WAITS)
            x->policy = MUSTER_NAME_NONE;
    }
}

/* Try an answer again that an obstacle has stopped, unless the phase has changed since. */
static void answer_again(struct muster_enhanced_recovery *e, struct muster_turn *t,
                         const struct muster_anomaly *x, struct muster_answer_wait *w)
{
    if (w->phase == e->phase.current) {
        try_answer(e, t, x, w, w->action);
        return;
    }
    struct muster_trigger trigger = chain_trigger(e, x, w->action);
    trigger.remedy = "another report: the phase has changed";
    muster_intents_refuse(&e->base.intents, t, &trigger, MUSTER_RESULT_CONDITION_NOT_MET,
                          &w->block);
    w->action = MUSTER_NAME_NONE;
}

bool chain_has_anomalies(const struct muster_enhanced_recovery *e)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++)
        if (chain_is_taken(&e->anomaly[i]))
            return true;
    return false;
}

/* The action that an anomaly waits for; MUSTER_NAME_NONE: none. */
static uint32_t awaited_action(const struct muster_enhanced_recovery *e,
                               const struct muster_anomaly *x)
{
    EACH_ANSWER(w, x)
        if (w->action != MUSTER_NAME_NONE)
            return w->action;
    if (x->chain == MUSTER_CHAIN_DUE)
        return step_of(e, x)->action;
    for (uint32_t i = 0; x->blocked != 0 && i < chain_policy(e, x)->count; i++)
        if (x->blocked >> i & 1)
            return e->cfg->step[chain_policy(e, x)->first + i].action;
    return MUSTER_NAME_NONE;
}

/* List the anomalies so that members take turns: the one whose last run of the awaited action is
 * oldest comes first. Returns how many there are. */
static uint32_t list_in_turn(struct muster_enhanced_recovery *e,
                             struct muster_anomaly *list[MUSTER_ANOMALIES_MAX])
{
    uint32_t since[MUSTER_ANOMALIES_MAX], count = 0;
    for (struct muster_anomaly *x = e->anomaly; x < e->anomaly + MUSTER_ANOMALIES_MAX; x++) {
        if (!chain_is_taken(x))
            continue;
        const uint32_t runs = e->cfg->forward_anomalies
                                  ? muster_recent_runs_since(&e->base.intents.recent,
                                                             awaited_action(e, x),
                                                             chain_subject(e, x))
                                  : 0;
        uint32_t at = count++;
        for (; at > 0 && since[at - 1] < runs; at--) {
            list[at] = list[at - 1];
            since[at] = since[at - 1];
        }
        list[at] = x;
        since[at] = runs;
    }
    return count;
}

void chain_advance(struct muster_enhanced_recovery *e, struct muster_turn *t)
{
    if (!chain_has_anomalies(e))
        return;
    drop_inactive(e, t);
    struct muster_anomaly *list[MUSTER_ANOMALIES_MAX];
    const uint32_t count = list_in_turn(e, list);
    for (uint32_t i = 0; i < count; i++) {
        struct muster_anomaly *x = list[i];
        EACH_ANSWER(w, x)
            if (w->action != MUSTER_NAME_NONE && t->notes_left > 0 &&
                is_due(e, t, x, w->due, &w->block, w->action))
                answer_again(e, t, x, w);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct muster_anomaly *x = list[i];
        if (x->chain == MUSTER_CHAIN_RESTS && x->blocked != 0)
            take_blocked_step(e, t, x);
        while (chain_is_taken(x) && x->chain == MUSTER_CHAIN_DUE &&
               is_due(e, t, x, x->due, &x->block, step_of(e, x)->action) && take_step(e, t, x))
            continue;
    }
}

muster_time chain_deadline(const struct muster_enhanced_recovery *e)
{
    muster_time t = MUSTER_NEVER;
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        const struct muster_anomaly *x = &e->anomaly[i];
        if (chain_is_taken(x) &&
            (x->chain == MUSTER_CHAIN_DUE || (x->chain == MUSTER_CHAIN_RESTS && x->blocked != 0)))
            t = muster_time_min(t, x->due);
        EACH_ANSWER(w, x)
            if (chain_is_taken(x) && w->action != MUSTER_NAME_NONE)
                t = muster_time_min(t, w->due);
    }
    return t;
}

/* ---- ends ---- */

/* The anomaly that called for an action; null: another cause did, or it is no longer known. */
static struct muster_anomaly *find_cause(struct muster_enhanced_recovery *e,
                                         const struct muster_end *end)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX && end->cause == MUSTER_CAUSE_ANOMALY; i++) {
        struct muster_anomaly *x = &e->anomaly[i];
        if (chain_is_taken(x) && strcmp(x->name, end->text) == 0 &&
            chain_subject(e, x) == end->subject)
            return x;
    }
    return NULL;
}

static void go_on(struct muster_enhanced_recovery *e, const struct muster_turn *t,
                  struct muster_anomaly *x, uint64_t intent)
{
    if (x->chain == MUSTER_CHAIN_WAITS && x->intent == intent)
        next_step(e, x, muster_time_add(t->now, MUSTER_CHAIN_PAUSE));
}

/* After too many failures a chain at rest goes on behind the furthest step that it took. */
static void escalate(struct muster_enhanced_recovery *e, const struct muster_turn *t,
                     struct muster_anomaly *x)
{
    if (x->chain != MUSTER_CHAIN_RESTS || x->beyond == 0 || !chain_is_active(e, x, t->now) ||
        !is_escalated(e, x) || x->beyond >= chain_policy(e, x)->count)
        return;
    x->chain = MUSTER_CHAIN_DUE;
    x->step = x->beyond;
    x->due = muster_time_add(t->now, MUSTER_CHAIN_PAUSE);
    muster_why_not_clear(&x->block);
}

void chain_done(struct muster_enhanced_recovery *e, struct muster_turn *t,
                const struct muster_end *end)
{
    struct muster_anomaly *x = find_cause(e, end);
    if (!x)
        return;
    x->facts.failed &= ~(UINT64_C(1) << end->action);
    go_on(e, t, x, end->intent);
}

/* The fault is gone: what waited for the end of a block is not needed any more. */
static void forget_blocked(struct muster_anomaly *x)
{
    x->blocked = 0;
    EACH_ANSWER(w, x)
        if (is_passing(w->block.result))
            w->action = MUSTER_NAME_NONE;
}

void chain_ended(struct muster_enhanced_recovery *e, struct muster_turn *t,
                 const struct muster_end *end)
{
    struct muster_anomaly *x = find_cause(e, end);
    uint64_t bit = UINT64_C(1) << end->action;
    /* A cancelled or fenced action tells nothing about its target. An action that began before this
     * anomaly came tells nothing about it. */
    bool tells = end->result != MUSTER_RESULT_CANCELLED && end->result != MUSTER_RESULT_FENCED;
    if (!x)
        return;
    if (tells && end->began >= x->first_seen) {
        bool failed = end->result != MUSTER_RESULT_SUCCESS;
        x->facts.failed = failed ? x->facts.failed | bit : x->facts.failed & ~bit;
        if (failed || end->repairs)
            x->failures = failed ? x->failures + 1 : 0;
        if (!failed && end->repairs)
            forget_blocked(x);
    }
    go_on(e, t, x, end->intent);
    escalate(e, t, x);
}

enum muster_look chain_look(const struct muster_enhanced_recovery *e, const struct muster_run *run,
                            enum muster_system_status system)
{
    if (system == MUSTER_SYSTEM_UNKNOWN)
        return MUSTER_LOOK_UNKNOWN;
    if (system == MUSTER_SYSTEM_FAILED)
        return MUSTER_LOOK_PERSISTS;
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        const struct muster_anomaly *x = &e->anomaly[i];
        if (chain_is_taken(x) && is_run_for(e, run, x))
            return x->last_seen > run->since ? MUSTER_LOOK_PERSISTS : MUSTER_LOOK_GONE;
    }
    /* The anomaly is over, unless it was dropped to make room for others. */
    return run->is_cause_dropped ? MUSTER_LOOK_UNKNOWN : MUSTER_LOOK_GONE;
}

void chain_describe(const struct muster_enhanced_recovery *e, struct muster_text *t)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        const struct muster_anomaly *x = &e->anomaly[i];
        if (!chain_is_taken(x))
            continue;
        muster_text_add(t, " anomaly=");
        muster_text_add(t, x->name);
        if (x->origin > 0) {
            muster_text_add(t, " of=");
            muster_text_add(t, e->base.place->names[x->origin - 1]);
        }
        muster_text_add_number(t, " step=", x->chain == MUSTER_CHAIN_RESTS ? 0 : x->step + 1);
    }
}
