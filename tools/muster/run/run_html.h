/* SPDX-License-Identifier: Apache-2.0 */
/* The report of `muster run --html`. */
#ifndef MUSTER_TOOLS_RUN_HTML_H
#define MUSTER_TOOLS_RUN_HTML_H

#include "reports/report.h"
#include "tools/muster/cli/suite.h"
#include "tools/muster/results/failure.h"

/* Write the results of a suite as one HTML file. For each cause of failures, and for scenarios that
 * passed as long as the file stays small, a run is repeated, so that it can be opened. request: for
 * each scenario, what its command is made of. Returns 0, or an exit code after a message. */
int muster_run_html(const char *path, const struct muster_report_suite *report,
                    const struct muster_suite *suite, const struct muster_failure_request *request,
                    const struct muster_registry *registry);

#endif
