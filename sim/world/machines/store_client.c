/* SPDX-License-Identifier: Apache-2.0 */
/* The connections of processes to Redis: opened, used, lost. */
#include "sim/world/machines/store_client.h"

#include "core/coordinator/subscription.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/store_effects.h"
#include "sim/world/named_random.h"

/* The packets that make a connection. The odd ones go to the process. */
enum packet {
    CONNECT = 0,
    ACCEPTED = 1,
    GREETING = 2, /* AUTH, SELECT and HELLO */
    WELCOME = 3,
    REFUSED = 5,    /* nothing listens at the address */
    IS_REPLICA = 7, /* the answer to HELLO */
};

/* ---- time ---- */

static void set_due(struct process *x, struct connection *c, muster_time due)
{
    c->due = due;
    x->connection_due = MUSTER_NEVER;
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++)
        x->connection_due = muster_time_min(x->connection_due, x->to[i].due);
}

/* A step begins, or the wait for a late answer. */
static void give_time(const struct muster_world *w, struct process *x, struct connection *c)
{
    muster_dur time = c->hung ? 2 * c->patience : c->patience;
    set_due(x, c, muster_time_add(muster_clock_read(&x->lease, w->now), time));
}

/* ---- connecting ---- */

static void send_packet(struct muster_world *w, uint32_t p, const struct connection *c,
                        enum packet packet)
{
    const uint32_t process = endpoint_of_process(w, p), redis = endpoint_of_store(w, c->instance);
    const bool back = packet & 1;
    struct muster_random r = muster_random_named(w->seed, "connect", 8 * c->number + packet);
    muster_dur takes = network_latency(w, back ? redis : process, back ? process : redis, 0, &r);
    if (c->silent)
        return;
    uint32_t slot = world_event(w, EV_CONNECT, (uint16_t)p);
    struct event *e = world_at(w, slot);
    e->other = (uint16_t)c->instance;
    e->connection = c->number;
    e->to = (uint8_t)(c - w->process[p].to);
    e->arg[0] = packet;
    world_push(w, w->now + takes, MUSTER_CLASS_DELIVERY, slot);
}

/* Begin a connection to the instance that the address leads to, or to the old master if the process
 * stays with it. */
static void open_connection(struct muster_world *w, uint32_t p, struct connection *c)
{
    struct process *x = &w->process[p];
    c->instance = c->master;
    if (w->scenario->store.masters == 1) {
        c->instance = x->stays ? x->instance : w->store.address;
        if (c != &x->to[SUBSCRIPTION])
            x->instance = c->instance;
    }
    if (w->store.address != w->store.master)
        (void)store_meet_fault(w, MUSTER_STORE_STALE_ADDRESS, c->instance, p);
    c->number = ++w->connections;
    c->step = CONNECTION_OPENING;
    c->silent = false;
    c->began = w->now;
    give_time(w, x, c);
    send_packet(w, p, c, CONNECT);
}

static void send_command(struct muster_world *w, struct connection *c, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    const uint32_t p = e->process;
    struct process *x = &w->process[p];
    e->other = (uint16_t)c->instance;
    e->to = (uint8_t)(c - x->to);
    e->connection = x->request[e->arg[0]].connection = c->number;
    if (c->silent) {
        world_release(w, slot);
        return;
    }
    muster_time t =
        w->now + network_latency(w, endpoint_of_process(w, p), endpoint_of_store(w, c->instance),
                                 e->size, &x->to_store);
    c->sent_until = muster_time_max(t, c->sent_until);
    world_push(w, c->sent_until, MUSTER_CLASS_DELIVERY, slot);
}

static void become_ready(struct muster_world *w, struct process *x, struct connection *c)
{
    c->step = CONNECTION_READY;
    c->hung = false;
    set_due(x, c, MUSTER_NEVER);
    for (uint32_t slot = list_take(w, &c->waiting); slot != NO_SLOT;
         slot = list_take(w, &c->waiting))
        send_command(w, c, slot);
}

/* ---- requests ---- */

void store_request(struct muster_world *w, uint32_t p, uint32_t request,
                   const struct muster_effect *e, uint64_t cause)
{
    struct process *x = &w->process[p];
    struct request *q = &x->request[request];
    const bool subscribes = q->timeout == 0;
    assert(e->request.master < w->scenario->store.masters);
    q->to = subscribes ? SUBSCRIPTION : (uint8_t)e->request.master;
    struct connection *c = &x->to[q->to];
    if (c->step == CONNECTION_CLOSED && w->now < c->connect_at) {
        q->over = true;
        process_reply(w, p, request, q->generation, w->now + 500 * MUSTER_MICROSECOND,
                      MUSTER_STATUS_REFUSED, (struct muster_bytes){0}, cause);
        return;
    }
    if (c->step == CONNECTION_CLOSED) {
        c->master = (uint32_t)e->request.master;
        c->patience = subscribes ? MUSTER_SUBSCRIPTION_CONFIRM_MAX : q->timeout;
        open_connection(w, p, c);
    }
    uint32_t slot = world_event(w, EV_COMMAND, (uint16_t)p);
    struct event *ev = world_at(w, slot);
    ev->message = q->message;
    ev->cause = cause;
    ev->arg[0] = request;
    ev->arg[1] = q->generation;
    ev->arg[2] = subscribes;
    world_data(w, ev, e->data);
    if (c->step == CONNECTION_READY)
        send_command(w, c, slot);
    else
        list_add(w, &c->waiting, slot);
}

/* Drop the commands that wait for a connection: that of one request, or with MUSTER_ANY all. */
static void drop_waiting(struct muster_world *w, struct connection *c, uint32_t request)
{
    struct event_list all = c->waiting;
    c->waiting = (struct event_list){NO_SLOT, NO_SLOT};
    for (uint32_t slot = list_take(w, &all); slot != NO_SLOT; slot = list_take(w, &all)) {
        if (request == MUSTER_ANY || world_at(w, slot)->arg[0] == request)
            world_release(w, slot);
        else
            list_add(w, &c->waiting, slot);
    }
}

static void end_request(struct muster_world *w, uint32_t p, uint32_t request, muster_time t,
                        uint64_t cause)
{
    struct request *q = &w->process[p].request[request];
    q->over = true;
    q->due = MUSTER_NEVER;
    process_reply(w, p, request, q->generation, t,
                  q->connection > 0 ? MUSTER_STATUS_UNKNOWN : MUSTER_STATUS_REFUSED,
                  (struct muster_bytes){0}, cause);
}

void store_time_out(struct muster_world *w, uint32_t p, uint32_t request)
{
    struct process *x = &w->process[p];
    const struct request *q = &x->request[request];
    struct connection *c = &x->to[q->to];
    end_request(w, p, request, w->now, 0);
    if (q->connection == 0) {
        drop_waiting(w, c, request);
        return;
    }
    c->late++;
    c->patience = q->timeout;
    if (c->due == MUSTER_NEVER)
        give_time(w, x, c);
}

/* ---- the end ---- */

static void close_connection(struct muster_world *w, uint32_t p, struct connection *c)
{
    struct process *x = &w->process[p];
    if (c->step == CONNECTION_CLOSED)
        return;
    store_forget(w, p, (uint32_t)(c - x->to));
    if (c->silent) /* a consequence of the fault is over: the process has found out */
        world_fault_lasts(w, w->now);
    c->silent = false;
    c->arrives = muster_time_max(c->arrives, c->sent_until);
    c->sent_until = c->received_until = c->queued_until = 0;
    c->number = c->late = 0;
    c->step = CONNECTION_CLOSED;
    set_due(x, c, MUSTER_NEVER);
}

/* The next connection for commands has to wait. */
static void pause_connecting(struct muster_world *w, uint32_t p, struct connection *c)
{
    if (c == &w->process[p].to[SUBSCRIPTION])
        return;
    c->in_vain++;
    muster_dur apart = muster_reconnect_pause(&c->reconnect);
    c->connect_at = c->began + apart;
    if (c->connect_at > w->now)
        world_say(w, MUSTER_EVENT_RECONNECT_PAUSE, (uint16_t)p, endpoint_of_store(w, c->instance),
                  apart, c->in_vain, 0, NULL);
}

/* A connection is lost. The process learns at time t that its requests have ended. Returns whether
 * it had any under way. */
static bool lose_connection(struct muster_world *w, uint32_t p, struct connection *c, muster_time t,
                            uint64_t cause)
{
    const struct process *x = &w->process[p];
    const uint32_t index = (uint32_t)(c - x->to);
    bool any = c->late > 0;
    if (c->step == CONNECTION_CLOSED)
        return false;
    close_connection(w, p, c);
    pause_connecting(w, p, c);
    drop_waiting(w, c, MUSTER_ANY);
    for (uint32_t left = x->request_mask; left != 0; left &= left - 1) {
        const uint32_t i = (uint32_t)__builtin_ctz(left);
        const struct request *q = &x->request[i];
        if (q->endpoint != MUSTER_ENDPOINT_STORE || q->to != index || q->over)
            continue;
        any = true;
        end_request(w, p, i, t, cause);
    }
    return any;
}

void store_disconnect(struct muster_world *w, uint32_t p, uint32_t connection, muster_time t,
                      uint64_t cause)
{
    struct process *x = &w->process[p];
    struct connection *c = &x->to[connection], *subscription = &x->to[SUBSCRIPTION];
    const bool ready = c->step == CONNECTION_READY;
    const bool needed = lose_connection(w, p, c, t, cause) && ready && c != subscription;
    if (subscription->master == connection)
        lose_connection(w, p, subscription, t, cause);
    if (needed && w->now >= c->connect_at && !x->paused)
        open_connection(w, p, c);
}

void store_silence(struct muster_world *w, uint32_t p, uint32_t connection)
{
    struct process *x = &w->process[p];
    struct connection *c = &x->to[connection];
    c->silent = true;
    if (connection != SUBSCRIPTION || c->step != CONNECTION_READY)
        return; /* requests or the step under way will take too long */
    /* A subscription that hears nothing for a while asks for a confirmation. */
    muster_time heard = muster_time_max(c->began, c->received_until);
    muster_dur asks_in = muster_time_since(heard + MUSTER_SUBSCRIPTION_QUIET_MAX, w->now);
    set_due(x, c, muster_clock_read(&x->lease, w->now) + asks_in + MUSTER_SUBSCRIPTION_CONFIRM_MAX);
    process_arm(w, p);
}

/* A step towards a connection takes too long: try again while requests wait for it. */
static void give_up_step(struct muster_world *w, uint32_t p, struct connection *c)
{
    const bool needed = c->waiting.first != NO_SLOT;
    close_connection(w, p, c);
    c->hung = true;
    if (needed)
        open_connection(w, p, c);
    else
        pause_connecting(w, p, c);
}

void store_client_expire(struct muster_world *w, uint32_t p, muster_time clock)
{
    struct process *x = &w->process[p];
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
        struct connection *c = &x->to[i];
        if (c->due > clock)
            continue;
        if (c->step != CONNECTION_READY)
            give_up_step(w, p, c);
        else
            store_disconnect(w, p, i, w->now, 0);
    }
}

void store_client_start(struct muster_world *w, uint32_t p, uint64_t seed)
{
    struct process *x = &w->process[p];
    if (!x->stays)
        x->instance = w->store.address;
    for (uint32_t m = 0; m < w->scenario->store.masters; m++)
        (void)store_lose_reply(&w->store.group[m], p); /* it was for the previous incarnation */
    x->connection_due = MUSTER_NEVER;
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
        struct connection *c = &x->to[i];
        c->master = i == SUBSCRIPTION ? 0 : i;
        c->hung = false;
        c->in_vain = 0;
        c->connect_at = 0;
        c->due = MUSTER_NEVER;
        c->waiting = (struct event_list){NO_SLOT, NO_SLOT};
        muster_reconnect_init(&c->reconnect, seed + i);
    }
}

void store_client_stop(struct muster_world *w, uint32_t p)
{
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
        close_connection(w, p, &w->process[p].to[i]);
        drop_waiting(w, &w->process[p].to[i], MUSTER_ANY);
    }
}

muster_time store_client_sent(const struct process *x)
{
    muster_time t = 0;
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++)
        t = muster_time_max(t, muster_time_max(x->to[i].arrives, x->to[i].sent_until));
    return t;
}

/* ---- packets that make a connection ---- */

static void leave_replica(struct muster_world *w, uint32_t p, const struct connection *c)
{
    world_say(w, MUSTER_EVENT_REPLICA_LEFT, (uint16_t)p, endpoint_of_store(w, c->instance), 0, 0, 0,
              NULL);
}

/* A packet has reached the server. */
static enum packet answer_of(struct muster_world *w, uint32_t p, uint32_t instance,
                             enum packet packet)
{
    if (store_meet_fault(w, MUSTER_STORE_CRASH, instance, p))
        return REFUSED;
    if (packet == CONNECT)
        return ACCEPTED;
    const enum muster_redis_mode mode =
        store_mode(store_group_of(w, instance), store_index_of(w, instance), p);
    if (mode != MUSTER_REDIS_REPLICA && mode != MUSTER_REDIS_MASTERDOWN)
        return WELCOME;
    (void)store_meet_fault(w, MUSTER_STORE_ANSWER, instance, p);
    store_observe(w, store_master_of(w, instance));
    return IS_REPLICA;
}

/* An answer has reached the process. */
static void take_answer(struct muster_world *w, uint32_t p, struct connection *c,
                        enum packet packet)
{
    struct process *x = &w->process[p];
    if (packet == ACCEPTED) {
        c->step = CONNECTION_GREETING;
        give_time(w, x, c);
        send_packet(w, p, c, GREETING);
    } else if (packet == WELCOME) {
        become_ready(w, x, c);
    } else {
        if (packet == IS_REPLICA)
            leave_replica(w, p, c);
        lose_connection(w, p, c, w->now, w->numbers);
    }
    process_arm(w, p);
}

/* True if a slow Redis has not answered the greeting yet. */
static bool redis_puts_off(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    const bool is_new = e->arg[0] == GREETING && !e->late;
    const muster_dur delay = is_new ? store_delay(w, e->other, e->process) : 0;
    if (delay == 0)
        return false;
    e->late = true;
    world_push(w, w->now + delay, MUSTER_CLASS_DELIVERY, slot);
    return true;
}

void store_connect(struct muster_world *w, uint32_t slot)
{
    const struct event *e = world_at(w, slot);
    const uint32_t p = e->process, instance = e->other;
    const enum packet packet = (enum packet)e->arg[0];
    const uint32_t process = endpoint_of_process(w, p), redis = endpoint_of_store(w, instance);
    const bool back = packet & 1;
    struct connection *c = &w->process[p].to[e->to];
    if (e->connection != c->number) { /* given up meanwhile */
        world_release(w, slot);
        return;
    }
    if (network_holds(w, back ? redis : process, back ? process : redis, slot) ||
        (back ? process_puts_off(w, slot) : redis_puts_off(w, slot)))
        return;
    world_release(w, slot);
    if (back)
        take_answer(w, p, c, packet);
    else
        send_packet(w, p, c, answer_of(w, p, instance, packet));
}

/* ---- answers ---- */

/* Something has come over a connection that waited for late answers. */
static void hear(const struct muster_world *w, struct process *x, struct connection *c)
{
    if (c->due == MUSTER_NEVER)
        return;
    set_due(x, c, MUSTER_NEVER);
    if (c->late > 0)
        give_time(w, x, c);
}

bool store_answers_late(const struct muster_world *w, const struct event *e)
{
    const struct connection *c = &w->process[e->process].to[e->to];
    return e->connection > 0 && e->connection == c->number && c->late > 0 &&
           e->kind == MUSTER_IN_REPLY;
}

void store_answered_late(struct muster_world *w, const struct event *e)
{
    struct process *x = &w->process[e->process];
    x->to[e->to].late--;
    hear(w, x, &x->to[e->to]);
}

/* True for the reply "OK", which only SET gives and only a primary. */
static bool is_ok(struct muster_bytes reply)
{
    static const uint8_t ok[] = {MUSTER_FLAT_STATUS, 2, 0, 0, 0, 'O', 'K'};
    return reply.size == sizeof ok && memcmp(reply.at, ok, sizeof ok) == 0;
}

void store_answered(struct muster_world *w, const struct event *e)
{
    const uint32_t p = e->process;
    struct connection *c = &w->process[p].to[e->to];
    const struct muster_bytes reply = {e->data, e->size};
    if (e->connection == 0 || e->connection != c->number)
        return; /* not from Redis, or the connection was lost meanwhile */
    hear(w, &w->process[p], c);
    if (c == &w->process[p].to[SUBSCRIPTION]) { /* Redis has refused it */
        close_connection(w, p, c);
        return;
    }
    if (is_ok(reply))
        c->in_vain = 0;
    if (!muster_reconnect_wanted(&c->reconnect, reply))
        return;
    leave_replica(w, p, c);
    store_disconnect(w, p, c->master, w->now, w->numbers);
}
