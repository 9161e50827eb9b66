/* SPDX-License-Identifier: Apache-2.0 */
/* Removing keys that have expired and that nobody asks for. */
#include "sim/redis/call.h"

static void expire(struct muster_redis *r, uint32_t n, struct muster_flat_writer *stream)
{
    struct muster_bytes key = muster_keyspace_key(r->keys, n);
    r->database = muster_keyspace_entry(r->keys, n)->owner;
    muster_touch(r, key);
    muster_stream_expired(r, stream, key);
    muster_keyspace_remove(r->keys, n);
}

uint32_t muster_redis_sweep(struct muster_redis *r, uint64_t now_ms, uint32_t most,
                            struct muster_flat_writer *stream)
{
    if (muster_redis_is_replica(r) || now_ms <= muster_keyspace_soonest(r->keys))
        return 0;
    uint32_t removed = 0;
    uint64_t soonest = UINT64_MAX;
    for (uint32_t n = 1; n <= muster_keyspace_last(r->keys); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(r->keys, n);
        if (!muster_entry_is_key(e) || !e->expires)
            continue;
        if (muster_entry_expired(e, now_ms) && removed < most) {
            expire(r, n, stream);
            removed++;
        } else if (e->expires < soonest) {
            soonest = e->expires;
        }
    }
    muster_keyspace_set_soonest(r->keys, soonest);
    return removed;
}

void muster_redis_sweep_some(struct muster_redis *r, uint64_t now_ms, uint32_t entries,
                             struct muster_flat_writer *stream)
{
    uint32_t last = muster_keyspace_last(r->keys);
    if (muster_redis_is_replica(r) || now_ms <= muster_keyspace_soonest(r->keys))
        return;
    for (uint32_t i = 0; i < entries && i < last; i++) {
        r->swept = r->swept < last ? r->swept + 1 : 1;
        const struct muster_keyspace_entry *e = muster_keyspace_entry(r->keys, r->swept);
        if (muster_entry_is_key(e) && muster_entry_expired(e, now_ms))
            expire(r, r->swept, stream);
    }
}
