/* SPDX-License-Identifier: Apache-2.0 */
/* The DNS server: a machine without processes that serves UDP and, for long answers, TCP. */
#include "sim/supervisor/net/host_names.h"

#include "sim/supervisor/clients.h"

#include <arpa/inet.h>
#include <arpa/nameser.h>
#include <assert.h>
#include <resolv.h>

#define RESOLVER_PATIENCE (10 * SECOND) /* two attempts, as in glibc */

/* Returns null if there is to be no reply. Otherwise it leaves at *due. */
static const struct sv_dns_reply *serve(struct sv_node *client, const void *query, size_t size,
                                        size_t limit, int64_t *due)
{
    struct muster_supervisor_dns_fault fault =
        sv.options.callbacks.dns_fault(sv.options.cookie, client->index);
    /* Hashed instead of drawn, so that a lookup shifts no other random choice. */
    const uint64_t rotation = sv_hash(client->schedule.state ^ (uint64_t)sv_now(), query, size);
    const struct sv_dns_reply *reply = sv_dns_answer(query, size, limit, fault, rotation);
    const struct sv_dns_reply *fresh = reply;
    assert(fault.delay >= 0);
    if (reply->size == 0)
        return NULL;
    if (fault.is_stale) {
        fault.is_stale = false;
        fresh = sv_dns_answer(query, size, limit, fault, rotation);
    }
    if (reply->is_unknown && reply->is_stopped)
        sv_note_obstacle(client, sv_format("'%s' did not resolve, because its container was not "
                                           "running",
                                           reply->name));
    else if (reply->is_unknown)
        sv_note_obstacle(client, sv_format("the host name '%s' is unknown; use a node's name, or "
                                           "list it under 'aliases'",
                                           reply->name));
    sv_notify((struct muster_supervisor_event){
        .kind = MUSTER_SV_LOOKED_UP,
        .node = client->index,
        .data = reply->summary,
        .size = strlen(reply->summary),
        .lookup = {.first = reply->first,
                   .count = reply->count,
                   .is_stale = strcmp(reply->summary, fresh->summary) != 0}});
    *due = sv_now() + fault.delay;
    return fault.error == MUSTER_SV_DNS_SILENT ? NULL : reply;
}

void sv_dns_on_datagram(const struct sv_packet *p, const char *data)
{
    int64_t due;
    const struct sv_dns_reply *reply = serve(p->route.from, data, p->size, DNS_UDP_BYTES, &due);
    if (reply)
        sv_udp_send((struct sv_packet){.route = sv_ip_reverse(&p->route),
                                       .size = reply->size,
                                       .ttl = DEFAULT_TTL},
                    reply->data, due);
}

/* Without a DNS server, /etc/hosts has the same names. */
struct muster_supervisor_addresses muster_supervisor_resolve(int node, const char *name)
{
    struct muster_supervisor_addresses all = {1, {INADDR_LOOPBACK}, sv_now()};
    uint8_t query[NS_HFIXEDSZ + NS_MAXCDNAME + NS_QFIXEDSZ] = {[5] = 1}; /* one question */
    struct in_addr literal;
    ns_msg message;
    ns_rr answer;
    if (inet_pton(AF_INET, name, &literal) == 1)
        all.host[0] = ntohl(literal.s_addr);
    all.is_localhost = strcasecmp(name, "localhost") == 0;
    if (all.host[0] != INADDR_LOOPBACK || strcmp(name, "127.0.0.1") == 0 || all.is_localhost)
        return all;
    all.count = 0;
    const int size = dn_comp(name, query + NS_HFIXEDSZ, NS_MAXCDNAME, NULL, NULL);
    if (size < 0)
        return all;
    ns_put16(ns_t_a, query + NS_HFIXEDSZ + size);
    ns_put16(ns_c_in, query + NS_HFIXEDSZ + size + NS_INT16SZ);
    const size_t length = NS_HFIXEDSZ + (size_t)size + NS_QFIXEDSZ;
    const struct sv_dns_reply *reply =
        sv.dns && strcasecmp(name, sv_machine(node)->name) != 0
            ? serve(sv_machine(node), query, length, DNS_TCP_BYTES, &all.due)
            : sv_dns_answer(query, length, DNS_TCP_BYTES, (struct muster_supervisor_dns_fault){0},
                            0);
    if (!reply || all.due > sv_now() + RESOLVER_PATIENCE)
        all.due = sv_now() + RESOLVER_PATIENCE;
    else if (ns_initparse(reply->data, (int)reply->size, &message) == 0)
        while (all.count < COUNT(all.host) &&
               ns_parserr(&message, ns_s_an, (int)all.count, &answer) == 0)
            all.host[all.count++] = (uint32_t)ns_get32(ns_rr_rdata(answer));
    return all;
}

/* ---- TCP: each message follows its 16-bit length ---- */

struct session {
    struct muster_supervisor_connection *connection;
    struct sv_node *client;
    struct sv_bytes input, output;
    struct sv_event flush;
};

static void on_flush(struct sv_event *e)
{
    struct session *s = OWNER(e, session, flush);
    muster_supervisor_send(s->connection, s->output.at, s->output.size);
    sv_bytes_drop(&s->output, s->output.size);
}

static void *on_opened(void *, struct muster_supervisor_connection *c, int peer_node)
{
    struct session *s = sv_alloc(sizeof *s);
    *s = (struct session){.connection = c, .client = sv.nodes[peer_node], .flush.fire = on_flush};
    return s;
}

static void on_received(void *cookie, const void *data, size_t size)
{
    struct session *s = cookie;
    sv_bytes_add(&s->input, data, size);
    while (s->input.size >= NS_INT16SZ) {
        const uint8_t *at = (const uint8_t *)s->input.at + s->input.start;
        const size_t length = ns_get16(at);
        int64_t due;
        if (s->input.size < NS_INT16SZ + length)
            return;
        const struct sv_dns_reply *reply =
            serve(s->client, at + NS_INT16SZ, length, DNS_TCP_BYTES, &due);
        sv_bytes_drop(&s->input, NS_INT16SZ + length);
        if (!reply)
            continue;
        const uint16_t prefix = htons(reply->size);
        sv_bytes_add(&s->output, &prefix, sizeof prefix);
        sv_bytes_add(&s->output, reply->data, reply->size);
        if (!s->flush.slot)
            sv_event_at(&s->flush, due);
    }
}

static void on_closed(void *cookie, int)
{
    struct session *s = cookie;
    sv_event_cancel(&s->flush);
    muster_supervisor_disconnect(s->connection, false);
    sv_free(s->input.at);
    sv_free(s->output.at);
    sv_free(s);
}

void sv_dns_open(void)
{
    static const struct muster_supervisor_endpoint endpoint = {.opened = on_opened,
                                                               .received = on_received,
                                                               .closed = on_closed};
    sv.dns = sv_alloc(sizeof *sv.dns);
    *sv.dns = (struct sv_node){.index = MUSTER_SUPERVISOR_DNS, .name = sv_copy_text("dns")};
    TAILQ_INIT(&sv.dns->threads);
    TAILQ_INIT(&sv.dns->sockets);
    TAILQ_INIT(&sv.dns->time_waits);
    (void)muster_supervisor_listen(MUSTER_SUPERVISOR_DNS, DNS_PORT, &endpoint, NULL);
}
