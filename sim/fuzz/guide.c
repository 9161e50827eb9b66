/* SPDX-License-Identifier: Apache-2.0 */
/* Learns targets from runs: see guide.h. */
#include "sim/fuzz/guide.h"

#include "sim/fuzz/plan/plan_inside.h"

void muster_guide_open(struct muster_guide *g, const struct muster_plan_frame *f)
{
    assert(f->real_programs);
    memset(g, 0, offsetof(struct muster_guide, target));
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

static void learn_routine(struct muster_guide *g, struct muster_baseline *b,
                          const struct muster_plan *p, const struct muster_operations *seen)
{
    const muster_time settled = plan_routine_from(p, b);
    for (uint32_t i = 0; i < seen->site_count; i++)
        if (seen->site[i].op.last >= settled)
            g->routine.site[g->routine.site_count++] = seen->site[i];
    for (uint32_t node = 0; node < p->scenario->members; node++)
        b->rate[node] = (uint32_t)muster_time_min(
            seen->bytes[node] * 1000 / (p->calm / MUSTER_MILLISECOND), UINT32_MAX);
    for (const struct muster_operation *op = seen->at; op < seen->at + seen->count; op++) {
        if (op->last < settled) {
            if (op->sample.kind == MUSTER_EVENT_FILE_SYNCED)
                g->first_syncs[g->kind_of[op->sample.node]] += op->count;
            continue;
        }
        g->routine.at[g->routine.count++] = *op;
        muster_features_add(&g->routine_keys, op->key);
        if (op->family == MUSTER_FAMILY_FILE)
            muster_member_set_add(&b->routine_writers, op->sample.node);
        for (uint32_t node = 0; op->has_connection && node < p->scenario->members; node++)
            if (g->kind_of[node] == g->kind_of[op->sample.node])
                muster_member_set_add(&b->connected, node);
    }
}

const struct muster_plan *muster_guide_plan(const struct muster_guide *g, uint64_t run)
{
    return g->runs - run < MUSTER_GUIDE_PLANS ? &g->plan[run % MUSTER_GUIDE_PLANS] : NULL;
}

/* A new target is zeroed. Null if there is no space. */
static struct muster_guide_target *find_target(struct muster_guide *g, uint32_t key)
{
    struct muster_guide_target *unused = NULL;
    for (struct muster_guide_target *t = g->target; t < g->target + g->target_count; t++) {
        if (t->op.key == key)
            return t;
        unused = muster_guide_plan(g, t->run) ? unused : t;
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
    const struct muster_plan *known = is_new ? NULL : muster_guide_plan(g, t->run);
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
    b->talkers = muster_member_set_union(b->talkers, seen->talkers);
    b->writers = muster_member_set_union(b->writers, seen->writers);
    b->syncers = muster_member_set_union(b->syncers, seen->syncers);
    for (uint32_t node = 0; node < p->scenario->members; node++)
        b->partners[node] = muster_member_set_union(b->partners[node], seen->partners[node]);
    if (g->runs++ == 0)
        learn_routine(g, b, p, seen);
    muster_plan_copy(&g->plan[g->runs % MUSTER_GUIDE_PLANS], p);
    for (uint32_t i = 0; passed && i < seen->count; i++)
        fresh += learn_target(g, p, &seen->at[i]);
    return fresh;
}

/* ---- lines ---- */

static void learn_line(struct muster_guide *g, const struct muster_plan *p,
                       const struct muster_reached_line *reached)
{
    uint16_t *number = &g->line_of[reached->key];
    if (*number == 0) {
        if (g->line_count == MUSTER_GUIDE_LINES)
            return;
        g->line[g->line_count++] = (struct muster_guide_line){.run = g->runs};
        *number = (uint16_t)g->line_count;
    }
    struct muster_guide_line *line = &g->line[*number - 1];
    const struct muster_plan *known = muster_guide_plan(g, line->run);
    line->runs += p->depth == 0 || line->runs == 0;
    line->is_reached_by[g->runs % MUSTER_GUIDE_PLANS] = true;
    if (!known || p->count <= known->count) {
        line->first = *reached;
        line->run = g->runs;
    }
}

bool muster_guide_learn_lines(struct muster_guide *g, const struct muster_reached_lines *seen,
                              bool passed)
{
    const struct muster_plan *p = muster_guide_plan(g, g->runs);
    const uint32_t known = g->line_count;
    assert(p && g->runs > 0);
    if (g->runs == 1)
        g->usual_lines = seen->set;
    if (g->runs == 1 || !passed)
        return false;
    g->surveys += p->depth == 0 || g->surveys == 0;
    for (uint32_t i = 0; i < known; i++)
        g->line[i].is_reached_by[g->runs % MUSTER_GUIDE_PLANS] = false;
    for (uint32_t i = 0; i < seen->count; i++)
        learn_line(g, p, &seen->at[i]);
    return g->line_count > known;
}
