/* SPDX-License-Identifier: Apache-2.0 */
/* Puts a run together from its world, the clients of its workload, and the judge. */
#include "sim/history/op_recorder.h"
#include "sim/history/workload.h"
#include "sim/judge/expect/expectations.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/verdict.h"
#include "sim/world/outside.h"
#include "sim/world/world_inside.h"

static const struct world_hooks hooks = {
    .show_to_expectations = expect_on_record,
    .wake_expectations = expect_on_time,
    .catch_up = expect_catch_up,
    .show_to_clients = muster_history_on_record,
    .report_operation = muster_history_report,
    .orphan_clients = muster_history_orphan,
    .wake_client = muster_workload_wake,
    .is_checking_history = muster_history_is_checking,
    .entry_is_due = recovery_wait_note_entry,
    .entry_has_acted = recovery_wait_note_fault,
    .faults_have_changed = majority_review,
    .is_held = majority_is_held,
    .load_demand = recovery_wait_load_demand,
    .runs_round = request_wait_runs_load,
};

struct muster_world *muster_world_create(struct muster_arena *a, const struct muster_scenario *s,
                                         uint64_t seed)
{
    struct muster_world *w = world_create(a, s, seed, &hooks);
    if (!w || !judge_create(w) || !expect_create(w) || !recovery_wait_create(w))
        return NULL;
    world_start_members(w);
    return !s->workload || !s->workload->has_model || muster_history_create(w) ? w : NULL;
}

bool muster_world_run(struct muster_world *w, muster_time until)
{
    if (w->host->open && !w->outside && !w->failed && !w->stopped)
        w->host->open(w);
    do {
        if (w->outside)
            w->host->run(w->outside, muster_time_min(until, w->end));
        else
            (void)muster_outside_run(w, until);
    } while (w->recovery && !w->failed && !w->stopped && w->now == w->end &&
             recovery_wait_extend(w) && w->now < until);
    return !w->failed && w->now < w->end;
}
