/* SPDX-License-Identifier: Apache-2.0 */
/* recovery_policies: types of anomaly and their escalation chains. */
#include "config/node/action_fields.h"
#include "config/node/enhanced_fields.h"
#include "config/node/enhanced_parts.h"

#include <string.h>

/* An action that a step names; 0 after a complaint. */
static uint32_t step_action(struct enhanced_load *e, const struct muster_doc *step)
{
    const char *known[MUSTER_ACTIONS_MAX + MUSTER_CORE_ACTIONS_MAX + 1] = {NULL};
    const struct muster_doc *node = muster_field_value(step, "action");
    struct muster_names actions = fields_actions(e);
    uint32_t n = 0, index;
    if (!node || muster_doc_expect(node, MUSTER_NODE_SCALAR, "the name of an action", e->d) != 0)
        return 0;
    index = fields_action(e, node, node->text);
    if (index != MUSTER_NAME_NONE)
        return index;
    for (; n < actions.count; n++)
        known[n] = actions.at[n];
    for (const char *const *name = muster_core_actions(); *name; name++)
        known[n++] = *name;
    fields_unknown(e, node, "action", known, "; name it under 'recovery_actions'");
    return 0;
}

static void load_step(struct enhanced_load *e, const struct muster_doc *node)
{
    struct muster_enhanced_config *c = e->enhanced;
    if (c->step_count == MUSTER_POLICY_STEPS_MAX) {
        muster_refuse(e->d, node->mark, "more than %d steps in all policies",
                      MUSTER_POLICY_STEPS_MAX);
        return;
    }
    struct muster_policy_step *step = &c->step[c->step_count];
    if (!muster_fields_read(muster_step_fields, node, "a step such as {action: alert_ground}", step,
                            e->d))
        return;
    const struct muster_doc *params = muster_field_part(muster_step_fields, node, "params", e->d);
    step->action = step_action(e, node);
    if (params)
        (void)muster_doc_json(params, "parameters", step->params, sizeof step->params, e->d);
    e->step_condition[c->step_count++] = muster_field_value(node, "condition");
}

/* Conditions may speak of the types that have a policy. */
static void add_type(struct enhanced_load *e, const char *type)
{
    struct muster_anomaly_types *types = &e->enhanced->types;
    size_t size = strlen(type);
    if (size > 6 && strcmp(type + size - 6, "_fault") == 0)
        memcpy(types->name[types->count++], type, size + 1);
}

static void load_policy(struct enhanced_load *e, const struct muster_doc *node)
{
    struct muster_enhanced_config *c = e->enhanced;
    if (!fields_is_name(node->key)) {
        muster_refuse(e->d, node->key_mark,
                      "'%.40s' is no type of anomaly: 1 to 31 of a-z, 0-9 and _", node->key);
        return;
    }
    if (c->policy_count == MUSTER_POLICIES_MAX) {
        muster_refuse(e->d, node->key_mark, "more than %d policies", MUSTER_POLICIES_MAX);
        return;
    }
    struct muster_chain_policy *policy = &c->policy[c->policy_count];
    muster_fields_default(muster_policy_fields, policy);
    if (!muster_fields_read(muster_policy_fields, node, "a mapping such as {escalation_chain: […]}",
                            policy, e->d))
        return;
    c->policy_count++;
    memcpy(policy->type, node->key, strlen(node->key) + 1);
    policy->first = c->step_count;
    add_type(e, node->key);
    const struct muster_doc *chain =
        muster_field_part(muster_policy_fields, node, "escalation_chain", e->d);
    if (chain && !chain->first)
        muster_refuse(e->d, chain->mark, "policy '%s' needs at least one step", node->key);
    for (const struct muster_doc *step = chain ? chain->first : NULL; step; step = step->next)
        load_step(e, step);
    policy->count = c->step_count - policy->first;
}

void load_policies(struct enhanced_load *e, const struct muster_doc *policies)
{
    static_assert(MUSTER_POLICIES_MAX <= MUSTER_ANOMALY_TYPES_MAX, "every policy is a type");
    if (!policies || muster_doc_is_null(policies) ||
        muster_doc_expect(policies, MUSTER_NODE_MAPPING,
                          "a mapping such as {power_fault: {escalation_chain: […]}}", e->d) != 0)
        return;
    for (const struct muster_doc *one = policies->first; one; one = one->next)
        if (!muster_doc_is_null(one))
            load_policy(e, one);
}
