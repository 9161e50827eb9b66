/* SPDX-License-Identifier: Apache-2.0 */
/* Requires `runs_on` of a daemon's actions: see action_places.h. */
#include "config/daemon/action_places.h"

#include "config/yaml/fields.h"
#include "core/anomalies/enhanced_state.h"
#include "core/recovery/policy_state.h"

#include <string.h>

static bool is_of_policy(const struct muster_policy *p, const char *action)
{
    const char *const *name = p->actions;
    while (*name && strcmp(*name, action) != 0)
        name++;
    return *name != NULL;
}

/* The key by which a leader starts this action for another member; null: there is none. */
static const struct muster_doc *find_cause(const struct muster_config *c, uint32_t action,
                                           const struct muster_live_executor_config *x,
                                           const struct muster_doc *root)
{
    const char *name = c->recovery.action[action].name;
    const struct muster_policy *policy = muster_deciding_policy(c);
    const struct muster_doc *command = muster_doc_get(muster_field_value(root, "actions"), name);
    if (!muster_live_names_action(x, name) && !muster_live_names_action(x, "default"))
        return NULL;
    if (c->enhanced && c->enhanced->forward_anomalies)
        return muster_doc_get(root, "forward_anomalies");
    if (policy)
        return is_of_policy(policy, name) ? muster_doc_get(root, "policy") : NULL;
    if (action != MUSTER_ACTION_SAFE_MODE)
        return NULL;
    if (c->recovery.system_failed)
        return muster_doc_get(root, "thresholds");
    if (!command && muster_live_names_action(x, name)) /* the application carries it out */
        return muster_doc_get(root, "members");
    return command;
}

void muster_action_places_settle(struct muster_config *c,
                                 const struct muster_live_executor_config *x, uint32_t members,
                                 const struct muster_doc *root, enum muster_severity severity,
                                 struct muster_diagnostics *d)
{
    struct muster_recovery_config *r = &c->recovery;
    if (members < 2 || c->witness || !r->enabled)
        return;
    for (uint32_t i = 0; i < r->action_count; i++) {
        struct muster_action_config *a = &r->action[i];
        if (!a->enabled || a->scope != MUSTER_SCOPE_CLUSTER || a->runs_on != MUSTER_RUNS_ON_DEFAULT)
            continue;
        const struct muster_doc *cause = find_cause(c, i, x, root);
        if (cause)
            muster_complain(d, severity, cause->key_mark,
                            "'%s' can run for another member, so it needs 'runs_on' under "
                            "'recovery_actions': 'subject' runs it on that member, and 'leader' "
                            "on the leader, as before 0.10.0",
                            a->name);
        else if (i == MUSTER_ACTION_SAFE_MODE && severity == MUSTER_SEVERITY_ERROR &&
                 !muster_deciding_policy(c) && muster_live_names_action(x, "default"))
            a->runs_on = MUSTER_RUNS_ON_SELF;
    }
}
