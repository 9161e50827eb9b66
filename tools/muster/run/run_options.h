/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run`: reads its options. */
#ifndef MUSTER_TOOLS_RUN_OPTIONS_H
#define MUSTER_TOOLS_RUN_OPTIONS_H

#include "reports/report.h"
#include "tools/muster/cli/shared_options.h"
#include "tools/muster/cli/suite.h"

struct muster_run_request {
    struct muster_shared_options shared;
    const char *tags[MUSTER_SUITE_TAGS_MAX + 1];
    const char *names[MUSTER_SUITE_TAGS_MAX + 1]; /* -k: parts of names or paths */
    uint64_t max_events;                          /* 0: the limit in the file */
    bool stats; /* print the numbers of each scenario */
    bool fail_fast, check_all, quiet, no_color, trace_failures, trace_compact;
    bool last_failed, junit_files;
    bool logs;           /* stream the output of programs */
    bool verbose;        /* tell the story of every run, not only of failures */
    const char *trace_dir, *coverage, *cobertura, *collect;
    uint32_t min_coverage; /* in percent; 0: none */
};

extern const struct muster_option muster_run_options[];

/* Read the command line and find the scenario files. Returns 0, or an exit code after a message.
 * Errors of single paths are in suite->code; the other files are in the suite. */
int muster_run_read(struct muster_options *o, struct muster_run_request *r,
                    struct muster_suite *suite);

bool muster_run_writes_files(const struct muster_run_request *r);
/* Print the table of --coverage. */
void muster_run_print_coverage(FILE *out, const struct muster_coverage *coverage,
                               const struct muster_suite *suite);

#endif
