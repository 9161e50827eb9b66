/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the error that a program keeps printing although the faults are over. */
#ifndef MUSTER_REPORTS_STORY_LASTING_ERRORS_H
#define MUSTER_REPORTS_STORY_LASTING_ERRORS_H

#include "sim/trace/trace.h"

/* For each of the trace's members a sentence or null, all in *m. It quotes the node's last error
 * line, if that has recurred since the last fault, and never appeared before the first. */
const char *const *muster_lasting_errors(const struct muster_trace *t, struct muster_memory *m);

#endif
