/* SPDX-License-Identifier: Apache-2.0 */
/* getaddrinfo on a detached thread: see name_lookup.h. */
#include "live/redis/name_lookup.h"

#include "live/port_memory.h"

#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>

struct name_lookup {
    struct muster_store_place name;
    name_lookup_done *done;
    void *cookie;
    uv_async_t ended;
    pthread_mutex_t lock; /* keeps the thread from signaling `ended` once that is closing */
    bool is_abandoned;
    atomic_int references; /* the loop and the thread */
    int status;
    struct addrinfo *list;
};

static void release(struct name_lookup *l)
{
    if (atomic_fetch_sub(&l->references, 1) > 1)
        return;
    if (l->list)
        freeaddrinfo(l->list);
    pthread_mutex_destroy(&l->lock);
    free(l);
}

static void report(struct name_lookup *l, int status)
{
    pthread_mutex_lock(&l->lock);
    l->status = status;
    if (!l->is_abandoned)
        uv_async_send(&l->ended);
    pthread_mutex_unlock(&l->lock);
}

static void *resolve(void *cookie)
{
    struct name_lookup *l = cookie;
    const struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM};
    char port[sizeof "65535"];
    uv_getaddrinfo_t request = {0};
    uv_loop_t own = {0}; /* a request without a callback only counts itself in it */
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    (void)snprintf(port, sizeof port, "%u", (unsigned)l->name.port);
    /* Unlike plain getaddrinfo, libuv's encodes international names. */
    const int status = uv_getaddrinfo(&own, &request, NULL, l->name.host, port, &hints);
    l->list = request.addrinfo;
    report(l, status);
    release(l);
    return NULL;
}

static void on_closed(uv_handle_t *ended)
{
    struct name_lookup *l = ended->data;
    const int status = l->is_abandoned ? UV_ECANCELED : l->status;
    l->done(l->cookie, l, status ? NULL : l->list, status ? uv_strerror(status) : NULL);
    release(l);
}

static void on_ended(uv_async_t *ended)
{
    uv_close((uv_handle_t *)ended, on_closed);
}

struct name_lookup *name_lookup_start(uv_loop_t *loop, const struct muster_store_place *name,
                                      name_lookup_done *done, void *cookie)
{
    struct name_lookup *l = live_alloc(sizeof *l);
    pthread_t thread;
    l->name = *name;
    l->done = done;
    l->cookie = cookie;
    atomic_init(&l->references, 2);
    pthread_mutex_init(&l->lock, NULL);
    uv_async_init(loop, &l->ended, on_ended);
    l->ended.data = l;
    const int error = pthread_create(&thread, NULL, resolve, l);
    if (error) {
        l->references = 1;
        report(l, uv_translate_sys_error(error));
    } else {
        pthread_detach(thread);
    }
    return l;
}

void name_lookup_abandon(struct name_lookup *l)
{
    pthread_mutex_lock(&l->lock);
    l->is_abandoned = true;
    pthread_mutex_unlock(&l->lock);
    if (!uv_is_closing((uv_handle_t *)&l->ended))
        on_ended(&l->ended);
}
