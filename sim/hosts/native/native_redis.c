/* SPDX-License-Identifier: Apache-2.0 */
/* Serves the world's own Redis instances over virtual TCP, so that programs meet the same
 * replication, persistence and faults as models do. A master and its replicas share one address. */
#include "sim/hosts/native/nodes/native_lifecycle.h"

#include "sim/hosts/command/redis_commands.h"
#include "sim/redis/identity.h"
#include "sim/redis/server/key_events.h"
#include "sim/world/limit_reached.h"
#include "sim/world/machines/store_effects.h"

#include <stdlib.h>

#define TICK          (100 * MUSTER_MILLISECOND) /* of expiry and timeouts, as in Redis */
#define SWEEP_ENTRIES 10000
#define OUTPUT_ROOM   ((size_t)16 << 20) /* each for a command's reply, changes and messages */

struct client {
    struct native_redis *server;
    struct native_node *node;
    struct muster_supervisor_connection *connection; /* null: closed; its slot can be reused */
    struct muster_redis *redis;
    uint32_t instance, number;
    bool subscribes, is_silent, has_hung_up;
    struct muster_resp_reader reader;
    struct muster_buffer input;
    struct muster_buffer arrivals; /* struct arrival, for the end of `input` that is delayed */
    size_t delayed;                /* their bytes */
    uint64_t message, cause;       /* of the command that awaits its reply */
};

/* Bytes that a slow Redis does not read before a certain time. */
struct arrival {
    muster_time due;
    size_t size;
};

struct listener {
    struct native_redis *server;
    uint32_t master;
    bool is_open;
};

struct native_redis {
    struct native_run *run;
    struct muster_world *w;
    struct listener listener[MUSTER_MASTERS_MAX];
    struct client *client[NATIVE_CLIENTS];
    uint32_t slots;                           /* of those, how many have ever been used */
    uint32_t connections[MUSTER_MEMBERS_MAX]; /* by node */
    /* The number of a client that never sends anything: an instance that has forgotten it has
     * restarted. The numbers of real clients follow. */
    uint32_t witness;
    struct muster_random random;
    uint8_t *room;
    struct muster_redis_out out;
    struct muster_buffer wire, shown;
    muster_time next_tick;
    uint64_t messages, key_values[MUSTER_SERVICE_CONFIGS_MAX];
};

static struct client *open_client(const struct native_redis *s, uint32_t slot)
{
    return slot < s->slots && s->client[slot] && s->client[slot]->connection ? s->client[slot]
                                                                             : NULL;
}

static void disconnect(struct client *c, bool reset)
{
    if (!c->connection)
        return;
    muster_supervisor_disconnect(c->connection, reset);
    c->connection = NULL;
    c->server->connections[c->node->index]--;
    muster_redis_forget(c->redis, c->number);
}

static void free_client(struct client **c)
{
    muster_resp_close(&(*c)->reader);
    free((*c)->input.at);
    free((*c)->arrivals.at);
    free(*c);
    *c = NULL;
}

static void send_last_error(struct client *c, const char *error)
{
    char line[160];
    (void)snprintf(line, sizeof line, "-%s\r\n", error);
    muster_supervisor_send(c->connection, line, strlen(line));
    disconnect(c, false);
}

/* ---- output ---- */

static void send_value(struct client *c, struct muster_bytes flat, struct muster_record r)
{
    struct muster_buffer *wire = &c->server->wire;
    size_t size;
    if (!c->connection || c->is_silent || flat.size == 0)
        return;
    wire->used = 0;
    muster_resp_write(wire, flat, muster_redis_protocol(c->redis, c->number));
    muster_supervisor_send(c->connection, wire->at, wire->used);
    /* To the world, an input would be the first step of a node that is waking up. */
    if (c->node->now.phase == NODE_IS_DOWN ||
        c->node->run->leaders.node[c->node->index].is_waking ||
        traffic_reply(c->server->w->scenario, (struct muster_bytes){wire->at, wire->used},
                      &c->server->shown, &r.data, &size) != 0)
        return;
    (void)native_record(c->node, r);
}

static void send_reply(struct client *c)
{
    struct muster_world *w = c->server->w;
    const struct muster_bytes reply = muster_flat_written(&c->server->out.reply);
    if (reply.size > 0 &&
        muster_outside_loses_reply(w, c->node->index, store_master_of(w, c->instance))) {
        disconnect(c, true);
        (void)native_record(c->node,
                            (struct muster_record){.kind = MUSTER_EVENT_RESET,
                                                   .arg = {endpoint_of_store(w, c->instance)}});
    }
    send_value(c, reply,
               (struct muster_record){.kind = MUSTER_IN_REPLY,
                                      .message = c->message,
                                      .cause = c->cause,
                                      .in_reply.endpoint = MUSTER_ENDPOINT_STORE});
}

static struct muster_redis_out *clear_output(struct native_redis *s)
{
    s->out.reply = muster_flat_writer_in(s->room, OUTPUT_ROOM);
    s->out.stream = muster_flat_writer_in(s->room + OUTPUT_ROOM, OUTPUT_ROOM);
    s->out.pushes = muster_flat_writer_in(s->room + 2 * OUTPUT_ROOM, OUTPUT_ROOM);
    return &s->out;
}

/* Pass the changes in s->out on to replicas, and its messages to subscribers. */
static void propagate(struct native_redis *s, uint32_t instance, uint64_t cause)
{
    struct muster_redis *redis = s->w->store.at[instance].redis;
    const struct muster_bytes stream = muster_flat_written(&s->out.stream);
    muster_key_events(redis, stream, &s->out.pushes);
    const char *limit = s->out.stream.full || s->out.pushes.full
                            ? "changes or publishes more than 16 MiB in one command"
                            : muster_redis_limit_reached(redis);
    if (limit) {
        muster_limit_reached(s->w, "the simulated Redis %s; run a redis-server as a group", limit);
        return;
    }
    store_record_expired(s->w, instance, stream);
    if (stream.size > 0 && !s->w->store.at[instance].detached)
        store_stream(s->w, instance, stream, cause);
    struct muster_flat_reader r = muster_flat_reader_of(muster_flat_written(&s->out.pushes));
    for (struct muster_flat_value to; muster_flat_next(&r, &to) == 0;) {
        struct muster_bytes message = r.left;
        r.left = muster_resp_behind(message);
        message.size -= r.left.size;
        struct client *c = open_client(s, (uint32_t)to.integer - s->witness - 1);
        if (c)
            send_value(c, message, (struct muster_record){.kind = MUSTER_IN_PUSH, .cause = cause});
    }
}

/* Answer blocked clients whose data has come or whose time is over. */
static void serve_blocked(struct native_redis *s, uint32_t instance)
{
    struct muster_redis *redis = s->w->store.at[instance].redis;
    uint32_t number;
    while (muster_redis_has_waiting(redis) &&
           muster_redis_serve(redis, store_wall_ms(s->w, instance), &number, clear_output(s))) {
        struct client *c = s->client[number - s->witness - 1];
        propagate(s, instance, c->cause);
        send_reply(c);
        native_wake_at(s->run, 0); /* it may have sent more */
    }
}

/* ---- commands ---- */

static void record_command(struct client *c, struct muster_bytes command)
{
    struct native_node *n = c->node;
    const uint32_t master = store_master_of(c->server->w, c->instance);
    c->message = ++c->server->messages;
    if (!n->config->leads.url && !n->now.stall.trap)
        leader_set_awake(&n->run->leaders, n->index);
    c->cause =
        native_record(n, (struct muster_record){.kind = MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST,
                                                .message = c->message,
                                                .out_request = {MUSTER_ENDPOINT_STORE, 0, master},
                                                .data = command});
    c->cause = native_record(n, (struct muster_record){.kind = MUSTER_EVENT_EXECUTED,
                                                       .message = c->message,
                                                       .cause = c->cause,
                                                       .arg = {c->instance, n->index}});
}

static void execute(struct client *c)
{
    struct native_redis *s = c->server;
    struct store_group *g = store_group_of(s->w, c->instance);
    const uint32_t index = store_index_of(s->w, c->instance), p = c->node->index;
    const enum muster_redis_mode mode = store_mode(g, index, p);
    record_command(c, traffic_command(s->w->scenario, c->reader.argv, c->reader.count, &s->shown));
    c->subscribes |= traffic_is_subscription(c->reader.argv[0]);
    muster_redis_set_mode(c->redis, mode);
    muster_redis_execute_argv(c->redis, store_wall_ms(s->w, c->instance), c->number, c->reader.argv,
                              c->reader.count, clear_output(s));
    if (muster_redis_get_mode(c->redis) != mode)
        store_script_killed(g, index, p);
    muster_redis_set_mode(c->redis, store_mode(g, index, STORE_ANY_CLIENT));
    if (s->out.reply.used > 0 && s->out.reply.at[0] == MUSTER_FLAT_ERROR)
        muster_outside_refused(s->w, p, c->instance);
    native_missing_see_reply(c->node, c->reader.argv[0], muster_flat_written(&s->out.reply));
    propagate(s, c->instance, c->cause);
    send_reply(c);
    native_key_update(s->run, c->node, s->key_values);
    if (muster_redis_is_shut(c->redis))
        native_fail_with(c->node, EVIDENCE(INVALID_OUTPUT, .quote = "SHUTDOWN"),
                         "%s sent SHUTDOWN; use `store: crash` to stop Redis", c->node->name);
    if (muster_redis_ending(c->redis)) /* QUIT or CLIENT KILL */
        for (uint32_t i = 0; i < s->slots; i++)
            if (open_client(s, i) && muster_redis_ends(s->client[i]->redis, s->client[i]->number))
                disconnect(s->client[i], false);
    serve_blocked(s, c->instance);
}

static void release_arrivals(struct client *c)
{
    struct arrival a;
    while (c->arrivals.used > 0) {
        memcpy(&a, c->arrivals.at, sizeof a);
        if (a.due > native_now()) {
            native_wake_at(c->server->run, a.due);
            return;
        }
        c->delayed -= a.size;
        c->arrivals.used -= sizeof a;
        memmove(c->arrivals.at, c->arrivals.at + sizeof a, c->arrivals.used);
    }
}

static void run_input(struct client *c)
{
    enum muster_resp_result result = MUSTER_RESP_EMPTY;
    release_arrivals(c);
    const struct muster_bytes input = {c->input.at, c->input.used - c->delayed};
    while (input.size > 0 && result != MUSTER_RESP_MORE && c->connection &&
           (!c->server->w->failed || c->server->run->is_collecting) &&
           !muster_redis_waits(c->redis, c->number)) {
        result = muster_resp_read(&c->reader, input);
        if (result == MUSTER_RESP_COMMAND)
            execute(c);
        else if (result == MUSTER_RESP_WRONG)
            send_last_error(c, c->reader.error);
    }
    if (input.size > 0)
        muster_resp_shift(&c->reader, &c->input);
    if (c->has_hung_up && c->delayed == 0)
        disconnect(c, false);
}

/* ---- connections ---- */

static void on_received(void *cookie, const void *data, size_t size)
{
    struct client *c = cookie;
    if (c->is_silent)
        return;
    const muster_dur delay = muster_outside_command(c->server->w, c->node->index, c->instance);
    const struct arrival a = {native_now() + delay, size};
    muster_buffer_append(&c->input, data, size);
    muster_buffer_append(&c->arrivals, &a, sizeof a);
    c->delayed += size;
    run_input(c);
}

/* Commands that have arrived still run. */
static void on_closed(void *cookie, int)
{
    struct client *c = cookie;
    c->has_hung_up = true;
    run_input(c);
}

static void *on_opened(void *cookie, struct muster_supervisor_connection *connection, int peer)
{
    const struct listener *l = cookie;
    struct native_redis *s = l->server;
    const uint32_t p = (uint32_t)peer, instance = muster_outside_route(s->w, p, l->master);
    char addresses[64];
    uint32_t slot = 0;
    while (open_client(s, slot))
        slot++;
    if (slot == NATIVE_CLIENTS)
        muster_limit_reached(s->w, "the simulated Redis has %d connections; this limit is fixed",
                             NATIVE_CLIENTS);
    if (slot == NATIVE_CLIENTS || !s->w->store.at[instance].up) {
        muster_supervisor_disconnect(connection, true);
        return NULL;
    }
    if (s->client[slot])
        free_client(&s->client[slot]);
    struct client *c = s->client[slot] = muster_memory_need(sizeof *c);
    *c = (struct client){.server = s,
                         .node = &s->run->node[p],
                         .connection = connection,
                         .redis = s->w->store.at[instance].redis,
                         .instance = instance,
                         .number = s->witness + 1 + slot};
    s->slots += slot == s->slots;
    s->connections[p]++;
    muster_resp_open(&c->reader);
    muster_outside_advance(s->w, native_now());
    muster_outside_connected(s->w, p);
    (void)snprintf(addresses, sizeof addresses, "%s:%u %s:%d", muster_supervisor_address((int)p),
                   32768 + slot,
                   muster_supervisor_address((int)(s->run->scenario->members + l->master)),
                   NATIVE_REDIS_PORT);
    muster_redis_connect(c->redis, c->number, store_wall_ms(s->w, instance), addresses);
    native_wake_at(s->run, s->next_tick);
    return c;
}

uint32_t native_redis_endpoint(struct native_run *run, uint32_t node, uint32_t master)
{
    struct muster_world *w = run->world;
    const uint32_t instance = run->scenario->store.masters == 1 && run->redis->connections[node] > 0
                                  ? w->process[node].instance
                                  : muster_outside_route(w, node, master);
    if (!w->store.at[instance].up)
        (void)store_meet_fault(w, MUSTER_STORE_CRASH, instance, node);
    return endpoint_of_store(w, instance);
}

/* ---- faults ---- */

bool native_redis_reset(struct native_run *run, uint32_t node)
{
    const struct muster_entry *e = run->entry;
    const bool is_of_node = e->verb == MUSTER_DO_RESET;
    bool any = false;
    for (uint32_t i = 0; i < run->redis->slots; i++) {
        struct client *c = open_client(run->redis, i);
        if (!c || c->node->index != node || (is_of_node && e->reset.connection && !c->subscribes) ||
            (!is_of_node && e->store.master != MUSTER_ANY &&
             e->store.master != store_master_of(run->world, c->instance)))
            continue;
        any = true;
        if (is_of_node && e->reset.silent)
            c->is_silent = true;
        else
            disconnect(c, true);
    }
    return any;
}

static void follow_client(struct client *c, const struct muster_entry *e)
{
    struct muster_world *w = c->server->w;
    const uint32_t route = muster_outside_route(w, c->node->index, store_master_of(w, c->instance));
    const bool reroutes =
        e->store.fault == MUSTER_STORE_FAILOVER || e->store.fault == MUSTER_STORE_REJOIN;
    if (c->is_silent)
        return;
    if (!w->store.at[c->instance].up || muster_redis_protocol(c->redis, c->number) == 0 ||
        (reroutes && c->instance != route))
        disconnect(c, c->delayed > 0); /* Linux resets a connection with unread data */
    else if (muster_redis_waits(c->redis, c->number) && muster_world_follows(w, c->instance))
        send_last_error(c, "UNBLOCKED force unblock from blocking operation, instance state "
                           "changed (master -> replica?)");
    if (!c->connection)
        muster_outside_acted(w, e);
}

static void follow_listener(struct listener *l)
{
    static const struct muster_supervisor_endpoint server = {on_opened, on_received, on_closed};
    const struct muster_world *w = l->server->w;
    const int node = (int)(w->scenario->members + l->master);
    bool is_up = false;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        is_up |= w->store.at[muster_outside_route(w, p, l->master)].up;
    if (is_up && !l->is_open)
        (void)muster_supervisor_listen(node, NATIVE_REDIS_PORT, &server, l);
    else if (!is_up && l->is_open)
        muster_supervisor_unlisten(node, NATIVE_REDIS_PORT);
    l->is_open = is_up;
}

void native_redis_follow(struct native_run *run)
{
    struct native_redis *s = run->redis;
    for (uint32_t i = 0; i < s->slots; i++)
        if (open_client(s, i))
            follow_client(s->client[i], run->entry);
    for (uint32_t i = 0; i < s->w->store.count; i++) {
        struct muster_redis *redis = s->w->store.at[i].redis;
        if (muster_redis_protocol(redis, s->witness) != 0)
            continue;
        muster_redis_connect(redis, s->witness, store_wall_ms(s->w, i), "/:0 /:0");
        muster_redis_set_run_id(redis, muster_random_next(&s->random));
        muster_redis_reset_uptime(redis, store_wall_ms(s->w, i));
    }
    for (uint32_t m = 0; m < run->scenario->store.masters; m++)
        follow_listener(&s->listener[m]);
    s->next_tick = 0;
    native_wake_at(run, 0);
}

/* ---- the server ---- */

void native_redis_acknowledge(struct native_run *run)
{
    const struct store *st = &run->world->store;
    if (muster_redis_awaits_durability(st->at[st->master].redis))
        serve_blocked(run->redis, st->master);
}

void native_redis_tick(struct native_run *run)
{
    struct native_redis *s = run->redis;
    if (native_now() >= s->next_tick) {
        s->next_tick = native_now() + TICK;
        for (uint32_t i = 0; i < s->w->store.count; i++) {
            const struct store_instance *at = &s->w->store.at[i];
            if (at->up && !muster_redis_is_replica(at->redis)) {
                muster_redis_sweep_some(at->redis, store_wall_ms(s->w, i), SWEEP_ENTRIES,
                                        &clear_output(s)->stream);
                propagate(s, i, 0);
            }
            serve_blocked(s, i);
        }
        native_key_update(run, NULL, s->key_values);
    }
    for (uint32_t i = 0; i < s->slots; i++)
        if (open_client(s, i))
            run_input(s->client[i]);
    if (s->slots > 0)
        native_wake_at(run, s->next_tick);
}

void native_redis_open(struct native_run *run)
{
    struct native_redis *s = run->redis = muster_memory_take(&run->memory, sizeof *s);
    s->run = run;
    s->w = run->world;
    s->witness = 2 * s->w->process_capacity + 1;
    s->random = muster_random_named(run->seed, "store", 0);
    s->room = muster_memory_need(3 * OUTPUT_ROOM);
    for (uint32_t m = 0; m < run->scenario->store.masters; m++) {
        char name[32];
        (void)snprintf(name, sizeof name, "master.%u", m + 1);
        const bool is_store = m == 0 && !native_has_store_alias(run->scenario);
        const int node = muster_supervisor_add_node(is_store ? "store" : name);
        run->random[run->scenario->members + m] = muster_random_named(run->seed, name, 1);
        s->listener[m] = (struct listener){.server = s, .master = m};
        if (is_store)
            muster_supervisor_add_alias(node, name);
    }
    native_redis_follow(run);
}

void native_redis_close(struct native_run *run)
{
    struct native_redis *s = run->redis;
    for (uint32_t i = 0; i < s->slots; i++)
        free_client(&s->client[i]);
    free(s->room);
    free(s->wire.at);
    free(s->shown.at);
}
