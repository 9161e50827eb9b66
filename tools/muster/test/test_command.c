/* SPDX-License-Identifier: Apache-2.0 */
/* `muster test` runs a command once as it is, and then searches for stalls that make it fail. */
#include "tools/muster/test/test_command.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "reports/printed_text.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/runner/budget.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/result_files.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FIRST_TIMEOUT  (3600 * MUSTER_SECOND)
#define TIMEOUT_FACTOR 4
#define TIMEOUT_MARGIN (120 * MUSTER_SECOND)
#define PATIENCE_MIN   (10 * MUSTER_SECOND)
#define SLOWDOWN_MAX   10 /* of a run by its breakpoints */
#define NO_TEST        "it ran no test: all were skipped, or none was found"

/* The unreported failure with the lowest seed, or null. */
static struct test_case *next_failure(const struct test_search *x)
{
    struct test_case *first = NULL;
    for (struct test_case *c = x->cases; c < x->cases + x->case_count; c++)
        if (c->failure && !c->is_reported && (!first || c->failure->seed < first->failure->seed))
            first = c;
    return first;
}

/* Each worker needs a snapshot of its own. Unless told otherwise, use so few that a budget of CPU
 * time is not mostly spent on start-ups. */
static uint32_t count_workers(const struct test_search *x, muster_dur first_wall)
{
    const struct test_request *q = &x->request;
    const muster_dur start_up = x->news->start_up_wall;
    if (x->shared_until == 0 || q->has_jobs || q->shared.cpu_time == MUSTER_NEVER)
        return q->shared.jobs;
    const muster_dur tests = TEST_SEEDS_PER_START * muster_time_since(first_wall, start_up);
    return (uint32_t)muster_time_min(1 + tests / (2 * start_up + 1), q->shared.jobs);
}

static int search(struct test_search *x, const struct muster_run_result *first)
{
    const struct test_request *q = &x->request;
    const muster_dur budget = muster_time_min(q->shared.time, q->shared.cpu_time);
    int code = 0;
    if (!q->timeout)
        x->duration =
            TIMEOUT_FACTOR * first->simulated / MUSTER_SECOND * MUSTER_SECOND + TIMEOUT_MARGIN;
    if (budget != MUSTER_NEVER)
        x->patience = budget + PATIENCE_MIN + SLOWDOWN_MAX * first->wall;
    if (q->has_time)
        muster_budget_set(q->shared.time, q->shared.cpu_time);
    x->workers = count_workers(x, first->wall);
    test_add_cases(x);
    while (!muster_interrupted && (code != TEST_EXIT_FAILED || x->request.keeps_going)) {
        if (!next_failure(x) && test_run_seeds(x) == MUSTER_JOBS_FAILED)
            return code ? code : TEST_EXIT_NO_VERDICT;
        struct test_case *c = next_failure(x);
        if (!c)
            break;
        c->is_reported = true;
        const int own = test_explain(x, c);
        if (own && code != TEST_EXIT_FAILED)
            code = own;
    }
    return code;
}

/* The first run has failed. */
static void search_other_tests(struct test_search *x, struct muster_run_result *first)
{
    const bool can_go_on = x->news->is_explained || test_has_cases(x);
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    if (can_go_on && !x->request.keeps_going)
        fputs("  to search the other tests for races, pass --keep-going\n", stderr);
    if (!can_go_on && x->request.keeps_going)
        fputs("  cannot keep going: the command did not end with a report of failed tests, and\n"
              "  totals that count no other failure\n",
              stderr);
    muster_printed_end();
    if (!can_go_on || !x->request.keeps_going)
        return;
    for (const struct muster_doc *name = muster_doc_child(x->ignored, 0); name; name = name->next)
        muster_inert_printf(stderr, "  the search ignores %s\n", name->text);
    if (!x->ignored) { /* as after a panic or a hang, the others can only run alone */
        x->cases->failure = first;
        x->cases->is_reported = true;
    }
    if (search(x, first) == 0)
        fprintf(stderr, "  no other test failed in %" PRIu64 " runs with %" PRIu64 " stalls\n",
                x->runs, (uint64_t)x->news->stalls);
}

static void print_pass(const struct test_search *x, muster_dur simulated)
{
    const uint64_t stalls = x->news->stalls;
    uint64_t fewest = UINT64_MAX;
    unsigned alone = 0;
    char time[32];
    for (uint32_t i = 1; i < x->case_count; i++) {
        if (x->cases[i].failure)
            continue;
        alone++;
        fewest = muster_time_min(fewest, x->cases[i].run_count);
    }
    muster_report_duration(simulated, time, sizeof time);
    muster_inert_printf(stderr, "%s  %s  %" PRIu64 " %s, %" PRIu64 " %s; %s of virtual time%s\n",
                        muster_interrupted ? "interrupted" : "passed", x->cases[0].name,
                        x->runs + 1, x->runs ? "runs" : "run", stalls,
                        stalls == 1 ? "stall" : "stalls", time, x->runs ? " in the first" : "");
    if (fewest == 0)
        fputs("  some tests never ran with stalls; raise --cpu-time\n", stderr);
    else if (fewest != UINT64_MAX)
        fprintf(stderr, "  %u of %u tests also ran alone, each with at least %" PRIu64 " %s\n",
                alone, (unsigned)x->case_count - 1, fewest, fewest == 1 ? "seed" : "seeds");
    if (stalls == 0 && x->runs > 0)
        fputs("  no thread was stalled, so this pass says little about races; stalls need several\n"
              "  threads that run Go, Java, Python, or C, C++ or Rust with debug information\n",
              stderr);
}

/* If the search deserves a warning, turn the result of the first run into a failure. */
static bool fails_strictly(const struct test_search *x, struct muster_run_result *first)
{
    char text[sizeof first->text];
    const char *why = NULL;
    for (uint32_t i = 1; i < x->case_count; i++)
        if (!x->cases[i].failure && x->cases[i].run_count == 0)
            why = "some tests never ran with stalls; raise --cpu-time";
    if (x->news->stalls == 0 && x->request.max_stall > 0 && !x->request.is_one_seed)
        why = "no thread was stalled, so a pass says little about races";
    if (first->mistakes.count > 0)
        why = muster_mistake_describe(&first->mistakes.at[0], text, sizeof text);
    if (why)
        muster_run_result_fail(first, MUSTER_CAUSE_UNMET, "strict", why);
    return why != NULL;
}

static struct muster_report_scenario report_of(const char *name, struct muster_report_run *runs,
                                               uint64_t count)
{
    return (struct muster_report_scenario){.name = name,
                                           .path = "",
                                           .nodes = 1,
                                           .seed_first = runs[0].seed,
                                           .seed_last = runs[count - 1].seed,
                                           .runs = runs};
}

/* Also frees the runs. Returns 0, or an exit code after a message. */
static int write_results(struct test_search *x, struct muster_report_run *first, muster_dur wall)
{
    struct muster_report_scenario *all =
        muster_memory_take(&x->memory, (1 + x->case_count) * sizeof *all);
    struct muster_report_suite suite = {.scenarios = all, .wall = wall};
    all[suite.count++] = report_of(x->cases[0].name, first, 1);
    for (const struct test_case *c = x->cases; c < x->cases + x->case_count; c++)
        if (c->run_count > 0)
            all[suite.count++] = report_of(c->name, c->runs, c->run_count);
    const struct muster_search_results results = {suite, x->registry, .leaves_output = true};
    const int error = muster_results_write(x->request.shared.json, &suite, muster_report_json);
    const int code = muster_more_severe(error,
                                        muster_results_report(&x->request.shared, &results));
    for (uint32_t i = 0; i < suite.count; i++)
        for (uint64_t k = 0; k <= all[i].seed_last - all[i].seed_first; k++)
            muster_failure_free(all[i].runs[k].failure);
    for (uint32_t i = 0; i < x->case_count; i++)
        free(x->cases[i].runs);
    return code;
}

static int run_command(const struct muster_options *o, struct test_search *x)
{
    const struct test_request *q = &x->request;
    const muster_time before = muster_runner_now();
    const uint64_t seed = q->is_one_seed ? q->seed_first : TEST_PLAIN_SEED;
    const struct muster_doc *root = test_scenario(x, x->cases, seed, &x->memory);
    struct muster_scenario *valid = test_load(x, root);
    struct muster_run_result result;
    int code = valid ? muster_outputs_spare(o, valid) : MUSTER_EXIT_USAGE;
    muster_scenario_free(valid);
    if (code)
        return code;
    /* What another seed means depends on the plain run. */
    if ((seed != TEST_PLAIN_SEED && !test_run_first(x, TEST_PLAIN_SEED, false, &result)) ||
        !test_run_first(x, seed, true, &result))
        return muster_interrupted ? MUSTER_EXIT_INTERRUPTED : TEST_EXIT_NO_VERDICT;
    struct muster_report_run first = test_report_of(&result);
    if (result.code != MUSTER_REPORT_PASSED)
        code = test_report_failure(x, x->cases, &result, &first);
    if (q->seed_first <= q->seed_last && code == 0)
        code = search(x, &result);
    else if (q->seed_first <= q->seed_last && code == TEST_EXIT_FAILED)
        search_other_tests(x, &result);
    if (code == 0 && x->news->ran_nothing) {
        muster_run_result_fail(&result, MUSTER_CAUSE_UNEXERCISED, "tests", NO_TEST);
        code = test_report_strict(x, &result, &first);
    }
    if (code == 0 && q->shared.strict && !muster_interrupted && fails_strictly(x, &result))
        code = test_report_strict(x, &result, &first);
    muster_printed_begin(stderr, MUSTER_PRINTED_SUMMARY, true);
    if (code == 0)
        print_pass(x, result.simulated);
    muster_printed_end();
    code = muster_more_severe(code, test_files_save(x));
    code = muster_more_severe(code, write_results(x, &first, muster_runner_now() - before));
    return code == 0 && muster_interrupted ? MUSTER_EXIT_INTERRUPTED : code;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    char directory[PATH_MAX];
    struct test_case whole = {0};
    struct test_search x = {
        .registry = registry, .program = o->argv[0], .cases = &whole, .case_count = 1};
    int code = test_request_read(o, &x.request);
    if (code)
        return code;
    x.directory = getcwd(directory, sizeof directory);
    if (!x.directory) {
        muster_options_say("cannot find the working directory: %s", strerror(errno));
        return MUSTER_EXIT_IO;
    }
    whole.name = muster_path_name(x.request.command[0]);
    x.duration = x.request.timeout ? x.request.timeout : FIRST_TIMEOUT;
    x.cpu_left = x.request.shared.cpu_time;
    x.time_left = x.request.shared.time;
    x.news = muster_subprocess_share(sizeof *x.news);
    if (!x.news)
        muster_memory_short();
    muster_catch_interrupts();
    code = run_command(o, &x);
    muster_budget_close(muster_options_say, "a seed's run and the report of a failure");
    if (x.collected)
        (void)fclose(x.collected);
    muster_subprocess_unshare(x.news, sizeof *x.news);
    muster_memory_free(&x.memory);
    return code;
}

const struct muster_command muster_command_test = {
    .name = "test",
    .operands = "-- COMMAND…",
    .summary = "run a test suite in virtual time, and stall its threads to find races",
    .options = test_options,
    .run = run,
    MUSTER_COMMON_OPTIONS("--seeds", "--seed", "--time", "--cpu-time", "--output", "--junit",
                          "--jobs"),
};
