/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run` of a finding: reports the search that follows a replay that has passed. */
#ifndef MUSTER_TOOLS_RUN_FINDING_H
#define MUSTER_TOOLS_RUN_FINDING_H

#include "sim/campaign/nearby_search.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/run/run_options.h"

/* Whether all the finding's own seeds have run and passed, and it asks for a search or comes from
 * another architecture. */
bool muster_finding_needs_search(const struct muster_run_request *request,
                                 const struct muster_suite_entry *e,
                                 const struct muster_report_scenario *s);
/* Make the searches that apply to the finding; otherwise as muster_nearby_search_run. */
enum muster_jobs_end muster_finding_search(struct muster_nearby_search *n,
                                           const struct muster_suite_entry *e);
/* Add the result of a search to *s: a failure goes to its last run, and warnings to e->warnings. */
void muster_finding_report(const struct muster_nearby_search *n, struct muster_suite_entry *e,
                           struct muster_report_scenario *s, struct muster_failure_request request);
/* Add a warning for each variable that a loaded finding needs, and that is not set. */
void muster_finding_warn_of_variables(struct muster_suite_entry *e);
/* Print a line about a search that has run and found nothing. */
void muster_finding_print(FILE *out, const struct muster_nearby_search *n);
/* For a finding that has passed: print a note if an older release wrote it. s may be null. */
void muster_finding_print_release(FILE *out, const struct muster_scenario *s);

#endif
