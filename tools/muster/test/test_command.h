/* SPDX-License-Identifier: Apache-2.0 */
/* `muster test`, as the files of this directory share it; they are one mechanism. It writes a
 * scenario for a command, runs seeds of it, and gives a failure to the shrinker. */
#ifndef MUSTER_TOOLS_TEST_COMMAND_H
#define MUSTER_TOOLS_TEST_COMMAND_H

#include "reports/report.h"
#include "sim/document/document_parts.h"
#include "sim/runner/jobs.h"
#include "tools/muster/cli/shared_options.h"

#define TEST_PLAIN_SEED      1 /* it has no stalls */
#define TEST_EXIT_FAILED     1
#define TEST_EXIT_NO_VERDICT 3

struct test_request {
    char *const *command; /* ends with null */
    struct muster_shared_options shared; /* times of the search; MUSTER_NEVER: no limit */
    uint64_t seed_first, seed_last;      /* of the search */
    bool is_one_seed, keeps_going, starts_afresh, has_jobs, has_time;
    muster_dur timeout;  /* 0: not given */
    muster_dur max_stall;
    const char *findings;
    const char *collect; /* a directory; may be null */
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

/* What workers tell their parent, in shared memory. */
struct test_news {
    bool ran_nothing; /* by the totals of the first run */
    _Atomic uint64_t stalls; /* in all runs */
    bool may_have_clues;     /* a run that was shown has met a refusal, or made a lookup */
    /* Of the run without stalls: */
    muster_time began;        /* see struct muster_test_observer; 0: unknown */
    muster_dur start_up_wall; /* the real time until then */
    bool is_explained;        /* it has failed only because of tests that it names */
    int collect_error;        /* an errno, or 0 */
};

struct test_search {
    struct test_request request;
    const struct muster_registry *registry;
    const char *program, *directory;
    struct muster_memory memory;
    muster_dur duration;    /* of each run, at most */
    struct test_case *cases; /* the whole command comes first */
    uint32_t case_count;
    struct test_news *news;
    muster_time shared_until;         /* seeds share their start-up until then; 0: they do not */
    const struct muster_doc *ignored; /* the tests that fail without stalls; may be null */
    FILE *collected;                  /* files for --collect, until the end; may be null */
    uint32_t workers;                 /* for seeds */
    uint64_t runs;
    muster_dur cpu_left, time_left;
    muster_dur patience; /* real time after which the search abandons a run; 0: it never does */
};

/* ---- test_request.c ---- */

extern const struct muster_option test_options[];
/* Returns 0, or an exit code after a message. */
int test_request_read(struct muster_options *o, struct test_request *r);

/* ---- command_runs.c ---- */

#define TEST_SEEDS_PER_START 16

/* The seed with which the scenario for a seed of a case must run. */
uint64_t test_start_seed(const struct test_search *x, const struct test_case *c, uint64_t seed);
/* The scenario for a seed of a case, in *m. */
struct muster_doc *test_scenario(const struct test_search *x, const struct test_case *c,
                                 uint64_t seed, struct muster_memory *m);
/* The caller frees the result. Null after a message. */
struct muster_scenario *test_load(const struct test_search *x, const struct muster_doc *root);
/* Run a scenario in a worker. The program's standard output goes to `out`, and its standard error
 * and our notes go to `err`; either may be null. False if that was interrupted or impossible. */
bool test_run(const struct test_search *x, const struct muster_doc *root, uint64_t seed, FILE *out,
              FILE *err, struct muster_run_result *result);
/* Likewise, to standard output and error, for a run whose trace may be cached. */
void test_show_output(const struct test_search *x, const struct muster_scenario *s, uint64_t seed);
/* Like test_run, with a sink that also gets the records, in the worker. */
struct test_audience {
    FILE *out, *err;
    muster_record_sink sink; /* may be null */
    void *cookie;
};
bool test_run_watched(const struct test_search *x, const struct muster_doc *root, uint64_t seed,
                      const struct test_audience *audience, struct muster_run_result *result);
/* Go on with the seeds of all cases that have not failed, until one does or the budget is spent. */
enum muster_jobs_end test_run_seeds(struct test_search *x);
struct muster_report_run test_report_of(const struct muster_run_result *result);

/* ---- command_cases.c ---- */

/* Whether the command is a test binary of Go or Rust, whose tests can run alone. */
bool test_has_cases(struct test_search *x);
/* If so, add a case for each test that is not ignored. */
void test_add_cases(struct test_search *x);

/* ---- first_run.c ---- */

/* Run the whole command with a seed, as test_run does. is_shown: with its output and our notes, and
 * its files are collected. The plain seed also sets `shared_until` and `ignored`. */
bool test_run_first(struct test_search *x, uint64_t seed, bool is_shown,
                    struct muster_run_result *result);

/* ---- written_files.c ---- */

/* The files that a run has written. Empty when zeroed. */
struct test_files {
    const char *project; /* on the host; null: the command has not started */
    const char **paths;  /* on the node, sorted; some may be gone, or be directories */
    size_t count, capacity;
    struct muster_memory memory;
};
void test_files_see(struct test_files *files, const struct muster_record *r);
/* At the end of the run: name the files that the user may look for, add them to x->collected if
 * there is one, and empty *files. */
void test_files_finish(struct test_files *files, const struct test_search *x,
                       FILE *(*open_file)(int node, const char *path), FILE *notes);
/* Write the files in x->collected, if any. Returns 0, or an exit code after a message. */
int test_files_save(struct test_search *x);

/* ---- host_servers.c ---- */

/* The node's own ports that have refused and accepted connections. Empty when zeroed. */
struct test_ports {
    bool has_refused[UINT16_MAX + 1], has_accepted[UINT16_MAX + 1];
};
void test_ports_see(struct test_ports *ports, const struct muster_record *r);
/* Name those that have only refused, although the host listens on them. */
void test_ports_report(const struct test_ports *ports, FILE *notes);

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
/* As test_report_failure, for a warning under --strict. */
int test_report_strict(struct test_search *x, const struct muster_run_result *result,
                       struct muster_report_run *run);
/* Shrink, show and save the failure of a case. Returns the exit code; 0: it does not count. */
int test_explain(struct test_search *x, struct test_case *c);
/* `go test` deletes such a binary. `go test -c` builds it in the working directory instead. */
bool test_is_temporary(const char *program);

#endif
