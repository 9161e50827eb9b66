/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run`: reads its options and writes its result files. */
#ifndef MUSTER_TOOLS_RUN_OPTIONS_H
#define MUSTER_TOOLS_RUN_OPTIONS_H

#include "reports/report.h"
#include "tools/muster/options.h"
#include "tools/muster/suite.h"

#define MUSTER_RUN_CHANGES_MAX 8

struct muster_run_request {
    const char *tags[MUSTER_SUITE_TAGS_MAX + 1];
    uint32_t tag_count;
    const char *names[MUSTER_SUITE_TAGS_MAX + 1]; /* -k: parts of names or paths */
    uint32_t name_count;
    bool seeded; /* --seed or --seeds replaces the seeds in the file */
    uint64_t seed_first, seed_last;
    uint64_t max_events;                             /* 0: the limit in the file */
    uint32_t jobs;                                   /* 0: not given */
    const char *changes[MUSTER_RUN_CHANGES_MAX + 1]; /* values of --with; ends with null */
    uint32_t change_count;
    bool stats; /* print the numbers of each scenario */
    bool fail_fast, check_all, quiet, no_color, github, trace_failures, trace_compact;
    bool last_failed, junit_files;
    bool real;           /* musterd plays the members of muster */
    bool logs;           /* stream the output of programs */
    bool strict;         /* warnings are failures */
    bool verbose;        /* tell the story of every run, not only of failures */
    const char *process; /* script to run instead of each scenario's process; may be null */
    const char *time;    /* see time_option.h; may be null */
    const char *junit, *json, *html, *trace_dir, *coverage, *collect;
};

extern const struct muster_option muster_run_options[];

/* Read the command line and find the scenario files. Returns 0, or an exit code after a message.
 * Errors of single paths are in suite->code; the other files are in the suite. */
int muster_run_read(struct muster_options *o, struct muster_run_request *r,
                    struct muster_suite *suite);

/* True if a result file is "-", standard output. The report for people then goes to standard error.
 */
bool muster_run_takes_output(const struct muster_run_request *r);

bool muster_run_writes_files(const struct muster_run_request *r);
/* Create the folder of --trace-dir, which may be null. False after a message. */
bool muster_run_make_trace_dir(const char *dir);
/* Print the table of --coverage. */
void muster_run_print_coverage(FILE *out, const struct muster_coverage *coverage,
                               const struct muster_suite *suite);

/* Write the requested result files. Returns 0, or an exit code after a message. */
int muster_run_write(const struct muster_run_request *r, const struct muster_report_suite *suite);

#endif
