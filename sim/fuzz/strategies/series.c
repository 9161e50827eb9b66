/* SPDX-License-Identifier: Apache-2.0 */
/* One kind of fault, again and again at routine operations of real programs. */
#include "sim/fuzz/aimed_faults.h"

#define SERIES_MAX      6 /* faults */
#define HANDSHAKE_TRIPS 4

/* After a reset, break the next connection in its handshake. */
static void reset_again(const struct aim *a, const struct muster_occurrence *first)
{
    const uint64_t handshake_us = HANDSHAKE_TRIPS * plan_round_trip(a->f) / MUSTER_MICROSECOND;
    struct muster_occurrence o = {.after = first->after,
                                  .kind = MUSTER_EVENT_NET_OPENED,
                                  .node = first->node};
    o.then = muster_random_below(a->r, handshake_us) * MUSTER_MICROSECOND;
    struct muster_plan_entry *e = aim_add_fault(a, MUSTER_FAULT_RESET, &o);
    if (e)
        e->when = aim_trigger(&o);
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
        if (fault == MUSTER_FAULT_RESET)
            reset_again(a, &o);
        at += e->lasts + draw_length(a->r, a->span / 32, a->span / 6);
        op = aim_draw_routine(a, same_family);
        assert(op);
    }
}

void plan_add_series(struct muster_plan *p, const struct muster_plan_frame *f,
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

bool strategy_series(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_begin(p, f, t->seed), *r = &random;
    plan_add_series(p, f, t->guide, r);
    return p->count > 0;
}
