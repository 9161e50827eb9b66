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
