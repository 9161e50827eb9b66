/* SPDX-License-Identifier: Apache-2.0 */
/* The warnings of a scenario: what `muster lint` says of its file, entries of its timeline that had
 * no effect in any run, and what its members did that is likely a typing mistake. */
#ifndef MUSTER_TOOLS_WARNINGS_H
#define MUSTER_TOOLS_WARNINGS_H

#include "reports/report.h"
#include "sim/runner/run_scenario.h"
#include "sim/world/goals.h"

struct muster_suite; /* tools/muster/suite.h */
struct muster_suite_entry;

/* What the entries of all scenarios of a suite have done, shared with the workers. */
struct muster_deeds {
    uint8_t *at; /* MUSTER_ENTRY_*, a byte for each entry */
    size_t size;
    size_t *first; /* by scenario */
    struct muster_goals *goals; /* by scenario */
    size_t goals_size;
};

/* False when memory is short. */
bool muster_deeds_open(struct muster_deeds *x, const struct muster_suite *suite);
void muster_deeds_close(struct muster_deeds *x);

/* Copy the mistakes of a run to the heap; null if there are none. */
struct muster_mistakes *muster_mistakes_keep(const struct muster_mistakes *made);
/* Print the mistakes of a campaign or a search as warnings, on standard error. */
void muster_mistakes_print(const struct muster_mistakes *all);
/* Add a warning for each goal that no run has reached. */
struct muster_warnings;
void muster_goals_list(const struct muster_goals *all, struct muster_warnings *to);

/* Hand the warnings of a scenario to its report, with the mistakes of its members. If all its runs
 * have passed, entries without effect are among them, unless they are optional or have a warning
 * already. measures: the runs are for their statistics, so they need not check anything. */
void muster_warnings_report(struct muster_suite_entry *e, const uint8_t *deeds,
                            const struct muster_goals *goals, struct muster_report_scenario *s,
                            bool measures);

#endif
