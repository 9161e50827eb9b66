/* SPDX-License-Identifier: Apache-2.0 */
/* Members poll with the same MGET again and again. A server keeps the last few MGETs, split into
 * arguments and with the entries of their keys. The entries are stale when the keyspace has another
 * version. Values and expiries are always read anew. */
#ifndef MUSTER_SIM_REDIS_POLLS_H
#define MUSTER_SIM_REDIS_POLLS_H

#include "sim/redis/call.h"

/* False when the arena is full. */
bool muster_polls_create(struct muster_redis *r, struct muster_arena *a);
/* Keep an MGET in place of the oldest one, if it fits. */
void muster_poll_keep(struct muster_redis *r, struct muster_bytes flat, uint32_t argc);
/* By argument: the entry of the key in the database of the command under way; 0: there is none. */
const uint32_t *muster_poll_entries(const struct muster_redis *r, struct muster_poll *p);

/* The kept MGET with these bytes; null if there is none. */
static inline struct muster_poll *muster_poll_find(struct muster_redis *r, struct muster_bytes flat)
{
    for (struct muster_poll *p = r->polls; p < r->polls + MUSTER_REDIS_POLLS; p++)
        if (p->size == flat.size && flat.size > 0 && memcmp(p->flat, flat.at, flat.size) == 0)
            return p;
    return NULL;
}

#endif
