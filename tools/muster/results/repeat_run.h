/* SPDX-License-Identifier: Apache-2.0 */
/* Gets the trace of a run: from the cache, or by repeating the run in a child process, because it
 * may crash. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_REPEAT_RUN_H
#define MUSTER_TOOLS_MUSTER_RESULTS_REPEAT_RUN_H

#include "reports/report.h"
#include "reports/story/story_lines.h"
#include "tools/muster/results/disk_damage.h"

enum muster_trace_saving {
    MUSTER_TRACE_SAVED,     /* as far as the run has come */
    MUSTER_TRACE_SHORTENED, /* to the size that a trace beside a finding may have */
    MUSTER_TRACE_LOST,      /* it could not be written, and no part of it is left */
};
/* Write the trace of a run to a path. If that does not save all of it, stderr says why. */
enum muster_trace_saving muster_repeat_save(const struct muster_scenario *s, uint64_t seed,
                                            const char *trace, bool compact);
/* Rewrite the last line of a seed's trace, to tell of a failure of all seeds together. Returns 0,
 * or MUSTER_EXIT_IO after a message. */
int muster_repeat_mark_failed(const struct muster_scenario *s, const char *trace, bool compact,
                              const struct muster_report_failure *f);

/* Draw the story of a run. trace: the path of its whole trace; null: it has none yet. Returns the
 * story on the heap, or null if there is none. source: may be null. */
char *muster_repeat_story(const struct muster_scenario *s, uint64_t seed, const char *trace,
                          const struct muster_story_look *look,
                          const struct muster_run_source *source);

/* Raise the CPU time (ns) that each later story may spend on finding a damaged file (blame.h). */
void muster_repeat_allow_experiments(muster_dur cpu);

/* Returns its verified trace, which the caller frees, or null. The run is cut off after `until`.
 * The trace has network payloads, unless the scenario turns them off. */
struct muster_trace *muster_repeat_trace(const struct muster_scenario *s, uint64_t seed,
                                         muster_time until);

#endif
