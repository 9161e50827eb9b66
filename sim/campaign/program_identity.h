/* SPDX-License-Identifier: Apache-2.0 */
/* Tells whether two campaigns have tested the same program with the same checks. */
#ifndef MUSTER_SIM_CAMPAIGN_PROGRAM_IDENTITY_H
#define MUSTER_SIM_CAMPAIGN_PROGRAM_IDENTITY_H

#include "sim/scenario.h"

/* A hash of a scenario of real programs and of their code, which is never 0. The code is the
 * executables, libraries and scripts below each `directory`, and the files that the scenario names.
 * A run would not show all of them, because some are only used after a fault.
 *
 * The hash does not depend on where the project is, on the times of its files, on `fuzz` or on
 * `strict`. This reads all those files, and skips any that it cannot read. */
uint64_t muster_program_identity(const struct muster_scenario *s);
/* The same for a model: its scenario, its Lua files, and the executable if that has its process. */
uint64_t muster_model_identity(const struct muster_scenario *s);

#endif
