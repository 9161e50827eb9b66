/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a scenario has a user's code, which may be correct only with its config and targets. */
#ifndef MUSTER_SIM_SHRINK_USERS_CODE_H
#define MUSTER_SIM_SHRINK_USERS_CODE_H

#include "sim/scenario.h"

/* It checks a rule in Lua, or one in C that a user has added to musterd's core. */
bool muster_scenario_has_users_rule(const struct muster_scenario *s);
/* musterd's core runs a policy with `decide`. */
bool muster_scenario_has_policy(const struct muster_scenario *s);

#endif
