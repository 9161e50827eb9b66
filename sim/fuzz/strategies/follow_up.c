/* SPDX-License-Identifier: Apache-2.0 */
/* Repeats an earlier run of real programs, with a fault at one of its rare operations or lines. */
#include "sim/fuzz/aimed_faults.h"
#include "sim/fuzz/line_faults.h"

#define WEIGHT_UNIT (UINT64_C(1) << 44)
#define DEPTH_MAX   8
#define ATTEMPTS    4 /* to find a target that a fault fits */

/* High for a target that few runs reach and few faults have hit. */
static uint64_t weight_of(const struct muster_guide *g, const struct muster_plan_frame *f,
                          const struct muster_guide_target *t)
{
    const struct muster_plan *p = muster_guide_plan(g, t->run);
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

static void put_call(struct muster_plan_entry *e, const struct muster_occurrence *o, bool is_after)
{
    is_after |= o->kind == MUSTER_EVENT_NET_RECEIVED;
    const bool fits =
        ENTRY_ADD(e, WORD("call", aim_call_of(o->kind)), WORD("point", is_after ? "after" : NULL),
                  QUOTED("file", o->path[0] ? o->path : NULL));
    assert(fits);
}

/* Without `stall`, no single call can be delayed. Slow down the nodes that may race for it. */
static bool slow_around(struct aim a, const struct muster_operation *op)
{
    const uint32_t count = a.p->count;
    a.from = muster_time_max(a.from, muster_time_since(op->sample.after, MUSTER_MICROSECOND));
    aim_slow_unevenly(&a, aim_performers(&a, op));
    return a.p->count > count;
}

/* False if no fault fits. */
static bool add_follow_up(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct muster_guide *g, const struct muster_operation *op,
                          bool is_first_try, struct muster_random *r)
{
    const struct aim a = aim_of(p, f, g, r);
    const struct muster_occurrence *o = &op->sample;
    const bool removes = o->kind == MUSTER_EVENT_FILE_REMOVED && o->then == 0;
    const uint8_t delay = (p->allowed & FAULT(STALL)) ? MUSTER_FAULT_STALL : MUSTER_FAULT_SLOW;
    uint8_t fault = removes ? delay : MUSTER_FAULT_CRASH; /* the likeliest to harm a file */
    if (op->family != MUSTER_FAMILY_FILE || !(p->allowed >> fault & 1) ||
        (!is_first_try && one_in(r, 2)))
        fault = aim_draw_fault(&a, op);
    if (fault == MUSTER_FAULT_SLOW)
        return slow_around(a, op);
    struct muster_plan_entry *e = aim_add_fault(&a, fault, o);
    if (!e)
        return false;
    if (e->fault == MUSTER_FAULT_STALL && aim_call_of(o->kind) && o->then == 0) {
        e->when.at = muster_time_since(e->when.at, MUSTER_MICROSECOND);
        put_call(e, o, !aim_destroys(o->kind) && one_in(r, 2));
    } else if (op->family != MUSTER_FAMILY_FILE && one_in(r, 3)) {
        const muster_dur trip = plan_round_trip(f);
        e->when.at = muster_time_since(e->when.at, draw_length(r, trip / 8, trip));
    } else {
        e->when = aim_trigger(o);
    }
    return true;
}

bool strategy_follow_up(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random r = plan_generator(t->seed);
    if (plan_follow_rare_line(t))
        return true;
    for (uint32_t i = 0; i < ATTEMPTS; i++) {
        struct muster_guide_target *target = choose_target(t->guide, f, &r);
        if (!target)
            break;
        target->tries++;
        plan_inherit(p, muster_guide_plan(t->guide, target->run), t->seed);
        p->depth += p->count > 0;
        if (add_follow_up(p, f, t->guide, &target->op, target->tries == 1, &r))
            return true;
    }
    return false;
}
