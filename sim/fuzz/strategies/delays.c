/* SPDX-License-Identifier: Apache-2.0 */
/* Delays the threads of one kind of node throughout a run, mostly under a series of faults. */
#include "sim/fuzz/aimed_faults.h"
#include "sim/fuzz/line_faults.h"

#define SLOWED_MAX 4 /* nodes */
#define SERIES_MAX 6 /* faults */

/* The next entry, not yet counted. It spans the period for faults, in parts if `length` says so. */
static struct muster_plan_entry *begin_background(const struct aim *a, uint8_t fault)
{
    struct muster_plan_entry *e = &a->p->entry[a->p->count];
    *e = (struct muster_plan_entry){.fault = fault, .when.at = a->from};
    e->lasts = draw_bounded(a->f, a->span, a->span, a->r);
    e->every = e->lasts + MUSTER_MICROSECOND;
    e->count = (uint32_t)muster_time_min(a->span / e->every, 1000);
    return e;
}

/* Such delays add up over the calls of one task, and the sum should respect `length`, too. */
static muster_dur draw_repeated_delay(const struct aim *a)
{
    const muster_dur delay = aim_draw_delay(a), most = a->f->bounds.longest / 8;
    return plan_sets(a->f, "length") && delay > most ? draw_length(a->r, most / 2, most) : delay;
}

static void stall_all(const struct aim *a, struct muster_member_set nodes, const char *call,
                      bool is_after)
{
    if (plan_spare(a->p, a->f) == 0)
        return;
    struct muster_plan_entry *e = begin_background(a, MUSTER_FAULT_STALL);
    a->p->count += ENTRY_SET(e, NODES("stall", a->f, nodes), LENGTH("by", draw_repeated_delay(a)),
                             WORD("call", call), WORD("point", is_after ? "after" : NULL));
}

/* Delay some kinds of calls that these nodes make routinely. Most races lie after a read or before
 * a change. Reads have no records, but files that are written are probably read, too. */
static void stall_calls(const struct aim *a, struct muster_member_set nodes)
{
    const struct muster_operations *all = &a->g->routine;
    bool is_routine[MUSTER_EVENT_WORLD_END] = {0};
    for (const struct muster_operation *op = all->at; op < all->at + all->count; op++)
        if (aim_call_of(op->sample.kind) &&
            a->g->kind_of[op->sample.node] == a->g->kind_of[muster_member_set_at(nodes, 0)])
            is_routine[op->sample.kind] = true;
    if (is_routine[MUSTER_EVENT_FILE_WRITTEN] && one_in(a->r, 2))
        stall_all(a, nodes, "read", true);
    for (uint32_t kind = 0; kind < MUSTER_EVENT_WORLD_END; kind++)
        if (is_routine[kind] && one_in(a->r, aim_destroys((uint16_t)kind) ? 2 : 4))
            stall_all(a, nodes, aim_call_of((uint16_t)kind),
                      kind == MUSTER_EVENT_NET_RECEIVED || one_in(a->r, 6));
}

void aim_slow_unevenly(const struct aim *a, struct muster_member_set nodes)
{
    const uint32_t count = muster_member_set_count(nodes), first = below(a->r, count);
    muster_dur by = draw_repeated_delay(a) / 2;
    for (uint32_t i = 0; i < count && i < SLOWED_MAX && plan_spare(a->p, a->f) > 0; i++, by /= 2) {
        const uint32_t node = muster_member_set_at(nodes, (first + i) % count);
        struct muster_plan_entry *e = begin_background(a, MUSTER_FAULT_SLOW);
        a->p->count +=
            ENTRY_SET(e, WORD("slow", a->f->names[node]), LENGTH("by", draw_length(a->r, by, by)));
    }
}

void plan_add_delays(struct muster_plan *p, const struct muster_plan_frame *f,
                     const struct muster_guide *g, struct muster_random *r)
{
    static const uint8_t weight[MUSTER_FAMILIES] = {
        [MUSTER_FAMILY_FILE] = 6, [MUSTER_FAMILY_NETWORK] = 2, [MUSTER_FAMILY_EVENT] = 1};
    const struct aim a = aim_of(p, f, g, r);
    const struct muster_operation *op = aim_draw_routine(&a, weight);
    const uint32_t count = p->count;
    if (op && (p->allowed & FAULT(STALL)))
        stall_calls(&a, aim_performers(&a, op));
    if (op && p->count == count && (p->allowed & FAULT(SLOW)))
        aim_slow_unevenly(&a, aim_performers(&a, op));
}

static void add_strikes(const struct aim *a, const struct muster_operation *op)
{
    const uint8_t fault = aim_draw_fault(a, op);
    uint8_t same_family[MUSTER_FAMILIES] = {0};
    muster_time at = a->from + draw_length(a->r, a->span / 64, a->span / 8);
    same_family[op->family] = 1;
    for (uint32_t i = 0; i < SERIES_MAX && at < a->p->calm; i++) {
        const struct muster_member_set nodes = aim_performers(a, op);
        struct muster_occurrence o = op->sample;
        o.node = (uint16_t)muster_member_set_at(nodes, below(a->r, muster_member_set_count(nodes)));
        o.after = at;
        o.nth = 1 + (op->family == MUSTER_FAMILY_NETWORK ? below(a->r, 4) : 0);
        struct muster_plan_entry *e = aim_add_fault(a, fault, &o);
        if (!e)
            return;
        e->when = aim_trigger(&o);
        at += e->lasts + draw_length(a->r, a->span / 32, a->span / 6);
        op = aim_draw_routine(a, same_family);
        assert(op);
    }
}

/* One kind of fault at routine operations of one family, with time to recover in between. */
static void add_series(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_guide *g, struct muster_random *r)
{
    static const uint8_t weight[MUSTER_FAMILIES] = {[MUSTER_FAMILY_FILE] = 6,
                                                    [MUSTER_FAMILY_NETWORK] = 4,
                                                    [MUSTER_FAMILY_EVENT] = 8,
                                                    [MUSTER_FAMILY_OUTPUT] = 1};
    const struct aim a = aim_of(p, f, g, r);
    const struct muster_operation *op = aim_draw_routine(&a, weight);
    if (op)
        add_strikes(&a, op);
}

bool strategy_delays(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_begin(p, f, t->seed), *r = &random;
    plan_add_delays(p, f, t->guide, r);
    if (!one_in(r, 4) || p->count == 0)
        add_series(p, f, t->guide, r);
    plan_arm_rare_lines(t);
    return p->count > 0;
}
