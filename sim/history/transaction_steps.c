/* SPDX-License-Identifier: Apache-2.0 */
/* See transaction_steps.h. */
#include "sim/history/transaction_steps.h"

#include "sim/history/notation.h"

#define STEPS_SHOWN 5
#define VALUE_SHOWN 20 /* bytes */
#define EXPECTED                                                                                   \
    "a transaction is a list of steps such as [\"append\", 1, 7] and [\"r\", 1, null], and a "     \
    "read returns a list"

/* "{}" is Lua's empty table. */
static bool is_empty(struct muster_bytes value)
{
    return muster_text_equal(value, "null") || muster_text_equal(value, "{}");
}

bool transaction_next_step(const char **cursor, struct transaction_step *ret)
{
    struct muster_bytes step, function;
    const char *next = *cursor;
    if (!muster_notation_item(&next, &step))
        return false;
    const char *at = (const char *)step.at;
    if (!muster_notation_item(&at, &function) || !muster_notation_item(&at, &ret->key))
        return false;
    if (!muster_notation_item(&at, &ret->value)) /* Lua cannot end a list with nil */
        ret->value = muster_text_bytes("null");
    ret->appends = muster_text_equal(function, "\"append\"");
    const bool is_valid = ret->appends ? !muster_text_equal(ret->value, "null")
                                       : muster_text_equal(function, "\"r\"") &&
                                             (is_empty(ret->value) || ret->value.at[0] == '[');
    if (!is_valid || *at != ']')
        return false;
    if (!ret->appends && is_empty(ret->value))
        ret->value = muster_text_bytes("[]");
    *cursor = next;
    return true;
}

static bool is_at_end(const char *cursor)
{
    return *cursor == ']' || strcmp(cursor, "[]") == 0;
}

static bool are_equal(struct muster_bytes a, struct muster_bytes b)
{
    return a.size == b.size && memcmp(a.at, b.at, a.size) == 0;
}

const char *transaction_validate(const char *value, const char *result)
{
    static const char differs[] =
        "'ok' must repeat the steps of the transaction, with a list as the result of each read";
    struct transaction_step asked, done;
    while (transaction_next_step(&value, &asked))
        if (result &&
            !(transaction_next_step(&result, &done) && done.appends == asked.appends &&
              are_equal(done.key, asked.key) &&
              (!done.appends || are_equal(done.value, asked.value))))
            return differs;
    if (!is_at_end(value))
        return EXPECTED;
    return !result || is_at_end(result) ? NULL : differs;
}

/* The end of a list says most. */
static void add_tail(struct muster_text *t, const char *before, struct muster_bytes value)
{
    muster_text_add(t, before);
    if (value.size > VALUE_SHOWN) {
        const uint8_t *end = value.at + value.size;
        const uint8_t *comma = memchr(end - VALUE_SHOWN, ',', VALUE_SHOWN);
        muster_text_add(t, value.at[0] == '[' ? "[..." : "...");
        value.at = comma ? comma : end - VALUE_SHOWN;
        value.size = (size_t)(end - value.at);
    }
    muster_text_add_bytes(t, value);
}

void transaction_describe(const char *value, bool has_results, struct muster_text *t)
{
    struct transaction_step step;
    for (int i = 0; transaction_next_step(&value, &step); i++) {
        muster_text_add(t, i > 0 ? ", " : "");
        if (i == STEPS_SHOWN) {
            muster_text_add(t, "...");
            return;
        }
        add_tail(t, step.appends ? "append " : "read ", step.appends ? step.value : step.key);
        if (step.appends || has_results)
            add_tail(t, step.appends ? " to " : " as ", step.appends ? step.key : step.value);
    }
}
