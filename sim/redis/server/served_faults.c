/* SPDX-License-Identifier: Apache-2.0 */
/* The served store's backend for Redis faults (sim/redis/fault_model.h). One server stands for
 * whichever instance is the primary, and one copy of the keys for all replicas. */
#include "sim/redis/server/server.h"

#include "sim/redis/identity.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* Apply a function to all connections but the one that has injected the fault. */
static void each_client(struct server *s, void (*apply)(struct client *c))
{
    for (uint32_t i = 0; i < MUSTER_CLIENTS_MAX; i++)
        if (s->client[i] && s->client[i] != s->faults.by)
            apply(s->client[i]);
}

static void refresh(void *self)
{
    struct server *s = self;
    struct muster_faults *f = &s->faults;
    const struct store_group *g = &f->group;
    const struct store_layer *slow =
        store_layer_find(g, MUSTER_STORE_SLOW, g->primary, STORE_ANY_CLIENT);
    const bool down = !store_is_up(g, g->primary);
    muster_redis_set_mode(s->store.redis, store_mode(g, g->primary, STORE_ANY_CLIENT));
    f->slow_ms = slow ? slow->latency / MUSTER_MILLISECOND : 0;
    if (down && !f->down)
        server_listen_no_more(s);
    if (!down && f->down)
        server_listen_again(s);
    f->down = down;
}

static struct muster_bytes command(void *self, const struct muster_bytes *argv, uint32_t argc)
{
    struct server *s = self;
    size_t size = argc * sizeof *argv;
    for (uint32_t i = 0; i < argc; i++)
        size += argv[i].size;
    struct muster_bytes *copy = muster_memory_need(size); /* argv may point into the last reply */
    uint8_t *at = (uint8_t *)(copy + argc);
    for (uint32_t i = 0; i < argc; at += argv[i++].size)
        copy[i] = (struct muster_bytes){memcpy(at, argv[i].at, argv[i].size), argv[i].size};
    muster_served_execute(&s->store, MUSTER_SERVED_OPERATOR, copy, argc);
    free(copy);
    server_deliver(s);
    return muster_flat_written(&s->store.out.reply);
}

static bool has_scripts(void *self)
{
    const struct server *s = self;
    return muster_redis_has_scripts(s->store.redis);
}

static void close_connections(struct server *s)
{
    each_client(s, client_close);
    if (s->faults.by)
        s->faults.by->is_behind = false;
}

static void stop(void *self, uint32_t instance)
{
    struct server *s = self;
    if (instance != s->faults.group.primary)
        return;
    refresh(s); /* first, so that no client can reconnect */
    close_connections(s);
    muster_served_cut_copies(&s->store);
}

static void start(void *self, uint32_t instance, bool from_dump)
{
    struct server *s = self;
    const bool is_empty = from_dump ? !s->store.copy[MUSTER_COPY_ASIDE].exists : s->faults.forgets;
    const enum muster_served_copy copy = from_dump ? MUSTER_COPY_ASIDE : MUSTER_COPY_ON_DISK;
    if (instance != s->faults.group.primary)
        return;
    muster_served_replace(&s->store, is_empty ? MUSTER_COPY_NONE : copy);
    muster_redis_reset_uptime(s->store.redis, muster_served_now(&s->store));
}

static void dump(void *self)
{
    struct server *s = self;
    if (muster_served_copy(&s->store, MUSTER_COPY_ASIDE, MUSTER_STAYS, 0))
        muster_memory_short();
}

static void promote(void *self, uint32_t, bool is_demoted)
{
    struct server *s = self;
    struct muster_follower *replica = &s->store.copy[MUSTER_COPY_OF_REPLICA];
    if (is_demoted)
        each_client(s, client_demote);
    else
        close_connections(s);
    muster_served_replace(&s->store, MUSTER_COPY_OF_REPLICA);
    if (replica->pace == MUSTER_STAYS)
        replica->exists = false; /* the next replica follows */
}

static void close_if_behind(struct client *c)
{
    if (c->is_behind)
        client_close(c);
}

static void rejoin(void *self)
{
    each_client(self, close_if_behind);
}

static void reset(void *self, const struct store_layer *)
{
    each_client(self, client_reset);
}

struct store_target server_target(struct server *s)
{
    static const struct store_backend served = {
        .refresh = refresh,
        .command = command,
        .has_scripts = has_scripts,
        .stop = stop,
        .start = start,
        .dump = dump,
        .promote = promote,
        .rejoin = rejoin,
        .reset = reset,
    };
    return (struct store_target){&s->faults.group, &served, s};
}

/* A copy that does not exist is up to date: a fault would keep the keys as they are. */
static struct muster_durability durability(void *self, const struct muster_redis *r,
                                           uint64_t offset)
{
    struct server *s = self;
    const struct store_group *g = &s->faults.group;
    struct muster_follower *replica = &s->store.copy[MUSTER_COPY_OF_REPLICA];
    struct muster_follower *disk = &s->store.copy[MUSTER_COPY_ON_DISK];
    const uint64_t now = muster_served_now(&s->store);
    const struct muster_copy_progress current = {.received = muster_redis_offset(r)};
    const struct muster_copy_progress *remote =
        replica->exists ? muster_follower_progress(replica, now) : &current;
    const struct muster_copy_progress *local =
        disk->exists ? muster_follower_progress(disk, now) : &current;
    struct muster_durability d = {.has_aof = !s->faults.forgets};
    for (uint32_t i = 0; i < g->instances && d.connected < s->faults.replicas; i++)
        d.connected += store_follows(g, i) && store_is_up(g, i);
    d.acknowledged = remote->received >= offset ? d.connected : 0;
    d.is_synced = d.has_aof && local->received >= offset;
    if (d.is_synced && (!disk->exists || muster_copy_synced(remote, now) >= offset))
        d.synced = d.acknowledged;
    return d;
}

void server_open_faults(struct server *s, const struct muster_scenario *x)
{
    struct muster_faults *f = &s->faults;
    struct store_group *g = &f->group;
    f->entries = x ? x->entry_count : 0;
    f->forgets = x && x->store.persistence == MUSTER_PERSIST_NONE;
    f->replicas = x ? x->store.replicas : 1;
    muster_redis_set_durability(s->store.redis, (struct muster_durability_source){durability, s});
    f->until = muster_memory_take(&f->memory,
                                  server_order_id(s, MUSTER_STORE_FAULT_COUNT) * sizeof *f->until);
    g->instances = 1 + (x && x->store.replicas > 0 ? x->store.replicas : MUSTER_REPLICAS_MAX);
    g->capacity = (f->entries + MUSTER_STORE_FAULT_COUNT) * g->instances;
    g->layer = muster_memory_take(&f->memory, g->capacity * sizeof *g->layer);
}

void server_strike(struct server *s, const struct store_fault *f, uint64_t at)
{
    const struct store_target t = server_target(s);
    const muster_dur lasts = f->layer.lasts;
    s->faults.until[f->layer.id] = lasts ? at + lasts / MUSTER_MILLISECOND : 0;
    (void)store_fault_begin(&t, f);
}

void server_end_fault(struct server *s, uint32_t id)
{
    const struct store_target t = server_target(s);
    s->faults.until[id] = 0;
    store_fault_end(&t, id);
}

void server_end_faults(struct server *s, uint64_t at)
{
    for (uint32_t id = 1; id < server_order_id(s, MUSTER_STORE_FAULT_COUNT); id++)
        if (s->faults.until[id] && at >= s->faults.until[id])
            server_end_fault(s, id);
}

bool server_after_command(struct server *s, struct muster_bytes name)
{
    struct store_group *g = &s->faults.group;
    char *wanted = s->faults.loses_command;
    if (muster_redis_get_mode(s->store.redis) != store_mode(g, g->primary, STORE_ANY_CLIENT)) {
        store_script_killed(g, g->primary, STORE_ANY_CLIENT);
        refresh(s);
    }
    if (*wanted &&
        (name.size != strlen(wanted) || strncasecmp((const char *)name.at, wanted, name.size) != 0))
        return false;
    *wanted = 0;
    return store_lose_reply(g, STORE_ANY_CLIENT) != 0;
}
