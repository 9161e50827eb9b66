/* SPDX-License-Identifier: Apache-2.0 */
/* Clients whose wait has ended. When a key has got data, those who wait for it are served one after
 * the other: their commands run again, and see that key alone. */
#include "sim/redis/clients/session.h"

#include <assert.h>

/* Run the command of entry n of those that wait, for a key. True when it has replied. */
static bool try_again(struct muster_redis *r, uint32_t client, uint32_t n, struct muster_bytes key,
                      struct muster_redis_out *out)
{
    struct muster_bytes only = muster_wait_keep(r, 0, key);
    struct muster_bytes argv = muster_wait_keep(r, key.size, muster_keyspace_value(r->session, n));
    struct muster_call c = {.r = r,
                            .argv = r->argv[0],
                            .client = client,
                            .protocol = r->clients[client].protocol,
                            .only = &only,
                            .may_wait = true,
                            .reply = &out->reply,
                            .stream = &out->stream,
                            .pushes = &out->pushes};
    c.argc = muster_argv_split(argv, r->argv[0], r->limits.arguments);
    assert(c.argc > 0);
    c.command = muster_command_find(c.argv, c.argc);
    size_t mark = out->reply.used;
    const uint64_t offset = r->offset;
    muster_call_run(&c);
    if (r->offset != offset)
        r->clients[client].offset = r->offset;
    return out->reply.used > mark;
}

/* The first client that key n of those that have data serves. */
static bool serve_key(struct muster_redis *r, uint32_t key, uint32_t *client,
                      struct muster_redis_out *out)
{
    const struct muster_keyspace *k = r->session;
    for (uint32_t n = muster_keyspace_entry(k, MUSTER_SESSION_WAITS)->first; n;
         n = muster_keyspace_entry(k, n)->next) {
        memcpy(client, muster_keyspace_key(k, n).at, sizeof(*client));
        if (r->clients[*client].database != r->database ||
            r->clients[*client].durability.is_pending ||
            !try_again(r, *client, n, muster_keyspace_key(k, key), out))
            continue;
        muster_wait_end(r, *client);
        return true;
    }
    return false;
}

/* A client whose WAIT or WAITAOF has succeeded. */
static bool serve_durable(struct muster_redis *r, uint32_t *client, struct muster_redis_out *out)
{
    const struct muster_keyspace *k = r->session;
    r->awaits_durability = false;
    for (uint32_t n = muster_keyspace_entry(k, MUSTER_SESSION_WAITS)->first; n;
         n = muster_keyspace_entry(k, n)->next) {
        memcpy(client, muster_keyspace_key(k, n).at, sizeof(*client));
        const struct muster_durability_wait *x = &r->clients[*client].durability;
        r->awaits_durability |= x->is_pending;
        if (x->is_pending && muster_durability_is_met(r, x)) {
            muster_client_release(r, *client, NULL, &out->reply);
            return true;
        }
    }
    return false;
}

/* A client whose time is over. */
static bool serve_late(struct muster_redis *r, uint32_t *client, struct muster_redis_out *out)
{
    const struct muster_keyspace *k = r->session;
    if (r->now_ms < r->next_timeout)
        return false;
    r->next_timeout = UINT64_MAX;
    for (uint32_t n = muster_keyspace_entry(k, MUSTER_SESSION_WAITS)->first; n;
         n = muster_keyspace_entry(k, n)->next) {
        uint64_t until = muster_keyspace_entry(k, n)->expires;
        if (until > r->now_ms && until < r->next_timeout)
            r->next_timeout = until;
        if (!until || until > r->now_ms)
            continue;
        memcpy(client, muster_keyspace_key(k, n).at, sizeof(*client));
        muster_client_release(r, *client, NULL, &out->reply);
        r->next_timeout = 0; /* there may be more */
        return true;
    }
    return false;
}

bool muster_redis_serve(struct muster_redis *r, uint64_t now_ms, uint32_t *client,
                        struct muster_redis_out *out)
{
    struct muster_keyspace *k = r->session;
    r->now_ms = now_ms;
    for (uint32_t d = 0; (d = muster_keyspace_entry(k, MUSTER_SESSION_READY)->first);) {
        int64_t database;
        (void)muster_text_integer(muster_keyspace_key(k, d), &database);
        r->database = (uint32_t)database;
        for (uint32_t n = 0; (n = muster_keyspace_entry(k, d)->first);) {
            if (serve_key(r, n, client, out))
                return true;
            muster_keyspace_remove(k, n);
        }
        muster_keyspace_remove(k, d);
    }
    return (r->awaits_durability && serve_durable(r, client, out)) || serve_late(r, client, out);
}
