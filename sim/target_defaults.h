/* SPDX-License-Identifier: Apache-2.0 */
/* Defaults that a scenario's targets share with the built-in one. */
#ifndef MUSTER_SIM_TARGET_DEFAULTS_H
#define MUSTER_SIM_TARGET_DEFAULTS_H

#include "sim/scenario.h"
#include "sim/system.h"

/* An action of musterd is a command, which may or may not have handed its work to another machine.
 * An action of a model is a request, which its sender's crash cannot stop. */
static inline enum muster_target_crash target_default_on_crash(const struct muster_scenario *s)
{
    const bool runs_commands = muster_system_of(s) == muster_default_system;
    return runs_commands && s->version >= 2 ? MUSTER_ON_CRASH_RANDOM : MUSTER_ON_CRASH_CONTINUES;
}

#endif
