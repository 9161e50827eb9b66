/* SPDX-License-Identifier: Apache-2.0 */
/* What the server listens on. */
#include "sim/redis/server/server.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BACKLOG 511

static int complain(const char *what, const char *name, int error)
{
    fprintf(stderr, "muster redis: %s %s: %s\n", what, name, uv_strerror(error));
    return -1;
}

static void on_closed(uv_handle_t *handle)
{
    free(handle);
}

static void close_one(uv_stream_t **handle)
{
    if (*handle)
        uv_close((uv_handle_t *)*handle, on_closed);
    *handle = NULL;
}

/* Take the port, without accepting anything yet. */
static int bind_port(struct server *s)
{
    uv_tcp_t *tcp = calloc(1, sizeof *tcp);
    if (!tcp)
        return UV_ENOMEM;
    (void)uv_tcp_init(s->loop, tcp);
    tcp->data = s;
    s->tcp = (uv_stream_t *)tcp;
    return uv_tcp_bind(tcp, (const struct sockaddr *)&s->address, 0);
}

static int listen_on_port(struct server *s)
{
    char name[16];
    int size = sizeof s->address;
    (void)snprintf(name, sizeof name, "port %u", ntohs(s->address.sin_port));
    int error = s->tcp ? 0 : bind_port(s);
    if (!error)
        error = uv_listen(s->tcp, BACKLOG, s->accept);
    if (!error)
        error = uv_tcp_getsockname((uv_tcp_t *)s->tcp, (struct sockaddr *)&s->address, &size);
    return error ? complain("cannot listen on", name, error) : 0;
}

static int listen_on_socket(struct server *s)
{
    uv_pipe_t *pipe = calloc(1, sizeof *pipe);
    if (!pipe)
        return complain("cannot listen on", s->socket, UV_ENOMEM);
    (void)uv_pipe_init(s->loop, pipe, 0);
    pipe->data = s;
    s->pipe = (uv_stream_t *)pipe;
    int error = uv_pipe_bind(pipe, s->socket);
    if (!error)
        error = uv_listen(s->pipe, BACKLOG, s->accept);
    return error ? complain("cannot listen on", s->socket, error) : 0;
}

int server_listen(struct server *s, uint16_t port)
{
    (void)uv_ip4_addr("127.0.0.1", port, &s->address);
    if (listen_on_port(s) || (s->socket && listen_on_socket(s)))
        return -1;
    if (s->is_quiet)
        return 0;
    printf("listening on 127.0.0.1:%u\n", ntohs(s->address.sin_port));
    if (s->socket)
        printf("listening on %s\n", s->socket);
    return 0;
}

void server_stop_listening(struct server *s)
{
    close_one(&s->tcp);
    close_one(&s->pipe);
}

void server_listen_no_more(struct server *s)
{
    server_stop_listening(s);
    (void)bind_port(s); /* an error comes out when it listens again */
}

void server_listen_again(struct server *s)
{
    if (listen_on_port(s) || (s->socket && listen_on_socket(s))) {
        s->has_failed = true;
        uv_stop(s->loop);
    }
}
