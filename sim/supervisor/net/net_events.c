/* SPDX-License-Identifier: Apache-2.0 */
/* Reports connections and packets to the caller. */
#include "sim/supervisor/net/socket_state.h"

#include <assert.h>

/* The source of the packet's route is the end that the event belongs to. UDP has no `tcp`. */
static void notify(enum muster_supervisor_event_kind kind, const struct sv_packet *p,
                   const void *data, size_t size, const struct sv_tcp *tcp,
                   const struct muster_supervisor_request *request)
{
    assert(kind >= MUSTER_SV_OPENED && kind <= MUSTER_SV_LOST);
    if ((p->connection & BUILTIN_CLIENT) || sv.is_killing_node || p->route.from->is_off)
        return;
    const bool is_call = kind == MUSTER_SV_SENT && sv.current && sv.current->node == p->route.from;
    sv_notify((struct muster_supervisor_event){
        .kind = kind,
        .node = p->route.from->index,
        .thread = is_call ? sv.current->id : 0,
        .data = data,
        .size = MIN(size, sv.options.payload_max),
        .net = {.peer = p->route.to->index,
                .local_port = p->route.source.port,
                .peer_port = p->route.destination.port,
                .is_client = tcp && tcp->is_client,
                .connection = p->connection,
                .offset = p->sequence,
                .size = p->size,
                .asked_at = tcp && !tcp->is_client ? tcp->received_at : 0,
                .request = request ? *request : (struct muster_supervisor_request){""}}});
}

/* A reply goes to a port that the kernel has chosen. Lookups have events of their own. */
static bool is_for_server(const struct sv_packet *p)
{
    if (p->route.from == sv.dns || p->route.to == sv.dns)
        return false;
    if (p->route.destination.port < FIRST_PORT)
        return true;
    const struct sv_socket *receiver = sv_ip_receiver(&p->route, &sv_udp);
    return receiver && receiver->requested.port;
}

void sv_notify_packet(const struct sv_packet *p, enum muster_supervisor_event_kind kind,
                      const void *data)
{
    const struct muster_supervisor_request_reader *reader = sv.options.request_reader;
    struct muster_supervisor_request request = {0};
    struct sv_packet seen = *p;
    if (kind == MUSTER_SV_RECEIVED)
        seen.route = sv_ip_reverse(&p->route);
    if (kind == MUSTER_SV_SENT && reader && p->size > 0 && is_for_server(p))
        request = reader->write(NULL, data, p->size, sv_now());
    notify(kind, &seen, data, data ? p->size : 0, NULL, &request);
}

static struct sv_packet part_of_stream(const struct sv_socket *s, uint64_t offset, size_t size)
{
    assert(s->protocol == &sv_tcp);
    return (struct sv_packet){.route = {.from = s->file.node,
                                        .to = s->tcp.remote_node,
                                        .source = s->local,
                                        .destination = s->remote},
                              .connection = s->tcp.connection,
                              .sequence = offset,
                              .size = size};
}

void sv_notify_stream(const struct sv_socket *s, enum muster_supervisor_event_kind kind)
{
    const struct sv_packet p = part_of_stream(s, s->tcp.end, 0);
    notify(kind, &p, NULL, 0, &s->tcp, NULL);
}

/* The event has the text, if there is any, and that of a write has its size. */
static void notify_payload(const struct sv_socket *s, enum muster_supervisor_event_kind kind,
                           uint64_t offset, struct sv_payload payload,
                           const struct muster_supervisor_request *request)
{
    const bool has_text = payload.text_size > 0;
    const struct sv_packet p = part_of_stream(
        s, offset, has_text && kind == MUSTER_SV_SENT ? payload.text_size : payload.size);
    notify(kind, &p, has_text ? payload.text : payload.data,
           has_text ? payload.text_size : payload.size, &s->tcp, request);
}

void sv_notify_write(struct sv_socket *s, struct sv_payload payload)
{
    const struct muster_supervisor_request_reader *reader = sv.options.request_reader;
    struct muster_supervisor_request request = {0};
    if (payload.size == 0)
        return;
    if (reader && s->tcp.is_client && !(s->tcp.connection & BUILTIN_CLIENT) && payload.text_size)
        request = reader->write(&s->tcp.requests, payload.text, payload.text_size, sv_now());
    if (s->tcp.is_client && s->tcp.tls)
        sv_tls_name_write(s, &request);
    notify_payload(s, MUSTER_SV_SENT, s->tcp.end, payload, &request);
}

void sv_notify_receipt(const struct sv_socket *s, uint64_t offset, const void *data, size_t size)
{
    const struct sv_payload payload = sv_tls_payload(s, offset, data, size);
    if (s->tcp.requests && payload.text_size > 0)
        sv.options.request_reader->receive(s->tcp.requests, payload.text, payload.text_size);
    notify_payload(s, MUSTER_SV_RECEIVED, offset, payload, NULL);
    sv_tls_see_receipt(s, payload);
}

void sv_notify_end(const struct sv_socket *s, int error)
{
    if (s->is_orphan || !(s->state == CONNECTED || (s->state == CONNECTING && error)))
        return;
    const enum muster_supervisor_event_kind kind = error == 0               ? MUSTER_SV_CLOSED
                                                   : error == ETIMEDOUT     ? MUSTER_SV_TIMED_OUT
                                                   : s->state == CONNECTING ? MUSTER_SV_REFUSED
                                                                            : MUSTER_SV_RESET;
    sv_notify_stream(s, kind);
}
