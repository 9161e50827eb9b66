/* SPDX-License-Identifier: Apache-2.0 */
/* The port to Redis: its requests, timers and closing. */
#include "live/redis/store.h"

#include "core/coordinator/subscription.h"
#include "live/port_memory.h"
#include "live/redis/store_address.h"
#include "live/redis/store_secrets.h"
#include "live/redis/store_sentinel.h"
#include "live/redis/store_session.h"

#include <assert.h>
#include <string.h>

static void on_idle(uv_idle_t *idle)
{
    struct muster_live_store *s = idle->data;
    uv_idle_stop(idle); /* new work below starts it again */
    for (struct store_connection *c = s->connections; c; c = c->next)
        if (c->state == STORE_NEW)
            store_address_connect(c);
    store_requests_tell(s);
}

static void dispatch(struct muster_live_store *s, struct store_request *r, bool subscription)
{
    const muster_time now = muster_live_clock();
    struct store_connection *c = subscription ? NULL : s->commands;
    const bool pause = !subscription && !c && !s->is_patient && now < s->connect_at;
    if (!r->command || pause) {
        store_request_end(s, r, MUSTER_STATUS_REFUSED);
        return;
    }
    if (s->sentinel)
        store_sentinel_check(s);
    store_wake_at(s, r->due);
    store_session_add(c ? c : store_connection_new(s, subscription, r->timeout), r);
}

/* ---- time ---- */

static void on_timer(uv_timer_t *timer)
{
    struct muster_live_store *s = timer->data;
    muster_time now = muster_live_clock();
    s->wake = MUSTER_NEVER;
    for (struct store_request *r; (r = store_request_take(&s->delayed));) {
        if (now < r->due)
            dispatch(s, r, false);
        else
            store_request_end(s, r, MUSTER_STATUS_REFUSED);
    }
    for (struct store_connection *c = s->connections; c; c = c->next)
        if (c->state != STORE_CLOSED) {
            store_connection_expire(c, now);
            store_session_confirm(c, now);
        }
    for (struct store_connection *c = s->connections; c; c = c->next) {
        if (c->state != STORE_CLOSED)
            store_wake_at(s, c->due);
        for (struct store_request *r = c->requests.first; r; r = r->next)
            store_wake_at(s, r->due);
    }
}

/* ---- the port ---- */

struct muster_live_store *muster_live_store_new(uv_loop_t *loop,
                                                const struct muster_live_store_config *config,
                                                const struct muster_live_sink *sink)
{
    struct muster_live_store *s = live_alloc(sizeof *s);
    s->loop = loop;
    s->config = *config;
    s->sink = *sink;
    s->wake = MUSTER_NEVER;
    uv_timer_init(loop, &s->timer);
    uv_idle_init(loop, &s->idle);
    s->timer.data = s->idle.data = s;
    s->on_idle = on_idle;
    s->on_timer = on_timer;
    s->handles = 2;
    char why[TEXT_MAX]; /* a connection says it again */
    (void)store_secrets_refresh(s, why); /* now, because many CAs take longer than a request may */
    store_address_init(s);
    uint64_t seed =
        0; /* without a random seed members may reconnect at the same moment, which is harmless */
    (void)uv_random(NULL, NULL, &seed, sizeof seed, 0, NULL);
    muster_reconnect_init(&s->reconnect, seed);
    return s;
}

static bool are_same_places(const struct muster_store_place *a, const struct muster_store_place *b)
{
    for (uint32_t i = 0; i < MUSTER_STORE_PLACES_MAX; i++)
        if (strcmp(a[i].host, b[i].host) != 0 || a[i].port != b[i].port)
            return false;
    return true;
}

bool muster_live_store_is_same_server(const struct muster_live_store_config *a,
                                      const struct muster_live_store_config *b)
{
    return are_same_places(a->place, b->place) && strcmp(a->path, b->path) == 0 &&
           are_same_places(a->sentinel.place, b->sentinel.place) &&
           strcmp(a->sentinel.master, b->sentinel.master) == 0 && a->database == b->database;
}

void muster_live_store_configure(struct muster_live_store *s,
                                 const struct muster_live_store_config *config)
{
    assert(muster_live_store_is_same_server(&s->config, config));
    const bool has_same_file =
        config->password_file[0] && strcmp(config->password_file, s->config.password_file) == 0;
    char password[sizeof config->password]; /* serves while that file cannot be read */
    memcpy(password, has_same_file ? s->config.password : config->password, sizeof password);
    s->config = *config;
    memcpy(s->config.password, password, sizeof password);
    explicit_bzero(password, sizeof password);
    if (s->sentinel)
        store_sentinel_configure(s);
}

void muster_live_store_request(struct muster_live_store *s, uint64_t tag, struct muster_bytes argv,
                               muster_dur timeout)
{
    assert(!s->closed);
    bool subscription = timeout == 0;
    muster_dur patience = subscription ? MUSTER_SUBSCRIPTION_CONFIRM_MAX : timeout;
    dispatch(s, store_request_new(s, tag, argv, patience), subscription);
}

static void on_closed(uv_handle_t *handle)
{
    store_release(handle->data);
}

void muster_live_store_close(struct muster_live_store *s, void (*closed)(void *cookie),
                             void *cookie)
{
    assert(!s->closed && closed);
    s->closed = closed;
    s->cookie = cookie;
    for (struct store_connection *c = s->connections; c; c = c->next) {
        if (c->state != STORE_CLOSED)
            store_connection_drop(c);
        store_requests_free(s, &c->requests);
    }
    store_requests_free(s, &s->ended);
    store_requests_free(s, &s->delayed);
    if (s->sentinel)
        store_sentinel_close(s);
    for (uint32_t i = 0; i < PLACES_MAX; i++)
        if (s->place[i].lookup)
            name_lookup_abandon(s->place[i].lookup);
    uv_close((uv_handle_t *)&s->timer, on_closed);
    uv_close((uv_handle_t *)&s->idle, on_closed);
}
