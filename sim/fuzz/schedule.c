/* SPDX-License-Identifier: Apache-2.0 */
/* See schedule.h. The fault matrix of real programs has the first inputs, and then a share. The
 * search gets the others. Its turns follow from their numbers, so a resumed campaign goes on. */
#include "sim/fuzz/outages.h"
#include "sim/fuzz/schedule.h"
#include "sim/fuzz/services.h"

#define EARLY_INPUTS  256 /* without mutation, because nearly every run still finds something new */
#define NEARBY_INPUTS 20
#define TURN          256 /* in fixed point, so that rounding does not reorder the turns */
#define WANTED        4   /* multiplies the share of a pattern that the scenario names */
#define LARGE_ONE_IN  4   /* of the search's inputs has a large write */
#define NO_PATTERN    MUSTER_PATTERN_BASELINE

/* ---- whose turn it is ---- */

/* A cycle has `length` turns: as many for each pattern as its share. */
struct cycle {
    uint32_t share[MUSTER_PATTERNS_MAX];
    uint32_t length;
};

static struct cycle cycle_of(const struct muster_strategy_turn *t, enum muster_stage stage,
                             const struct muster_skipped *skipped)
{
    struct cycle c = {0};
    for (uint32_t i = MUSTER_PATTERN_FIRST; i < muster_pattern_count; i++) {
        const struct muster_pattern *row = &muster_patterns[i];
        if (row->share[stage] > 0 && !skipped->pattern[i] && (!row->applies || row->applies(t)))
            c.share[i] = row->share[stage] * (muster_pattern_is_wanted(t->frame, i) ? WANTED : 1);
        c.length += c.share[i];
    }
    return c;
}

/* The turns of a pattern are evenly spaced, from the place of its row on. */
static uint32_t next_due(const struct cycle *c, const uint32_t *taken)
{
    uint32_t next = NO_PATTERN, soonest = UINT32_MAX;
    for (uint32_t i = 0, place = 0; i < muster_pattern_count; place += c->share[i++] > 0) {
        if (taken[i] == c->share[i])
            continue;
        const uint32_t due = place * TURN + taken[i] * c->length * TURN / c->share[i];
        if (due <= soonest) {
            soonest = due;
            next = i;
        }
    }
    return next;
}

/* Add each pattern's part of the first `turns` to `steps`. Returns whose turn follows. */
static uint32_t pass_turns(const struct cycle *c, uint64_t turns, uint64_t *steps)
{
    uint32_t taken[MUSTER_PATTERNS_MAX] = {0};
    if (c->length == 0)
        return NO_PATTERN;
    for (uint64_t left = turns % c->length; left > 0; left--)
        taken[next_due(c, taken)]++;
    for (uint32_t i = 0; i < muster_pattern_count; i++)
        steps[i] += turns / c->length * c->share[i] + taken[i];
    return next_due(c, taken);
}

static enum muster_stage first_stage(const struct muster_strategy_turn *t)
{
    if (t->guide)
        return t->frame->finding ? MUSTER_STAGE_NEARBY : MUSTER_STAGE_PROGRAM_FIRST;
    return t->frame->baseline ? MUSTER_STAGE_MODEL_EARLY : MUSTER_STAGE_BLIND_EARLY;
}

/* Returns the pattern, and sets t->step and the current cycle. */
static uint32_t find_turn(struct muster_strategy_turn *t, const struct muster_skipped *skipped,
                          struct cycle *c)
{
    static const struct {
        uint32_t inputs; /* 0: it never ends */
        enum muster_stage next;
    } stages[MUSTER_STAGES] = {
        [MUSTER_STAGE_NEARBY] = {NEARBY_INPUTS, MUSTER_STAGE_PROGRAM_EARLY},
        [MUSTER_STAGE_PROGRAM_FIRST] = {MUSTER_GUIDE_ROUND, MUSTER_STAGE_PROGRAM_EARLY},
        [MUSTER_STAGE_PROGRAM_EARLY] = {MUSTER_GUIDE_YOUNG - MUSTER_GUIDE_ROUND,
                                        MUSTER_STAGE_PROGRAM_LATE},
        [MUSTER_STAGE_MODEL_EARLY] = {EARLY_INPUTS, MUSTER_STAGE_MODEL_LATE},
        [MUSTER_STAGE_BLIND_EARLY] = {EARLY_INPUTS, MUSTER_STAGE_BLIND_LATE},
    };
    uint64_t steps[MUSTER_PATTERNS_MAX] = {0}, left = t->number, offset = t->offset;
    enum muster_stage stage = first_stage(t);
    while (!t->frame->unguided && stages[stage].inputs > 0 && left >= stages[stage].inputs) {
        *c = cycle_of(t, stage, skipped);
        (void)pass_turns(c, offset + stages[stage].inputs, steps);
        offset = 0;
        left -= stages[stage].inputs;
        stage = stages[stage].next;
    }
    *c = cycle_of(t, stage, skipped);
    const uint32_t pattern = pass_turns(c, offset + left, steps);
    t->step = steps[pattern] * t->shards + t->shard;
    return pattern;
}

/* ---- generating ---- */

/* Move a command to a node that a partition has just cut off, and that does not know it yet. */
static void aim_command(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_plan_entry *cut = NULL;
    uint64_t total = 0;
    for (const struct muster_plan_entry *x = p->entry; x < p->entry + p->count; x++)
        if (x->fault == MUSTER_FAULT_PARTITION && !x->when.whenever && draw_replaces(r, 1, &total))
            cut = x;
    if (!cut)
        return;
    const uint32_t node =
        entry_names(cut, "leader") ? PLAN_LEADER : entry_first_name(cut, f->names, f->members);
    if (node == PLAN_LEADER ? !plan_has_roles(f) : !muster_member_set_has(plan_members(f), node))
        return;
    struct muster_plan_entry aimed = {.fault = MUSTER_FAULT_EXEC, .when = cut->when};
    *(aimed.when.event ? &aimed.when.then : &aimed.when.at) += plan_round_trip(f);
    if (ENTRY_SET(&aimed, WORD("exec", plan_victim_name(f, node)),
                  WORD("run", entry_value(e, "run")), FLAG("may_fail", true)))
        *e = aimed;
}

static void add_commands(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if (!(p->allowed & FAULT(EXEC)) || one_in(r, 2))
        return;
    for (uint32_t i = 0; i < p->count; i++)
        if (p->entry[i].fault == MUSTER_FAULT_EXEC)
            return; /* the pattern has chosen its own */
    for (uint32_t left = 1 + below(r, 3); left > 0 && plan_spare(p, f) > 0; left--) {
        struct muster_plan_entry *e = &p->entry[p->count];
        *e = (struct muster_plan_entry){.fault = MUSTER_FAULT_EXEC};
        e->when.at = muster_time_max(draw_time(p, r), plan_steady(p, f->baseline));
        if (!entry_draw_what(e, p, f, r))
            continue;
        if (left == 1)
            aim_command(e, p, f, r);
        p->count++;
    }
}

/* avoidance: null to keep every fault. */
static bool complete(const struct muster_strategy_turn *t, uint32_t pattern,
                     const struct muster_avoidance *avoidance, struct muster_random *r)
{
    struct muster_plan *p = t->plan;
    if (avoidance && !muster_avoidance_apply(avoidance, p, t->frame, r))
        return false;
    plan_repair(p);
    if (plan_fit_model(p, t->frame, r) && (p->count == 0 || p->keeps_seed))
        return false;
    p->pattern = (uint8_t)pattern;
    return true;
}

static bool generate(const struct muster_strategy_turn *t, uint32_t pattern,
                     const struct muster_avoidance *avoidance, struct muster_random *r)
{
    struct muster_plan *p = t->plan;
    const struct muster_pattern *row = &muster_patterns[pattern];
    if (row->cost != MUSTER_COST_PLAIN && !t->frame->finding &&
        !muster_pattern_is_wanted(t->frame, pattern) && !plan_can_afford(t->guide, row->cost))
        return false;
    if (!row->generate(t))
        return false;
    if (row->is_exact)
        return p->count >= t->frame->bounds.low && complete(t, pattern, avoidance, r);
    if (t->guide)
        plan_add_aimed(p, t->frame, muster_time_since(t->frame->bounds.low, p->count), r);
    if (t->guide && !p->keeps_seed)
        add_commands(p, t->frame, r);
    if (!p->keeps_seed)
        plan_add_absence(p, t->frame, r);
    struct muster_random own = side_generator(r, UINT64_C(0x6c61726765));
    if (t->guide && !p->keeps_seed && p->count > 0 && one_in(&own, LARGE_ONE_IN))
        plan_add_large_write(p, t->frame, p->entry[below(&own, p->count)].when.at, &own);
    if (!complete(t, pattern, avoidance, r))
        return false;
    if (t->guide && !p->keeps_seed)
        plan_end_load_early(t, r);
    return true;
}

/* Try a pattern, and then the others, at random by their shares. */
static bool generate_any(struct muster_strategy_turn t, struct cycle c, uint32_t pattern,
                         const struct muster_avoidance *avoidance, struct muster_random *r)
{
    while (pattern != NO_PATTERN && !generate(&t, pattern, avoidance, r)) {
        uint64_t total = 0;
        c.share[pattern] = 0;
        pattern = NO_PATTERN;
        for (uint32_t i = 0; i < muster_pattern_count; i++)
            if (draw_replaces(r, c.share[i], &total))
                pattern = i;
        t.step = muster_random_next(r);
    }
    return pattern != NO_PATTERN;
}

static void make_search_input(struct muster_strategy_turn t, struct cycle c, uint32_t pattern,
                              const struct muster_skipped *skipped,
                              const struct muster_avoidance *avoidance)
{
    struct muster_random r = plan_generator(~t.seed),
                         coin = side_generator(&r, UINT64_C(0x61766f6964));
    /* The other half keeps every fault, because a second bug may need the same one. */
    const bool avoids = !t.frame->unguided && !skipped->avoidance && one_in(&coin, 2);
    if ((avoids && generate_any(t, c, pattern, avoidance, &r)) ||
        generate_any(t, c, pattern, NULL, &r))
        return;
    (void)plan_begin(t.plan, t.frame, t.seed);
    t.plan->pattern = MUSTER_PATTERN_BASELINE;
}

/* False if the search has the turn. search_share: the sum of its shares. */
static bool make_matrix_input(const struct muster_strategy_turn *t, uint32_t search_share)
{
    struct muster_matrix *m = t->frame->matrix;
    struct muster_random r = plan_generator(~t->seed);
    m->share = 100 * MUSTER_MATRIX_SHARE / (MUSTER_MATRIX_SHARE + search_share);
    for (struct muster_matrix_cell *c; (c = muster_matrix_next(t));) {
        const bool is_opening = c->tier == MUSTER_OPENING;
        if (!is_opening && m->lead >= MUSTER_MATRIX_SHARE) {
            m->lead -= MUSTER_MATRIX_SHARE;
            return false;
        }
        if (muster_matrix_generate(t, c) && complete(t, c->pattern, NULL, &r)) {
            m->lead += is_opening ? 0 : search_share;
            m->inputs++;
            return true;
        }
        muster_matrix_judge(m, t->plan, (struct muster_cell_result){0});
    }
    return false;
}

void muster_schedule_make(struct muster_strategy_turn t, const struct muster_skipped *skipped,
                          const struct muster_avoidance *avoidance)
{
    struct muster_plan_frame frame;
    struct cycle c;
    assert(t.shard < t.shards);
    if (t.guide) {
        frame = *t.frame;
        frame.withheld = plan_withheld(&t);
        t.frame = &frame;
        t.number -= frame.matrix->inputs;
    }
    const uint32_t pattern = find_turn(&t, skipped, &c);
    if (!t.guide || !make_matrix_input(&t, c.length))
        make_search_input(t, c, pattern, skipped, avoidance);
    if (t.guide)
        t.guide->cost[plan_cost_kind(t.plan, t.frame)].made++;
}
