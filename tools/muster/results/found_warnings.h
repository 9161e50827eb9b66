/* SPDX-License-Identifier: Apache-2.0 */
/* The warnings of a scenario: what `muster lint` says of its file, and what its members did that is
 * likely a typing mistake. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_FOUND_WARNINGS_H
#define MUSTER_TOOLS_MUSTER_RESULTS_FOUND_WARNINGS_H

#include "reports/report.h"
#include "sim/runner/run_scenario.h"

struct muster_suite_entry; /* tools/muster/cli/suite.h */

/* Copy the mistakes of a run to the heap; null if there are none. */
struct muster_mistakes *muster_mistakes_keep(const struct muster_mistakes *made);

/* Hand the warnings of a scenario to its report, with the mistakes of its members. measures: the
 * runs are for their statistics, so they need not check anything. */
void muster_warnings_report(struct muster_suite_entry *e, struct muster_report_scenario *s,
                            bool measures);

#endif
