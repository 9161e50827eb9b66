/* SPDX-License-Identifier: Apache-2.0 */
/* What `muster explore` has found, in a model or a program, for --strict and the reports. */
#ifndef MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_RESULTS_H
#define MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_RESULTS_H

#include "sim/campaign/finding_file.h"
#include "sim/search/crash_points.h"
#include "tools/muster/explore/explore_options.h"
#include "tools/muster/results/written_run.h"

#include <limits.h>

#define MUSTER_EXPLORE_FINDINGS_MAX 10

/* The caller sets the first two fields, and zeroes the rest. */
struct muster_explore_results {
    const struct muster_shared_options *shared;
    int reserved_output; /* see muster_results_reserve_output */
    struct muster_warnings warnings;
    struct muster_report_run finding[MUSTER_EXPLORE_FINDINGS_MAX]; /* own their failures */
    char path[MUSTER_EXPLORE_FINDINGS_MAX][PATH_MAX];
    uint32_t finding_count;
    struct muster_crash_totals crashes; /* zero for a model */
    struct muster_written_run written;
    struct muster_check_list checks;
};

/* Run `s`, which must outlive *x, as it is written. Returns 0 if the search can begin, or an exit
 * code. */
int muster_explore_begin(struct muster_explore_results *x,
                         const struct muster_explore_options *options,
                         const struct muster_scenario *s, const struct muster_registry *registry);
/* After the search, report a failure of those runs unless it has a finding, and judge and print the
 * checks. Completes *runs. Returns 0 or an exit code. */
int muster_explore_judge(struct muster_explore_results *x, struct muster_check_runs *runs,
                         const char *path, const char *program);

/* Print a failure's summary and command, and keep it. `path` is the file of `s`, which may be null
 * after an error. `program` is the name by which muster was called. */
void muster_explore_add_finding(struct muster_explore_results *x,
                                const struct muster_run_result *run,
                                const struct muster_scenario *s, const char *path,
                                const char *program);
/* Confirm, save and print the failure of an input. own: as for muster_finding_describe. output: the
 * value of -o, or null. remark: follows the file's name; may be null. Returns the exit code. */
int muster_explore_keep(struct muster_explore_results *x, struct muster_finding_file *file,
                        const struct muster_doc *input, const struct muster_doc *own,
                        const char *output, const char *remark);
/* Print the warnings of all runs, and keep them. */
void muster_explore_add_mistakes(struct muster_explore_results *x,
                                 const struct muster_mistakes *all);

/* Apply --strict to the search's exit code, write the reports, and free *x. `s` is null if it did
 * not load. Returns the command's exit code. */
int muster_explore_conclude(struct muster_explore_results *x,
                            const struct muster_explore_options *options,
                            const struct muster_registry *registry, const struct muster_scenario *s,
                            int code);

#endif
