/* SPDX-License-Identifier: Apache-2.0 */
/* The states of the nodes during a run, recovered by replaying its trace. */
#ifndef MUSTER_REPORTS_NODE_STATES_H
#define MUSTER_REPORTS_NODE_STATES_H

#include "sim/trace/trace.h"

/* Write a line of JSON for each change: [record number, process, text], where the text has a line
 * "name=value" for each variable, or is null while the node is down. States are known from the
 * first line's record to the last line's, which may be just [record number].
 *
 * Of a long trace, only the part up to the record `focus` and shortly after it is covered. The
 * replay runs in a child process; if it is impossible, crashes or diverges, the lines end there.
 * If another release has recorded such a trace, a note on stderr names that release. */
void muster_node_states_write(FILE *out, const struct muster_trace *t, size_t focus,
                              const struct muster_registry *registry);

#endif
