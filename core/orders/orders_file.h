/* SPDX-License-Identifier: Apache-2.0 */
/* The orders (standing_orders.h) on a member's disk, as the record of a file (core/base/durable.h):
 *
 *   orders <all kinds, as in orders_text.h> {open <kind> <value>} [lost]
 *
 * Orders count as kept when both places of the file have them. So a single place that cannot be
 * read, because a crash has torn it or it is damaged, has lost nothing: the other place counts, and
 * is copied. If neither can be read, the orders are lost. */
#ifndef MUSTER_CORE_ORDERS_ORDERS_FILE_H
#define MUSTER_CORE_ORDERS_ORDERS_FILE_H

#include "core/base/durable.h"
#include "core/orders/standing_orders.h"

#define MUSTER_ORDERS_FILE  4    /* number of the file; lease/voter_state.h has the others */
#define MUSTER_ORDERS_PLACE 1024 /* bytes of each of its two places */
#define MUSTER_ORDERS_AGAIN (2 * MUSTER_SECOND) /* after a write that failed */

struct muster_orders_file {
    struct muster_durable disk;
    uint64_t edits;   /* of the orders that are being written, or were written last */
    uint32_t behind;  /* how many of the two places do not have those */
    uint64_t changes; /* of the orders that both places have */
};

void muster_orders_file_init(struct muster_orders_file *f);
/* Begin the next step when it is time: read the file, or write the orders. */
void muster_orders_file_advance(struct muster_orders_file *f, muster_time now,
                                const struct muster_orders *o, struct muster_effects *out);
muster_time muster_orders_file_deadline(const struct muster_orders_file *f,
                                        const struct muster_orders *o);
/* The input DISK, of an effect of f->disk. It joins what the disk has into *o, where a command of
 * this life comes after it. */
void muster_orders_file_ended(struct muster_orders_file *f, struct muster_orders *o,
                              const struct muster_input *in, struct muster_effects *out);

/* Whether the present versions and values survive a power failure. */
static inline bool muster_orders_are_stored(const struct muster_orders_file *f,
                                            const struct muster_orders *o)
{
    return muster_durable_is_sure(&f->disk) && f->changes == o->changes;
}

#endif
