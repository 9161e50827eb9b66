/* SPDX-License-Identifier: Apache-2.0 */
/* The keyspace of what clients have told: see session.h. */
#include "sim/redis/clients/session.h"

#include <assert.h>

#define NAME_BYTES    48 /* for each client and for each subscription; some need less */
#define CHANNEL_BYTES 96

struct muster_keyspace *muster_session_create(struct muster_arena *a,
                                              const struct muster_redis_limits *limits)
{
    struct muster_redis_limits own = {.keys = MUSTER_SESSION_END + 2 * limits->clients +
                                              2 * limits->subscriptions,
                                      .data = 16 * MUSTER_SESSION_END +
                                              (uint64_t)limits->clients * NAME_BYTES +
                                              (uint64_t)limits->subscriptions * CHANNEL_BYTES,
                                      .grows = limits->grows};
    struct muster_keyspace *session = muster_keyspace_create(a, &own);
    if (session)
        muster_session_clear(session);
    return session;
}

/* Entries are numbered from 1 in a keyspace that is empty. */
void muster_session_clear(struct muster_keyspace *session)
{
    muster_keyspace_clear(session);
    for (uint32_t kind = MUSTER_SESSION_NAMES; kind < MUSTER_SESSION_END; kind++) {
        const uint8_t name = (uint8_t)kind;
        uint32_t n = muster_keyspace_put(session, 0, (struct muster_bytes){&name, 1},
                                         MUSTER_ENTRY_HASH, (struct muster_bytes){NULL, 0});
        assert(n == kind);
    }
}

static void forget_one(struct muster_keyspace *k, enum muster_session kind, uint32_t client)
{
    uint32_t n = muster_keyspace_find(k, kind, muster_client_key(&client));
    if (n)
        muster_keyspace_remove(k, n);
}

void muster_session_forget(struct muster_redis *r, uint32_t client)
{
    muster_session_reset(r, client);
    forget_one(r->session, MUSTER_SESSION_ADDRESSES, client);
    forget_one(r->session, MUSTER_SESSION_WAITS, client);
    forget_one(r->session, MUSTER_SESSION_LIBRARIES, client);
    forget_one(r->session, MUSTER_SESSION_VERSIONS, client);
}

uint32_t muster_session_patterns(const struct muster_redis *r, uint32_t client)
{
    const struct muster_keyspace *k = r->session;
    uint32_t count = 0;
    for (uint32_t n = muster_keyspace_entry(k, MUSTER_SESSION_PATTERNS)->first; n;
         n = muster_keyspace_entry(k, n)->next)
        count += muster_keyspace_find(k, n, muster_client_key(&client)) != 0;
    return count;
}

void muster_session_reset(struct muster_redis *r, uint32_t client)
{
    struct muster_keyspace *k = r->session;
    struct muster_bytes key = muster_client_key(&client);
    forget_one(k, MUSTER_SESSION_NAMES, client);
    if (!r->clients[client].channels && !r->clients[client].shards)
        return;
    for (uint32_t kind = MUSTER_SESSION_CHANNELS; kind <= MUSTER_SESSION_SHARDS; kind++) {
        uint32_t next = 0;
        for (uint32_t n = muster_keyspace_entry(k, kind)->first; n; n = next) {
            next = muster_keyspace_entry(k, n)->next;
            uint32_t m = muster_keyspace_find(k, n, key);
            if (m)
                muster_keyspace_remove(k, m);
            if (muster_keyspace_entry(k, n)->count == 0)
                muster_keyspace_remove(k, n);
        }
    }
    r->clients[client].channels = 0;
    r->clients[client].shards = 0;
}
