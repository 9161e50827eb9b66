/* SPDX-License-Identifier: Apache-2.0 */
/* Serves the reads of the kv model: see native_items.h.
 *
 * A read that prints an id has read that write. One that prints none may have found no value, or
 * may hide an error. Where that matters, the key counts as empty only if it reads so several times,
 * between successful reads of a probe key that this client has just written. */
#include "sim/hosts/native/native_items.h"

#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"
#include "sim/world/goals.h"

#include <jansson.h>

#define CONFIRMATIONS 3

#define VALUE_GOAL "`read` prints the id that `write` has stored under $KEY"

static const struct muster_op *operation_of(const struct native_node *n,
                                            const struct native_item_client *c)
{
    return &muster_history_of(n->run->world)->op[c->operation - 1];
}

/* Until then, an empty read is consistent with any history. */
static bool is_known_to_have_value(const struct native_node *n, const char *key)
{
    const struct muster_op_history *h = muster_history_of(n->run->world);
    for (const struct muster_op *op = h->op; op < h->op + h->count; op++)
        if (op->type == MUSTER_OP_OK && strcmp(op->key, key) == 0 &&
            (op->function != MUSTER_F_READ || strcmp(op->result, "null") != 0))
            return true;
    return false;
}

/* A failure may mean "not found", too, but only a final read is worth finding that out. */
static void on_key_read(struct native_node *n, struct native_item_client *c, const char *problem)
{
    const struct muster_op *op = operation_of(n, c);
    const bool is_confirming = c->is_server_up;
    muster_goal(n->run->world, VALUE_GOAL, c->ids == 1 && !problem);
    if (c->ids > 1 && !problem)
        items_reject(n->run, n->run->scenario->workload->read,
                     "`read` prints several ids; with $KEY, it must print only that key's value. "
                     "If KEY is your own variable, write `model: set` under `workload`");
    if (c->stray)
        items_report(n, c, "ok", "value", json_integer(c->stray));
    else if (is_confirming)
        items_schedule(n, c, READ_PROBE, 0);
    else if (problem && !op->final)
        items_report_error(n, c, problem);
    else if (problem || is_known_to_have_value(n, op->key))
        items_schedule(n, c, WRITE_PROBE, 0);
    else
        items_report(n, c, "ok", "value", NULL);
}

static void on_probe_read(struct native_node *n, struct native_item_client *c, const char *problem)
{
    c->is_server_up = true;
    if (c->stray != c->operation)
        items_report_error(n, c, problem ? problem : "does not print a value that was just stored");
    else if (c->retries++ < CONFIRMATIONS)
        items_schedule(n, c, READ_KEY, 0);
    else
        items_report(n, c, "ok", "value", NULL);
}

void key_values_step_ended(struct native_node *n, struct native_item_client *c, const char *problem)
{
    assert(c->step == READ_KEY || c->step == READ_PROBE || c->step == WRITE_PROBE);
    if (c->step == READ_KEY)
        on_key_read(n, c, problem);
    else if (c->step == READ_PROBE)
        on_probe_read(n, c, problem);
    else if (problem)
        items_report_error(n, c, problem);
    else
        items_schedule(n, c, READ_PROBE, 0);
}
