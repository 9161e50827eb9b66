/* SPDX-License-Identifier: Apache-2.0 */
/* Judges whether the load works before the first fault: see native_replies.h. If it mostly fails,
 * the system is broken, or the checks have had little to judge. */
#include "sim/hosts/native/watch/native_replies.h"

#include "sim/history/workload.h"
#include "sim/world/observe/goals.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/observe/requests.h"
#include "sim/world/world_inside.h"

#define REQUESTS_MIN 10 /* fewer may fail by chance */

enum share { TOO_FEW, MOSTLY_FAILS, WORKS };

/* One node is enough, because followers may reject everything. A source that never succeeds has
 * its own message. */
static enum share find_share(const struct native_run *run, uint32_t source)
{
    const struct muster_world *w = run->world;
    const bool has_fault = recovery_wait_has_had_fault(w);
    enum share best = TOO_FEW;
    for (uint32_t p = 0; p < run->scenario->members && best != WORKS; p++) {
        struct request_query q = {REQUESTS_OF(source),
                                  .until = muster_time_min(w->recovery->first_fault, w->now) + 1};
        muster_member_set_add(&q.nodes, p);
        const struct request_tally t = requests_tally(w, q);
        /* The failures before the first answer may be those of a cluster that is still forming. */
        const uint64_t requests =
            has_fault || t.streak > 1 ? requests_rate(t).requests : t.requests;
        if (t.answers > 0 && requests >= REQUESTS_MIN)
            best = 2 * (uint64_t)t.answers < requests ? MOSTLY_FAILS : WORKS;
    }
    return best;
}

void native_load_finish(struct native_run *run)
{
    struct muster_world *w = run->world;
    const struct muster_scenario *s = run->scenario;
    const struct muster_workload *load = s->workload;
    if (!load || !w->recovery || w->failed)
        return;
    /* `fail` is a valid answer to an operation of a Lua model. */
    const bool judges_history = load->model.kind != MUSTER_MODEL_LUA &&
                                !native_expects_errors(muster_doc_get(s->root, "workload"));
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const bool is_command = i < REQUEST_COMMANDS;
        const char *function = is_command ? "" : w->requests.function[i - REQUEST_COMMANDS];
        if (is_command ? i >= load->command_count || load->commands[i].may_fail ||
                             native_expects_errors(native_workload_item(run, i))
                       : !judges_history || !function[0])
            continue;
        const enum share share = find_share(run, i);
        if (share == TOO_FEW)
            continue;
        if (is_command)
            muster_fail_unless(w, share == WORKS,
                               "workload command %u mostly fails without faults; `muster logs` "
                               "shows why; if that is intended, add `expects_errors: true` to it",
                               i + 1);
        else
            muster_fail_unless(w, share == WORKS,
                               "most '%s' operations fail without faults; `muster logs` shows why; "
                               "if that is intended, add `expects_errors: true` to `workload`",
                               function);
    }
}
