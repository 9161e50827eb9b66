/* SPDX-License-Identifier: Apache-2.0 */
/* Copies of a key with everything in it. */
#include "sim/redis/keys/keyspace_tree.h"

#include <assert.h>

/* What entry n holds, again below `to`. False when there is no room. */
static bool copy_contents(struct muster_keyspace *k, uint32_t n, uint32_t to);

/* One entry below another owner, without a place; 0 when there is no room. */
static uint32_t copy_entry(struct muster_keyspace *k, uint32_t m, uint32_t owner)
{
    enum muster_entry_type type = muster_keyspace_entry(k, m)->type;
    uint32_t copy = type < MUSTER_ENTRY_NAMELESS
                        ? muster_keyspace_put_like(k, owner, m)
                        : muster_keyspace_add(k, owner, MUSTER_NOTHING, type, MUSTER_NOTHING);
    if (!copy || !muster_keyspace_store_like(k, copy, m) || !copy_contents(k, m, copy))
        return 0;
    muster_keyspace_entry(k, copy)->expires = muster_keyspace_entry(k, m)->expires;
    return copy;
}

static bool copy_contents(struct muster_keyspace *k, uint32_t n, uint32_t to)
{
    struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    if (muster_type_is_tree(e->type)) {
        uint32_t rank = 0;
        for (uint32_t m = muster_tree_at(k, n, 0); m; m = muster_tree_next(k, m)) {
            uint32_t copy = copy_entry(k, m, to);
            if (!copy)
                return false;
            muster_tree_insert(k, to, rank++, copy);
        }
    } else if (e->type == MUSTER_ENTRY_HASH || e->type == MUSTER_ENTRY_SET) {
        for (uint32_t m = e->first; m; m = muster_keyspace_entry(k, m)->next)
            if (!copy_entry(k, m, to))
                return false;
    }
    if (e->child)
        muster_keyspace_entry(k, to)->child = copy_entry(k, e->child, to);
    return !e->child || muster_keyspace_entry(k, to)->child;
}

uint32_t muster_keyspace_copy_key(struct muster_keyspace *k, uint32_t n, uint32_t database,
                                  struct muster_bytes key)
{
    assert(!muster_keyspace_find(k, database, key));
    uint32_t copy =
        muster_keyspace_put(k, database, key, muster_keyspace_entry(k, n)->type, MUSTER_NOTHING);
    if (copy && muster_keyspace_store_like(k, copy, n) && copy_contents(k, n, copy))
        return copy;
    if (copy)
        muster_keyspace_remove(k, copy);
    return 0;
}
