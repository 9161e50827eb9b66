/* SPDX-License-Identifier: Apache-2.0 */
/* Drawn runs within a bound: see drawn_runs.h. The first run has no fault and no late latency. Its
 * length tells the others among how many steps to place theirs. */
#include "sim/explore/drawn_runs.h"

#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/judge/end_of_properties.h"
#include "sim/world/timeline/steering.h"

#define LATE_MOST  16 /* in a run, where the bound allows more */
#define LATE_AMONG 4  /* a late latency is one of the first so many that its event draws */

/* Faults or late latencies that a run is yet to have. Each comes at the first step, from its own
 * on, where it is possible. */
struct pending {
    uint32_t count;
    uint32_t from_step[MUSTER_BOUND_FAULTS_MAX];
};
static_assert(LATE_MOST <= MUSTER_BOUND_FAULTS_MAX, "both are pending alike");

struct muster_drawn_runs {
    struct muster_walk_setup setup;
    struct muster_world *w;
    void *start; /* a snapshot */
    struct muster_random random;
    uint64_t drawn;
    uint32_t steps; /* of the first run */
    bool is_broken_off; /* the world is in the middle of a run */
    struct pending faults, late;
    struct ready_events ready;
};

static uint32_t below(struct muster_drawn_runs *x, uint32_t limit)
{
    return (uint32_t)muster_random_below(&x->random, limit);
}

/* Draw up to `most` faults or late latencies, and rather more than fewer. */
static struct pending draw_pending(struct muster_drawn_runs *x, uint32_t most)
{
    const uint32_t one = below(x, most + 1);
    const uint32_t other = below(x, most + 1);
    struct pending p = {.count = x->steps == 0 ? 0 : one > other ? one : other};
    for (uint32_t i = 0; i < p.count; i++)
        p.from_step[i] = below(x, x->steps);
    return p;
}

/* The first step of one that is due at this step; null if none is. */
static uint32_t *find_due(struct pending *p, uint32_t step)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (p->from_step[i] <= step)
            return &p->from_step[i];
    return NULL;
}

/* Turn the step of a ready event into a fault. False if the one that was drawn is not possible. */
static bool draw_fault(struct muster_drawn_runs *x, const struct ready_event *event,
                       struct muster_luck_step *step)
{
    const struct muster_bound *b = &x->setup.bound;
    uint32_t kind;
    do
        kind = UINT32_C(1) << below(x, 4);
    while (!(b->kinds & kind));
    if (kind == MUSTER_BOUND_LOSS)
        return step->lost = steering_can_lose(x->w, event);
    struct muster_luck_step fault = {.at = step->at, .process = event->process};
    fault.kind = kind == MUSTER_BOUND_CRASH ? MUSTER_STEP_CRASH
                 : kind == MUSTER_BOUND_CUT ? MUSTER_STEP_CUT
                                            : MUSTER_STEP_PAUSE;
    if (below(x, 4) == 0)
        fault.process = below(x, x->w->process_count);
    const uint32_t length = below(x, b->length_count + 1);
    fault.lasts = length < b->length_count ? b->length[length] : 0;
    if (event->kind == MUSTER_STEP_TIMELINE ||
        !steering_can_strike(x->w, fault.kind, fault.process))
        return false;
    *step = fault;
    return true;
}

static enum muster_walk_end draw_run(struct muster_drawn_runs *x, struct muster_trail *t)
{
    const struct muster_bound *b = &x->setup.bound;
    struct pending *faults = &x->faults, *late = &x->late;
    if (!x->is_broken_off) {
        muster_world_restore(x->w, x->start);
        *faults = draw_pending(x, b->kinds != 0 ? t->faults : 0);
        *late = draw_pending(x, b->late < LATE_MOST ? b->late : LATE_MOST);
    }
    while (steering_ready(x->w, b->until, &x->ready)) {
        if (t->depth == MUSTER_TRAIL_DEPTH_MAX)
            return MUSTER_WALK_TOO_DEEP;
        const uint32_t i = below(x, x->ready.count);
        uint32_t *fault_due = find_due(faults, t->depth), *late_due = find_due(late, t->depth);
        struct muster_frame f = {.step = steering_step_of(x->w, &x->ready, i), .move = i};
        f.opens_instant = t->depth == 0 || t->frame[t->depth - 1].step.at < f.step.at;
        if (fault_due && draw_fault(x, &x->ready.at[i], &f.step)) {
            *fault_due = faults->from_step[--faults->count];
            f.move = x->ready.count;
        }
        if (late_due)
            f.step.late = UINT64_C(1) << below(x, 1 + below(x, LATE_AMONG));
        t->frame[t->depth++] = f;
        const bool taken = steering_take(x->w, &x->ready, &f.step);
        assert(taken);
        x->setup.counts->states++;
        if (late_due && (uint32_t)__builtin_ctzll(f.step.late) < x->w->steering.draws)
            *late_due = late->from_step[--late->count];
        else
            t->frame[t->depth - 1].step.late = 0;
        x->is_broken_off = x->setup.breaks_off && x->setup.breaks_off(x->setup.cookie);
        if (x->is_broken_off)
            return MUSTER_WALK_PAUSED;
    }
    x->is_broken_off = false;
    return x->w->failed ? MUSTER_WALK_FAILED : MUSTER_WALK_DONE;
}

enum muster_walk_end muster_drawn_runs_run(struct muster_drawn_runs *x, struct muster_trail *t)
{
    struct muster_walk_counts *counts = x->setup.counts;
    for (; x->drawn < x->setup.draws; x->drawn++) {
        t->depth = x->is_broken_off ? t->depth : 0;
        if (x->setup.goes_on && !x->setup.goes_on(x->setup.cookie))
            return MUSTER_WALK_PAUSED;
        const enum muster_walk_end end = draw_run(x, t);
        counts->depth = t->depth > counts->depth ? t->depth : counts->depth;
        if (end != MUSTER_WALK_DONE)
            return end;
        x->steps = x->drawn == 0 ? t->depth : x->steps;
        counts->runs++;
        if (x->setup.at_end)
            x->setup.at_end(x->setup.cookie, x->w);
        if (!steering_finish(x->w, x->setup.bound.until))
            return MUSTER_WALK_FAILED;
        muster_mistakes_merge(&counts->mistakes, &x->w->mistakes);
    }
    return MUSTER_WALK_DONE;
}

struct muster_drawn_runs *muster_drawn_runs_create(const struct muster_walk_setup *setup,
                                                   struct muster_arena *arena,
                                                   struct muster_memory *memory)
{
    struct muster_drawn_runs *x = muster_memory_take(memory, sizeof *x);
    x->setup = *setup;
    x->random = muster_random_named(setup->seed, "drawn runs", 0);
    x->w = muster_world_create(arena, setup->scenario, setup->seed);
    if (!x->w)
        return NULL;
    if (setup->bound.from > 0)
        muster_world_run(x->w, setup->bound.from - 1);
    x->w->steering.on = true;
    x->start = muster_memory_take(memory, muster_world_snapshot_size(x->w));
    muster_world_snapshot(x->w, x->start);
    return x;
}

struct muster_world *muster_drawn_runs_world(const struct muster_drawn_runs *x)
{
    return x->w;
}
