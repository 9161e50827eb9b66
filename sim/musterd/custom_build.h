/* SPDX-License-Identifier: Apache-2.0 */
/* Programs that change musterd's core: with a policy, with replaced parts, or as a process of their
 * own. They get every built-in property that does not describe what they have replaced. */
#ifndef MUSTER_SIM_MUSTERD_CUSTOM_BUILD_H
#define MUSTER_SIM_MUSTERD_CUSTOM_BUILD_H

#include "sim/system.h"

/* The hooks for a process that has none registered; null if it has nothing of the core. */
const struct muster_system *musterd_system_for(const struct muster_process *p);

/* As `why_off` in struct muster_system. */
const char *musterd_why_off(const struct muster_scenario *s, const struct muster_property *p);
/* Say if the program's policy is not used, or its process cannot be checked. */
void musterd_lint_custom_build(const struct muster_scenario *s, struct muster_diagnostics *d);

#endif
