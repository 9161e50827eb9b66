/* SPDX-License-Identifier: Apache-2.0 */
/* One connection of the store: opened, expired, replaced, lost. */
#include "live/redis/store_connection.h"

#include "live/port_memory.h"
#include "live/redis/store_reply.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void store_connection_step(struct store_connection *c)
{
    c->due = muster_time_add(muster_live_clock(), c->store->hung ? 2 * c->patience : c->patience);
    store_wake_at(c->store, c->due);
}

struct store_connection *store_connection_new_side(struct muster_live_store *s, uint32_t place,
                                                   muster_dur patience)
{
    struct store_connection *c = live_alloc(sizeof *c);
    c->store = s;
    c->state = STORE_NEW;
    c->began = muster_live_clock();
    c->patience = patience;
    c->due = MUSTER_NEVER;
    c->place = place;
    c->reply = muster_flat_writer_in(c->room, sizeof c->room);
    c->reader = store_reply_reader(&c->reply);
    if (s->config.path[0])
        uv_pipe_init(s->loop, &c->handle.pipe, 0);
    else
        uv_tcp_init(s->loop, &c->handle.tcp);
    c->handle.any.data = c->connect.data = c;
    s->handles++;
    c->next = s->connections;
    s->connections = c;
    store_wake(s);
    return c;
}

struct store_connection *store_connection_new(struct muster_live_store *s, bool subscription,
                                              muster_dur patience)
{
    assert(subscription || !s->commands);
    struct store_connection *c = store_connection_new_side(s, s->first, patience);
    c->subscription = subscription;
    c->places_left = s->places - 1;
    if (!subscription)
        s->commands = c;
    return c;
}

bool store_connection_is_side(const struct store_connection *c)
{
    return !c->subscription && c != c->store->commands;
}

static void on_closed(uv_handle_t *handle)
{
    struct store_connection *c = handle->data;
    struct muster_live_store *s = c->store;
    assert(!c->requests.first);
    struct store_connection **at = &s->connections;
    while (*at != c)
        at = &(*at)->next;
    *at = c->next;
    if (c->reader)
        redisReaderFree(c->reader);
    store_tls_free(c->tls);
    free(c);
    store_release(s);
}

/* Free the places in the queue that wait for late answers. */
static void forget_late(struct store_connection *c)
{
    struct store_requests all = c->requests;
    struct store_request *r;
    c->requests = (struct store_requests){0};
    while ((r = store_request_take(&all))) {
        if (r->late)
            store_request_free(c->store, r);
        else
            store_request_put(&c->requests, r);
    }
}

static void close_connection(struct store_connection *c)
{
    assert(c->state != STORE_CLOSED);
    c->state = STORE_CLOSED;
    forget_late(c);
    if (c->store->commands == c)
        c->store->commands = NULL;
    uv_close(&c->handle.any, on_closed);
}

void store_connection_drop(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    if (c == s->commands)
        s->connect_at = muster_time_add(c->began, muster_reconnect_pause(&s->reconnect));
    close_connection(c);
}

/* ---- the end ---- */

static void describe_place(const struct store_connection *c, const char *role, const char *why,
                           char *text, size_t size)
{
    const struct muster_live_store *s = c->store;
    const struct muster_store_place *p = &s->place[c->place].name;
    bool brackets = strchr(p->host, ':') != NULL;
    char place[PLACE_MAX];
    if (s->config.path[0])
        (void)snprintf(place, sizeof place, "%s%s", role, s->config.path);
    else if (c->state == STORE_ASKING)
        (void)snprintf(place, sizeof place, "%s%s", role, s->config.sentinel.master);
    else
        (void)snprintf(place, sizeof place, "%s%s%s%s:%" PRIu16 "%s%s%s", role, brackets ? "[" : "",
                       p->host, brackets ? "]" : "", p->port, c->address[0] ? " (" : "", c->address,
                       c->address[0] ? ")" : "");
    (void)snprintf(text, size, "%s%s%s", place, why ? ": " : "", why ? why : "");
}

void store_connection_say(struct store_connection *c, enum muster_live_level level,
                          const char *event, const char *why)
{
    char text[PLACE_MAX + TEXT_MAX];
    describe_place(c, c->subscription ? "subscription at " : "", why, text, sizeof text);
    c->store->sink.say(c->store->sink.host, level, event, text);
}

void store_connection_prefer(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    s->first = c->place;
    s->place[c->place].first = c->at;
    for (uint32_t i = 0; i < PLACES_MAX; i++) {
        s->place[i].wrong[0] = '\0';
        s->place[i].said = false;
    }
    store_connection_say(c, MUSTER_LIVE_INFO, "store_connected", NULL);
}

static void keep_reason(struct store_connection *c, const char *why)
{
    struct store_place *p = &c->store->place[c->place];
    describe_place(c, "", why, p->wrong, sizeof p->wrong);
}

/* Log why each address cannot be reached, once until a connection succeeds. */
static void say_refused(struct muster_live_store *s)
{
    for (uint32_t i = 0; i < PLACES_MAX; i++) {
        struct store_place *p = &s->place[i];
        if (p->wrong[0] && !p->said)
            s->sink.say(s->sink.host, MUSTER_LIVE_WARNING, "store_refused", p->wrong);
        p->said |= p->wrong[0] != '\0';
    }
}

static void end_requests(struct store_connection *c, uint16_t status)
{
    struct store_request *r;
    while ((r = store_request_take(&c->requests)))
        store_request_end(c->store, r, status);
}

/* Close the connection and give its requests to a new one, which need not wait. */
static struct store_connection *replace(struct store_connection *c)
{
    const bool is_side = store_connection_is_side(c);
    close_connection(c);
    struct store_connection *next =
        is_side ? store_connection_new_side(c->store, c->place, c->patience)
                : store_connection_new(c->store, c->subscription, c->patience);
    next->requests = c->requests;
    c->requests = (struct store_requests){0};
    return next;
}

bool store_connection_try_next(struct store_connection *c)
{
    if (c->addresses_left == 0 && c->places_left == 0)
        return false;
    struct store_connection *next = replace(c);
    next->began = c->began;
    next->places_left = c->places_left;
    next->place = c->place;
    if (c->addresses_left > 0) {
        next->resolved = true;
        next->at = c->at + 1;
        next->addresses_left = c->addresses_left - 1;
    } else {
        next->place = store_place_after(c->store, c->place);
        next->places_left--;
    }
    return true;
}

static void end_connection(struct store_connection *c)
{
    const bool sent = c->state == STORE_READY;
    store_connection_drop(c);
    end_requests(c, sent ? MUSTER_STATUS_UNKNOWN : MUSTER_STATUS_REFUSED);
}

static void end_subscriptions(struct muster_live_store *s)
{
    for (struct store_connection *c = s->connections; c; c = c->next)
        if (c->subscription && c->state != STORE_CLOSED)
            end_connection(c);
}

void store_connection_promote(struct store_connection *c)
{
    assert(c->state == STORE_READY && store_connection_is_side(c));
    c->store->commands = c;
    end_subscriptions(c->store);
    store_connection_prefer(c);
}

static void lose_commands(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    bool is_needed = false;
    for (const struct store_request *r = c->requests.first; r; r = r->next)
        is_needed |= r->query == STORE_QUERY_NONE;
    end_connection(c);
    end_subscriptions(s);
    if (c->is_cluster) /* any other node knows who owns the slot now */
        s->first = store_place_after(s, c->place);
    if (is_needed && muster_live_clock() >= s->connect_at) /* before the next request comes */
        (void)store_connection_new(s, false, c->patience);
}

void store_connection_lose(struct store_connection *c, const char *why)
{
    if (c->state == STORE_READY) {
        if (c->requests.first || !store_connection_is_side(c))
            store_connection_say(c, MUSTER_LIVE_WARNING, "store_disconnected", why);
        if (c == c->store->commands)
            lose_commands(c);
        else
            end_connection(c);
        return;
    }
    keep_reason(c, why);
    if (store_connection_try_next(c))
        return;
    end_connection(c);
    say_refused(c->store);
}

/* ---- time ---- */

/* A step towards the connection takes too long: it may hang on a lost packet, or on an address that
 * never answers. */
static void give_up_step(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    s->hung = true;
    keep_reason(
        c, c->state == STORE_HANDSHAKE
               ? "TLS: no handshake within the timeout; does the server speak TLS on this port?"
               : "no connection within the timeout");
    say_refused(s);
    if (store_connection_try_next(c))
        return;
    if (c->requests.first && !s->is_patient)
        (void)replace(c);
    else
        end_connection(c);
}

/* End the requests that are due while they wait for a connection. */
static void expire_waiting(struct store_connection *c, muster_time now)
{
    struct store_requests all = c->requests;
    struct store_request *r;
    c->requests = (struct store_requests){0};
    while ((r = store_request_take(&all))) {
        if (r->due > now)
            store_request_put(&c->requests, r);
        else
            store_request_end(c->store, r, MUSTER_STATUS_REFUSED);
    }
    if (c->subscription && !c->requests.first)
        store_connection_drop(c);
    else if (now >= c->due)
        give_up_step(c);
}

/* End the requests whose answers are late, but let the connection wait for these. */
static void expire_sent(struct store_connection *c, muster_time now)
{
    struct store_requests all = c->requests;
    struct store_request *r;
    c->requests = (struct store_requests){0};
    while ((r = store_request_take(&all))) {
        if (r->due <= now) {
            c->patience = r->timeout;
            if (c->due == MUSTER_NEVER)
                store_connection_step(c);
            r = store_request_late(c->store, r);
        }
        store_request_put(&c->requests, r);
    }
}

void store_connection_expire(struct store_connection *c, muster_time now)
{
    assert(c->state != STORE_CLOSED);
    if (c->state != STORE_READY)
        expire_waiting(c, now);
    else if (now >= (c->subscription ? c->requests.first->due : c->due))
        store_connection_lose(c, "no answer within the timeout");
    else if (!c->subscription)
        expire_sent(c, now);
}
