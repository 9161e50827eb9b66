/* SPDX-License-Identifier: Apache-2.0 */
/* Real servers of Redis: a process for each instance. Replicas follow through a relay, which gives
 * them their lag. Commands to a server block the run; it answers within a millisecond. */
#include "sim/hosts/real/stores.h"

#include "sim/hosts/command/guard.h"
#include "sim/hosts/real/relay.h"
#include "sim/redis/server/resp.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#define ANSWER_WAIT_MS 10000
#define START_WAIT     (30 * MUSTER_SECOND) /* real time */
#define START_POLL_MS  5
#define REPLY_ROOM     4096
#define WORDS_MAX      4
#define FLAT_GROWTH    4 /* a flat reply is at most so many times as long as in RESP */

struct instance {
    struct child child;
    const char *folder, *dump; /* the file that SAVE writes, and that a start reads */
    uint16_t port, master_port;
    int admin; /* our own connection to it; -1: none */
    enum muster_redis_mode mode;
    uint32_t master; /* the instance that it follows; MUSTER_ANY: none */
};

/* A master and its replicas, which are the instances from `first` on. */
struct group {
    struct servers *servers;
    uint32_t first;
    struct store_group faults;
    const char *aside; /* where a `dump` is kept */
};

struct servers {
    struct real_run *run;
    char program[PATH_MAX];
    uint32_t count;
    struct instance at[STORES_MAX];
    struct group group[MUSTER_MASTERS_MAX];
    struct muster_buffer bytes, reply;
};

/* ---- commands ---- */

static bool send_command(struct servers *x, int fd, const struct muster_bytes *argv, uint32_t count)
{
    char head[32];
    x->bytes.used = 0;
    muster_buffer_append(&x->bytes, head, (size_t)snprintf(head, sizeof head, "*%u\r\n", count));
    for (uint32_t i = 0; i < count; i++) {
        const size_t size = argv[i].size;
        muster_buffer_append(&x->bytes, head,
                             (size_t)snprintf(head, sizeof head, "$%zu\r\n", size));
        muster_buffer_append(&x->bytes, argv[i].at, size);
        muster_buffer_append(&x->bytes, "\r\n", 2);
    }
    return send(fd, x->bytes.at, x->bytes.used, MSG_NOSIGNAL) == (ssize_t)x->bytes.used;
}

/* False if no reply comes. */
static bool receive_reply(struct servers *x, int fd, struct muster_bytes *ret_reply)
{
    struct pollfd readable = {fd, POLLIN, 0};
    x->bytes.used = 0;
    for (;;) {
        size_t taken;
        const int ready = poll(&readable, 1, ANSWER_WAIT_MS);
        if (ready < 0 && errno == EINTR)
            continue;
        muster_buffer_reserve(&x->bytes, REPLY_ROOM);
        const ssize_t size = ready == 1 ? read(fd, x->bytes.at + x->bytes.used, REPLY_ROOM) : 0;
        if (size <= 0)
            return false;
        x->bytes.used += (size_t)size;
        muster_buffer_reserve(&x->reply, FLAT_GROWTH * x->bytes.used);
        struct muster_flat_writer flat = muster_flat_writer_in(x->reply.at, x->reply.size);
        const int error =
            muster_resp_read_reply_keeping((struct muster_bytes){x->bytes.at, x->bytes.used},
                                           SIZE_MAX, &flat, &taken);
        *ret_reply = muster_flat_written(&flat);
        if (error != MUSTER_E_NOTFOUND)
            return error == 0;
    }
}

static void hang_up(struct instance *i)
{
    if (i->admin >= 0)
        close(i->admin);
    i->admin = -1;
}

static struct muster_bytes execute(struct servers *x, uint32_t instance,
                                   const struct muster_bytes *argv, uint32_t argc)
{
    struct instance *i = &x->at[instance];
    struct muster_bytes reply;
    if (i->admin < 0 && i->child.pid)
        i->admin = port_connect(i->port);
    if (i->admin >= 0 && send_command(x, i->admin, argv, argc) &&
        receive_reply(x, i->admin, &reply))
        return reply;
    hang_up(i);
    return (struct muster_bytes){0};
}

static struct muster_bytes ask(void *self, uint32_t instance, const char *const *words)
{
    struct muster_bytes argv[WORDS_MAX];
    uint32_t argc = 0;
    for (; words[argc]; argc++) {
        assert(argc < WORDS_MAX);
        argv[argc] = (struct muster_bytes){(const uint8_t *)words[argc], strlen(words[argc])};
    }
    return execute(self, instance, argv, argc);
}

static bool is_accepted(struct muster_bytes reply)
{
    return reply.size > 0 && reply.at[0] != MUSTER_FLAT_ERROR;
}

/* A command that must succeed, or the run is not the scenario's. */
static void order(struct servers *x, uint32_t instance, const char *const *words)
{
    const struct muster_bytes reply = ask(x, instance, words);
    if (reply.size == 0)
        run_give_up(x->run, "redis-server does not answer %s", words[0]);
    else if (!is_accepted(reply))
        run_give_up(x->run, "redis-server refuses %s: %.*s", words[0],
                    (int)(reply.size - MUSTER_FLAT_HEAD), reply.at + MUSTER_FLAT_HEAD);
}

/* ---- processes ---- */

static void wait_until_ready(struct servers *x, uint32_t instance)
{
    struct child *c = &x->at[instance].child;
    const muster_time deadline = boot_time() + START_WAIT;
    while (!is_accepted(ask(x, instance, WORDS("PING")))) {
        const bool has_ended = child_has_ended(c);
        (void)child_read(c, NULL, NULL);
        if (has_ended || boot_time() > deadline) {
            run_give_up(x->run, "redis-server does not start: %s", c->last);
            return;
        }
        (void)poll(NULL, 0, START_POLL_MS);
    }
}

/* from_dump: else it begins with what its persistence has kept. */
static void start_server(struct servers *x, uint32_t instance, bool from_dump)
{
    struct instance *i = &x->at[instance];
    const enum muster_persistence persistence = x->run->scenario->store.persistence;
    const bool persists = persistence != MUSTER_PERSIST_NONE;
    const struct child_options options = {
        .program = x->program,
        .words =
            WORDS("redis-server", "--bind", "127.0.0.1", "--port", run_text(x->run, "%u", i->port),
                  "--save", "", "--appendonly", persists && !from_dump ? "yes" : "no",
                  "--appendfsync", persistence == MUSTER_PERSIST_ALWAYS ? "always" : "everysec",
                  "--repl-diskless-sync", "no", "--repl-timeout", "86400", "--loglevel", "warning"),
        .folder = i->folder};
    if (!from_dump)
        (void)unlink(i->dump); /* replication has left it there */
    i->mode = MUSTER_REDIS_MASTER;
    i->master = MUSTER_ANY;
    const int error = child_start(&i->child, &x->run->loop, &x->run->memory, &options);
    if (error)
        run_give_up(x->run, "cannot start '%s': %s", x->program, strerror(-error));
    else
        wait_until_ready(x, instance);
    if (persists && from_dump)
        order(x, instance, WORDS("CONFIG", "SET", "appendonly", "yes"));
}

static void kill_server(struct instance *i)
{
    hang_up(i);
    (void)child_kill(&i->child);
}

/* ---- roles and errors ---- */

static bool is_replica(enum muster_redis_mode mode)
{
    return mode == MUSTER_REDIS_REPLICA || mode == MUSTER_REDIS_MASTERDOWN;
}

bool redis_server_can_answer(enum muster_redis_mode mode)
{
    return is_replica(mode) || mode == MUSTER_REDIS_OOM || mode == MUSTER_REDIS_NOREPLICAS;
}

/* A master that is to answer READONLY becomes a replica whose relay leads nowhere. */
static void change_role(struct servers *x, uint32_t instance, enum muster_redis_mode mode,
                        uint32_t master)
{
    struct instance *i = &x->at[instance];
    order(x, instance,
          WORDS("CONFIG", "SET", "replica-serve-stale-data",
                mode == MUSTER_REDIS_MASTERDOWN ? "no" : "yes"));
    order(x, instance, WORDS("CONFIG", "SET", "maxmemory", mode == MUSTER_REDIS_OOM ? "1" : "0"));
    order(x, instance,
          WORDS("CONFIG", "SET", "min-replicas-to-write",
                mode == MUSTER_REDIS_NOREPLICAS ? "99" : "0"));
    order(x, instance, WORDS("REPLICAOF", "NO", "ONE"));
    if (is_replica(mode))
        order(x, instance, WORDS("REPLICAOF", "127.0.0.1", run_text(x->run, "%u", i->master_port)));
    i->mode = mode;
    i->master = master;
}

static void follow(void *self)
{
    struct servers *x = self;
    char how[CHILD_END_ROOM];
    for (uint32_t n = 0; n < x->count && !muster_outside_has_failed(x->run->world); n++) {
        struct instance *i = &x->at[n];
        const struct group *g = &x->group[x->run->scenario->store.masters > 1 ? n : 0];
        const uint32_t index = n - g->first;
        const bool up = store_is_up(&g->faults, index);
        const enum muster_redis_mode mode = store_mode(&g->faults, index, STORE_ANY_CLIENT);
        const uint32_t master = store_follows(&g->faults, index) ? g->faults.primary : MUSTER_ANY;
        (void)child_read(&i->child, NULL, NULL);
        if (i->child.pid && !i->child.output) {
            run_give_up(x->run, "redis-server %s: %s", child_end(child_kill(&i->child), how),
                        i->child.last);
            return;
        }
        if (up && !i->child.pid)
            start_server(x, n, false);
        if (up && (mode != i->mode || master != i->master))
            change_role(x, n, mode, master);
    }
}

/* ---- the backend for faults; the relays move and reset connections ---- */

static void refresh(void *self)
{
    const struct group *g = self;
    follow(g->servers);
}

static struct muster_bytes command(void *self, const struct muster_bytes *argv, uint32_t argc)
{
    const struct group *g = self;
    return execute(g->servers, g->first + g->faults.primary, argv, argc);
}

static bool has_scripts(void *self)
{
    static const char none[] = "number_of_cached_scripts:0";
    const struct group *g = self;
    const struct muster_bytes info =
        ask(g->servers, g->first + g->faults.primary, WORDS("INFO", "memory"));
    return info.size > 0 && !memmem(info.at, info.size, none, sizeof none - 1);
}

static void stop(void *self, uint32_t instance)
{
    const struct group *g = self;
    kill_server(&g->servers->at[g->first + instance]);
}

static void start(void *self, uint32_t instance, bool from_dump)
{
    const struct group *g = self;
    struct servers *x = g->servers;
    const struct instance *i = &x->at[g->first + instance];
    if (from_dump) {
        remove_folder(i->folder);
        run_make_folder(x->run, i->folder);
        if (link(g->aside, i->dump) != 0 && errno != ENOENT) /* without a dump it begins empty */
            run_give_up(x->run, "cannot restore '%s': %s", g->aside, strerror(errno));
    }
    start_server(x, g->first + instance, from_dump);
}

static void dump(void *self)
{
    const struct group *g = self;
    struct servers *x = g->servers;
    const uint32_t instance = g->first + g->faults.primary;
    const struct instance *i = &x->at[instance];
    if (!i->child.pid)
        return;
    /* SAVE is refused while a snapshot for a replica is being written. */
    const muster_time deadline = boot_time() + START_WAIT;
    while (!is_accepted(ask(x, instance, WORDS("SAVE"))) && boot_time() < deadline)
        (void)poll(NULL, 0, START_POLL_MS);
    if (rename(i->dump, g->aside) != 0)
        run_give_up(x->run, "cannot keep '%s': %s", i->dump, strerror(errno));
}

static struct store_target target_of(void *self, uint32_t master)
{
    static const struct store_backend real = {
        .refresh = refresh,
        .command = command,
        .has_scripts = has_scripts,
        .stop = stop,
        .start = start,
        .dump = dump,
    };
    struct servers *x = self;
    return (struct store_target){&x->group[master].faults, &real, &x->group[master]};
}

/* ---- the table ---- */

/* Debian's redis-tools has the server under the name redis-check-rdb, and starts no service. */
static void *open_servers(struct real_run *run)
{
    struct servers *x = muster_memory_take(&run->memory, sizeof *x);
    x->run = run;
    x->count = run->scenario->store.masters + run->scenario->store.replicas;
    for (uint32_t m = 0; m < run->scenario->store.masters; m++) {
        const uint32_t layers = store_layers_needed(run->scenario) + 1;
        x->group[m] =
            (struct group){.servers = x,
                           .first = m,
                           .faults = {.instances = 1 + run->scenario->store.replicas,
                                      .capacity = layers,
                                      .layer =
                                          muster_memory_take(&run->memory,
                                                             layers * sizeof(struct store_layer))},
                           .aside = run_text(run, "%s/aside-%u.rdb", run->folder, m)};
    }
    if (!find_in_path("redis-server", x->program) && !find_in_path("redis-check-rdb", x->program))
        run_give_up(run, "there is no redis-server in PATH; Debian's package redis-tools will do");
    for (uint32_t n = 0; n < x->count; n++) {
        struct instance *i = &x->at[n];
        i->folder = run_text(run, "%s/redis-%u", run->folder, n);
        i->dump = run_text(run, "%s/dump.rdb", i->folder);
        i->admin = -1;
        i->port = run_reserve_port(run);
        i->master_port = relay_for_replica(run, n);
        run_make_folder(run, i->folder);
    }
    return x;
}

static uint16_t port_of(void *self, uint32_t instance)
{
    const struct servers *x = self;
    return x->at[instance].port;
}

const struct store_kind redis_servers = {
    .open = open_servers,
    .port = port_of,
    .ask = ask,
    .target = target_of,
    .follow = follow,
};
