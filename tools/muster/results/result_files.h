/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the reports that commands share, from a suite of their results. A search makes one with a
 * scenario for each finding. Writing returns 0, or an exit code after a message. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_RESULT_FILES_H
#define MUSTER_TOOLS_MUSTER_RESULTS_RESULT_FILES_H

#include "reports/json_text.h"
#include "reports/report.h"
#include "tools/muster/cli/shared_options.h"

/* Write a suite with muster_report_junit or muster_report_json, unless `path` is null. */
int muster_results_write(const char *path, const struct muster_report_suite *suite,
                         void (*format)(FILE *out, const struct muster_report_suite *suite));

struct muster_search_results {
    struct muster_report_suite suite;
    const struct muster_registry *registry;
    bool leaves_output; /* standard output is not ours, so annotations go to standard error */
    /* Of a fuzzing campaign: see muster_report_file_set_campaign. Otherwise zero. */
    uint64_t runs;
    muster_dur simulated;
    json_t *search;
};

/* Carry out --junit, --github and --html, which shows the traces that failures name. */
int muster_results_report(const struct muster_shared_options *options,
                          const struct muster_search_results *results);

/* The same and --json for a command that has found no scenario to run, and ends with `code`. An
 * earlier report must not be taken for its result. */
int muster_results_report_refusal(const struct muster_shared_options *options,
                                  const struct muster_registry *registry, int code,
                                  void (*json)(FILE *out, const struct muster_report_suite *suite));

/* If a report takes standard output, send all else to standard error. Returns what the second
 * function needs to undo that. */
int muster_results_reserve_output(const struct muster_shared_options *options);
void muster_results_release_output(int reserved);

#endif
