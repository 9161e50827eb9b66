/* SPDX-License-Identifier: Apache-2.0 */
/* Relays between clients and Redis: see relay.h. */
#include "sim/hosts/real/relay.h"

#include "sim/hosts/real/traffic.h"
#include "sim/world/named_random.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#define READ_MAX 65536
#define HELD_MAX ((size_t)4 << 20) /* bytes in one direction; beyond that the sender waits */

enum side { CLIENT, SERVER, SIDES };

/* Bytes on their way. An empty packet says that the sender has closed the connection. */
struct packet {
    struct packet *next;
    muster_time due;
    size_t size, written;
    bool is_shown; /* to the trace */
    uint8_t data[];
};

/* One end of a connection, with what it has sent. */
struct end {
    struct relayed *connection;
    struct watch *socket; /* of the server: null until the first packet gets through */
    uint32_t endpoint;    /* in the world */
    bool has_closed;
    bool is_full; /* its socket takes no more bytes now */
    struct packet *first, *last;
    size_t held; /* bytes of those packets */
};

struct relayed {
    struct relayed *next;
    struct relay *relay;
    uint32_t instance;
    struct end end[SIDES];
    bool is_over, is_silent;
    bool replicates; /* a replica has asked for the keys: the snapshot lags, as the stream does */
    struct overheard overheard;
};

struct relay {
    struct relay *next;
    struct real_run *run;
    uint32_t member; /* MUSTER_ANY: the client is a replica */
    uint32_t index;  /* of a member the master that it asks for; of a replica its own instance */
    uint16_t port;
    struct watch *listener; /* null: connections are refused */
    struct muster_random random;
    struct relayed *connections;
};

static bool is_for_member(const struct relay *r)
{
    return r->member != MUSTER_ANY;
}

/* The instance that a new connection leads to; MUSTER_ANY: it is refused. */
static uint32_t destination(const struct relay *r)
{
    const struct muster_world *w = r->run->world;
    const struct muster_outside_store own = muster_outside_store(w, r->index);
    if (!is_for_member(r) && !own.follows)
        return MUSTER_ANY;
    const uint32_t to =
        is_for_member(r) ? muster_outside_route(w, r->member, r->index) : own.master;
    return muster_outside_store(w, to).up ? to : MUSTER_ANY;
}

/* ---- the end of a connection ---- */

static void drop_first_packet(struct end *e)
{
    struct packet *p = e->first;
    e->first = p->next;
    e->held -= p->size;
    free(p);
}

/* relays_forward frees it later. */
static void close_connection(struct relayed *c)
{
    c->is_over = true;
    watch_close(&c->end[CLIENT].socket);
    watch_close(&c->end[SERVER].socket);
}

static void reset_connection(struct relayed *c)
{
    if (!c->is_over)
        port_reset_on_close(watch_fd(c->end[CLIENT].socket));
    close_connection(c);
}

/* The server's process has ended. Linux sends FIN, or RST if bytes of the client are unread. */
static void abandon_connection(struct relayed *c)
{
    if (c->end[CLIENT].first)
        reset_connection(c);
    else
        close_connection(c);
}

static void free_connection(struct relayed *c)
{
    for (int side = 0; side < SIDES; side++)
        while (c->end[side].first)
            drop_first_packet(&c->end[side]);
    overheard_close(&c->overheard);
    free(c);
}

bool relays_reset(struct real_run *run, const struct relay_reset *which)
{
    bool any = false;
    for (struct relay *r = run->relays; r; r = r->next) {
        for (struct relayed *c = r->connections; c && r->member == which->member; c = c->next) {
            if ((which->instance != MUSTER_ANY && c->instance != which->instance) ||
                (which->subscriptions_only && !c->overheard.subscribes))
                continue;
            any |= !c->is_over;
            if (which->silent)
                c->is_silent = true;
            else if (which->by_exit)
                abandon_connection(c);
            else
                reset_connection(c);
        }
    }
    return any;
}

bool relays_reroute(struct real_run *run)
{
    bool any = false;
    for (struct relay *r = run->relays; r; r = r->next) {
        for (struct relayed *c = r->connections; c; c = c->next) {
            if (c->instance == destination(r))
                continue;
            any |= is_for_member(r) && !c->is_over;
            abandon_connection(c);
        }
    }
    return any;
}

/* ---- receiving ---- */

static struct end *other_end(struct end *e)
{
    struct end *ends = e->connection->end;
    return e == &ends[CLIENT] ? &ends[SERVER] : &ends[CLIENT];
}

static muster_dur delay_of(struct end *from, size_t size)
{
    struct relayed *c = from->connection;
    struct relay *r = c->relay;
    struct muster_world *w = r->run->world;
    const bool to_server = from == &c->end[CLIENT];
    if (!is_for_member(r))
        return c->replicates && !to_server ? r->run->scenario->store.lag : 0;
    return muster_outside_latency(w, from->endpoint, other_end(from)->endpoint, size, &r->random) +
           (to_server ? muster_outside_command(w, r->member, c->instance) : 0);
}

static void queue_packet(struct end *from, struct muster_bytes bytes)
{
    struct packet *p = muster_memory_need(sizeof *p + bytes.size);
    *p = (struct packet){.size = bytes.size};
    p->due = run_now(from->connection->relay->run) + delay_of(from, bytes.size);
    memcpy(p->data, bytes.at, bytes.size);
    *(from->first ? &from->last->next : &from->first) = p;
    from->last = p;
    from->held += bytes.size;
}

/* The command was executed; in place of its reply comes a reset. */
static bool loses_reply(struct relayed *c)
{
    const struct relay *r = c->relay;
    if (!is_for_member(r) || c->overheard.subscribes ||
        !muster_outside_loses_reply(r->run->world, r->member, r->index))
        return false;
    struct muster_record reset = {.kind = MUSTER_EVENT_RESET,
                                  .process = (uint16_t)r->member,
                                  .arg = {c->end[SERVER].endpoint}};
    (void)run_record(r->run, &reset);
    reset_connection(c);
    return true;
}

static void on_client_bytes(struct relayed *c, struct muster_bytes bytes)
{
    static const char asks_for_keys[] = "PSYNC";
    struct real_run *run = c->relay->run;
    if (!is_for_member(c->relay)) {
        c->replicates |=
            memmem(bytes.at, bytes.size, asks_for_keys, sizeof asks_for_keys - 1) != NULL;
        return;
    }
    /* The member has printed its lines before it sent this, and the trace keeps that order. */
    run->member_kind->observe(run->members);
    overhear_commands(&c->overheard, bytes);
}

static bool has_error(struct muster_bytes replies)
{
    return replies.at[0] == '-' || memmem(replies.at, replies.size, "\r\n-", 3);
}

static void on_ready(void *cookie)
{
    struct end *e = cookie;
    struct relayed *c = e->connection;
    uint8_t room[READ_MAX];
    if (e->has_closed || e->held >= HELD_MAX)
        return;
    const ssize_t size = read(watch_fd(e->socket), room, sizeof room);
    if (size < 0 && (errno == EAGAIN || errno == EINTR))
        return;
    const struct muster_bytes bytes = {room, size > 0 ? (size_t)size : 0};
    e->has_closed = size <= 0;
    if (c->is_silent) {
        if (e->has_closed && e == &c->end[CLIENT])
            close_connection(c);
        return;
    }
    if (size > 0 && e == &c->end[SERVER] && loses_reply(c))
        return;
    queue_packet(e, bytes);
    if (size > 0 && e == &c->end[CLIENT])
        on_client_bytes(c, bytes);
    else if (size > 0 && is_for_member(c->relay) && has_error(bytes))
        muster_outside_refused(c->relay->run->world, c->relay->member, c->instance);
}

static void on_connection(void *cookie)
{
    struct relay *r = cookie;
    struct muster_world *w = r->run->world;
    const int fd = port_accept(watch_fd(r->listener));
    if (fd < 0) {
        if (errno == EMFILE || errno == ENFILE)
            run_give_up(r->run, "cannot accept a connection to Redis: %s", strerror(errno));
        return;
    }
    struct relayed *c = muster_memory_need(sizeof *c);
    *c = (struct relayed){.next = r->connections, .relay = r, .instance = destination(r)};
    assert(c->instance != MUSTER_ANY); /* else it would not listen */
    r->connections = c;
    c->end[CLIENT].connection = c->end[SERVER].connection = c;
    c->end[CLIENT].socket = watch_open(&r->run->loop, fd, on_ready, &c->end[CLIENT]);
    c->end[CLIENT].endpoint =
        is_for_member(r) ? r->member : muster_outside_store_endpoint(w, r->index);
    c->end[SERVER].endpoint = muster_outside_store_endpoint(w, c->instance);
    overheard_open(&c->overheard, r->run, r->member, r->index);
    if (!is_for_member(r))
        return;
    r->run->is_used[r->index] = true;
    muster_outside_connected(w, r->member);
}

/* ---- sending ---- */

static bool connect_server(struct relayed *c)
{
    struct real_run *run = c->relay->run;
    const int fd = port_connect(run->store_kind->port(run->store, c->instance));
    if (fd >= 0)
        c->end[SERVER].socket = watch_open(&run->loop, fd, on_ready, &c->end[SERVER]);
    return fd >= 0;
}

/* Write the first packet of an end to the other. False if it is not all written. */
static bool write_packet(struct end *from)
{
    struct relayed *c = from->connection;
    struct end *to = other_end(from);
    struct packet *p = from->first;
    if (p->size == 0 && to == &c->end[CLIENT]) {
        close_connection(c);
        return false;
    }
    if (p->size == 0) {
        (void)shutdown(watch_fd(to->socket), SHUT_WR); /* the server closes in turn */
        return true;
    }
    if (to == &c->end[CLIENT] && is_for_member(c->relay) && !p->is_shown)
        overhear_replies(&c->overheard, (struct muster_bytes){p->data, p->size});
    p->is_shown = true;
    const ssize_t size =
        send(watch_fd(to->socket), p->data + p->written, p->size - p->written, MSG_NOSIGNAL);
    if (size < 0 && errno != EAGAIN)
        return true; /* the receiver is gone, which reading from it will show */
    p->written += size > 0 ? (size_t)size : 0;
    to->is_full = p->written < p->size;
    return !to->is_full;
}

/* A paused member would not read its bytes before it wakes up, so they wait here. */
static bool is_held_back(struct end *from)
{
    const struct relayed *c = from->connection;
    const struct relay *r = c->relay;
    const bool to_member = from == &c->end[SERVER] && is_for_member(r);
    return c->is_silent || (to_member && r->run->member[r->member].paused) ||
           muster_outside_is_cut(r->run->world, from->endpoint, other_end(from)->endpoint);
}

/* Returns when the next packet is due; MUSTER_NEVER if that does not depend on the time. */
static muster_time forward_from(struct end *from, muster_time now)
{
    struct relayed *c = from->connection;
    other_end(from)->is_full = false;
    while (!c->is_over && from->first && !is_held_back(from)) {
        if (from->first->due > now)
            return from->first->due;
        if (!c->end[SERVER].socket && !connect_server(c))
            reset_connection(c);
        else if (write_packet(from))
            drop_first_packet(from);
        else
            break;
    }
    return MUSTER_NEVER;
}

static muster_time forward_connection(struct relayed *c, muster_time now)
{
    muster_time next = MUSTER_NEVER;
    if (!muster_outside_store(c->relay->run->world, c->instance).up && !c->is_silent)
        abandon_connection(c);
    for (int side = 0; side < SIDES; side++)
        next = muster_time_min(next, forward_from(&c->end[side], now));
    for (int side = 0; side < SIDES; side++) {
        const struct end *e = &c->end[side];
        if (e->socket)
            watch_for(e->socket, (e->has_closed || e->held >= HELD_MAX ? 0 : UV_READABLE) |
                                     (e->is_full ? UV_WRITABLE : 0));
    }
    return next;
}

static void listen_if_up(struct relay *r)
{
    if (destination(r) == MUSTER_ANY) {
        watch_close(&r->listener);
        return;
    }
    if (r->listener)
        return;
    const int fd = port_listen(r->port);
    if (fd < 0)
        run_give_up(r->run, "cannot listen on port %u: %s", r->port, strerror(errno));
    else
        r->listener = watch_open(&r->run->loop, fd, on_connection, r);
}

muster_time relays_forward(struct real_run *run)
{
    const muster_time now = run_now(run);
    muster_time next = MUSTER_NEVER;
    for (struct relay *r = run->relays; r; r = r->next) {
        listen_if_up(r);
        for (struct relayed **at = &r->connections; *at;) {
            struct relayed *c = *at;
            next = muster_time_min(next, forward_connection(c, now));
            if (c->is_over) {
                *at = c->next;
                free_connection(c);
            } else {
                at = &c->next;
            }
        }
    }
    return next;
}

/* ---- opening ---- */

static uint16_t open_relay(struct real_run *run, uint32_t member, uint32_t index)
{
    struct relay *r = muster_memory_take(&run->memory, sizeof *r);
    *r = (struct relay){.next = run->relays, .run = run, .member = member, .index = index};
    r->port = run_reserve_port(run);
    r->random = muster_random_named(run->seed, muster_world_name(run->world, member), index);
    run->relays = r;
    listen_if_up(r);
    return r->port;
}

uint16_t relay_for_member(struct real_run *run, uint32_t member, uint32_t master)
{
    assert(member < run->scenario->members);
    return open_relay(run, member, master);
}

uint16_t relay_for_replica(struct real_run *run, uint32_t instance)
{
    return open_relay(run, MUSTER_ANY, instance);
}
