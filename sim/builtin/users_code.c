/* SPDX-License-Identifier: Apache-2.0 */
/* See sim/shrink/users_code.h. */
#include "sim/shrink/users_code.h"

#include "core/recovery/policy_state.h"
#include "sim/builtin/registry.h"
#include "sim/musterd/custom_build.h"
#include "sim/world/observe/private_traits.h"

/* A renamed core counts, too. */
static bool runs_core(const struct muster_scenario *s)
{
    return muster_system_of(s)->why_off == musterd_why_off;
}

bool muster_scenario_has_users_rule(const struct muster_scenario *s)
{
    for (uint32_t i = 0; runs_core(s) && i < s->property_count; i++) {
        const struct muster_property *p = s->properties[i].property;
        if (!muster_property_is_builtin(p) && !(p->traits & MUSTER_HOLDS_IN_ANY_CLUSTER))
            return true;
    }
    return s->rules && *s->rules;
}

bool muster_scenario_has_policy(const struct muster_scenario *s)
{
    for (uint32_t i = 0; runs_core(s) && i < s->config_count; i++)
        if (muster_deciding_policy(s->configs[i]))
            return true;
    return false;
}
