/* SPDX-License-Identifier: Apache-2.0 */
/* See broker_traffic.h. */
#include "reports/traffic/broker_traffic.h"

#include <stdlib.h>

struct connection {
    uint64_t number;
    uint32_t client;
    uint64_t client_port;
    const struct message_format *format;
    uint64_t skipped; /* bytes of the client's latest message that have yet to come */
    struct server_stream {
        uint64_t skipped;
        struct message latest; /* that has a role */
    } server, before;          /* after and before its latest write */
};

static struct connection *find(const struct broker_traffic *b, uint64_t number)
{
    struct connection *all = (void *)b->connections.at;
    for (size_t i = b->connections.used / sizeof *all; i-- > 0;)
        if (all[i].number == number)
            return &all[i];
    return NULL;
}

static struct connection *open_connection(struct broker_traffic *b, const struct muster_record *r)
{
    static const struct message_format *const formats[] = {&amqp_format, &mqtt_format, &nats_format,
                                                           &kafka_format};
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        const struct connection new = {r->connection, r->process, r->net_sent.local_port,
                                       formats[i]};
        if (!formats[i]->opens(r->data))
            continue;
        muster_buffer_append(&b->connections, &new, sizeof new);
        return find(b, r->connection);
    }
    return NULL;
}

static bool is_of_client(const struct connection *c, const struct muster_record *r)
{
    return r->process == c->client && r->net_sent.local_port == c->client_port;
}

/* Take the next message that begins in the data, after *skipped bytes of an earlier one. If a
 * write ends within a header, the next write is taken to begin with a message. */
static struct muster_bytes take_message(const struct message_format *f, struct muster_bytes *data,
                                        uint64_t *skipped)
{
    *skipped -= call_take(data, *skipped).size;
    const uint64_t size = data->size > 0 ? f->size_of(*data) : 0;
    if (size == 0 || size == MESSAGE_MALFORMED || size == MESSAGE_IS_LINE)
        return call_take(data, 0);
    const struct muster_bytes message = call_take(data, size);
    *skipped = size - message.size;
    return message;
}

/* Leaves in *latest the last message before that offset that has a role. */
static void read_server(const struct message_format *f, struct muster_bytes data, size_t offset,
                        uint64_t *skipped, struct message *latest)
{
    const uint8_t *start = data.at;
    for (struct muster_bytes bytes; (bytes = take_message(f, &data, skipped)).size > 0 &&
                                    (size_t)(bytes.at - start) < offset;) {
        struct message m = {0};
        f->read_server(&m, bytes);
        *latest = m.role != MESSAGE_OTHER ? m : *latest;
    }
}

static bool settles(struct broker_traffic *b, const struct connection *c, const struct message *m)
{
    bool is_awaited = false;
    for (struct broker_delivery *d = b->awaited; d < b->awaited + BROKER_DELIVERIES; d++) {
        if (d->key == 0 || d->format != c->format || d->client != c->client ||
            (d->connection != c->number && !c->format->acknowledges_anywhere) ||
            m->delivery_key - d->key > m->earlier_keys)
            continue;
        d->key = 0;
        is_awaited = true;
    }
    return is_awaited;
}

bool broker_traffic_see(struct broker_traffic *b, const struct muster_record *r,
                        char ret_name[static MUSTER_CALL_SIZE])
{
    struct connection *c = r->connection > 0 && r->data.size > 0 ? find(b, r->connection) : NULL;
    if (!c && r->connection > 0 && r->data.size > 0 && r->call)
        c = open_connection(b, r);
    if (!c)
        return false;
    const bool is_client = is_of_client(c, r);
    struct muster_bytes data = r->data, bytes;
    bool has_settled = false;
    if (!is_client) {
        c->before = c->server;
        read_server(c->format, data, data.size, &c->server.skipped, &c->server.latest);
    }
    while (is_client && (bytes = take_message(c->format, &data, &c->skipped)).size > 0) {
        struct message m = {0};
        c->format->read_client(&m, bytes, &(struct message_session){0});
        if (m.role != MESSAGE_ACKNOWLEDGMENT || !settles(b, c, &m))
            continue;
        memcpy(ret_name, m.name, MUSTER_CALL_SIZE);
        has_settled = true;
    }
    return has_settled;
}

bool broker_traffic_note_item(struct broker_traffic *b, const struct muster_record *r,
                              size_t offset)
{
    const struct connection *c = find(b, r->connection);
    if (!c || is_of_client(c, r))
        return false;
    struct server_stream s = c->before;
    read_server(c->format, r->data, offset, &s.skipped, &s.latest);
    if (s.latest.role != MESSAGE_DELIVERY)
        return false;
    b->awaited[b->count++ % BROKER_DELIVERIES] =
        (struct broker_delivery){c->number, s.latest.delivery_key, c->client, c->format};
    return true;
}

bool broker_traffic_has(const struct broker_traffic *b, uint64_t connection)
{
    return find(b, connection) != NULL;
}

void broker_traffic_clear(struct broker_traffic *b)
{
    free(b->connections.at);
    *b = (struct broker_traffic){0};
}
