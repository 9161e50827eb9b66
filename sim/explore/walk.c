/* SPDX-License-Identifier: Apache-2.0 */
/* The search: see walk.h.
 *
 * To return to a state, the walk restores the nearest snapshot and repeats the steps from there. A
 * snapshot costs as much as GAP steps, so the walk takes one only where it saves more. */
#include "sim/explore/walk.h"

#include "sim/explore/idle_cuts.h"
#include "sim/explore/moves.h"
#include "sim/explore/sparse_snapshot.h"
#include "sim/explore/state_digest.h"
#include "sim/explore/symmetry.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/judge/end_of_properties.h"

#define GAP       12
#define STRIDE    24 /* repeated steps between two snapshots */
#define MANY      3  /* a state with more moves than this left gets a snapshot of its own */
#define SLICES    4  /* of the bound; each run looks for an equal state once in each */
#define SNAPSHOTS 32 /* the deepest ones are kept, and that of the first state */
#define SNAPSHOT_BYTES ((size_t)256 << 20) /* of a large world, fewer are kept */

struct snapshot {
    uint32_t depth;
    struct sparse_snapshot world;
};

struct muster_walk {
    struct muster_walk_setup setup;
    struct muster_memory *memory;
    struct muster_world *w;
    struct muster_digester *digester; /* null: states are not merged */
    bool commute, skips_cuts;
    bool visible; /* the present step has made a visible record */
    struct snapshot first;
    struct snapshot snapshot[SNAPSHOTS]; /* a ring of states of the trail, by depth */
    uint32_t top, kept;                  /* the deepest one of the ring, and their number */
    uint32_t ring;                       /* the places of it that are used */
    uint64_t broken_off; /* the digest of a trail whose run the world can go on with; 0: none */
    struct ready_events ready;
    struct moves moves;
};

/* ---- frames ---- */

static bool costs_fault(const struct muster_luck_step *step)
{
    return step->lost || step->kind >= MUSTER_STEP_FIRST_FAULT;
}

/* The next set of late latencies for the move of a frame; 0: there is none. */
static uint64_t next_late(const struct muster_frame *f)
{
    for (uint32_t i = f->draws; i-- > 0;) {
        const uint64_t bit = UINT64_C(1) << i, before = f->step.late & (bit - 1);
        if (!(f->step.late & bit) && __builtin_popcountll(before) < f->late)
            return before | bit;
    }
    return 0;
}

static bool has_more(const struct muster_frame *f)
{
    return f->move + 1 < f->moves || next_late(f) != 0;
}

bool muster_trail_split(struct muster_trail *t, struct muster_trail *ret)
{
    uint32_t open = 0, middle = t->base;
    for (uint32_t i = t->base; i < t->depth; i++)
        open += has_more(&t->frame[i]);
    if (open < 2)
        return false;
    for (uint32_t given = 0; given < open / 2; middle++)
        given += has_more(&t->frame[middle]);
    memcpy(ret, t, muster_trail_size(middle));
    ret->depth = t->base = middle;
    return true;
}

/* ---- steps and snapshots ---- */

static void on_record(void *cookie, const struct muster_world *, const struct muster_record *r)
{
    struct muster_walk *k = cookie;
    k->visible |= moves_is_visible(r);
    if (k->digester)
        muster_digester_on_record(k->digester, r);
}

static bool find_ready(struct muster_walk *k)
{
    return steering_ready(k->w, k->setup.bound.until, &k->ready);
}

static void take_step(struct muster_walk *k, const struct muster_luck_step *step)
{
    k->visible = false;
    const bool taken = steering_take(k->w, &k->ready, step);
    assert(taken); /* the world is deterministic */
    if (k->digester && step->kind != MUSTER_STEP_REQUEST)
        muster_digester_on_step(k->digester, step->process);
}

static void keep_snapshot(struct muster_walk *k, struct snapshot *s, uint32_t depth)
{
    if (k->digester)
        muster_digester_refresh(k->digester);
    sparse_snapshot_take(&s->world, k->w, k->memory);
    s->depth = depth;
}

/* The snapshot of the greatest depth. */
static struct snapshot *last_snapshot(struct muster_walk *k)
{
    return k->kept == 0 ? &k->first : &k->snapshot[k->top % k->ring];
}

/* Add a snapshot that is deeper than the others. If the ring is full, its first one gives way. */
static void push_snapshot(struct muster_walk *k, uint32_t depth)
{
    assert(k->ring > 0);
    k->kept += k->kept < k->ring;
    keep_snapshot(k, &k->snapshot[++k->top % k->ring], depth);
}

/* Bring the world into the state of a frame, with its ready events. */
static void return_to(struct muster_walk *k, const struct muster_trail *t, uint32_t depth)
{
    for (; last_snapshot(k)->depth > depth; k->kept--) /* the move at `depth` is about to change */
        k->top--;
    sparse_snapshot_restore(&last_snapshot(k)->world, k->w);
    for (uint32_t i = last_snapshot(k)->depth; i < depth;) {
        find_ready(k);
        take_step(k, &t->frame[i++].step);
        if ((i == last_snapshot(k)->depth + STRIDE && depth - i >= GAP) ||
            (i == depth && t->frame[i].move + MANY < t->frame[i].moves))
            push_snapshot(k, i);
    }
    find_ready(k);
}

/* Make the move of the top frame. */
static void make_move(struct muster_walk *k, struct muster_frame *f)
{
    take_step(k, &f->step);
    f->draws = (uint8_t)k->w->steering.draws;
    if (!k->visible)
        return;
    f->moves += f->skipped;
    f->skipped = 0;
}

/* ---- down and up ---- */

static uint64_t weight_at(const struct muster_bound *b, muster_time t)
{
    return 1 + (b->until - t) * 1024 / (b->until - b->from + 1);
}

/* The `idle_cut` after a frame. A cut that ends without having stopped anything makes the whole run
 * needless, so the earliest one is followed. */
static uint16_t idle_cut_after(const struct muster_walk *k, const struct muster_frame *f)
{
    const bool begins = f->step.kind == MUSTER_STEP_CUT && f->step.lasts > 0;
    return f->idle_cut == 0 && begins && k->skips_cuts ? (uint16_t)(1 + f->step.process)
                                                       : f->idle_cut;
}

/* Whether the run has come to the end of a cut that has stopped nothing. */
static bool ends_idle_cut(const struct muster_walk *k, struct muster_frame *f)
{
    if (f->idle_cut == 0)
        return false;
    if (idle_cuts_ends_now(k->w, &k->ready, f->idle_cut - 1U))
        return true;
    if (idle_cuts_may_hit(k->w, &k->ready, f->idle_cut - 1U, 1))
        f->idle_cut = 0;
    return false;
}

/* A frame for the state that the trail leads to. */
static struct muster_frame next_frame(const struct muster_walk *k, const struct muster_trail *t)
{
    if (t->depth == 0)
        return (struct muster_frame){.faults = (uint8_t)t->faults,
                                     .late = (uint8_t)k->setup.bound.late,
                                     .opens_instant = true};
    const struct muster_frame *last = &t->frame[t->depth - 1];
    const bool in_choice = last->moves > 1 || (last->follows_choice && !last->opens_instant);
    const int late = last->late == MUSTER_LATE_ANY ? 0 : __builtin_popcountll(last->step.late);
    return (struct muster_frame){.faults = (uint8_t)(last->faults - costs_fault(&last->step)),
                                 .late = (uint8_t)(last->late - late),
                                 .idle_cut = idle_cut_after(k, last),
                                 .opens_instant = k->w->now > last->step.at,
                                 .follows_choice = in_choice};
}

/* Whether the run has come back to a state of this very instant. It must not end there: the world
 * reports a livelock only if it goes on. */
static bool is_livelock(const struct muster_walk *k, const struct muster_trail *t,
                        const struct muster_frame *f)
{
    for (uint32_t i = t->depth; i-- > 0 && t->frame[i].step.at == k->w->now;)
        if (t->frame[i].digest == f->digest)
            return t->frame[i].faults == f->faults;
    return false;
}

static uint64_t slice_of(const struct muster_bound *b, muster_time t)
{
    return (t - b->from) * SLICES / (b->until - b->from + 1);
}

/* A digest costs as much as ten steps. So a run that has no choice goes on without them. It learns
 * that it has joined another run at its next choice, after the instant of a choice, or in the next
 * slice. */
static bool is_worth_a_digest(const struct muster_walk *k, const struct muster_trail *t,
                              const struct muster_frame *f)
{
    if (t->depth == 0 || f->moves > 1 || (f->follows_choice && f->opens_instant))
        return true;
    const struct muster_frame *last = &t->frame[t->depth - 1];
    return (last->draws > 0 && last->late > 0) ||
           slice_of(&k->setup.bound, last->step.at) != slice_of(&k->setup.bound, k->w->now);
}

static bool is_explored(struct muster_walk *k, const struct muster_trail *t, struct muster_frame *f)
{
    if (!k->digester || !is_worth_a_digest(k, t, f))
        return false;
    const struct muster_allowance left = {k->setup.bound.until - k->w->now, f->faults, f->late};
    f->digest = muster_digester_digest(k->digester);
    return !muster_seen_visit(k->setup.seen, f->digest, left) && !is_livelock(k, t, f);
}

static void list_moves(struct muster_walk *k, const struct muster_frame *f)
{
    moves_list(k->w, &k->setup.bound, &k->ready, f->faults > 0, k->commute, &k->moves);
}

static uint64_t digest_of_trail(const struct muster_trail *t)
{
    struct muster_digest d = {.hash = 1};
    muster_digest_bytes(&d, t->frame, t->depth * sizeof *t->frame);
    return d.hash;
}

/* Make the first move of each new state, until the run ends or meets an explored state. A run that
 * breaks off leaves a frame without a move, so that any walk goes on from there. */
static enum muster_walk_end go_down(struct muster_walk *k, struct muster_trail *t)
{
    struct muster_walk_counts *counts = k->setup.counts;
    uint64_t weight = 0; /* since the last digest; it counts unless the next one shows a merge */
    while (find_ready(k)) {
        struct muster_frame f = next_frame(k, t);
        if (ends_idle_cut(k, &f)) {
            counts->skipped++;
            return MUSTER_WALK_DONE;
        }
        list_moves(k, &f);
        f.step = k->moves.at[0];
        f.moves = k->moves.enough;
        f.skipped = k->moves.count - k->moves.enough;
        if (is_explored(k, t, &f)) {
            counts->merged++;
            return MUSTER_WALK_DONE;
        }
        if (t->depth == MUSTER_TRAIL_DEPTH_MAX)
            return MUSTER_WALK_TOO_DEEP;
        if (f.moves > 1 && f.faults == 0 && t->depth >= last_snapshot(k)->depth + GAP)
            push_snapshot(k, t->depth);
        t->frame[t->depth++] = f;
        counts->states++;
        counts->skipped += k->moves.left_out;
        counts->depth = t->depth > counts->depth ? t->depth : counts->depth;
        if (f.opens_instant && f.faults == 0)
            weight += weight_at(&k->setup.bound, f.step.at);
        if (f.digest != 0) {
            counts->open_weight += weight;
            weight = 0;
        }
        if (k->setup.breaks_off && k->setup.breaks_off(k->setup.cookie)) {
            t->frame[t->depth - 1].move = MUSTER_NO_MOVE;
            k->broken_off = digest_of_trail(t);
            counts->open_weight += weight;
            return MUSTER_WALK_PAUSED;
        }
        make_move(k, &t->frame[t->depth - 1]);
    }
    if (k->w->failed)
        return MUSTER_WALK_FAILED;
    counts->open_weight += weight;
    counts->runs++;
    if (k->setup.at_end)
        k->setup.at_end(k->setup.cookie, k->w);
    return steering_finish(k->w, k->setup.bound.until) ? MUSTER_WALK_DONE : MUSTER_WALK_FAILED;
}

static enum muster_walk_end finish_run(struct muster_walk *k, struct muster_trail *t)
{
    const enum muster_walk_end end = go_down(k, t);
    muster_exercised_add(k->setup.counts->exercised, k->w);
    if (k->setup.tally)
        muster_check_tally_add_variant(k->setup.tally, k->w->arena);
    muster_mistakes_merge(&k->setup.counts->mistakes, &k->w->mistakes);
    return end;
}

/* Drop the frames that have no move left. False if the trail is done. */
static bool go_up(struct muster_walk *k, struct muster_trail *t)
{
    while (t->depth > t->base && !has_more(&t->frame[t->depth - 1])) {
        const struct muster_frame *f = &t->frame[--t->depth];
        k->setup.counts->skipped += f->skipped;
        if (f->opens_instant && f->faults == 1)
            k->setup.counts->closed_weight += weight_at(&k->setup.bound, f->step.at);
    }
    return t->depth > t->base;
}

static void make_next_move(struct muster_walk *k, struct muster_trail *t)
{
    struct muster_frame *f = &t->frame[t->depth - 1];
    const uint64_t late = next_late(f);
    if (k->broken_off == 0)
        return_to(k, t, t->depth - 1);
    k->broken_off = 0;
    if (late == 0) {
        list_moves(k, f);
        assert(f->move + 1 < k->moves.count);
        f->step = k->moves.at[++f->move];
    }
    f->step.late = late;
    make_move(k, f);
}

enum muster_walk_end muster_walk_run(struct muster_walk *k, struct muster_trail *t)
{
    enum muster_walk_end end = MUSTER_WALK_DONE;
    if (k->broken_off == 0 || k->broken_off != digest_of_trail(t))
        k->kept = k->broken_off = 0;
    if (!t->begun) {
        t->begun = true;
        return_to(k, t, 0);
        end = finish_run(k, t);
    }
    while (end == MUSTER_WALK_DONE && go_up(k, t)) {
        if (k->setup.goes_on && !k->setup.goes_on(k->setup.cookie))
            return MUSTER_WALK_PAUSED;
        make_next_move(k, t);
        end = finish_run(k, t);
    }
    return end;
}

struct muster_walk *muster_walk_create(const struct muster_walk_setup *setup,
                                       struct muster_arena *arena, struct muster_memory *memory)
{
    const struct muster_bound *b = &setup->bound;
    struct muster_walk *k = muster_memory_take(memory, sizeof *k);
    assert(b->from <= b->until && b->until <= setup->scenario->duration);
    const bool renames = !b->keeps_names && !muster_symmetry_obstacle(setup->scenario);
    k->setup = *setup;
    k->memory = memory;
    k->commute = !b->all_orders && moves_commute(setup->scenario);
    k->w = muster_world_create(arena, setup->scenario, setup->seed);
    if (!k->w || (setup->seen && !(k->digester = muster_digester_create(k->w, renames, memory))))
        return NULL;
    k->skips_cuts = !b->all_orders && idle_cuts_are_silent(k->w);
    muster_world_sink(k->w, on_record, k);
    if (b->from > 0)
        muster_world_run(k->w, b->from - 1);
    k->w->steering.on = true;
    keep_snapshot(k, &k->first, 0);
    k->ring = 1 + (uint32_t)muster_time_min(SNAPSHOTS - 1, SNAPSHOT_BYTES / k->first.world.room);
    return k;
}

struct muster_world *muster_walk_world(const struct muster_walk *k)
{
    return k->w;
}
