/* SPDX-License-Identifier: Apache-2.0 */
/* The orders on a member's disk: see orders_file.h. */
#include "core/orders/orders_file.h"

#include "core/coordinator/coordinator.h"
#include "core/orders/orders_text.h"

/* A pause is never open in a later life, because it needs the leadership that it was given to. */
#define OPEN_TEXT_MAX (3 * (14 + MUSTER_NAME_MAX))
#define TEXT_MAX      (16 + MUSTER_ORDERS_LONG_MAX + OPEN_TEXT_MAX)

static_assert(MUSTER_DURABLE_HEAD + TEXT_MAX <= MUSTER_ORDERS_PLACE,
               "the longest text fits into its place");

/* The contents of one place. */
struct place {
    struct muster_written_order of[MUSTER_ORDER_KINDS];
    struct muster_bytes open[MUSTER_ORDER_KINDS];
    bool is_lost;
};

void muster_orders_file_init(struct muster_orders_file *f)
{
    const struct muster_durable_setup setup = {MUSTER_ORDERS_FILE, MUSTER_ORDERS_PLACE,
                                               MUSTER_TAG_ORDERS, MUSTER_ORDERS_AGAIN};
    muster_durable_init(&f->disk, &setup);
}

/* ---- writing ---- */

static void write_text(const struct muster_orders *o, struct muster_text *t)
{
    muster_text_add(t, "orders");
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        muster_order_write(kind, o->of[kind].version, o->of[kind].values, t);
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++) {
        if (!muster_orders_is_open(o, kind) || kind == MUSTER_ORDER_PAUSE)
            continue;
        muster_text_add(t, " open ");
        muster_text_add(t, muster_order_name(kind));
        muster_text_add(t, " ");
        muster_text_add(t, o->own[kind].value);
    }
    muster_text_add(t, o->is_lost ? " lost" : "");
    assert(!muster_text_is_cut(t));
}

muster_time muster_orders_file_deadline(const struct muster_orders_file *f,
                                        const struct muster_orders *o)
{
    return muster_durable_deadline(&f->disk, f->behind > 0 || f->edits != o->edits);
}

void muster_orders_file_advance(struct muster_orders_file *f, muster_time now,
                                const struct muster_orders *o, struct muster_effects *out)
{
    char room[TEXT_MAX + 1];
    if (now < muster_orders_file_deadline(f, o) || !muster_durable_advance(&f->disk, now, out))
        return;
    if (f->edits != o->edits)
        f->behind = 2;
    f->edits = o->edits;
    struct muster_text t = muster_text_in(room, sizeof room);
    write_text(o, &t);
    (void)muster_durable_write(&f->disk, muster_text_written(&t), out);
}

/* ---- reading ---- */

static bool read_open(struct place *p, struct muster_bytes *text)
{
    const struct muster_bytes name = muster_text_token(text), value = muster_text_token(text);
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        if (muster_text_equal(name, muster_order_name(kind)))
            p->open[kind] = value;
    return value.size > 0 && value.size <= MUSTER_NAME_MAX && !memchr(value.at, 0, value.size);
}

/* Release 0.10.0 ended the text with "pending <version>" while the phase was open. */
static bool read_short(struct place *p, struct muster_bytes text)
{
    const size_t size = text.size;
    if (!muster_orders_read_short(&text, p->of) || text.size == size)
        return false;
    struct muster_bytes phases = p->of[MUSTER_ORDER_PHASE].values;
    if (muster_text_equal(muster_text_token(&text), "pending"))
        p->open[MUSTER_ORDER_PHASE] = muster_text_token(&phases);
    return p->open[MUSTER_ORDER_PHASE].size <= MUSTER_NAME_MAX;
}

static bool read_place(struct place *p, struct muster_bytes record)
{
    struct muster_bytes text = record, word;
    *p = (struct place){.is_lost = false};
    if (!muster_text_equal(muster_text_token(&text), "orders"))
        return read_short(p, record);
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        if (!muster_order_read(kind, &text, &p->of[kind]))
            return false;
    while (muster_text_equal(word = muster_text_token(&text), "open"))
        if (!read_open(p, &text))
            return false;
    p->is_lost = muster_text_equal(word, "lost");
    return true;
}

static void take_kind(struct muster_orders *o, enum muster_order_kind kind, const struct place *p)
{
    const struct muster_own_order own = o->own[kind];
    char value[MUSTER_NAME_MAX + 1];
    muster_orders_abandon(o, kind);
    muster_orders_join(o, kind, p->of[kind].version, p->of[kind].values);
    struct muster_text t = muster_text_in(value, sizeof value);
    muster_text_add_bytes(&t, p->open[kind]);
    if (own.stage != MUSTER_ORDER_NONE && own.at != 0)
        muster_orders_give(o, kind, own.value, own.at);
    else if (own.stage != MUSTER_ORDER_NONE || value[0])
        muster_orders_give_besides(o, kind, own.stage != MUSTER_ORDER_NONE ? own.value : value);
}

/* Use the newest place that is well-formed. */
static void take_file(struct muster_orders_file *f, struct muster_orders *o,
                      const struct muster_durable_view *view)
{
    struct place p;
    uint32_t unreadable = view->damaged, i = 0;
    const bool is_untouched = o->edits == 0;
    for (; i < 2 && view->sequence[i] != 0 && !read_place(&p, view->record[i]); i++)
        unreadable++;
    if (i == 2 || view->sequence[i] == 0) {
        o->is_lost = unreadable == 2;
        o->edits += o->is_lost;
        return;
    }
    muster_durable_go_by(&f->disk, view->sequence[i]);
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        take_kind(o, kind, &p);
    o->is_lost = p.is_lost;
    if (!is_untouched)
        return;
    const bool is_twice = i == 0 && view->sequence[1] != 0 &&
                          view->record[0].size == view->record[1].size &&
                          memcmp(view->record[0].at, view->record[1].at, view->record[0].size) == 0;
    if (!is_twice)
        return;
    o->kept = f->edits = o->edits;
    f->changes = o->changes;
}

void muster_orders_file_ended(struct muster_orders_file *f, struct muster_orders *o,
                              const struct muster_input *in, struct muster_effects *out)
{
    struct muster_durable_view view;
    const enum muster_durable_event event = muster_durable_ended(&f->disk, in, &view, out);
    if (event == MUSTER_DURABLE_FOUND)
        take_file(f, o, &view);
    else if (event == MUSTER_DURABLE_UNSURE && !o->is_read)
        o->is_lost = true; /* until a later read succeeds */
    o->is_read |= event != MUSTER_DURABLE_NOTHING;
    if (event != MUSTER_DURABLE_WRITTEN || --f->behind > 0 || f->edits != o->edits)
        return;
    f->changes = o->changes;
    muster_orders_kept(o);
}
