/* SPDX-License-Identifier: Apache-2.0 */
/* Tells what separates a recorded run of real programs from its repetition, besides the records. */
#ifndef MUSTER_TOOLS_MUSTER_REPLAY_REPLAY_DIFFERENCES_H
#define MUSTER_TOOLS_MUSTER_REPLAY_REPLAY_DIFFERENCES_H

#include "sim/trace/trace.h"

/* Indented lines, safe for a terminal, about each of the version, the kernel and the CPU model that
 * differs between two verified traces. If their records have diverged, also about changed programs
 * and the verdict. The caller frees the text, which may be empty. */
char *muster_replay_differences(const struct muster_trace *recorded,
                                const struct muster_trace *again, bool has_diverged);

/* After a replay has failed: if another release has recorded the trace, print a line that names
 * that release. */
void muster_replay_name_release(const struct muster_trace *t);

#endif
