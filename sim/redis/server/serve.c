/* SPDX-License-Identifier: Apache-2.0 */
/* The server: listening, its clock, its end. */
#include "sim/redis/server/serve.h"

#include "sim/redis/server/server.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void on_signal(uv_signal_t *signal, int)
{
    uv_stop(signal->loop);
}

static void on_timer(uv_timer_t *timer)
{
    struct server *s = timer->data;
    muster_served_sweep(&s->store);
    if (s->scenario)
        server_play(s);
    server_end_faults(s, uv_now(s->loop));
    server_release_held(s);
    server_settle(s);
}

static void close_connection(uv_handle_t *handle, void *cookie)
{
    if (handle->data != cookie && !uv_is_closing(handle))
        client_close(handle->data);
}

static void close_all(struct server *s)
{
    uv_walk(s->loop, close_connection, s);
    server_stop_listening(s);
    uv_close((uv_handle_t *)&s->timer, NULL);
    for (int i = 0; i < 2; i++)
        uv_close((uv_handle_t *)&s->signals[i], NULL);
    (void)uv_run(s->loop, UV_RUN_DEFAULT);
}

static void start_timer(struct server *s)
{
    (void)uv_timer_init(s->loop, &s->timer);
    s->timer.data = s;
    (void)uv_timer_start(&s->timer, on_timer, 1, 1);
    server_pace(s);
}

static int run(struct server *s, const struct muster_serve_options *options)
{
    static const int numbers[] = {SIGINT, SIGTERM};
    for (int i = 0; i < 2; i++) {
        (void)uv_signal_init(s->loop, &s->signals[i]);
        s->signals[i].data = s;
        (void)uv_signal_start(&s->signals[i], on_signal, numbers[i]);
    }
    s->socket = options->socket;
    int result = options->scenario ? server_load(s, options->scenario, options->registry) : 0;
    if (result == 0)
        result = server_listen(s, options->port);
    if (result == 0 && fflush(stdout)) {
        fprintf(stderr, "muster redis: cannot write to standard output: %s\n", strerror(errno));
        result = -1;
    }
    start_timer(s);
    if (result == 0)
        (void)uv_run(s->loop, UV_RUN_DEFAULT);
    close_all(s);
    return s->has_failed ? -1 : result;
}

/* Null after a complaint. */
static struct server *new_server(uv_loop_t *loop)
{
    struct server *s = calloc(1, sizeof *s);
    (void)signal(SIGPIPE, SIG_IGN);
    if (!s || muster_served_open(&s->store)) {
        fprintf(stderr, "muster redis: no memory for a store\n");
        free(s);
        return NULL;
    }
    s->loop = loop;
    s->accept = server_accept;
    server_open_faults(s, NULL);
    return s;
}

struct server *server_start(uv_loop_t *loop)
{
    struct server *s = new_server(loop);
    if (!s)
        return NULL;
    s->is_quiet = true;
    start_timer(s);
    return server_listen(s, 0) == 0 ? s : NULL;
}

int muster_serve(const struct muster_serve_options *options)
{
    uv_loop_t loop;
    struct server *s = new_server(&loop);
    if (!s)
        return -1;
    int result = -1;
    if (uv_loop_init(s->loop) == 0) {
        result = run(s, options);
        (void)uv_loop_close(s->loop);
    }
    if (s->scenario)
        muster_scenario_free(s->scenario);
    free(s->played);
    muster_memory_free(&s->faults.memory);
    muster_served_close(&s->store);
    free(s);
    return result;
}
