/* SPDX-License-Identifier: Apache-2.0 */
/* MQTT 3.1, 3.1.1 and 5: see message_format.h. A call is named after its packet and its topic, as
 * in "PUBLISH orders/N/paid". */
#include "sim/wire/message_format.h"

enum { CONNECT = 1, CONNACK, PUBLISH, PUBACK, PUBREC, PUBREL, PUBCOMP, SUBSCRIBE };
enum { UNSUBSCRIBE = 10, UNSUBACK, PINGREQ, PINGRESP, DISCONNECT, AUTH };
enum { LENGTH_BYTES = 4, HAS_PROPERTIES = 5 };

static const char *const names[AUTH + 1] = {
    [CONNECT] = "CONNECT",     [PUBLISH] = "PUBLISH",         [PUBACK] = "PUBACK",
    [PUBREC] = "PUBREC",       [PUBREL] = "PUBREL",           [PUBCOMP] = "PUBCOMP",
    [SUBSCRIBE] = "SUBSCRIBE", [UNSUBSCRIBE] = "UNSUBSCRIBE", [PINGREQ] = "PINGREQ",
    [DISCONNECT] = "DISCONNECT", [AUTH] = "AUTH"};

/* False if it is cut off or too long. */
static bool take_length(struct muster_bytes *rest, uint64_t *ret)
{
    *ret = 0;
    for (unsigned i = 0; i < LENGTH_BYTES && rest->size > 0; i++) {
        const uint64_t byte = call_take_big(rest, 1);
        *ret |= (byte & 0x7f) << 7 * i;
        if (byte < 0x80)
            return true;
    }
    return false;
}

static uint64_t size_of(struct muster_bytes start)
{
    struct muster_bytes rest = start;
    uint64_t length;
    if (call_take_big(&rest, 1) >> 4 == 0)
        return MESSAGE_MALFORMED;
    if (!take_length(&rest, &length))
        return start.size > LENGTH_BYTES ? MESSAGE_MALFORMED : 0;
    return start.size - rest.size + length;
}

struct packet {
    uint64_t type, quality;
    struct muster_bytes topic; /* of a PUBLISH */
    uint32_t id;               /* 0: it has none */
};

static struct packet take_packet(struct muster_bytes *rest)
{
    const uint64_t first = call_take_big(rest, 1);
    struct packet p = {first >> 4, first >> 1 & 3};
    (void)take_length(rest, &(uint64_t){0});
    if (p.type == PUBLISH)
        p.topic = call_take_counted(rest, 2);
    if (p.type == PUBLISH ? p.quality > 0 : p.type >= PUBACK && p.type <= UNSUBACK)
        p.id = (uint32_t)call_take_big(rest, 2);
    return p;
}

static bool opens(struct muster_bytes data)
{
    if (take_packet(&data).type != CONNECT)
        return false;
    const struct muster_bytes protocol = call_take_counted(&data, 2);
    return muster_text_equal(protocol, "MQTT") || muster_text_equal(protocol, "MQIsdp");
}

/* The session's settings are the level of the protocol. */
static void read_client(struct message *m, struct muster_bytes start, struct message_session *s)
{
    struct packet p = take_packet(&start);
    uint64_t properties = 0;
    if (!names[p.type])
        return;
    struct muster_text name = message_call(m, names[p.type]);
    if (p.type == CONNECT) {
        (void)call_take_counted(&start, 2);
        s->settings = call_take_big(&start, 1) & 0x7f;
    } else if (p.type == SUBSCRIBE || p.type == UNSUBSCRIBE) {
        if (s->settings >= HAS_PROPERTIES && take_length(&start, &properties))
            call_take(&start, properties);
        p.topic = call_take_counted(&start, 2);
    }
    call_add_subject(&name, p.topic);
    if (p.type == PUBACK || p.type == PUBREC) {
        m->role = MESSAGE_ACKNOWLEDGMENT;
        m->delivery_key = p.id;
    } else if (p.type != PUBCOMP) {
        m->reply_key = p.id;
    }
}

/* The server numbers its own PUBLISH and PUBREL apart from the client's packets. */
static void read_server(struct message *m, struct muster_bytes start)
{
    const struct packet p = take_packet(&start);
    if (p.type == PUBLISH) {
        m->role = MESSAGE_DELIVERY;
        m->delivery_key = p.id;
    } else if (p.type != PUBREL) {
        m->role = MESSAGE_REPLY;
        m->reply_key = p.id;
    }
}

const struct message_format mqtt_format = {opens, size_of, read_client, read_server};
