/* SPDX-License-Identifier: Apache-2.0 */
/* See rule_watch.h. */
#include "sim/musterd/coverage/rule_watch.h"

#include "core/anomalies/enhanced_state.h"
#include "sim/match/config_names.h"
#include "sim/musterd/check/orders.h"
#include "sim/musterd/coverage/condition_parts.h"
#include "sim/world/machines/initial_config.h"

#define RUNS     (2 * MUSTER_RUNS_MAX)
#define BIT(i)   (UINT64_C(1) << (i))
#define HIT(...) hit(x, r, (struct muster_rule_id){MUSTER_RULE_##__VA_ARGS__})

/* What the notes tell of an anomaly. Sets of steps have a bit for each index in the config. */
struct anomaly {
    char type[MUSTER_NAME_MAX + 1];
    uint64_t subject;
    uint32_t policy;     /* MUSTER_POLICIES_MAX: it has none */
    uint32_t recurrence; /* MUSTER_FACT_UNKNOWN: the note does not say */
    uint32_t failures;   /* an upper bound of those in a row */
    uint64_t answers;    /* actions that a phase has chosen itself, and that may yet start */
    uint64_t due;        /* steps that may be next */
    uint64_t blocked;    /* steps that may come again */
};

/* An action for an anomaly. It counts when it starts, with the facts of its preparation. */
struct run {
    uint64_t intent;
    struct anomaly *anomaly;
    uint32_t step; /* MUSTER_ANY: it is none, or unknown */
    struct muster_condition_facts facts;
    bool may_be_forced; /* by failures, whatever its condition says */
    bool has_started;
    struct muster_record values; /* the note about its condition; kind 0: there is none */
};

/* An action that has started. If it runs on another member, it counts when that accepts it. */
struct start {
    struct muster_record record; /* without its text */
    enum muster_cause threshold;
};

/* The state that a restart loses. */
struct life {
    uint32_t phase;
    struct anomaly anomaly[MUSTER_CHECK_ANOMALIES];
    struct anomaly forgotten; /* the worst of those that had to make room */
    struct run run[RUNS];
    struct start delegated[RUNS];
    uint64_t anomalies, runs, delegations; /* so far; the arrays are rings */
};

struct watched_member {
    uint32_t config;
    uint32_t last_phase; /* also in earlier lives */
    bool is_told_phase, reads_disk; /* by its current input */
    struct life life;
};

static const struct muster_config *config_for(const struct muster_rule_watch *x,
                                              const struct muster_record *r)
{
    return x->rules->scenario->configs[x->member[r->process]->config];
}

static void hit(const struct muster_rule_watch *x, const struct muster_record *r,
                struct muster_rule_id id)
{
    for (uint32_t i = 0; i < x->rules->count; i++) {
        const struct muster_config_rule *rule = &x->rules->at[i];
        if (rule->config == x->member[r->process]->config && !memcmp(&rule->id, &id, sizeof id))
            x->took_effect(x->cookie, i, r);
    }
}

/* Count the parts that have decided, by a note of a condition's values. */
static void hit_parts(const struct muster_rule_watch *x, const struct muster_record *r)
{
    const struct muster_config *config = config_for(x, r);
    const bool is_step = r->condition_values.step != 0;
    const uint64_t item = (is_step ? r->condition_values.step : r->condition_values.rule) - 1;
    for (uint32_t i = 0; i < x->rules->count; i++) {
        const struct muster_config_rule *rule = &x->rules->at[i];
        if (rule->config != x->member[r->process]->config || rule->id.item != item ||
            rule->id.kind != (is_step ? MUSTER_RULE_STEP_PART : MUSTER_RULE_PHASE_PART))
            continue;
        const struct muster_condition *c = is_step ? &config->enhanced->step[item].condition
                                                   : &config->enhanced->phases.rule[item].condition;
        struct condition_parts parts;
        condition_split(c, &parts);
        if (condition_part_decides(c, parts.at[rule->id.part], r->condition_values.values))
            x->took_effect(x->cookie, i, r);
    }
}

/* ---- the texts of notes ---- */

/* If the text begins so, go past that. */
static bool take(struct muster_bytes *text, const char *start)
{
    const size_t size = strlen(start);
    if (text->size < size || memcmp(text->at, start, size) != 0)
        return false;
    *text = (struct muster_bytes){text->at + size, text->size - size};
    return true;
}

/* If the text has this part, go past its first occurrence. */
static bool seek(struct muster_bytes *text, const char *part)
{
    for (struct muster_bytes rest = *text; rest.size > 0; rest.at++, rest.size--)
        if (take(&rest, part)) {
            *text = rest;
            return true;
        }
    return false;
}

/* Go past a word, which may be empty, and return it. */
static struct muster_bytes take_word(struct muster_bytes *text)
{
    struct muster_bytes word = {text->at, 0};
    for (; text->size > 0 && !strchr(" ,)", *text->at); text->at++, text->size--)
        word.size++;
    return word;
}

/* Go past a decimal, and return it in millionths; UINT64_MAX if there is none. */
static uint64_t take_number(struct muster_bytes *text)
{
    uint64_t ppm;
    const struct muster_bytes word = take_word(text);
    const bool is_number = word.size > 0 && muster_token_next(word, 0).kind == MUSTER_TOKEN_NUMBER;
    return is_number && muster_token_number(word, &ppm) == 0 ? ppm : UINT64_MAX;
}

/* ---- anomalies ---- */

static struct anomaly *find_anomaly(struct life *life, struct muster_bytes type, uint64_t subject)
{
    for (struct anomaly *a = life->anomaly; a < life->anomaly + MUSTER_CHECK_ANOMALIES; a++)
        if (a->type[0] && a->subject == subject && muster_text_equal(type, a->type))
            return a;
    return NULL;
}

static struct anomaly *add_anomaly(struct life *life, const struct muster_enhanced_config *e,
                                   struct muster_bytes type, uint64_t subject)
{
    struct anomaly *a = &life->anomaly[life->anomalies++ % MUSTER_CHECK_ANOMALIES];
    if (a->type[0])
        life->forgotten = (struct anomaly){.failures = UINT16_MAX, .blocked = UINT64_MAX,
                                           .answers = life->forgotten.answers | a->answers};
    *a = life->forgotten;
    memcpy(a->type, type.at, muster_time_min(type.size, MUSTER_NAME_MAX));
    a->subject = subject;
    const struct muster_chain_policy *policy = muster_check_policy(e, a->type);
    a->policy = policy ? (uint32_t)(policy - e->policy) : MUSTER_POLICIES_MAX;
    return a;
}

static uint32_t known_of(const struct muster_condition_facts *facts)
{
    return RECORDED & ~(facts->recurrence_count == MUSTER_FACT_UNKNOWN ? VARIABLE(RECURRENCE) : 0);
}

/* Count the rule whose number and justification come next, and go past them. Null if there is no
 * such rule. */
static const struct muster_phase_rule *take_rule(const struct muster_rule_watch *x,
                                                 const struct muster_record *r, uint32_t phase,
                                                 struct muster_bytes *text)
{
    const struct muster_phase_config *c = &config_for(x, r)->enhanced->phases;
    uint64_t left = take_number(text) / MUSTER_PPM;
    for (uint32_t i = 0; i < c->rule_count; i++) {
        if (c->rule[i].phase != phase || --left > 0)
            continue;
        HIT(PHASE_RULE, phase, i);
        (void)(take(text, " (") && take(text, c->rule[i].justification) && take(text, ")"));
        return &c->rule[i];
    }
    return NULL;
}

/* text: what follows ", not " in muster_phase_reason. */
static void take_obstacle(const struct muster_rule_watch *x, const struct muster_record *r,
                          uint32_t phase, struct muster_bytes *text)
{
    const struct muster_phase_config *c = &config_for(x, r)->enhanced->phases;
    const struct muster_bytes wanted = take_word(text);
    if (take(text, " because confidence is not at least ")) {
        HIT(MAY_ESCALATE);
        (void)take_word(text);
    } else if (take(text, " because the phase forbids it")) {
        for (uint32_t i = 0; i < MUSTER_DECISION_COUNT; i++)
            if (muster_text_equal(wanted, muster_decision_text(i)))
                HIT(FORBIDDEN, phase, c->action_of[i]);
    }
}

/* Whether the phase is known to answer such an anomaly at all if it is certain. */
static bool is_answered(const struct muster_phase_config *c, uint32_t phase,
                        struct muster_condition_facts facts)
{
    const uint32_t known = known_of(&facts) & ~VARIABLE(STEP);
    enum muster_decision decision =
        facts.severity_ppm == MUSTER_FACT_UNKNOWN
            ? c->default_decision
            : c->phase[phase].decision[muster_level_of(facts.severity_ppm)];
    facts.confidence_ppm = MUSTER_PPM;
    for (const struct muster_phase_rule *r = c->rule; r < c->rule + c->rule_count; r++) {
        const enum truth truth =
            r->phase == phase ? condition_truth(&r->condition, &facts, known) : TRUTH_FALSE;
        if (r->response.ends && truth != TRUTH_FALSE)
            break;
        if (truth == TRUTH_TRUE && r->response.decision > decision &&
            (r->response.action == MUSTER_NAME_NONE ||
             !(c->phase[phase].forbidden & BIT(r->response.action))))
            decision = r->response.decision;
    }
    return decision != MUSTER_DECISION_NO_ACTION;
}

/* Read muster_phase_reason from its phase on. Returns the action that the phase has chosen itself,
 * or MUSTER_NAME_NONE. */
static uint32_t read_decision(const struct muster_rule_watch *x, const struct muster_record *r,
                              struct muster_bytes text, const struct muster_condition_facts *facts)
{
    const struct muster_phase_config *c = &config_for(x, r)->enhanced->phases;
    const uint64_t decision = r->anomaly.decision;
    struct muster_bytes name;
    (void)muster_text_split(&text, ':', &name);
    const uint32_t phase = muster_phase_find(c, name);
    if (phase == MUSTER_NAME_NONE || decision >= MUSTER_DECISION_COUNT)
        return MUSTER_NAME_NONE;
    uint32_t action = c->action_of[decision];
    (void)seek(&text, muster_decision_text(decision));
    if (take(&text, " because confidence")) {
        if (is_answered(c, phase, *facts))
            HIT(MAY_ACT);
        return MUSTER_NAME_NONE;
    }
    const struct muster_phase_rule *rule =
        take(&text, " by rule ") ? take_rule(x, r, phase, &text) : NULL;
    (void)(take(&text, " by severity") || take(&text, " by default"));
    const enum muster_level level = muster_level_of(facts->severity_ppm);
    if (rule && rule->response.action != action)
        action = rule->response.action;
    else if (facts->severity_ppm == MUSTER_FACT_UNKNOWN && decision == c->default_decision)
        HIT(DEFAULT);
    else if (facts->severity_ppm != MUSTER_FACT_UNKNOWN &&
             decision == c->phase[phase].decision[level])
        HIT(CLASS, phase, level);
    if (take(&text, ", not "))
        take_obstacle(x, r, phase, &text);
    if (take(&text, ", no further rules by rule "))
        (void)take_rule(x, r, phase, &text);
    return action;
}

static void on_anomaly(const struct muster_rule_watch *x, const struct muster_record *r,
                       bool is_forwarded)
{
    const struct muster_enhanced_config *e = config_for(x, r)->enhanced;
    struct life *life = &x->member[r->process]->life;
    struct muster_bytes text = r->data, type = take_word(&text);
    type.size -= type.size > 0 && type.at[type.size - 1] == ':';
    const uint64_t subject = is_forwarded ? r->anomaly_forwarded.subject : r->process;
    struct anomaly *a = find_anomaly(life, type, subject);
    struct muster_condition_facts facts = {.severity_ppm = (uint32_t)r->anomaly.severity};
    uint32_t action = MUSTER_NAME_NONE;
    if (!a)
        a = add_anomaly(life, e, type, subject);
    a->recurrence = is_forwarded ? MUSTER_FACT_UNKNOWN : (uint32_t)r->anomaly.recurrence;
    if (e->phases_decide && take(&text, " severity ") && seek(&text, ", confidence ")) {
        (void)take_word(&text);
        struct muster_bytes count = text;
        const uint64_t ppm = take(&count, ", ") ? take_number(&count) : UINT64_MAX;
        facts.recurrence_count = a->recurrence =
            ppm == UINT64_MAX ? MUSTER_FACT_UNKNOWN : (uint32_t)(ppm / MUSTER_PPM);
        if (seek(&text, ", in "))
            action = read_decision(x, r, text, &facts);
    }
    if (action != MUSTER_NAME_NONE)
        a->answers |= BIT(action);
    else if (a->policy < e->policy_count && e->policy[a->policy].count > 0)
        a->due |= BIT(e->policy[a->policy].first);
}

/* ---- steps ---- */

/* Go past the reason of an action, if it names an anomaly, and begin a run for that. */
static bool take_cause(struct life *life, struct muster_bytes *text, uint64_t subject,
                       struct run *ret)
{
    struct muster_bytes rest = *text;
    struct anomaly *a = find_anomaly(life, take_word(&rest), subject);
    const uint64_t severity = take(&rest, " of severity ") ? take_number(&rest) : UINT64_MAX;
    if (!a || (rest.size > 0 && *rest.at != ')'))
        return false;
    *text = rest;
    *ret = (struct run){.anomaly = a,
                        .step = MUSTER_ANY,
                        .facts = {.severity_ppm = (uint32_t)severity,
                                  .recurrence_count = a->recurrence}};
    return true;
}

/* Find the step that has this action, and whose condition is not known to be `excluded`. Returns
 * all that it may be, and sets run->step if that is only one. */
static uint64_t find_step(const struct muster_enhanced_config *e, struct run *run, uint64_t action,
                          enum truth excluded)
{
    const struct anomaly *a = run->anomaly;
    if (a->policy >= e->policy_count)
        return 0;
    const struct muster_chain_policy *p = &e->policy[a->policy];
    const bool may_escalate =
        e->auto_escalate && a->failures > 0 && a->failures >= e->escalation_failure_threshold;
    uint64_t steps = 0;
    for (uint32_t i = p->first; i < p->first + p->count; i++) {
        run->facts.step = i - p->first + 1;
        const bool is_forced = may_escalate && i > p->first && excluded == TRUTH_FALSE;
        const enum truth truth =
            condition_truth(&e->step[i].condition, &run->facts, known_of(&run->facts));
        if (e->step[i].action == action && (is_forced || truth != excluded))
            steps |= BIT(i);
    }
    if (!may_escalate && (steps & (a->due | a->blocked)))
        steps &= a->due | a->blocked;
    if (steps != 0 && (steps & (steps - 1)) == 0) {
        run->step = (uint32_t)__builtin_ctzll(steps);
        run->facts.step = run->step - p->first + 1;
        run->may_be_forced = may_escalate && run->step > p->first;
    }
    return steps;
}

static void hit_step(const struct muster_rule_watch *x, const struct muster_record *r,
                     const struct run *run)
{
    const struct muster_condition *condition =
        &config_for(x, r)->enhanced->step[run->step].condition;
    const uint32_t policy = run->anomaly->policy, known = known_of(&run->facts);
    const enum truth truth = condition_truth(condition, &run->facts, known);
    HIT(POLICY, policy);
    HIT(STEP, policy, run->step);
    if (truth == TRUTH_FALSE)
        HIT(ESCALATION);
    else if (!muster_condition_is_compound(condition) &&
             (truth == TRUTH_TRUE || !run->may_be_forced))
        HIT(STEP_PART, policy, run->step);
}

static struct run *find_run(struct life *life, uint64_t intent)
{
    for (struct run *run = life->run; run < life->run + RUNS; run++)
        if (run->anomaly && run->intent == intent)
            return run;
    return NULL;
}

/* Null if the action is not for an anomaly. */
static struct run *begin_run(const struct muster_rule_watch *x, const struct muster_record *r)
{
    struct life *life = &x->member[r->process]->life;
    const uint64_t action = r->action_started.action;
    struct muster_bytes text = r->data;
    struct run begun, *run = find_run(life, r->action_started.intent);
    if (run || !take_cause(life, &text, r->action_started.subject, &begun))
        return run;
    run = &life->run[life->runs++ % (uint64_t)RUNS];
    if (run->anomaly) /* its end will go unnoticed */
        run->anomaly->failures++;
    *run = begun;
    run->intent = r->action_started.intent;
    if (run->anomaly->answers & BIT(action))
        run->anomaly->answers &= ~BIT(action);
    else
        run->anomaly->due = find_step(config_for(x, r)->enhanced, run, action, TRUTH_FALSE) << 1;
    return run;
}

/* The inverse of muster_history_reason for thresholds; MUSTER_CAUSE_MANUAL for any other. */
static enum muster_cause threshold_in(struct muster_bytes reason)
{
    if (take(&reason, "circuit OPEN for "))
        return MUSTER_CAUSE_CIRCUIT_OPEN;
    if (take(&reason, "accuracy of "))
        return MUSTER_CAUSE_ACCURACY;
    if (muster_text_equal(reason, "system FAILED"))
        return MUSTER_CAUSE_SYSTEM_FAILED;
    if (take_number(&reason) == UINT64_MAX)
        return MUSTER_CAUSE_MANUAL;
    return muster_text_equal(reason, " failed components")      ? MUSTER_CAUSE_FAILED_COMPONENTS
           : muster_text_equal(reason, " retry failures in 1h") ? MUSTER_CAUSE_RETRY_FAILURES
                                                                : MUSTER_CAUSE_MANUAL;
}

static void hit_start(const struct muster_rule_watch *x, const struct start *start)
{
    const struct muster_record *r = &start->record;
    struct run *run = find_run(&x->member[r->process]->life, r->action_started.intent);
    if (!run) {
        HIT(THRESHOLD, start->threshold, (uint32_t)r->action_started.action);
        return;
    }
    run->has_started = true;
    run->values.time = r->time;
    if (run->values.kind != 0)
        hit_parts(x, &run->values);
    if (run->step != MUSTER_ANY)
        hit_step(x, r, run);
}

/* The operands that make a step run count once its action starts, like the step. */
static void on_values(const struct muster_rule_watch *x, const struct muster_record *r)
{
    struct run *run = find_run(&x->member[r->process]->life, r->condition_values.intent);
    if (r->condition_values.intent == 0 || (run && run->has_started))
        hit_parts(x, r);
    else if (run)
        run->values = *r;
}

static void on_started(const struct muster_rule_watch *x, const struct muster_record *r)
{
    const struct muster_recovery_config *c = &config_for(x, r)->recovery;
    const uint64_t action = r->action_started.action;
    struct life *life = &x->member[r->process]->life;
    struct start start = {*r, threshold_in(r->data)};
    start.record.data = (struct muster_bytes){NULL, 0};
    (void)begin_run(x, r);
    if (action < c->action_count && c->action[action].runs_on == MUSTER_RUNS_ON_SUBJECT &&
        r->action_started.subject != r->process)
        life->delegated[life->delegations++ % (uint64_t)RUNS] = start;
    else
        hit_start(x, &start);
}

static void on_accepted(const struct muster_rule_watch *x, const struct muster_record *r)
{
    for (uint32_t i = 0; i < MUSTER_PROCESSES_MAX; i++)
        for (uint32_t k = 0; x->member[i] && k < RUNS; k++) {
            struct start *start = &x->member[i]->life.delegated[k];
            if (start->record.action_started.intent != r->delegation_accepted.intent)
                continue;
            start->record.time = r->time;
            hit_start(x, start);
            *start = (struct start){0};
        }
}

static void on_skipped(const struct muster_rule_watch *x, const struct muster_record *r)
{
    const struct muster_enhanced_config *e = config_for(x, r)->enhanced;
    struct life *life = &x->member[r->process]->life;
    const uint32_t action = (uint32_t)r->action_skipped.action;
    const uint64_t result = r->action_skipped.result;
    struct muster_bytes text = r->data;
    struct run run;
    if (result == MUSTER_RESULT_SKIPPED_COOLDOWN)
        HIT(COOLDOWN, 0, action);
    if (result == MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION) {
        HIT(FORBIDDEN, life->phase, action);
        HIT(RESTRICTED, life->phase, action);
    }
    if (!seek(&text, " (") || !take_cause(life, &text, r->action_skipped.subject, &run))
        return;
    if (muster_text_equal(text, "): cleared by a severity of at least the policy's threshold")) {
        HIT(SEVERITY, run.anomaly->policy);
    } else if (muster_text_equal(text, "): cleared by its condition")) {
        run.anomaly->due = find_step(e, &run, action, TRUTH_TRUE) << 1;
        HIT(STEP_FALSE, run.anomaly->policy, run.step);
    } else { /* the chain waits for the step, or goes on and may come back to it */
        const uint64_t steps = find_step(e, &run, action, TRUTH_FALSE);
        run.anomaly->due |= muster_check_is_obstacle(result) ? steps : steps << 1;
        run.anomaly->blocked |= muster_check_is_obstacle(result) ? 0 : steps;
    }
}

static void on_ended(struct life *life, const struct muster_record *r)
{
    struct run *run = find_run(life, r->action_ended.intent);
    if (!run)
        return;
    run->anomaly->failures += r->action_ended.result != MUSTER_RESULT_SUCCESS;
    run->anomaly = NULL;
}

/* ---- phases ---- */

/* A member that catches up with its disk or with another member may skip phases. */
static void on_phase(const struct muster_rule_watch *x, const struct muster_record *r)
{
    struct watched_member *m = x->member[r->process];
    const uint32_t to = (uint32_t)r->phase.phase, from = (uint32_t)r->phase.from;
    bool is_first = !m->reads_disk && from == m->last_phase && !muster_check_contains(r->data, " ");
    for (uint32_t i = 0; i < MUSTER_PROCESSES_MAX; i++)
        is_first &= !x->member[i] || x->member[i]->last_phase != to;
    HIT(PHASE, to);
    if (from != to && (is_first || m->is_told_phase))
        HIT(TRANSITION, from, to);
    m->life.phase = m->last_phase = to;
}

static void on_start(const struct muster_rule_watch *x, const struct muster_record *r)
{
    const struct muster_enhanced_config *e = config_for(x, r)->enhanced;
    struct watched_member *m = x->member[r->process];
    memset(&m->life, 0, sizeof m->life);
    m->life.phase = e ? e->phases.initial : MUSTER_ANY;
    if (m->last_phase != MUSTER_ANY)
        return;
    m->last_phase = m->life.phase;
    HIT(PHASE, m->life.phase);
}

/* ---- members ---- */

static struct watched_member *follow_member(struct muster_rule_watch *x,
                                            const struct muster_record *r)
{
    const struct muster_scenario *s = x->rules->scenario;
    struct watched_member *m = x->member[r->process];
    if (!m) {
        m = x->member[r->process] = muster_memory_take(&x->memory, sizeof *m);
        m->config = muster_initial_config(s, r->process);
        m->last_phase = m->life.phase = MUSTER_ANY;
    }
    const bool is_command = r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_COMMAND;
    if (r->kind == MUSTER_EVENT_RESTART && r->data.size == 0) {
        m->config = 0;
    } else if (r->kind == MUSTER_EVENT_RESTART ||
               (is_command && r->in_command.verb == MUSTER_VERB_RELOAD)) {
        const uint32_t named = config_named(s, r->data);
        m->config = named == MUSTER_ANY ? m->config : named;
    }
    if (r->kind < MUSTER_EVENT_EFFECT) {
        m->is_told_phase = is_command && r->in_command.verb == MUSTER_VERB_PHASE;
        m->reads_disk = r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_DISK;
    }
    return m;
}

void muster_rule_watch_record(struct muster_rule_watch *x, const struct muster_record *r)
{
    /* A duplicate node has another index than the member that its notes name. */
    if (r->process >= x->rules->scenario->members)
        return;
    struct watched_member *m = follow_member(x, r);
    switch (r->kind - MUSTER_EVENT_NOTE) {
    case MUSTER_NOTE_STARTED:
        on_start(x, r);
        break;
    case MUSTER_NOTE_ANOMALY:
    case MUSTER_NOTE_ANOMALY_FORWARDED:
        if (config_for(x, r)->enhanced)
            on_anomaly(x, r, r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_ANOMALY);
        break;
    case MUSTER_NOTE_ACTION_PREPARED:
        (void)begin_run(x, r);
        break;
    case MUSTER_NOTE_ACTION_STARTED:
        on_started(x, r);
        break;
    case MUSTER_NOTE_DELEGATION_ACCEPTED:
        on_accepted(x, r);
        break;
    case MUSTER_NOTE_ACTION_SKIPPED:
        on_skipped(x, r);
        break;
    case MUSTER_NOTE_ACTION_ENDED:
        on_ended(&m->life, r);
        break;
    case MUSTER_NOTE_CONDITION_VALUES:
        on_values(x, r);
        break;
    case MUSTER_NOTE_PHASE:
        on_phase(x, r);
        break;
    default:
        break;
    }
}
