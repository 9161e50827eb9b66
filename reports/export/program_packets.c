/* SPDX-License-Identifier: Apache-2.0 */
/* Turns net.* records into packets. Data appears once, when it is sent, and an ACK marks its
 * arrival. A trace has no record for each control packet, so those are reconstructed. */
#include "reports/export/program_packets.h"

#include "config/yaml/memory.h"
#include "core/base/text.h"
#include "reports/export/packet_file.h"
#include "reports/traffic/deliveries.h"
#include "sim/history/trie.h"

#include <inttypes.h>
#include <stdlib.h>

#define DNS_HOST  253
#define WRITE_MAX ((uint64_t)1 << 31) /* Linux sends no more in one call */

/* What is known of one end of a connection. Counts of bytes wrap, as sequence numbers do. */
enum counter { SENT, RECEIVED, IS_OPEN, HAS_SENT_FIN, SUBNET /* plus 1 */ };

struct capture {
    const struct muster_export *x;
    struct muster_output *out;
    uint64_t begin_ns;
    struct muster_deliveries deliveries;
    struct muster_trie counters;
    uint8_t subnet[UINT8_MAX + 1];      /* by node: the third byte of its current address */
    const struct muster_record *record; /* the current one */
};

struct end {
    uint64_t node, port;
};

/* The pointer is valid until the next call. */
static uint32_t *counter(struct capture *c, struct end e, enum counter which)
{
    const uint32_t key[] = {(uint32_t)c->record->connection, (uint32_t)(e.node << 16 | e.port),
                            (uint32_t)which};
    return muster_trie_value(&c->counters, (struct muster_bytes){(const uint8_t *)key, sizeof key});
}

/* The same addresses as in the run, so that those in payloads and logs match. */
static struct muster_packet_end packet_end(const struct capture *c, struct end e)
{
    const bool is_dns = muster_peer_is_dns(c->x->trace, e.node);
    return (struct muster_packet_end){
        .address = {10, 0, c->subnet[(uint8_t)e.node], is_dns ? DNS_HOST : (uint8_t)(e.node + 1)},
        .port = (uint16_t)e.port};
}

static void name_node(const struct capture *c, uint32_t node)
{
    const struct muster_packet_end end = packet_end(c, (struct end){.node = node});
    muster_packet_file_name(c->out, end.address, muster_peer_name(c->x->trace, node));
}

/* Other dns.changed records have an alias or the name of a fault. */
static void change_address(struct capture *c, const struct muster_record *r)
{
    struct muster_bytes rest = r->data, part;
    uint64_t byte = 0;
    for (int i = 0; i < 3; i++)
        if (!muster_text_split(&rest, '.', &part) || muster_text_parse_u64(part, &byte) != 0)
            return;
    c->subnet[(uint8_t)r->process] = (uint8_t)byte;
    name_node(c, r->process);
}

/* A connection keeps the addresses of its first packet. */
static uint8_t first_subnet(struct capture *c, struct end e)
{
    uint32_t *subnet = counter(c, e, SUBNET);
    *subnet = *subnet > 0 ? *subnet : c->subnet[(uint8_t)e.node] + 1U;
    return (uint8_t)(*subnet - 1);
}

static const char *fate(const struct capture *c)
{
    const struct muster_record *r = c->record;
    const struct muster_delivery d = muster_delivery_of(&c->deliveries, r);
    if (d.arrived != MUSTER_NEVER)
        return d.drops > 0 ? ", retransmitted" : "";
    if (r->kind == MUSTER_EVENT_NET_SENT && r->net_sent.peer < c->x->trace->members)
        return ", never arrived";
    return d.drops > 0 || r->kind == MUSTER_EVENT_NET_LOST ? ", dropped" : "";
}

/* `p` has the flags and the data. */
static void emit(struct capture *c, struct end from, struct end to, struct muster_packet p)
{
    const struct muster_record *r = c->record;
    struct muster_packet_end source = packet_end(c, from), destination = packet_end(c, to);
    /* Wireshark tells connections with the same ports apart by their first sequence numbers. */
    const uint32_t first = (uint32_t)(r->connection * 1000003);
    char comment[60];
    p.is_udp = r->connection == 0;
    if (!p.is_udp) {
        source.address[2] = first_subnet(c, from);
        destination.address[2] = first_subnet(c, to);
        source.sequence = first + (p.flags & MUSTER_TCP_SYN ? 0 : 1 + *counter(c, from, SENT));
        destination.sequence = first + 1 + *counter(c, from, RECEIVED);
        *counter(c, from, SENT) += (uint32_t)(p.data.size + p.missing);
    }
    if (r->time < c->x->from)
        return;
    snprintf(comment, sizeof comment, "record %" PRIu64 "%s", r->number, fate(c));
    p.from = &source;
    p.to = &destination;
    p.time = c->begin_ns + r->time;
    p.comment = comment;
    muster_packet_file_add(c->out, &p);
    c->x->counts->packets++;
    c->x->counts->truncated += p.missing > 0;
}

static void emit_flags(struct capture *c, struct end from, struct end to, uint32_t flags)
{
    if (c->record->connection != 0)
        emit(c, from, to, (struct muster_packet){.flags = flags});
}

static void emit_data(struct capture *c, struct end from, struct end to)
{
    const struct muster_record *r = c->record;
    const uint64_t most = r->connection ? MUSTER_PACKET_MAX : MUSTER_DATAGRAM_MAX;
    const uint64_t size = r->net_sent.size < WRITE_MAX ? r->net_sent.size : WRITE_MAX;
    uint64_t at = 0;
    do {
        const uint64_t end = size - at < most ? size : at + most;
        struct muster_packet p = {.flags = MUSTER_TCP_PUSH | MUSTER_TCP_ACK};
        if (at < r->data.size)
            p.data = (struct muster_bytes){r->data.at + at,
                                           (end < r->data.size ? end : r->data.size) - at};
        p.missing = end - at - p.data.size;
        emit(c, from, to, p);
        at = end;
    } while (at < size);
}

static void emit_handshake(struct capture *c, struct end client, struct end server)
{
    emit_flags(c, client, server, MUSTER_TCP_SYN);
    emit_flags(c, server, client, MUSTER_TCP_SYN | MUSTER_TCP_ACK);
    emit_flags(c, client, server, MUSTER_TCP_ACK);
    *counter(c, client, IS_OPEN) = true;
    *counter(c, server, IS_OPEN) = true;
}

static void emit_fin(struct capture *c, struct end from, struct end to)
{
    if (*counter(c, from, HAS_SENT_FIN))
        return;
    emit_flags(c, from, to, MUSTER_TCP_FIN | MUSTER_TCP_ACK);
    *counter(c, from, HAS_SENT_FIN) = true;
    ++*counter(c, from, SENT);
}

static void add_record(struct capture *c, const struct muster_record *r)
{
    const struct end self = {r->process, r->net_sent.local_port};
    const struct end peer = {r->net_sent.peer, r->net_sent.peer_port};
    c->record = r;
    if (r->kind == MUSTER_EVENT_DNS_CHANGED) {
        change_address(c, r);
    } else if (r->kind == MUSTER_EVENT_NET_SENT) {
        emit_data(c, self, peer);
    } else if (r->kind == MUSTER_EVENT_NET_RECEIVED) {
        if (muster_record_is_message(c->x->trace, r)) {
            const uint32_t asked = *counter(c, self, SENT);
            *counter(c, peer, RECEIVED) = asked;
            emit_data(c, peer, self);
        }
        *counter(c, self, RECEIVED) = (uint32_t)(r->offset + r->net_received.size);
        emit_flags(c, self, peer, MUSTER_TCP_ACK);
    } else if (r->kind == MUSTER_EVENT_NET_OPENED && !r->net_opened.accepted) {
        emit_handshake(c, self, peer);
    } else if (r->kind == MUSTER_EVENT_NET_CLOSED || r->kind == MUSTER_EVENT_NET_HALF_CLOSED) {
        emit_fin(c, self, peer);
    } else if (r->kind == MUSTER_EVENT_NET_REFUSED || r->kind == MUSTER_EVENT_NET_RESET) {
        if (r->kind == MUSTER_EVENT_NET_REFUSED)
            emit_flags(c, self, peer, MUSTER_TCP_SYN);
        emit_flags(c, peer, self, MUSTER_TCP_RST | MUSTER_TCP_ACK);
    } else if (r->kind == MUSTER_EVENT_NET_LOST && !*counter(c, self, IS_OPEN)) {
        /* No record has named the client yet, but ephemeral ports are high. */
        emit_flags(c, self, peer, MUSTER_TCP_SYN | (self.port > peer.port ? 0 : MUSTER_TCP_ACK));
    }
}

bool muster_program_packets_write(struct muster_output *out, const struct muster_export *x,
                                  uint64_t begin_ns)
{
    const struct muster_trace *t = x->trace;
    const struct muster_kinds sends = muster_kinds_of(MUSTER_EVENT_NET_SENT);
    struct muster_kinds kinds = {{0}};
    struct capture c = {.x = x, .out = out, .begin_ns = begin_ns};
    size_t first, end;
    for (uint16_t kind = MUSTER_EVENT_NET_OPENED; muster_event_is_net(kind); kind++)
        muster_kinds_add(&kinds, kind);
    if (muster_trace_find(t, &kinds, 0) == MUSTER_NO_RECORD)
        return false;
    for (uint32_t i = 0; i < t->members || i < t->endpoint_count; i++)
        name_node(&c, i);
    muster_kinds_add(&kinds, MUSTER_EVENT_DNS_CHANGED);
    muster_kinds_add(&kinds, MUSTER_EVENT_NET_HALF_CLOSED);
    muster_export_range(x, &first, &end);
    for (size_t i = first; (i = muster_trace_find(t, &sends, i)) < end; i++)
        muster_deliveries_add(&c.deliveries, muster_trace_at(t, i));
    muster_deliveries_resolve(&c.deliveries, t);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) < end; i++)
        add_record(&c, muster_trace_at(t, i));
    muster_trie_free(&c.counters);
    free(c.deliveries.at);
    return true;
}
