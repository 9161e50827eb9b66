/* SPDX-License-Identifier: Apache-2.0 */
/* UDP. A datagram is lost in a partition or at a full socket, and may overtake another. */
#include "sim/supervisor/net/host_names.h"

#define DATAGRAM_MAX 65507
#define OVERHEAD     832 /* bytes of the receive buffer that Linux charges for an empty datagram */

/* ICMP "port unreachable", which only a connected socket reports. */
static void on_refusal(const struct sv_packet *p, const char *)
{
    struct sv_socket *s = sv_ip_receiver(&p->route, &sv_udp);
    if (s && s->state == CONNECTED) {
        s->error = ECONNREFUSED;
        sv_socket_changed(s, POLLERR);
    }
}

static void enqueue(struct sv_socket *s, const struct sv_packet *p, const char *data)
{
    sv_socket_enqueue(s, data, p->size)->envelope = (struct sv_envelope){
        .name = sv_name_of(s->family, p->route.source),
        .ancillary = {.local = p->route.destination,
                      .ttl = p->ttl,
                      .tos = p->tos,
                      .arrived_at = sv_read_clock(s->file.node, CLOCK_REALTIME)}};
}

static void on_datagram(const struct sv_packet *p, const char *data)
{
    if (p->route.to == sv.dns && p->route.destination.port == DNS_PORT) {
        sv_dns_on_datagram(p, data);
        return;
    }
    struct sv_socket *s = sv_ip_receiver(&p->route, &sv_udp);
    const bool fits =
        s && s->input_bytes + s->input_count * OVERHEAD < sv_socket_capacity(s, false);
    sv_notify_packet(p, fits ? MUSTER_SV_RECEIVED : MUSTER_SV_LOST, fits ? data : NULL);
    if (!s)
        sv_ip_send(&(struct sv_packet){sv_ip_reverse(&p->route), on_refusal}, NULL, 0);
    else if (fits)
        enqueue(s, p, data);
}

void sv_udp_send(struct sv_packet p, const void *data, int64_t not_before)
{
    p.arrive = on_datagram;
    p.sequence = ++sv.datagrams;
    sv_record_data(p.route.from, data, p.size);
    sv_notify_packet(&p, MUSTER_SV_SENT, data);
    const struct muster_supervisor_callbacks *c = &sv.options.callbacks;
    const int from = sv_network_of(p.route.from)->index, to = sv_network_of(p.route.to)->index;
    const bool has_link =
        from != to && from != MUSTER_SUPERVISOR_DNS && to != MUSTER_SUPERVISOR_DNS;
    int64_t delay = 0;
    const bool is_doubled =
        has_link && c->disturb_datagram && c->disturb_datagram(sv.options.cookie, from, to, &delay);
    sv_ip_send(&p, data, MAX(not_before, sv_now() + delay));
    if (is_doubled)
        sv_ip_send(&p, data, not_before);
}

static long udp_connect(struct sv_socket *s, const struct sv_name *name)
{
    struct sv_route route;
    if (name->family == AF_UNSPEC) {
        s->state = FRESH;
        s->local = s->requested; /* what the kernel has chosen is released */
        s->local.is_v6 |= !s->local.host && s->family == AF_INET6;
        s->name = sv_name_of(s->family, s->local);
        return 0;
    }
    /* Programs connect to a public address to learn their own. Only sending there fails. */
    const struct sv_address to = sv_address_of(s, name), own = {.host = sv_host_of(s->file.node)};
    const bool is_outside = !to.is_v6 && !sv_node_with(s->file.node, to.host);
    const long result = sv_ip_route(s, is_outside ? own : to, &route);
    if (result == 0) {
        route.destination = is_outside ? to : route.destination;
        sv_ip_attach(s, &route);
        s->state = CONNECTED;
    }
    return result;
}

static long udp_send(struct sv_socket *s, struct sv_io *io)
{
    const struct sv_name *name = &io->envelope->name;
    const struct sv_ancillary *a = &io->envelope->ancillary;
    struct sv_packet p = {.size = io->size};
    if (io->size > DATAGRAM_MAX)
        return -EMSGSIZE;
    const struct sv_address to = name->size ? sv_address_of(s, name) : s->remote;
    if (name->size && !to.port)
        return -EINVAL;
    if (!sv_is_local(s->file.node, a->local.host))
        return to.is_v6 ? -EINVAL : -ENETUNREACH;
    const long result = sv_ip_route(s, to, &p.route);
    if (result < 0)
        return result;
    if (sv_is_loopback(a->local.host) && !sv_share_network(p.route.to, p.route.from))
        return -EINVAL;
    if (a->local.host)
        p.route.source.host = a->local.host;
    p.ttl = a->has_ttl ? a->ttl : s->options.ip[to.is_v6].ttl;
    p.tos = a->has_tos ? a->tos : s->options.ip[to.is_v6].tos;
    sv_udp_send(p, io->data, 0);
    return (long)io->size;
}

const struct sv_protocol sv_udp = {IPPROTO_UDP, sv_ip_bind, udp_connect, udp_send};
