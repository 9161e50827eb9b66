/* SPDX-License-Identifier: Apache-2.0 */
/* The property that keeps a run from passing when its load has done nothing. */
#include "sim/history/workload.h"

#include "sim/world/world_inside.h"

struct command_results {
    bool has_succeeded[MUSTER_WORKLOAD_COMMANDS_MAX];
    bool is_late[MUSTER_WORKLOAD_COMMANDS_MAX]; /* it has, but too late for the final checks */
    char failure[MUSTER_WORKLOAD_COMMANDS_MAX][320]; /* the last one */
    char reason[400];
};

static size_t size_of_results(const struct muster_world *)
{
    return sizeof(struct command_results);
}

static void on_command_end(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct command_results *x = self;
    const uint64_t i = r->workload_failed.command;
    if (i >= MUSTER_WORKLOAD_COMMANDS_MAX) /* it is of a test template */
        return;
    if (w->hooks->load_demand(w).is_late)
        x->is_late[i] |= r->kind == MUSTER_EVENT_WORKLOAD_SUCCEEDED;
    else if (r->kind == MUSTER_EVENT_WORKLOAD_SUCCEEDED)
        x->has_succeeded[i] = true;
    else
        (void)snprintf(x->failure[i], sizeof x->failure[i], "%.*s", (int)r->data.size,
                       (const char *)r->data.at);
}

static void judge_commands(void *self, struct muster_world *w)
{
    struct command_results *x = self;
    const struct muster_workload *load = w->scenario->workload;
    if (!load || load->command_count == 0) {
        (void)snprintf(x->reason, sizeof x->reason, "the scenario has no `workload.commands`");
        return;
    }
    for (uint32_t i = 0; i < load->command_count; i++) {
        if (x->has_succeeded[i])
            continue;
        (void)snprintf(x->reason, sizeof x->reason, "a command %s: %.319s",
                       x->is_late[i]      ? "first succeeded after `duration`; raise that"
                       : x->failure[i][0] ? "never succeeded"
                                          : "never ran to its end",
                       x->failure[i][0] ? x->failure[i] : load->commands[i].entry.text);
        return;
    }
    muster_judged(w);
}

const char *muster_workload_runs_unexercised(const void *self)
{
    return ((const struct command_results *)self)->reason;
}

const struct muster_property muster_workload_runs = {
    .name = "workload_runs",
    .rule = "each of `workload.commands` succeeds at least once",
    .explain = "These commands may fail during faults, and `finally` checks what they have done. "
               "If one of them never exits with 0, the final checks may have had nothing to "
               "check. The run then counts as not exercised, which is no finding in a search.",
    .class = MUSTER_LIVENESS,
    .size = size_of_results,
    .kinds = (const uint16_t[]){MUSTER_EVENT_WORKLOAD_SUCCEEDED, MUSTER_EVENT_WORKLOAD_FAILED, 0},
    .see = on_command_end,
    .end = judge_commands,
};
