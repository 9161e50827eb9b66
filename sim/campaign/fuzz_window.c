/* SPDX-License-Identifier: Apache-2.0 */
/* Schedules a campaign: moves inputs through the window (fuzz.h), and divides the workers between
 * the search and the shrinking of one finding at a time. */
#include "sim/campaign/fuzz.h"

#include "sim/runner/budget.h"

#include <assert.h>
#include <inttypes.h>

/* A wide window keeps more workers busy, but delays what the fuzzer learns. So it grows with the
 * campaign. It must not depend on the number of workers. */
#define WIDTH_MIN       8
#define WIDTH_PROGRAMS  128 /* at most */
#define INPUTS_PER_SLOT 4

#define BATCH            8                         /* inputs that a worker gets at once … */
#define SLOW             (50 * MUSTER_MILLISECOND) /* … unless each takes longer than this */
#define QUEUED_MAX       256 /* with more failures waiting, the search waits, too */
#define JOBS_PER_SHRINK  8   /* shrinking speculates, so the search makes better use of workers */
#define SAVED_EVERY      (MUSTER_SECOND / 2)
#define SAVED_IDLE_EVERY (10 * MUSTER_SECOND)
#define RUN_OVERRUN      (3 * MUSTER_SECOND / 2) /* of the budget, for the runs in progress */

enum task { TASK_RUN, TASK_SHRINK }; /* as the `scenario` of a range */

static uint32_t slot_of(uint64_t count)
{
    return (uint32_t)(count % MUSTER_FUZZ_WINDOW);
}

/* ---- in a worker ---- */

static bool open_worker(void *cookie)
{
    struct muster_fuzz *x = cookie;
    return muster_runner_open(&x->runner);
}

static void work(void *cookie, uint64_t number, struct muster_run_result *result)
{
    struct muster_fuzz *x = cookie;
    const uint32_t task = result->scenario;
    *result = (struct muster_run_result){.scenario = task, .seed = number};
    if (task == TASK_RUN) {
        muster_fuzz_run(x, slot_of(number), result);
        return;
    }
    muster_catch_interrupts(); /* to write the smallest scenario so far */
    x->shrinker->finding = x->findings[number];
    x->shrinker->error = muster_fuzz_save_finding(x, &x->shrinker->finding);
    x->shrinker->cpu = muster_jobs_cpu();
    x->shrinker->is_done = true;
}

/* ---- the window ---- */

static uint64_t width(const struct muster_fuzz *x)
{
    if (!x->draws)
        return MUSTER_FUZZ_WINDOW;
    const uint64_t grown = muster_fuzz_position(x, x->next) / INPUTS_PER_SLOT;
    const uint64_t most = muster_fuzz_has_real_programs(x) ? WIDTH_PROGRAMS : MUSTER_FUZZ_WINDOW;
    return muster_time_min(muster_time_max(grown, WIDTH_MIN), most);
}

static void merge(struct muster_fuzz *x, uint32_t slot)
{
    muster_fuzz_merge(x, slot);
    muster_fuzz_clear_suspect(x, slot);
}

static void slide(struct muster_fuzz *x)
{
    while (!muster_fuzz_has_first_failure(x)) {
        while (x->entered - x->merged < width(x) &&
               muster_fuzz_next_input(x, slot_of(x->entered))) {
            x->seen[slot_of(x->entered)].stage = MUSTER_STAGE_RUNNING;
            x->seen[slot_of(x->entered)].is_late = false;
            x->done[slot_of(x->entered++)] = false;
        }
        if (x->merged == x->assigned || !x->done[slot_of(x->merged)])
            return;
        merge(x, slot_of(x->merged++));
        /* New workers know the latest coverage, and drop what the code under test has leaked. */
        x->generation += slot_of(x->merged) == 0;
    }
}

/* ---- handing out work ---- */

static bool can_search(const struct muster_fuzz *x)
{
    if (x->is_shrinking && muster_budget_left() < x->shrinker->reserve)
        return false;
    return x->assigned < x->entered && x->queued < QUEUED_MAX && !muster_fuzz_is_over(x);
}

static uint32_t jobs_to_shrink(const struct muster_fuzz *x)
{
    return can_search(x) ? 1 + (x->request.jobs - 1) / JOBS_PER_SHRINK : x->request.jobs;
}

static void tell_shrinker(const struct muster_fuzz *x)
{
    x->shrinker->jobs = jobs_to_shrink(x);
    x->shrinker->shares_budget = x->draws && x->assigned < x->entered && !muster_fuzz_is_over(x);
}

static struct muster_jobs_range begin_shrinking(struct muster_fuzz *x)
{
    muster_fuzz_save_position(x, false);
    memset(x->shrinker, 0, sizeof *x->shrinker);
    tell_shrinker(x);
    x->shrinking_since = muster_runner_now();
    x->shrinker->reserve = MUSTER_RESERVED_RUNS * x->run_cost;
    x->is_shrinking = true;
    x->generation++;
    return (struct muster_jobs_range){TASK_SHRINK, x->settled, x->settled};
}

static uint64_t batch_size(const struct muster_fuzz *x)
{
    const muster_dur spent = (muster_runner_now() - x->started) * x->request.jobs;
    if (x->runs == 0 || spent / x->runs > SLOW || muster_fuzz_has_real_programs(x))
        return 1;
    return muster_time_min(1 + (x->entered - x->assigned - 1) / x->request.jobs, BATCH);
}

static bool next_task(void *cookie, uint32_t busy, struct muster_jobs_range *ret_range)
{
    struct muster_fuzz *x = cookie;
    if (!x->is_shrinking && muster_fuzz_settle_findings(x)) {
        *ret_range = begin_shrinking(x);
        return true;
    }
    if (!can_search(x) || (x->is_shrinking && busy - 1 + jobs_to_shrink(x) >= x->request.jobs))
        return false;
    *ret_range = (struct muster_jobs_range){TASK_RUN, x->assigned, x->assigned + batch_size(x) - 1};
    x->assigned = ret_range->last + 1;
    return true;
}

/* ---- results ---- */

static void keep_result(void *cookie, const struct muster_run_result *result)
{
    struct muster_fuzz *x = cookie;
    x->results[slot_of(result->seed)] = *result;
    x->done[slot_of(result->seed)] = true;
}

/* What a worker prints is only shown after its task. */
static void announce_shrunk(const struct muster_fuzz *x)
{
    if (!x->is_shrinking || !x->shrinker->is_shrunk)
        return;
    if (x->announce_shrunk)
        x->announce_shrunk(&x->findings[x->settled], x->shrinker->message);
    x->shrinker->is_shrunk = false;
}

static void on_result(void *cookie, const struct muster_run_result *result)
{
    struct muster_fuzz *x = cookie;
    if (result->scenario == TASK_RUN) {
        keep_result(x, result);
    } else {
        announce_shrunk(x);
        if (result->code != MUSTER_REPORT_PASSED)
            x->say("cannot shrink '%s': %s", x->findings[x->settled].path, result->text);
        x->shrinking_took += muster_runner_now() - x->shrinking_since;
        x->shrinking_cpu += x->shrinker->cpu;
        muster_fuzz_finish_finding(x);
    }
    slide(x);
}

/* A campaign finishes its first run, and any that may be about to show a failure. A model's runs
 * are short, unless one hangs, which is a bug. */
static bool abandons(void *cookie, const struct muster_jobs_range *range)
{
    struct muster_fuzz *x = cookie;
    const uint32_t slot = slot_of(range->first);
    if (range->scenario != TASK_RUN || !x->draws || range->first == 0 ||
        x->seen[slot].stage != MUSTER_STAGE_RUNNING || !x->frames[x->frame_of[slot]].real_programs)
        return false;
    const muster_dur overrun = muster_budget_overrun();
    x->seen[slot].is_late = overrun > 0;
    if (overrun < RUN_OVERRUN)
        return false;
    x->say("note: the time was up during input %" PRIu64 ", which has no verdict",
           x->plans[slot].seed);
    return true;
}

/* Failures may wait in the window behind a run that was abandoned or interrupted. */
static void merge_late_failures(struct muster_fuzz *x)
{
    for (uint64_t i = x->merged; i < x->assigned && !muster_fuzz_has_first_failure(x); i++)
        if (x->done[slot_of(i)] && muster_run_result_fails(&x->results[slot_of(i)]))
            merge(x, slot_of(i));
}

static void tick(void *cookie)
{
    struct muster_fuzz *x = cookie;
    const muster_dur interval = x->runs > x->noted_runs ? SAVED_EVERY : SAVED_IDLE_EVERY;
    if (muster_runner_now() - x->noted >= interval)
        muster_fuzz_save_position(x, false);
    if (x->is_shrinking)
        tell_shrinker(x);
    announce_shrunk(x);
    muster_fuzz_save_suspects(x);
    const bool only_shrinks = x->is_shrinking && x->shrinker->jobs == x->request.jobs;
    if (x->progress)
        x->progress(x, only_shrinks ? &x->shrinker->progress : NULL);
}

enum muster_jobs_end muster_fuzz_run_window(struct muster_fuzz *x)
{
    const struct muster_jobs jobs = {.workers = x->request.jobs,
                                     .say = x->say,
                                     .cookie = x,
                                     .open = open_worker,
                                     .work = work,
                                     .done = on_result,
                                     .tick = tick,
                                     .next = next_task,
                                     .abandons = abandons,
                                     .generation = &x->generation};
    assert(x->entered == 0 && !x->queue);
    slide(x);
    const enum muster_jobs_end end =
        muster_interrupted ? MUSTER_JOBS_INTERRUPTED : muster_jobs_run(&jobs);
    muster_fuzz_save_suspects(x);
    merge_late_failures(x);
    muster_fuzz_report_suspects(x);
    muster_fuzz_save_examples(x);
    while (x->is_shrinking || muster_fuzz_settle_findings(x))
        muster_fuzz_finish_finding(x);
    if (x->draws && x->merged < x->entered)
        x->next = x->plans[slot_of(x->merged)].seed; /* the rest is generated again */
    x->entered = x->assigned = x->merged = 0;
    muster_fuzz_save_position(x, false);
    return end;
}

void muster_fuzz_show_progress(void *cookie)
{
    const struct muster_fuzz *x = cookie;
    if (x->progress)
        x->progress(x, NULL);
}

enum muster_jobs_end muster_fuzz_run_baseline(struct muster_fuzz *x)
{
    const struct muster_jobs jobs = {.workers = 1,
                                     .ranges = &(struct muster_jobs_range){TASK_RUN, 0, 0},
                                     .count = 1,
                                     .say = x->say,
                                     .cookie = x,
                                     .open = open_worker,
                                     .work = work,
                                     .done = keep_result,
                                     .tick = muster_fuzz_show_progress};
    assert(x->learns);
    return muster_jobs_run(&jobs);
}
