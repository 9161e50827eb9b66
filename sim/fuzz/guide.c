/* SPDX-License-Identifier: Apache-2.0 */
/* Learns targets from runs, and chooses among them: see guide.h. */
#include "sim/fuzz/guide.h"

#include "sim/fuzz/plan_inside.h"

#define WEIGHT_UNIT (UINT64_C(1) << 44)
#define DEPTH_MAX   8
#define ATTEMPTS    4 /* to find a target that a fault fits */

void muster_guide_open(struct muster_guide *g, const struct muster_plan_frame *f, uint64_t made)
{
    assert(f->real_programs);
    memset(g, 0, offsetof(struct muster_guide, target));
    g->made = made;
    for (uint32_t node = 0; node < f->members; node++)
        g->kind_of[node] = (uint16_t)muster_member_set_at(plan_kind_of(f, node), 0);
}

void muster_guide_watch(const struct muster_guide *g, const struct muster_plan *p,
                        struct muster_operation_watch *watch, struct muster_operations *result)
{
    memset(result, 0, offsetof(struct muster_operations, at));
    *watch = (struct muster_operation_watch){.result = result,
                                             .routine = g->runs > 0 ? &g->routine_keys : NULL,
                                             .kind_of = g->kind_of,
                                             .members = p->scenario->members,
                                             .from = p->first,
                                             .until = p->calm,
                                             .random = {p->seed}};
}

/* ---- learning ---- */

static void learn_routine(struct muster_guide *g, const struct muster_baseline *b,
                          const struct muster_plan *p, const struct muster_operations *seen)
{
    const muster_time steady = plan_steady(p, b);
    for (const struct muster_operation *op = seen->at; op < seen->at + seen->count; op++) {
        if (op->last < steady + (p->calm - steady) / 8)
            continue;
        g->routine.at[g->routine.count++] = *op;
        muster_features_add(&g->routine_keys, op->key);
    }
}

/* The plan that reaches a target; null if it is forgotten. */
static const struct muster_plan *plan_of(const struct muster_guide *g,
                                         const struct muster_guide_target *t)
{
    return g->runs - t->run < MUSTER_GUIDE_PLANS ? &g->plan[t->run % MUSTER_GUIDE_PLANS] : NULL;
}

/* A new target is zeroed. Null if there is no space. */
static struct muster_guide_target *find_target(struct muster_guide *g, uint32_t key)
{
    struct muster_guide_target *unused = NULL;
    for (struct muster_guide_target *t = g->target; t < g->target + g->target_count; t++) {
        if (t->op.key == key)
            return t;
        unused = plan_of(g, t) ? unused : t;
    }
    if (g->target_count < MUSTER_GUIDE_TARGETS)
        unused = &g->target[g->target_count++];
    if (unused)
        *unused = (struct muster_guide_target){0};
    return unused;
}

static void count_site(struct muster_guide *g, const struct muster_plan *p, uint32_t site)
{
    struct muster_guide_site *s = &g->site[site % MUSTER_GUIDE_TARGETS];
    s->runs += s->runs == 0 || (p->depth == 0 && s->last_run != g->runs);
    s->last_run = g->runs;
}

/* Returns whether the operation is new. */
static bool learn_target(struct muster_guide *g, const struct muster_plan *p,
                         const struct muster_operation *op)
{
    struct muster_guide_target *t = find_target(g, op->key);
    if (!t)
        return false;
    count_site(g, p, op->sample.site);
    const bool is_new = t->runs == 0;
    const struct muster_plan *known = is_new ? NULL : plan_of(g, t);
    t->runs += !known || p->depth <= known->depth;
    if (!known || p->count <= known->count) { /* other faults could hide the effect of the next */
        t->op = *op;
        t->run = g->runs;
    }
    return is_new;
}

uint32_t muster_guide_learn(struct muster_guide *g, struct muster_baseline *b,
                            const struct muster_plan *p, const struct muster_operations *seen,
                            bool passed)
{
    uint32_t fresh = 0;
    b->sends |= seen->sends;
    b->uses_store |= seen->uses_store;
    b->uses_disk |= seen->uses_disk;
    for (uint32_t node = 0; node < p->scenario->members; node++)
        if (muster_member_set_has(seen->talkers, node))
            muster_member_set_add(&b->talkers, node);
    if (g->runs++ == 0)
        learn_routine(g, b, p, seen);
    muster_plan_copy(&g->plan[g->runs % MUSTER_GUIDE_PLANS], p);
    for (uint32_t i = 0; passed && i < seen->count; i++)
        fresh += learn_target(g, p, &seen->at[i]);
    return fresh;
}

/* ---- follow-ups ---- */

/* High for a target that few runs reach and few faults have hit. */
static uint64_t weight_of(const struct muster_guide *g, const struct muster_plan_frame *f,
                          const struct muster_guide_target *t)
{
    const struct muster_plan *p = plan_of(g, t);
    const struct muster_occurrence *o = &t->op.sample;
    if (!p || p->depth >= DEPTH_MAX || plan_spare(p, f) == 0 ||
        !muster_member_set_has(plan_members(f), o->node))
        return 0;
    uint64_t frequency = (uint64_t)t->runs * (t->op.phase == MUSTER_BEFORE_FAULTS ? 4 : 1);
    if (muster_features_has(&g->routine_keys, t->op.key))
        frequency = 1 + (uint64_t)t->op.count;
    frequency *= g->site[o->site % MUSTER_GUIDE_TARGETS].runs;
    const uint64_t wear = 1 + 3 * (uint64_t)t->tries;
    /* A run with many faults has many accidental orders of operations. */
    uint64_t weight = (WEIGHT_UNIT >> 3 * p->depth) / (1 + p->count / 4);
    if (o->then == 0 && o->kind == MUSTER_EVENT_FILE_WRITTEN)
        weight /= 4; /* a crash at the next sync leaves much the same state */
    if (o->kind == MUSTER_EVENT_FILE_RENAMED)
        weight *= 2; /* it commits one file, with which the others must agree */
    return 1 + weight / frequency / wear / wear;
}

/* Choose the family first, by its best target, so that many kinds of messages or log lines do not
 * crowd out a few file operations. Null if there is no target. */
static struct muster_guide_target *choose_target(struct muster_guide *g,
                                                 const struct muster_plan_frame *f,
                                                 struct muster_random *r)
{
    static const uint64_t share[MUSTER_FAMILIES] = {[MUSTER_FAMILY_FILE] = 12,
                                                    [MUSTER_FAMILY_NETWORK] = 3,
                                                    [MUSTER_FAMILY_EVENT] = 2,
                                                    [MUSTER_FAMILY_OUTPUT] = 1};
    struct muster_guide_target *of_family[MUSTER_FAMILIES] = {0}, *chosen = NULL;
    uint64_t sum[MUSTER_FAMILIES] = {0}, best[MUSTER_FAMILIES] = {0}, total = 0;
    for (struct muster_guide_target *t = g->target; t < g->target + g->target_count; t++) {
        const uint64_t weight = weight_of(g, f, t);
        best[t->op.family] = muster_time_max(best[t->op.family], weight);
        if (draw_replaces(r, weight, &sum[t->op.family]))
            of_family[t->op.family] = t;
    }
    for (uint32_t i = 0; i < MUSTER_FAMILIES; i++)
        if (draw_replaces(r, share[i] * best[i], &total))
            chosen = of_family[i];
    return chosen;
}

bool plan_make_follow_up(struct muster_guide *g, struct muster_plan *p,
                         const struct muster_plan_frame *f, uint64_t seed)
{
    struct muster_random r = plan_generator(seed);
    for (uint32_t i = 0; i < ATTEMPTS; i++) {
        struct muster_guide_target *t = choose_target(g, f, &r);
        if (!t)
            break;
        t->tries++;
        plan_inherit(p, plan_of(g, t), seed);
        p->depth += p->count > 0;
        if (plan_add_follow_up(p, f, g, &t->op, t->tries == 1, &r))
            return true;
    }
    return false;
}
