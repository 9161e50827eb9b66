/* SPDX-License-Identifier: Apache-2.0 */
/* A server: making one, its modes, restarting it, forgetting a client. */
#include "sim/redis/call.h"
#include "sim/redis/clients/session.h"
#include "sim/redis/lua/lua_state.h"

#include <assert.h>
#include <string.h>

#define GROWN_STEPS 20000000

/* What limits leave open is what a simulated store has. */
static struct muster_redis_limits with_defaults(struct muster_redis_limits l)
{
    if (!l.arguments)
        l.arguments = MUSTER_REDIS_ARGUMENTS;
    if (!l.watches)
        l.watches = MUSTER_REDIS_WATCHES;
    if (!l.subscriptions)
        l.subscriptions = 2 * l.clients + 8;
    if (!l.queued)
        l.queued = MUSTER_REDIS_QUEUE;
    return l;
}

struct muster_redis *muster_redis_create(struct muster_arena *a,
                                         const struct muster_redis_limits *limits,
                                         struct muster_lua *lua)
{
    assert(limits->clients > 0);
    assert(limits->scripts > 0);
    struct muster_redis *r = muster_arena_take(a, sizeof(*r));
    if (!r)
        return NULL;
    r->limits = with_defaults(*limits);
    r->lua = lua;
    if (lua && limits->grows) {
        lua->memory.arena = a;
        lua->steps_most = GROWN_STEPS;
    }
    r->next_timeout = UINT64_MAX;
    r->clients = muster_arena_take(a, r->limits.clients * sizeof(r->clients[0]));
    r->watches = muster_arena_take(a, r->limits.watches * sizeof(r->watches[0]));
    r->scripts = muster_arena_take(a, r->limits.scripts * sizeof(r->scripts[0]));
    r->queue = muster_arena_take(a, r->limits.queued);
    r->session = muster_session_create(a, &r->limits);
    r->keys = muster_keyspace_create(a, limits);
    bool complete = r->clients && r->watches && r->scripts && r->queue && r->session && r->keys;
    r->sources = muster_arena_reserve(a, r->limits.arguments * sizeof(r->sources[0]));
    complete = complete && r->sources;
    for (uint32_t i = 0; i < MUSTER_REDIS_LEVELS; i++) {
        r->argv[i] = muster_arena_reserve(a, r->limits.arguments * sizeof(struct muster_bytes));
        complete = complete && r->argv[i];
    }
    return complete ? r : NULL;
}

void *muster_redis_enlarge(struct muster_redis *r, const void *table, size_t used, size_t size)
{
    if (!r->limits.grows)
        return NULL;
    void *larger = muster_arena_take(r->keys->arena, size);
    r->keys->exhausted |= !larger;
    return larger ? memcpy(larger, table, used) : NULL;
}

const char *muster_redis_limit_reached(const struct muster_redis *r)
{
    if (r->keys->exhausted || r->session->exhausted)
        return "has filled the memory of the simulation";
    if (r->lua && r->lua->memory.exhausted)
        return "runs a script that needs more than 32 MiB of memory, or more than is left";
    return r->limit_reached;
}

void muster_redis_omit_stream(struct muster_redis *r)
{
    r->has_no_stream = true;
}

struct muster_keyspace *muster_redis_keyspace(struct muster_redis *r)
{
    return r->keys;
}

void muster_redis_connect(struct muster_redis *r, uint32_t client, uint64_t now_ms,
                          const char *addresses)
{
    assert(client < r->limits.clients);
    r->clients[client] = (struct muster_redis_client){.id = ++r->connected,
                                                      .protocol = 2,
                                                      .since_ms = now_ms,
                                                      .last_ms = now_ms};
    (void)muster_keyspace_put(r->session, MUSTER_SESSION_ADDRESSES, muster_client_key(&client),
                              MUSTER_ENTRY_STRING, muster_text(addresses));
}

bool muster_redis_is_shut(const struct muster_redis *r)
{
    return r->shut;
}

bool muster_redis_ending(struct muster_redis *r)
{
    bool ending = r->ending;
    r->ending = false;
    return ending;
}

bool muster_redis_ends(const struct muster_redis *r, uint32_t client)
{
    return r->clients[client].ends;
}

uint8_t muster_redis_protocol(const struct muster_redis *r, uint32_t client)
{
    return r->clients[client].protocol;
}

void muster_redis_forget(struct muster_redis *r, uint32_t client)
{
    assert(client < r->limits.clients);
    muster_session_forget(r, client);
    muster_multi_forget(r, client);
    muster_watch_forget(r, client);
    r->clients[client] = (struct muster_redis_client){0};
}

void muster_redis_resync(struct muster_redis *r, const struct muster_keyspace *keys)
{
    assert(keys != r->keys);
    muster_touch_all(r, false);
    muster_keyspace_copy(r->keys, keys);
}

void muster_redis_restart(struct muster_redis *r, const struct muster_keyspace *image)
{
    muster_scripts_forget(r);
    memset(r->clients, 0, r->limits.clients * sizeof(r->clients[0]));
    muster_session_clear(r->session);
    r->applied_database = 0;
    r->watch_count = 0;
    r->queue_used = 0;
    if (image && image != r->keys)
        muster_keyspace_copy(r->keys, image);
    else if (!image)
        muster_keyspace_clear(r->keys);
}

void muster_redis_publish(struct muster_redis *r, struct muster_flat_writer *pushes,
                          struct muster_bytes channel, struct muster_bytes message)
{
    (void)muster_publish(r, pushes, channel, message);
}

bool muster_redis_has(const struct muster_redis *r, uint32_t database, struct muster_bytes key)
{
    return muster_keyspace_find(r->keys, muster_database(database), key);
}

struct muster_bytes muster_redis_setting(const struct muster_redis *r, const char *name)
{
    uint32_t n = muster_keyspace_find(r->session, MUSTER_SESSION_CONFIG, muster_text(name));
    return n ? muster_keyspace_value(r->session, n) : muster_text("");
}
