/* SPDX-License-Identifier: Apache-2.0 */
/* The protocol on a connected socket: authenticate, send requests, handle replies. */
#include "live/redis/store_session.h"

#include "core/base/text.h"
#include "core/coordinator/subscription.h"
#include "live/port_memory.h"
#include "live/redis/store_cluster.h"
#include "live/redis/store_reply.h"
#include "live/redis/store_secrets.h"
#include "live/reserve.h"

#include <assert.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define KEEPALIVE_IDLE     15 /* s; a dead peer is noticed after 30 */
#define KEEPALIVE_INTERVAL 5
#define KEEPALIVE_PROBES   3
#define FRAMING            64 /* bytes of RESP beside the content of the longest reply */
#define SLOTS_EVERY        (10 * MUSTER_SECOND)

/* ---- sending ---- */

struct sending {
    uv_write_t write;
    char *bytes;
};

static void on_sent(uv_write_t *write, int status)
{
    struct store_connection *c = write->data;
    struct sending *sending = (struct sending *)write;
    free(sending->bytes);
    free(sending);
    /* If the server has closed the connection, read the rest first: it may contain the reason. */
    bool read = status == UV_EPIPE || status == UV_ECONNRESET;
    if (status != 0 && !read && c->state != STORE_CLOSED)
        store_connection_lose(c, uv_strerror(status));
}

/* Write to the socket, and free the bytes afterwards. */
static void send_bytes(struct store_connection *c, char *bytes, size_t size)
{
    struct sending *sending = live_alloc(sizeof *sending);
    uv_buf_t buffer = uv_buf_init(bytes, (unsigned)size);
    sending->bytes = bytes;
    sending->write.data = c;
    int status = uv_write(&sending->write, &c->handle.stream, &buffer, 1, on_sent);
    if (status != 0)
        on_sent(&sending->write, status);
}

static void send_tls_output(struct store_connection *c)
{
    size_t size;
    char *bytes = c->state == STORE_CLOSED ? NULL : store_tls_output(c->tls, &size);
    if (bytes)
        send_bytes(c, bytes, size);
}

/* Send a command, and free it afterwards. */
static void send_command(struct store_connection *c, char *command, size_t size)
{
    char why[STORE_TLS_WHY_MAX];
    if (!c->tls) {
        send_bytes(c, command, size);
        return;
    }
    const bool is_encrypted = store_tls_write(c->tls, command, size, why);
    free(command);
    if (is_encrypted)
        send_tls_output(c);
    else
        store_connection_lose(c, why);
}

static void run_out_of_memory(struct store_connection *c)
{
    live_memory_failed();
    store_connection_lose(c, "out of memory");
}

static void send_words(struct store_connection *c, int count, const char **argument)
{
    char *command;
    int size = redisFormatCommandArgv(&command, count, argument, NULL);
    if (size > 0)
        send_command(c, command, (size_t)size);
    else
        run_out_of_memory(c);
}

/* The request keeps its command, for a redirect or to confirm a subscription. */
static void send_request(struct store_connection *c, struct store_request *r)
{
    assert(c->state == STORE_READY && r->command);
    if (r->due == MUSTER_NEVER) { /* store->is_patient */
        r->due = muster_time_add(muster_live_clock(), r->timeout);
        store_wake_at(c->store, r->due);
    }
    if (r->is_asking)
        send_words(c, 1, (const char *[]){"ASKING"});
    if (c->state == STORE_READY)
        send_command(c, memcpy(live_alloc(r->size), r->command, r->size), r->size);
}

void store_session_add(struct store_connection *c, struct store_request *r)
{
    assert(c->state != STORE_CLOSED && r->command);
    store_request_put(&c->requests, r);
    if (c->state == STORE_READY)
        send_request(c, r);
}

void store_session_confirm(struct store_connection *c, muster_time now)
{
    if (c->state != STORE_READY || !c->subscription || now < c->due)
        return;
    struct store_request *r = c->requests.first;
    c->due = MUSTER_NEVER;
    r->due = muster_time_add(now, MUSTER_SUBSCRIPTION_CONFIRM_MAX);
    send_request(c, r);
}

static void become_ready(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    c->state = STORE_READY;
    c->due = MUSTER_NEVER;
    s->hung = false;
    s->place[c->place].auth_refused[0] = '\0';
    if (!store_connection_is_side(c))
        store_connection_prefer(c);
    for (struct store_request *r = c->requests.first, *next; r && c->state == STORE_READY;
         r = next) {
        next = r->next;
        send_request(c, r);
    }
}

/* ---- the store's own queries ---- */

static void send_query(struct store_connection *c, enum store_query query, const char *command,
                       const char *argument)
{
    struct store_request *r = store_request_placeholder(c->store);
    r->query = query;
    store_request_put(&c->requests, r);
    send_words(c, 2, (const char *[]){command, argument});
}

/* Queries follow an answer, so that they do not delay the first request on a connection. */
static void send_queries(struct store_connection *c)
{
    const struct muster_live_store *s = c->store;
    if (c == s->commands && c->wants_policy) {
        c->wants_policy = false;
        send_query(c, STORE_QUERY_MEMORY, "INFO", "memory");
    }
    if (c == s->commands && c->is_cluster && !s->has_long_slot_map &&
        c->answered_at >= c->slots_due) {
        c->slots_due = muster_time_add(c->answered_at, SLOTS_EVERY);
        send_query(c, STORE_QUERY_SLOTS, "CLUSTER", "SLOTS");
    }
}

static void report_eviction(struct store_connection *c, struct muster_bytes info)
{
    struct muster_live_store *s = c->store;
    const struct muster_bytes policy = store_reply_eviction(info);
    char text[TEXT_MAX];
    if (muster_text_equal(policy, s->policy))
        return;
    (void)snprintf(s->policy, sizeof s->policy, "%.*s", (int)policy.size, (const char *)policy.at);
    (void)snprintf(text, sizeof text,
                   "maxmemory-policy %s may evict the leader record, which can cost a failover; "
                   "use noeviction",
                   s->policy);
    if (policy.size > 0)
        store_connection_say(c, MUSTER_LIVE_WARNING, "store_may_evict", text);
}

/* ---- answers ---- */

/* Redis refused the login. ACLs are not replicated, so try the next address; after the last one,
 * answer every waiting request with the error. Remove the part that may repeat the password: Redis
 * quotes the arguments of unknown commands. */
static void handle_refused_login(struct store_connection *c, struct muster_bytes flat)
{
    struct muster_live_store *s = c->store;
    struct muster_bytes line = {flat.at + MUSTER_FLAT_HEAD, flat.size - MUSTER_FLAT_HEAD};
    uint8_t room[MUSTER_FLAT_HEAD + TEXT_MAX];
    char text[TEXT_MAX];
    struct store_request *r;
    line = store_reply_harmless(line, s->config.password);
    (void)snprintf(text, sizeof text, "%.*s", (int)line.size, (const char *)line.at);
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&w, MUSTER_FLAT_ERROR, text);
    if (strcmp(s->place[c->place].auth_refused, text) != 0)
        store_connection_say(c, MUSTER_LIVE_ERROR, "store_auth_refused", text);
    memcpy(s->place[c->place].auth_refused, text, sizeof text);
    if (store_connection_try_next(c))
        return;
    store_connection_drop(c);
    while (
        (r = store_request_take(&c->requests))) /* none is left if the store was closed meanwhile */
        store_request_answer(s, r, muster_flat_written(&w));
}

/* True if a server sends this error to a new connection and closes it, whatever the request was.
 * text: the reason for the log. */
static bool is_farewell(struct muster_bytes flat, char text[TEXT_MAX])
{
    /* A node of a Redis Cluster goes on with " + cluster connections reached". */
    static const char full[] = "ERR max number of clients", denied[] = "DENIED ";
    if (flat.at[0] != MUSTER_FLAT_ERROR)
        return false;
    (void)snprintf(text, TEXT_MAX, "%.*s", (int)(flat.size - MUSTER_FLAT_HEAD),
                   (const char *)flat.at + MUSTER_FLAT_HEAD);
    if (strncmp(text, full, strlen(full)) != 0)
        return strncmp(text, denied, strlen(denied)) == 0; /* this text explains itself */
    const size_t length = strlen(text);
    (void)snprintf(text + length, TEXT_MAX - length,
                   "; raise maxclients, or close what nobody uses");
    return true;
}

static void ask_identity(struct store_connection *c)
{
    c->state = STORE_IDENTIFY;
    store_connection_step(c);
    send_words(c, 2, (const char *[]){"CLUSTER", "SLOTS"});
}

static void handle_identity(struct store_connection *c, struct muster_bytes flat)
{
    if (store_cluster_identify(c, flat))
        become_ready(c);
    else
        store_connection_lose(c, "its CLUSTER SLOTS names no node of our Redis Cluster");
}

/* Any error but NOAUTH only means that the server does not know HELLO. */
static void handle_hello(struct store_connection *c, struct muster_bytes flat)
{
    struct muster_live_store *s = c->store;
    const bool is_replica = store_reply_has_field(flat, "role", "replica") ||
                            store_reply_has_field(flat, "role", "slave");
    s->is_cluster = store_reply_has_field(flat, "mode", "cluster");
    c->is_cluster = s->is_cluster && !s->config.path[0] && !s->sentinel;
    c->wants_policy = s->is_cluster || store_reply_has_field(flat, "mode", "standalone");
    if (is_replica && !c->is_cluster)
        store_connection_lose(c, "a read-only replica; let the address lead to the primary");
    else if (store_reply_is_error(flat, "NOAUTH") && c->places_left + c->addresses_left > 0)
        handle_refused_login(c, flat);
    else if (!c->is_cluster && s->places > 1 && c->place >= s->config.places)
        store_connection_lose(c, "not a node of a Redis Cluster"); /* its address was reused */
    else if (store_cluster_must_identify(c))
        ask_identity(c);
    else
        become_ready(c);
}

/* Handle an answer to AUTH, SELECT or HELLO, which comes last. */
static void handle_setup_answer(struct store_connection *c, struct muster_bytes flat)
{
    char text[TEXT_MAX];
    assert(c->setup > 0 && flat.size >= MUSTER_FLAT_HEAD);
    bool hello = --c->setup == 0;
    if (is_farewell(flat, text))
        store_connection_lose(c, text);
    else if (hello)
        handle_hello(c, flat);
    else if (flat.at[0] == MUSTER_FLAT_ERROR)
        handle_refused_login(c, flat);
    else if (flat.at[0] != MUSTER_FLAT_STATUS)
        store_connection_lose(c, "no answer to AUTH or SELECT");
}

/* A confirmed subscription has heard something. */
static void expect_push(struct store_connection *c)
{
    c->due = muster_time_add(muster_live_clock(), MUSTER_SUBSCRIPTION_QUIET_MAX);
    store_wake_at(c->store, c->due);
}

static void handle_push(struct store_connection *c, struct muster_bytes flat)
{
    struct store_request *r = c->requests.first;
    assert(r && r == c->requests.last);
    switch (store_reply_push(flat)) {
    case STORE_PUSH_MESSAGE:
        if (r->due == MUSTER_NEVER)
            expect_push(c);
        store_tell(c->store, MUSTER_IN_PUSH, MUSTER_STATUS_OK, r->tag, flat);
        return;
    case STORE_PUSH_CONFIRMATION:
        r->due = MUSTER_NEVER;
        expect_push(c);
        return;
    case STORE_PUSH_NONE:
        break;
    }
    if (r->due == MUSTER_NEVER) {
        store_connection_lose(c, "neither a message nor a confirmation");
        return;
    }
    store_connection_drop(c);
    store_request_answer(c->store, store_request_take(&c->requests), flat);
}

static void handle_reply(struct store_connection *c, struct muster_bytes flat)
{
    struct muster_live_store *s = c->store;
    struct store_request *r = store_request_take(&c->requests);
    struct store_connection *next;
    c->due = MUSTER_NEVER;
    if (c->requests.first && c->requests.first->late)
        store_connection_step(c);
    if (r->query == STORE_QUERY_SLOTS) {
        store_cluster_learn(c, flat);
    } else if (r->query == STORE_QUERY_MEMORY) {
        report_eviction(c, flat);
    } else if (muster_reconnect_wanted(&s->reconnect, flat)) {
        store_connection_lose(c, "it has become a read-only replica");
    } else if (c->is_cluster && store_cluster_route(c, r, flat, &next)) {
        if (next)
            store_session_add(next, r);
        send_queries(c); /* a node that only redirects must still tell us of new nodes */
        return;
    }
    send_queries(c);
    if (r->late)
        store_request_free(s, r);
    else
        store_request_answer(s, r, flat); /* last, because it may close the store */
}

static void handle_answer(struct store_connection *c, struct muster_bytes flat)
{
    if (c->state == STORE_SETUP)
        handle_setup_answer(c, flat);
    else if (c->state == STORE_IDENTIFY)
        handle_identity(c, flat);
    else if (c->subscription)
        handle_push(c, flat);
    else if (!c->requests.first)
        store_connection_lose(c, "an answer that nobody asked for");
    else if (c->requests.first->is_asking)
        c->requests.first->is_asking = false; /* if ASKING failed, the command is redirected */
    else
        handle_reply(c, flat);
}

/* ---- reading ---- */

static bool awaits_our_slots(const struct store_connection *c)
{
    if (c->state == STORE_IDENTIFY)
        return c->place < c->store->config.places;
    return c->requests.first && c->requests.first->query == STORE_QUERY_SLOTS;
}

static void handle_answers(struct store_connection *c)
{
    const redisReader *reader = c->reader;
    while (c->state != STORE_CLOSED) {
        void *reply;
        if (redisReaderGetReply(c->reader, &reply) != REDIS_OK) {
            c->store->has_long_slot_map |= c->reply.full && awaits_our_slots(c);
            store_connection_lose(c, store_reply_error(reader));
            return;
        }
        if (!reply)
            break;
        struct muster_bytes flat = muster_flat_written(&c->reply);
        c->reply = muster_flat_writer_in(c->room, sizeof c->room);
        handle_answer(c, flat);
    }
    /* an incomplete value that is too long already; the reader would go on collecting it */
    if (c->state != STORE_CLOSED && reader->len - reader->pos > sizeof c->room + FRAMING)
        store_connection_lose(c, "a reply too long");
}

static void handle_plain_bytes(struct store_connection *c, const char *bytes, size_t size)
{
    if (!c->reader || redisReaderFeed(c->reader, bytes, size) != REDIS_OK)
        run_out_of_memory(c);
    else
        handle_answers(c);
}

/* Decrypt all that has come. The store's buffer is free again: TLS has copied it. */
static void handle_tls_bytes(struct store_connection *c)
{
    char why[STORE_TLS_WHY_MAX], *room = c->store->chunk;
    int size = 1;
    while (size > 0 && c->state != STORE_CLOSED) {
        size = store_tls_read(c->tls, room, sizeof c->store->chunk, why);
        if (size > 0)
            handle_plain_bytes(c, room, (size_t)size);
    }
    if (size < 0)
        store_connection_lose(c, why);
    else
        send_tls_output(c); /* the server may have asked for new keys */
}

/* ---- the beginning ---- */

static void set_up_socket(struct store_connection *c)
{
    const int interval = KEEPALIVE_INTERVAL, probes = KEEPALIVE_PROBES;
    uv_os_fd_t fd;
    if (uv_fileno(&c->handle.any, &fd) != 0)
        return;
    /* Errors do not matter. Keepalive finds a dead peer while nothing is asked. */
    (void)uv_tcp_nodelay(&c->handle.tcp, 1);
    (void)uv_tcp_keepalive(&c->handle.tcp, 1, KEEPALIVE_IDLE);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &interval, sizeof interval);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_KEEPCNT, &probes, sizeof probes);
}

static void send_setup(struct store_connection *c, int count, const char **argument)
{
    c->setup++;
    send_words(c, count, argument);
}

static void log_in(struct store_connection *c)
{
    const struct muster_live_store_config *f = &c->store->config;
    const char *auth[] = {"AUTH", f->user, f->password}, *auth_default[] = {"AUTH", f->password};
    char number[16];
    const char *select[] = {"SELECT", number},
               *hello[] = {"HELLO", "2"}; /* any user may run HELLO */
    assert(c->setup == 0);
    c->state = STORE_SETUP;
    store_connection_step(c);
    (void)snprintf(number, sizeof number, "%" PRIu32, f->database);
    if (f->password[0])
        send_setup(c, f->user[0] ? 3 : 2, f->user[0] ? auth : auth_default);
    if (f->database != 0 && c->state == STORE_SETUP)
        send_setup(c, 2, select);
    if (c->state == STORE_SETUP)
        send_setup(c, 2, hello);
}

static void shake_hands(struct store_connection *c)
{
    char why[STORE_TLS_WHY_MAX];
    const int result = store_tls_handshake(c->tls, why);
    send_tls_output(c); /* after a failure this tells the server why */
    if (result < 0 && c->state == STORE_HANDSHAKE)
        store_connection_lose(c, why);
    else if (result > 0 && c->state == STORE_HANDSHAKE)
        log_in(c);
}

static void begin_handshake(struct store_connection *c)
{
    const struct muster_live_store *s = c->store;
    const char *name = s->config.tls.server_name;
    char why[STORE_TLS_WHY_MAX];
    c->tls = store_tls_new(s->tls, name[0] ? name : s->place[c->place].name.host, why);
    if (!c->tls) {
        store_connection_lose(c, why);
        return;
    }
    c->state = STORE_HANDSHAKE;
    store_connection_step(c);
    shake_hands(c);
}

static void on_alloc(uv_handle_t *handle, size_t, uv_buf_t *buffer)
{
    struct muster_live_store *s = ((struct store_connection *)handle->data)->store;
    *buffer = uv_buf_init(s->chunk, sizeof s->chunk);
}

/* A port for TLS closes a plain connection without a word. */
static void lose_socket(struct store_connection *c, int error)
{
    char why[TEXT_MAX];
    const bool may_want_tls = c->state == STORE_SETUP && !c->tls && !c->store->config.path[0];
    (void)snprintf(why, sizeof why, "%s%s",
                   error == UV_EOF ? "closed by the store" : uv_strerror(error),
                   may_want_tls ? "; if this port speaks TLS, set 'tls'" : "");
    store_connection_lose(c, why);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer)
{
    struct store_connection *c = stream->data;
    if (size < 0) {
        lose_socket(c, (int)size);
    } else if (!c->tls) {
        handle_plain_bytes(c, buffer->base, (size_t)size);
    } else if (!store_tls_input(c->tls, buffer->base, (size_t)size)) {
        run_out_of_memory(c);
    } else {
        if (c->state == STORE_HANDSHAKE)
            shake_hands(c);
        if (c->state >= STORE_SETUP && c->state <= STORE_READY)
            handle_tls_bytes(c);
    }
}

void store_session_begin(struct store_connection *c)
{
    const struct muster_live_store_config *f = &c->store->config;
    char why[TEXT_MAX];
    assert(c->state == STORE_CONNECTING);
    if (!f->path[0])
        set_up_socket(c);
    int status = uv_read_start(&c->handle.stream, on_alloc, on_read);
    if (status != 0)
        store_connection_lose(c, uv_strerror(status));
    else if (!store_secrets_refresh(c->store, why))
        store_connection_lose(c, why);
    else if (f->tls.on)
        begin_handshake(c);
    else
        log_in(c);
}
