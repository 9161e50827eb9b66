/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of luck (sim/luck.h), and the branches that begin at them.
 *
 * A world schedules the entries of its timeline only up to the next change of luck. So just before
 * a change it does not depend on what comes later, and can go on as any scenario that is the same
 * up to there. The run is then bit for bit the one that this scenario has from its start. */
#ifndef MUSTER_SIM_WORLD_BRANCH_H
#define MUSTER_SIM_WORLD_BRANCH_H

#include "sim/world.h"

/* The instant before the last change of luck; 0: the scenario has none. */
muster_time muster_branch_point(const struct muster_scenario *s);

/* Whether a world of `trunk` that has run until its branch point can go on as `branch`. They may
 * differ in their names, in the seed of the last change of luck, and in the entries from there on,
 * except for those that a world makes room for at its start, such as twins. */
bool muster_branch_fits(const struct muster_scenario *trunk, const struct muster_scenario *branch);

/* Let a world that stands at its branch point go on as a scenario that fits. The trunk must
 * live on: the world keeps pointers into it. False if the arena is full. */
bool muster_world_branch(struct muster_world *w, const struct muster_scenario *branch);

#endif
