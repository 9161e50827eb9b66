/* SPDX-License-Identifier: Apache-2.0 */
/* The vocabulary of the built-in models: their functions, values and rules. */
#include "sim/history/models.h"
#include "sim/history/notation.h"
#include "sim/history/operations.h"
#include "sim/history/transaction_steps.h"

#define VALUE_SHOWN 40

const char *const muster_isolation_names[] = {
    "read-uncommitted", "read-committed",      "snapshot", "serializable",
    "strict-snapshot",  "strict-serializable", NULL};
const char *const muster_function_names[] = {"read",    "write",   "cas",     "append",
                                             "delete",  "acquire", "release", "add",
                                             "enqueue", "dequeue", "drain",   "txn", NULL};
const char *const muster_op_type_names[MUSTER_OP_TYPES] = {"invoke", "ok", "fail", "info"};

enum muster_op_type muster_op_type_named(const char *name)
{
    enum muster_op_type type = name ? MUSTER_OP_INVOKE : MUSTER_OP_TYPES;
    while (type < MUSTER_OP_TYPES && strcmp(name, muster_op_type_names[type]) != 0)
        type++;
    return type;
}

enum muster_function muster_model_function(enum muster_model_kind kind, const char *name)
{
    static const char *const aliases[MUSTER_F_COUNT] = {
        [MUSTER_F_READ] = "get", [MUSTER_F_WRITE] = "put", [MUSTER_F_ADD] = "broadcast"};
    for (enum muster_function f = MUSTER_F_READ; f < MUSTER_F_COUNT; f++)
        if ((muster_models[kind].functions >> f & 1) &&
            (strcmp(name, muster_function_names[f]) == 0 ||
             (aliases[f] && strcmp(name, aliases[f]) == 0)))
            return f;
    return MUSTER_F_COUNT;
}

bool muster_model_has_rule(enum muster_model_kind model, enum muster_history_rule rule)
{
    return muster_models[model].rules >> rule & 1;
}

const char *muster_op_validate(struct muster_op *op, enum muster_model_kind model)
{
    struct muster_bytes pair[2];
    uint64_t token;
    const enum muster_function f = op->function = muster_model_function(model, op->f);
    if (f == MUSTER_F_COUNT)
        return muster_models[model].unknown;
    if (f == MUSTER_F_TXN)
        return op->key ? "a transaction has its keys in its steps, and no 'key'"
                       : transaction_validate(op->value, op->result);
    if (model == MUSTER_MODEL_KV && !op->key)
        return "the kv model needs a 'key'";
    if (f == MUSTER_F_CAS && !muster_notation_pair(op->value, pair))
        return "the value of cas must be [expected, new]";
    if (f == MUSTER_F_APPEND && op->value[0] != '"')
        return "the value of append must be a string";
    if ((f == MUSTER_F_ADD || f == MUSTER_F_ENQUEUE) && strcmp(op->value, "null") == 0)
        return "the item is missing from 'value'";
    if (!op->result || strcmp(op->result, "null") == 0)
        return NULL;
    if (f != MUSTER_F_READ && f != MUSTER_F_DEQUEUE && f != MUSTER_F_DELETE &&
        strcmp(op->result, "false") == 0 && strcmp(op->value, "false") != 0)
        return "'ok' means that it took effect; report 'fail' instead of the value false";
    if (f == MUSTER_F_ACQUIRE && strcmp(op->result, op->value) != 0 &&
        muster_text_parse_u64(muster_text_bytes(op->result), &token) != 0)
        return "a fencing token must be a non-negative integer";
    const bool lists = f == MUSTER_F_DRAIN || (model == MUSTER_MODEL_SET && f == MUSTER_F_READ);
    if (lists && op->result[0] != '[' && strcmp(op->result, "{}") != 0) /* Lua's empty table */
        return "the result must be a list of items";
    return NULL;
}

const char *muster_op_read_flags(struct muster_op *op, const char *const *field)
{
    const char *final = field[MUSTER_OP_FINAL], *error = field[MUSTER_OP_ERROR];
    op->refused = error && strcmp(error, MUSTER_OP_REFUSAL) == 0;
    if (!final || strcmp(final, "false") == 0 || strcmp(final, "null") == 0)
        return NULL;
    op->final = true;
    return strcmp(final, "true") == 0 ? NULL : "'final' must be true or false";
}

/* Appended strings differ at their ends, so the middle is left out. */
static void add_value(struct muster_text *t, const char *before, const char *value)
{
    const size_t size = strlen(value);
    muster_text_add(t, before);
    if (size > VALUE_SHOWN) {
        muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)value, VALUE_SHOWN / 4});
        muster_text_add(t, "...");
        value += size - VALUE_SHOWN * 2 / 3;
    }
    muster_text_add(t, value);
}

void muster_op_describe(const struct muster_op *op, struct muster_text *t)
{
    const bool reads = op->function == MUSTER_F_READ;
    const char *outcome = op->type == MUSTER_OP_FAIL ? " (failed)" : " (outcome unknown)";
    add_value(t, "", op->who);
    if (op->function == MUSTER_F_TXN) {
        muster_text_add(t, ": ");
        transaction_describe(op->result ? op->result : op->value, op->result, t);
        muster_text_add(t, op->result ? "" : outcome);
        return;
    }
    add_value(t, " ", op->f);
    if (op->key)
        add_value(t, " ", op->key);
    if (!reads && strcmp(op->value, "null") != 0)
        add_value(t, " ", op->value);
    if (!op->result)
        muster_text_add(t, outcome);
    else if (reads || (strcmp(op->result, op->value) != 0 && strcmp(op->result, "null") != 0))
        add_value(t, " -> ", op->result);
}
