/* SPDX-License-Identifier: Apache-2.0 */
/* The rules of orders: see standing_orders.h. */
#include "core/orders/standing_orders.h"

#define TOO_MANY " *"

/* ---- sets of values ---- */

static int compare(struct muster_bytes a, struct muster_bytes b)
{
    const int order = memcmp(a.at, b.at, a.size < b.size ? a.size : b.size);
    return order != 0 ? order : (a.size > b.size) - (a.size < b.size);
}

bool muster_values_have(const char *values, struct muster_bytes value)
{
    struct muster_bytes rest = muster_text_bytes(values), word;
    while ((word = muster_text_token(&rest)).size > 0)
        if (compare(word, value) == 0)
            return true;
    return false;
}

static void set_values(char *values, const char *text)
{
    memcpy(values, text, strlen(text) + 1);
}

/* Returns whether the values have changed. */
static bool add_value(struct muster_orders *o, enum muster_order_kind kind,
                      struct muster_bytes value)
{
    char *values = o->of[kind].values;
    if (muster_values_have(values, value) || strcmp(values, TOO_MANY) == 0)
        return false;
    const size_t length = strlen(values);
    const size_t room =
        kind == MUSTER_ORDER_PHASE ? MUSTER_ORDER_PHASES_ROOM : MUSTER_ORDER_OTHER_ROOM;
    struct muster_bytes rest = muster_text_bytes(values), word;
    size_t before = 0, count = 0;
    for (; (word = muster_text_token(&rest)).size > 0; count++)
        before += compare(word, value) < 0 ? 1 + word.size : 0;
    if (count == MUSTER_ORDER_VALUES_MAX || length + 1 + value.size > room ||
        muster_text_equal(value, "*") || memchr(value.at, 0, value.size)) {
        set_values(values, TOO_MANY);
        return true;
    }
    memmove(values + before + 1 + value.size, values + before, length - before + 1);
    values[before] = ' ';
    memcpy(values + before + 1, value.at, value.size);
    return true;
}

static void keep_own_value_only(struct muster_orders *o, enum muster_order_kind kind)
{
    o->of[kind].values[0] = 0;
    (void)add_value(o, kind, muster_text_bytes(o->own[kind].value));
}

/* ---- versions ---- */

static void note_change(struct muster_orders *o)
{
    o->changes++;
    o->edits++;
}

static void set_version(struct muster_orders *o, enum muster_order_kind kind, uint64_t version)
{
    o->of[kind].version = version;
    o->held &= ~(UINT32_C(1) << kind);
}

static void raise_version(struct muster_orders *o, enum muster_order_kind kind)
{
    const uint64_t next = muster_time_min(o->of[kind].version + 1, MUSTER_INTEGER_MAX);
    set_version(o, kind, muster_time_max(next, MUSTER_ORDER_FIRST));
}

/* ---- commands ---- */

static void begin_command(struct muster_orders *o, enum muster_order_kind kind, const char *value)
{
    assert(strlen(value) <= MUSTER_ORDER_VALUE_MAX);
    o->own[kind] = (struct muster_own_order){.stage = MUSTER_ORDER_ASKED};
    set_values(o->own[kind].value, value);
    if (o->of[kind].version < MUSTER_ORDER_FIRST)
        raise_version(o, kind);
    o->commands++;
    note_change(o);
}

void muster_orders_give(struct muster_orders *o, enum muster_order_kind kind, const char *value,
                        muster_time now)
{
    if (o->held >> kind & 1)
        raise_version(o, kind);
    begin_command(o, kind, value);
    o->own[kind].at = muster_time_max(now, 1);
    set_values(o->own[kind].seen, o->of[kind].values);
    keep_own_value_only(o, kind);
}

void muster_orders_give_besides(struct muster_orders *o, enum muster_order_kind kind,
                                const char *value)
{
    begin_command(o, kind, value);
    (void)add_value(o, kind, muster_text_bytes(value));
}

void muster_orders_abandon(struct muster_orders *o, enum muster_order_kind kind)
{
    o->own[kind].stage = MUSTER_ORDER_NONE;
}

void muster_orders_join(struct muster_orders *o, enum muster_order_kind kind, uint64_t version,
                        struct muster_bytes values)
{
    struct muster_bytes rest = values, word;
    if (version < o->of[kind].version || muster_text_token(&rest).size == 0)
        return;
    bool changed = version > o->of[kind].version;
    if (changed) {
        set_version(o, kind, version);
        o->of[kind].values[0] = 0;
    }
    while ((word = muster_text_token(&values)).size > 0)
        changed |= add_value(o, kind, word);
    if (muster_orders_is_open(o, kind) && add_value(o, kind, muster_text_bytes(o->own[kind].value)))
        o->own[kind].stage = MUSTER_ORDER_ASKED;
    if (changed)
        note_change(o);
}

/* Whether the order has no value that the member had not seen when it got its command. */
static bool has_nothing_new(const struct muster_standing_order *order,
                            const struct muster_own_order *own)
{
    struct muster_bytes rest = muster_text_bytes(order->values), word;
    while ((word = muster_text_token(&rest)).size > 0)
        if (!muster_text_equal(word, own->value) && !muster_values_have(own->seen, word))
            return false;
    return true;
}

void muster_orders_agree(struct muster_orders *o, enum muster_order_kind kind, muster_time now,
                         muster_dur concurrent)
{
    struct muster_own_order *own = &o->own[kind];
    assert(muster_orders_is_open(o, kind));
    if (own->stage == MUSTER_ORDER_RAISED) {
        own->stage = MUSTER_ORDER_SETTLED;
        o->edits++;
        return;
    }
    if (muster_time_since(now, own->at) <= concurrent && has_nothing_new(&o->of[kind], own))
        keep_own_value_only(o, kind);
    raise_version(o, kind);
    own->stage = MUSTER_ORDER_RAISED;
    note_change(o);
}

void muster_orders_kept(struct muster_orders *o)
{
    o->kept = o->edits;
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++) {
        if (o->own[kind].stage != MUSTER_ORDER_SETTLED)
            continue;
        o->own[kind].stage = MUSTER_ORDER_NONE;
        o->confirmed |= UINT32_C(1) << kind;
    }
}

void muster_orders_found(struct muster_orders *o)
{
    o->edits += o->is_lost;
    o->is_lost = false;
}
