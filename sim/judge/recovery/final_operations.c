/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which final operations of a history must succeed, and has them repeated: see
 * recovery_wait.h. */
#include "sim/judge/recovery/recovery_wait.h"

#include "sim/history/key_rotation.h"
#include "sim/history/lua_model.h"
#include "sim/history/models.h"
#include "sim/judge/thresholds.h"

/* Followers may rightly reject everything. They do not if all nodes have served side by side. */
static bool do_all_serve(const struct muster_world *w, uint32_t readers)
{
    muster_time all_began = 0, first_ended = MUSTER_NEVER;
    for (uint32_t i = 0; i < readers; i += w->scenario->workload->concurrency) {
        struct request_query q = {REQUESTS_OF_HISTORY, .until = w->recovery->first_fault};
        muster_member_set_add(&q.nodes, w->recorder->client[i].node);
        const struct request_tally t = requests_tally(w, q);
        all_began = muster_time_max(all_began, t.first_success);
        first_ended = muster_time_min(first_ended, t.last_success);
    }
    return w->recovery->first_fault > 0 && all_began < first_ended;
}

/* The name of a client's latest final operation. Those of the built-in models all read. */
static const char *final_function(const struct recorder *r, uint32_t client)
{
    for (uint32_t i = r->lua ? r->history.count : 0; i-- > 0;)
        if (r->history.op[i].client == client)
            return r->history.op[i].final ? r->history.op[i].f : "operation";
    return "read";
}

bool final_operations_read_again(struct muster_world *w)
{
    const struct muster_workload *load = w->scenario->workload;
    const uint64_t reads = requests_reads(w) | REQUESTS_OF(REQUEST_OTHER); /* with final ones */
    const muster_time written =
        requests_tally(w, (struct request_query){REQUESTS_OF_HISTORY & ~reads}).last_success;
    const bool has_items = load->write && load->model.kind == MUSTER_MODEL_SET;
    const uint32_t readers = has_items ? workload_count_readers(w) : 0;
    bool waits = false;
    for (uint32_t i = 0; i < readers; i += load->concurrency) {
        struct history_client *c = &w->recorder->client[i];
        struct request_query since = {reads, .from = written};
        muster_member_set_add(&since.nodes, c->node);
        if (c->finals_began == 0 || c->finals_began >= written ||
            requests_tally(w, since).requests > 0)
            continue;
        if (!workload_has_final_work(w, i) && c->open == 0) {
            c->finals_done = 0;
            workload_wake_at(w, i, w->now + 1);
        }
        waits = true;
    }
    return waits;
}

void final_operations_check(struct muster_world *w, struct recovery_status *status)
{
    const struct muster_workload *load = w->scenario->workload;
    const uint32_t readers = workload_count_readers(w);
    const bool repeats = load->model.kind != MUSTER_MODEL_QUEUE; /* a drain leaves nothing */
    /* Such a condition may depend on the effect of a final operation, which a delayed request can
     * undo, so those are repeated while the run waits. */
    const bool has_condition = recovery_wait_has_condition(w);
    const bool waits = has_condition && status->level != RECOVERY_DONE;
    const muster_time outdated = muster_time_max(
        muster_world_calm_since(w), waits ? muster_time_since(w->now, FINALS_INTERVAL) : 0);
    bool has_restarted = false;
    for (uint32_t i = 0; repeats && i < readers; i += load->concurrency) {
        struct history_client *c = &w->recorder->client[i];
        if (!workload_has_final_work(w, i) && c->finals_began < outdated) {
            c->finals_done = 0;
            c->is_answered = false;
            has_restarted = true;
            workload_wake_at(w, i, w->now + 1);
        }
    }
    if (has_restarted && key_rotation_reopen_audit(w->recorder))
        muster_workload_wake_due(w); /* those that have restarted may be unable to read */
    /* Where leadership moves, all nodes may have served although only a leader can. The condition
     * then says what followers owe. A control run has lost its conditions with its properties. */
    const bool all_serve = do_all_serve(w, readers);
    const bool is_control = w->question && w->scenario->property_count == 0;
    const bool has_roles = (has_condition || is_control) && w->counting.has_led;
    const bool must_succeed = workload_lacks_final_reads(w) || (all_serve && !has_roles);
    if (all_serve && has_roles && readers > load->concurrency)
        w->recovery->waivers |= WAIVER_SPARED_FOLLOWERS;
    const bool must_answer = muster_models[load->model.kind].has_items;
    for (uint32_t i = 0; i < readers; i += load->concurrency) {
        const struct history_client *c = &w->recorder->client[i];
        if (workload_has_final_work(w, i) &&
            (must_succeed || (must_answer && !c->is_answered)) && !recovery_wait_spares(w, c->node))
            recovery_report(status, RECOVERY_STUCK,
                            EVIDENCE(FAILED_READ, .node = w->process[c->node].name,
                                     .subject = final_function(w->recorder, i),
                                     .quote = c->final_error),
                            "the final %s of %s still fails%s%s", final_function(w->recorder, i),
                            w->process[c->node].name, c->final_error ? ": " : "",
                            c->final_error ? c->final_error : "");
    }
}
