/* SPDX-License-Identifier: Apache-2.0 */
/* Orders as text: see orders_text.h. */
#include "core/orders/orders_text.h"

const char *muster_order_name(enum muster_order_kind kind)
{
    static const char *const names[MUSTER_ORDER_KINDS] = {"phase", "dry_run", "pause", "storm"};
    return names[kind];
}

void muster_order_write(enum muster_order_kind kind, uint64_t version, const char *values,
                        struct muster_text *t)
{
    uint64_t count = 0;
    for (const char *c = values; *c; c++)
        count += *c == ' ';
    muster_text_add(t, " ");
    muster_text_add(t, muster_order_name(kind));
    muster_text_add_number(t, " ", count);
    muster_text_add(t, values);
    muster_text_add_number(t, " ", version);
}

bool muster_order_read(enum muster_order_kind kind, struct muster_bytes *text,
                       struct muster_written_order *ret)
{
    uint64_t count, version;
    *ret = (struct muster_written_order){0};
    if (!muster_text_equal(muster_text_token(text), muster_order_name(kind)) ||
        !muster_text_take_u64(text, MUSTER_ORDER_VALUES_MAX, &count))
        return false;
    struct muster_bytes values = *text;
    for (uint64_t i = 0; i < count; i++)
        (void)muster_text_token(text);
    values.size -= text->size;
    if (!muster_text_take_u64(text, MUSTER_INTEGER_MAX, &version))
        return false;
    *ret = (struct muster_written_order){version, values};
    return true;
}

bool muster_dry_run_is_on(const char *values)
{
    return values[0] && strcmp(values, " off") != 0;
}

struct muster_pause muster_newest_pause(struct muster_bytes values, struct muster_pause known)
{
    struct muster_pause one;
    while (values.size > 0) {
        struct muster_bytes epoch, count = muster_text_token(&values);
        if (muster_text_split(&count, '.', &epoch) &&
            muster_text_take_u64(&epoch, MUSTER_INTEGER_MAX, &one.epoch) &&
            muster_text_take_u64(&count, MUSTER_INTEGER_MAX, &one.count) &&
            muster_pause_is_newer(one, known))
            known = one;
    }
    return known;
}

void muster_orders_write_short(const struct muster_standing_order *dry_run,
                               const struct muster_standing_order *phase, struct muster_text *t)
{
    muster_text_add(t, !dry_run->values[0]                     ? "dry_run -"
                       : muster_dry_run_is_on(dry_run->values) ? "dry_run on"
                                                               : "dry_run off");
    muster_text_add_number(t, " ", dry_run->version);
    muster_order_write(MUSTER_ORDER_PHASE, phase->version, phase->values, t);
}

bool muster_orders_read_short(struct muster_bytes *text,
                              struct muster_written_order ret[MUSTER_ORDER_KINDS])
{
    struct muster_written_order *dry_run = &ret[MUSTER_ORDER_DRY_RUN];
    struct muster_written_order *phase = &ret[MUSTER_ORDER_PHASE];
    struct muster_bytes rest = *text;
    *dry_run = *phase = (struct muster_written_order){0};
    if (!muster_text_equal(muster_text_token(&rest), "dry_run"))
        return true;
    const struct muster_bytes word = muster_text_token(&rest);
    const bool is_on = muster_text_equal(word, "on");
    if (is_on || muster_text_equal(word, "off"))
        dry_run->values = word;
    const bool is_good = (dry_run->values.size > 0 || muster_text_equal(word, "-")) &&
                         muster_text_take_u64(&rest, MUSTER_INTEGER_MAX, &dry_run->version) &&
                         muster_order_read(MUSTER_ORDER_PHASE, &rest, phase);
    /* Nobody knows which epochs are later than a dry run that no leader has dated. A phase of
     * release 0.9.0 has an epoch, too, and is concurrent with the first shared ones. */
    if (is_on && dry_run->version == 0)
        dry_run->version = MUSTER_ORDER_FIRST - 1;
    phase->version = muster_time_max(phase->version, MUSTER_ORDER_FIRST);
    *text = rest;
    return is_good;
}
