/* SPDX-License-Identifier: Apache-2.0 */
/* Follows an id that a failed check names through the messages and log lines of real programs, with
 * the faults in their places. */
#ifndef MUSTER_REPORTS_STORY_ID_TRAIL_H
#define MUSTER_REPORTS_STORY_ID_TRAIL_H

#include "config/yaml/memory.h"
#include "sim/trace/trace.h"

#define MUSTER_TRAIL_LINES 20 /* at most, with the heading and a last line */

/* t: the verified trace of a failure. Returns a heading and indented lines, ending with null; none
 * if the failure names no id that the programs have handled. They live in *m, and contain user
 * text. */
const char *const *muster_id_trail(const struct muster_trace *t, struct muster_memory *m);
/* The words of a failure that may name an id (named_id.h); empty if it has none. They live in *m or
 * in the trace. */
const char *muster_words_with_id(const struct muster_trace *t, struct muster_memory *m);

#endif
