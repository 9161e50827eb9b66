/* SPDX-License-Identifier: Apache-2.0 */
/* Digests of a keyspace and of a server: see redis_digest.h. */
#include "sim/redis/redis_digest.h"

#include "sim/redis/call.h"
#include "sim/redis/keys/keyspace_tree.h"

#define KEYSPACE_MIX UINT64_C(0x9e3779b97f4a7c15)

static uint64_t entry_digest(const struct muster_keyspace *k, uint32_t n, uint64_t seed)
{
    uint64_t h =
        muster_bytes_hash(seed + muster_keyspace_entry(k, n)->type, muster_keyspace_key(k, n));
    return muster_bytes_hash(h, muster_keyspace_value(k, n));
}

/* Everything below an entry. In a tree the order counts, in a hash or set it does not. */
static uint64_t contents_digest(const struct muster_keyspace *k, uint32_t n, uint64_t seed)
{
    uint64_t sum = 0;
    const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    if (muster_type_is_tree(e->type)) {
        for (uint32_t m = muster_tree_at(k, n, 0); m; m = muster_tree_next(k, m)) {
            const struct muster_keyspace_entry *member = muster_keyspace_entry(k, m);
            uint64_t score = e->type == MUSTER_ENTRY_SORTED ? member->expires : 0;
            sum = (sum ^ entry_digest(k, m, seed) ^ score) * KEYSPACE_MIX;
            if (member->child)
                sum = (sum ^ contents_digest(k, member->child, seed)) * KEYSPACE_MIX;
        }
    } else if (e->type == MUSTER_ENTRY_HASH || e->type == MUSTER_ENTRY_SET) {
        for (uint32_t m = e->first; m; m = muster_keyspace_entry(k, m)->next)
            sum += entry_digest(k, m, seed);
    }
    if (e->child)
        sum = (sum ^ contents_digest(k, e->child, seed)) * KEYSPACE_MIX;
    return sum;
}

uint64_t muster_keyspace_digest(const struct muster_keyspace *k, uint64_t now_ms)
{
    uint64_t sum = 0;
    for (uint32_t d = 0; d < MUSTER_REDIS_DATABASES; d++)
        sum += muster_keyspace_keys(k, muster_database(d));
    for (uint32_t n = 1; n <= muster_keyspace_last(k); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        if (!muster_entry_is_key(e))
            continue;
        uint64_t left = e->expires ? e->expires - now_ms + 1 : 0;
        uint64_t h = entry_digest(k, n, left + e->owner);
        sum += h ^ contents_digest(k, n, h) * KEYSPACE_MIX;
    }
    return sum;
}

static uint64_t add_words(uint64_t sum, const uint64_t *words, size_t count)
{
    return muster_bytes_hash(sum,
                             (struct muster_bytes){(const uint8_t *)words, count * sizeof *words});
}

/* A session has sets within its hashes, so each entry counts with the name of its owner. */
static uint64_t session_digest(const struct muster_keyspace *k)
{
    uint64_t sum = 0;
    for (uint32_t n = 1; n <= muster_keyspace_last(k); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        if (e->type != MUSTER_ENTRY_FREE && !muster_entry_is_key(e))
            sum += entry_digest(k, n, entry_digest(k, e->owner, 0));
    }
    return sum;
}

uint64_t muster_redis_digest(const struct muster_redis *r, uint64_t now_ms)
{
    uint64_t scripts = 0;
    for (uint32_t i = 0; i < r->limits.scripts; i++) {
        const struct muster_bytes sha = {(const uint8_t *)r->scripts[i].sha,
                                         sizeof r->scripts[i].sha};
        scripts += r->scripts[i].code.function != 0 ? muster_bytes_hash(0, sha) : 0;
    }
    const uint64_t server[] = {r->mode, r->random, r->applied_database, scripts,
                               session_digest(r->session)};
    uint64_t sum =
        add_words(muster_keyspace_digest(r->keys, now_ms), server, sizeof server / sizeof *server);
    for (uint32_t i = 0; i < r->limits.clients; i++) {
        const struct muster_redis_client *c = &r->clients[i];
        const uint64_t client[] = {c->database, c->multi | c->broken << 1 | c->touched << 2 |
                                                    c->silent << 8 | c->protocol << 16};
        sum = add_words(sum, client, sizeof client / sizeof *client);
        const struct muster_durability_wait *x = &c->durability;
        if (!x->is_pending)
            continue;
        const uint64_t wait[] = {r->offset - x->offset, x->until_ms ? x->until_ms - now_ms : 0};
        sum = add_words(sum, wait, sizeof wait / sizeof *wait);
    }
    for (uint32_t i = 0; i < r->watch_count; i++) {
        const struct muster_redis_watch *x = &r->watches[i];
        const uint64_t watch[] = {x->client,  x->database, x->existed,
                                  x->expired, x->key,      x->expires ? x->expires - now_ms : 0};
        sum = add_words(sum, watch, sizeof watch / sizeof *watch);
    }
    return muster_bytes_hash(sum, (struct muster_bytes){r->queue, r->queue_used});
}
