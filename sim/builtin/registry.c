/* SPDX-License-Identifier: Apache-2.0 */
/* The list of the shipped properties: safety first, then liveness. */
#include "sim/builtin/registry.h"

#include "sim/history/history_properties.h"
#include "sim/history/workload.h"
#include "sim/hosts/lua/script.h"
#include "sim/judge/expect/forbidden_events.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/musterd/check/check.h"

#define X(name)     &muster_check_##name,
#define SCRIPT_RUNS &muster_script_runs,
#define RULE(name)  &muster_history_properties[MUSTER_RULE_##name],
#define ITEMS       RULE(NO_LOST) RULE(NO_DUPLICATE) RULE(NO_UNEXPECTED)
#define HISTORY     RULE(LINEARIZABLE) ITEMS RULE(ISOLATION) &muster_no_forbidden_event,
#define AT_THE_END  &muster_recovery_property, &muster_finally_property, &muster_workload_runs,
#define PROGRESS    &muster_clients_progress, &muster_majority_property, AT_THE_END
const struct muster_property *const muster_builtin_properties[] = {
    MUSTER_SAFETY_PROPERTIES(X) SCRIPT_RUNS HISTORY MUSTER_LIVENESS_PROPERTIES(X) PROGRESS NULL};

static bool is_among(const struct muster_property *p, const struct muster_property *const *list)
{
    while (*list && *list != p)
        list++;
    return *list;
}

bool muster_property_is_builtin(const struct muster_property *p)
{
    return is_among(p, muster_builtin_properties);
}

bool muster_property_is_of_musterd(const struct muster_property *p)
{
    static const struct muster_property *const general[] = {
        X(one_leader) X(one_leader_per_epoch) X(one_valid_lease) X(one_leader_at_target)
        X(no_late_effect) X(no_stale_effect) X(effect_once) X(one_terminal_record)
        X(memory_bounded) SCRIPT_RUNS HISTORY PROGRESS NULL};
    return muster_property_is_builtin(p) && !is_among(p, general);
}
