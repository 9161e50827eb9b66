/* SPDX-License-Identifier: Apache-2.0 */
/* Draws runs within the bound of a search (walk.h): for a bound that is too large to exhaust, and
 * as a check of the search. It therefore shares nothing with the search but
 * sim/world/timeline/steering.h. It merges and skips nothing, and a fault may strike a member
 * before an event of any member. */
#ifndef MUSTER_SIM_EXPLORE_DRAWN_RUNS_H
#define MUSTER_SIM_EXPLORE_DRAWN_RUNS_H

#include "sim/explore/walk.h"

struct muster_drawn_runs;

/* As muster_walk_create. The table of states is not used. */
struct muster_drawn_runs *muster_drawn_runs_create(const struct muster_walk_setup *setup,
                                                   struct muster_arena *arena,
                                                   struct muster_memory *memory);

/* Go on until setup->draws runs have been drawn since the creation; the same setup gives the same
 * runs. The trail gives the most faults of a run, and takes the steps of the present one. */
enum muster_walk_end muster_drawn_runs_run(struct muster_drawn_runs *x, struct muster_trail *t);

/* The world, as the last run has left it. */
struct muster_world *muster_drawn_runs_world(const struct muster_drawn_runs *x);

#endif
