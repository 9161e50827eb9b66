/* SPDX-License-Identifier: Apache-2.0 */
/* The list of the shipped properties: safety first, then liveness. */
#include "sim/builtin/registry.h"

#include "sim/history/history_properties.h"
#include "sim/hosts/lua/script.h"
#include "sim/musterd/check/check.h"

#define X(name)     &muster_check_##name,
#define SCRIPT_RUNS &muster_script_runs,
#define RULE(name)  &muster_history_properties[MUSTER_RULE_##name],
#define HISTORY     RULE(LINEARIZABLE) RULE(NO_LOST) RULE(NO_DUPLICATE) RULE(NO_UNEXPECTED)
#define PROGRESS    &muster_clients_progress,
const struct muster_property *const muster_builtin_properties[] = {
    MUSTER_SAFETY_PROPERTIES(X) SCRIPT_RUNS HISTORY MUSTER_LIVENESS_PROPERTIES(X) PROGRESS NULL};
