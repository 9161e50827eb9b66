/* SPDX-License-Identifier: Apache-2.0 */
/* A report that is being written: runs with their stories, and an index of them. */
#ifndef MUSTER_TOOLS_REPORT_FILE_H
#define MUSTER_TOOLS_REPORT_FILE_H

#include "reports/json_text.h"
#include "reports/logs/wording.h"
#include "reports/report.h"
#include "sim/trace/trace.h"

struct muster_report_file;

/* Create the file; "-" is standard output. Null after a message. */
struct muster_report_file *muster_report_file_create(const char *path,
                                                     const struct muster_registry *registry,
                                                     muster_message_sink say);

/* Add the run of a trace. command: that repeats it; null: none does. suite: with the results of its
 * scenario, which is number `scenario` in it; null: there is none. Returns the number that the run
 * has in the report, from 0. */
uint32_t muster_report_file_add(struct muster_report_file *f, const struct muster_trace *t,
                                const char *command, const struct muster_report_suite *suite,
                                uint32_t scenario);

/* Mark the unusual log lines of the run that is added next. Takes over `baseline`, which is from
 * the heap or null. */
void muster_report_file_baseline(struct muster_report_file *f, struct muster_wordings *baseline);

/* The size that the runs have in the file so far, in bytes. */
size_t muster_report_file_size(const struct muster_report_file *f);

/* Say that the suite stands for a fuzzing campaign with these totals. The `defends` of each
 * scenario is then shown in place of its seeds.
 * search: a JSON object (Search in viewer/report_data.ts), which stays the caller's. */
void muster_report_file_set_campaign(struct muster_report_file *f, uint64_t runs,
                                     muster_dur simulated, json_t *search);

/* Write the index and close the file. suite: its results; null: there are only runs. causes: a JSON
 * array that groups its failures (reports/viewer/report_data.ts), which it takes over; null
 * without a suite. Returns 0, or an exit code after a message. */
int muster_report_file_close(struct muster_report_file *f, const struct muster_report_suite *suite,
                             json_t *causes);

#endif
