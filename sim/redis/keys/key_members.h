/* SPDX-License-Identifier: Apache-2.0 */
/* What a hash, a set or a sorted set holds, one after the other. */
#ifndef MUSTER_SIM_REDIS_KEYS_KEY_MEMBERS_H
#define MUSTER_SIM_REDIS_KEYS_KEY_MEMBERS_H

#include "sim/redis/call.h"
#include "sim/redis/keys/keyspace_tree.h"

/* 0 when there is none; n may be 0. */
static inline uint32_t muster_member_first(const struct muster_keyspace *k, uint32_t n)
{
    if (!n)
        return 0;
    const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    return muster_type_is_tree(e->type) ? muster_tree_at(k, n, 0) : e->first;
}

static inline uint32_t muster_member_next(const struct muster_keyspace *k, uint32_t m)
{
    const struct muster_keyspace_entry *e = muster_keyspace_entry(k, m);
    bool ordered = muster_type_is_tree(muster_keyspace_entry(k, e->owner)->type);
    return ordered ? muster_tree_next(k, m) : e->next;
}

static inline uint32_t muster_member_count(const struct muster_keyspace *k, uint32_t n)
{
    return n ? muster_keyspace_entry(k, n)->count : 0;
}

/* The next number of the server's own generator, below `below`. */
uint32_t muster_draw(struct muster_redis *r, uint32_t below);

#endif
