/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the result of a failed run into the failure that reports print. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_FAILURE_H
#define MUSTER_TOOLS_MUSTER_RESULTS_FAILURE_H

#include "reports/report.h"
#include "reports/story/story_lines.h"
#include "sim/runner/run_scenario.h"

struct muster_failure_request {
    const struct muster_scenario *scenario;
    const char *path;    /* of the scenario, as on the command line */
    const char *program; /* name of the program, as it was called */
    const char *process; /* value of --process; may be null */
    const char *change;  /* value of --with; may be null */
    const char *time;    /* see time_option.h; may be null */
    uint64_t max_events; /* value of --max-events; 0: not given */
    bool real;           /* --real was given */
    bool strict;         /* the failure needs --strict … */
    uint64_t seeds_before; /* … or so many seeds before its own */
    bool needs_search;     /* … or the search around a finding, which any --seed turns off */
    const struct muster_scenario *found; /* the input of that search that failed; else null */
};

/* The command that repeats a run, as a shell takes it, from the heap; null when memory is short.
 * check: it runs the seed twice and compares. */
char *muster_failure_command(const struct muster_failure_request *request, uint64_t seed,
                             bool check);

/* Create the report of a failure on the heap. Null when memory is short. */
struct muster_report_failure *muster_failure_make(const struct muster_run_result *result,
                                                  const struct muster_failure_request *request);
/* Repeat the run, and keep its story and its trace: see repeat_run.h. trace, look: may be null.
 * Returns 0, or MUSTER_EXIT_IO after a message if the trace cannot be written. */
int muster_failure_repeat(struct muster_report_failure *f, uint64_t seed,
                          const struct muster_failure_request *request, const char *trace,
                          bool compact, const struct muster_story_look *look);
/* story: from the heap, and the failure's from now on; null changes nothing. */
void muster_failure_set_story(struct muster_report_failure *f, char *story);
void muster_failure_free(struct muster_report_failure *f);

/* Print "PROGRAM run PATH", with quotes where a shell needs them. */
void muster_failure_print_run(FILE *out, const char *program, const char *path);

#endif
