/* SPDX-License-Identifier: Apache-2.0 */
/* The results of a suite of runs, and the functions that print them.
 *
 * These functions do not report write errors: the caller checks the stream.
 */
#ifndef MUSTER_REPORTS_REPORT_H
#define MUSTER_REPORTS_REPORT_H

#include "sim/coverage/coverage.h"
#include "sim/os/outcome.h"
#include "sim/world.h"
#include "trace/reasons.h"

#include <stdio.h>

/* Everything that a report says of a failed run. Texts are never null. */
struct muster_report_failure {
    const char *property; /* or "expect", "determinism", "no_crash", … */
    const char *text;     /* the reason */
    const char *file;     /* the file with the expectation; empty for a property */
    uint32_t line, column;
    bool timed; /* `at` and `record` say when it failed */
    muster_time at;
    uint64_t record;
    const char *difference; /* of two runs with one seed: records that differ; else empty */
    const char *story;    /* lines that show how it came to that (story/story_lines.h); or empty */
    const char *command;  /* the command that repeats the run */
    const char *trace;    /* path of the trace; empty: none was written */
    const char *named_in; /* the file that names the property, and its line; empty: none does */
    uint32_t named_line;
    enum muster_failure_cause cause;
    bool of_all_seeds; /* the runs have failed together; this one alone may pass */
    const char *identity; /* see sim/cause.h */
    struct muster_evidence evidence;
};

/* An error in a file that did not load. */
struct muster_report_problem {
    const char *file, *text;
    uint32_t line, column; /* 0: the whole file */
};

struct muster_report_run {
    uint64_t seed;
    uint64_t hash, events;
    muster_dur simulated, wall;
    enum muster_report_code code;
    bool done; /* false if --fail-fast or an interrupt skipped it */
    bool expected_failure;
    bool exercised;                        /* any property */
    struct muster_report_failure *failure; /* null if it passed */
    struct muster_mistakes *mistakes;      /* null: none */
    uint32_t unreached;                    /* see muster_unreached */
};

/* Something in a scenario's file that is likely a mistake. */
struct muster_report_warning {
    char *file, *text;
    uint32_t line, column; /* 0: the whole file */
    char *entry; /* the entry or line that the runs have shown to be one; null: the file has */
};

struct muster_report_scenario {
    const char *name, *path, *defends; /* defends may be null */
    const char *change;                /* value of --with; null: the config is the file's */
    const char *process;               /* value of --process; null: its own */
    const char *expected;              /* the property that is expected to fail; null: none */
    /* If real processes play it: what the paths of its traces begin with; else null. */
    const char *real_traces;
    const char
        *not_played; /* why real processes cannot play it; null: no run is left out for that */
    uint32_t nodes;
    uint64_t seed_first, seed_last;
    muster_dur duration;            /* of a run that does not fail */
    struct muster_report_run *runs; /* one for each seed; null if the file did not load */
    struct muster_numbers *numbers; /* of each of them; null: not requested */
    const char *const *counters;    /* names of the process's own; may be null */
    enum muster_report_code broken; /* … with the reason, INVALID or IO … */
    const char *problem;            /* … and the first error; else null */
    const struct muster_report_problem *problems; /* all errors that were kept */
    uint32_t problem_count;
    const struct muster_report_warning *warnings;
    uint32_t warning_count;
    const char *case_name; /* of its only run in JUnit XML; null: runs are named by their seeds */
    const char *const *dropped; /* the checks that are off, ending with null; may be null */
    const char *const *notes;   /* likewise: messages that change no verdict */
};

struct muster_report_suite {
    const struct muster_report_scenario *scenarios;
    uint32_t count;
    muster_dur wall;                        /* duration of the whole suite */
    const struct muster_coverage *coverage; /* null: not requested */
    /* In JUnit XML, name the file of each test case, which the schema of Jenkins does not allow. */
    bool junit_files;
    const struct muster_config_coverage *config_coverage; /* null: not requested */
};

/* The totals of all runs of a scenario. */
struct muster_report_total {
    uint64_t runs, failed;
    uint64_t not_run; /* seeds that --fail-fast or an interrupt skipped */
    uint64_t hash;    /* hash of the runs' hashes, in the order of the seeds */
    uint64_t events;
    muster_dur simulated, wall;
    enum muster_report_code code; /* the most serious one */
};
void muster_report_sum(const struct muster_report_scenario *s, struct muster_report_total *total);

const char *muster_report_verdict(enum muster_report_code code);
/* The verdict of a scenario. A scenario without failures is "incomplete" if some seeds did not run,
 * and "not_run" if none did. */
const char *muster_report_total_verdict(const struct muster_report_total *total);

/* Write a rounded duration: "412 ms", "52.3 s", "30m00s", "5h12m". */
void muster_report_duration(muster_dur d, char *text, size_t size);
/* Write an exact virtual time: "52.3s", "0.000001s". */
void muster_report_instant(muster_time t, char *text, size_t size);

/* Write one record as a line for people. Returns the length, as snprintf does. */
size_t muster_report_record(char *line, size_t size, const struct muster_record *r,
                            const char *name, const struct muster_scenario *s);

/* The columns of the terminal behind a stream; 0 if it is none. */
uint32_t muster_report_width(FILE *out);
/* Print one line for a scenario, with fewer columns if the terminal is too narrow for all.
 * name_width: the length of the longest name. */
void muster_report_line(FILE *out, const struct muster_report_scenario *s, int name_width,
                        bool color);
/* Print a table with the numbers of all runs, if there are any. */
void muster_report_numbers(FILE *out, const struct muster_report_scenario *s);
/* Print the failed runs of a scenario, if any. */
void muster_report_failures(FILE *out, const struct muster_report_scenario *s, bool color);
/* Print the warnings about entries without effect. */
void muster_report_warnings(FILE *out, const struct muster_report_scenario *s, bool color);
void muster_report_summary(FILE *out, const struct muster_report_suite *suite, bool color);
/* Print annotations for GitHub: an ::error line for each error in a file that did not load, and for
 * each way in which runs of a scenario failed, with the first seed. */
void muster_report_github(FILE *out, const struct muster_report_scenario *s);

/* Write JUnit XML, which is valid whatever bytes names and texts contain. */
void muster_report_junit(FILE *out, const struct muster_report_suite *suite);
/* Write a JSON array of scenarios with their runs, then the coverage if there is any. */
void muster_report_json(FILE *out, const struct muster_report_suite *suite);

#endif
