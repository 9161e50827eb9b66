/* SPDX-License-Identifier: Apache-2.0 */
/* INFO: the fields that clients and libraries read. */
#include "sim/redis/clients/session.h"
#include "sim/redis/identity.h"

void muster_redis_set_run_id(struct muster_redis *r, uint64_t run_id)
{
    r->run_id = run_id;
}

void muster_redis_reset_uptime(struct muster_redis *r, uint64_t now_ms)
{
    r->since_ms = now_ms;
    r->saved_ms = 0;
    r->commands = 0;
}

static void print_server(struct muster_call *c)
{
    const struct muster_redis *r = c->r;
    const uint64_t uptime_ms = r->now_ms > r->since_ms ? r->now_ms - r->since_ms : 0;
    muster_reply_print(c,
                       "redis_version:" MUSTER_REDIS_VERSION "\r\nredis_mode:standalone\r\n"
                       "os:Linux\r\narch_bits:64\r\nrun_id:%040llx\r\n"
                       "server_time_usec:%llu\r\nuptime_in_seconds:%llu\r\nhz:10\r\n",
                       (unsigned long long)r->run_id, (unsigned long long)r->now_ms * 1000,
                       (unsigned long long)uptime_ms / 1000);
}

static void print_clients(struct muster_call *c)
{
    struct muster_bytes most = muster_config(c->r, "maxclients");
    uint32_t connected = 0, waiting = 0;
    for (uint32_t i = 0; i < c->r->limits.clients; i++) {
        connected += c->r->clients[i].protocol != 0;
        waiting += c->r->clients[i].waits != 0;
    }
    muster_reply_print(c, "connected_clients:%u\r\nmaxclients:%.*s\r\nblocked_clients:%u\r\n",
                       (unsigned)connected, (int)most.size, (const char *)most.at,
                       (unsigned)waiting);
}

static void print_memory(struct muster_call *c)
{
    unsigned long long used = muster_keyspace_used(c->r->keys);
    struct muster_bytes most = muster_config(c->r, "maxmemory");
    struct muster_bytes policy = muster_config(c->r, "maxmemory-policy");
    muster_reply_print(c,
                       "used_memory:%llu\r\nused_memory_rss:%llu\r\nused_memory_peak:%llu\r\n"
                       "maxmemory:%.*s\r\nmaxmemory_policy:%.*s\r\nmem_fragmentation_ratio:1.00"
                       "\r\n",
                       used, used, used, (int)most.size, (const char *)most.at, (int)policy.size,
                       (const char *)policy.at);
}

static void print_persistence(struct muster_call *c)
{
    const struct muster_redis *r = c->r;
    muster_reply_print(c,
                       "loading:%d\r\nasync_loading:0\r\nrdb_changes_since_last_save:0\r\n"
                       "rdb_bgsave_in_progress:0\r\nrdb_last_save_time:%llu\r\n"
                       "rdb_last_bgsave_status:%s\r\naof_enabled:0\r\n",
                       r->mode == MUSTER_REDIS_LOADING, (unsigned long long)r->since_ms / 1000,
                       r->mode == MUSTER_REDIS_MISCONF ? "err" : "ok");
}

static void print_stats(struct muster_call *c)
{
    const struct muster_keyspace *k = c->r->session;
    muster_reply_print(c,
                       "total_connections_received:%llu\r\ntotal_commands_processed:%llu\r\n"
                       "expired_keys:0\r\nevicted_keys:0\r\npubsub_channels:%u\r\n"
                       "pubsub_patterns:%u\r\n",
                       (unsigned long long)c->r->connected, (unsigned long long)c->r->commands,
                       (unsigned)muster_keyspace_entry(k, MUSTER_SESSION_CHANNELS)->count,
                       (unsigned)muster_keyspace_entry(k, MUSTER_SESSION_PATTERNS)->count);
}

static void print_replication(struct muster_call *c)
{
    const struct muster_redis *r = c->r;
    if (muster_redis_is_replica(r))
        muster_reply_print(c,
                           "role:slave\r\nmaster_host:127.0.0.1\r\nmaster_port:6379\r\n"
                           "master_link_status:%s\r\nslave_read_only:1\r\nconnected_slaves:0\r\n",
                           r->mode == MUSTER_REDIS_MASTERDOWN ? "down" : "up");
    else
        muster_reply_print(c, "role:master\r\nconnected_slaves:%u\r\n",
                           (unsigned)muster_redis_durability(r, 0).connected);
}

static void print_cluster(struct muster_call *c)
{
    muster_reply_print(c, "cluster_enabled:0\r\n");
}

static void print_keyspace(struct muster_call *c)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t expires[MUSTER_REDIS_DATABASES] = {0};
    for (uint32_t n = 1; n <= muster_keyspace_last(k); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        if (muster_entry_is_key(e) && e->expires)
            expires[e->owner ? UINT32_MAX - e->owner : 0]++;
    }
    for (uint32_t d = 0; d < MUSTER_REDIS_DATABASES; d++) {
        uint32_t keys = muster_keyspace_keys(k, muster_database(d));
        if (keys)
            muster_reply_print(c, "db%u:keys=%u,expires=%u,avg_ttl=0\r\n", (unsigned)d,
                               (unsigned)keys, (unsigned)expires[d]);
    }
}

static bool is_wanted(const struct muster_call *c, const char *section)
{
    for (uint32_t i = 1; i < c->argc; i++)
        if (muster_text_is(c->argv[i], section) || muster_text_is(c->argv[i], "all") ||
            muster_text_is(c->argv[i], "everything") || muster_text_is(c->argv[i], "default"))
            return true;
    return c->argc == 1;
}

void muster_run_info(struct muster_call *c)
{
    static const struct {
        const char *name, *title;
        void (*print)(struct muster_call *c);
    } sections[] = {
        {"server", "Server", print_server},    {"clients", "Clients", print_clients},
        {"memory", "Memory", print_memory},    {"persistence", "Persistence", print_persistence},
        {"stats", "Stats", print_stats},       {"replication", "Replication", print_replication},
        {"cluster", "Cluster", print_cluster}, {"keyspace", "Keyspace", print_keyspace},
    };
    const char *gap = "";
    size_t mark = muster_reply_begin_text(c);
    for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
        if (!is_wanted(c, sections[i].name))
            continue;
        muster_reply_print(c, "%s# %s\r\n", gap, sections[i].title);
        sections[i].print(c);
        gap = "\r\n";
    }
    muster_reply_end_text(c, mark);
}
