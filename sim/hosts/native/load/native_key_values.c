/* SPDX-License-Identifier: Apache-2.0 */
/* Serves the reads of the kv model: see native_items.h.
 *
 * A read that prints an id has read that write. One that prints none may have found no value, or
 * may hide an error. So an early read also asks for a key that is never written. A later reply that
 * is the same as that one means "absent", provided that it cannot be an error. After any other, the
 * key counts as empty only if it reads so several times, between successful reads of a probe key
 * that this client has just written. */
#include "sim/hosts/native/load/native_items.h"

#include "sim/history/http_request.h"
#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"
#include "sim/world/observe/goals.h"

#include <jansson.h>

#define CONFIRMATIONS 3
#define SAMPLES       2  /* equal ones in a row, which a sporadic error hardly gives */
#define ATTEMPTS_MAX  12 /* to take them; followers may refuse every read */

#define VALUE_GOAL "`read` prints the id that `write` has stored under $KEY"

enum { NOT_FOUND = 404, GONE = 410, SERVER_ERROR = 500 };

/* What the run has learned about the reply for a key without a value. */
struct native_absence {
    enum { ABSENCE_UNKNOWN, ABSENCE_LEARNED, ABSENCE_AMBIGUOUS } state;
    uint32_t attempts;
    struct key_reply reply;
};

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

/* ---- the reply for an absent key ---- */

static bool is_request(const struct native_run *run)
{
    return muster_is_request(run->scenario->workload->read);
}

static bool says_not_found(const struct native_run *run, const struct key_reply *r)
{
    return is_request(run) && (r->http_status == NOT_FOUND || r->http_status == GONE);
}

/* A command must have heard from a server, and must say something: `curl -fs` ends alike for every
 * HTTP error. */
static bool can_mean_absent(const struct native_run *run, const struct key_reply *r)
{
    if (is_request(run))
        return r->status == 0 || says_not_found(run, r);
    return r->received > 0 && r->lines > 0;
}

/* The size of what the servers have sent exposes an error that the command hides. */
static bool is_same_reply(const struct key_reply *a, const struct key_reply *b)
{
    return a->status == b->status && a->lines == b->lines && a->output.hash == b->output.hash &&
           (a->received == b->received || a->received + b->echoed == b->received + a->echoed);
}

enum item_step key_values_first_step(struct native_node *n, const struct native_item_client *c)
{
    struct native_run *run = n->run;
    if (!run->absence)
        run->absence = muster_memory_take(&run->memory, sizeof *run->absence);
    if (run->absence->state != ABSENCE_UNKNOWN ||
        run->absence->attempts == ATTEMPTS_MAX || (run->saw_fault && !is_request(run)) ||
        !is_known_to_have_value(n, operation_of(n, c)->key))
        return READ_KEY;
    run->absence->attempts++;
    return READ_ABSENT;
}

static void on_absent_read(struct native_node *n, struct native_item_client *c)
{
    const bool is_fit = !c->stray && can_mean_absent(n->run, &c->reply) &&
                        (c->samples == 0 || is_same_reply(&c->sample, &c->reply));
    c->sample = c->reply;
    c->samples = is_fit ? c->samples + 1 : 0;
    c->is_learning = true;
    items_schedule(n, c, is_fit && c->samples < SAMPLES ? READ_ABSENT : READ_KEY, 0);
}

/* The server has returned a value right after the samples, so it was serving reads. After a fault,
 * it may still have lacked the part that holds their key. */
static void learn(struct native_run *run, const struct native_item_client *c)
{
    struct native_absence *x = run->absence;
    if (x->state != ABSENCE_UNKNOWN || (run->saw_fault && !says_not_found(run, &c->sample)))
        return;
    x->state = c->samples == SAMPLES ? ABSENCE_LEARNED : ABSENCE_AMBIGUOUS;
    x->reply = c->sample;
}

/* If a stored key gets the learned reply without any fault, that may rather be a refusal, as from
 * whichever follower the command has picked. Only a status says otherwise. */
static bool reads_as_absent(struct native_node *n, const struct native_item_client *c)
{
    struct native_absence *x = n->run->absence;
    if (x->state != ABSENCE_LEARNED || !is_same_reply(&x->reply, &c->reply))
        return false;
    if (n->run->saw_fault || says_not_found(n->run, &c->reply) ||
        !is_known_to_have_value(n, operation_of(n, c)->key))
        return true;
    x->state = ABSENCE_AMBIGUOUS;
    return false;
}

/* ---- steps ---- */

/* A failure may mean "not found", too. Unless its status says so, only a final read is worth
 * finding that out. */
static bool may_hide_absence(const struct native_node *n, const struct native_item_client *c)
{
    const struct native_run *run = n->run;
    const struct muster_op *op = operation_of(n, c);
    if (run->absence->state == ABSENCE_LEARNED && is_request(run) &&
        c->reply.http_status >= SERVER_ERROR)
        return false;
    return op->final || (says_not_found(run, &c->reply) && is_known_to_have_value(n, op->key));
}

static void on_key_read(struct native_node *n, struct native_item_client *c, const char *problem)
{
    const struct muster_op *op = operation_of(n, c);
    const bool is_confirming = c->is_server_up;
    const bool is_harmless = !problem && !is_confirming && !is_known_to_have_value(n, op->key);
    muster_goal(n->run->world, VALUE_GOAL, c->ids == 1 && !problem);
    if (c->ids > 1 && !problem)
        items_reject(n->run, n->run->scenario->workload->read,
                     "`read` prints several ids; with $KEY, it must print only that key's value. "
                     "If KEY is your own variable, write `model: set` under `workload`");
    if (c->stray && c->is_learning && !is_confirming)
        learn(n->run, c);
    if (c->stray)
        items_report(n, c, "ok", "value", json_integer(c->stray));
    else if (reads_as_absent(n, c) || is_harmless)
        items_report(n, c, "ok", "value", NULL);
    else if (problem && !may_hide_absence(n, c))
        items_report_error(n, c, problem);
    else
        items_schedule(n, c, is_confirming ? READ_PROBE : WRITE_PROBE, 0);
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
    assert(c->step >= READ_KEY || c->step == WRITE_PROBE);
    if (c->step == READ_KEY)
        on_key_read(n, c, problem);
    else if (c->step == READ_ABSENT)
        on_absent_read(n, c);
    else if (c->step == READ_PROBE)
        on_probe_read(n, c, problem);
    else if (problem)
        items_report_error(n, c, problem);
    else
        items_schedule(n, c, READ_PROBE, 0);
}
