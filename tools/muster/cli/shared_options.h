/* SPDX-License-Identifier: Apache-2.0 */
/* The options that mean the same in several commands, as rows for their tables. A row takes its
 * help text where the default depends on the command. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_SHARED_OPTIONS_H
#define MUSTER_TOOLS_MUSTER_CLI_SHARED_OPTIONS_H

#include "sim/runner/jobs.h"
#include "tools/muster/cli/options.h"

#define MUSTER_CHANGES_MAX 8

/* Zero and null stand for options that were not given. */
struct muster_shared_options {
    const char *changes[MUSTER_CHANGES_MAX + 1]; /* values of --with; ends with null */
    const char *process;
    const char *clock; /* see time_option.h */
    bool real, strict;

    uint32_t seeded; /* how many --seed and --seeds there were */
    uint64_t seed_first, seed_last;
    muster_dur time, cpu_time;
    uint32_t jobs;

    const char *json, *junit, *html;
    bool github;
};

#define MUSTER_SHARED(kind, field)                                                                 \
    MUSTER_OPTION_INTO(kind, muster_shared_options, field), .is_shared = true
#define MUSTER_PARSED_BY(function) .parse = function, .is_shared = true

/* ---- changing scenarios ---- */

#define MUSTER_CHANGE_OPTIONS(remark)                                                              \
    {"--with", "KEY=VALUE",                                                                        \
     "override a parameter or a config key; --with FILE overrides several, or the process and "    \
     "its config" remark,                                                                          \
     MUSTER_SHARED(TEXTS, changes), .parse = muster_parse_change, .path = MUSTER_PATH_INPUT},      \
    {"--process", "FILE.lua", "run this script instead of the process that a scenario names",      \
     MUSTER_SHARED(TEXT, process), .path = MUSTER_PATH_INPUT}
#define MUSTER_CLOCK_OPTION(help) {"--clock", "CLOCK", help, MUSTER_PARSED_BY(muster_parse_clock)}
#define MUSTER_VIRTUAL_CLOCK_HELP "run programs in 'virtual' time [as in the file]"
#define MUSTER_REAL_OPTION(help)   {"--real", NULL, help, MUSTER_SHARED(FLAG, real)}
#define MUSTER_STRICT_OPTION(help) {"--strict", NULL, help, MUSTER_SHARED(FLAG, strict)}

/* ---- setting a budget ---- */

#define MUSTER_SEED_OPTION(help)  {"--seed", "N", help, MUSTER_PARSED_BY(muster_parse_seed)}
#define MUSTER_SEEDS_OPTION(help) {"--seeds", "A..B", help, MUSTER_PARSED_BY(muster_parse_seeds)}
#define MUSTER_JOBS_OPTION(help)                                                                   \
    {"--jobs", "N", help, "-j", MUSTER_SHARED(NUMBER, jobs), .least = 1, .most = MUSTER_JOBS_MAX}
#define MUSTER_TIME_OPTIONS(help)                                                                  \
    {"--time", "T", help, MUSTER_PARSED_BY(muster_parse_time)},                                    \
    {"--cpu-time", "T", "like --time, but count the CPU time of all workers and programs",         \
     MUSTER_SHARED(TIME, cpu_time), .least = 1}

/* ---- writing reports ---- */

#define MUSTER_REPORT_OPTIONS(json_help)                                                           \
    {"--json", "FILE", json_help, MUSTER_SHARED(TEXT, json), .path = MUSTER_PATH_REPORT},          \
    {"--junit", "FILE", "write JUnit XML", MUSTER_SHARED(TEXT, junit),                             \
     .path = MUSTER_PATH_REPORT},                                                                  \
    {"--html", "FILE", "write an HTML report with details of failures", MUSTER_SHARED(TEXT, html), \
     .path = MUSTER_PATH_REPORT},                                                                  \
    {"--github", NULL, "print annotations for GitHub", MUSTER_SHARED(FLAG, github)}
#define MUSTER_CODE_COVERAGE_OPTION                                                                \
    {"--code-coverage", "DIR",                                                                     \
     "write the lines that programs reach to lcov.info and index.html in this directory"}

/* For the rows above. */
const char *muster_parse_change(void *shared, const char *value);
const char *muster_parse_clock(void *shared, const char *value);
const char *muster_parse_seed(void *shared, const char *value);
const char *muster_parse_seeds(void *shared, const char *value);
const char *muster_parse_time(void *shared, const char *value);

/* The next two return 0, or an exit code after a message. */

/* Like muster_options_read, for a command that repeats runs of one variant of each scenario: it
 * takes one --with, and only virtual time. */
int muster_search_options_read(struct muster_options *o, void *request,
                               struct muster_shared_options *shared);
/* Once the command line is known to be valid: check its files, and start --code-coverage. */
int muster_shared_options_start(const struct muster_options *o,
                                const struct muster_shared_options *shared);

/* Whether a report goes to standard output. Text for people then goes to standard error. */
bool muster_reports_take_output(const struct muster_shared_options *shared);
/* With --html, keep from now on what the command prints, and the paths on its command line, for
 * the report. muster_shared_options_start does that too. */
void muster_shared_options_keep_output(const struct muster_options *o,
                                       const struct muster_shared_options *shared);

#endif
