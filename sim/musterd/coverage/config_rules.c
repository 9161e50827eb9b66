/* SPDX-License-Identifier: Apache-2.0 */
/* See config_rules.h. */
#include "sim/musterd/coverage/config_rules.h"

#include "config/node/include.h"
#include "config/node/old_keys.h"
#include "config/yaml/memory_format.h"
#include "core/recovery/action_names.h"
#include "sim/document/document_parts.h"
#include "sim/musterd/coverage/condition_parts.h"
#include "sim/musterd/musterd.h"

#define ID(...)   ((struct muster_rule_id){MUSTER_RULE_##__VA_ARGS__})
#define NAME(...) muster_tool_format(x->memory, __VA_ARGS__)
#define EACH(list)                                                                                 \
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next)

struct listing {
    struct muster_config_rules rules;
    uint32_t capacity;
    struct muster_memory *memory;
    uint32_t config; /* the one that is being listed, like the next three */
    const struct muster_doc *root;
    const struct muster_recovery_config *recovery;
    const struct muster_enhanced_config *enhanced;
};

const char *muster_rule_absence(enum muster_rule_kind kind)
{
    switch (kind) {
    case MUSTER_RULE_POLICY:
    case MUSTER_RULE_STEP:
        return "never ran";
    case MUSTER_RULE_SEVERITY:
    case MUSTER_RULE_MAY_ACT:
    case MUSTER_RULE_MAY_ESCALATE:
        return "never held an anomaly back";
    case MUSTER_RULE_STEP_FALSE:
        return "never false";
    case MUSTER_RULE_PHASE:
        return "never entered";
    case MUSTER_RULE_TRANSITION:
        return "never taken";
    case MUSTER_RULE_STEP_PART:
    case MUSTER_RULE_CLASS:
    case MUSTER_RULE_PHASE_RULE:
    case MUSTER_RULE_PHASE_PART:
    case MUSTER_RULE_DEFAULT:
        return "never decided";
    case MUSTER_RULE_FORBIDDEN:
    case MUSTER_RULE_RESTRICTED:
    case MUSTER_RULE_COOLDOWN:
        return "never blocked the action";
    case MUSTER_RULE_ESCALATION:
    case MUSTER_RULE_THRESHOLD:
        break;
    }
    return "never started an action";
}

/* Add a rule in the line of a node, unless the user has not written that. Returns its index. */
static uint32_t add(struct listing *x, const struct muster_doc *node, struct muster_rule_id id,
                    uint32_t parent, const char *name)
{
    struct muster_config_rules *r = &x->rules;
    if (!node || muster_doc_is_null(node))
        return MUSTER_ANY;
    if (r->count == x->capacity) {
        x->capacity = 2 * x->capacity + 64;
        void *room = muster_memory_take(x->memory, x->capacity * sizeof *r->at);
        r->at = r->count > 0 ? memcpy(room, r->at, r->count * sizeof *r->at) : room;
    }
    r->at[r->count] = (struct muster_config_rule){id, x->config, parent,
                                                  node->key ? node->key_mark : node->mark, name};
    return r->count++;
}

static const struct muster_doc *find(const struct listing *x, const char *section, const char *key)
{
    return muster_doc_get(muster_doc_get(x->root, section), key);
}

/* ---- conditions ---- */

static const char *text_of(const struct listing *x, const struct muster_condition *c)
{
    const char *actions[MUSTER_ACTIONS_MAX];
    char room[2 * MUSTER_CONDITION_TEXT_MAX];
    struct muster_anomaly_types types = x->enhanced->types;
    struct muster_text t = muster_text_in(room, sizeof room);
    for (uint32_t i = 0; i < x->recovery->action_count; i++)
        actions[i] = x->recovery->action[i].name;
    const struct muster_condition_names names = {{actions, x->recovery->action_count}, &types};
    muster_condition_write(c, &names, &t);
    return NAME("%s", room);
}

/* Add a rule for each part of a condition. Its name says what the part does: the owner acts "if"
 * it is true, "needs" it, and so on. A phase's rule itself stands for its whole condition. */
static void add_parts(struct listing *x, const struct muster_doc *node, struct muster_rule_id id,
                      const struct muster_condition *c, uint32_t parent, const char *owner)
{
    static const char *const words[2][2] = {{"needs", "without"}, {"unless", "if"}};
    const char *names[CONDITION_PARTS_MAX];
    struct condition_parts parts;
    condition_split(c, &parts);
    for (id.part = 0; id.part < parts.count; id.part++) {
        const struct condition_part part = parts.at[id.part];
        const struct muster_condition operand = muster_condition_operand(c, part.last);
        const char *name = names[id.part] =
            NAME("%s %s %s", owner, words[part.value][part.result], text_of(x, &operand));
        unsigned place = 1;
        for (uint32_t i = 0; i < id.part; i++)
            place += strcmp(names[i], name) == 0;
        const bool is_operand = part.last + 1 < c->step_count;
        if (!is_operand && id.kind == MUSTER_RULE_PHASE_PART)
            continue;
        const uint32_t self =
            add(x, node, id, parent, place > 1 ? NAME("%s (place %u)", name, place) : name);
        if (self != MUSTER_ANY)
            x->rules.at[self].is_operand = is_operand;
    }
}

/* Whether every severity that starts the chain makes the condition true. */
static bool is_implied(const struct muster_condition *c, uint32_t threshold_ppm)
{
    struct fact_values severities = {0};
    fact_values_of(&severities, c, MUSTER_VARIABLE_SEVERITY, 1, threshold_ppm, MUSTER_PPM);
    fact_values_add(&severities, threshold_ppm, 0, 0, MUSTER_PPM);
    for (uint32_t ppm = 0; ppm <= MUSTER_PPM; ppm += MUSTER_PPM / 10) /* the classes' bounds */
        fact_values_add(&severities, ppm, 0, threshold_ppm, MUSTER_PPM);
    for (uint32_t i = 0; i < severities.count; i++) {
        const struct muster_condition_facts facts = {.severity_ppm = (uint32_t)severities.at[i]};
        if (condition_truth(c, &facts, VARIABLE(SEVERITY)) != TRUTH_TRUE)
            return false;
    }
    return true;
}

/* ---- policies ---- */

static void add_step(struct listing *x, const struct muster_doc *node, uint32_t policy,
                     uint32_t index, uint32_t parent)
{
    const struct muster_chain_policy *p = &x->enhanced->policy[policy];
    const struct muster_policy_step *step = &x->enhanced->step[index];
    const struct muster_doc *condition = muster_doc_get(node, "condition");
    const char *name = NAME("%s step %u", p->type, (unsigned)(index - p->first + 1));
    const uint32_t self = add(x, node, ID(STEP, policy, index), parent,
                              NAME("%s (%s)", name, x->recovery->action[step->action].name));
    add_parts(x, condition, ID(STEP_PART, policy, index), &step->condition, self, name);
    if (!is_implied(&step->condition, p->severity_threshold_ppm))
        add(x, condition, ID(STEP_FALSE, policy, index), parent, NAME("%s condition", name));
}

static void add_policies(struct listing *x)
{
    const struct muster_enhanced_config *e = x->enhanced;
    bool has_chain = false;
    for (uint32_t i = 0; i < e->policy_count; i++) {
        const struct muster_chain_policy *p = &e->policy[i];
        const struct muster_doc *node = find(x, "recovery_policies", p->type);
        const uint32_t self = add(x, node, ID(POLICY, i), MUSTER_ANY, NAME("policy %s", p->type));
        uint32_t step = p->first;
        add(x, muster_doc_get(node, "severity_threshold"), ID(SEVERITY, i), self,
            NAME("%s severity_threshold", p->type));
        EACH (muster_doc_get(node, "escalation_chain"))
            add_step(x, one, i, step++, self);
        has_chain |= p->count > 1;
    }
    if (has_chain && e->auto_escalate)
        add(x, find(x, "advanced", "escalation_failure_threshold"), ID(ESCALATION), MUSTER_ANY,
            "escalation_failure_threshold");
}

/* ---- phases ---- */

static void add_phase_rules(struct listing *x, const struct muster_doc *list, uint32_t phase,
                            uint32_t parent)
{
    const struct muster_phase_config *c = &x->enhanced->phases;
    for (uint32_t i = 0, number = 0; i < c->rule_count; i++) {
        if (c->rule[i].phase != phase)
            continue;
        const struct muster_doc *node = muster_doc_child(list, number++);
        const char *name = NAME("%s rule %u", c->phase[phase].name, (unsigned)number);
        const uint32_t self = add(x, node, ID(PHASE_RULE, phase, i), parent,
                                  NAME("%s (%s)", name, text_of(x, &c->rule[i].condition)));
        add_parts(x, muster_doc_get(node, "condition"), ID(PHASE_PART, phase, i),
                  &c->rule[i].condition, self, name);
    }
}

/* MUSTER_ACTIONS_MAX if the word stands for no action. */
static uint32_t action_of_response(const struct listing *x, const char *word)
{
    const struct muster_doc *mapped = find(x, "responses", word);
    const char *name = word;
    struct muster_responses defaults;
    muster_responses_defaults(&defaults);
    for (uint32_t i = 0; i < defaults.count; i++)
        name = strcmp(word, defaults.word[i]) == 0 ? defaults.action[i] : name;
    return muster_action_find(x->recovery, muster_text_bytes(mapped ? mapped->text : name));
}

static void add_transitions(struct listing *x, const struct muster_doc *phase, uint32_t from,
                            uint32_t parent)
{
    const struct muster_phase_config *c = &x->enhanced->phases;
    const struct muster_doc *list = find(x, "transitions", c->phase[from].name);
    for (uint32_t to = 0; to < c->phase_count; to++) {
        const struct muster_doc *node = phase;
        EACH (list)
            node = strcmp(one->text, c->phase[to].name) == 0 ? one : node;
        if (muster_phase_may_follow(c, from, to))
            add(x, node, ID(TRANSITION, from, to), parent,
                NAME("transition %s to %s", c->phase[from].name, c->phase[to].name));
    }
}

static void add_phase(struct listing *x, uint32_t phase)
{
    const struct muster_enhanced_config *e = x->enhanced;
    const char *name = e->phases.phase[phase].name;
    const struct muster_doc *node = find(x, "phases", name);
    /* A phase may be written without a value. */
    const struct muster_doc *line =
        node ? &(struct muster_doc){.kind = MUSTER_NODE_MAPPING, .mark = node->key_mark} : NULL;
    const uint32_t self = add(x, line, ID(PHASE, phase), MUSTER_ANY, NAME("phase %s", name));
    add_transitions(x, line, phase, self);
    for (uint32_t level = 0; level < MUSTER_LEVEL_COUNT; level++) {
        const char *word = muster_level_text(level);
        add(x, muster_doc_get(muster_doc_get(node, "severity_thresholds"), word),
            ID(CLASS, phase, level), self, NAME("%s severity %s", name, word));
    }
    add_phase_rules(x, muster_doc_get(node, "escalation_rules"), phase, self);
    EACH (muster_doc_get(node, "forbidden_actions")) {
        const uint32_t action = action_of_response(x, one->text);
        if (action < MUSTER_ACTIONS_MAX && (e->phases.phase[phase].forbidden >> action & 1))
            add(x, one, ID(FORBIDDEN, phase, action), self, NAME("%s forbids %s", name, one->text));
    }
    for (uint32_t i = 0; i < x->recovery->action_count; i++) {
        const char *action = x->recovery->action[i].name;
        const struct muster_doc *restrictions =
            muster_doc_get(find(x, "recovery_actions", action), "phase_restrictions");
        if (e->restricted[phase] >> i & 1)
            add(x, muster_doc_get(restrictions, name), ID(RESTRICTED, phase, i), self,
                NAME("%s restricts %s", name, action));
    }
}

static void add_key(struct listing *x, const char *section, const char *key,
                    struct muster_rule_id id)
{
    add(x, find(x, section, key), id, MUSTER_ANY, NAME("%s.%s", section, key));
}

static void add_phases(struct listing *x)
{
    for (uint32_t i = 0; i < x->enhanced->phases.phase_count; i++)
        add_phase(x, i);
    if (!x->enhanced->phases_decide)
        return;
    add_key(x, "global", "default_action", ID(DEFAULT));
    add_key(x, "global", "min_confidence_for_action", ID(MAY_ACT));
    add_key(x, "global", "min_confidence_for_escalation", ID(MAY_ESCALATE));
}

/* ---- both orchestrators ---- */

static void add_thresholds(struct listing *x)
{
#define THRESHOLD_OF(key, cause, action)                                                           \
    add_key(x, "thresholds", key, ID(THRESHOLD, MUSTER_CAUSE_##cause, MUSTER_ACTION_##action))
    THRESHOLD_OF("circuit_open_duration", CIRCUIT_OPEN, CIRCUIT_RESTART);
    THRESHOLD_OF("retry_failures_1h", RETRY_FAILURES, CACHE_PURGE);
    THRESHOLD_OF("failed_components", FAILED_COMPONENTS, SAFE_MODE);
    THRESHOLD_OF("min_anomaly_accuracy", ACCURACY, SAFE_MODE);
    if (x->recovery->system_failed)
        THRESHOLD_OF("system_failed", SYSTEM_FAILED, SAFE_MODE);
#undef THRESHOLD_OF
}

static void add_cooldowns(struct listing *x)
{
    for (uint32_t i = 0; i < x->recovery->action_count; i++) {
        const char *name = x->recovery->action[i].name;
        const struct muster_doc *own =
            muster_doc_get(find(x, "recovery_actions", name), "cooldown");
        if (x->recovery->action[i].cooldown > 0)
            add(x, own ? own : find(x, "cooldowns", name), ID(COOLDOWN, 0, i), MUSTER_ANY,
                NAME("cooldown of %s", name));
    }
}

struct muster_config_rules muster_config_rules_of(const struct muster_scenario *s,
                                                  struct muster_memory *m)
{
    struct listing x = {.rules.scenario = s, .memory = m};
    struct muster_diagnostics unheard = {0};
    const struct muster_doc *cluster = muster_doc_get(s->root, "cluster");
    const struct muster_doc *first = muster_doc_get(cluster, "config");
    for (; own_config(s) && x.config < s->config_count; x.config++) {
        const struct muster_config *c = s->configs[x.config];
        const struct muster_doc *over =
            x.config ? muster_doc_get(muster_doc_get(cluster, "configs"), s->config_names[x.config])
                     : NULL;
        x.root = first && over ? muster_doc_merge(first, over, NULL, m, &unheard)
                 : over        ? over
                               : first;
        x.root = muster_old_keys_migrate(muster_old_config_keys, x.root, m, &unheard);
        x.recovery = &c->recovery;
        x.enhanced = c->enhanced;
        if (x.enhanced) {
            add_policies(&x);
            add_phases(&x);
        }
        add_thresholds(&x);
        add_cooldowns(&x);
    }
    return x.rules;
}
