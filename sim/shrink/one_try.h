/* SPDX-License-Identifier: Apache-2.0 */
/* The two halves of muster_shrink_run. */
#ifndef MUSTER_SIM_SHRINK_ONE_TRY_H
#define MUSTER_SIM_SHRINK_ONE_TRY_H

#include "sim/shrink/search.h"
#include "sim/world/shared_start.h"

/* Initializes *o. Null if the try must not run; else the caller frees the result. */
struct muster_scenario *muster_shrink_load(const struct muster_shrink_try *t,
                                           const struct muster_registry *registry,
                                           struct muster_shrink_outcome *o);
/* start: as for muster_world_start. */
void muster_shrink_run_loaded(const struct muster_scenario *s, const struct muster_shrink_try *t,
                              struct muster_arena *a, struct muster_shared_start *start,
                              struct muster_shrink_outcome *o);

#endif
