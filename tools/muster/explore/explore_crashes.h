/* SPDX-License-Identifier: Apache-2.0 */
/* `muster explore` for unmodified programs: its options, output and findings. */
#ifndef MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_CRASHES_H
#define MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_CRASHES_H

#include "tools/muster/explore/explore_results.h"

/* Prints the results, saves findings, and returns the exit code. `s` runs in virtual time. */
int muster_explore_crash_points(const struct muster_options *o,
                                const struct muster_explore_options *options,
                                const struct muster_registry *registry, struct muster_scenario *s,
                                struct muster_explore_results *results);

#endif
