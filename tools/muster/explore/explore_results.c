/* SPDX-License-Identifier: Apache-2.0 */
/* See explore_results.h. */
#include "tools/muster/explore/explore_results.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "reports/json_text.h"
#include "reports/printed_text.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/result_files.h"

#include <string.h>
#include <sys/stat.h>

/* Returns 0, or the exit code for a trace that cannot be written. */
static int add_finding(struct muster_explore_results *x, const struct muster_run_result *run,
                       struct muster_failure_request request, const char *trace)
{
    const struct muster_scenario *s = request.scenario;
    const struct muster_story_look look = {.width = muster_story_width(stdout)};
    struct muster_report_failure *f = s ? muster_failure_make(run, &request) : NULL;
    assert(x->finding_count < MUSTER_EXPLORE_FINDINGS_MAX);
    if (!f)
        return 0;
    const int error = muster_failure_repeat(f, run->seed, &request, trace, false, &look);
    if (f->story[0])
        printf("\n%s\n", f->story);
    printf("  again:  %s\n", f->command);
    snprintf(x->path[x->finding_count], sizeof *x->path, "%s", request.path);
    x->finding[x->finding_count++] = (struct muster_report_run){
        .seed = run->seed, .code = run->code, .done = true, .failure = f};
    return error;
}

void muster_explore_add_finding(struct muster_explore_results *x,
                                const struct muster_run_result *run,
                                const struct muster_scenario *s, const char *path,
                                const char *program)
{
    const struct muster_failure_request request = {
        s, path, program, x->shared->process, x->shared->changes[0], x->shared->clock};
    (void)add_finding(x, run, request, NULL);
}

/* Only the name given with -o replaces a file. */
static const char *choose_path(const struct muster_explore_results *x, const char *name,
                               const char *output, struct muster_memory *m)
{
    if (!output)
        return muster_finding_unused_path(muster_text_joined(name, "-counterexample", m), m);
    const char *dot = strrchr(muster_path_name(output), '.');
    const char *stem = dot ? muster_memory_copy(m, output, (size_t)(dot - output)) : output;
    return x->finding_count == 0 ? output : muster_finding_unused_path(stem, m);
}

int muster_explore_keep(struct muster_explore_results *x, struct muster_finding_file *file,
                        const struct muster_doc *input, const struct muster_doc *own,
                        const char *output, const char *remark)
{
    const struct muster_run_result *run = &file->failure;
    struct stat status;
    file->say = muster_options_say;
    file->path = choose_path(x, file->origin->name, output, file->memory);
    muster_finding_describe(file, "explore", input, file->origin->name, own);
    if (run->cause != MUSTER_CAUSE_DIVERGED && !muster_finding_confirm(file)) {
        muster_finding_reject(file);
        muster_finding_describe(file, "explore", input, file->origin->name, own);
    }
    const int error = muster_finding_save(file);
    muster_inert_printf(stdout, "\nFAILED  %s%s: %s\n%s", run->property,
                        muster_cause_traits(run->cause).note, run->text, run->difference);
    if (error) {
        printf("  the finding follows\n\n%s", file->stored);
        return error;
    }
    if (remark)
        muster_inert_printf(stdout, "  %s %s\n", file->path, remark);
    const bool is_file = lstat(file->path, &status) == 0 && S_ISREG(status.st_mode);
    struct muster_scenario *s = muster_finding_load(file);
    const int trace_error =
        add_finding(x, run, (struct muster_failure_request){s, file->path, file->program},
                    is_file ? muster_finding_trace_path(file->path, file->memory) : NULL);
    muster_scenario_free(s);
    return muster_more_severe(run->code, trace_error);
}

void muster_explore_add_mistakes(struct muster_explore_results *x,
                                 const struct muster_mistakes *all)
{
    char text[400];
    struct muster_mistakes merged = *all;
    muster_mistakes_merge(&merged, &x->written.mistakes);
    for (uint32_t i = 0; i < merged.count; i++) {
        (void)muster_mistake_describe(&merged.at[i], text, sizeof text);
        muster_options_say("warning: %s", text);
        muster_warnings_put(&x->warnings, (struct muster_mark){0}, text, NULL);
    }
}

int muster_explore_begin(struct muster_explore_results *x,
                         const struct muster_explore_options *options,
                         const struct muster_scenario *s, const struct muster_registry *registry)
{
    const uint64_t *seed = options->shared.seeded ? &options->seed : NULL;
    const muster_dur time = muster_time_min(options->shared.time, options->shared.cpu_time);
    const struct muster_written_request request = {.scenario = s,
                                                   .registry = registry,
                                                   .seed = seed,
                                                   .jobs = options->shared.jobs,
                                                   .time = time};
    const enum muster_jobs_end end = muster_written_run(&x->written, &request);
    if (end != MUSTER_JOBS_DONE)
        return end == MUSTER_JOBS_FAILED ? MUSTER_EXIT_INTERNAL : MUSTER_EXIT_INTERRUPTED;
    return 0;
}

int muster_explore_judge(struct muster_explore_results *x, struct muster_check_runs *runs,
                         const char *path, const char *program)
{
    const struct muster_run_result *r = &x->written.failure;
    const char *name = x->written.scenario->name;
    if (r->code != 0 && !runs->has_failed) {
        muster_inert_printf(stdout, "\nFAILED  %s fails as it is written: %s%s: %s\n", name,
                            r->property, muster_cause_traits(r->cause).note, r->text);
        muster_explore_add_finding(x, r, x->written.scenario, path, program);
        return r->code;
    }
    runs->tally = x->written.tally;
    runs->lacks_own_seeds = x->written.lacks_seeds;
    const struct muster_check *failed = muster_checks_judge(&x->checks, runs, &x->warnings);
    muster_checks_print(stdout, &x->checks, name);
    if (!failed)
        return 0;
    muster_inert_printf(stdout, "\nFAILED  %s%s: %s\n", name,
                        muster_cause_traits(failed->fails).note, failed->reason);
    return MUSTER_REPORT_UNMET;
}

/* ---- reports ---- */

static void write_json(FILE *out, const struct muster_explore_results *x,
                       const struct muster_scenario *s, int code)
{
    const struct muster_crash_totals *t = &x->crashes;
    json_t *root = json_object();
    muster_json_put(root, "exit_code", json_integer(code));
    json_t *findings = muster_json_put(root, "findings", json_array());
    for (uint32_t i = 0; i < x->finding_count; i++) {
        const struct muster_report_failure *f = x->finding[i].failure;
        json_t *finding = muster_json_put(findings, NULL, json_object());
        muster_json_put_text(finding, "property", f->property);
        muster_json_put_text(finding, "text", f->text);
        muster_json_put_if_any(finding, "reason", muster_reason_name(f->evidence.reason));
        muster_json_put_text(finding, "reproduce", f->command);
    }
    muster_json_put(root, "warnings", muster_warnings_json(&x->warnings));
    muster_checks_write_off(root, &x->checks);
    if (s && t->points > 0) {
        muster_json_put_integer(root, "points", t->points);
        muster_json_put_integer(root, "tried", t->done);
        muster_json_put_integer(root, "failed", t->failed);
        muster_json_put_integer(root, "runs", t->runs.all);
        json_t *exercised = muster_json_put(root, "exercised", json_object());
        for (uint32_t i = 0; i < s->property_count; i++)
            muster_json_put_integer(exercised, s->properties[i].property->name,
                                    t->runs.exercised[i]);
    }
    muster_json_print(out, root, JSON_INDENT(1), 0);
    fputc('\n', out);
}

/* A test for each finding, or one for the whole search. */
static int write_reports(struct muster_explore_results *x, const struct muster_registry *registry,
                         const struct muster_explore_options *options, const char *name, int code)
{
    struct muster_report_scenario rows[MUSTER_EXPLORE_FINDINGS_MAX] = {0};
    char names[MUSTER_EXPLORE_FINDINGS_MAX][256];
    struct muster_report_run passed = {.seed = options->seed, .done = true};
    const uint32_t count = x->finding_count ? x->finding_count : 1;
    for (uint32_t i = 0; i < count; i++) {
        snprintf(names[i], sizeof names[i], "%s: finding %u", name, i + 1);
        rows[i] = (struct muster_report_scenario){
            .name = x->finding_count ? names[i] : name,
            .path = x->finding_count ? x->path[i] : options->input,
            .seed_first = options->seed,
            .seed_last = options->seed,
            .runs = x->finding_count ? &x->finding[i] : code == 0 ? &passed : NULL};
    }
    if (!rows[0].runs) {
        rows[0].broken = code == MUSTER_EXIT_IO ? MUSTER_REPORT_IO : MUSTER_REPORT_INVALID;
        rows[0].problem = options->shared.strict && x->warnings.count > 0
                              ? x->warnings.at[0].text
                              : "the search was incomplete or had an error; see its output";
    }
    rows[0].notes = muster_checks_notes(&x->checks, &x->checks.memory);
    rows[0].warnings = x->warnings.at;
    rows[0].warning_count = x->warnings.count;
    return muster_results_report(x->shared,
                                 &(struct muster_search_results){{rows, count}, registry});
}

int muster_explore_conclude(struct muster_explore_results *x,
                            const struct muster_explore_options *options,
                            const struct muster_registry *registry, const struct muster_scenario *s,
                            int code)
{
    const char *json = code == MUSTER_EXIT_USAGE ? NULL : x->shared->json;
    if (code == 0 && options->shared.strict && x->warnings.count > 0) {
        muster_inert_printf(stdout, "FAILED  strict: %s\n", x->warnings.at[0].text);
        code = MUSTER_REPORT_UNMET;
    }
    muster_printed_end();
    muster_results_release_output(x->reserved_output);
    FILE *out = json ? muster_output_open(json) : NULL;
    if (out)
        write_json(out, x, s, code);
    if ((json && (!out || muster_output_close(out, json) != 0)) ||
        (code != MUSTER_EXIT_USAGE &&
         write_reports(x, registry, options, s ? s->name : options->input, code) != 0))
        code = muster_more_severe(code, MUSTER_EXIT_IO);
    for (uint32_t i = 0; i < x->finding_count; i++)
        muster_failure_free(x->finding[i].failure);
    muster_warnings_free(&x->warnings);
    muster_checks_free(&x->checks);
    muster_written_run_close(&x->written);
    return code;
}
