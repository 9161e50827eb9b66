/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a history by key, and runs the model's checker on each part. Linearizability is local
 * (Herlihy and Wing 1990), so that loses nothing. */
#include "sim/history/checkers.h"

#include "sim/history/models.h"
#include "sim/history/trie.h"

void history_conclude(struct key_check *c, enum muster_history_verdict verdict, const char *format,
                      ...)
{
    va_list ap;
    va_start(ap, format);
    (void)vsnprintf(c->result.text, sizeof c->result.text, format, ap);
    va_end(ap);
    c->result.verdict = verdict;
}

void history_name_anomaly(struct key_check *c, const char *name)
{
    (void)snprintf(c->result.anomaly, sizeof c->result.anomaly, "%s", name);
}

void history_involve(struct key_check *c, const struct muster_op *op)
{
    struct muster_history_result *r = &c->result;
    if (!op || r->conflicts == MUSTER_CONFLICTS_MAX)
        return;
    for (uint32_t i = 0; i < r->conflicts; i++)
        if (r->conflict[i] == op)
            return;
    uint32_t at = r->conflicts++;
    for (; at > 0 && r->conflict[at - 1]->invoked > op->invoked; at--)
        r->conflict[at] = r->conflict[at - 1];
    r->conflict[at] = op;
}

static void describe_conflict(struct muster_history_result *r)
{
    struct muster_text t = muster_text_in(r->text, sizeof r->text);
    muster_text_add(&t, "no order of the operations explains ");
    muster_op_describe(r->culprit, &t);
}

static void check_key(struct key_check *c)
{
    muster_models[c->model->kind].check(c);
    if (c->rule == MUSTER_RULE_LINEARIZABLE && c->result.verdict == MUSTER_HISTORY_VIOLATED)
        describe_conflict(&c->result);
    muster_memory_free(&c->memory);
}

static bool is_unwritten(const struct muster_model *model, const char *value)
{
    if (model->initial)
        return strcmp(value, model->initial) == 0;
    return strcmp(value, "null") == 0 ||
           (model->kind == MUSTER_MODEL_KV && strcmp(value, "\"\"") == 0);
}

/* Why even a broken system would have passed, or null. */
static const char *find_gap(const struct muster_op_history *h, const struct muster_model *model)
{
    bool succeeded = false, observed = false, has_value = false, tried_write = false;
    bool saw_initial = false; /* enough for a workload that only reads preloaded data */
    for (const struct muster_op *op = h->op; op && op < h->op + h->count; op++) {
        tried_write |= op->function != MUSTER_F_READ;
        if (op->type != MUSTER_OP_OK)
            continue;
        succeeded = true;
        observed |= op->function == MUSTER_F_READ || op->function == MUSTER_F_CAS;
        has_value |= op->function != MUSTER_F_READ || !is_unwritten(model, op->result);
        saw_initial |= op->function == MUSTER_F_READ && strcmp(op->result, "null") != 0;
    }
    has_value |= saw_initial && !tried_write;
    if (!succeeded)
        return "no operation succeeded";
    if (!muster_models[model->kind].has_values)
        return NULL;
    return !observed ? "no read succeeded" : !has_value ? "no write succeeded" : NULL;
}

struct muster_history_result muster_history_check(const struct muster_op_history *h,
                                                  const struct muster_model *model,
                                                  enum muster_history_rule rule)
{
    assert(muster_model_has_rule(model->kind, rule));
    const char *gap = find_gap(h, model);
    struct muster_history_result result = {gap ? MUSTER_HISTORY_UNEXERCISED : MUSTER_HISTORY_VALID};
    (void)snprintf(result.text, sizeof result.text, "%s", gap ? gap : "");
    struct muster_memory memory = {0};
    struct muster_trie keys = {0};
    uint32_t *next = muster_memory_take(&memory, (h->count + 1) * sizeof *next); /* of its key */
    bool *follows = muster_memory_take(&memory, h->count + 1);
    const struct muster_op **part = muster_memory_take(&memory, (h->count + 1) * sizeof *part);
    for (uint32_t i = 0; i < h->count; i++) {
        uint32_t *last =
            muster_trie_value(&keys, muster_text_bytes(h->op[i].key ? h->op[i].key : ""));
        follows[i] = *last > 0;
        if (follows[i])
            next[*last - 1] = i;
        *last = i + 1;
    }
    for (uint32_t i = 0; i < h->count && (result.verdict < MUSTER_HISTORY_VIOLATED || h->is_lost);
         i++) {
        if (follows[i])
            continue;
        struct key_check c = {
            .model = model, .rule = rule, .op = part, .marks_final = h->marks_final, .history = h};
        for (uint32_t k = i; c.count == 0 || k > 0; k = next[k])
            part[c.count++] = &h->op[k];
        check_key(&c);
        if (c.result.verdict > result.verdict)
            result = c.result;
    }
    muster_trie_free(&keys);
    muster_memory_free(&memory);
    return result;
}
