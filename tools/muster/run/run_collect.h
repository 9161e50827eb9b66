/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run --collect DIR`; see docs/reference/coverage.md. */
#ifndef MUSTER_TOOLS_MUSTER_RUN_RUN_COLLECT_H
#define MUSTER_TOOLS_MUSTER_RUN_RUN_COLLECT_H

#include "sim/runner/run_scenario.h"
#include "tools/muster/cli/suite.h"

/* Check that the suite has something to collect, and create the directory. Returns 0, or an exit
 * code after a message. */
int muster_collect_prepare(const char *directory, const struct muster_suite *suite);
/* Repeat the run of *result to collect its files, so that the final stop cannot affect the verdict.
 * Resets the arena. Adds warnings or an I/O failure to *result. */
void muster_collect_run(const char *directory, const struct muster_suite *suite,
                        struct muster_arena *arena, struct muster_run_result *result);

#endif
