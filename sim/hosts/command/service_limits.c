/* SPDX-License-Identifier: Apache-2.0 */
/* See service_limits.h. */
#include "sim/hosts/command/service_limits.h"

#include "sim/check/handlers.h"
#include "sim/history/history_properties.h"
#include "sim/history/workload.h"
#include "sim/judge/expect/forbidden_events.h"
#include "sim/judge/recovery/recovery_wait.h"

const struct muster_service_config *service_config_of(const struct muster_scenario *s)
{
    return muster_host_command.runs(s) ? s->config : NULL;
}

/* The other properties read the config and the notes of `process: muster`. */
static bool can_judge_service(const struct muster_scenario *s,
                              const struct muster_property *property)
{
    for (const struct muster_property *const *own = service_config_of(s)->properties; *own; own++)
        if (*own == property)
            return true;
    for (size_t i = 0; i < MUSTER_HISTORY_RULES; i++)
        if (property == &muster_history_properties[i])
            return true;
    return property == &muster_check_one_leader || property == &muster_clients_progress ||
           property == &muster_majority_property || property == &muster_no_forbidden_event ||
           property == &muster_recovery_property || property == &muster_finally_property ||
           property == &muster_workload_runs;
}

static bool leads_only_by_key(const struct muster_scenario *s)
{
    const struct muster_service_config *c;
    bool has_key = false;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++)
        has_key |= c->leads.key != NULL;
    return has_key && !service_implies_one_leader(s);
}

const char *why_not_service(const struct muster_scenario *s)
{
    if (s->target_count > 0 || s->health_count > 0)
        return "a program of your own knows neither `targets` nor `health`";
    for (uint32_t i = 0; i < s->property_count; i++)
        if (!can_judge_service(s, s->properties[i].property))
            return "a program of your own tells of no epochs, leases or actions; did you mean "
                   "`one_leader`? Beside it, `always` takes `no_job_twice`, `service_runs`, "
                   "`no_stale_holder`, `assertions_hold`, `check` and those of a `workload`";
    for (uint32_t i = 0; i < s->property_count; i++)
        if (s->properties[i].property == &muster_check_one_leader && leads_only_by_key(s))
            return "a key has one owner, so `one_leader` could not fail; let `leads` tell what the "
                   "member believes, by `output` or `url`";
    return NULL;
}
