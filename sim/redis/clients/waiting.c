/* SPDX-License-Identifier: Apache-2.0 */
/* Clients that wait: for a key to have data, or for a time.
 *
 * A command that finds nothing is kept, in the order in which clients began to wait. waits_served.c
 * runs it again. */
#include "sim/redis/clients/session.h"

#include <assert.h>

/* --- beginning --- */

bool muster_argument_timeout(struct muster_call *c, uint32_t i, uint64_t *until)
{
    long double seconds;
    if (!muster_text_long_decimal(c->argv[i], &seconds))
        return muster_reply_error(c, "ERR timeout is not a float or out of range");
    if (seconds < 0 ||
        seconds * 1000 > 9.2e18L) { /* Redis takes what is too much for less than 0 */
        return muster_reply_error(c, "ERR timeout is negative");
    }
    uint64_t ms = (uint64_t)(seconds * 1000);
    ms += (long double)ms < seconds * 1000; /* a part of one counts as one */
    *until = ms ? c->r->now_ms + ms : 0;
    return true;
}

void muster_wait(struct muster_call *c, uint64_t until)
{
    struct muster_redis *r = c->r;
    struct muster_keyspace *k = r->session;
    if (c->only)
        return; /* it waits already, and goes on */
    if (!c->may_wait) {
        muster_reply_no_array(c);
        return;
    }
    /* Keys that were left over when the last blocked client was served are no news to this one. */
    while (!muster_redis_has_waiting(r) && muster_keyspace_entry(k, MUSTER_SESSION_READY)->first)
        muster_keyspace_remove(k, muster_keyspace_entry(k, MUSTER_SESSION_READY)->first);
    /* There is room behind the commands of open MULTIs. */
    struct muster_flat_writer w =
        muster_flat_writer_in(r->queue + r->queue_used, r->limits.queued - r->queue_used);
    muster_flat_array(&w, c->argc);
    for (uint32_t i = 0; i < c->argc; i++)
        muster_flat_bytes(&w, MUSTER_FLAT_BULK, c->argv[i].at, c->argv[i].size);
    uint32_t n = w.full
                     ? 0
                     : muster_keyspace_put(k, MUSTER_SESSION_WAITS, muster_client_key(&c->client),
                                           MUSTER_ENTRY_STRING, muster_flat_written(&w));
    if (muster_error_if(c, !n, MUSTER_OOM))
        return;
    muster_keyspace_entry(k, n)->expires = until;
    r->clients[c->client].waits = true;
    if (until && until < r->next_timeout)
        r->next_timeout = until;
}

bool muster_redis_waits(const struct muster_redis *r, uint32_t client)
{
    return r->clients[client].waits;
}

/* --- keys that have got data, and the end of a wait --- */

void muster_ready(struct muster_redis *r, struct muster_bytes key)
{
    struct muster_keyspace *k = r->session;
    char room[24];
    if (muster_keyspace_entry(k, MUSTER_SESSION_WAITS)->count == 0)
        return;
    /* One set of keys for each database, by its number. */
    struct muster_bytes database = muster_integer_text(r->database, room);
    uint32_t n = muster_keyspace_find(k, MUSTER_SESSION_READY, database);
    if (!n)
        n = muster_keyspace_put(k, MUSTER_SESSION_READY, database, MUSTER_ENTRY_SET,
                                MUSTER_NOTHING);
    if (n && !muster_keyspace_find(k, n, key))
        (void)muster_keyspace_put(k, n, key, MUSTER_ENTRY_STRING, MUSTER_NOTHING);
}

void muster_wait_end(struct muster_redis *r, uint32_t client)
{
    uint32_t n = muster_keyspace_find(r->session, MUSTER_SESSION_WAITS, muster_client_key(&client));
    if (n)
        muster_keyspace_remove(r->session, n);
    r->clients[client].waits = false;
    r->clients[client].durability = (struct muster_durability_wait){0};
}

struct muster_bytes muster_wait_keep(const struct muster_redis *r, size_t at, struct muster_bytes b)
{
    uint8_t *to = r->queue + r->queue_used + at;
    assert(at + b.size <= r->limits.queued - r->queue_used);
    if (b.size)
        memcpy(to, b.at, b.size);
    return (struct muster_bytes){to, b.size};
}

void muster_ready_all(struct muster_redis *r, bool one_database)
{
    const struct muster_keyspace *k = r->session;
    const uint32_t database = r->database;
    for (uint32_t n = muster_keyspace_entry(k, MUSTER_SESSION_WAITS)->first; n;
         n = muster_keyspace_entry(k, n)->next) {
        struct muster_flat_value word;
        uint32_t client;
        memcpy(&client, muster_keyspace_key(k, n).at, sizeof(client));
        if (one_database && r->clients[client].database != database)
            continue;
        r->database = r->clients[client].database;
        struct muster_flat_reader left =
            muster_flat_reader_of(muster_wait_keep(r, 0, muster_keyspace_value(k, n)));
        while (muster_flat_next(&left, &word) == 0) /* of its words some are keys that are there */
            if (word.type == MUSTER_FLAT_BULK &&
                muster_keyspace_find(r->keys, r->database, word.bytes))
                muster_ready(r, word.bytes);
    }
    r->database = database;
}

void muster_client_release(struct muster_redis *r, uint32_t client, const char *error,
                           struct muster_flat_writer *reply)
{
    struct muster_call c = {.r = r, .protocol = r->clients[client].protocol, .reply = reply};
    const struct muster_durability_wait durability = r->clients[client].durability;
    assert(r->clients[client].waits);
    muster_wait_end(r, client);
    if (error)
        muster_reply_error(&c, error);
    else if (durability.is_pending)
        muster_durability_reply(r, &durability, reply);
    else
        muster_reply_no_array(&c);
}

bool muster_redis_has_waiting(const struct muster_redis *r)
{
    return muster_keyspace_entry(r->session, MUSTER_SESSION_WAITS)->count > 0;
}
