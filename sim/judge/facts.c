/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts of a run from its world: see facts.h. */
#include "sim/judge/facts.h"

#include "sim/history/op_recorder.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

struct judge_facts judge_facts_of(const struct muster_world *w)
{
    return (struct judge_facts){.scenario = w->scenario,
                                .now = w->now,
                                .is_complete = w->now >= w->end,
                                .shortcuts = w->shortcuts,
                                .wait = w->recovery};
}

void judge_facts_add_programs(struct judge_facts *f, const struct muster_world *w,
                              const struct program_facts *programs)
{
    const struct muster_workload *load = w->scenario->workload;
    f->programs = programs;
    f->faults = (struct fault_facts){
        .has_had_any = recovery_wait_has_had_fault(w),
        .ended = muster_world_calm_since(w),
        .requests_from = requests_last_fault_end(w),
        .excuse_system = recovery_wait_excuse(w),
        .has_recovered = recovery_wait_has_all_nodes(w) && recovery_wait_has_recovered(w) &&
                         !world_is_disturbed(w) && !recovery_wait_is_impaired(w),
        .is_restored = recovery_wait_is_restored(w)};
    f->preparation = w->preparation.stage;
    f->requests = &w->requests;
    for (uint32_t i = 0; load && i < load->command_count; i++)
        f->spent_commands |= (uint32_t)request_wait_fails_without_faults(w, i) << i;
}

void judge_facts_add_end(struct judge_facts *f, const struct muster_world *w,
                         struct property_facts properties[static MUSTER_JUDGED_MAX])
{
    for (uint32_t i = 0; i < w->use_count; i++) {
        const struct use *u = &w->use[i];
        properties[i] = (struct property_facts){u->property, u->named, u->in_force, u->judged > 0};
        if (u->judged > 0)
            continue;
        const char *lack = u->in_force ? muster_history_unexercised(w, u->property) : nullptr;
        properties[i].reason = muster_unexercised_reason(w, i);
        properties[i].lack = lack ? lack : "";
    }
    f->is_disturbed = world_is_disturbed(w);
    f->properties = properties;
    f->property_count = w->use_count;
    f->entries = w->entry;
    f->mistakes = &w->mistakes;
    f->machine_problem = w->host->machine_problem ? w->host->machine_problem() : nullptr;
}
