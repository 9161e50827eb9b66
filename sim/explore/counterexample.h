/* SPDX-License-Identifier: Apache-2.0 */
/* From the trail of a run that has failed to a scenario that repeats it. */
#ifndef MUSTER_SIM_EXPLORE_COUNTEREXAMPLE_H
#define MUSTER_SIM_EXPLORE_COUNTEREXAMPLE_H

#include "sim/explore/walk.h"

/* The steps of a span of `luck`. */
struct muster_order_found {
    uint32_t count;
    struct muster_luck_step step[];
};

static inline size_t muster_order_size(uint32_t steps)
{
    return sizeof(struct muster_order_found) + steps * sizeof(struct muster_luck_step);
}

/* Keep the steps of a trail that a scenario has to name. *ret has room for t->depth steps. */
void muster_order_of_trail(const struct muster_trail *t, struct muster_order_found *ret);

/* Run the scenario of a search from its start to the end of the bound, with these steps. The arena
 * is reset. Returns the world, or null if the arena is too small. */
struct muster_world *muster_order_run(const struct muster_walk_setup *setup,
                                      const struct muster_order_found *order,
                                      struct muster_arena *arena, struct muster_memory *memory);

/* Remove every step and late latency without which `property` is still violated. *order is changed
 * only to one that fails, so it is of use even if a try ends the process. */
void muster_order_shorten(const struct muster_walk_setup *setup, struct muster_order_found *order,
                          const char *property, struct muster_arena *arena);

/* The scenario that a search runs: that of `root` with one seed, lenient, and without what faults
 * would make fail: expectations and liveness. Lives in *m. */
const struct muster_doc *muster_explored_scenario(const struct muster_doc *root, uint64_t seed,
                                                  struct muster_memory *m);

/* The document of setup->scenario with a further span of `luck` for the bound. Lives in *m. */
const struct muster_doc *muster_order_scenario(const struct muster_walk_setup *setup,
                                               const struct muster_order_found *order,
                                               struct muster_memory *m);

#endif
