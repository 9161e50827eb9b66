/* SPDX-License-Identifier: Apache-2.0 */
/* A list of warnings, as reports show them. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_WARNING_LIST_H
#define MUSTER_TOOLS_MUSTER_RESULTS_WARNING_LIST_H

#include "reports/json_text.h"
#include "reports/report.h"
#include "sim/runner/run_scenario.h"

struct muster_warnings {
    struct muster_report_warning *at; /* on the heap, as its texts */
    uint32_t count;
};

/* Add a warning about a place in a file. entry: what stands there; may be null. When memory is
 * short, it is left out. */
void muster_warnings_put(struct muster_warnings *w, struct muster_mark mark, const char *text,
                         const char *entry);
/* Whether there is a warning about this place with this text; null: with any. */
bool muster_warnings_know(const struct muster_warnings *w, struct muster_mark mark,
                          const char *text);
/* Add the warnings among some diagnostics. When memory is short, some are left out. */
void muster_warnings_add(struct muster_warnings *w, const struct muster_diagnostics *d);
/* Remove the warnings and notes from *d that are in *said, such as those of a file that several
 * scenarios include, and add the others to *said. Notes beside an error stay. */
void muster_warnings_drop_repeats(struct muster_diagnostics *d, struct muster_warnings *said);
/* The warnings as a new JSON array. */
json_t *muster_warnings_json(const struct muster_warnings *list);
void muster_warnings_free(struct muster_warnings *w);
/* Let a run fail because of them; there must be some. */
void muster_warnings_fail(const struct muster_warnings *w, struct muster_run_result *result);

#endif
