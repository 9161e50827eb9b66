/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the inputs of a campaign, and learns from their runs. */
#include "sim/runner/fuzz.h"

#include <stdlib.h>

#define DRAWN_FIRST 256 /* runs of a frame before its plans are mutated: early on, all is new */
#define SWEPT_FIRST 64  /* the same for a frame with a baseline, which starts with a sweep */

/* Shares of the later inputs of a frame with a baseline. The rest are new. */
#define SWEPT_PERCENT    2
#define BLIND_PERCENT    10
#define EXTENDED_PERCENT 15

/* A kept plan by its age; 0: the newest. */
static const struct muster_fuzz_kept *kept_at(const struct muster_fuzz *x, uint64_t age)
{
    return &x->kept[(x->kept_count - 1 - age) % MUSTER_FUZZ_CORPUS_MAX];
}

/* Choose a kept plan of a frame: in half of the cases from its newest quarter, where something new
 * was found last. Null if the frame has none, or is too young. */
static const struct muster_fuzz_kept *choose_kept(const struct muster_fuzz *x, uint32_t frame,
                                                  struct muster_random *r)
{
    uint16_t ages[MUSTER_FUZZ_CORPUS_MAX];
    uint32_t count = 0;
    if (x->turns[frame].runs < (x->frames[frame].baseline ? SWEPT_FIRST : DRAWN_FIRST))
        return NULL;
    for (uint16_t age = 0; age < x->kept_count && age < MUSTER_FUZZ_CORPUS_MAX; age++)
        if (kept_at(x, age)->frame == frame)
            ages[count++] = age;
    if (count == 0)
        return NULL;
    const bool new = muster_random_below(r, 2) == 0;
    return kept_at(x, ages[muster_random_below(r, new ? count / 4 + 1 : count)]);
}

static void make_baseline(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t seed)
{
    muster_plan_copy(p, f->base);
    p->name = f->name;
    p->first_seed = p->seed;
    p->keeps_seed = true;
    p->seed = seed;
}

/* False for a share of the inputs, which stay independent of the baseline: it does not show what a
 * system uses only after a fault. */
static bool make_adaptive(struct muster_fuzz *x, uint32_t i, uint64_t seed, struct muster_random *r)
{
    const uint32_t frame = x->frame_of[i];
    const struct muster_plan_frame *f = &x->frames[frame];
    struct muster_plan *p = &x->plans[i];
    const bool is_young = x->turns[frame].runs < SWEPT_FIRST;
    const uint64_t percent = muster_random_below(r, 100);
    const struct muster_fuzz_kept *from =
        percent >= 100 - EXTENDED_PERCENT ? choose_kept(x, frame, r) : NULL;
    if (x->baselines[frame].failed) {
        x->baselines[frame].failed = false;
        make_baseline(p, f, seed);
    } else if (x->baselines[frame].guide) {
        const bool is_made = muster_guide_make(x->baselines[frame].guide, p, f, seed,
                                               x->request.shard, x->request.shards);
        if (!is_made && (from = choose_kept(x, frame, r)))
            muster_plan_extend(p, f, from->plan, from->events, seed);
    } else if (is_young ? seed % 4 != 0 : percent < SWEPT_PERCENT) {
        muster_plan_sweep(p, f, seed, seed - seed / 4 - 1);
    } else if (percent < SWEPT_PERCENT + BLIND_PERCENT) {
        return false;
    } else if (from) {
        muster_plan_extend(p, f, from->plan, from->events, seed);
    } else {
        muster_plan_adapt(p, f, seed);
    }
    return true;
}

void muster_fuzz_make_input(struct muster_fuzz *x, uint32_t i, uint64_t seed)
{
    struct muster_random r = {seed ^ UINT64_C(0x66757a7a)};
    const uint32_t frame = x->frame_of[i] = muster_turns_choose(x->turns, x->frame_count, seed);
    if (x->frames[frame].baseline && make_adaptive(x, i, seed, &r))
        return;
    const struct muster_fuzz_kept *from =
        !x->request.unguided && muster_random_below(&r, 2) == 0 ? choose_kept(x, frame, &r) : NULL;
    if (!from) {
        muster_plan_draw(&x->plans[i], &x->frames[frame], seed);
        return;
    }
    const struct muster_fuzz_kept *other = choose_kept(x, frame, &r);
    muster_plan_mutate(&x->plans[i], &x->frames[frame], from->plan, other->plan, seed);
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
    if (x->frames[place->frame].baseline) {
        if (!place->events)
            place->events = muster_memory_need(sizeof *place->events);
        *place->events = x->told[i].observed.events;
    }
    x->kept_count++;
    x->code = muster_report_graver(x->code, muster_fuzz_save_plan(x, place->plan));
}

/* Returns how many kinds of operation the input has reached first. */
static uint32_t teach_guide(struct muster_fuzz *x, uint32_t i)
{
    if (x->text[i] || !x->baselines[x->frame_of[i]].guide)
        return 0;
    struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[i]];
    return muster_guide_learn(b->guide, &b->observed, &x->plans[i], &x->told[i].operations,
                              x->results[i].code == MUSTER_REPORT_PASSED);
}

void muster_fuzz_learn(struct muster_fuzz *x, uint32_t i)
{
    const struct muster_fuzz_told *told = &x->told[i];
    uint32_t fresh = 0;
    for (uint32_t k = 0; k < told->fresh_count; k++)
        fresh += muster_coverage_add(&x->coverage, told->fresh[k]);
    x->cells += fresh;
    x->coverage.tried |= told->tried;
    if (x->plans[i].scenario && x->results[i].code == MUSTER_REPORT_PASSED)
        fresh += muster_features_merge(&x->features, &told->features);
    fresh += teach_guide(x, i);
    if (x->results[i].code == MUSTER_REPORT_PASSED && fresh > 0)
        keep_plan(x, i);
}

void muster_fuzz_make_baseline(struct muster_fuzz *x, uint32_t i)
{
    struct muster_plan_frame *f = &x->frames[i];
    x->count = 1;
    x->frame_of[0] = i;
    make_baseline(&x->plans[0], f, 0);
    if (f->real_programs) {
        x->baselines[i].guide = muster_memory_need(sizeof *x->baselines[i].guide);
        muster_guide_open(x->baselines[i].guide, f,
                          (x->next - x->request.first) / x->request.shards / x->frame_count);
    }
}

void muster_fuzz_learn_baseline(struct muster_fuzz *x, uint32_t i)
{
    struct muster_plan_frame *f = &x->frames[i];
    f->baseline = &x->baselines[i].observed;
    (void)teach_guide(x, 0);
    x->turns[i].unused = ~plan_relevant(f->base, f);
}

void muster_fuzz_open_inputs(struct muster_fuzz *x)
{
    x->baselines = muster_memory_need(x->frame_count * sizeof *x->baselines);
    memset(x->baselines, 0, x->frame_count * sizeof *x->baselines);
}

void muster_fuzz_close_inputs(struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < MUSTER_FUZZ_CORPUS_MAX; i++) {
        free(x->kept[i].plan);
        free(x->kept[i].events);
    }
    for (uint32_t i = 0; i < x->frame_count; i++) {
        x->frames[i].baseline = NULL;
        free(x->baselines[i].guide);
    }
    free(x->baselines);
}
