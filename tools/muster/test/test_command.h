/* SPDX-License-Identifier: Apache-2.0 */
/* `muster test`, as the files of this directory share it; they are one mechanism. It writes a
 * scenario for a command, runs seeds of it, and gives a failure to the shrinker. */
#ifndef MUSTER_TOOLS_TEST_COMMAND_H
#define MUSTER_TOOLS_TEST_COMMAND_H

#include "reports/report.h"
#include "sim/runner/jobs.h"
#include "sim/scenario/document_parts.h"
#include "tools/muster/shared_options.h"

#define TEST_PLAIN_SEED      1 /* it has no stalls */
#define TEST_EXIT_FAILED     1
#define TEST_EXIT_NO_VERDICT 3

struct test_request {
    char *const *command; /* ends with null */
    struct muster_shared_options shared; /* times of the search; MUSTER_NEVER: no limit */
    uint64_t seed_first, seed_last;      /* of the search */
    bool is_one_seed, keeps_going;
    muster_dur timeout;  /* 0: not given */
    muster_dur max_stall;
    const char *findings;
};

/* The whole command, or one of its tests. */
struct test_case {
    const char *name;
    const char *arguments[3];          /* that follow the command's; ends with null */
    struct muster_report_run *runs;    /* from `seed_first` on; on the heap */
    uint64_t run_count;
    struct muster_run_result *failure; /* with the lowest seed; null: none */
    bool is_reported;
};

struct test_search {
    struct test_request request;
    const struct muster_registry *registry;
    const char *program, *directory;
    struct muster_memory memory;
    muster_dur duration;    /* of each run, at most */
    struct test_case *cases; /* the whole command comes first */
    uint32_t case_count;
    _Atomic uint64_t *stalls; /* in all runs; shared with the workers */
    uint64_t runs;
    muster_dur cpu_left, time_left;
    muster_dur patience; /* real time after which the search abandons a run; 0: it never does */
};

/* ---- test_request.c ---- */

extern const struct muster_option test_options[];
/* Returns 0, or an exit code after a message. */
int test_request_read(struct muster_options *o, struct test_request *r);

/* ---- command_runs.c ---- */

/* The scenario for a seed of a case, in *m. */
struct muster_doc *test_scenario(const struct test_search *x, const struct test_case *c,
                                 uint64_t seed, struct muster_memory *m);
/* The caller frees the result. Null after a message. */
struct muster_scenario *test_load(const struct test_search *x, const struct muster_doc *root);
/* Run a scenario in a worker. The program's standard output goes to `out`, and its standard error
 * and our notes go to `err`; either may be null. False if that was interrupted or impossible. */
bool test_run(const struct test_search *x, const struct muster_doc *root, uint64_t seed, FILE *out,
              FILE *err, struct muster_run_result *result);
/* Go on with the seeds of all cases that have not failed, until one does or the budget is spent. */
enum muster_jobs_end test_run_seeds(struct test_search *x);
struct muster_report_run test_report_of(const struct muster_run_result *result);

/* ---- command_cases.c ---- */

/* Add a case for each test, if the command is a test binary of Go or Rust. */
void test_add_cases(struct test_search *x);

/* ---- discarded_files.c ---- */

/* The files that a run has written, and that its user may look for. Empty when zeroed. */
struct test_files {
    struct test_file *first;
    struct muster_memory memory;
};
void test_files_see(struct test_files *files, const struct test_search *x,
                    const struct muster_record *r);
/* Print a note about them, if there are any, and empty *files. */
void test_files_report(struct test_files *files, FILE *out);

/* ---- needed_variables.c ---- */

/* The names of our environment variables without which a finding does not fail like this, as a
 * list in x->memory. */
const struct muster_doc *test_needed_variables(struct test_search *x,
                                               const struct muster_scenario *finding,
                                               const struct muster_run_result *failure);

/* ---- command_findings.c ---- */

/* Print the verdict of a run that did not pass, and put it into *run. Returns the exit code. */
int test_report_failure(struct test_search *x, const struct test_case *c,
                        const struct muster_run_result *result, struct muster_report_run *run);
/* The same for a warning under --strict. */
int test_report_strict(struct test_search *x, const struct muster_run_result *result,
                       struct muster_report_run *run);
/* Shrink, show and save the failure of a case. Returns the exit code; 0: it does not count. */
int test_explain(struct test_search *x, struct test_case *c);

#endif
