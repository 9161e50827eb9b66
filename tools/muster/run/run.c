/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run` runs scenarios with their seeds in workers, and reports them in their order. */
#include "reports/comparison.h"
#include "reports/coverage_report.h"
#include "reports/printed_text.h"
#include "sim/hosts/command/command_process.h"
#include "sim/runner/jobs.h"
#include "sim/scenario/stored/finding_key.h"
#include "tools/muster/cli/lost_reader.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/results/all_seeds.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/found_warnings.h"
#include "tools/muster/results/last_failed.h"
#include "tools/muster/results/repeat_run.h"
#include "tools/muster/results/result_files.h"
#include "tools/muster/run/run_collect.h"
#include "tools/muster/run/run_finding.h"
#include "tools/muster/run/run_html.h"
#include "tools/muster/run/run_state.h"
#include "tools/muster/run/run_traces.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define WATCHED_MAX    3 /* failures of one scenario that are repeated to get their last events */

/* ---- in a worker ---- */

static bool open_worker(void *cookie)
{
    struct run *x = cookie;
    x->runner.check_all = x->request.check_all;
    x->runner.compact = x->request.trace_compact;
    x->runner.coverage = x->coverage;
    x->runner.on_failure = muster_progress_fail;
    x->real.watch = muster_progress_record;
    x->runner.watch_cookie = x->real.watch_cookie = &x->progress;
    return muster_runner_open(&x->runner);
}

static void count_rule(void *cookie, uint32_t rule, const struct muster_record *)
{
    const struct run *x = cookie;
    muster_config_coverage_add(x->rules, x->rule_index[rule], MUSTER_BY_SCENARIO);
}

static void watch_rules(void *progress, const struct muster_world *w, const struct muster_record *r)
{
    struct run *x = (void *)((char *)progress - offsetof(struct run, progress));
    muster_progress_record(progress, w, r);
    muster_rule_watch_record(&x->rule_watch, r);
}

static void choose_watch(struct run *x, uint32_t scenario)
{
    const struct muster_scenario_rules *s = x->rules ? &x->rules->scenarios[scenario] : NULL;
    const bool has_rules = s && s->rules.count > 0;
    x->runner.watch = has_rules ? watch_rules : muster_progress_record;
    x->runner.is_watched = has_rules || x->request.logs;
    if (!has_rules)
        return;
    muster_memory_free(&x->rule_watch.memory);
    x->rule_watch = (struct muster_rule_watch){&s->rules, count_rule, x};
    x->rule_index = s->index;
}

static void run_seed(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct run *x = cookie;
    const struct muster_scenario *s = x->suite.at[result->scenario].scenario;
    x->runner.tally = x->tallies[result->scenario];
    char *path = x->request.trace_dir ? muster_run_trace_path(x, result->scenario, seed) : NULL;
    bool traced = muster_run_is_traced(x, result->scenario, seed);
    muster_progress_begin(&x->progress, result->scenario, seed, traced ? path : NULL);
    if (x->scenarios[result->scenario].real_traces) {
        muster_real_runs_play(&x->real, s, &x->scenarios[result->scenario], seed, x->runner.tally,
                              result);
        free(path);
        return;
    }
    choose_watch(x, result->scenario);
    x->runner.keeps_passes = (x->request.verbose || x->request.shared.html) &&
                             seed == x->scenarios[result->scenario].seed_first;
    muster_runner_run(&x->runner, s, seed, traced ? path : NULL, result);
    x->runner.watch = NULL;
    if (path && !traced && result->code != MUSTER_REPORT_PASSED)
        muster_runner_trace(&x->runner, s, path, result);
    if (x->request.collect)
        muster_collect_run(x->request.collect, &x->suite, &x->runner.first, result);
    free(path);
}

/* ---- in the parent ---- */

static bool is_beyond(const struct run *x, uint32_t scenario, uint64_t seed)
{
    return scenario > x->limit.scenario || (scenario == x->limit.scenario && seed > x->limit.seed);
}

static bool is_range_wanted(void *cookie, const struct muster_jobs_range *range)
{
    const struct run *x = cookie;
    return !x->unread && !x->hung[range->scenario] && !is_beyond(x, range->scenario, range->first);
}

static struct muster_failure_request failure_request(const struct run *x, uint32_t scenario)
{
    return (struct muster_failure_request){
        .scenario = x->suite.at[scenario].scenario,
        .path = x->suite.at[scenario].path,
        .program = x->program,
        .max_events = x->request.max_events,
        .process = x->suite.at[scenario].process,
        .change = x->suite.at[scenario].change,
        .time = x->request.shared.clock,
        .real = x->request.shared.real,
        .found = x->searches[scenario].found,
    };
}

static void show_progress(void *cookie)
{
    struct run *x = cookie;
    if (x->printed < x->suite.count)
        muster_progress_show(&x->progress, x->scenarios[x->printed].name);
}

/* True if an earlier run of the scenario has failed for the same property. */
static bool is_known_failure(const struct muster_report_scenario *s, uint64_t k)
{
    for (uint64_t i = 0; i < k; i++)
        if (s->runs[i].failure &&
            strcmp(s->runs[i].failure->property, s->runs[k].failure->property) == 0)
            return true;
    return false;
}

/* Repeat the first failures, which are printed in full, to draw the story of each cause. */
static void repeat_failures(struct run *x, uint32_t i)
{
    struct muster_report_scenario *s = &x->scenarios[i];
    const struct muster_story_look look = {.width = muster_story_width(x->out),
                                           .color = x->color && !x->request.shared.junit};
    uint32_t watched = 0;
    for (uint64_t k = 0; s->runs && k < seeds_of(s) && watched < WATCHED_MAX; k++) {
        struct muster_report_failure *f = s->runs[k].failure;
        if (!f)
            continue;
        watched++;
        if (f->difference[0] || muster_cause_traits(f->cause).is_slow ||
            s->runs[k].code == MUSTER_REPORT_IO || s->runs[k].code == MUSTER_REPORT_INTERNAL)
            continue;
        if (muster_interrupted && muster_service_is_virtual(x->suite.at[i].scenario))
            continue; /* it may take minutes */
        bool lost = x->request.trace_dir && !f->trace[0];
        char *path = lost ? muster_run_trace_path(x, i, s->runs[k].seed) : NULL;
        const struct muster_scenario *found = x->searches[i].found;
        const bool compact = x->request.trace_compact;
        const struct muster_failure_request request = failure_request(x, i);
        int error = 0;
        if (found)
            error = muster_failure_repeat(f, found->seed_first, &request, path, compact, &look);
        else if (!s->real_traces)
            error = muster_failure_repeat(f, s->runs[k].seed, &request, path, compact,
                                          is_known_failure(s, k) ? NULL : &look);
        else if (!is_known_failure(s, k))
            muster_failure_set_story(f, muster_real_story(s, s->runs[k].seed, &look));
        x->code = muster_more_severe(x->code, error);
        free(path);
    }
}

/* What happened in the first run of a scenario, which has passed. From the heap; may be null. */
static char *tell_pass(const struct run *x, uint32_t i)
{
    const struct muster_story_look look = {.width = muster_story_width(x->out), .color = x->color};
    const uint64_t seed = x->scenarios[i].seed_first;
    return x->scenarios[i].real_traces
               ? muster_real_story(&x->scenarios[i], seed, &look)
               : muster_repeat_story(x->suite.at[i].scenario, seed, NULL, &look, NULL);
}

/* A pass of real programs has happened all the same, but another run of its seed could differ. */
static void note_unrepeated(const struct run *x, uint32_t i)
{
    const struct muster_scenario *s = x->suite.at[i].scenario;
    const struct muster_report_scenario *seeds = &x->scenarios[i];
    if (!s || !x->tallies[i] || seeds->real_traces || !muster_runner_confirms(s) ||
        x->request.check_all || x->request.verbose || x->request.shared.html)
        return;
    for (uint64_t k = 0; k <= seeds->seed_last - seeds->seed_first; k++)
        if (muster_runner_is_due(s, seeds->seed_first + k))
            return;
    struct muster_report_total total;
    muster_report_sum(seeds, &total);
    if (total.code == MUSTER_REPORT_PASSED && total.runs > 0)
        muster_goals_remark(&x->tallies[i]->goals, MUSTER_GOAL_FACT, false,
                            "no seed ran twice; '--check-determinism' shows that they repeat");
}

/* With --strict, a scenario with warnings has failed. */
static void check_all_seeds(struct run *x, uint32_t i, struct muster_check_list *checks)
{
    struct muster_suite_entry *e = &x->suite.at[i];
    const struct muster_failure_request request = failure_request(x, i);
    const struct muster_nearby_search *n = &x->searches[i];
    const struct muster_check_runs runs = {
        .tally = x->tallies[i],
        .was_searched = n->others < n->runs && n->runs > n->fresh_seeds,
        .out_of_reach = n->is_out_of_reach ? muster_finding_of(n->finding->root).property : NULL};
    if (e->scenario) {
        muster_finding_warn_of_variables(e);
        muster_all_seeds_check_binary(&x->scenarios[i], e->scenario, &e->warnings, request);
    }
    note_unrepeated(x, i);
    muster_all_seeds_check(&x->scenarios[i], runs, checks, &e->warnings, request);
    x->scenarios[i].dropped = muster_checks_off(checks, &x->check_names);
    x->scenarios[i].notes = muster_checks_notes(checks, &x->check_names);
    const bool measures = !x->request.shared.strict && (x->request.stats ||
                                                        x->request.shared.changes[1]);
    muster_warnings_report(e, &x->scenarios[i], measures);
    if (x->request.shared.strict)
        muster_all_seeds_check_strict(&x->scenarios[i], &e->warnings, request);
}

/* story: of a pass; may be null. */
static void print_results(const struct run *x, uint32_t i, const struct muster_check_list *checks,
                          const char *story)
{
    const struct muster_report_scenario *s = &x->scenarios[i];
    struct muster_report_total total;
    muster_report_sum(s, &total);
    if (s->not_played || total.runs > 0 || !s->runs)
        muster_report_line(x->out, s, x->name_width, x->color);
    if (total.runs == 0 && s->runs)
        return;
    muster_finding_print(x->out, &x->searches[i]);
    if (total.code == MUSTER_REPORT_PASSED)
        muster_finding_print_release(x->out, x->suite.at[i].scenario);
    muster_report_warnings(x->out, s, x->color);
    if (x->request.stats)
        muster_report_numbers(x->out, s);
    if (total.code == MUSTER_REPORT_PASSED)
        muster_checks_print(x->out, checks, NULL);
    else
        muster_checks_print_beside_failure(x->out, checks);
    muster_report_failures(x->out, s, x->color);
    if (story)
        fprintf(x->out, "  seed %" PRIu64 "\n\n%s\n", s->seed_first, story);
}

static void print_scenario(struct run *x, uint32_t i)
{
    const struct muster_report_scenario *s = &x->scenarios[i];
    struct muster_report_total total;
    if (x->unread)
        return;
    repeat_failures(x, i);
    struct muster_check_list checks = {0};
    check_all_seeds(x, i, &checks);
    muster_run_trace_joint_failure(x, i, failure_request(x, i));
    muster_run_delete_empty_traces(x, i);
    muster_report_sum(s, &total);
    const bool has_passed = total.code == MUSTER_REPORT_PASSED;
    const bool is_shown = !x->request.quiet || !has_passed;
    char *story =
        is_shown && x->request.verbose && has_passed && total.runs > 0 ? tell_pass(x, i) : NULL;
    muster_progress_clear(&x->progress);
    if (is_shown)
        print_results(x, i, &checks, story);
    if (is_shown && x->request.shared.github && (total.runs > 0 || !s->runs))
        muster_report_github(x->out, s);
    fflush(x->out);
    if (muster_printed_begin(x->out, MUSTER_PRINTED_SCENARIO + i, false))
        print_results(x, i, &checks, story);
    muster_printed_end();
    free(story);
    muster_checks_free(&checks);
    x->unread = !muster_run_writes_files(&x->request) && muster_reader_has_gone();
    x->code = muster_more_severe(x->code, total.code);
    if (x->request.shared.changes[1]) {
        muster_printed_begin(x->out, MUSTER_PRINTED_SUMMARY, true);
        muster_report_compare(x->out, x->scenarios, x->suite.count, i);
        muster_printed_end();
    }
}

static bool needs_search(const struct run *x, uint32_t i)
{
    return !x->searches[i].finding &&
           muster_finding_needs_search(&x->request, &x->suite.at[i], &x->scenarios[i]);
}

/* The scenario where --fail-fast stops waits for forget_beyond, as later seeds may end first. */
static void print_complete(struct run *x)
{
    while (x->printed < x->suite.count && x->printed < x->limit.scenario &&
           x->left[x->printed] == 0 && !needs_search(x, x->printed))
        print_scenario(x, x->printed++);
}

/* A search has workers of its own, so it waits until all seeds have run. */
static enum muster_jobs_end search_findings(struct run *x)
{
    for (uint32_t i = x->printed; i < x->suite.count && i < x->limit.scenario && !x->unread; i++) {
        struct muster_nearby_search *n = &x->searches[i];
        if (!needs_search(x, i))
            continue;
        *n = (struct muster_nearby_search){
            .finding = x->suite.at[i].scenario, .registry = x->registry,
            .jobs = x->request.shared.jobs};
        const enum muster_jobs_end end = muster_finding_search(n, &x->suite.at[i]);
        if (end == MUSTER_JOBS_INTERRUPTED && !n->found)
            return end;
        muster_finding_report(n, &x->suite.at[i], &x->scenarios[i], failure_request(x, i));
        if (end != MUSTER_JOBS_DONE)
            return end;
        if (n->found && x->request.fail_fast) {
            x->limit.scenario = i;
            x->limit.seed = x->scenarios[i].seed_last;
        }
        print_complete(x);
    }
    return MUSTER_JOBS_DONE;
}

static void on_result(void *cookie, const struct muster_run_result *result)
{
    struct run *x = cookie;
    struct muster_report_scenario *s = &x->scenarios[result->scenario];
    if (is_beyond(x, result->scenario, result->seed))
        return;
    struct muster_report_run *r = &s->runs[result->seed - s->seed_first];
    r->code = (enum muster_report_code)result->code;
    r->hash = result->hash;
    r->events = result->events;
    r->simulated = result->simulated;
    r->wall = result->wall;
    r->expected_failure = result->expected_failure;
    r->exercised = result->exercised;
    r->unreached = result->unreached;
    r->mistakes = muster_mistakes_keep(&result->mistakes);
    if (s->numbers)
        s->numbers[r - s->runs] = result->numbers;
    r->done = true;
    if (r->code != MUSTER_REPORT_PASSED) {
        const struct muster_failure_request request = failure_request(x, result->scenario);
        r->failure = muster_failure_make(result, &request);
        if (!r->failure)
            x->code = MUSTER_EXIT_INTERNAL;
        if (x->request.fail_fast) {
            x->limit.scenario = result->scenario;
            x->limit.seed = result->seed;
        }
    }
    x->hung[result->scenario] |= result->hung;
    x->progress.done++;
    x->left[result->scenario]--;
    print_complete(x);
}

/* --fail-fast: discard the runs after the first failure that other workers have finished. */
static void forget_beyond(struct run *x)
{
    for (uint32_t i = x->limit.scenario; i < x->suite.count; i++) {
        struct muster_report_scenario *s = &x->scenarios[i];
        for (uint64_t k = 0; s->runs && k < seeds_of(s); k++) {
            if (!is_beyond(x, i, s->runs[k].seed))
                continue;
            muster_failure_free(s->runs[k].failure);
            free(s->runs[k].mistakes);
            s->runs[k] = (struct muster_report_run){.seed = s->runs[k].seed};
        }
    }
}

/* ---- the command ---- */

static int write_html(const struct run *x, const struct muster_report_suite *report)
{
    struct muster_failure_request *requests =
        muster_memory_need((x->suite.count + 1) * sizeof *requests);
    for (uint32_t i = 0; i < x->suite.count; i++)
        requests[i] = failure_request(x, i);
    int code = muster_run_html(x->request.shared.html, report, &x->suite, requests, x->registry);
    free(requests);
    return code;
}

static int write_reports(const struct run *x, const struct muster_report_suite *report)
{
    const struct muster_shared_options *files = &x->request.shared;
    int code = muster_results_write(files->junit, report, muster_report_junit);
    code = muster_more_severe(code,
                              muster_results_write(files->json, report, muster_report_json));
    return muster_more_severe(code, files->html ? write_html(x, report) : 0);
}

/* Add the coverage of earlier commands, and write the sum as Cobertura XML. */
static int sum_coverage(struct run *x)
{
    const char *path = x->request.coverage;
    const int error = path ? muster_coverage_load(path, NULL, x->rules) : 0;
    muster_config_coverage_explain(x->rules);
    return muster_more_severe(error, muster_cobertura_write(x->request.cobertura, x->rules));
}

static void print_totals(const struct run *x, const struct muster_report_suite *report,
                         enum muster_jobs_end end, bool is_quiet)
{
    if (end == MUSTER_JOBS_INTERRUPTED) {
        muster_progress_print_unfinished(&x->progress, x->out);
        fprintf(x->out, "interrupted after %" PRIu64 " of %" PRIu64 " runs\n", x->progress.done,
                x->progress.total);
    }
    if (!is_quiet || end == MUSTER_JOBS_INTERRUPTED)
        muster_report_summary(x->out, report, x->color);
    if (x->request.coverage && !is_quiet)
        muster_run_print_coverage(x->out, x->coverage, &x->suite);
    if (x->rules && !is_quiet)
        muster_config_coverage_print(x->out, x->rules);
}

static int run_suite(struct run *x)
{
    const struct muster_jobs jobs = {
        .workers = x->request.shared.jobs,
        .ranges = x->ranges,
        .count = x->range_count,
        .say = muster_options_say,
        .cookie = x,
        .open = open_worker,
        .work = run_seed,
        .wanted = is_range_wanted,
        .done = on_result,
        .tick = show_progress,
        .reports_host_trouble = true,
    };
    muster_time before = muster_runner_now();
    print_complete(x);
    show_progress(x);
    enum muster_jobs_end end = muster_jobs_run(&jobs);
    if (end == MUSTER_JOBS_DONE)
        end = search_findings(x);
    sigset_t signals;
    muster_hold_interrupts(&signals); /* until all failures are printed */
    if (end == MUSTER_JOBS_INTERRUPTED)
        muster_progress_recover_failures(&x->progress, x->out, on_result, x);
    if (end == MUSTER_JOBS_INTERRUPTED && x->progress.done == x->progress.total &&
        (x->printed == x->suite.count || x->limit.scenario != UINT32_MAX))
        end = MUSTER_JOBS_DONE; /* all runs had ended */
    forget_beyond(x);
    while (x->printed < x->suite.count)
        print_scenario(x, x->printed++);
    (void)muster_release_interrupts(&signals);
    muster_progress_clear(&x->progress);
    const struct muster_report_suite report = {x->scenarios, x->suite.count,
                                               muster_runner_now() - before, x->coverage,
                                               x->request.junit_files, x->rules};
    if (end == MUSTER_JOBS_FAILED)
        x->code = MUSTER_EXIT_INTERNAL;
    else if (!x->request.shared.changes[1] && !x->request.shared.real && !x->request.shared.clock)
        muster_failed_update(&report); /* a comparison, or another clock, may well fail */
    int error = x->rules ? sum_coverage(x) : 0;
    print_totals(x, &report, end, x->request.quiet);
    if (end == MUSTER_JOBS_DONE)
        x->code = muster_more_severe(x->code,
                                     muster_min_coverage_check(x->rules, x->request.min_coverage));
    if (muster_printed_begin(x->out, MUSTER_PRINTED_SUMMARY, false))
        print_totals(x, &report, end, false);
    muster_printed_end();
    x->code = muster_more_severe(x->code, write_reports(x, &report));
    if (x->coverage && !error)
        error = muster_coverage_save(x->request.coverage, x->coverage, x->rules);
    x->code = muster_more_severe(x->code, error);
    x->code = muster_more_severe(x->code, x->suite.code);
    /* An interrupted suite has not passed, even if no run has failed. */
    return end == MUSTER_JOBS_INTERRUPTED && x->code == 0 ? MUSTER_EXIT_INTERRUPTED : x->code;
}

static int load_and_run(struct run *x, const struct muster_options *o)
{
    const struct muster_shared_options *shared = &x->request.shared;
    struct muster_suite_request request = {.registry = x->registry,
                                           .lint = true,
                                           .runs_own_seeds = !shared->seeded && !shared->real,
                                           .hushed = x->request.quiet && !shared->strict,
                                           .time = shared->clock,
                                           .process = shared->process};
    request.changes = shared->changes[0] ? shared->changes : NULL;
    memcpy(request.tags, x->request.tags, sizeof request.tags);
    memcpy(request.names, x->request.names, sizeof request.names);
    int code = 0;
    if (x->request.last_failed)
        code = muster_failed_load(&x->failed, &x->suite, &request, &x->items);
    else
        muster_suite_load(&x->suite, &request);
    for (uint32_t i = 0; i < x->suite.count && code == 0; i++)
        code = muster_outputs_spare(o, x->suite.at[i].scenario);
    if (code)
        return code;
    if (x->suite.count == 0) {
        if (x->suite.code == 0 && x->request.names[0])
            muster_options_say("no scenario has '%s' in its name or path%s", x->request.names[0],
                               x->request.tags[0] ? ", and the tag" : "");
        else if (x->suite.code == 0)
            muster_options_say("no scenario has the tag '%s'", x->request.tags[0]);
        else if (x->suite.code != MUSTER_EXIT_USAGE)
            (void)muster_results_report_refusal(shared, x->registry, x->suite.code,
                                                muster_report_json);
        return muster_more_severe(x->suite.code, x->suite.code ? 0 : MUSTER_EXIT_USAGE);
    }
    if (!x->request.last_failed && !muster_suite_check_filters(&x->suite, &request) &&
        x->request.shared.strict)
        x->code = MUSTER_REPORT_UNMET;
    if (x->request.collect && (code = muster_collect_prepare(x->request.collect, &x->suite)))
        return code;
    if (!muster_run_prepare(x)) {
        muster_options_say("out of memory");
        return MUSTER_EXIT_INTERNAL;
    }
    return run_suite(x);
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct run *x = calloc(1, sizeof *x);
    if (!x) {
        muster_options_say("out of memory");
        return MUSTER_EXIT_INTERNAL;
    }
    x->program = o->argv[0];
    x->registry = registry;
    int code = muster_run_read(o, &x->request, &x->suite);
    if (code == 0)
        code = load_and_run(x, o);
    const int unplayed = muster_real_runs_close(&x->real, x->suite.count);
    muster_run_free(x);
    return code ? code : unplayed;
}

const struct muster_command muster_command_run = {
    .name = "run",
    .operands = "PATH…",
    .summary = "run scenarios and findings (files or directories)",
    .options = muster_run_options,
    .run = run,
    MUSTER_COMMON_OPTIONS("--seed", "--seeds", "--fail-fast", "--name", "--logs", "--verbose",
                          "--html", "--junit", "--jobs",
                          "selection", "--filter", "--last-failed",
                          "checks", "--strict", "--check-determinism", "--max-events",
                          "reports", "--quiet", "--no-color", "--json", "--github",
                              "--junit-files", "--stats", "--coverage", "--cobertura",
                              "--min-coverage", "--code-coverage",
                          "files", "--trace-dir", "--trace-failures", "--trace-compact",
                              "--collect",
                          "overrides", "--with", "--process", "--clock", "--real"),
};
