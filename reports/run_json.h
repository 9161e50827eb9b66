/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the story of a run for the viewer of reports; reports/viewer/report_data.ts describes the
 * JSON. */
#ifndef MUSTER_REPORTS_RUN_JSON_H
#define MUSTER_REPORTS_RUN_JSON_H

#include "reports/json_text.h"
#include "reports/viewer_data/record_choice.h"

#include <stdio.h>

#define MUSTER_RUN_JSON_FAULTS 2000 /* that are drawn; the last ones */

struct muster_run_json {
    const struct muster_story *story;
    struct muster_record_choice *choice;
    const char *scenario;                   /* its name */
    const char *command;                    /* that repeats the run; null: none does */
    bool recorded;                          /* by real members: there is no seed */
    const struct muster_property *property; /* that failed; null: none, or it is unknown */
};

/* What is known before a run is opened, as a new object. */
json_t *muster_run_json_head(const struct muster_run_json *r);
/* Write everything but the trace. */
void muster_run_json_all(FILE *out, const struct muster_run_json *r);
/* Write the lines of the trace for the records that muster_run_json_all has written. */
void muster_run_json_trace(FILE *out, const struct muster_run_json *r);

#endif
