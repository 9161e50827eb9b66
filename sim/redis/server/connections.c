/* SPDX-License-Identifier: Apache-2.0 */
/* Connections: sending, and ending them. */
#include "sim/redis/server/server.h"

#include <assert.h>
#include <stdlib.h>

struct muster_buffer *client_output(struct client *c)
{
    if (!c->changed) {
        c->changed = true;
        c->next_changed = c->server->changed;
        c->server->changed = c;
    }
    return &c->output;
}

/* Messages for subscribers: the number of a client, then the message. */
void server_deliver(struct server *s)
{
    struct muster_flat_reader r = muster_flat_reader_of(muster_flat_written(&s->store.out.pushes));
    s->store.out.pushes.used = 0;
    while (r.left.size > 0) {
        struct muster_flat_value v;
        int error = muster_flat_next(&r, &v);
        assert(!error && v.type == MUSTER_FLAT_INTEGER);
        struct muster_bytes message = r.left;
        r.left = muster_resp_behind(message);
        message.size -= r.left.size;
        struct client *c = s->client[v.integer];
        uint8_t protocol = muster_redis_protocol(s->store.redis, (uint32_t)v.integer);
        if (!c)
            continue;
        muster_resp_write(client_output(c), message, protocol);
        if (c->waits && !muster_redis_waits(s->store.redis, c->number)) {
            c->waits = false; /* CLIENT UNBLOCK */
            s->released = true;
        }
    }
}

/* --- the end --- */

static void on_closed(uv_handle_t *handle)
{
    struct client *c = handle->data;
    muster_resp_close(&c->reader);
    free(c->input.at);
    free(c->output.at);
    free(c->sending.at);
    free(c);
}

static void leave_changed(struct client *c)
{
    struct client **at = &c->server->changed;
    while (*at && *at != c)
        at = &(*at)->next_changed;
    if (*at)
        *at = c->next_changed;
}

/* False when it has left already. */
static bool leave(struct client *c)
{
    struct server *s = c->server;
    if (c->closing)
        return false;
    c->closing = true;
    if (s->faults.downed_by == c) {
        s->faults.downed_by = NULL;
        s->faults.until[server_order_id(s, MUSTER_STORE_CRASH)] = uv_now(s->loop);
    }
    leave_changed(c);
    muster_redis_forget(s->store.redis, c->number);
    s->client[c->number] = NULL;
    if (c->number < s->first_free)
        s->first_free = c->number;
    return true;
}

void client_turn_away(struct client *c)
{
    c->closing = true;
    uv_close(&c->handle, on_closed);
}

void client_close(struct client *c)
{
    if (leave(c))
        uv_close(&c->handle, on_closed);
}

void client_reset(struct client *c)
{
    if (leave(c) && (c->handle.type != UV_TCP || uv_tcp_close_reset(&c->tcp, on_closed)))
        uv_close(&c->handle, on_closed);
}

void client_demote(struct client *c)
{
    static const char unblocked[] = "-UNBLOCKED force unblock from blocking operation, instance "
                                    "state changed (master -> replica?)\r\n";
    c->is_behind = true;
    if (!c->waits)
        return;
    muster_buffer_append(client_output(c), unblocked, sizeof unblocked - 1);
    muster_redis_forget(c->server->store.redis, c->number); /* no second reply may follow */
    c->ends = true;
}

/* --- sending --- */

static void send_output(struct client *c);

static void on_written(uv_write_t *write, int status)
{
    struct client *c = write->data;
    c->sending.used = 0;
    if (status < 0)
        client_close(c);
    else
        send_output(c);
}

static void send_output(struct client *c)
{
    if (c->closing || c->sending.used)
        return;
    if (c->output.used) {
        uv_buf_t all = {.base = (char *)c->output.at, .len = c->output.used};
        int sent = uv_try_write(&c->stream, &all, 1);
        if (sent < 0 && sent != UV_EAGAIN) {
            client_close(c);
            return;
        }
        size_t done = sent > 0 ? (size_t)sent : 0;
        if (done < c->output.used) {
            struct muster_buffer swap = c->sending;
            c->sending = c->output;
            c->output = swap;
            uv_buf_t rest = {.base = (char *)c->sending.at + done, .len = c->sending.used - done};
            c->write.data = c;
            if (uv_write(&c->write, &c->stream, &rest, 1, on_written))
                client_close(c);
            return;
        }
        c->output.used = 0;
    }
    if (c->ends)
        client_close(c);
}

void server_flush(struct server *s)
{
    while (s->changed) {
        struct client *c = s->changed;
        s->changed = c->next_changed;
        c->changed = false;
        send_output(c);
    }
}
