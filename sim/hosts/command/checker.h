/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the program in `check`, by which users judge a trace themselves. */
#ifndef MUSTER_REAL_CHECKER_H
#define MUSTER_REAL_CHECKER_H

#include "sim/world.h"

/* Does nothing if the scenario names no such program. Unless it exits with 0, the run fails with
 * its failed tests, or else its last line. trace: the path of a file with all records. */
void run_checker(struct muster_world *w, const char *trace);

#endif
