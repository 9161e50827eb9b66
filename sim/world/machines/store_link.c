/* SPDX-License-Identifier: Apache-2.0 */
/* The simulated Redis servers: commands, replication, persistence. */
#include "sim/world/limit_reached.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/machines/store_durability.h"
#include "sim/world/machines/store_effects.h"
#include "sim/world/observe/mistakes.h"
#include "sim/world/timeline/entry_effects.h"

#define LUA_MEMORY     (80 * 1024)  /* 22 KiB for the state, the rest for scripts and garbage */
#define LUA_WORK       (240 * 1024) /* additional, for scripts that rewrite the table of work */
#define WORK_KEYS      256
#define WORK_DATA      (60 * 1024)
#define SWEEP_EVERY_MS 1000
#define SWEEP_MOST     20
#define IMAGE          STORES_MAX /* in place of an instance: the keys in the AOF */
#define STREAM_ROOM    (8 << 20)  /* for the changes of one command */
#define WAIT_POLL      MUSTER_MILLISECOND
#define THIRD          (SCRATCH / 3)

static bool has_work(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_WORK)
            return true;
    return false;
}

static struct muster_redis_limits limits_of(const struct muster_world *w)
{
    /* Small at first, because a snapshot copies everything: a few keys for each member, with
     * records of about 200 bytes. */
    struct muster_redis_limits l = {.keys = 64 + 8 * w->process_capacity,
                                    .data = 16384 + 4096 * w->process_capacity,
                                    .scripts = 8,
                                    .grows = true};
    if (has_work(w->scenario)) { /* and the table of work items */
        l.keys += WORK_KEYS;
        l.data += WORK_DATA;
    }
    l.clients = 2 * w->process_capacity + 1; /* commands, subscriptions, the operator */
    if (w->host->store_clients > 0) {        /* real programs, which take no snapshots */
        l.clients += w->host->store_clients;
        l.arguments = 1 << 16;
        l.queued = 1 << 20;
    }
    return l;
}

static bool uses_fault(const struct muster_scenario *s, enum muster_store_fault a,
                       enum muster_store_fault b)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_STORE &&
            (s->timeline[i].store.fault == a || s->timeline[i].store.fault == b))
            return true;
    return false;
}

bool store_needs_image(const struct muster_scenario *s)
{
    return uses_fault(s, MUSTER_STORE_RESTART, MUSTER_STORE_CRASH) &&
           s->store.persistence == MUSTER_PERSIST_EVERYSEC;
}

static bool copies_create(struct muster_world *w, const struct muster_redis_limits *l)
{
    struct store *st = &w->store;
    const struct muster_scenario *s = w->scenario;
    for (uint32_t m = 0; m < s->store.masters; m++)
        if (uses_fault(s, MUSTER_STORE_DUMP, MUSTER_STORE_RESTORE) && !st->dump[m] &&
            !(st->dump[m] = muster_keyspace_create(w->arena, l)))
            return false;
    if (store_needs_image(s) && !st->image) {
        st->image = muster_redis_create(w->arena, l, st->lua);
        if (!st->image)
            return false;
        muster_redis_set_mode(st->image, MUSTER_REDIS_REPLICA);
    }
    return true;
}

bool store_fit_timeline(struct muster_world *w, uint32_t kept)
{
    const struct muster_scenario *s = w->scenario;
    const struct muster_redis_limits limits = limits_of(w);
    const uint8_t *unobserved = w->store.unobserved_by_entry;
    if (!copies_create(w, &limits))
        return false;
    for (uint32_t m = 0; m < s->store.masters; m++) {
        struct store_group *g = &w->store.group[m];
        const struct store_layer *layers = g->layer;
        g->instances = 1 + s->store.replicas;
        g->capacity = store_layers_needed(s);
        g->layer = muster_arena_take(w->arena, (g->capacity + 1) * sizeof *g->layer);
        if (!g->layer)
            return false;
        if (layers)
            memcpy(g->layer, layers, g->layers * sizeof *layers);
        else
            store_refresh(w, m);
    }
    w->store.unobserved_by_entry = muster_arena_take(w->arena, s->entry_count + 1);
    if (kept > 0 && w->store.unobserved_by_entry)
        memcpy(w->store.unobserved_by_entry, unobserved, kept);
    return w->store.unobserved_by_entry;
}

bool store_create(struct muster_world *w)
{
    struct store *st = &w->store;
    const struct muster_scenario *s = w->scenario;
    struct muster_redis_limits l = limits_of(w);
    st->count = s->store.masters + s->store.replicas;
    int64_t wall = (int64_t)s->date + s->store.clock_offset;
    for (uint32_t m = 0; m < s->store.masters; m++)
        st->clock[m] = (struct muster_clock){0, (uint64_t)wall, s->store.drift_ppm};
    st->lua = muster_lua_create(w->arena, LUA_MEMORY + (has_work(s) ? LUA_WORK : 0));
    st->stream = muster_arena_reserve(w->arena, STREAM_ROOM);
    if (!st->lua || !st->stream)
        return false;
    for (uint32_t i = 0; i < st->count; i++) {
        st->at[i].redis = muster_redis_create(w->arena, &l, st->lua);
        if (!st->at[i].redis)
            return false;
        muster_redis_set_durability(st->at[i].redis,
                                    (struct muster_durability_source){store_durability, w});
    }
    if (!store_fit_timeline(w, 0))
        return false;
    /* The stream is read by replicas, by the AOF, and by store_record_expired. */
    if (st->count == 1 && s->store.persistence != MUSTER_PERSIST_EVERYSEC &&
        !w->host->records_expiry)
        muster_redis_omit_stream(st->at[0].redis);
    return true;
}

uint64_t store_wall_ms(const struct muster_world *w, uint32_t instance)
{
    return muster_clock_read(&w->store.clock[store_master_of(w, instance)], w->now) /
           MUSTER_MILLISECOND;
}

void store_forget(struct muster_world *w, uint32_t p, uint32_t connection)
{
    const uint32_t client = connection == SUBSCRIPTION ? w->process_capacity + p : p;
    muster_redis_forget(w->store.at[w->process[p].to[connection].instance].redis, client);
}

/* ---- replication ---- */

static void replicate_to(struct muster_world *w, uint32_t from, uint32_t to,
                         struct muster_bytes entry, uint64_t cause)
{
    struct store *st = &w->store;
    uint32_t slot = world_event(w, EV_REPLICATE, MUSTER_NOBODY);
    struct event *e = world_at(w, slot);
    e->other = (uint16_t)to;
    e->arg[0] = from;
    e->arg[1] = muster_redis_offset(st->at[from].redis);
    e->generation = st->generation[to];
    e->cause = cause;
    world_data(w, e, entry);
    muster_time t, *until = to == IMAGE ? &st->image_until : &st->at[to].applied_until;
    if (to == IMAGE) /* with everysec the AOF is synced at the next full second */
        t = (w->now / MUSTER_SECOND + 1) * MUSTER_SECOND;
    else
        t = w->now + w->scenario->store.lag;
    *until = muster_time_max(*until, t);
    world_push(w, *until, MUSTER_CLASS_DELIVERY, slot);
}

void store_stream(struct muster_world *w, uint32_t from, struct muster_bytes stream, uint64_t cause)
{
    struct store *st = &w->store;
    for (uint32_t i = 0; i < st->count; i++)
        if (i != from && !st->at[i].detached && st->at[i].up)
            replicate_to(w, from, i, stream, cause);
    if (w->scenario->store.persistence == MUSTER_PERSIST_EVERYSEC)
        store_received(w, from, muster_redis_offset(st->at[from].redis));
    if (st->image && from == st->master)
        replicate_to(w, from, IMAGE, stream, cause);
}

/* Take the next value, with all that is in it, off a stream or the pushes. Redis has written them,
 * so they need none of the checks of muster_flat_skip. */
static inline struct muster_bytes take_value(struct muster_bytes *left)
{
    size_t size = 0;
    for (uint32_t values = 1; values > 0; values--) {
        const uint8_t *head = left->at + size;
        size += MUSTER_FLAT_HEAD;
        if (head[0] == MUSTER_FLAT_ARRAY)
            values += muster_flat_u32(head + 1);
        else
            size += muster_flat_u32(head + 1);
    }
    assert(size <= left->size);
    const struct muster_bytes value = {left->at, size};
    *left = (struct muster_bytes){left->at + size, left->size - size};
    return value;
}

static void apply_stream(struct muster_redis *redis, uint64_t now_ms, struct muster_bytes stream)
{
    while (stream.size > 0)
        muster_redis_apply(redis, now_ms, take_value(&stream));
}

void store_replicate(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    struct store *st = &w->store;
    uint32_t from = (uint32_t)e->arg[0], to = e->other;
    if (to == IMAGE) {
        if (e->generation == st->generation[to]) {
            apply_stream(st->image, store_wall_ms(w, from),
                         (struct muster_bytes){e->data, e->size});
            st->image_offset = e->arg[1];
        }
    } else {
        uint32_t a = endpoint_of_store(w, from), b = endpoint_of_store(w, to);
        if (network_holds(w, a, b, slot))
            return;
        /* ignore the stream if the roles have changed since */
        const bool is_current = e->generation == st->generation[to] && st->at[to].up &&
                                from == st->master && !st->at[to].detached;
        if (is_current && e->size > 0) {
            apply_stream(st->at[to].redis, store_wall_ms(w, to),
                         (struct muster_bytes){e->data, e->size});
            store_received(w, to, e->arg[1]);
        } else if (is_current) { /* a full resynchronization, which a partition has delayed */
            muster_redis_resync(st->at[to].redis, muster_redis_keyspace(st->at[from].redis));
            st->generation[to]++;
            store_resynced(w, to);
        }
    }
    world_release(w, slot);
}

/* ---- execution ---- */

static void deliver_pushes(struct muster_world *w, uint32_t instance, struct muster_bytes pushes,
                           uint64_t cause)
{
    const uint32_t from = endpoint_of_store(w, instance);
    while (pushes.size > 0) {
        assert(pushes.at[0] == MUSTER_FLAT_INTEGER);
        const uint32_t client = muster_flat_u32(take_value(&pushes).at + MUSTER_FLAT_HEAD);
        const struct muster_bytes message = take_value(&pushes);
        const uint32_t p = client - w->process_capacity;
        if (p >= w->process_count)
            continue;
        struct process *x = &w->process[p];
        struct connection *c = &x->to[SUBSCRIPTION];
        if (c->step != CONNECTION_READY || c->instance != instance || c->silent)
            continue;
        muster_time t = w->now + network_latency(w, from, p, message.size, &x->from_store);
        c->received_until = muster_time_max(t, c->received_until);
        uint32_t i = x->subscription;
        struct event *e = process_input(w, p, c->received_until, MUSTER_IN_PUSH, 0, cause);
        e->other = (uint16_t)i;
        e->generation = x->subscription_generation;
        e->from = from + 1;
        e->to = SUBSCRIPTION;
        e->connection = c->number;
        e->tag = x->request[i].tag;
        world_data(w, e, message);
    }
}

static void deliver_reply(struct muster_world *w, const struct event *e, struct process *x,
                          struct connection *c, struct muster_bytes reply, uint64_t cause)
{
    uint32_t p = e->process, instance = e->other;
    if (e->connection != c->number || c->silent)
        return; /* the connection is gone, but the command was executed */
    uint32_t from = endpoint_of_store(w, instance);
    muster_time t = w->now + network_latency(w, from, p, reply.size, &x->from_store);
    struct store_group *g = store_group_of(w, instance);
    const uint32_t lost_by = g->layers > 0 ? store_lose_reply(g, p) : 0;
    if (lost_by) {
        entry_acted(w, lost_by);
        world_say(w, MUSTER_EVENT_RESET, (uint16_t)p, from, 0, 0, 0, NULL);
        store_disconnect(w, p, store_master_of(w, instance), t, cause);
        /* The fault strikes only now, and the store is out of reach until the next connection. */
        world_fault_lasts(w, muster_time_max(t, c->connect_at));
        return;
    }
    c->received_until = muster_time_max(t, c->received_until);
    const uint32_t request = (uint32_t)e->arg[0], generation = (uint32_t)e->arg[1];
    struct event *r =
        process_reply(w, p, request, generation, c->received_until, MUSTER_STATUS_OK, reply, cause);
    if (!r && c->late > 0) { /* nobody waits for it, but the connection does */
        r = process_input(w, p, c->received_until, MUSTER_IN_REPLY, 0, cause);
        r->other = (uint16_t)request;
        r->generation = generation;
    }
    if (!r)
        return;
    r->from = from + 1;
    r->to = e->to;
    r->connection = c->number;
}

static void check_limits(struct muster_world *w, const struct muster_redis *redis,
                         struct muster_redis_out *out)
{
    const char *limit = out->stream.full   ? "changes more than 8 MiB in one command"
                        : out->pushes.full ? "publishes more than 682 KiB in one command"
                                           : muster_redis_limit_reached(redis);
    if (!limit)
        return;
    muster_limit_reached(w, "the simulated Redis %s; this limit is fixed", limit);
    out->stream.used = out->pushes.used = 0;
}

static void execute(struct muster_world *w, const struct event *e, struct muster_redis_out *out)
{
    out->reply = muster_flat_writer_in(w->scratch, THIRD);
    out->stream = muster_flat_writer_in(w->store.stream, STREAM_ROOM);
    out->pushes = muster_flat_writer_in(w->scratch + THIRD + THIRD, THIRD);
    const uint64_t now_ms = store_wall_ms(w, e->other);
    const uint64_t first_ms = e->other == 0 ? now_ms : store_wall_ms(w, 0);
    struct muster_redis *redis = w->store.at[e->other].redis;
    if (first_ms >= w->store.next_sweep) {
        w->store.next_sweep = first_ms + SWEEP_EVERY_MS;
        if (muster_redis_get_mode(redis) == MUSTER_REDIS_MASTER)
            muster_redis_sweep(redis, now_ms, SWEEP_MOST, &out->stream);
    }
    /* RESP2 demands a separate connection for a subscription */
    uint32_t client = e->arg[2] ? w->process_capacity + e->process : e->process;
    muster_redis_execute(redis, now_ms, client, (struct muster_bytes){e->data, e->size}, out);
    check_limits(w, redis, out);
}

/* Execute a command in the mode that the active faults give the server for this client. */
static void execute_with_faults(struct muster_world *w, const struct event *e,
                                struct muster_redis_out *out)
{
    struct store_group *g = store_group_of(w, e->other);
    struct muster_redis *redis = w->store.at[e->other].redis;
    const uint32_t index = store_index_of(w, e->other);
    const enum muster_redis_mode mode = store_mode(g, index, e->process);
    muster_redis_set_mode(redis, mode);
    execute(w, e, out);
    if (muster_redis_get_mode(redis) != mode)
        store_script_killed(g, index, e->process);
    muster_redis_set_mode(redis, store_mode(g, index, STORE_ANY_CLIENT));
}

/* Record expired keys for scripts: an expired lock explains why another member can take it. Runs of
 * muster's own process have no such records, so that their hashes do not change. */
void store_record_expired(struct muster_world *w, uint32_t instance, struct muster_bytes stream)
{
    struct muster_flat_value v, word[2] = {{0}};
    if (!w->host->records_expiry)
        return;
    struct muster_flat_reader r = muster_flat_reader_of(stream);
    while (muster_flat_next(&r, &v) == 0) {
        for (uint32_t i = 0; i < v.count; i++)
            (void)muster_flat_next(&r, &word[i < 2 ? i : 1]);
        if (v.count != 2 || !muster_text_equal(word[0].bytes, "UNLINK"))
            continue;
        struct muster_record expired = {.kind = MUSTER_EVENT_KEY_EXPIRED,
                                        .process = MUSTER_NOBODY,
                                        .arg = {instance},
                                        .data = word[1].bytes};
        world_emit(w, &expired);
    }
}

/* The time when a slow Redis executes a command: never before earlier commands of the same
 * connection. */
static muster_time queue_command(struct muster_world *w, const struct event *e,
                                 struct connection *c)
{
    muster_time at = w->now + store_delay(w, e->other, e->process);
    if (e->connection == c->number)
        c->queued_until = at = muster_time_max(at, c->queued_until);
    return at;
}

/* Execute a command. The event of one that blocks comes again, with arg[3] set. */
static void run_command(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    struct process *x = &w->process[e->process];
    struct store *st = &w->store;
    struct connection *c = &x->to[e->to];
    struct muster_durability_wait *wait =
        muster_durability_wait_of(st->at[e->other].redis, e->process);
    const struct muster_durability_wait earlier = *wait;
    const bool may_block = e->connection == c->number && !e->arg[2];
    if (may_block && wait->is_pending) { /* Redis does not read from a blocked client */
        list_add(w, &c->waiting, slot);
        return;
    }
    struct muster_redis_out out;
    if (st->unobserved)
        store_observe(w, store_master_of(w, e->other));
    if (store_group_of(w, e->other)->layers > 0)
        execute_with_faults(w, e, &out);
    else
        execute(w, e, &out);
    if (!may_block) /* a closed connection shares its client number with its successor */
        *wait = earlier;
    const bool blocks = may_block && wait->is_pending;
    const struct muster_bytes reply = {out.reply.at, out.reply.used};
    const bool is_error = reply.size > 0 && reply.at[0] == MUSTER_FLAT_ERROR;
    if (is_error) {
        (void)store_meet_fault(w, MUSTER_STORE_ANSWER, e->other, e->process);
        mistake_in_command(w, e, reply);
    } else if (reply.size > 0 && reply.at[0] == MUSTER_FLAT_NIL) {
        mistake_in_blocking(w, e);
    }
    if (out.stream.used > 0)
        store_record_expired(w, e->other, muster_flat_written(&out.stream));
    struct muster_record r = {.kind = MUSTER_EVENT_EXECUTED,
                              .process = e->process,
                              .message = e->message,
                              .cause = e->cause,
                              .arg = {e->other, e->process}};
    uint64_t number = world_emit(w, &r);
    if (e->arg[2] && !is_error) {
        x->subscription = (uint32_t)e->arg[0];
        x->subscription_generation = (uint32_t)e->arg[1];
    } else if (!blocks) {
        deliver_reply(w, e, x, c, reply, number);
    }
    if (out.stream.used > 0 && !st->at[e->other].detached)
        store_stream(w, e->other, muster_flat_written(&out.stream), number);
    if (out.pushes.used > 0)
        deliver_pushes(w, e->other, muster_flat_written(&out.pushes), number);
    if (!blocks) {
        world_release(w, slot);
        return;
    }
    e->arg[3] = true;
    e->cause = number;
    world_push(w, w->now + WAIT_POLL, MUSTER_CLASS_DELIVERY, slot);
}

/* If a WAIT or WAITAOF is over, reply and run the commands that have arrived meanwhile. Polling
 * notices every cause alike: replication, fsync, a healed link, a new role, a clock step. */
static void poll_blocked(struct muster_world *w, uint32_t slot)
{
    const struct event *e = world_at(w, slot);
    struct process *x = &w->process[e->process];
    struct connection *c = &x->to[e->to];
    struct muster_redis *redis = w->store.at[e->other].redis;
    struct muster_flat_writer reply = muster_flat_writer_in(w->scratch, THIRD);
    if (e->connection == c->number &&
        !muster_durability_poll(redis, store_wall_ms(w, e->other), e->process, &reply)) {
        world_push(w, w->now + WAIT_POLL, MUSTER_CLASS_DELIVERY, slot);
        return;
    }
    if (reply.used > 0)
        store_observe(w, store_master_of(w, e->other));
    deliver_reply(w, e, x, c, muster_flat_written(&reply), e->cause);
    while (e->connection == c->number && c->waiting.first != NO_SLOT &&
           !muster_durability_wait_of(redis, e->process)->is_pending)
        run_command(w, list_take(w, &c->waiting));
    world_release(w, slot);
}

void store_command(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    struct process *x = &w->process[e->process];
    struct store *st = &w->store;
    struct connection *c = &x->to[e->to];
    uint32_t from = endpoint_of_process(w, e->process), to = endpoint_of_store(w, e->other);
    if (e->arg[3]) {
        poll_blocked(w, slot);
        return;
    }
    if (network_holds(w, from, to, slot))
        return;
    if (!st->at[e->other].up || (e->arg[2] && e->connection != c->number)) {
        world_release(w, slot);
        return;
    }
    muster_time turn = e->late ? w->now : queue_command(w, e, c);
    if (turn > w->now) {
        e->late = true;
        world_fault_lasts(w, turn);
        world_push(w, turn, MUSTER_CLASS_DELIVERY, slot);
        return;
    }
    run_command(w, slot);
}
