/* SPDX-License-Identifier: Apache-2.0 */
/* WATCH, UNWATCH, and what a change of a key means for those who watch it or wait for it. */
#include "sim/redis/call.h"

static uint64_t watch_hash(const struct muster_redis *r, struct muster_bytes key)
{
    return muster_bytes_hash(r->database, key);
}

static bool watched(const struct muster_redis *r, uint32_t client, uint64_t key)
{
    for (uint32_t i = 0; i < r->watch_count; i++)
        if (r->watches[i].client == client && r->watches[i].key == key)
            return true;
    return false;
}

static bool grow_watches(struct muster_redis *r)
{
    const size_t size = r->limits.watches * sizeof *r->watches;
    struct muster_redis_watch *larger = muster_redis_enlarge(r, r->watches, size, 2 * size);
    if (larger) {
        r->watches = larger;
        r->limits.watches *= 2;
    }
    return larger;
}

void muster_run_watch(struct muster_call *c)
{
    struct muster_redis *r = c->r;
    if (muster_error_if(c, r->clients[c->client].multi, "ERR WATCH inside MULTI is not allowed"))
        return;
    for (uint32_t i = 1; i < c->argc; i++) {
        uint64_t key = watch_hash(r, c->argv[i]);
        if (watched(r, c->client, key))
            continue;
        if (muster_error_if(c, r->watch_count == r->limits.watches && !grow_watches(r), MUSTER_OOM))
            return;
        uint32_t n = muster_keyspace_find(r->keys, r->database, c->argv[i]);
        uint64_t expires = n ? muster_keyspace_entry(r->keys, n)->expires : 0;
        bool expired = n && muster_entry_expired(muster_keyspace_entry(r->keys, n), r->now_ms);
        r->watches[r->watch_count++] = (struct muster_redis_watch){
            .client = c->client,
            .database = r->database,
            .existed = n != 0,
            .expired = expired,
            .key = key,
            .expires = expired ? 0 : expires,
        };
    }
    muster_reply_ok(c);
}

void muster_run_unwatch(struct muster_call *c)
{
    muster_watch_forget(c->r, c->client);
    muster_reply_ok(c);
}

bool muster_watch_failed(const struct muster_redis *r, uint32_t client)
{
    for (uint32_t i = 0; i < r->watch_count; i++) {
        const struct muster_redis_watch *w = &r->watches[i];
        if (w->client == client && w->expires && w->expires < r->now_ms)
            return true;
    }
    return r->clients[client].touched;
}

void muster_watch_forget(struct muster_redis *r, uint32_t client)
{
    uint32_t to = 0;
    for (uint32_t i = 0; i < r->watch_count; i++)
        if (r->watches[i].client != client)
            r->watches[to++] = r->watches[i];
    r->watch_count = to;
    r->clients[client].touched = false;
}

void muster_touch(struct muster_redis *r, struct muster_bytes key)
{
    r->listing.entry = 0;
    muster_ready(r, key); /* what has changed may be what somebody waits for */
    if (r->watch_count == 0)
        return;
    uint64_t hash = watch_hash(r, key);
    for (uint32_t i = 0; i < r->watch_count; i++) {
        struct muster_redis_watch *w = &r->watches[i];
        if (w->key != hash)
            continue;
        if (w->expired && !muster_keyspace_find(r->keys, r->database, key))
            w->expired = false; /* to remove what had expired changes nothing */
        else
            r->clients[w->client].touched = true;
    }
}

void muster_touch_all(struct muster_redis *r, bool one_database)
{
    muster_ready_all(r, one_database);
    for (uint32_t i = 0; i < r->watch_count; i++)
        if (r->watches[i].existed && (!one_database || r->watches[i].database == r->database))
            r->clients[r->watches[i].client].touched = true;
}
