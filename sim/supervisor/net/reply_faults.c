/* SPDX-License-Identifier: Apache-2.0 */
/* Spoils the reply to one request, as a proxy on the client's side of the connection would. The
 * reply is the first new data that the server sends once the request has reached it, unless
 * the request reader knows better. */
#include "sim/supervisor/net/socket_state.h"

#define TIME_TO_READ (20 * MILLISECOND) /* half of a reply */
/* The silence that makes a connection idle: after a reply, after a request, and after a reply once
 * the connection has been too busy for that for SECOND. */
#define IDLE         (100 * MILLISECOND)
#define IDLE_WAITING SECOND
#define IDLE_BUSY    MILLISECOND

static struct sv_socket *find_end(uint64_t connection, bool is_client)
{
    FOR_EACH_CANDIDATE (end, BY_CONNECTION, connection)
        if (end->tcp.connection == connection && end->tcp.is_client == is_client &&
            end->state == CONNECTED)
            return end;
    return NULL;
}

static bool strikes(const struct sv_socket *s)
{
    const struct muster_supervisor_callbacks *c = &sv.options.callbacks;
    return !s->is_orphan && s->state == CONNECTED && c->spoils_reply &&
           c->spoils_reply(sv.options.cookie, s->tcp.fault.tag);
}

static void reset_server(const struct sv_socket *client)
{
    struct sv_socket *server = find_end(client->tcp.connection, false);
    if (server)
        sv_tcp_reset(server);
}

static void on_timer(struct sv_event *e)
{
    struct sv_socket *s = OWNER(e, sv_socket, tcp.fault.timer);
    const bool was_cut = s->tcp.fault.stage == REPLY_CUT;
    s->tcp.fault.stage = REPLY_UNSPOILED;
    if (!strikes(s) && !(was_cut && s->state == CONNECTED))
        return;
    reset_server(s);
    sv_tcp_reset(s);
}

static void reset_after(struct sv_socket *s, int64_t delay)
{
    s->tcp.fault.timer.fire = on_timer;
    sv_event_at(&s->tcp.fault.timer, sv_now() + delay);
}

static void cut_reply(struct sv_socket *s, const char *data, size_t size)
{
    const enum muster_supervisor_reply how = s->tcp.fault.how;
    s->tcp.fault.stage = REPLY_CUT;
    if (how == MUSTER_SV_REPLY_HALF) {
        if (size > 1) {
            sv_socket_enqueue(s, data, size / 2);
            sv_notify_receipt(s, s->tcp.received, data, size / 2);
        }
        reset_after(s, TIME_TO_READ);
        return;
    }
    reset_server(s);
    if (how == MUSTER_SV_REPLY_LOST)
        sv_tcp_reset(s);
    else
        sv_tcp_end_input(s);
}

bool sv_reply_fault_drops(struct sv_socket *s, const struct sv_packet *p, const char *data)
{
    struct sv_reply_fault *f = &s->tcp.fault;
    const bool is_new = p->sequence <= s->tcp.received && p->sequence + p->size > s->tcp.received;
    const size_t old = s->tcp.received - p->sequence;
    if (f->stage == REPLY_AWAITED && is_new && p->acknowledged > f->offset &&
        (!s->tcp.requests || sv.options.request_reader->is_reply(s->tcp.requests, f->request,
                                                                 data + old, p->size - old))) {
        f->replied_at = sv_now();
        f->stage = f->how == MUSTER_SV_REPLY_COMPLETE ? REPLY_DELIVERED
                   : strikes(s)                       ? REPLY_HELD
                                                      : REPLY_UNSPOILED;
        if (f->stage == REPLY_HELD && f->how != MUSTER_SV_REPLY_NEVER) {
            if (f->how != MUSTER_SV_REPLY_HALF)
                sv_notify_packet(p, MUSTER_SV_LOST, NULL);
            cut_reply(s, data + old, p->size - old);
        }
    }
    if (f->stage == REPLY_DELIVERED && is_new)
        reset_after(s, sv_now() < f->replied_at + SECOND ? IDLE : IDLE_BUSY);
    return f->stage == REPLY_CUT;
}

void sv_reply_fault_see_write(struct sv_socket *s)
{
    if (s->tcp.fault.stage == REPLY_DELIVERED)
        reset_after(s, IDLE_WAITING);
}

void muster_supervisor_spoil_reply(uint64_t connection, uint64_t offset,
                                   enum muster_supervisor_reply how, uint32_t tag)
{
    struct sv_socket *s = connection ? find_end(connection, true) : NULL;
    if (!s)
        return;
    struct sv_reply_fault *f = &s->tcp.fault;
    const bool yields = f->how == MUSTER_SV_REPLY_COMPLETE && how != MUSTER_SV_REPLY_COMPLETE;
    if (f->stage != REPLY_UNSPOILED && !yields)
        return;
    sv_event_cancel(&f->timer);
    *f = (struct sv_reply_fault){.stage = REPLY_AWAITED, .how = how, .tag = tag, .offset = offset};
    if (s->tcp.requests)
        f->request = sv.options.request_reader->latest(s->tcp.requests);
}

static void release(struct sv_socket *s)
{
    struct sv_reply_fault *f = &s->tcp.fault;
    if (f->held.size > 0 && s->state == CONNECTED && !s->is_orphan) {
        const char *data = f->held.at + f->held.start;
        sv_socket_enqueue(s, data, f->held.size);
        sv_notify_receipt(s, s->tcp.received - f->holds_fin - f->held.size, data, f->held.size);
        if (f->holds_fin)
            sv_tcp_end_input(s);
    }
    sv_free(f->held.at);
    *f = (struct sv_reply_fault){0};
}

void muster_supervisor_release_replies(uint32_t tag)
{
    struct sv_socket *s;
    for (int i = 0; i < sv.node_count; i++)
        TAILQ_FOREACH (s, &sv.nodes[i]->sockets, in_node)
            if (s->tcp.fault.how == MUSTER_SV_REPLY_NEVER && s->tcp.fault.tag == tag)
                release(s);
}

bool muster_supervisor_awaits_reply(int node)
{
    const struct sv_socket *s;
    TAILQ_FOREACH (s, &sv.nodes[node]->sockets, in_node)
        if (s->tcp.fault.stage == REPLY_HELD && s->state == CONNECTED && !s->is_orphan)
            return true;
    return false;
}
