/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a problem of the machine or of the simulation from being reported as a violation. */
#ifndef MUSTER_SIM_JUDGE_MACHINE_PROBLEMS_H
#define MUSTER_SIM_JUDGE_MACHINE_PROBLEMS_H

#include "sim/world.h"

/* Replace the verdict of a run, even a violation, by a failure that is not the program's. */
void world_overrule(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                    const char *text);

/* These two are in verdict.c. The first returns the evidence of the run's failure, or of a final
 * check that is going to fail it, or else null. */
const struct muster_evidence *world_failure_so_far(const struct muster_world *w);
/* Replace that failure by one that names a problem as its possible cause, and quotes it. */
void world_blame(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                 const char *problem, const struct muster_evidence *e);

/* After all checks: if the host has a `machine_problem`, a run that has failed loses its verdict.
 * One that has passed could do without what the machine lacks, and gets a note. */
void world_judge_machine(struct muster_world *w);

#endif
