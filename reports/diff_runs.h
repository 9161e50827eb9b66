/* SPDX-License-Identifier: Apache-2.0 */
/* Compares two runs with different seeds by what happened in them, in words. */
#ifndef MUSTER_TOOLS_DIFF_RUNS_H
#define MUSTER_TOOLS_DIFF_RUNS_H

#include "sim/trace/trace.h"

#include <stdio.h>

/* Printed in place of a record or an event that a trace without an end line does not reach. */
#define MUSTER_DIFF_CUT_WORDS "(the trace stops here; what follows is unknown)"

/* Whether two traces have different seeds or scenarios, so that they differ in every latency. */
bool muster_diff_is_of_runs(const struct muster_trace *a, const struct muster_trace *b);

/* Print the events that both runs have in common, in short, and the first that only one has. Events
 * are elections, losses, faults, crashes, actions and the like; where the scenario names no member,
 * members are matched by what they do. Returns true if the runs differ in one, or in their verdict.
 */
bool muster_diff_runs(FILE *out, const struct muster_trace *a, const struct muster_trace *b);

#endif
