/* SPDX-License-Identifier: Apache-2.0 */
/* `muster fuzz` creates inputs, runs them, keeps those that reach something new, and reports
 * failures.
 *
 * The scenario first runs without added faults, as the baseline (sim/fuzz/baseline.h). Each input
 * then comes from one pattern (sim/fuzz/schedule.h). One that passes and reaches new coverage
 * (sim/coverage) joins the corpus.
 *
 * One that fails is saved at once (fuzz_suspects.c). It is not judged if sim/judge/input_rules.h
 * excuses it, and only counted if its symptom is known. Otherwise it runs again from scratch and
 * becomes a finding, of `determinism` if the two runs differ. The shrinker's tries take shortcuts
 * (sim/shortcuts.h), so a last run from scratch confirms the saved file. If that run passes,
 * shrinking starts again without them. */
#include "sim/campaign/fuzz.h"
#include "sim/fuzz/plan/plan_inside.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/os/host_capacity.h"
#include "sim/runner/budget.h"
#include "sim/runner/snapshots.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define DEFAULT_JOBS_MAX 32 /* more would wait for the window; shards scale further */
#define RUNS_PER_JOB     3  /* in memory: the one that runs, and its share of the snapshots */

/* The default time may allow only a few runs of real programs, so their campaign is extended. */
#define EXTENDED_RUNS 100
#define EXTENDED_TIME (600 * MUSTER_SECOND)

/* Models are searched so long even if the work before that has used up a tiny budget. */
#define FREE_START (MUSTER_SECOND / 2)

bool muster_fuzz_has_real_programs(const struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < x->frame_count; i++)
        if (x->frames[i].real_programs)
            return true;
    return false;
}

bool muster_fuzz_is_extended(const struct muster_fuzz *x)
{
    return x->draws && x->request.is_default_time && muster_fuzz_has_real_programs(x);
}

/* ---- inputs ---- */

uint64_t muster_fuzz_position(const struct muster_fuzz *x, uint64_t seed)
{
    return (seed - x->request.first) / x->request.shards;
}

static bool has_lost_items(const struct muster_fuzz *x, uint32_t frame)
{
    for (const struct muster_fuzz_finding *f = x->findings; f < x->findings + x->finding_count; f++)
        if (f->frame == frame && f->evidence.reason == MUSTER_REASON_LOST_ITEMS)
            return true;
    return false;
}

static bool generate_input(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_fuzz_request *r = &x->request;
    if (r->runs > 0 && x->entered == r->runs)
        return false;
    if (x->merged < x->entered && x->plans[(x->entered - 1) % MUSTER_FUZZ_WINDOW].is_trial)
        return false; /* the window is refilled when that input has been merged */
    while (x->next <= r->last && (x->next - r->first) % r->shards != r->shard)
        x->next++;
    if (x->next > r->last)
        return false;
    muster_fuzz_make_input(x, input, x->next++);
    muster_fuzz_limit_costs(x, input);
    muster_fuzz_share_start(x, input);
    x->orders[input].early_end = muster_fuzz_early_end(x, input);
    muster_fuzz_list_hangs(x, input);
    x->orders[input].shortcuts = has_lost_items(x, x->frame_of[input]) ? MUSTER_NO_ITEM_CONTROL : 0;
    if (x->plans[input].pattern == MUSTER_PATTERN_BASELINE)
        x->orders[input].known_hash = x->baselines[x->frame_of[input]].hash;
    return true;
}

bool muster_fuzz_next_input(struct muster_fuzz *x, uint32_t input)
{
    free(x->text[input]);
    x->text[input] = NULL;
    x->orders[input] = (struct muster_fuzz_order){
        .is_checked = x->entered % MUSTER_FUZZ_CHECKED_EVERY == 0, .may_test_snapshot = true};
    x->sources[input] = (struct muster_fuzz_source){0};
    x->seen[input].hiding = NULL;
    if (x->draws)
        return generate_input(x, input);
    bool is_loaded = false;
    for (; x->file_count > 0 && !is_loaded; x->file_count--)
        is_loaded = muster_fuzz_load_input(x, input, *x->files++);
    return is_loaded;
}

/* ---- results ---- */

static void count_checks(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_scenario *s = x->frames[x->frame_of[input]].scenario;
    struct muster_turns *frame = &x->turns[x->frame_of[input]];
    for (uint32_t i = 0; s && i < s->property_count; i++) {
        const char *name = s->properties[i].property->name;
        frame->checked[i] +=
            x->seen[input].judged[i] || strcmp(x->results[input].property, name) == 0;
    }
}

/* A rare difference between runs, or a failure on another machine, need not show again. */
static void uphold_report(struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_source *source = &x->sources[input];
    source->has_passed = source->reported && !muster_run_result_fails(&x->results[input]);
    if (!source->has_passed)
        return;
    x->say("'%s' passes here, but a shard has seen it fail; delete it if the bug is fixed",
           source->path);
    x->results[input].code = MUSTER_REPORT_PASSED;
    x->results[input].unjudged = MUSTER_JUDGED;
    muster_run_result_fail(&x->results[input], source->reported, source->property, source->message);
    memcpy(x->results[input].identity, source->identity, sizeof source->identity);
    x->results[input].evidence = source->evidence;
}

void muster_fuzz_merge(struct muster_fuzz *x, uint32_t i)
{
    const struct muster_fuzz_observations *seen = &x->seen[i];
    if (seen->is_postponed) {
        muster_fuzz_postpone(x, i);
        return;
    }
    x->runs++;
    x->repeated += seen->was_repeated;
    x->events += x->results[i].events;
    x->simulated += x->results[i].simulated;
    x->baselines[x->frame_of[i]].ended_early += x->orders[i].early_end > 0;
    x->baselines[x->frame_of[i]].repeated_in_full += seen->needs_full_length;
    uphold_report(x, i);
    if (x->results[i].code == MUSTER_REPORT_INVALID) {
        if (x->invalid++ == 0)
            x->say("input %" PRIu64 " is not a valid scenario: %s", x->plans[i].seed,
                   x->results[i].text);
        return;
    }
    const bool fails = muster_run_result_fails(&x->results[i]), is_judged = !x->results[i].unjudged;
    if (x->text[i] && !fails) {
        /* A scenario that failed once and passes now. It cannot be mutated, so its coverage is not
         * counted. */
        x->others++;
        return;
    }
    if (!x->text[i]) {
        struct muster_turns *frame = &x->turns[x->frame_of[i]];
        muster_turns_charge(frame, x->results[i].events);
        frame->exercised |= fails || (is_judged && seen->exercised);
        frame->tried |= seen->tried;
        for (uint32_t k = 0; k < MUSTER_TURNS_NOTES; k++)
            frame->notes[k] |= seen->notes[k];
        if (is_judged)
            count_checks(x, i);
        muster_fuzz_keep_examples(x, i);
    }
    muster_fuzz_learn(x, i);
    if (is_judged)
        muster_mistakes_merge(&x->mistakes, &x->results[i].mistakes);
    const struct muster_unjudged_kind *kind = &muster_unjudged_kinds[x->results[i].unjudged];
    /* A consequence changes later inputs, so the cell gets another try. */
    struct muster_cell_result result = {.effective = kind->consequence ? 0 : seen->effective,
                                        .has_failed = fails,
                                        .doubt = is_judged ? seen->demands.verdict
                                                           : x->results[i].text,
                                        .unjudged = &seen->demands};
    if (seen->hiding)
        seen->hiding->count++;
    if (result.has_failed)
        result.symptom = muster_fuzz_add_failure(x, i);
    if (x->draws && x->frames[x->frame_of[i]].matrix)
        muster_matrix_judge(x->frames[x->frame_of[i]].matrix, &x->plans[i], result);
}

/* ---- a campaign ---- */

static enum muster_jobs_end run_baseline_alone(struct muster_fuzz *x, uint32_t)
{
    return muster_fuzz_run_baseline(x);
}

/* An attempt at the baseline in slot 0, which may move the start of its faults. */
static enum muster_jobs_end observe(enum muster_jobs_end (*run)(struct muster_fuzz *, uint32_t),
                                    struct muster_fuzz *x, uint32_t frame)
{
    const struct muster_expense mark = muster_budget_mark();
    memset(&x->seen[0], 0, sizeof x->seen[0]);
    x->results[0] = (struct muster_run_result){0};
    x->plans[0].first = x->frames[frame].base->first;
    const enum muster_jobs_end end = run(x, frame);
    x->run_cost = muster_time_max(x->run_cost, muster_budget_since(mark).cpu);
    return end;
}

/* After the baseline in slot 0. Otherwise this sets the campaign's problem. */
static bool can_search(struct muster_fuzz *x, const struct muster_plan_frame *f)
{
    const char *name = muster_fuzz_label(x, (uint32_t)(f - x->frames));
    const struct muster_first_start *start = &x->seen[0].observed.first_start;
    if (x->results[0].cannot_start) {
        snprintf(x->problem, sizeof x->problem, "%s fails without faults: %s", name,
                 x->results[0].text);
        x->code = muster_more_severe(x->code, x->results[0].code);
    } else if (start->ended > 0 && start->faults_from == 0 && !x->target) {
        snprintf(x->problem, sizeof x->problem,
                 "%s is prepared after %.1f s, which leaves no time for faults; raise `%s`",
                 name, (double)start->ended / MUSTER_SECOND,
                 plan_sets(f, "until") ? "duration` and `fuzz.until" : "duration");
        x->code = muster_more_severe(x->code, MUSTER_REPORT_UNMET);
    }
    return !x->problem[0];
}

/* The scenarios so far have used up the limit, so that no search could follow. */
static bool is_too_late(struct muster_fuzz *x, uint32_t frame)
{
    if (frame == 0 || !x->frames[frame].real_programs || x->next > x->request.last ||
        !muster_budget_is_spent())
        return false;
    snprintf(x->problem, sizeof x->problem,
             "the time was up when %" PRIu32 " of %" PRIu32 " scenarios had run once, so none was "
             "searched; raise '%s', or name fewer scenarios",
             frame, x->frame_count, x->request.cpu_time ? "--cpu-time" : "--time");
    x->code = muster_more_severe(x->code, MUSTER_REPORT_UNMET);
    return true;
}

/* Run each scenario that needs a baseline, as it is and with its own first seed. */
static enum muster_jobs_end run_baselines(struct muster_fuzz *x)
{
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint32_t i = 0; i < x->frame_count && end == MUSTER_JOBS_DONE && !is_too_late(x, i); i++) {
        struct muster_plan_frame *f = &x->frames[i];
        f->unguided = x->request.unguided;
        const bool has_inputs = /* files need a baseline only for their snapshots */
            x->next <= x->request.last || (f->real_programs && x->file_count > 0);
        const bool has_written_run = f->real_programs && x->run_written;
        x->learns = f->adapts && !f->unguided && has_inputs;
        if (!x->learns) {
            end = has_written_run ? x->run_written(x, i) : end;
            continue;
        }
        muster_fuzz_make_baseline(x, i);
        if (has_written_run) {
            muster_fuzz_open_first_start(x);
            end = observe(x->run_written, x, i);
        }
        if (end == MUSTER_JOBS_DONE && !(has_written_run && x->seen[0].is_written_baseline))
            end = observe(run_baseline_alone, x, i);
        if (end == MUSTER_JOBS_DONE && !can_search(x, f))
            break;
        f->base->has_set_up_commands =
            x->seen[0].observed.first_start.ended > 0 && !f->scenario->steps;
        if (x->plans[0].first != f->base->first)
            f->bounds.from = f->base->first = x->plans[0].first;
        x->baselines[i].observed = x->seen[0].observed;
        x->baselines[i].profile = x->seen[0].profile;
        x->baselines[i].hash = x->results[0].hash;
        x->baselines[i].work = x->seen[0].work;
        x->baselines[i].starts = x->seen[0].starts;
        x->baselines[i].failed = muster_run_result_fails(&x->results[0]);
        muster_fuzz_learn_baseline(x, i);
    }
    x->learns = false;
    muster_fuzz_share_lessons(x);
    return end;
}

/* Run the inputs and findings of earlier campaigns once, before anything else. */
static enum muster_jobs_end run_files(struct muster_fuzz *x)
{
    const enum muster_jobs_end end = muster_fuzz_run_window(x);
    x->failed_files = x->failed;
    if (end != MUSTER_JOBS_DONE)
        return end;
    if (x->left_out == 1)
        x->say("%s", x->left_out_first);
    if (x->left_out > 1)
        x->say("%s; left out in all: %" PRIu64, x->left_out_first, x->left_out);
    if (x->others > 0)
        x->say("scenarios of another cluster that pass, and are not kept: %" PRIu64, x->others);
    return MUSTER_JOBS_DONE;
}

bool muster_fuzz_has_first_failure(const struct muster_fuzz *x)
{
    return x->problem[0] || (x->request.stops_at_first && x->failed > 0);
}

muster_dur muster_fuzz_cpu(const struct muster_fuzz *x)
{
    const muster_dur shrinking = x->is_shrinking ? x->shrinker->cpu : 0;
    return muster_time_since(muster_jobs_cpu() + shrinking, x->cpu_before);
}

/* Time is never up while the inputs from files run: the campaign builds on them. */
bool muster_fuzz_is_over(const struct muster_fuzz *x)
{
    const struct muster_fuzz_request *r = &x->request;
    const bool needs_more =
        muster_fuzz_is_extended(x) && x->runs < EXTENDED_RUNS && x->finding_count == 0;
    const muster_dur time = needs_more ? EXTENDED_TIME : r->time;
    const muster_dur searched = muster_runner_now() - x->started;
    const muster_dur grace =
        searched < FREE_START && !muster_fuzz_has_real_programs(x) ? FREE_START : 0;
    return muster_fuzz_has_first_failure(x) ||
           (x->draws && x->assigned > 0 && muster_budget_overrun() > grace) ||
           (x->draws && time > 0 && searched >= time) ||
           (x->draws && r->cpu_time > 0 && muster_fuzz_cpu(x) >= r->cpu_time);
}

static uint32_t default_jobs(const struct muster_fuzz *x, struct muster_host_capacity host)
{
    const uint64_t wanted = muster_time_min(host.processors, DEFAULT_JOBS_MAX);
    const uint64_t each =
        muster_fuzz_run_memory(x) * (muster_fuzz_has_real_programs(x) ? RUNS_PER_JOB : 1);
    const uint64_t fitting = muster_time_max(host.memory / each, 1);
    if (fitting < wanted)
        x->say("using %" PRIu64 " of %" PRIu64 " CPUs: a job needs about %" PRIu64
               " MiB of the %" PRIu64 " MiB available; '--jobs' overrides this",
               fitting, wanted, each >> 20, host.memory >> 20);
    return (uint32_t)muster_time_min(wanted, fitting);
}

struct shared_memory {
    struct muster_plan plans[MUSTER_FUZZ_WINDOW];
    uint32_t frame_of[MUSTER_FUZZ_WINDOW];
    struct muster_fuzz_order orders[MUSTER_FUZZ_WINDOW];
    struct muster_fuzz_observations seen[MUSTER_FUZZ_WINDOW];
    struct muster_fuzz_shrinker shrinker;
};

enum muster_jobs_end muster_fuzz_campaign(struct muster_fuzz *x, char *const *paths, size_t count)
{
    const struct muster_host_capacity host = muster_host_capacity("");
    struct shared_memory *shared = muster_subprocess_share(sizeof *shared);
    if (!shared)
        muster_memory_short();
    x->plans = shared->plans;
    x->frame_of = shared->frame_of;
    x->orders = shared->orders;
    x->seen = shared->seen;
    x->shrinker = &shared->shrinker;
    x->files = paths;
    x->file_count = count;
    x->started = muster_runner_now();
    muster_fuzz_resume(x);
    muster_fuzz_open_inputs(x);
    enum muster_jobs_end end = run_baselines(x);
    if (x->request.jobs == 0)
        x->request.jobs = default_jobs(x, host);
    const bool has_snapshots =
        (!x->problem[0] && muster_fuzz_open_snapshots(x, host.memory / 4)) || x->lessons;
    const struct muster_expense before_files = muster_budget_mark();
    if (end == MUSTER_JOBS_DONE)
        end = run_files(x);
    if (count > 0 && x->next <= x->request.last) /* or a growing corpus would end all progress */
        muster_budget_exempt(before_files);
    x->file_runs = x->runs;
    x->file_simulated = x->simulated;
    x->runs = x->noted_runs = x->events = x->simulated = 0;
    if (x->next <= x->request.last) { /* the time of a merge is that of its files */
        x->started = muster_runner_now();
        x->cpu_before = muster_jobs_cpu();
    }
    x->draws = true;
    if (end == MUSTER_JOBS_DONE)
        end = muster_fuzz_run_window(x);
    if (has_snapshots)
        muster_snapshots_close();
    muster_fuzz_close_first_start(x);
    muster_fuzz_close_inputs(x);
    for (uint32_t i = 0; i < MUSTER_FUZZ_WINDOW; i++)
        free(x->text[i]);
    muster_subprocess_unshare(shared, sizeof *shared);
    return end;
}
