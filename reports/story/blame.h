/* SPDX-License-Identifier: Apache-2.0 */
/* Narrows the damage of a failed run's power failures to the nodes and files that the failure
 * needs, by repeating the run with some of them spared (sim/scenario/spared_files.h).
 *
 * Files are to blame if the run fails in the same way when only they are damaged, and does not when
 * only they survive. It must also pass if they survive, or if all files do. Further runs spare
 * only contents or only names, to tell whether the file or its directory lacks a sync. */
#ifndef MUSTER_REPORTS_STORY_BLAME_H
#define MUSTER_REPORTS_STORY_BLAME_H

#include "sim/os/outcome.h"
#include "sim/trace/trace.h"

struct muster_registry;

/* Lets the runs begin at a snapshot, if those are open (sim/runner/snapshots.h). May be zeroed. */
struct muster_blame_text {
    const char *text; /* loads as the scenario, without any other file */
    const struct muster_registry *registry;
};

/* t: the whole trace of a run of *s. cost: of such a run; 0: unknown. limit: for all of them. Both
 * are CPU time in ns. The summaries of this command then show the result, if there is one
 * (reports/story/suspect_files.h). No jobs of this process may be running. */
void muster_blame_files(const struct muster_scenario *s, struct muster_blame_text text,
                        const struct muster_trace *t, muster_dur cost, muster_dur limit,
                        muster_message_sink say);

#endif
