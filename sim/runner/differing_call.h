/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the first system call in which two runs of real programs differ. */
#ifndef MUSTER_SIM_RUNNER_DIFFERING_CALL_H
#define MUSTER_SIM_RUNNER_DIFFERING_CALL_H

#include "sim/runner/divergence.h"

/* Run the seed twice more in the arena, with call logs, and put the first differing call in front
 * of `difference`. Does nothing if the scenario's host logs no calls. */
void muster_find_differing_call(struct muster_arena *a, const struct muster_scenario *s,
                                uint64_t seed, char difference[MUSTER_DIFFERENCE_SIZE]);

#endif
