/* SPDX-License-Identifier: Apache-2.0 */
/* See rule_situations.h. */
#include "sim/musterd/coverage/rule_situations.h"

#include "core/recovery/policy.h"
#include "sim/musterd/check/orders.h"
#include "core/recovery/action_names.h"
#include "sim/musterd/coverage/condition_parts.h"

#define COMBINATIONS_MAX 2000000
#define HUNDREDTH        (MUSTER_PPM / 100)
#define ONE              ((uint64_t)MUSTER_PPM)
#define BIT(i)           (UINT64_C(1) << (i))

/* The first changes fastest, so the ones that make a longer scenario come last. */
enum dimension { SEVERITY, CONFIDENCE, RECURRENCE, PHASE, OTHERS, ACTIVE, DURATION, FAILED, TYPE,
                 DIMENSIONS };

/* How close a situation comes. The closest of all gives the reason. */
enum progress { CONDITION, HIDDEN, BELOW_THRESHOLD, OTHER_DECISION, FORBIDDEN, REACHED };

/* Whether a step is to run although its condition is false, after failures of earlier ones. */
enum forcing { UNFORCED, AT_ONCE, IN_SEVERAL_ROUNDS };

static const struct muster_dead_rule WHY_ALWAYS_TRUE = {
    "it is true for every report", "remove it, or make it stricter"};
static const struct muster_dead_rule WHY_NEVER_TRUE = {
    "no report makes the condition true", "correct the condition, or remove it"};
static const struct muster_dead_rule WHY_HIDDEN = {
    "the other operands always decide without it", "remove this operand, or correct the others"};
static const struct muster_dead_rule WHY_BELOW_THRESHOLD = {
    "that needs a severity below the policy's severity_threshold",
    "compare with a higher severity, or lower severity_threshold"};
static const struct muster_dead_rule WHY_NOT_LEFT = {
    "no phase leaves such an anomaly to its policy",
    "answer its severity with CONTROLLED_ACTION in some phase"};
static const struct muster_dead_rule WHY_OVERRULED = {
    "another rule or severity class always decides instead",
    "remove the rule, move it up, or give it a stronger response"};
static const struct muster_dead_rule WHY_FORBIDDEN = {
    "the action is forbidden in every phase that calls for it",
    "allow the action in such a phase, or name another one"};
static const struct muster_dead_rule WHY_UNREACHABLE = {
    "no transitions lead from initial_phase to this phase",
    "add a transition to the phase, or remove it"};
static const struct muster_dead_rule WHY_SAME_PHASE = {
    "a member refuses to enter the phase that it is in", "remove the transition"};
static const struct muster_dead_rule WHY_HAS_POLICY = {
    "the config's `policy` decides instead of the thresholds", "remove the threshold"};
static const struct muster_dead_rule WHY_DISABLED = {
    "the action is disabled", "enable the action, or remove the rule"};
static const struct muster_dead_rule WHY_DRY_RUN = {
    "dry_run_mode is on", "run a scenario with `dry_run_mode: false` beside its `include`"};

struct search {
    const struct muster_config *config;
    const struct muster_enhanced_config *enhanced; /* null: the basic orchestrator */
    struct muster_rule_id rule;
    const struct muster_condition *condition; /* of the rule; null: it has none */
    struct condition_part part;               /* of that, if the rule is one */
    enum forcing forcing;
    uint32_t before[MUSTER_PHASES_MAX]; /* on a shortest path; MUSTER_ANY: there is none */
    struct fact_values values[DIMENSIONS];
};

static bool is_step(enum muster_rule_kind kind)
{
    return kind >= MUSTER_RULE_STEP && kind <= MUSTER_RULE_STEP_FALSE;
}

static bool is_of_policy(enum muster_rule_kind kind)
{
    return kind <= MUSTER_RULE_STEP_FALSE;
}

static bool is_of_phase(enum muster_rule_kind kind)
{
    return kind >= MUSTER_RULE_PHASE && kind <= MUSTER_RULE_RESTRICTED;
}

static bool needs_anomaly(enum muster_rule_kind kind)
{
    return is_of_policy(kind) || (kind >= MUSTER_RULE_CLASS && kind <= MUSTER_RULE_PHASE_PART) ||
           (kind >= MUSTER_RULE_DEFAULT && kind <= MUSTER_RULE_MAY_ESCALATE);
}

static bool is_part(enum muster_rule_kind kind)
{
    return kind == MUSTER_RULE_STEP_PART || kind == MUSTER_RULE_PHASE_PART;
}

static bool runs_step(const struct search *x)
{
    return x->rule.kind == MUSTER_RULE_STEP ||
           (x->rule.kind == MUSTER_RULE_STEP_PART && x->part.result);
}

/* ---- the values to try ---- */

static void add(struct search *x, enum dimension d, uint64_t value)
{
    fact_values_add(&x->values[d], value, 0, 0, UINT64_MAX);
}

static bool is_forbidden(const struct search *x, uint32_t phase, uint32_t action)
{
    const struct muster_enhanced_config *e = x->enhanced;
    return e && ((e->restricted[phase] | e->phases.phase[phase].forbidden) >> action & 1);
}

/* Whether enter_safe_mode leads from one phase to the other. It needs no transition. */
static bool action_leads(const struct search *x, uint32_t from, uint32_t to)
{
    const struct muster_recovery_config *c = &x->config->recovery;
    const uint32_t action = muster_action_find(c, muster_text_bytes("enter_safe_mode"));
    return strcmp(x->enhanced->phases.phase[to].name, "SAFE_MODE") == 0 && c->enabled &&
           action < c->action_count && c->action[action].enabled && !x->enhanced->dry_run &&
           !is_forbidden(x, from, action);
}

static void add_phases(struct search *x)
{
    const struct muster_phase_config *c = &x->enhanced->phases;
    const struct fact_values *found = &x->values[PHASE];
    memset(x->before, UINT8_MAX, sizeof x->before);
    x->before[c->initial] = c->initial;
    add(x, PHASE, c->initial);
    for (uint32_t i = 0; i < found->count; i++)
        for (uint32_t to = 0; to < c->phase_count; to++) {
            const uint32_t from = (uint32_t)found->at[i];
            if (x->before[to] != MUSTER_ANY ||
                !(muster_phase_may_follow(c, from, to) || action_leads(x, from, to)))
                continue;
            x->before[to] = from;
            add(x, PHASE, to);
        }
}

static void add_subsets(struct search *x, enum dimension d, uint64_t bits)
{
    uint64_t some = 0;
    do {
        add(x, d, some);
        some = (some - bits) & bits;
    } while (some != 0 && !x->values[d].is_incomplete);
}

static void add_numbers(struct search *x, const struct muster_condition *c, uint64_t distance)
{
    fact_values_of(&x->values[SEVERITY], c, MUSTER_VARIABLE_SEVERITY, distance, 0, ONE);
    fact_values_of(&x->values[CONFIDENCE], c, MUSTER_VARIABLE_CONFIDENCE, distance, 0, ONE);
    fact_values_of(&x->values[RECURRENCE], c, MUSTER_VARIABLE_RECURRENCE, ONE, ONE, ONE * ONE);
    fact_values_of(&x->values[DURATION], c, MUSTER_VARIABLE_DURATION, ONE, 0, 86400 * ONE);
    fact_values_of(&x->values[OTHERS], c, MUSTER_VARIABLE_SIMULTANEOUS, ONE, ONE,
                   MUSTER_ANOMALIES_MAX * ONE);
}

static void add_facts(struct search *x)
{
    const struct muster_phase_config *c = &x->enhanced->phases;
    const struct muster_condition own = x->condition ? *x->condition : (struct muster_condition){0};
    uint64_t active = condition_operands(&own, MUSTER_CONDITION_ACTIVE);
    uint64_t failed = condition_operands(&own, MUSTER_CONDITION_FAILED);
    struct fact_values steps = {0};
    /* Round numbers come first; the second pass finds the narrowest ranges. */
    for (uint64_t distance = HUNDREDTH; distance > 0; distance /= HUNDREDTH) {
        add_numbers(x, &own, distance);
        if (is_of_policy(x->rule.kind))
            fact_values_add(&x->values[SEVERITY],
                            x->enhanced->policy[x->rule.owner].severity_threshold_ppm, distance, 0,
                            ONE);
        for (uint64_t tenths = 1; tenths <= 11; tenths++) /* with the bounds of the classes */
            add(x, SEVERITY, tenths % 11 * ONE / 10);
        fact_values_add(&x->values[CONFIDENCE], c->min_confidence_for_action_ppm, distance, 0, ONE);
        fact_values_add(&x->values[CONFIDENCE], c->min_confidence_for_escalation_ppm, 0, 0, ONE);
        for (const struct muster_phase_rule *r = c->rule; r < c->rule + c->rule_count; r++) {
            if (is_of_phase(x->rule.kind) && r->phase != x->rule.owner)
                continue;
            add_numbers(x, &r->condition, distance);
            fact_values_of(&steps, &r->condition, MUSTER_VARIABLE_STEP, ONE, 0, ONE * ONE);
            active |= condition_operands(&r->condition, MUSTER_CONDITION_ACTIVE);
            failed |= condition_operands(&r->condition, MUSTER_CONDITION_FAILED);
        }
    }
    add(x, SEVERITY, MUSTER_FACT_UNKNOWN);
    add(x, CONFIDENCE, MUSTER_FACT_UNKNOWN);
    add_subsets(x, ACTIVE, active);
    add_subsets(x, FAILED, failed);
    x->values[TYPE].is_incomplete = steps.count > 0; /* a report may come at any step */
    for (uint32_t i = 0; i < x->enhanced->types.count && !is_of_policy(x->rule.kind); i++)
        if (active >> i & 1)
            add(x, TYPE, i);
}

static void find_values(struct search *x)
{
    add(x, CONFIDENCE, ONE);
    add(x, RECURRENCE, ONE);
    add(x, OTHERS, ONE);
    add(x, DURATION, 0);
    add(x, TYPE, MUSTER_NAME_NONE);
    if (x->enhanced)
        add_phases(x);
    if (is_of_phase(x->rule.kind))
        x->values[PHASE] = (struct fact_values){{x->rule.owner}, 1};
    if (needs_anomaly(x->rule.kind))
        add_facts(x);
    for (enum dimension d = 0; d < DIMENSIONS; d++)
        if (x->values[d].count == 0)
            add(x, d, 0);
}

/* ---- one situation ---- */

static enum progress judge_condition(const struct search *x, const struct muster_condition_facts *f)
{
    const enum muster_rule_kind kind = x->rule.kind;
    if (!is_part(kind))
        return !x->condition || muster_condition_holds(x->condition, f) !=
                                    (kind == MUSTER_RULE_STEP_FALSE || x->forcing)
                   ? REACHED
                   : CONDITION;
    const uint64_t values = muster_condition_values(x->condition, f);
    if ((values >> x->part.last & 1) != x->part.value)
        return CONDITION;
    return condition_part_decides(x->condition, x->part, values) ? REACHED : HIDDEN;
}

/* Whether enough steps before the rule's own run, so that their failures can force it. */
static bool has_earlier_steps(const struct search *x, struct muster_condition_facts facts)
{
    const uint32_t first = x->enhanced->policy[x->rule.owner].first;
    uint32_t count = 0;
    for (facts.step = 1; first + facts.step <= x->rule.item; facts.step++)
        count +=
            muster_condition_holds(&x->enhanced->step[first + facts.step - 1].condition, &facts);
    return count >= (x->forcing == AT_ONCE ? x->enhanced->escalation_failure_threshold : 1);
}

static enum progress judge_policy(const struct search *x, uint32_t phase,
                                  struct muster_condition_facts facts)
{
    const struct muster_enhanced_config *e = x->enhanced;
    const struct muster_chain_policy *p = &e->policy[x->rule.owner];
    struct muster_phase_decision d = {.decision = MUSTER_DECISION_CONTROLLED_ACTION,
                                      .action = MUSTER_NAME_NONE};
    if (e->phases_decide)
        muster_phase_decide(&e->phases, phase, &facts, &d);
    facts.step = x->rule.item - p->first + 1;
    const enum progress progress = judge_condition(x, &facts);
    if (progress != REACHED || (x->forcing && !has_earlier_steps(x, facts)))
        return progress == REACHED ? CONDITION : progress;
    const bool starts = facts.severity_ppm != MUSTER_FACT_UNKNOWN &&
                        facts.severity_ppm >= p->severity_threshold_ppm;
    if (starts == (x->rule.kind == MUSTER_RULE_SEVERITY))
        return BELOW_THRESHOLD;
    if (d.decision != MUSTER_DECISION_CONTROLLED_ACTION || d.action != MUSTER_NAME_NONE)
        return OTHER_DECISION;
    const bool runs = runs_step(x);
    return runs && is_forbidden(x, phase, e->step[x->rule.item].action) ? FORBIDDEN : REACHED;
}

/* Whether the phase would answer the anomaly at all if it were certain. */
static bool is_answered(const struct muster_phase_config *c, uint32_t phase,
                        struct muster_condition_facts facts)
{
    struct muster_phase_decision d;
    facts.confidence_ppm = MUSTER_PPM;
    muster_phase_decide(c, phase, &facts, &d);
    return d.decision != MUSTER_DECISION_NO_ACTION;
}

static enum progress judge_decision(const struct search *x, uint32_t phase,
                                    const struct muster_condition_facts *f)
{
    const struct muster_phase_config *c = &x->enhanced->phases;
    const enum muster_rule_kind kind = x->rule.kind;
    const enum progress progress = judge_condition(x, f);
    struct muster_phase_decision d;
    if (progress != REACHED)
        return progress;
    muster_phase_decide(c, phase, f, &d);
    const bool is_plain =
        d.cause != MUSTER_PHASE_BY_CONFIDENCE && d.action == c->action_of[d.decision];
    bool decides = d.rule == x->rule.item || d.end_rule == x->rule.item;
    if (kind == MUSTER_RULE_PHASE_PART && !x->part.result) /* the rule need only be asked */
        decides = d.cause != MUSTER_PHASE_BY_CONFIDENCE && d.end_rule > x->rule.item;
    else if (kind == MUSTER_RULE_CLASS)
        decides = is_plain && f->severity_ppm != MUSTER_FACT_UNKNOWN &&
                  muster_level_of(f->severity_ppm) == x->rule.item &&
                  d.decision == c->phase[phase].decision[x->rule.item];
    else if (kind == MUSTER_RULE_DEFAULT)
        decides = is_plain && f->severity_ppm == MUSTER_FACT_UNKNOWN &&
                  d.decision == c->default_decision;
    else if (kind == MUSTER_RULE_MAY_ACT)
        decides = d.cause == MUSTER_PHASE_BY_CONFIDENCE && is_answered(c, phase, *f);
    else if (kind == MUSTER_RULE_MAY_ESCALATE)
        decides = d.obstacle == MUSTER_PHASE_LOW_CONFIDENCE;
    if (decides)
        return REACHED;
    const bool is_barred = x->condition && !c->rule[x->rule.item].response.ends &&
                           (c->phase[phase].forbidden & BIT(c->rule[x->rule.item].response.action));
    return is_barred ? FORBIDDEN : OTHER_DECISION;
}

static const char *type_of(const struct search *x, uint64_t value)
{
    if (is_of_policy(x->rule.kind))
        return x->enhanced->policy[x->rule.owner].type;
    return value == MUSTER_NAME_NONE ? MUSTER_ANOMALY_UNKNOWN : x->enhanced->types.name[value];
}

static enum progress judge(const struct search *x, const uint64_t value[DIMENSIONS],
                           struct muster_rule_situation *s)
{
    const enum muster_rule_kind kind = x->rule.kind;
    const uint32_t phase = (uint32_t)value[PHASE];
    if (kind == MUSTER_RULE_THRESHOLD || kind == MUSTER_RULE_COOLDOWN)
        return is_forbidden(x, phase, x->rule.item) ? FORBIDDEN : REACHED;
    if (!needs_anomaly(kind))
        return REACHED;
    s->type = type_of(x, value[TYPE]);
    const uint32_t type = muster_anomaly_type_find(&x->enhanced->types, muster_text_bytes(s->type));
    const uint64_t own = type == MUSTER_NAME_NONE ? 0 : BIT(type), others = value[ACTIVE] & ~own;
    const uint64_t least = 1 + (uint64_t)__builtin_popcountll(others);
    s->facts = (struct muster_condition_facts){
        .duration = value[DURATION] * MUSTER_MICROSECOND,
        .failed = value[FAILED],
        .active = others,
        .severity_ppm = (uint32_t)value[SEVERITY],
        .confidence_ppm = (uint32_t)value[CONFIDENCE],
        .recurrence_count = (uint32_t)(value[RECURRENCE] / ONE),
        .simultaneous_faults = (uint32_t)muster_time_max(least, value[OTHERS] / ONE)};
    struct muster_condition_facts facts = s->facts;
    facts.active |= own;
    return is_of_policy(kind) ? judge_policy(x, phase, facts) : judge_decision(x, phase, &facts);
}

static void set_path(const struct search *x, uint32_t phase, struct muster_rule_situation *s)
{
    for (; x->enhanced && x->before[phase] != phase; phase = x->before[phase]) {
        memmove(s->path + 1, s->path, s->path_length++ * sizeof *s->path);
        s->path[0] = phase;
    }
    if (x->rule.kind == MUSTER_RULE_TRANSITION)
        s->path[s->path_length++] = x->rule.item;
}

/* ---- all situations ---- */

static const struct muster_dead_rule *explain(const struct search *x, enum progress closest)
{
    switch (closest) {
    case CONDITION:
        return x->rule.kind == MUSTER_RULE_STEP_FALSE || (is_part(x->rule.kind) && !x->part.value)
                   ? &WHY_ALWAYS_TRUE
                   : &WHY_NEVER_TRUE;
    case HIDDEN:
        return &WHY_HIDDEN;
    case BELOW_THRESHOLD:
        return &WHY_BELOW_THRESHOLD;
    case OTHER_DECISION:
        return is_of_policy(x->rule.kind) ? &WHY_NOT_LEFT : &WHY_OVERRULED;
    case FORBIDDEN:
        return &WHY_FORBIDDEN;
    case REACHED:
        break;
    }
    return NULL;
}

/* Why the rule cannot take effect in any situation; null if it may. */
static const struct muster_dead_rule *find_obstacle(const struct search *x)
{
    const enum muster_rule_kind kind = x->rule.kind;
    const struct muster_recovery_config *c = &x->config->recovery;
    const bool is_started = runs_step(x);
    if (is_of_phase(kind) && x->before[x->rule.owner] == MUSTER_ANY)
        return &WHY_UNREACHABLE;
    if (kind == MUSTER_RULE_TRANSITION && x->rule.owner == x->rule.item)
        return &WHY_SAME_PHASE;
    if (kind == MUSTER_RULE_THRESHOLD && muster_deciding_policy(x->config))
        return &WHY_HAS_POLICY;
    if (!is_started && kind != MUSTER_RULE_FORBIDDEN && kind != MUSTER_RULE_RESTRICTED &&
        kind != MUSTER_RULE_THRESHOLD && kind != MUSTER_RULE_COOLDOWN)
        return NULL;
    const uint32_t action = is_started ? x->enhanced->step[x->rule.item].action : x->rule.item;
    if (!c->enabled || !c->action[action].enabled)
        return &WHY_DISABLED;
    const bool is_dry = x->enhanced && x->enhanced->dry_run;
    return is_dry && (is_started || !is_of_phase(kind)) ? &WHY_DRY_RUN : NULL;
}

/* *skip is reduced by the situations that were passed over. */
static bool enumerate(const struct search *x, uint32_t *skip, struct muster_rule_situation *ret,
                      const struct muster_dead_rule **ret_why)
{
    enum progress closest = CONDITION;
    for (uint64_t number = 0; number < COMBINATIONS_MAX; number++) {
        uint64_t value[DIMENSIONS], rest = number;
        bool is_incomplete = false;
        for (enum dimension d = 0; d < DIMENSIONS; rest /= x->values[d++].count) {
            value[d] = x->values[d].at[rest % x->values[d].count];
            is_incomplete |= x->values[d].is_incomplete;
        }
        if (rest > 0) {
            *ret_why = is_incomplete ? NULL : explain(x, closest);
            break;
        }
        const enum progress progress = judge(x, value, ret);
        closest = progress > closest ? progress : closest;
        if (progress == REACHED && (*skip)-- == 0) {
            set_path(x, (uint32_t)value[PHASE], ret);
            return true;
        }
    }
    return false;
}

static bool search(const struct muster_config *c, struct muster_rule_id rule, enum forcing forcing,
                   uint32_t *skip, struct muster_rule_situation *ret,
                   const struct muster_dead_rule **ret_why)
{
    struct search x = {c, c->enhanced, rule, .forcing = forcing};
    if (is_step(rule.kind))
        x.condition = &c->enhanced->step[rule.item].condition;
    else if (rule.kind == MUSTER_RULE_PHASE_RULE || rule.kind == MUSTER_RULE_PHASE_PART)
        x.condition = &c->enhanced->phases.rule[rule.item].condition;
    if (is_part(rule.kind)) {
        struct condition_parts parts;
        condition_split(x.condition, &parts);
        x.part = parts.at[rule.part];
    }
    find_values(&x);
    *ret = (struct muster_rule_situation){0};
    *ret_why = find_obstacle(&x);
    if (*ret_why || !enumerate(&x, skip, ret, ret_why))
        return false;
    const uint32_t first = forcing ? c->enhanced->policy[rule.owner].first : rule.item;
    for (uint32_t i = first; i < rule.item; i++)
        ret->facts.failed |= BIT(c->enhanced->step[i].action);
    return true;
}

/* A policy runs if any of its steps does, and failures can force any step but the first. */
static bool search_steps(const struct muster_config *c, struct muster_rule_id rule, uint32_t skip,
                         struct muster_rule_situation *ret,
                         const struct muster_dead_rule **ret_why)
{
    const struct muster_enhanced_config *e = c->enhanced;
    const uint32_t skipped = skip;
    bool is_explained = rule.kind != MUSTER_RULE_ESCALATION;
    const enum forcing last = e->auto_escalate ? IN_SEVERAL_ROUNDS : UNFORCED;
    for (enum forcing forcing = is_explained ? UNFORCED : AT_ONCE; forcing <= last; forcing++) {
        for (uint32_t i = 0, policy = 0; i < e->step_count; i++) {
            const struct muster_dead_rule *why;
            while (i >= e->policy[policy].first + e->policy[policy].count)
                policy++;
            if ((rule.kind == MUSTER_RULE_STEP && i != rule.item) ||
                (rule.kind == MUSTER_RULE_POLICY && policy != rule.owner) ||
                (forcing && i == e->policy[policy].first))
                continue;
            const struct muster_rule_id step = {MUSTER_RULE_STEP, policy, i};
            if (search(c, step, forcing, &skip, ret, &why))
                return true;
            is_explained &= why != NULL;
            *ret_why = *ret_why ? *ret_why : why;
        }
    }
    if (!is_explained || skip != skipped)
        *ret_why = NULL;
    return false;
}

bool muster_rule_situation(const struct muster_config *c, struct muster_rule_id rule, uint32_t skip,
                           struct muster_rule_situation *ret,
                           const struct muster_dead_rule **ret_why)
{
    *ret_why = NULL;
    if (rule.kind == MUSTER_RULE_POLICY || rule.kind == MUSTER_RULE_STEP ||
        rule.kind == MUSTER_RULE_ESCALATION)
        return search_steps(c, rule, skip, ret, ret_why);
    return search(c, rule, UNFORCED, &skip, ret, ret_why);
}
