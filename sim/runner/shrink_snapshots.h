/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a try of the shrinker, from a start-up snapshot (snapshots.h) if the pool uses those. This
 * and shrink_pool.h are one mechanism. */
#ifndef MUSTER_SIM_RUNNER_SHRINK_SNAPSHOTS_H
#define MUSTER_SIM_RUNNER_SHRINK_SNAPSHOTS_H

#include "sim/runner/shrink_pool.h"

/* In a worker of the pool: like muster_shrink_run, unless the outcome is known already. */
void muster_shrink_run_in_pool(struct muster_shrink_pool *p, const struct muster_shrink_try *t,
                               struct muster_shrink_outcome *o);

#endif
