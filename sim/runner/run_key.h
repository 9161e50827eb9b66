/* SPDX-License-Identifier: Apache-2.0 */
/* Identifies a simulation within one command. */
#ifndef MUSTER_SIM_RUNNER_RUN_KEY_H
#define MUSTER_SIM_RUNNER_RUN_KEY_H

#include "sim/scenario.h"

/* Equal for runs that are the same simulation with the same checks, whatever their names, comments
 * and order of sections. It covers what control runs change in a loaded scenario, but neither
 * its shortcuts nor a lowered `events_max`, which only end a run sooner. */
uint64_t muster_run_key(const struct muster_scenario *s, uint64_t seed);

#endif
