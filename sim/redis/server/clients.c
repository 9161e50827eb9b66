/* SPDX-License-Identifier: Apache-2.0 */
/* Clients: accepting them, reading their commands, executing them. */
#include "sim/redis/server/server.h"

#include "core/flat.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define READ_LEAST 65536

/* How often the timer comes, in ms. */
#define TICK_IDLE 100 /* keys expire, as Redis does it */
#define TICK_BUSY 10  /* so late may a client hear that its wait is over, or a fault begin */
#define TICK_SLOW 1   /* while a slow store lets commands wait */

/* --- executing --- */

/* Those who have said QUIT, or whom somebody has killed. */
static void end_clients(struct server *s)
{
    if (muster_redis_is_shut(s->store.redis))
        uv_stop(s->loop);
    for (uint32_t i = 0; i < MUSTER_CLIENTS_MAX; i++) {
        struct client *c = s->client[i];
        if (c && muster_redis_ends(s->store.redis, i)) {
            (void)client_output(c);
            c->ends = true;
        }
    }
}

/* Pass on what a command has left: messages, and the reply to its client. */
static void pass_on(struct server *s, struct client *c)
{
    if (s->store.out.pushes.used)
        server_deliver(s);
    muster_resp_write(client_output(c), muster_flat_written(&s->store.out.reply),
                      muster_redis_protocol(s->store.redis, c->number));
    bool waited = c->waits;
    c->waits = muster_redis_waits(s->store.redis, c->number);
    s->released = s->released || (waited && !c->waits);
    if (muster_redis_ending(s->store.redis))
        end_clients(s);
}

/* Clients that wait for data that is there now, or whose time is over. */
static void serve_waiting(struct server *s)
{
    uint32_t number;
    while (muster_redis_has_waiting(s->store.redis) && muster_served_next(&s->store, &number))
        pass_on(s, s->client[number]);
}

static void refuse(struct client *c)
{
    struct muster_buffer *output = client_output(c);
    muster_buffer_append(output, "-", 1);
    muster_buffer_append(output, c->reader.error, strlen(c->reader.error));
    muster_buffer_append(output, "\r\n", 2);
    c->ends = true;
}

/* Who is connected to an old primary finds a replica there. */
static void execute_behind(struct client *c)
{
    struct muster_redis *redis = c->server->store.redis;
    enum muster_redis_mode mode = muster_redis_get_mode(redis);
    muster_redis_set_mode(redis, mode ? mode : MUSTER_REDIS_REPLICA);
    muster_served_execute(&c->server->store, c->number, c->reader.argv, c->reader.count);
    muster_redis_set_mode(redis, mode);
}

/* The command that has been read. */
static void execute(struct client *c)
{
    struct server *s = c->server;
    if (server_is_order(c->reader.argv[0])) {
        server_obey(c, c->reader.argv, c->reader.count, client_output(c));
        server_deliver(s);
        return;
    }
    if (c->is_behind)
        execute_behind(c);
    else
        muster_served_execute(&s->store, c->number, c->reader.argv, c->reader.count);
    if (s->faults.group.layers > 0 && server_after_command(s, c->reader.argv[0]))
        client_reset(c);
    else
        pass_on(s, c);
    serve_waiting(s);
}

/* Whether a slow store lets the command wait that has been read. Nothing is read meanwhile, so that
 * its arguments stay where they are. */
static bool hold(struct client *c)
{
    struct server *s = c->server;
    if (s->faults.slow_ms == 0 || c->is_on_time || server_is_order(c->reader.argv[0]))
        return false;
    c->held_until = uv_now(s->loop) + s->faults.slow_ms;
    (void)uv_read_stop(&c->stream);
    return true;
}

/* Execute all commands that have come completely. */
static void run_input(struct client *c)
{
    if (c->held_until)
        return;
    while (!c->closing && !c->ends && !c->waits) {
        struct muster_bytes input = {c->input.at, c->input.used};
        enum muster_resp_result result = muster_resp_read(&c->reader, input);
        if (result == MUSTER_RESP_COMMAND) {
            if (hold(c))
                return;
            execute(c);
        }
        if (result == MUSTER_RESP_WRONG)
            refuse(c);
        else if (result == MUSTER_RESP_MORE)
            break;
    }
    c->is_on_time = false;
    muster_resp_shift(&c->reader, &c->input);
}

void server_pace(struct server *s)
{
    bool is_busy =
        s->scenario || s->faults.group.layers > 0 || muster_redis_has_waiting(s->store.redis);
    uint64_t tick = s->faults.slow_ms ? TICK_SLOW : is_busy ? TICK_BUSY : TICK_IDLE;
    if (tick == uv_timer_get_repeat(&s->timer))
        return;
    uv_timer_set_repeat(&s->timer, tick);
    (void)uv_timer_again(&s->timer);
}

void server_settle(struct server *s)
{
    server_deliver(s);
    serve_waiting(s);
    while (s->released) { /* they go on with what they have sent meanwhile */
        s->released = false;
        for (uint32_t i = 0; i < MUSTER_CLIENTS_MAX; i++)
            if (s->client[i] && !s->client[i]->waits)
                run_input(s->client[i]);
    }
    server_flush(s);
    server_pace(s);
}

/* --- reading --- */

static void on_room(uv_handle_t *handle, size_t, uv_buf_t *room)
{
    struct client *c = handle->data;
    size_t wanted = c->reader.bulk > READ_LEAST ? (size_t)c->reader.bulk + 2 : READ_LEAST;
    size_t has = c->input.used - c->reader.at;
    muster_buffer_reserve(&c->input, wanted > has + READ_LEAST ? wanted - has : READ_LEAST);
    *room = (uv_buf_t){.base = (char *)c->input.at + c->input.used,
                       .len = c->input.size - c->input.used};
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *)
{
    struct client *c = stream->data;
    if (size < 0) {
        client_close(c);
        return;
    }
    c->input.used += (size_t)size;
    run_input(c);
    server_settle(c->server);
}

void server_release_held(struct server *s)
{
    for (uint32_t i = 0; i < MUSTER_CLIENTS_MAX; i++) {
        struct client *c = s->client[i];
        if (!c || !c->held_until || uv_now(s->loop) < c->held_until)
            continue;
        c->held_until = 0;
        c->is_on_time = true; /* and so is what has come with it */
        execute(c);
        run_input(c);
        if (!c->closing && !c->held_until && uv_read_start(&c->stream, on_room, on_read))
            client_close(c);
    }
}

/* --- beginning --- */

/* "127.0.0.1:50000 127.0.0.1:6379"; of a Unix socket as Redis tells it. */
static void name_addresses(struct client *c, char text[64])
{
    struct sockaddr_in from = {0}, to = {0};
    int from_size = sizeof from, to_size = sizeof to;
    char from_name[16] = "", to_name[16] = "";
    if (c->handle.type != UV_TCP ||
        uv_tcp_getpeername(&c->tcp, (struct sockaddr *)&from, &from_size) ||
        uv_tcp_getsockname(&c->tcp, (struct sockaddr *)&to, &to_size)) {
        (void)snprintf(text, 64, "/:0 /:0");
        return;
    }
    (void)uv_ip4_name(&from, from_name, sizeof from_name);
    (void)uv_ip4_name(&to, to_name, sizeof to_name);
    (void)snprintf(text, 64, "%s:%u %s:%u", from_name, ntohs(from.sin_port), to_name,
                   ntohs(to.sin_port));
}

static uint32_t take_number(struct server *s, struct client *c)
{
    char addresses[64];
    uint32_t n = s->first_free;
    while (n < MUSTER_CLIENTS_MAX && s->client[n])
        n++;
    s->first_free = n;
    if (n < MUSTER_CLIENTS_MAX) {
        s->client[n] = c;
        c->is_behind = s->faults.group.address != s->faults.group.primary;
        name_addresses(c, addresses);
        muster_redis_connect(s->store.redis, n, muster_served_now(&s->store), addresses);
    }
    return n;
}

void server_accept(uv_stream_t *listener, int status)
{
    static const char full[] = "-ERR max number of clients reached\r\n";
    struct server *s = listener->data;
    struct client *c = status < 0 ? NULL : calloc(1, sizeof *c);
    if (!c)
        return;
    c->server = s;
    muster_resp_open(&c->reader);
    if (listener->type == UV_TCP)
        (void)uv_tcp_init(s->loop, &c->tcp);
    else
        (void)uv_pipe_init(s->loop, &c->pipe, 0);
    c->handle.data = c;
    c->number = MUSTER_CLIENTS_MAX;
    if (uv_accept(listener, &c->stream) == 0)
        c->number = take_number(s, c);
    if (c->number == MUSTER_CLIENTS_MAX) {
        uv_buf_t text = uv_buf_init((char *)(uintptr_t)full, sizeof full - 1);
        (void)uv_try_write(&c->stream, &text, 1);
        client_turn_away(c);
        return;
    }
    if (listener->type == UV_TCP)
        (void)uv_tcp_nodelay(&c->tcp, 1);
    if (uv_read_start(&c->stream, on_room, on_read))
        client_close(c);
}
