/* SPDX-License-Identifier: Apache-2.0 */
/* Says what a campaign has checked, so that a pass is not taken for more than it is: how many runs
 * exercised each check, which checks were dropped, and all warnings. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "reports/story/clues.h"
#include "sim/hosts/command/command_process.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/search/check_trials.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/repeat_run.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>

/* Built-in configs are not the user's scenarios. */
static uint32_t count_scenarios(const struct muster_fuzz_command *c)
{
    return c->suite.count > 0 ? c->campaign.frame_count : 0;
}

/* ---- warnings and the exit code ---- */

void muster_fuzz_warn(struct muster_fuzz_command *c, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_options_say("warning: %s", text);
    muster_warnings_put(&c->warnings, (struct muster_mark){0}, text, NULL);
}

void muster_fuzz_fail(struct muster_fuzz_command *c, const char *format, ...)
{
    char text[sizeof c->campaign.problem];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (!c->campaign.problem[0])
        memcpy(c->campaign.problem, text, sizeof text);
    muster_inert_printf(stdout, "FAILED  %s\n", text);
    c->campaign.code = muster_more_severe(c->campaign.code, MUSTER_REPORT_UNMET);
}

/* Only the first reason for a scenario is given. */
__attribute__((format(printf, 3, 4))) static void
fail_scenario(struct muster_fuzz_command *c, struct muster_written_run *written, const char *format,
              ...)
{
    va_list arguments;
    if (written->problem[0])
        return;
    va_start(arguments, format);
    (void)vsnprintf(written->problem, sizeof written->problem, format, arguments);
    va_end(arguments);
    muster_fuzz_fail(c, "%s", written->problem);
}

const char *muster_fuzz_problem_of(const struct muster_fuzz_command *c,
                                   const struct muster_scenario *s)
{
    for (uint32_t i = 0; c->written && i < c->suite.count; i++)
        if (c->suite.at[i].scenario == s && c->written[i].problem[0])
            return c->written[i].problem;
    return NULL;
}

static void print_written_clues(const struct muster_written_run *run)
{
    if (run->failure.code == 0 || !muster_service_is_virtual(run->scenario))
        return;
    struct muster_trace *t = muster_repeat_trace(run->scenario, run->failure.seed, MUSTER_NEVER);
    if (t)
        muster_clues_print(stdout, t);
    muster_trace_free(t);
}

void muster_fuzz_print_start_clues(const struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; c->written && i < c->suite.count; i++) {
        if (c->written[i].failure.cannot_start) {
            print_written_clues(&c->written[i]);
            return;
        }
    }
}

/* A finding of the same property already reports it. */
static void judge_written(struct muster_fuzz_command *c, uint32_t i)
{
    struct muster_fuzz *x = &c->campaign;
    const struct muster_suite_entry *e = &c->suite.at[i];
    const struct muster_run_result *r = &c->written[i].failure;
    if (r->code == 0)
        return;
    for (const struct muster_fuzz_finding *f = x->findings; f < x->findings + x->finding_count; f++)
        if (!f->known && strcmp(f->property, r->property) == 0 &&
            x->frames[f->frame].scenario == e->scenario)
            return;
    const struct muster_failure_request request = {.scenario = e->scenario,
                                                   .path = e->path,
                                                   .program = x->program,
                                                   .process = e->process,
                                                   .change = e->change,
                                                   .time = c->shared.clock};
    char *command = muster_failure_command(&request, r->seed, r->cause == MUSTER_CAUSE_DIVERGED);
    fail_scenario(c, &c->written[i], "%s fails as it is written: %s%s: %s",
                  muster_fuzz_label_of(c, e->scenario), r->property,
                  muster_cause_traits(r->cause).note, r->text);
    x->code = muster_more_severe(x->code, r->code);
    print_written_clues(&c->written[i]);
    if (command)
        muster_inert_printf(stdout, "  again:  %s\n", command);
    free(command);
}

static bool leaves_verdict_to_merge(const struct muster_fuzz *x)
{
    return x->request.shards > 1;
}

static bool has_searched(const struct muster_fuzz_command *c, uint32_t frame)
{
    const struct muster_fuzz *x = &c->campaign;
    if (x->runs > 0 || c->shard_count == 0)
        return x->runs > 0 && !(x->request.stops_at_first && x->failed > 0);
    for (size_t i = 0; i < c->shard_count; i++)
        if (c->shards[i].finding_code > 0) /* which may have ended it early */
            return false;
    return x->elsewhere[frame].sources == c->shard_count;
}

static void note_unjudged(const struct muster_fuzz_command *c, uint32_t frame)
{
    const struct muster_fuzz *x = &c->campaign;
    const char *name = muster_fuzz_label(x, frame);
    if (x->runs == 0 && x->elsewhere[frame].sources < c->shard_count)
        muster_options_say("note: %s: cannot tell what the shards have exercised, because some "
                           "ran another version of it or of muster", name);
    if (!leaves_verdict_to_merge(x) || !has_searched(c, frame) || c->quiet)
        return;
    for (const struct muster_check *check = c->checks[frame].first; check; check = check->next)
        if (check->warns || check->fails)
            muster_options_say("note: %s: in this shard, %s; '--merge' judges all shards together",
                               name, check->reason);
}

static bool has_only_idle_faults(const struct muster_fuzz_command *c)
{
    const struct muster_fuzz *x = &c->campaign;
    if (count_scenarios(c) == 0 || !x->tallies[0])
        return x->tally.runs > 0 && x->tally.idle_runs == x->tally.runs;
    return !leaves_verdict_to_merge(x) && has_searched(c, 0) &&
           x->tally.runs + x->elsewhere[0].runs > 0 && !muster_fuzz_all_checks(x, 0).had_effect;
}

/* A list of patterns may suit nothing in the system, and then every input is the baseline. */
static bool lacks_listed_faults(const struct muster_fuzz_command *c)
{
    const struct muster_fuzz *x = &c->campaign;
    if (count_scenarios(c) != 1 || x->tally.runs == 0 || leaves_verdict_to_merge(x) ||
        x->frames[0].scenario->fuzz.kinds == 0)
        return false;
    for (uint32_t kind = 0; kind < MUSTER_FAULT_COUNT; kind++)
        if (x->tally.generated[kind] > 0)
            return false;
    return x->frames[0].real_programs;
}

static void judge_scenario(struct muster_fuzz_command *c, uint32_t frame, bool would_pass)
{
    const char *name = muster_fuzz_label(&c->campaign, frame);
    const struct muster_shard_checks sum = muster_fuzz_all_checks(&c->campaign, frame);
    struct muster_written_run *written = c->written;
    while (written->tally != sum.tally)
        written++;
    for (uint32_t i = 0; i < c->campaign.finding_count; i++)
        if (c->campaign.findings[i].frame == frame)
            muster_check_trials_see_finding(written->tally, c->campaign.findings[i].property);
    struct muster_check_runs runs = {.scope = MUSTER_CHECKS_OF_FUZZING,
                                     .tally = written->tally,
                                     .count = sum.runs,
                                     .label = name,
                                     .has_failed = !would_pass || written->failure.code != 0,
                                     .lacks_own_seeds = written->lacks_seeds,
                                     .is_idle = !sum.could_fail,
                                     .is_resumed = c->campaign.resumed.runs > 0};
    memcpy(runs.exercised, sum.checked, sizeof runs.exercised);
    runs.is_complete = has_searched(c, frame) && !leaves_verdict_to_merge(&c->campaign);
    if (sum.runs == 0 && runs.is_complete && would_pass)
        fail_scenario(c, written, "%s got no run; raise '--runs' or '--time'", name);
    runs.is_complete &= sum.runs > 0;
    const struct muster_check *failed = muster_checks_judge(&c->checks[frame], &runs, &c->warnings);
    if (failed)
        fail_scenario(c, written, "%s%s: %s", name, muster_cause_traits(failed->fails).note,
                      failed->reason);
    note_unjudged(c, frame);
}

/* A scenario that expects a failure is not fuzzed, so its own seeds must show that. */
static void judge_unfuzzed(struct muster_fuzz_command *c, const struct muster_written_run *written)
{
    const struct muster_check_tally *t = written->tally;
    const struct muster_check_runs runs = {
        .tally = t,
        .count = t->scenario->seed_last - t->scenario->seed_first + 1,
        .is_complete = !written->lacks_seeds,
        .has_failed = written->failure.code != 0,
        .unreached = muster_unreached_among(t->scenario, t->deeds, t->exercised)};
    struct muster_check_list list = {0};
    const struct muster_check *failed = muster_checks_judge(&list, &runs, &c->warnings);
    if (failed)
        muster_fuzz_fail(c, "%s fails as it is written: %s", muster_fuzz_label_of(c, t->scenario),
                         failed->reason);
    muster_checks_free(&list);
}

/* They were printed when the files were loaded. */
static void add_lint_warnings(struct muster_fuzz_command *c, const struct muster_warnings *lint)
{
    for (uint32_t i = 0; i < lint->count; i++) {
        const struct muster_source file = {.path = lint->at[i].file};
        const struct muster_mark mark = {&file, lint->at[i].line, lint->at[i].column};
        muster_warnings_put(&c->warnings, mark, lint->at[i].text, NULL);
    }
}

void muster_fuzz_judge(struct muster_fuzz_command *c, bool is_complete)
{
    struct muster_fuzz *x = &c->campaign;
    const bool would_pass = x->runs + c->shard_count > 0 && x->failed == 0 && is_complete;
    /* Under --strict the campaign's have failed their runs, and may be known findings. */
    struct muster_mistakes mistakes = {0};
    if (!c->shared.strict)
        mistakes = x->mistakes;
    char text[400];
    for (uint32_t i = 0; i < c->suite.count; i++) {
        add_lint_warnings(c, &c->suite.at[i].warnings);
        judge_written(c, i);
        if (is_complete && c->written[i].scenario && c->written[i].scenario->expect_failure)
            judge_unfuzzed(c, &c->written[i]);
        if (!c->shared.strict || x->mistakes.count == 0)
            muster_mistakes_merge(&mistakes, &c->written[i].mistakes);
    }
    for (uint32_t i = 0; i < mistakes.count; i++)
        muster_fuzz_warn(c, "%s", muster_mistake_describe(&mistakes.at[i], text, sizeof text));
    for (uint32_t i = 0; i < count_scenarios(c) && x->tallies[i]; i++)
        judge_scenario(c, i, would_pass);
    if (would_pass && (has_only_idle_faults(c) || lacks_listed_faults(c)))
        muster_fuzz_warn(c, "no added fault had an effect; allow other kinds under `fuzz`, or add "
                            "a workload");
    if (would_pass && x->runs > 0 && x->invalid >= x->runs)
        x->code = muster_more_severe(x->code, MUSTER_EXIT_INVALID);
    if (c->shared.strict && c->warnings.count > 0 && x->code == 0)
        muster_fuzz_fail(c, "strict: %s", c->warnings.at[0].text);
    for (uint32_t i = 0; c->shared.strict && i < MUSTER_UNJUDGED_KINDS; i++)
        if (x->unjudged[i].count > 0 && muster_unjudged_kinds[i].fails_strict && x->code == 0)
            muster_fuzz_fail(c, "strict: an input was not judged: %s", x->unjudged[i].text);
}

/* ---- output ---- */

void muster_fuzz_print_checks(const struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; i < count_scenarios(c); i++) {
        if (c->campaign.turns[i].runs + c->campaign.elsewhere[i].runs == 0)
            continue;
        c->checks[i].is_brief = !c->verbose;
        muster_checks_print(stdout, &c->checks[i], muster_fuzz_label(&c->campaign, i));
    }
}

void muster_fuzz_write_checks(json_t *object, const struct muster_fuzz_command *c)
{
    json_t *scenarios = muster_json_put(object, "scenarios", json_array());
    for (uint32_t i = 0; i < count_scenarios(c); i++) {
        json_t *scenario = muster_json_put(scenarios, NULL, json_object());
        muster_json_put_text(scenario, "name", muster_fuzz_label(&c->campaign, i));
        muster_json_put_integer(scenario, "runs", muster_fuzz_all_checks(&c->campaign, i).runs);
        muster_checks_write(scenario, &c->checks[i]);
    }
    muster_json_put(object, "warnings", muster_warnings_json(&c->warnings));
}
