/* SPDX-License-Identifier: Apache-2.0 */
/* Sets of exercised properties: see exercised.h. */
#include "sim/judge/all_runs/exercised.h"

#include "sim/history/workload.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/observe/private_traits.h"
#include "sim/world/world_inside.h"

const char *muster_property_why_off(const struct muster_scenario *s,
                                    const struct muster_property *p)
{
    const struct muster_system *system = muster_system_of(s);
    return system->why_off ? system->why_off(s, p) : NULL;
}

bool muster_property_is_stated(const struct muster_scenario *s, uint32_t property)
{
    return s->properties[property].property->traits & MUSTER_IS_STATED && !s->lenient &&
           !muster_doc_get(s->root, "finding") && !muster_doc_get(s->root, "expect_failure");
}

void muster_exercised_add(uint64_t *set, const struct muster_world *w)
{
    for (uint32_t i = 0; i < w->use_count; i++)
        set[i / 64] |= (uint64_t)(w->use[i].judged > 0) << i % 64;
}

bool muster_exercised_any(const uint64_t *set, const struct muster_scenario *s)
{
    bool names = false, any = false;
    for (uint32_t i = 0; i < s->property_count; i++) {
        if (s->properties[i].named && muster_exercised_has(set, i))
            return true;
        names |= s->properties[i].named;
        any |= muster_exercised_has(set, i);
    }
    return any && !names;
}

const char *muster_unexercised_reason(const struct muster_world *w, uint32_t property)
{
    const struct use *u = &w->use[property];
    if (u->property->traits & MUSTER_GIVES_EXCUSE)
        return u->self && *(const char *)u->self ? u->self : NULL;
    return u->property == &muster_workload_runs ? muster_workload_runs_unexercised(u->self)
                                                : recovery_wait_unexercised(w, u->property);
}

