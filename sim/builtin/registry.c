/* SPDX-License-Identifier: Apache-2.0 */
/* The list of the shipped properties: safety first, then liveness. */
#include "sim/builtin/registry.h"

#include "sim/hosts/lua/script.h"
#include "sim/musterd/check/check.h"

#define X(name)     &muster_check_##name,
#define SCRIPT_RUNS &muster_script_runs,
const struct muster_property *const muster_builtin_properties[] = {
    MUSTER_SAFETY_PROPERTIES(X) SCRIPT_RUNS MUSTER_LIVENESS_PROPERTIES(X) NULL};
