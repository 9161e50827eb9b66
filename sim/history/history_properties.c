/* SPDX-License-Identifier: Apache-2.0 */
/* See history_properties.h. */
#include "sim/history/history_properties.h"

#include "sim/history/anomaly.h"
#include "sim/history/recorder_inside.h"
#include "sim/world/limit_reached.h"
#include "sim/world/observe/goals.h"
#include "trace/failure_evidence.h"

static void add_time(struct muster_text *t, const char *before, muster_time at)
{
    char text[48];
    snprintf(text, sizeof text, "%s%" PRIu64 ".%03" PRIu64 "s", before, at / MUSTER_SECOND,
             at / MUSTER_MILLISECOND % 1000);
    muster_text_add(t, text);
}

static void emit_conflict(struct muster_world *w, const struct muster_history_result *result)
{
    const uint32_t judging = w->judging;
    for (uint32_t i = 0; i < result->conflicts; i++) {
        const struct muster_op *op = result->conflict[i];
        char room[320];
        struct muster_text t = muster_text_in(room, sizeof room);
        muster_op_describe(op, &t);
        add_time(&t, ", from ", op->began);
        if (op->type == MUSTER_OP_OK)
            add_time(&t, " to ", op->ended);
        (void)world_say(w, MUSTER_EVENT_OP_CONFLICT, (uint16_t)w->recorder->client[op->client].node,
                        (uint64_t)(op - w->recorder->history.op) + 1, op == result->culprit, 0, 0,
                        room);
    }
    for (uint32_t i = 0; i < result->cycle_length; i++) {
        const struct muster_dependency *d = &result->cycle[i];
        char room[320];
        struct muster_text t = muster_text_in(room, sizeof room);
        muster_dependency_describe(d, &t);
        (void)world_say(w, MUSTER_EVENT_OP_DEPENDENCY, MUSTER_NOBODY, d->from + 1, d->to + 1,
                        d->relation, 0, room);
    }
    w->judging = judging; /* other properties have seen the records */
}

/* A function that always fails, or a node that never answers, leaves the history valid. */
static void declare_goals(struct muster_world *w)
{
    const struct recorder *r = w->recorder;
    bool has_succeeded[MUSTER_F_COUNT + 1] = {0}, has_answered[MUSTER_MEMBERS_MAX] = {0};
    char text[160];
    for (uint32_t i = 0; i < r->history.count; i++) {
        const struct muster_op *op = &r->history.op[i];
        const struct history_client *c = &r->client[op->client];
        const bool ok = op->type == MUSTER_OP_OK;
        if (c->process)
            continue;
        if (!has_succeeded[op->function]) {
            snprintf(text, sizeof text, "a '%s' operation succeeds", op->f);
            muster_goal(w, text, ok);
            has_succeeded[op->function] = ok && op->function != MUSTER_F_COUNT;
        }
        if (!has_answered[c->node]) {
            /* A follower may reject everything, but early failures can mean "not ready". */
            has_answered[c->node] = ok || (muster_op_is_answered(op) && i > r->history.count / 2);
            snprintf(text, sizeof text, "%s answers operations within `timeout`", op->who);
            muster_goal(w, text, has_answered[c->node]);
        }
    }
}

/* A queue that always looks empty is valid, and so is a lock that nobody else wants or gets. */
static void declare_model_goals(struct muster_world *w)
{
    const struct recorder *r = w->recorder;
    const struct muster_op *granted = NULL;
    bool changes_owner = false, dequeues = false, delivers = false;
    for (uint32_t i = 0; i < r->history.count; i++) {
        const struct muster_op *op = &r->history.op[i];
        if (op->type != MUSTER_OP_OK || r->client[op->client].process)
            continue;
        if (op->function == MUSTER_F_ACQUIRE) {
            changes_owner |= granted && granted->client != op->client;
            granted = op;
        } else if (op->function == MUSTER_F_TXN) {
            muster_goal(w, "a transaction with a read and an append commits",
                        strstr(op->value, "\"r\"") && strstr(op->value, "\"append\""));
        } else if (op->function == MUSTER_F_DEQUEUE) {
            dequeues = true;
            delivers |= strcmp(op->result, "null") != 0;
        }
    }
    if (granted)
        muster_goal(w, "a second client acquires the lock", changes_owner);
    if (dequeues)
        muster_goal(w, "a 'dequeue' operation returns an item", delivers);
}

static struct muster_history_result run_checker(struct muster_world *w,
                                                enum muster_history_rule rule)
{
    w->recorder->checking = true;
    const struct muster_history_result result =
        muster_history_check(&w->recorder->history, &w->scenario->workload->model, rule);
    w->recorder->checking = false;
    return result;
}

/* The end of a message, as in sim/judge/allowed.h. `write` and `read` have no rule to spare. */
static const char *advice(const struct muster_world *w)
{
    static const char *const by_rule[MUSTER_HISTORY_RULES] = {
        [MUSTER_RULE_NO_LOST] = "; to allow it, add `allow: [{reason: lost_items}]`",
        [MUSTER_RULE_NO_DUPLICATE] = "; to allow it, add `allow: [{reason: duplicate_items}]`",
        [MUSTER_RULE_NO_UNEXPECTED] = "; to allow it, add `allow: [{reason: unexpected_items}]`"};
    for (size_t rule = 0; rule < MUSTER_HISTORY_RULES && !w->scenario->workload->write; rule++)
        if (by_rule[rule] && muster_world_judging(w) == &muster_history_properties[rule])
            return by_rule[rule];
    return "";
}

static void report_violation(struct muster_world *w, const struct muster_history_result *result)
{
    emit_conflict(w, result);
    muster_judged(w);
    world_identify(w, muster_world_judging(w), result->anomaly);
    const enum muster_history_rule rule = muster_world_judging(w) - muster_history_properties;
    muster_violated_with(w,
                         rule == MUSTER_RULE_NO_LOST ? EVIDENCE(LOST_ITEMS, .subject = result->item)
                         : rule == MUSTER_RULE_NO_DUPLICATE
                             ? EVIDENCE(DUPLICATE_ITEMS, .subject = result->item)
                             : EVIDENCE(ANOMALY),
                         "%s%s", result->text, advice(w));
}

/* Final reads that are under way may yet return what seems to be lost. */
bool muster_history_check_so_far(struct muster_world *w, bool fails_run)
{
    const struct muster_op_history *h = &w->recorder->history;
    bool has_final = false;
    for (uint32_t i = 0; i < h->count; i++)
        has_final |= h->op[i].final;
    for (enum muster_history_rule rule = 0; rule < MUSTER_HISTORY_RULES; rule++) {
        if (muster_world_judging(w) != &muster_history_properties[rule] ||
            !muster_model_has_rule(w->scenario->workload->model.kind, rule) ||
            rule == MUSTER_RULE_NO_LOST || (rule == MUSTER_RULE_ISOLATION && has_final))
            continue;
        const struct muster_history_result result = run_checker(w, rule);
        if (result.verdict == MUSTER_HISTORY_VIOLATED && fails_run)
            report_violation(w, &result);
        return result.verdict == MUSTER_HISTORY_VIOLATED;
    }
    return false;
}

static void check_history(void *, struct muster_world *w)
{
    const enum muster_history_rule rule = muster_world_judging(w) - muster_history_properties;
    if (!w->recorder || !muster_model_has_rule(w->scenario->workload->model.kind, rule))
        return;
    struct muster_history_result result = run_checker(w, rule);
    if (result.verdict == MUSTER_HISTORY_VALID && w->now >= w->end &&
        (w->recorder->lua || rule == MUSTER_RULE_ISOLATION) && workload_lacks_final_reads(w))
        result = (struct muster_history_result){.verdict = MUSTER_HISTORY_UNEXERCISED,
                                                .text = "no client completed the final operations"};
    declare_goals(w);
    declare_model_goals(w);
    switch (result.verdict) {
    case MUSTER_HISTORY_VALID:
        muster_judged(w);
        break;
    case MUSTER_HISTORY_UNEXERCISED:
        snprintf(w->recorder->unexercised[rule], sizeof w->recorder->unexercised[rule], ": %.60s",
                 result.text);
        break;
    case MUSTER_HISTORY_UNKNOWN:
        muster_limit_reached(
            w,
            "linearizability is unknown: %s; raise `steps` or `memory_mib` in `workload`, or use "
            "fewer clients per key",
            result.text);
        break;
    case MUSTER_HISTORY_VIOLATED:
        report_violation(w, &result);
        break;
    case MUSTER_HISTORY_MODEL_ERROR:
        recorder_reject(w, "%s", result.text);
        break;
    }
}

bool muster_history_is_checking(const struct muster_world *w)
{
    return w->recorder->checking;
}

const char *muster_history_unexercised(const struct muster_world *w,
                                       const struct muster_property *p)
{
    for (size_t rule = 0; w->recorder && rule < MUSTER_HISTORY_RULES; rule++)
        if (p == &muster_history_properties[rule])
            return w->recorder->unexercised[rule];
    return "";
}

static void check_progress(void *, struct muster_world *w)
{
    if (!w->recorder || w->recorder->clients == 0)
        return;
    /* Generated operations go on until `until`, so early successes must not excuse a hang. */
    const muster_time calm = muster_world_calm_since(w), until = w->scenario->workload->until;
    const bool is_generated = !w->recorder->client[0].process;
    const muster_time from = is_generated && calm < until ? calm + (until - calm) / 2 : calm;
    const struct request_tally t =
        requests_tally(w, (struct request_query){REQUESTS_OF_HISTORY, .from = from});
    if (t.requests > 0)
        muster_judged(w);
    if (t.requests > 0 && t.successes == 0)
        muster_violated_with(w, EVIDENCE(REQUESTS_FAIL),
                             "none of the last %" PRIu32 " operations succeeded after the last "
                             "fault", t.requests);
}

static const uint16_t no_events[] = {0};

#define CHECKS_HISTORY                                                                             \
    .class = MUSTER_SAFETY, .kinds = no_events, .end = check_history,                              \
    .traits = MUSTER_HOLDS_IN_LONGER_RUN

const struct muster_property muster_history_properties[MUSTER_HISTORY_RULES] = {
    {
        .name = "linearizable",
        .rule = "each client operation appears to take effect at one instant while it is open",
        .explain = "Checked at the end of a run whose `workload` has a register, kv, mutex or Lua "
                   "model. A failed operation must have no effect. One with an unknown outcome may "
                   "take effect at any later time, or never. If the search exceeds its "
                   "budget, the run fails with a resource limit.",
        CHECKS_HISTORY,
    },
    {
        .name = "no_lost_items",
        .rule = "a set or queue keeps every acknowledged item",
        .explain = "Checked if `workload` has a set or queue model. Each final read of a set must "
                   "return all items acknowledged before it. A queue must deliver them by its last "
                   "drain; each dequeue with an unknown outcome excuses one.",
        CHECKS_HISTORY,
    },
    {
        .name = "no_duplicate_items",
        .rule = "a set or queue returns no item twice, unless it was enqueued twice",
        .explain =
            "Checked if `workload` has a set or queue model. A read of a set lists an item "
            "once; with `write` and `read`, only `model: exactly-once` demands that. "
            "A queue delivers it at most as often as it was enqueued. For a queue with "
            "at-least-once delivery, write `allow: [{reason: duplicate_items}]`.",
        CHECKS_HISTORY,
    },
    {
        .name = "no_unexpected_items",
        .rule = "a set or queue returns only items that a client added",
        .explain =
            "Checked if `workload` has a set or queue model. An addition that was reported "
            "as failed does not count: report a timeout as `info`. A violation means that the "
            "system invented an item, or applied a request that it had rejected.",
        CHECKS_HISTORY,
    },
    {
        .name = "isolation",
        .rule = "transactions keep their isolation level, and no commit is lost",
        .explain = "Checked if `workload` has the transactions model. The lists that were read "
                   "show how transactions depend on each other, and each level forbids some cycles "
                   "among them. A violation names the anomaly in Adya's terms, with its shortest "
                   "cycle. A commit that no final read shows violates every level.",
        CHECKS_HISTORY,
    },
};

const struct muster_property muster_clients_progress = {
    .name = "clients_progress",
    .rule = "a client operation succeeds after the last fault",
    .explain = "A system that rejects everything has a valid history. Of the operations invoked "
               "after the last fault, at least one must succeed. If the `workload` generates them, "
               "only those count that begin at least halfway from that fault to `until`. Leave "
               "the system time to recover.",
    .class = MUSTER_LIVENESS,
    .kinds = no_events,
    .end = check_progress,
};
