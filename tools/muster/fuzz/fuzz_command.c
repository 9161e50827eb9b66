/* SPDX-License-Identifier: Apache-2.0 */
/* `muster fuzz`: prepares a campaign (sim/campaign/fuzz.h), and prints its progress and results. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "reports/coverage_report.h"
#include "reports/printed_text.h"
#include "reports/story/blame.h"
#include "reports/story/clues.h"
#include "sim/campaign/fuzz_known.h"
#include "sim/document/search_keys.h"
#include "sim/os/atomic_file.h"
#include "sim/runner/budget.h"
#include "sim/runner/outside_state.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/shrink/failure_rate.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/cli/search_progress.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/repeat_run.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static void keep_clues(struct muster_fuzz_finding *f, const struct muster_trace *t,
                       const struct muster_run_source *source)
{
    FILE *out = fmemopen(f->clues, sizeof f->clues - sizeof "…\n", "w");
    if (!out)
        muster_memory_short();
    muster_clues_print(out, t);
    muster_disk_damage_print_copy(out, t, source);
    (void)fclose(out);
    const size_t size = strlen(f->clues);
    if (size > 0 && f->clues[size - 1] != '\n')
        memcpy(f->clues + size, "…\n", sizeof "…\n");
}

/* The text needs no other file, unlike the stored one, so its experiments can use a snapshot. */
static void blame_files(const struct muster_fuzz *x, const struct muster_finding_file *file,
                        const struct muster_trace *t)
{
    struct muster_scenario *s = muster_scenario_of_text(file->path, file->text, x->registry, NULL);
    if (s)
        muster_blame_files(s, (struct muster_blame_text){file->text, x->registry}, t, x->run_cost,
                           muster_fuzz_time_for_blame(x), x->say);
    muster_scenario_free(s);
}

/* The trace beside a finding may be cut, and the clues are at its end. */
static void examine(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                    const struct muster_finding_file *file)
{
    struct muster_diagnostics unheard = {0};
    const char *path = muster_finding_trace_path(file->path, file->memory);
    struct muster_scenario *s = muster_finding_load(file);
    struct muster_trace *t = NULL;
    const enum muster_trace_saving saving =
        s ? muster_repeat_save(s, file->failure.seed, path, false) : MUSTER_TRACE_SAVED;
    f->is_trace_lost = saving == MUSTER_TRACE_LOST;
    if (s && saving == MUSTER_TRACE_SAVED)
        t = muster_trace_file_verified(path, &unheard);
    else if (s && !f->is_trace_lost && x->frames[f->frame].real_programs)
        t = muster_repeat_trace(s, file->failure.seed, MUSTER_NEVER);
    if (t) {
        blame_files(x, file, t);
        const bool is_cut = saving != MUSTER_TRACE_SAVED;
        keep_clues(f, t,
                   &(struct muster_run_source){x->program, is_cut ? file->path : path,
                                               .names_seed = is_cut});
    }
    muster_scenario_free(s);
    muster_fuzz_find_debatable(x, f, file, t && muster_clues_blame_dependency(t));
    muster_trace_free(t);
}

static void announce(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    const struct muster_fuzz_command *c = muster_fuzz_command_of(x);
    muster_fuzz_reserve_time(c, true);
    if (c->quiet)
        return;
    muster_search_progress_clear();
    muster_options_say("found a failure of %s, and saved it as %s", f->property, f->path);
}

static void announce_shrunk(const struct muster_fuzz_finding *f, const char *message)
{
    muster_search_progress_clear();
    muster_options_say("shrunk %s, and now measuring its rate: %s", f->path, message);
}

static bool is_only_counted(const struct muster_fuzz_finding *f)
{
    return !f->same && !f->known && !f->path[0];
}

/* Print one line for all findings of a property that were not shrunk, at the first of them. */
static void print_counted(const struct muster_fuzz *x, uint32_t first)
{
    const char *property = x->findings[first].property;
    uint32_t ways = 0, kept = 0;
    for (uint32_t i = 0; i < x->finding_count; i++) {
        if (!is_only_counted(&x->findings[i]) || strcmp(x->findings[i].property, property) != 0)
            continue;
        if (i < first)
            return;
        ways++;
        kept += x->findings[i].aside[0] != 0;
    }
    printf("%u more %s of %s, ", (unsigned)ways, ways == 1 ? "finding" : "findings", property);
    if (kept == ways)
        muster_inert_printf(stdout, "in %s/unshrunk\n", x->request.out);
    else
        puts("not written");
}

static void print_indented(const char *text)
{
    for (const char *line = text; *line;) {
        const size_t length = strcspn(line, "\n");
        muster_inert_printf(stdout, "    %.*s\n", (int)length, line);
        line += length + (line[length] != 0);
    }
}

static void print_count(const char *label, uint64_t count)
{
    muster_inert_printf(stdout, "%-24s  %6" PRIu64 " %-5s  ", label, count,
                        count == 1 ? "time" : "times");
}

/* Two crashes can have the same message. */
static void print_identity(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    uint32_t alike = 0;
    for (uint32_t i = 0; i < x->finding_count; i++)
        alike += x->findings[i].path[0] && strcmp(x->findings[i].property, f->property) == 0;
    if (alike > 1 && f->identity[0])
        muster_inert_printf(stdout, "    identity: %s\n", f->identity);
}

static void print_finding(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    char label[sizeof f->property + 32], rate[MUSTER_RATE_TEXT_SIZE];
    snprintf(label, sizeof label, "%s%s", f->property, muster_cause_traits(f->cause).note);
    print_count(label, f->count);
    if (f->unrepeatable) {
        printf(
            "not repeatable: %s\n    it fails like this only after other runs in the same "
            "process: the code under test\n    keeps state outside of its block, such as a "
            "static variable; or, for a real program,\n    files of the host changed meanwhile\n",
            f->path);
        print_indented(f->message);
        return;
    }
    muster_failure_print_run(stdout, x->program, f->path);
    puts(f->code == MUSTER_REPORT_DIVERGED ? " --check-determinism" : "");
    muster_rate_describe(&f->rate, rate);
    print_indented(f->message);
    print_identity(x, f);
    fputs(f->clues, stdout);
    muster_fuzz_print_faults(x, f);
    if (f->cause == MUSTER_CAUSE_SUPERVISOR)
        print_indented("muster could not complete this run; that does not show a bug in your code");
    print_indented(f->difference);
    print_indented(f->needs_first_start ? MUSTER_NEEDS_FIRST_START : "");
    print_indented(rate);
    muster_fuzz_print_exclusion(x, f);
    for (uint32_t i = 0; i < f->variant_count; i++) {
        fputs(f->variants[i].faults ? "    also with" : "    also without faults", stdout);
        for (muster_fault_set left = f->variants[i].faults; left; left &= left - 1)
            printf(" %s", muster_fault_names[muster_fault_first(left)]);
        muster_inert_printf(stdout, ": %s\n", f->variants[i].path);
    }
}

static void print_findings(const struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < x->finding_count; i++)
        if (x->findings[i].path[0])
            print_finding(x, &x->findings[i]);
    for (uint32_t i = 0; i < x->finding_count; i++)
        if (is_only_counted(&x->findings[i]))
            print_counted(x, i);
}

/* Why a known finding excuses nothing, or "". */
static const char *known_remark(const struct muster_fuzz *x, const struct muster_known_finding *k)
{
    if (!k->still_fails)
        return " (no longer fails like this)";
    bool applies = k->count > 0, has_name = false;
    for (uint32_t i = 0; i < x->frame_count; i++) {
        applies |= muster_fuzz_known_is_of_frame(x, k, i);
        has_name |= muster_finding_comes_from(k->scenario, x->frames[i].name);
    }
    return applies    ? ""
           : has_name ? " (not used: it is from another scenario file)"
                      : " (not used: it is from a scenario with another `name`)";
}

/* Only an assertion's place in the code tells one bug from another. */
static void print_ambiguity(const struct muster_known_finding *k)
{
    const struct muster_finding stored = muster_finding_of(k->scenario->root);
    const char *wording = k->key.facts + strlen(k->key.property) + strlen(" ");
    if (k->count == 0 || k->key.is_assertion)
        return;
    fputs("    muster cannot tell these failures apart, so this excuses ", stdout);
    if (k->key.is_whole && muster_identity_is_whole(stored.identity))
        muster_inert_printf(stdout, "any %s\n", stored.identity);
    else if (wording[0])
        muster_inert_printf(stdout, "any like: %s\n", wording);
    else
        muster_inert_printf(stdout, "any failure of %s\n", k->key.property);
    if (muster_finding_faults(k->scenario) && !muster_failure_names_cause(&k->key))
        puts("    but only after its own kinds of fault");
}

static void print_known(const struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < x->known_count; i++) {
        print_count(x->known[i].key.property, x->known[i].count);
        muster_inert_printf(stdout, "known: %s%s\n", x->known[i].path,
                            known_remark(x, &x->known[i]));
        print_ambiguity(&x->known[i]);
    }
}

/* Print why a campaign fails apart from its findings. False if nothing was fuzzed. */
static bool judge(struct muster_fuzz_command *c, enum muster_jobs_end end)
{
    const struct muster_fuzz *x = &c->campaign;
    if (x->problem[0]) {
        muster_inert_printf(stdout, "FAILED  %s\n", x->problem);
        muster_fuzz_print_start_clues(c);
        puts("nothing was fuzzed; `muster run` shows more");
        return false;
    }
    if (end == MUSTER_JOBS_DONE && !c->lists_left_out &&
        x->runs + x->resumed.runs + x->known_count + c->merge.count + c->shard_files.count == 0)
        muster_fuzz_fail(c, "nothing was tested: %s",
                         x->next > x->request.last ? "there are no shards or stored inputs"
                                                   : "the time was up before the first run");
    muster_fuzz_judge_shards(c);
    muster_fuzz_judge(c, end == MUSTER_JOBS_DONE);
    return true;
}

static void print_summary(struct muster_fuzz_command *c, enum muster_jobs_end end, muster_dur took)
{
    struct muster_fuzz *x = &c->campaign;
    char wall[32], simulated[32];
    muster_report_duration(took, wall, sizeof wall);
    print_findings(x);
    if (!c->quiet) {
        print_known(x);
        muster_fuzz_print_excused(x);
    }
    if (x->runs > 0 && !c->quiet)
        muster_fuzz_print_excluded(c);
    if (!c->quiet && !(x->request.stops_at_first && x->failed > 0)) {
        muster_fuzz_print_checks(c);
        if (c->verbose && x->runs > 0) /* a rerun corpus says nothing about the search */
            muster_fuzz_print_search(x);
    }
    if (x->failed == 0 && !c->quiet)
        muster_fuzz_print_untried(c);
    if (x->failed == 0 && !c->quiet && x->runs > 0 && x->repeated == 0 &&
        muster_fuzz_has_real_programs(x))
        puts("determinism was not checked: no time was left to run an input twice");
    if (!c->quiet && (c->verbose || !muster_fuzz_has_first_failure(x)))
        muster_fuzz_print_matrices(c);
    if (c->verbose) {
        muster_fuzz_print_patterns(x);
        muster_fuzz_print_costs();
    }
    if (!c->quiet) {
        muster_fuzz_print_rules(c);
        muster_fuzz_print_other_runs(x);
    }
    muster_fuzz_total_shards(c);
    muster_report_duration(x->simulated, simulated, sizeof simulated);
    if (c->quiet && x->failed == 0 && end == MUSTER_JOBS_DONE)
        return;
    printf("%s%" PRIu64 " %s, %s simulated in %s",
           end == MUSTER_JOBS_INTERRUPTED ? "interrupted after " : "", x->runs,
           x->runs == 1 ? "run" : "runs", simulated, wall);
    if (x->request.corpus)
        printf(", %" PRIu64 " kept in the corpus", x->kept_count);
    if (x->failed == 0 && x->problem[0])
        muster_inert_printf(stdout, ": no finding, but FAILED: %s", x->problem);
    else
        printf(": %" PRIu64 " failed", x->failed);
    if (x->ways > 0)
        printf(" (%u distinct %s)", (unsigned)x->ways, x->ways == 1 ? "failure" : "failures");
    if (x->failed_files > 0 && x->file_runs > 0) /* which are not among the runs */
        printf(", including %" PRIu64 " of %" PRIu64 " stored %s", x->failed_files, x->file_runs,
               x->file_runs == 1 ? "input" : "inputs");
    putchar('\n');
    if (x->invalid > 0)
        printf("%" PRIu64 " inputs were not valid scenarios\n", x->invalid);
}

/* The HTML report has both lengths of the summary, whichever the terminal gets. They are printed
 * from a copy, because the totals of shards replace those of the command on the way. */
static void keep_summary(const struct muster_fuzz_command *c, enum muster_jobs_end end,
                         muster_dur took, enum muster_printed_part part)
{
    if (!muster_printed_begin(stdout, part, false))
        return;
    struct muster_fuzz_command *copy = memcpy(muster_memory_need(sizeof *c), c, sizeof *c);
    copy->quiet = false;
    copy->verbose = part == MUSTER_PRINTED_VERBOSE;
    print_summary(copy, end, took);
    free(copy);
    muster_printed_end();
}

static void conclude(struct muster_fuzz_command *c, enum muster_jobs_end end)
{
    const muster_dur took = muster_runner_now() - c->began;
    muster_search_progress_clear();
    muster_printed_begin(stdout, MUSTER_PRINTED_SUMMARY, true);
    const bool has_fuzzed = judge(c, end);
    muster_printed_end();
    if (!has_fuzzed)
        return;
    keep_summary(c, end, took, MUSTER_PRINTED_SUMMARY);
    keep_summary(c, end, took, MUSTER_PRINTED_VERBOSE);
    print_summary(c, end, took);
}

/* ---- before and after ---- */

/* A killed campaign must not leave the report of an earlier one as its own. */
static int hide_earlier_report(const char *path, const char *hidden)
{
    FILE *out = muster_output_open(path);
    if (out && muster_output_is_replaceable(path))
        (void)rename(path, hidden);
    return out ? muster_output_close(out, path) : MUSTER_EXIT_IO;
}

/* It returns if no new one could be written. */
static int settle_earlier_report(const char *path, const char *hidden)
{
    struct stat report;
    if (stat(path, &report) == 0 && report.st_size > 0)
        (void)unlink(hidden);
    else if (muster_output_is_replaceable(path))
        (void)rename(hidden, path);
    return 0;
}

static int visit_reports(const struct muster_fuzz_command *c,
                         int (*visit)(const char *path, const char *hidden))
{
    const char *const reports[] = {c->shared.json, c->shared.junit, c->shared.html};
    struct muster_memory m = {0};
    int code = 0;
    for (size_t i = 0; i < sizeof reports / sizeof *reports && code == 0; i++)
        if (reports[i] && strcmp(reports[i], "-") != 0)
            code = visit(reports[i], muster_text_joined(reports[i], ".earlier.tmp", &m));
    muster_memory_free(&m);
    return code;
}

/* problem: an exit code, if the scenarios or known findings could not be loaded. */
static int prepare_outputs(const struct muster_options *o, struct muster_fuzz_command *c,
                           int problem)
{
    int code = problem ? muster_outputs_check(o) : muster_shared_options_start(o, &c->shared);
    for (uint32_t i = 0; i < c->suite.count && code == 0; i++)
        code = muster_outputs_spare(o, c->suite.at[i].scenario);
    c->is_refused = problem && code == 0;
    if (problem)
        return problem;
    if (code || (code = muster_output_directory(c->campaign.request.out)))
        return code;
    if (c->coverage || c->cobertura || c->new_scenarios || c->min_coverage)
        c->rules = muster_suite_rules(&c->suite);
    if (c->coverage) {
        struct muster_coverage *none = calloc(1, sizeof *none);
        code = muster_more_severe(code, none ? muster_coverage_save(c->coverage, none, c->rules)
                                             : MUSTER_EXIT_INTERNAL);
        free(none);
    }
    return code ? code : visit_reports(c, hide_earlier_report);
}

static int load_known(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    if (c->known.paths.count == 0)
        return 0;
    muster_suite_load(&c->known,
                      &(struct muster_suite_request){.registry = x->registry,
                                                     .time = c->shared.clock});
    x->known = muster_memory_need((c->known.count + 1) * sizeof *x->known);
    for (uint32_t i = 0; c->known.code == 0 && i < c->known.count; i++) {
        const struct muster_scenario *s = c->known.at[i].scenario;
        struct muster_known_finding *known = &x->known[x->known_count++];
        *known = (struct muster_known_finding){
            .path = c->known.at[i].path, .scenario = s, .origin = muster_fuzz_stored_origin(x, s)};
        if (muster_failure_key_read(s, s->sources.first->text, &known->key))
            continue;
        muster_options_say("'%s' is not a finding: '--known' needs the key 'finding' that "
                           "'muster fuzz' or 'muster shrink' wrote",
                           known->path);
        return MUSTER_EXIT_INVALID;
    }
    return c->known.code;
}

/* Findings may not be repeatable with such state, so say it before the work. One scenario is
 * enough: a program wraps one library. */
static void look_for_outside_state(struct muster_fuzz_command *c)
{
    struct muster_outside_state found;
    if (c->suite.count == 0)
        return;
    muster_outside_state_find(c->suite.at[0].scenario, &found);
    if (found.statics[0])
        muster_fuzz_warn(c, "%s", found.statics);
    if (found.heap[0])
        muster_fuzz_warn(c, "%s", found.heap);
}

static int load_scenarios(const struct muster_options *o, struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    const char *const *changes = c->shared.changes;
    const struct muster_suite_request request = {.registry = x->registry,
                                                 .lint = true,
                                                 .changes = *changes ? changes : NULL,
                                                 .process = c->shared.process,
                                                 .hushed = c->quiet && !c->shared.strict,
                                                 .time = c->shared.clock,
                                                 .search = muster_search_option(c->shared.strict)};
    muster_shared_options_keep_output(o, &c->shared);
    if (c->suite.paths.count > 0)
        muster_suite_load(&c->suite, &request);
    muster_printed_begin(stdout, MUSTER_PRINTED_SUMMARY, true);
    const int code = c->suite.code ? c->suite.code : muster_fuzz_make_frames(c);
    muster_printed_end();
    return code ? code : load_known(c);
}

static int run_campaign(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    muster_budget_set(x->request.is_default_time ? 0 : x->request.time, x->request.cpu_time);
    look_for_outside_state(c);
    x->progress = c->quiet ? NULL : muster_search_progress_fuzz;
    x->announce = announce;
    x->announce_shrunk = c->quiet ? NULL : announce_shrunk;
    muster_catch_interrupts();
    x->started = muster_runner_now();
    enum muster_jobs_end end = muster_fuzz_rerun_known(x);
    if (end == MUSTER_JOBS_DONE)
        end = muster_fuzz_open_checks(c);
    if (end == MUSTER_JOBS_DONE)
        end = muster_fuzz_aim_at_rules(c);
    if (end == MUSTER_JOBS_DONE)
        end = muster_fuzz_campaign(x, c->merge.at, c->merge.count);
    end = muster_fuzz_finish_checks(c, end);
    if (c->rules)
        muster_config_coverage_explain(c->rules);
    if (c->coverage) /* before the summary, whose reader may have gone */
        x->code = muster_more_severe(x->code,
                                     muster_coverage_save(c->coverage, &x->coverage, c->rules));
    conclude(c, end);
    if (end == MUSTER_JOBS_DONE)
        x->code = muster_more_severe(x->code, muster_min_coverage_check(c->rules, c->min_coverage));
    if (end == MUSTER_JOBS_DONE)
        muster_fuzz_save_position(x, true);
    if (end == MUSTER_JOBS_FAILED)
        x->code = MUSTER_EXIT_INTERNAL;
    return end == MUSTER_JOBS_INTERRUPTED && x->code == 0 ? MUSTER_EXIT_INTERRUPTED : x->code;
}

/* unread: an exit code, if a path on the command line could not be read. */
static int run_and_report(const struct muster_options *o, struct muster_fuzz_command *c, int unread)
{
    const int reserved = muster_results_reserve_output(&c->shared);
    int problem = unread ? unread : load_scenarios(o, c);
    if (problem != MUSTER_EXIT_USAGE)
        problem = prepare_outputs(o, c, problem);
    if (problem && !unread)
        muster_fuzz_save_refusal(&c->campaign, problem);
    const int code = problem ? problem : run_campaign(c);
    muster_results_release_output(reserved);
    if (c->is_refused)
        (void)muster_results_report_refusal(&c->shared, c->campaign.registry, problem,
                                            muster_fuzz_write_refusal);
    const int error = problem ? 0 : muster_fuzz_write_reports(c, code);
    (void)visit_reports(c, settle_earlier_report);
    muster_budget_close(muster_options_say, "the first runs, stored inputs, and the confirmation "
                                            "and reports of a finding");
    return error ? muster_more_severe(code, error) : code;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_fuzz_command *c = calloc(1, sizeof *c);
    if (!c)
        muster_memory_short();
    c->began = muster_runner_now();
    c->campaign.registry = registry;
    c->campaign.program = o->argv[0];
    c->campaign.say = muster_options_say;
    c->campaign.found = examine;
    int code = muster_fuzz_read(o, c);
    if (code != MUSTER_EXIT_USAGE)
        code = run_and_report(o, c, code);
    muster_fuzz_close_checks(c);
    muster_config_coverage_close(c->rules);
    muster_warnings_free(&c->warnings);
    muster_fuzz_free_frames(c);
    muster_paths_free(&c->merge);
    muster_paths_free(&c->shard_files);
    free(c->shards);
    muster_suite_free(&c->suite);
    muster_suite_free(&c->known);
    free(c->campaign.known);
    free(c);
    return code;
}

const struct muster_command muster_command_fuzz = {
    .name = "fuzz",
    .operands = "[SCENARIO…]",
    .summary = "add faults to a scenario until it fails, and save the findings",
    .options = muster_fuzz_options,
    .run = run,
    MUSTER_COMMON_OPTIONS("--time", "--fail-fast", "--output", "--corpus", "--known", "--html",
                          "--junit", "--jobs",
                          "budget", "--cpu-time", "--runs", "--shrink-time",
                          "inputs", "--seeds", "--seed", "--shard", "--merge", "--stock",
                              "--nodes", "--unguided", "--skip-strategy",
                          "checks", "--strict",
                          "reports", "--verbose", "--quiet", "--left-out", "--json",
                              "--github", "--coverage", "--cobertura", "--new-scenarios",
                              "--min-coverage", "--code-coverage",
                          "overrides", "--with", "--process", "--clock", "--real"),
};
