/* SPDX-License-Identifier: Apache-2.0 */
/* The orders of a member: see node_orders.h. */
#include "core/node/node_orders.h"

#include "core/anomalies/phase.h"
#include "core/base/base_layouts.h"
#include "core/node/node_rest.h"
#include "core/orders/orders_text.h"

/* ---- the pause ---- */

static struct muster_pause newest_pause(const struct muster_node *n,
                                        const struct muster_standing *s)
{
    const char *values = n->orders.of[MUSTER_ORDER_PAUSE].values;
    return values[0] ? muster_newest_pause(muster_text_bytes(values), s->stored_pause)
                     : s->stored_pause;
}

/* Lost orders put the enhanced orchestrator into a dry run instead. */
bool node_is_paused(const struct muster_node *n, const struct muster_standing *s)
{
    return s->paused || n->stays_paused || (n->orders.is_lost && !n->cfg.enhanced) ||
           muster_pause_is_on(newest_pause(n, s));
}

void node_orders_pause(struct muster_node *n, const struct muster_input *in,
                       struct muster_effects *out)
{
    const struct muster_standing s = *standing(n);
    const struct muster_leadership own = node_leadership(n, &s);
    const struct muster_pause last = newest_pause(n, &s);
    const bool on = in->command.verb == MUSTER_VERB_PAUSE;
    const struct muster_pause next = muster_pause_next(last, own.epoch, on);
    if (!s.takes_orders || !muster_pause_is_newer(next, last)) {
        muster_put_note(out, MUSTER_NOTE_PAUSE_REFUSED, on, MUSTER_REFUSAL_NOT_LEADER);
        return;
    }
    char text[MUSTER_PAUSE_REASON_MAX + 1];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add_number(&t, "", next.epoch);
    muster_text_add_number(&t, ".", next.count);
    n->stays_paused = node_is_paused(n, &s);
    n->self.pause = next;
    n->kind->vote(touch(n), &n->self);
    muster_orders_give(&n->orders, MUSTER_ORDER_PAUSE, text, n->now);
    if (!n->cfg.enhanced)
        muster_orders_found(&n->orders);
    t = muster_text_in(text, sizeof text);
    muster_text_add_bytes(&t, in->data);
    muster_put_note_text(out, MUSTER_NOTE_PAUSE_ASKED, text, on, next.epoch, next.count);
}

/* Only the leader knows that no action starts, so it confirms a pause only while its lease is
 * valid. The legacy wire has no place for a pause, so none is confirmed while a member of that wire
 * may lead next. */
static void answer_pause(struct muster_node *n, struct muster_effects *out)
{
    const struct muster_standing *s = standing(n);
    const struct muster_pause pause = n->self.pause;
    const bool on = muster_pause_is_on(pause);
    const bool is_stored = n->orders.own[MUSTER_ORDER_PAUSE].stage == MUSTER_ORDER_NONE;
    if (!s->leadership_lasts)
        muster_put_note(out, MUSTER_NOTE_PAUSE_REFUSED, on, MUSTER_REFUSAL_ENDED);
    else if (is_stored && s->takes_orders && !(on && s->shares_lock))
        muster_put_note(out, MUSTER_NOTE_PAUSE_DURABLE, on, pause.epoch, pause.count);
    else
        return;
    muster_orders_abandon(&n->orders, MUSTER_ORDER_PAUSE);
    n->stays_paused = false;
    n->self.pause = (struct muster_pause){0, 0};
}

/* ---- after each input ---- */

void node_orders_disk(struct muster_node *n, const struct muster_input *in,
                      struct muster_effects *out)
{
    const bool was_lost = n->orders.is_lost;
    muster_orders_file_ended(&n->orders_file, &n->orders, in, out);
    if (n->orders.is_lost && !was_lost)
        muster_put_note(out, MUSTER_NOTE_ORDERS_LOST, n->cfg.enhanced != NULL, MUSTER_PHASES_MAX);
}

/* Without other members, the own disk is the majority. */
static void agree_alone(struct muster_node *n)
{
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        if (muster_orders_is_open(&n->orders, kind) &&
            muster_orders_are_stored(&n->orders_file, &n->orders))
            muster_orders_agree(&n->orders, kind, n->now, n->cfg.request_timeout);
}

/* The next leader relies on a record without this mark, so it stays once it is set. */
static void mark_record(struct muster_node *n)
{
    const struct muster_orders *o = &n->orders;
    if (n->self.has_orders || !(o->edits > 0 || o->is_lost || (!o->is_read && standing(n)->joined)))
        return;
    n->self.has_orders = true;
    n->kind->vote(touch(n), &n->self);
}

void node_orders_advance(struct muster_node *n, struct muster_effects *out)
{
    if (!node_keeps_orders(n) || standing(n)->refused) /* the files may be a twin's */
        return;
    n->orders_idle = false;
    if (n->exchange)
        mark_record(n);
    else
        agree_alone(n);
    muster_orders_file_advance(&n->orders_file, n->now, &n->orders, out);
    if (!n->orders.is_read)
        return;
    const uint64_t epoch = standing(n)->epoch;
    if (epoch != 0 && epoch != n->informed &&
        (!n->exchange || n->orders.is_lost || node_exchange_catch_up(n, epoch)))
        n->informed = epoch;
    if (n->exchange)
        node_exchange_advance(n, out);
}

void node_orders_finish(struct muster_node *n, struct muster_effects *out)
{
    if (n->self.pause.epoch != 0)
        answer_pause(n, out);
    if (n->orders.edits != n->orders.kept && !standing(n)->leaving)
        node_orders_advance(n, out);
}

muster_time node_orders_deadline(struct muster_node *n)
{
    if (!node_keeps_orders(n))
        return MUSTER_NEVER;
    const muster_time t = muster_orders_file_deadline(&n->orders_file, &n->orders);
    if (!n->exchange)
        return t;
    n->orders_idle = n->kind == &muster_coordinator_redis && t == MUSTER_NEVER &&
                     n->orders.is_read && node_exchange_is_idle(n);
    return muster_time_min(t, node_exchange_deadline(n));
}

/* ---- state ---- */

static const struct muster_layout muster_standing_order_layout =
    MUSTER_LAYOUT(struct muster_standing_order,
                  KEPT(struct muster_standing_order, version, values));

static const struct muster_layout muster_own_order_layout =
    MUSTER_LAYOUT(struct muster_own_order, KEPT(struct muster_own_order, stage, value, at, seen));

static const struct muster_layout muster_orders_layout =
    MUSTER_LAYOUT(struct muster_orders,
                  PART(struct muster_orders, of, muster_standing_order_layout),
                  PART(struct muster_orders, own, muster_own_order_layout),
                  KEPT(struct muster_orders, held, confirmed, commands, changes, edits, kept,
                       is_read, is_awaited, is_lost));

static const struct muster_layout muster_orders_file_layout =
    MUSTER_LAYOUT(struct muster_orders_file,
                  KEPT(struct muster_orders_file, edits, behind, changes),
                  PART(struct muster_orders_file, disk, muster_durable_layout));

void node_orders_state(struct muster_node *n, struct muster_state *s)
{
    muster_state_add(s, "orders", &muster_orders_layout, &n->orders, 1);
    muster_state_add(s, "orders_file", &muster_orders_file_layout, &n->orders_file, 1);
    if (n->exchange)
        node_exchange_state(n->exchange, s);
}
