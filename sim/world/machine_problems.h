/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a problem of the machine from being reported as a violation. */
#ifndef MUSTER_SIM_WORLD_MACHINE_PROBLEMS_H
#define MUSTER_SIM_WORLD_MACHINE_PROBLEMS_H

#include "sim/world.h"

/* Replace the verdict of a run, even a violation, by a failure that is not the program's. */
void world_overrule(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                    const char *text);

/* After all checks: if the host has a `machine_problem`, a run that has failed loses its verdict.
 * One that has passed could do without what the machine lacks, and gets a note. */
void world_judge_machine(struct muster_world *w);

#endif
