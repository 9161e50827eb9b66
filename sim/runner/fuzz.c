/* SPDX-License-Identifier: Apache-2.0 */
/* `muster fuzz` creates inputs, runs them, keeps those that reach something new, and reports
 * failures. */
#include "sim/runner/fuzz.h"
#include "sim/runner/snapshots.h"
#include "sim/world/merge_mistakes.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define SLOW_ROUND 32 /* inputs in a round with real programs */

/* The default time may allow only a few runs of real programs, so their campaign is extended. */
#define EXTENDED_RUNS        100
#define EXTENDED_TIME        (600 * MUSTER_SECOND)
#define EXTENDED_SHRINK_TIME (300 * MUSTER_SECOND)

#define NOTED_EVERY (MUSTER_SECOND / 2)

/* ---- making a round ---- */

static uint64_t shard_of(const struct muster_fuzz *x, uint64_t seed)
{
    return (seed - x->request.first) % x->request.shards;
}

static void clear_round(struct muster_fuzz *x)
{
    for (; x->count > 0; x->count--) {
        free(x->text[x->count - 1]);
        x->text[x->count - 1] = NULL;
    }
}

static bool has_real_programs(const struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < x->frame_count; i++)
        if (x->frames[i].real_programs)
            return true;
    return false;
}

static bool is_extended(const struct muster_fuzz *x)
{
    return x->draws && x->request.is_default_time && has_real_programs(x);
}

/* Create the next inputs of this shard. False if none are left. */
static bool make_round(struct muster_fuzz *x)
{
    uint32_t size = has_real_programs(x) ? SLOW_ROUND : MUSTER_FUZZ_ROUND;
    for (uint32_t i = 0; i < x->frame_count; i++)
        if (x->baselines[i].guide && x->runs < MUSTER_GUIDE_YOUNG)
            size = MUSTER_GUIDE_ROUND;
    clear_round(x);
    while (x->count < size && x->next <= x->request.last) {
        uint64_t seed = x->next++;
        if (shard_of(x, seed) != x->request.shard)
            continue;
        if (x->request.runs > 0 && x->runs + x->count == x->request.runs) {
            x->next--;
            break;
        }
        muster_fuzz_make_input(x, x->count, seed);
        muster_fuzz_share_start(x, x->count++);
    }
    return x->count > 0;
}

/* ---- results ---- */

static void count_checks(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_scenario *s = x->frames[x->frame_of[input]].scenario;
    const struct muster_mistakes *made = &x->results[input].mistakes;
    struct muster_turns *frame = &x->turns[x->frame_of[input]];
    for (uint32_t i = 0; s && i < s->property_count; i++) {
        const char *name = s->properties[i].property->name;
        frame->check[i].runs +=
            x->told[input].judged[i] || strcmp(x->results[input].property, name) == 0;
        for (const struct muster_mistake *m = made->at; m < made->at + made->count; m++)
            frame->check[i].was_missed |=
                m->kind == MUSTER_MISTAKE_UNEXERCISED && strcmp(m->text, name) == 0;
    }
}

static void merge_input(struct muster_fuzz *x, uint32_t i)
{
    const struct muster_fuzz_told *told = &x->told[i];
    if (x->results[i].code == MUSTER_REPORT_INVALID) {
        if (x->invalid++ == 0)
            x->say("input %" PRIu64 " is not a valid scenario: %s", x->plans[i].seed,
                   x->results[i].text);
        return;
    }
    if (x->text[i] && x->results[i].code == MUSTER_REPORT_PASSED) {
        /* A scenario that failed once and passes now. It cannot be mutated, so its coverage is not
         * counted. */
        x->others++;
        return;
    }
    if (!x->text[i]) {
        struct muster_turns *frame = &x->turns[x->frame_of[i]];
        muster_turns_charge(frame, x->results[i].events);
        frame->exercised |= x->results[i].code != MUSTER_REPORT_PASSED || told->exercised;
        frame->tried |= told->tried;
        for (uint32_t k = 0; k < MUSTER_TURNS_NOTES; k++)
            frame->notes[k] |= told->notes[k];
        count_checks(x, i);
    }
    muster_fuzz_learn(x, i);
    muster_mistakes_merge(&x->mistakes, &x->results[i].mistakes);
    if (x->results[i].code != MUSTER_REPORT_PASSED)
        muster_fuzz_add_failure(x, i);
}

static void save_next(struct muster_fuzz *x)
{
    uint64_t next = x->merged < x->count ? x->plans[x->merged].seed : x->next;
    if (x->draws)
        x->code = muster_report_graver(x->code, muster_fuzz_save_next(x, next));
    x->noted = muster_runner_now();
}

static bool has_first_failure(const struct muster_fuzz *x)
{
    return x->problem[0] || (x->request.stops_at_first && x->failed > 0);
}

/* Merge results in the order of the inputs, whichever worker was faster. Inputs after the first one
 * without a result do not count: they are created again. */
void muster_fuzz_merge(struct muster_fuzz *x)
{
    while (x->merged < x->count && x->done[x->merged] && !has_first_failure(x))
        merge_input(x, x->merged++);
    if (x->merged > 0 && muster_runner_now() - x->noted >= NOTED_EVERY)
        save_next(x);
}

static enum muster_jobs_end run_round(struct muster_fuzz *x)
{
    enum muster_jobs_end end = muster_fuzz_run(x);
    for (uint32_t i = x->merged; has_first_failure(x) && i < x->count; i++) {
        /* Later inputs do not count: how many of them ran depends on the workers. */
        x->runs -= x->done[i];
        x->simulated -= x->done[i] ? x->results[i].simulated : 0;
    }
    save_next(x);
    muster_fuzz_settle_findings(x, is_extended(x) ? EXTENDED_SHRINK_TIME : 0);
    return end == MUSTER_JOBS_DONE && muster_interrupted ? MUSTER_JOBS_INTERRUPTED : end;
}

/* ---- a campaign ---- */

/* Run each scenario that needs a baseline, as it is and with its own first seed. */
static enum muster_jobs_end run_baselines(struct muster_fuzz *x)
{
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    x->learns = true;
    for (uint32_t i = 0; i < x->frame_count && end == MUSTER_JOBS_DONE; i++) {
        struct muster_plan_frame *f = &x->frames[i];
        f->unguided = x->request.unguided;
        if (!f->adapts || f->unguided || x->next > x->request.last)
            continue;
        muster_fuzz_make_baseline(x, i);
        memset(&x->told[0], 0, sizeof x->told[0]);
        end = muster_fuzz_run(x);
        if (end == MUSTER_JOBS_DONE && x->results[0].cannot_start) {
            snprintf(x->problem, sizeof x->problem, "%s cannot start: %s", f->name,
                     x->results[0].text);
            x->code = muster_report_graver(x->code, x->results[0].code);
            break;
        }
        x->baselines[i].observed = x->told[0].observed;
        x->baselines[i].failed = x->results[0].code != MUSTER_REPORT_PASSED;
        if (x->baselines[i].failed && f->real_programs && end == MUSTER_JOBS_DONE)
            x->say("%s fails without added faults; see why with `muster run`", f->name);
        muster_fuzz_learn_baseline(x, i);
    }
    x->learns = false;
    return end;
}

/* Run the inputs and findings of earlier campaigns once, before anything else. */
static enum muster_jobs_end run_files(struct muster_fuzz *x, char *const *paths, size_t count)
{
    for (size_t i = 0; i < count && !has_first_failure(x);) {
        clear_round(x);
        for (; i < count && x->count < MUSTER_FUZZ_ROUND; i++)
            muster_fuzz_load_input(x, paths[i]);
        enum muster_jobs_end end = run_round(x);
        if (end != MUSTER_JOBS_DONE)
            return end;
    }
    if (x->left_out == 1)
        x->say("%s", x->left_out_first);
    if (x->left_out > 1)
        x->say("%s; left out in all: %" PRIu64, x->left_out_first, x->left_out);
    if (x->others > 0)
        x->say("scenarios of another cluster that pass, and are not kept: %" PRIu64, x->others);
    return MUSTER_JOBS_DONE;
}

/* Time is never up while the inputs from files run: the campaign builds on them. */
bool muster_fuzz_is_over(const struct muster_fuzz *x)
{
    const struct muster_fuzz_request *r = &x->request;
    const bool needs_more = is_extended(x) && x->runs < EXTENDED_RUNS && x->finding_count == 0;
    const muster_dur time = needs_more ? EXTENDED_TIME : r->time;
    return has_first_failure(x) ||
           (x->draws && time > 0 && muster_runner_now() - x->started >= time) ||
           (x->draws && r->cpu_time > 0 && muster_jobs_cpu() >= x->cpu_before + r->cpu_time);
}

enum muster_jobs_end muster_fuzz_campaign(struct muster_fuzz *x, char *const *paths, size_t count)
{
    /* Shared memory is not copied for each fork, although each round writes it anew. */
    x->plans = muster_subprocess_share(MUSTER_FUZZ_ROUND * sizeof *x->plans);
    x->results = muster_subprocess_share(MUSTER_FUZZ_ROUND * sizeof *x->results);
    x->told = muster_subprocess_share(MUSTER_FUZZ_ROUND * sizeof *x->told);
    if (!x->plans || !x->results || !x->told)
        muster_memory_short();
    const uint64_t next = x->request.corpus && !x->request.seeded ? muster_fuzz_load_next(x) : 0;
    x->next = next > x->request.first ? next : x->request.first;
    x->started = muster_runner_now();
    muster_fuzz_open_inputs(x);
    enum muster_jobs_end end = muster_fuzz_rerun_known(x);
    if (end == MUSTER_JOBS_DONE)
        end = run_baselines(x);
    const bool has_snapshots = !x->problem[0] && muster_fuzz_open_snapshots(x);
    if (end == MUSTER_JOBS_DONE)
        end = run_files(x, paths, count);
    x->runs = x->events = x->simulated = 0;
    x->started = muster_runner_now();
    x->cpu_before = muster_jobs_cpu();
    x->draws = true;
    while (end == MUSTER_JOBS_DONE && !muster_fuzz_is_over(x) && make_round(x))
        end = run_round(x);
    if (has_snapshots)
        muster_snapshots_close();
    muster_fuzz_close_inputs(x);
    clear_round(x);
    muster_subprocess_unshare(x->told, MUSTER_FUZZ_ROUND * sizeof *x->told);
    muster_subprocess_unshare(x->plans, MUSTER_FUZZ_ROUND * sizeof *x->plans);
    muster_subprocess_unshare(x->results, MUSTER_FUZZ_ROUND * sizeof *x->results);
    return end;
}
