/* SPDX-License-Identifier: Apache-2.0 */
/* See native_http.h. */
#include "sim/hosts/native/native_run.h"

#include <string.h>

static void *on_opened(void *cookie, struct muster_supervisor_connection *c, int)
{
    struct native_http *x = cookie;
    x->is_open = true;
    if (x->request)
        muster_supervisor_send(c, x->request, strlen(x->request));
    x->on_change(x);
    return x;
}

static void on_received(void *cookie, const void *data, size_t size)
{
    struct native_http *x = cookie;
    http_response_read(&x->response, data, size, x->on_body, x);
    x->on_change(x);
}

static void on_closed(void *cookie, int error)
{
    struct native_http *x = cookie;
    x->is_closed = true;
    x->error = error;
    if (error == 0)
        http_response_end(&x->response);
    x->on_change(x);
}

const struct muster_supervisor_endpoint native_http_endpoint = {on_opened, on_received, on_closed};

void native_http_probe(struct native_http *x, struct native_node *n, const char *host,
                       uint16_t port, const char *path, bool is_loopback,
                       void (*on_change)(struct native_http *x))
{
    assert(!x->connection);
    *x = (struct native_http){.node = n, .request = path ? x->room : NULL, .on_change = on_change};
    if (path)
        (void)snprintf(x->room, sizeof x->room,
                       "GET %s HTTP/1.1\r\nHost: %s:%u\r\nConnection: close\r\n\r\n", path, host,
                       port);
    x->connection = muster_supervisor_connect(
        (int)n->index, is_loopback ? MUSTER_SUPERVISOR_LOOPBACK : (int)n->index, port,
        &native_http_endpoint, x);
}

void native_http_close(struct native_http *x)
{
    if (x->connection)
        muster_supervisor_disconnect(x->connection, false);
    x->connection = NULL;
}
