/* SPDX-License-Identifier: Apache-2.0 */
/* `muster test` runs a command once as it is, and then searches for stalls that make it fail. */
#include "tools/muster/test/test_command.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "sim/world/merge_mistakes.h"
#include "tools/muster/failure.h"
#include "tools/muster/output_checks.h"
#include "tools/muster/result_files.h"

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

/* The unreported failure with the lowest seed, or null. */
static struct test_case *next_failure(const struct test_search *x)
{
    struct test_case *first = NULL;
    for (struct test_case *c = x->cases; c < x->cases + x->case_count; c++)
        if (c->failure && !c->is_reported && (!first || c->failure->seed < first->failure->seed))
            first = c;
    return first;
}

static int search(struct test_search *x)
{
    int code = 0;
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

static void print_pass(const struct test_search *x, muster_dur simulated)
{
    const uint64_t stalls = *x->stalls;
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
              "  threads that run Go, Python, or C, C++ or Rust with debug information\n",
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
    if (*x->stalls == 0 && x->request.max_stall > 0 && !x->request.is_one_seed)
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
    const int code = muster_report_graver(error,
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
    if (!test_run(x, root, seed, stdout, stderr, &result))
        return muster_interrupted ? MUSTER_EXIT_INTERRUPTED : TEST_EXIT_NO_VERDICT;
    struct muster_report_run first = test_report_of(&result);
    if (result.code != MUSTER_REPORT_PASSED) {
        code = test_report_failure(x, x->cases, &result, &first);
    } else if (q->seed_first <= q->seed_last) {
        if (!q->timeout)
            x->duration =
                TIMEOUT_FACTOR * result.simulated / MUSTER_SECOND * MUSTER_SECOND + TIMEOUT_MARGIN;
        const muster_dur budget = muster_time_min(q->shared.time, q->shared.cpu_time);
        if (budget != MUSTER_NEVER)
            x->patience = budget + PATIENCE_MIN + SLOWDOWN_MAX * result.wall;
        code = search(x);
    }
    if (code == 0 && q->shared.strict && !muster_interrupted && fails_strictly(x, &result))
        code = test_report_strict(x, &result, &first);
    if (code == 0)
        print_pass(x, result.simulated);
    code = muster_report_graver(code, write_results(x, &first, muster_runner_now() - before));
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
    x.stalls = muster_subprocess_share(sizeof *x.stalls);
    if (!x.stalls)
        muster_memory_short();
    muster_catch_interrupts();
    code = run_command(o, &x);
    muster_subprocess_unshare((void *)x.stalls, sizeof *x.stalls);
    muster_memory_free(&x.memory);
    return code;
}

const struct muster_command muster_command_test = {
    .name = "test",
    .operands = "-- COMMAND…",
    .summary = "run a test suite in virtual time, and stall its threads to find races",
    .options = test_options,
    .run = run,
    MUSTER_COMMON_OPTIONS("--seeds", "--seed", "--cpu-time", "--output", "--junit", "--jobs"),
};
