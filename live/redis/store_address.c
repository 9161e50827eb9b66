/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the address of Redis and connects to it. */
#include "live/redis/store_address.h"

#include "live/forks.h"
#include "live/redis/store_sentinel.h"
#include "live/redis/store_session.h"

#include <assert.h>
#include <string.h>
#include <sys/un.h>

/* True if a socket is connected to itself. That happens on loopback when nobody listens on the port
 * and the kernel chooses the same port for our side. */
static bool is_own_peer(const struct store_connection *c)
{
    struct sockaddr_storage own = {0}, peer = {0};
    int size = sizeof own, peer_size = sizeof peer;
    return uv_tcp_getsockname(&c->handle.tcp, (struct sockaddr *)&own, &size) == 0 &&
           uv_tcp_getpeername(&c->handle.tcp, (struct sockaddr *)&peer, &peer_size) == 0 &&
           size == peer_size && memcmp(&own, &peer, (size_t)size) == 0;
}

static void on_connect(uv_connect_t *connect, int status)
{
    struct store_connection *c = connect->data;
    if (c->state == STORE_CLOSED)
        return; /* closed meanwhile */
    if (status == 0 && !c->store->config.path[0] && is_own_peer(c))
        status = UV_ECONNREFUSED;
    if (status == 0)
        store_session_begin(c);
    else
        store_connection_lose(c, uv_strerror(status));
}

static void own_socket(const struct store_connection *c)
{
    uv_os_fd_t fd;
    if (uv_fileno(&c->handle.any, &fd) == 0)
        (void)live_own(fd);
}

static void connect_path(struct store_connection *c)
{
    const char *path = c->store->config.path;
    if (strlen(path) >= sizeof(((struct sockaddr_un *)0)->sun_path)) {
        store_connection_lose(c, "the path is too long for a socket"); /* libuv would truncate it */
        return;
    }
    c->state = STORE_CONNECTING;
    store_connection_step(c);
    uv_pipe_connect(&c->connect, &c->handle.pipe, path, on_connect);
    own_socket(c);
}

static void connect_address(struct store_connection *c)
{
    const struct store_place *p = &c->store->place[c->place];
    assert(p->count > 0);
    if (!c->resolved) {
        c->resolved = true;
        c->at = p->first;
        c->addresses_left = p->count - 1;
    }
    c->at %= p->count;
    const struct sockaddr *address = (const struct sockaddr *)&p->address[c->at];
    if (!p->literal && address->sa_family == AF_INET6) /* uv_ip_name() needs libuv 1.43 */
        (void)uv_ip6_name((const void *)address, c->address, sizeof c->address);
    else if (!p->literal)
        (void)uv_ip4_name((const void *)address, c->address, sizeof c->address);
    c->state = STORE_CONNECTING;
    store_connection_step(c);
    int status = uv_tcp_connect(&c->connect, &c->handle.tcp, address, on_connect);
    own_socket(c);
    if (status != 0)
        on_connect(&c->connect, status);
}

/* ---- names ---- */

static void keep_addresses(struct store_place *p, const struct addrinfo *list)
{
    assert(list); /* a successful lookup has at least one address */
    p->count = 0;
    for (; list && p->count < ADDRESSES_MAX; list = list->ai_next)
        memcpy(&p->address[p->count++], list->ai_addr, list->ai_addrlen);
}

static void use_addresses(struct muster_live_store *s, uint32_t place, const struct addrinfo *list,
                          const char *error)
{
    struct store_place *p = &s->place[place];
    p->lookup = NULL;
    if (!error)
        keep_addresses(p, list);
    p->fresh = !error;
    for (struct store_connection *c = s->connections; c; c = c->next) {
        if (c->state != STORE_RESOLVING || c->place != place)
            continue;
        p->fresh = false;
        if (error)
            store_connection_lose(c, error);
        else
            connect_address(c);
    }
}

static void on_resolved(void *cookie, const struct name_lookup *lookup, const struct addrinfo *list,
                        const char *error)
{
    struct muster_live_store *s = cookie;
    for (uint32_t i = 0; i < PLACES_MAX; i++)
        if (s->place[i].lookup == lookup)
            use_addresses(s, i, list, error);
    store_release(s);
}

static void resolve_name(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    struct store_place *p = &s->place[c->place];
    c->state = STORE_RESOLVING;
    store_connection_step(c);
    if (p->lookup)
        return;
    p->lookup = name_lookup_start(s->loop, &p->name, on_resolved, s);
    s->handles++;
}

static void connect_place(struct store_connection *c)
{
    struct store_place *p = &c->store->place[c->place];
    if (p->literal || p->fresh || (c->resolved && p->count > 0)) {
        p->fresh = false;
        connect_address(c);
    } else {
        resolve_name(c);
    }
}

static void on_primary(struct muster_live_store *s, const struct muster_store_place *primary,
                       const char *why)
{
    const struct muster_store_place *known = &s->place[0].name;
    if (primary && (primary->port != known->port || strcmp(primary->host, known->host) != 0)) {
        if (s->commands && s->commands->state >= STORE_CONNECTING)
            store_connection_lose(s->commands, "Sentinel names another primary");
        store_place_set(&s->place[0], primary);
    }
    for (struct store_connection *c = s->connections; c; c = c->next) {
        const bool lost_lookup = c->state == STORE_RESOLVING && !s->place[0].lookup;
        if ((c->state == STORE_ASKING || lost_lookup) && primary)
            connect_place(c);
        else if (c->state == STORE_ASKING)
            store_connection_lose(c, why);
    }
}

void store_address_connect(struct store_connection *c)
{
    struct muster_live_store *s = c->store;
    assert(c->state == STORE_NEW);
    if (s->config.path[0]) {
        connect_path(c);
    } else if (s->sentinel && !c->resolved) {
        c->state = STORE_ASKING;
        store_sentinel_ask(s, c->patience);
    } else {
        connect_place(c);
    }
}

void store_address_init(struct muster_live_store *s)
{
    const struct muster_live_store_config *f = &s->config;
    s->places = f->path[0] || f->sentinel.master[0] ? 1 : f->places;
    assert(s->places >= 1 && s->places <= MUSTER_STORE_PLACES_MAX);
    if (f->sentinel.master[0])
        store_sentinel_open(s, on_primary);
    else if (!f->path[0])
        for (uint32_t i = 0; i < s->places; i++)
            store_place_set(&s->place[i], &f->place[i]);
}
