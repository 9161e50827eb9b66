/* SPDX-License-Identifier: Apache-2.0 */
/* Holds some threads of a node in the middle of their work while another fault changes its role.
 * Its other threads learn of the change before the held ones go on with what they knew before. */
#include "sim/fuzz/aimed_faults.h"

#include <inttypes.h>

#define PLACES_MIN 32
#define PLACES_MAX 1000

/* The nodes whose role another could take: those that may lead, or else those with replicas. */
static struct muster_member_set find_candidates(const struct muster_plan_frame *f)
{
    struct muster_member_set nodes = {{0}};
    if (plan_has_roles(f))
        return plan_replicas(f, PLAN_LEADER);
    for (uint32_t node = 0; node < f->members; node++)
        if (muster_member_set_count(plan_kind_of(f, node)) > 1)
            muster_member_set_add(&nodes, node);
    return muster_member_set_common(nodes, plan_members(f));
}

bool plan_can_hold(const struct muster_strategy_turn *t)
{
    return (t->frame->base->possible & FAULT(STALL)) &&
           muster_member_set_count(find_candidates(t->frame)) > 0;
}

/* `node` is the victim, or one like it. Without places in its code, it is held at a call. */
static bool add_hold(const struct aim *a, uint32_t victim, uint32_t node, struct plan_period period)
{
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_STALL, period, a->r);
    if (!e)
        return false;
    /* In a small program, so many would catch every thread. */
    const uint64_t all = a->f->baseline->places[node];
    const uint64_t most = all > 0 ? muster_time_min(PLACES_MAX, 1 + all / 3) : PLACES_MAX;
    const uint64_t places = draw_wide(a->r, muster_time_min(PLACES_MIN, 1 + most / 4), most);
    const char *call = NULL;
    uint64_t total = 0;
    for (uint32_t i = 0; i < a->g->routine.count; i++) {
        const struct muster_occurrence *o = &a->g->routine.at[i].sample;
        if (a->g->kind_of[o->node] == a->g->kind_of[node] && aim_call_of(o->kind) &&
            draw_replaces(a->r, 1, &total))
            call = aim_call_of(o->kind);
    }
    ENTRY_SET(e, WORD("stall", plan_victim_name(a->f, victim)));
    if (all > 0)
        a->p->count += ENTRY_ADD(e, FORMAT("places", "%" PRIu64, places),
                                 FORMAT("draw", "%u", below(a->r, 1000000)));
    else
        a->p->count += ENTRY_ADD(e, WORD("call", call),
                                 WORD("point", call && one_in(a->r, 2) ? "after" : NULL));
    return true;
}

/* Demote the victim by making it unreachable, promote it by removing a rival, or ask for a change
 * with one of the scenario's commands. */
static void change_role(const struct aim *a, uint32_t victim, struct plan_period period)
{
    if ((a->p->allowed & FAULT(EXEC)) && one_in(a->r, 3)) {
        struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_EXEC, period, a->r);
        a->p->count += e && entry_draw_what(e, a->p, a->f, a->r);
        return;
    }
    muster_fault_set ways = FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY) | FAULT(PAUSE);
    if (victim != PLAN_LEADER && one_in(a->r, 2)) {
        victim = plan_has_roles(a->f) ? PLAN_LEADER : draw_among(plan_replicas(a->f, victim), a->r);
        ways |= FAULT(CRASH) | FAULT(STOP);
    }
    ways &= plan_outages(a->p, a->f, victim);
    if ((ways & FAULT(PARTITION)) && one_in(a->r, 2))
        ways = FAULT(PARTITION);
    (void)plan_add_outage(a->p, a->f, draw_bit(a->r, ways), victim, period, a->r);
}

bool strategy_holds(const struct muster_strategy_turn *t)
{
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_begin(t->plan, f, t->seed), *r = &random;
    const struct aim a = aim_of(t->plan, f, t->guide, r);
    const uint32_t rounds = 3 + below(r, 4);
    const muster_dur round = a.span / rounds;
    /* Under `at_once`, two entries for the leader would count as two nodes. */
    const bool may_use_role = plan_has_roles(f) && !plan_sets(f, "at_once");
    for (uint32_t i = 0; i < rounds; i++) {
        const uint32_t node = draw_among(find_candidates(f), r);
        const uint32_t victim = may_use_role && !one_in(r, 4) ? PLAN_LEADER : node;
        const struct plan_period hold = {a.from + i * round,
                                         draw_length(r, round / 4 * 3, round / 8 * 7)};
        const struct plan_period change = {hold.from + hold.length / 8,
                                           draw_length(r, hold.length / 3, hold.length / 3 * 2)};
        if (add_hold(&a, victim, node, hold))
            change_role(&a, victim, change);
    }
    return t->plan->count > 0;
}
