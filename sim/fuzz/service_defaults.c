/* SPDX-License-Identifier: Apache-2.0 */
/* Puts ordinary failures first: see services.h. */
#include "sim/fuzz/services.h"

#include "sim/history/workload.h"

#define ORDINARY_INPUTS 64

muster_fault_set plan_withheld(const struct muster_strategy_turn *t)
{
    const struct muster_scenario *s = t->frame->scenario;
    const bool has_lock = t->frame->baseline->has_leader ||
                          (s->workload && s->workload->model.kind == MUSTER_MODEL_MUTEX);
    if (t->number >= (has_lock ? MUSTER_GUIDE_ROUND : ORDINARY_INPUTS))
        return 0;
    return muster_faults_unasked(s, PLAN_LATE_FAULTS);
}

bool plan_sends_load(const struct muster_plan_frame *f, uint32_t node)
{
    const struct muster_workload *load = f->scenario->workload;
    assert(node < f->members);
    for (uint32_t i = 0; load && i < load->command_count; i++)
        if (load->commands[i].runs_on[node])
            return true;
    return load && load->write && load->is_client[node];
}

/* The nodes that keep files, with their replicas, which would hide a loss. Otherwise all. */
static struct muster_member_set find_stateful(const struct aim *a)
{
    const struct muster_operations *all = &a->g->routine;
    struct muster_member_set nodes = {{0}};
    for (const struct muster_operation *op = all->at; op < all->at + all->count; op++)
        if (op->family == MUSTER_FAMILY_FILE && !plan_sends_load(a->f, op->sample.node))
            nodes = muster_member_set_union(nodes, aim_performers(a, op));
    return muster_member_set_count(nodes) > 0 ? nodes : plan_members(a->f);
}

void plan_late_power_failure(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random r = plan_begin(p, f, t->seed);
    const struct aim a = aim_of(p, f, t->guide, &r);
    struct muster_member_set nodes = find_stateful(&a);
    if (plan_sets(f, "at_once"))
        nodes = plan_only(draw_among(nodes, &r));
    const muster_dur down = draw_bounded(f, p->pace / 2, p->pace, &r);
    const muster_time at = muster_time_max(a.from, muster_time_since(plan_end_of_load(p), down));
    struct muster_plan_entry *e =
        plan_next_entry(p, f, MUSTER_FAULT_CRASH, (struct plan_period){at, down}, &r);
    p->count += e && ENTRY_SET(e, NODES("crash", f, nodes));
}
