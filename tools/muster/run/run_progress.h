/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the runs of `muster run` while they last: shows progress, and streams their logs. */
#ifndef MUSTER_TOOLS_MUSTER_RUN_RUN_PROGRESS_H
#define MUSTER_TOOLS_MUSTER_RUN_RUN_PROGRESS_H

#include "reports/report.h"
#include "sim/runner/run_scenario.h"

/* Set the first four fields before muster_progress_open; the rest starts as zero. */
struct muster_progress {
    const struct muster_report_scenario *scenarios;
    uint64_t total; /* runs */
    bool is_quiet;
    FILE *log; /* for --logs; may be null. Opening replaces it with a copy */
    uint64_t done;
    bool is_terminal;
    muster_time shown;
    struct muster_progress_slot *slots; /* shared with the workers */
    struct muster_progress_slot *own;   /* in a worker: of its current run */
};

/* Call before workers start. False if memory or descriptors are short. */
bool muster_progress_open(struct muster_progress *p);
void muster_progress_close(struct muster_progress *p);

/* In a worker: a run begins. trace: the path that it writes, or null. */
void muster_progress_begin(struct muster_progress *p, uint32_t scenario, uint64_t seed,
                           const char *trace);
/* In a worker: a muster_record_sink for that run. Its cookie is the progress. */
void muster_progress_record(void *progress, const struct muster_world *w,
                            const struct muster_record *r);
/* In a worker: that run has failed, and may now be repeated. */
void muster_progress_fail(void *progress, const struct muster_run_result *result);

/* In the parent: update the status line on a terminal. Without one, print it every 30 s.
 * name: of the scenario that is reported next. */
void muster_progress_show(struct muster_progress *p, const char *name);
/* Remove the status line, before printing something else. */
void muster_progress_clear(const struct muster_progress *p);
/* After an interrupt: pass the failures that workers were still repeating to `done`. */
void muster_progress_recover_failures(const struct muster_progress *p, FILE *out,
                                      void (*done)(void *, const struct muster_run_result *),
                                      void *cookie);
/* After an interrupt: say how far each unfinished run got, and where its trace is. */
void muster_progress_print_unfinished(const struct muster_progress *p, FILE *out);

#endif
