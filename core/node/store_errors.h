/* SPDX-License-Identifier: Apache-2.0 */
/* Notes each error of Redis once, and once more when the error is over.
 *
 * A Redis that takes no writes refuses every heartbeat, perhaps for hours, while reads work. The
 * first reply with a certain error text is noted as STORE_ERROR, whichever command caused it. The
 * same text is noted again only after STORE_ERROR_OVER. An error about the state of Redis
 * (READONLY, OOM, MISCONF, …) is over when Redis accepts a SET, which every member sends with its
 * heartbeat. Any other error is over when a request of the same kind succeeds. NOSCRIPT is noted
 * each time and never over, because the member sends the whole script at once. */
#ifndef MUSTER_CORE_NODE_STORE_ERRORS_H
#define MUSTER_CORE_NODE_STORE_ERRORS_H

#include "core/flat.h"
#include "core/port.h"

#define MUSTER_STORE_ERRORS_MAX  4  /* texts at a time; a new one replaces the oldest */
#define MUSTER_STORE_ERROR_SHOWN 95 /* bytes of a text that are kept and noted */

/* Zeroed: there is no error. Only store_errors.c writes it. */
struct muster_store_errors {
    uint32_t count; /* `at` is in order, the oldest first */
    struct muster_store_error {
        /* The kinds of requests that got this error: a bit for the low byte of each tag. */
        uint64_t kinds[2];
        bool of_state; /* the error is about the state of Redis */
        char text[MUSTER_STORE_ERROR_SHOWN + 1];
    } at[MUSTER_STORE_ERRORS_MAX];
};

/* False if muster_store_errors_check has nothing to do, as with nearly all inputs. */
static inline bool muster_store_errors_may_change(const struct muster_store_errors *e,
                                                  const struct muster_input *in)
{
    return e->count > 0 || (in->data.size > 0 && in->data.at[0] == MUSTER_FLAT_ERROR);
}

/* Check an input for errors of the store: a REPLY, or a PUSH, which shows that a subscription
 * works. Ignores all other inputs. Appends at most MUSTER_STORE_ERRORS_MAX notes. */
void muster_store_errors_check(struct muster_store_errors *e, const struct muster_input *in,
                               struct muster_effects *out);

#endif
