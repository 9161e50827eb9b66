/* SPDX-License-Identifier: Apache-2.0 */
/* Reports of anomalies: where each is remembered, and how it is answered. See
 * enhanced_state.h. */
#include "core/anomalies/chain.h"
#include "core/notes.h"

#include <string.h>

#define REPORT_MAX (260 + MUSTER_METADATA_MAX)

/* ---- places ---- */

uint32_t chain_find_policy(const struct muster_enhanced_config *cfg, struct muster_bytes type)
{
    uint32_t other = MUSTER_POLICIES_MAX;
    for (uint32_t i = 0; i < cfg->policy_count; i++) {
        if (muster_text_equal(type, cfg->policy[i].type))
            return i;
        if (strcmp(cfg->policy[i].type, MUSTER_ANOMALY_UNKNOWN) == 0)
            other = i;
    }
    return other;
}

/* The anomaly is new, or comes back after it was over: forget what was known of it. Its chain still
 * waits for an action that runs. */
static void reset(struct muster_anomaly *x, muster_time now)
{
    x->first_seen = now;
    x->is_over = false;
    x->failures = x->beyond = 0;
    x->answer[0].action = x->answer[1].action = MUSTER_NAME_NONE;
    muster_condition_facts_init(&x->facts);
    muster_why_not_clear(&x->block);
    if (x->chain == MUSTER_CHAIN_DUE)
        x->chain = MUSTER_CHAIN_RESTS;
    x->blocked = 0;
    x->comes_again = false;
}

static bool is_at_rest(const struct muster_anomaly *x)
{
    return x->chain == MUSTER_CHAIN_RESTS && x->blocked == 0 &&
           x->answer[0].action == MUSTER_NAME_NONE && x->answer[1].action == MUSTER_NAME_NONE;
}

/* Whether to take the place of x rather than that of y for a new anomaly. */
static bool is_dropped_before(const struct muster_anomaly *x, const struct muster_anomaly *y)
{
    if (!chain_is_taken(x) || !chain_is_taken(y))
        return chain_is_taken(y);
    if ((x->origin > 0) != (y->origin > 0))
        return x->origin > 0;
    if (is_at_rest(x) != is_at_rest(y))
        return is_at_rest(x);
    return x->last_seen < y->last_seen;
}

/* Drop an active anomaly to make room for a new one, and note what was left to do for it. */
static void drop(struct muster_enhanced_recovery *e, struct muster_turn *t,
                 struct muster_anomaly *x)
{
    bool rests = x->chain == MUSTER_CHAIN_RESTS;
    uint32_t step = x->step + (x->chain == MUSTER_CHAIN_WAITS);
    if (rests && x->blocked != 0)
        step = (uint32_t)__builtin_ctzll(x->blocked);
    chain_mark_dropped(e, x);
    EACH_ANSWER(w, x) {
        if (w->action == MUSTER_NAME_NONE)
            continue;
        struct muster_trigger answer = chain_trigger(e, x, w->action);
        answer.remedy = "fewer anomalies at a time";
        muster_intents_refuse(&e->base.intents, t, &answer, MUSTER_RESULT_CONDITION_NOT_MET,
                              &w->block);
    }
    if ((rests && x->blocked == 0) || step >= chain_policy(e, x)->count)
        return;
    struct muster_trigger trigger =
        chain_trigger(e, x, e->cfg->step[chain_policy(e, x)->first + step].action);
    trigger.remedy = "fewer anomalies at a time";
    muster_why_not_clear(&x->block);
    muster_intents_refuse(&e->base.intents, t, &trigger, MUSTER_RESULT_CONDITION_NOT_MET,
                          &x->block);
}

static void take_place(const struct muster_enhanced_recovery *e, struct muster_anomaly *place,
                       struct muster_bytes type, muster_time now)
{
    memset(place, 0, sizeof *place);
    memcpy(place->name, type.at, type.size);
    place->policy = chain_find_policy(e->cfg, type);
    place->type = muster_anomaly_type_find(&e->cfg->types, type);
    reset(place, now);
}

static struct muster_anomaly *place_of(struct muster_enhanced_recovery *e, struct muster_turn *t,
                                       struct muster_bytes type)
{
    struct muster_anomaly *place = &e->anomaly[0];
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        struct muster_anomaly *x = &e->anomaly[i];
        if (chain_is_taken(x) && x->origin == 0 && muster_text_equal(type, x->name))
            return x;
        if (is_dropped_before(x, place))
            place = x;
    }
    if (chain_is_active(e, place, t->now))
        drop(e, t, place);
    take_place(e, place, type, t->now);
    return place;
}

/* ---- reports ---- */

/* Decide on a report: by the phase-aware handler, or else leave it to the policy, if there is one.
 * comes: count it as a recurrence. */
static struct muster_phase_decision decide(struct muster_enhanced_recovery *e,
                                           const struct muster_turn *t, struct muster_anomaly *x,
                                           bool comes)
{
    struct muster_phase_decision d;
    if (comes && x->origin == 0) /* each member counts its own */
        muster_phase_handle(&e->phase, t->now, muster_text_bytes(x->name), &x->facts, &d);
    else
        muster_phase_decide(&e->cfg->phases, e->phase.current, &x->facts, &d);
    if (e->cfg->phases_decide)
        return d;
    d.decision = x->policy == MUSTER_POLICIES_MAX ? MUSTER_DECISION_NO_ACTION
                                                  : MUSTER_DECISION_CONTROLLED_ACTION;
    d.action = MUSTER_NAME_NONE;
    return d;
}

static void note_report(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        const struct muster_anomaly *x, const struct muster_phase_decision *d,
                        const struct muster_anomaly_report *r)
{
    char text[REPORT_MAX];
    bool left = d->decision == MUSTER_DECISION_CONTROLLED_ACTION && d->action == MUSTER_NAME_NONE;
    struct muster_text shown = muster_text_in(text, sizeof text);
    muster_text_add(&shown, x->name);
    if (e->cfg->phases_decide) {
        muster_text_add(&shown, ": ");
        muster_phase_reason(&shown, &e->cfg->phases, d);
    }
    if (x->policy == MUSTER_POLICIES_MAX && (left || !e->cfg->phases_decide))
        muster_text_add(&shown, e->base.intents.policy ? ": left to the recovery policy"
                                                       : ": no policy speaks of it");
    else if (left)
        muster_text_add(&shown, ": left to its policy");
    if (x->metadata[0])
        muster_text_add(&shown, ", metadata ");
    else if (r->metadata.size > 0)
        muster_text_add(&shown, ", metadata left out: no JSON object, or too long");
    muster_text_add(&shown, x->metadata);
    muster_put_note_text(t->out, x->origin ? MUSTER_NOTE_ANOMALY_FORWARDED : MUSTER_NOTE_ANOMALY,
                         text, d->decision, x->facts.severity_ppm, x->facts.confidence_ppm,
                         x->origin ? x->origin - 1 : x->facts.recurrence_count);
}

/* Note the conditions of the rules that have decided, and of those that were asked in vain. */
static void note_rules(const struct muster_phase_config *c, struct muster_turn *t,
                       const struct muster_anomaly *x, const struct muster_phase_decision *d)
{
    for (uint32_t i = 0; i < c->rule_count && i <= d->end_rule; i++)
        if (c->rule[i].phase == d->phase &&
            (i == d->rule || i == d->end_rule ||
             !muster_condition_holds(&c->rule[i].condition, &x->facts)))
            chain_note_condition(t, x, &c->rule[i].condition, 0, i + 1, 0);
}

/* Note why a chain does not start, for its first step. */
static void refuse_chain(struct muster_enhanced_recovery *e, struct muster_turn *t,
                         struct muster_anomaly *x, const char *remedy)
{
    const struct muster_chain_policy *p = chain_policy(e, x);
    struct muster_trigger trigger = chain_trigger(e, x, e->cfg->step[p->first].action);
    trigger.remedy = remedy;
    muster_intents_refuse(&e->base.intents, t, &trigger, MUSTER_RESULT_CONDITION_NOT_MET,
                          &x->block);
}

static void start_chain(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_anomaly *x)
{
    uint32_t severity = x->facts.severity_ppm;
    if (severity == MUSTER_FACT_UNKNOWN || severity < chain_policy(e, x)->severity_threshold_ppm) {
        refuse_chain(e, t, x, "a severity of at least the policy's threshold");
        return;
    }
    x->chain = MUSTER_CHAIN_DUE;
    x->blocked = 0;
    x->step = 0;
    x->phase = e->phase.current;
    x->due = t->now;
    muster_why_not_clear(&x->block);
}

/* How much an anomaly calls for: the decision, and whether its policy's threshold is reached. A
 * greater number calls for more. */
static uint32_t strength_of(const struct muster_enhanced_recovery *e,
                            const struct muster_anomaly *x, enum muster_decision decision)
{
    uint32_t severity = x->facts.severity_ppm;
    bool reached = x->policy != MUSTER_POLICIES_MAX && severity != MUSTER_FACT_UNKNOWN &&
                   severity >= chain_policy(e, x)->severity_threshold_ppm;
    return (uint32_t)decision << 1 | reached;
}

/* The active anomaly that a report says persists; null: the report is about a new one. */
static struct muster_anomaly *find_persisting(struct muster_enhanced_recovery *e, muster_time now,
                                              const struct muster_anomaly_report *r)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX && r->stands; i++) {
        struct muster_anomaly *x = &e->anomaly[i];
        if (chain_is_active(e, x, now) && x->origin == 0 && muster_text_equal(r->type, x->name))
            return x;
    }
    return NULL;
}

/* Take the new facts of an anomaly that persists. True when it needs no new answer: nothing has
 * changed since the last one, and it calls for no more. */
static bool is_answered(struct muster_enhanced_recovery *e, muster_time now,
                        struct muster_anomaly *x, const struct muster_anomaly_report *r)
{
    struct muster_phase_decision d = {.decision = MUSTER_DECISION_NO_ACTION};
    x->last_seen = now;
    x->facts.severity_ppm = r->severity_ppm;
    x->facts.confidence_ppm = r->confidence_ppm;
    if (e->cfg->phases_decide)
        muster_phase_decide(&e->cfg->phases, e->phase.current, chain_facts(e, x, now), &d);
    return x->answered == e->changes && strength_of(e, x, d.decision) <= x->strength;
}

/* comes: the report is of a new occurrence. */
static void answer_report(struct muster_enhanced_recovery *e, struct muster_turn *t,
                          struct muster_anomaly *x, struct muster_anomaly_report r, bool comes)
{
    if (!comes && is_answered(e, t->now, x, &r))
        return;
    x->last_seen = t->now;
    x->facts.severity_ppm = r.severity_ppm;
    x->facts.confidence_ppm = r.confidence_ppm;
    if (comes)
        x->facts.recurrence_count = r.recurrence;
    memset(x->metadata, 0, sizeof x->metadata);
    if (muster_anomaly_is_metadata(r.metadata))
        memcpy(x->metadata, r.metadata.at, r.metadata.size);
    (void)chain_facts(e, x, t->now);
    struct muster_phase_decision d = decide(e, t, x, comes);
    note_report(e, t, x, &d, &r);
    if (d.cause != MUSTER_PHASE_BY_CONFIDENCE)
        note_rules(&e->cfg->phases, t, x, &d);
    x->answered = e->changes;
    x->strength = strength_of(e, x, e->cfg->phases_decide ? d.decision : MUSTER_DECISION_NO_ACTION);
    if (x->comes_again && x->chain == MUSTER_CHAIN_DUE)
        x->chain = MUSTER_CHAIN_RESTS; /* the whole chain instead of one step */
    x->comes_again = false;
    bool has_chain = x->policy != MUSTER_POLICIES_MAX && chain_policy(e, x)->count > 0;
    if (d.action != MUSTER_NAME_NONE)
        chain_answer(e, t, x, d.action, d.decision);
    else if (!has_chain || x->chain != MUSTER_CHAIN_RESTS)
        return; /* a chain that runs uses the new facts */
    else if (d.decision == MUSTER_DECISION_CONTROLLED_ACTION)
        start_chain(e, t, x);
    else
        refuse_chain(e, t, x, "another decision of the phase-aware handler");
}

void chain_report(struct muster_enhanced_recovery *e, struct muster_turn *t,
                  struct muster_bytes text)
{
    const struct muster_anomaly_report r = muster_anomaly_parse(text);
    struct muster_anomaly *x = find_persisting(e, t->now, &r);
    bool comes = x == NULL;
    if (comes)
        x = place_of(e, t, r.type);
    if (!chain_is_active(e, x, t->now))
        reset(x, t->now);
    answer_report(e, t, x, r, comes);
}

void chain_withdraw(struct muster_enhanced_recovery *e, struct muster_bytes text)
{
    const struct muster_bytes type = muster_anomaly_parse(text).type;
    for (struct muster_anomaly *x = e->anomaly; x < e->anomaly + MUSTER_ANOMALIES_MAX; x++)
        x->is_over |= x->origin == 0 && muster_text_equal(type, x->name);
}

/* ---- anomalies of other members ---- */

/* The member's fresh record no longer lists the anomaly. A missing record tells nothing. */
static bool is_withdrawn(const struct muster_anomaly *x, const struct muster_member_status *m)
{
    for (uint32_t k = 0; k < m->anomaly_count; k++)
        if (strcmp(x->name, m->anomaly[k].type) == 0)
            return false;
    return m->published_ago != MUSTER_NEVER;
}

/* The place that it has, else a free one, else null. */
static struct muster_anomaly *forwarded_place(struct muster_enhanced_recovery *e, muster_time now,
                                              uint32_t member, const char *type)
{
    struct muster_anomaly *unused = NULL;
    for (struct muster_anomaly *x = e->anomaly; x < e->anomaly + MUSTER_ANOMALIES_MAX; x++) {
        if (!chain_is_taken(x))
            unused = x;
        else if (x->origin == 1 + member && strcmp(x->name, type) == 0)
            return x;
    }
    if (unused) {
        take_place(e, unused, muster_text_bytes(type), now);
        unused->origin = 1 + member;
    }
    return unused;
}

static void answer_forwarded(struct muster_enhanced_recovery *e, struct muster_turn *t,
                             struct muster_anomaly *x, const struct muster_active_anomaly *a)
{
    const struct muster_anomaly_report r = {.metadata = muster_text_bytes(a->metadata),
                                            .severity_ppm = a->severity_ppm,
                                            .confidence_ppm = a->confidence_ppm,
                                            .recurrence = a->recurrence};
    const bool is_new = x->report_id == 0 || !chain_is_active(e, x, t->now);
    if (is_new)
        reset(x, muster_time_since(t->now, a->active_for));
    answer_report(e, t, x, r, is_new || x->occurrence_id != a->occurrence_id);
    x->last_seen = muster_time_since(t->now, a->reported_ago);
    x->report_id = a->report_id;
    x->occurrence_id = a->occurrence_id;
}

static void note_crowded(const struct muster_turn *t, uint32_t member,
                         const struct muster_active_anomaly *a)
{
    char room[REPORT_MAX];
    struct muster_text text = muster_text_in(room, sizeof room);
    muster_text_add(&text, a->type);
    muster_text_add(&text, ": it and later ones wait, because the leader has 16 active anomalies");
    muster_put_note_text(t->out, MUSTER_NOTE_ANOMALY_FORWARDED, room, MUSTER_DECISION_NO_ACTION,
                         a->severity_ppm, a->confidence_ppm, member);
}

void chain_forward(struct muster_enhanced_recovery *e, struct muster_turn *t,
                   const struct muster_sight *sight)
{
    bool is_crowded = false;
    for (struct muster_anomaly *x = e->anomaly; x < e->anomaly + MUSTER_ANOMALIES_MAX; x++)
        x->is_over |= x->origin > 0 && is_withdrawn(x, &sight->status[x->origin - 1]);
    for (uint32_t i = 0; i < sight->count; i++) {
        const struct muster_member_status *m = &sight->status[i];
        for (uint32_t k = 0; k < m->anomaly_count && i != e->base.place->index; k++) {
            const struct muster_active_anomaly *a = &m->anomaly[k];
            struct muster_anomaly *x = forwarded_place(e, t->now, i, a->type);
            if (x && x->report_id != a->report_id)
                answer_forwarded(e, t, x, a);
            else if (!x && !is_crowded && !e->is_crowded)
                note_crowded(t, i, a);
            is_crowded |= !x;
        }
    }
    e->is_crowded = is_crowded;
}
