/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the inputs of a campaign, and learns from their runs. */
#include "sim/campaign/fuzz.h"
#include "sim/fuzz/services.h"

#include <stdlib.h>

#define NO_PROGRAM 2 /* equals no identity, and no matrix from a corpus */

static void make_baseline(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t seed)
{
    muster_plan_copy(p, f->base);
    p->name = f->name;
    p->first_seed = p->seed;
    p->keeps_seed = true;
    p->pattern = MUSTER_PATTERN_BASELINE;
    p->seed = seed;
}

void muster_fuzz_make_input(struct muster_fuzz *x, uint32_t i, uint64_t seed)
{
    const uint32_t frame = x->frame_of[i] = muster_turns_choose(x->turns, x->frame_count, seed);
    struct muster_fuzz_baseline *b = &x->baselines[frame];
    if (b->failed) {
        b->failed = false;
        make_baseline(&x->plans[i], &x->frames[frame], seed);
        return;
    }
    /* Real programs get so few runs that each campaign starts with the likeliest faults. */
    const uint64_t offset = b->guide ? 0 : muster_time_since(x->request.first, 1);
    const struct muster_strategy_turn turn = {.plan = &x->plans[i],
                                              .frame = &x->frames[frame],
                                              .guide = b->guide,
                                              .seed = seed,
                                              .number = b->made++,
                                              .offset = offset,
                                              .shard = x->request.shard,
                                              .shards = x->request.shards,
                                              .kept = x->kept,
                                              .kept_count = x->kept_count,
                                              .frame_index = frame};
    muster_schedule_make(turn, &b->skipped, &b->avoidance);
}

/* Keep a plan for mutations. It replaces the oldest in memory, whose file stays. */
static void keep_plan(struct muster_fuzz *x, uint32_t i)
{
    struct muster_fuzz_kept *place = &x->kept[x->kept_count % MUSTER_FUZZ_CORPUS_MAX];
    if (!place->plan)
        place->plan = malloc(sizeof *place->plan);
    if (!place->plan)
        return;
    muster_plan_copy(place->plan, &x->plans[i]);
    place->frame = x->frame_of[i];
    x->kept_count++;
    x->code = muster_more_severe(x->code, muster_fuzz_save_plan(x, place->plan));
}

/* Returns how many kinds of operation the input has reached first; new lines count as one. */
static uint32_t teach_guide(struct muster_fuzz *x, uint32_t i)
{
    if (x->text[i] || !x->baselines[x->frame_of[i]].guide)
        return 0;
    struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[i]];
    const struct muster_fuzz_observations *seen = &x->seen[i];
    const struct muster_plan_frame *f = &x->frames[x->frame_of[i]];
    /* A burst or a long outage costs too much to be repeated with further faults. */
    const bool passed = x->results[i].code == MUSTER_REPORT_PASSED &&
                        plan_cost_kind(&x->plans[i], f) == MUSTER_COST_PLAIN;
    plan_charge_run(b->guide, &x->plans[i], f, seen->observed.waits.count, &seen->operations);
    for (uint32_t node = 0; node < MUSTER_MEMBERS_MAX; node++)
        b->observed.waits.octaves[node] |= seen->observed.waits.octaves[node];
    uint32_t fresh =
        muster_guide_learn(b->guide, &b->observed, &x->plans[i], &seen->operations, passed);
    if (passed && f->matrix->is_open && !f->finding)
        fresh += muster_matrix_learn(f->matrix, f, b->guide, &x->plans[i], &seen->operations);
    return fresh + (seen->has_lines && muster_guide_learn_lines(b->guide, &seen->lines, passed));
}

void muster_fuzz_learn(struct muster_fuzz *x, uint32_t i)
{
    const struct muster_fuzz_observations *seen = &x->seen[i];
    uint32_t fresh = 0;
    for (uint32_t k = 0; k < seen->fresh_count; k++)
        fresh += muster_coverage_add(&x->coverage, seen->fresh[k]);
    x->cells += fresh;
    x->coverage.tried |= seen->tried;
    if (x->plans[i].scenario && !muster_run_result_fails(&x->results[i]))
        fresh += muster_features_merge(&x->features, &seen->features);
    fresh += teach_guide(x, i);
    const struct muster_plan *p = &x->plans[i];
    const struct muster_plan_frame *f = &x->frames[x->frame_of[i]];
    if (f->baseline && !f->real_programs && !x->text[i])
        muster_baseline_merge_use(&x->baselines[x->frame_of[i]].observed, &seen->observed);
    if (plan_is_guided(f)) {
        x->turns[x->frame_of[i]].unused = ~plan_relevant(f->base, f);
        x->turns[x->frame_of[i]].uses_disk = f->baseline->uses_disk;
    }
    const bool failed = muster_run_result_fails(&x->results[i]);
    struct muster_pattern_totals *totals = &x->patterns[p->pattern];
    if (x->draws && x->runs <= MUSTER_FUZZ_FIRST_INPUTS)
        x->first_patterns[x->runs - 1] = p->pattern;
    totals->runs++;
    totals->cpu += seen->spent;
    totals->failed += failed;
    totals->faults += p->count;
    totals->effective_faults += (uint64_t)__builtin_popcountll(seen->effective);
    totals->new_coverage += fresh;
    muster_tally_add(&x->tally, p, seen->effective, fresh);
    muster_avoidance_learn(&x->baselines[x->frame_of[i]].avoidance, p, &x->frames[x->frame_of[i]],
                           seen->effective, failed);
    if (x->results[i].unjudged || (!failed && seen->demands.verdict[0]))
        muster_fuzz_learn_unjudged(x, i);
    if (!x->results[i].unjudged && !failed && fresh > 0)
        keep_plan(x, i);
}

void muster_fuzz_make_baseline(struct muster_fuzz *x, uint32_t i)
{
    struct muster_plan_frame *f = &x->frames[i];
    x->frame_of[0] = i;
    make_baseline(&x->plans[0], f, 0);
    if (f->real_programs) {
        x->baselines[i].guide = muster_subprocess_share(sizeof *x->baselines[i].guide);
        x->baselines[i].usual = muster_subprocess_share(sizeof *x->baselines[i].usual);
        if (!x->baselines[i].guide || !x->baselines[i].usual)
            muster_memory_short();
        muster_guide_open(x->baselines[i].guide, f);
        f->matrix = muster_memory_take(&f->memory, sizeof *f->matrix);
    }
}

static void open_matrix(const struct muster_fuzz *x, uint32_t i)
{
    const struct muster_plan_frame *f = &x->frames[i];
    struct muster_matrix *m = f->matrix;
    m->baseline = x->programs ? x->programs[i] : NO_PROGRAM;
    m->shard = x->request.shard;
    m->shards = x->request.shards;
    m->skipped = x->baselines[i].skipped;
    m->earlier = f->stored_matrix;
    muster_matrix_open(m, f, x->baselines[i].guide, &x->seen[0].operations);
}

void muster_fuzz_learn_baseline(struct muster_fuzz *x, uint32_t i)
{
    struct muster_plan_frame *f = &x->frames[i];
    f->baseline = &x->baselines[i].observed;
    (void)teach_guide(x, 0);
    if (x->baselines[i].guide && !x->baselines[i].failed)
        x->baselines[i].observed.stretch_max = plan_stretch_limit(f);
    if (x->baselines[i].guide)
        open_matrix(x, i);
    x->turns[i].unused = ~plan_relevant(f->base, f);
}

void muster_fuzz_open_inputs(struct muster_fuzz *x)
{
    x->baselines = calloc(x->frame_count, sizeof *x->baselines);
    if (!x->baselines)
        muster_memory_short();
    const bool avoids = !x->request.unguided && !x->request.skipped.avoidance;
    for (uint32_t i = 0; i < x->frame_count; i++) {
        x->baselines[i].made = (x->next - x->request.first) / x->request.shards / x->frame_count;
        x->baselines[i].skipped = muster_patterns_left_out(&x->frames[i], x->request.skipped);
        x->frames[i].avoidance = avoids ? &x->baselines[i].avoidance : NULL;
    }
}

void muster_fuzz_close_inputs(struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < MUSTER_FUZZ_CORPUS_MAX; i++)
        free(x->kept[i].plan);
    for (uint32_t i = 0; i < x->frame_count; i++) {
        x->frames[i].baseline = NULL;
        x->frames[i].avoidance = NULL;
        muster_subprocess_unshare(x->baselines[i].guide, sizeof *x->baselines[i].guide);
        muster_subprocess_unshare(x->baselines[i].usual, sizeof *x->baselines[i].usual);
    }
    free(x->baselines);
}
