/* SPDX-License-Identifier: Apache-2.0 */
/* Spoils one request or its reply, as a proxy on the client's side of the connection would. The
 * reply is the first new data that the server sends once the request has reached it, unless
 * the request reader knows better. */
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#define TIME_TO_READ (20 * MILLISECOND) /* half of a reply */
/* The silence that makes a connection idle: after a reply, after a request, and after a reply once
 * the connection has been too busy for that for SECOND. */
#define IDLE         (100 * MILLISECOND)
#define IDLE_WAITING SECOND
#define IDLE_BUSY    MILLISECOND

static bool strikes(const struct sv_socket *s)
{
    const struct muster_supervisor_callbacks *c = &sv.options.callbacks;
    return !s->is_orphan && s->state == CONNECTED && c->spoils_reply &&
           c->spoils_reply(sv.options.cookie, s->tcp.fault.tag);
}

static void reset_server(const struct sv_socket *client)
{
    struct sv_socket *server = sv_tcp_find_end(client->tcp.connection, false);
    if (server)
        sv_tcp_reset(server);
}

static void end_connection(struct sv_socket *s)
{
    s->tcp.fault.stage = REPLY_CUT;
    reset_server(s);
    if (s->tcp.fault.how.ending == MUSTER_SV_BY_RESET)
        sv_tcp_reset(s);
    else
        sv_tcp_end_input(s);
}

static void on_timer(struct sv_event *e)
{
    struct sv_socket *s = OWNER(e, sv_socket, tcp.fault.timer);
    const bool was_cut = s->tcp.fault.stage == REPLY_CUT;
    if (s->tcp.fault.stage == REQUEST_CUT) {
        reset_server(s);
        return;
    }
    s->tcp.fault.stage = REPLY_UNSPOILED;
    if (strikes(s) || (was_cut && s->state == CONNECTED))
        end_connection(s);
}

static void end_after(struct sv_socket *s, int64_t delay)
{
    s->tcp.fault.timer.fire = on_timer;
    sv_event_at(&s->tcp.fault.timer, sv_now() + delay);
}

/* data: what is new in the packet. A silence leaves the rest of that to be held. */
static void cut_reply(struct sv_socket *s, const struct sv_packet *p, const char *data, size_t size)
{
    struct sv_reply_fault *f = &s->tcp.fault;
    if (f->how.moment == MUSTER_SV_IN_REPLY && size > 1) {
        sv_socket_enqueue(s, data, size / 2);
        sv_notify_receipt(s, s->tcp.received, data, size / 2);
        s->tcp.received += f->how.ending == MUSTER_SV_BY_SILENCE ? size / 2 : 0;
    }
    f->stage = f->how.ending == MUSTER_SV_BY_SILENCE ? REPLY_HELD : REPLY_CUT;
    if (f->stage == REPLY_CUT && f->how.moment == MUSTER_SV_IN_REPLY) {
        end_after(s, TIME_TO_READ);
    } else if (f->stage == REPLY_CUT) {
        sv_notify_packet(p, MUSTER_SV_LOST, NULL);
        end_connection(s);
    }
}

/* The thread has not run since its write, so that call can get another result. The data is on its
 * way, and the server takes only as much as that result says. */
static void cut_request(struct sv_socket *s)
{
    const struct sv_reply_fault f = s->tcp.fault;
    struct sv_socket *server = sv_tcp_find_end(s->tcp.connection, false);
    struct sv_thread *t;
    TAILQ_FOREACH (t, &s->file.node->threads, in_node)
        if (t->id == f.writer && !t->in_call)
            break;
    const long half = t && f.how.moment == MUSTER_SV_IN_REQUEST ? (long)RESULT_OF(t->regs) / 2 : 0;
    if (half > 0 && server) {
        server->tcp.fault = (struct sv_reply_fault){REQUEST_CUT, f.how, f.tag,
                                                    .offset = f.offset + (uint64_t)half};
        end_after(server, SECOND); /* in case that part never arrives */
        s->tcp.fault.stage = REPLY_CUT;
        sv_tcp_reset(s);
    } else {
        end_connection(s);
    }
    if (t)
        sv_answer(t, half > 0 ? half : -sv_socket_take_error(s));
}

struct sv_packet sv_reply_fault_trim(struct sv_socket *s, const struct sv_packet *p)
{
    const struct sv_reply_fault *f = &s->tcp.fault;
    struct sv_packet part = *p;
    if (f->stage != REQUEST_CUT || p->sequence + p->size < f->offset)
        return part;
    part.size = p->sequence < f->offset ? (typeof(part.size))(f->offset - p->sequence) : 0;
    if (part.size > 0)
        end_after(s, TIME_TO_READ);
    return part;
}

static bool is_reply(const struct sv_socket *s, const char *data, size_t size)
{
    const struct sv_payload p = sv_tls_payload(s, s->tcp.received, data, size);
    return !s->tcp.requests ||
           (p.text_size > 0 && sv.options.request_reader->is_reply(
                                   s->tcp.requests, s->tcp.fault.request, p.text, p.text_size));
}

bool sv_reply_fault_drops(struct sv_socket *s, const struct sv_packet *p, const char *data)
{
    struct sv_reply_fault *f = &s->tcp.fault;
    const bool is_new = p->sequence <= s->tcp.received && p->sequence + p->size > s->tcp.received;
    const size_t old = s->tcp.received - p->sequence;
    if (f->stage == REPLY_AWAITED && is_new && p->acknowledged > f->offset &&
        is_reply(s, data + old, p->size - old)) {
        f->replied_at = sv_now();
        f->stage = f->how.moment == MUSTER_SV_AFTER_REPLY ? REPLY_DELIVERED : REPLY_UNSPOILED;
        if (f->stage == REPLY_UNSPOILED && strikes(s))
            cut_reply(s, p, data + old, p->size - old);
    }
    if (f->stage == REPLY_DELIVERED && is_new)
        end_after(s, sv_now() < f->replied_at + SECOND ? IDLE : IDLE_BUSY);
    return f->stage == REPLY_CUT;
}

void sv_reply_fault_see_write(struct sv_socket *s)
{
    s->tcp.fault.writer = sv.current ? sv.current->id : 0;
    if (s->tcp.fault.stage == REPLY_DELIVERED)
        end_after(s, IDLE_WAITING);
}

void muster_supervisor_spoil_reply(uint64_t connection, uint64_t offset,
                                   struct muster_supervisor_reply how, uint32_t tag)
{
    struct sv_socket *s = connection ? sv_tcp_find_end(connection, true) : NULL;
    if (!s)
        return;
    struct sv_reply_fault *f = &s->tcp.fault;
    const bool yields = f->stage != REPLY_CUT && f->how.moment == MUSTER_SV_AFTER_REPLY &&
                        how.moment != MUSTER_SV_AFTER_REPLY;
    if (f->stage != REPLY_UNSPOILED && !yields)
        return;
    sv_event_cancel(&f->timer);
    *f = (struct sv_reply_fault){.how = how, .tag = tag, .offset = offset, .writer = f->writer};
    if (s->tcp.requests)
        f->request = sv.options.request_reader->latest(s->tcp.requests);
    if (how.moment >= MUSTER_SV_BEFORE_REPLY)
        f->stage = REPLY_AWAITED;
    else if (strikes(s))
        cut_request(s);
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
            if (s->tcp.fault.how.ending == MUSTER_SV_BY_SILENCE && s->tcp.fault.tag == tag)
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
