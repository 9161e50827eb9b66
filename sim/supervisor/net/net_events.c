/* SPDX-License-Identifier: Apache-2.0 */
/* Reports connections and packets to the caller. */
#include "sim/supervisor/net/socket_state.h"

#include <assert.h>

/* The source of the packet's route is the end that the event belongs to. */
static void notify(enum muster_supervisor_event_kind kind, const struct sv_packet *p,
                   const void *data, bool is_client)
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
        .size = data ? MIN(p->size, sv.options.payload_max) : 0,
        .net = {.peer = p->route.to->index,
                .local_port = p->route.source.port,
                .peer_port = p->route.destination.port,
                .is_client = is_client,
                .connection = p->connection,
                .offset = p->sequence,
                .size = p->size}});
}

void sv_notify_packet(const struct sv_packet *p, enum muster_supervisor_event_kind kind,
                      const void *data)
{
    struct sv_packet seen = *p;
    if (kind == MUSTER_SV_RECEIVED)
        seen.route = sv_ip_reverse(&p->route);
    notify(kind, &seen, data, false);
}

void sv_notify_stream(const struct sv_socket *s, enum muster_supervisor_event_kind kind,
                      const void *data, size_t size)
{
    assert(s->protocol == &sv_tcp);
    const struct sv_packet p = {
        .route = {.from = s->file.node,
                  .to = s->tcp.remote_node,
                  .source = s->local,
                  .destination = s->remote},
        .connection = s->tcp.connection,
        .sequence = kind == MUSTER_SV_RECEIVED ? s->tcp.received : s->tcp.end,
        .size = size};
    if (size > 0 || kind != MUSTER_SV_SENT)
        notify(kind, &p, data, s->tcp.is_client);
}

void sv_notify_end(const struct sv_socket *s, int error)
{
    if (s->is_orphan || !(s->state == CONNECTED || (s->state == CONNECTING && error)))
        return;
    const enum muster_supervisor_event_kind kind = error == 0               ? MUSTER_SV_CLOSED
                                                   : error == ETIMEDOUT     ? MUSTER_SV_TIMED_OUT
                                                   : s->state == CONNECTING ? MUSTER_SV_REFUSED
                                                                            : MUSTER_SV_RESET;
    sv_notify_stream(s, kind, NULL, 0);
}
