/* SPDX-License-Identifier: Apache-2.0 */
/* Orders (standing_orders.h) as text. The store and the disk have all kinds, in this sequence:
 *
 *   phase <n> {<value>} <version> dry_run <n> {<value>} <version> pause … storm …
 *
 * The ledger has a short form, which the disk had until release 0.10.0:
 *
 *   dry_run <on|off|-> <version> phase <n> {<value>} <version> */
#ifndef MUSTER_CORE_ORDERS_ORDERS_TEXT_H
#define MUSTER_CORE_ORDERS_ORDERS_TEXT_H

#include "core/orders/standing_orders.h"
#include "core/records/pause.h"

/* Bytes of all kinds, and of the short form. */
#define MUSTER_ORDERS_LONG_MAX                                                                     \
    (MUSTER_ORDER_PHASES_ROOM + 3 * MUSTER_ORDER_OTHER_ROOM + MUSTER_ORDER_KINDS * 30)
#define MUSTER_ORDERS_TEXT_MAX (64 + MUSTER_ORDER_PHASES_ROOM)

/* An order as it stands in a text. All 0: none. */
struct muster_written_order {
    uint64_t version;
    struct muster_bytes values; /* a span of the text, each value after a blank */
};

const char *muster_order_name(enum muster_order_kind kind);

/* Append one kind, after a blank. values: as in struct muster_standing_order. */
void muster_order_write(enum muster_order_kind kind, uint64_t version, const char *values,
                        struct muster_text *t);
/* Take one kind off a text. False: the text begins with something else, and *ret is all 0. */
bool muster_order_read(enum muster_order_kind kind, struct muster_bytes *text,
                       struct muster_written_order *ret);

/* Whether the values of a dry run call for one. */
bool muster_dry_run_is_on(const char *values);

/* The newest of `known` and the values of a pause. Each is numbered by the leader that got it. */
struct muster_pause muster_newest_pause(struct muster_bytes values, struct muster_pause known);

/* Append the short form. Either order may have no values. */
void muster_orders_write_short(const struct muster_standing_order *dry_run,
                               const struct muster_standing_order *phase, struct muster_text *t);
/* Take the short form off the beginning of a text, and set those two kinds of `ret`. They are all 0
 * if the text begins with something else. False: the form is malformed. */
bool muster_orders_read_short(struct muster_bytes *text,
                              struct muster_written_order ret[MUSTER_ORDER_KINDS]);

#endif
