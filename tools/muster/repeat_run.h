/* SPDX-License-Identifier: Apache-2.0 */
/* Gets the trace of a run: from the cache, or by repeating the run in a child process, because it
 * may crash. */
#ifndef MUSTER_TOOLS_REPEAT_RUN_H
#define MUSTER_TOOLS_REPEAT_RUN_H

#include "reports/story/story_lines.h"

/* trace: path for its trace, written as far as the run comes; null: none. compact: the form of that
 * trace. look: how to draw its story; null: not at all. Returns the story on the heap, or null if
 * there is none. */
char *muster_repeat_run(const struct muster_scenario *s, uint64_t seed, const char *trace,
                        bool compact, const struct muster_story_look *look);

/* The same for a run that has written its trace already. */
char *muster_repeat_story(const struct muster_scenario *s, uint64_t seed, const char *trace,
                          const struct muster_story_look *look);

/* Returns its verified trace, which the caller frees, or null. The run is cut off after `until`.
 * The trace has network payloads, unless the scenario turns them off. */
struct muster_trace *muster_repeat_trace(const struct muster_scenario *s, uint64_t seed,
                                         muster_time until);
/* The child's part of that: write the trace to a path, record by record, and exit. */
_Noreturn void muster_repeat_in_child(const struct muster_scenario *s, uint64_t seed,
                                      const char *trace, muster_time until);

#endif
