/* SPDX-License-Identifier: Apache-2.0 */
/* AMQP 0-9-1, with RabbitMQ's extensions: see message_format.h. A call is named after its method
 * and its exchange or queue, as in "basic.publish orders". */
#include "sim/wire/message_format.h"

#define GREETING     "AMQP\0\0\x09\x01"
#define METHOD(c, m) ((uint32_t)(c) << 16 | (m))
#define TAG_BITS     48 /* of a delivery's key; its channel is above them */

enum { GREETING_SIZE = 8, HEAD = 7, END = 1 };
enum { FRAME_METHOD = 1, FRAME_HEADER, FRAME_BODY, FRAME_HEARTBEAT = 8 };
enum : uint32_t {
    PUBLISH = METHOD(60, 40),
    RETURN = METHOD(60, 50),
    DELIVER = METHOD(60, 60),
    GET_OK = METHOD(60, 71),
    ACK = METHOD(60, 80),
    REJECT = METHOD(60, 90),
    NACK = METHOD(60, 120),
    CONFIRM_SELECT = METHOD(85, 10),
};

static const struct method {
    uint32_t id;
    const char *name;
    bool has_object; /* an exchange or a queue, after two reserved bytes */
    bool gets_no_reply;
} methods[] = {
    {METHOD(10, 11), "connection.start-ok"},
    {METHOD(10, 21), "connection.secure-ok"},
    {METHOD(10, 31), "connection.tune-ok", false, true},
    {METHOD(10, 40), "connection.open"},
    {METHOD(10, 50), "connection.close"},
    {METHOD(10, 51), "connection.close-ok", false, true},
    {METHOD(10, 70), "connection.update-secret"},
    {METHOD(20, 10), "channel.open"},
    {METHOD(20, 20), "channel.flow"},
    {METHOD(20, 21), "channel.flow-ok", false, true},
    {METHOD(20, 40), "channel.close"},
    {METHOD(20, 41), "channel.close-ok", false, true},
    {METHOD(40, 10), "exchange.declare", true},
    {METHOD(40, 20), "exchange.delete", true},
    {METHOD(40, 30), "exchange.bind", true},
    {METHOD(40, 40), "exchange.unbind", true},
    {METHOD(50, 10), "queue.declare", true},
    {METHOD(50, 20), "queue.bind", true},
    {METHOD(50, 30), "queue.purge", true},
    {METHOD(50, 40), "queue.delete", true},
    {METHOD(50, 50), "queue.unbind", true},
    {METHOD(60, 10), "basic.qos"},
    {METHOD(60, 20), "basic.consume", true},
    {METHOD(60, 30), "basic.cancel"},
    {PUBLISH, "basic.publish", true},
    {METHOD(60, 70), "basic.get", true},
    {ACK, "basic.ack", false, true},
    {REJECT, "basic.reject", false, true},
    {METHOD(60, 110), "basic.recover"},
    {NACK, "basic.nack", false, true},
    {CONFIRM_SELECT, "confirm.select"},
    {METHOD(90, 10), "tx.select"},
    {METHOD(90, 20), "tx.commit"},
    {METHOD(90, 30), "tx.rollback"},
    {0, "AMQP method", false, true},
};

/* Some clients give the version as 1-1-0-9, and 0-1-0-0 is the other protocol AMQP 1.0. */
static bool opens(struct muster_bytes data)
{
    return data.size >= GREETING_SIZE && (memcmp(data.at, GREETING, GREETING_SIZE) == 0 ||
                                          memcmp(data.at, "AMQP\1\1\0\x09", GREETING_SIZE) == 0);
}

static uint64_t size_of(struct muster_bytes start)
{
    const uint64_t type = call_take_big(&start, 1);
    if (type == 'A')
        return GREETING_SIZE;
    if (type == 0 || (type > FRAME_BODY && type != FRAME_HEARTBEAT))
        return MESSAGE_MALFORMED;
    if (start.size < HEAD - 1)
        return 0;
    call_take(&start, 2);
    return HEAD + call_take_big(&start, 4) + END;
}

struct frame {
    uint64_t type, channel, size;
};

static struct frame take_frame(struct muster_bytes *rest)
{
    struct frame f = {call_take_big(rest, 1)};
    f.channel = call_take_big(rest, 2);
    f.size = call_take_big(rest, 4);
    return f;
}

static uint64_t take_tag(const struct frame *f, struct muster_bytes *rest)
{
    return f->channel << TAG_BITS | call_take_big(rest, 8) % (UINT64_C(1) << TAG_BITS);
}

static void read_acknowledgment(struct message *m, const struct frame *f, uint32_t id,
                                struct muster_bytes rest)
{
    const uint64_t tags = (UINT64_C(1) << TAG_BITS) - 1;
    m->role = MESSAGE_ACKNOWLEDGMENT;
    m->delivery_key = take_tag(f, &rest);
    if (id == REJECT || !(call_take_big(&rest, 1) & 1))
        return;
    if ((m->delivery_key & tags) == 0) /* all of the channel */
        m->delivery_key |= tags;
    m->earlier_keys = m->delivery_key & tags;
}

/* The session's settings have a bit for each channel on which the server confirms publications. */
static void read_method(struct message *m, const struct frame *f, struct muster_bytes rest,
                        struct message_session *s)
{
    const uint32_t id = (uint32_t)call_take_big(&rest, 4);
    const uint64_t channel_bit = UINT64_C(1) << f->channel % 64;
    const struct method *method = methods;
    while (method->id != 0 && method->id != id)
        method++;
    struct muster_text name = message_call(m, method->name);
    if (method->has_object) {
        call_take(&rest, 2);
        struct muster_bytes object = call_take_counted(&rest, 1);
        if (id == PUBLISH && object.size == 0) /* the default exchange: the key is a queue */
            object = call_take_counted(&rest, 1);
        call_add_subject(&name, object);
    }
    if (id == ACK || id == NACK || id == REJECT)
        read_acknowledgment(m, f, id, rest);
    s->settings |= id == CONFIRM_SELECT ? channel_bit : 0;
    s->settings &= id == METHOD(20, 10) ? ~channel_bit : UINT64_MAX;
    s->owed = id == PUBLISH;
    if (!method->gets_no_reply && (id != PUBLISH || (s->settings & channel_bit)))
        m->reply_key = (uint32_t)(f->channel + 1) << 1 | (id == PUBLISH);
}

static void read_client(struct message *m, struct muster_bytes start, struct message_session *s)
{
    const struct frame f = take_frame(&start);
    if (f.type == 'A') {
        (void)message_call(m, "AMQP header");
    } else if (f.type == FRAME_METHOD) {
        read_method(m, &f, start, s);
    } else if (f.type == FRAME_HEADER) {
        call_take(&start, 4);
        s->owed = call_take_big(&start, 8);
    } else if (f.type == FRAME_BODY) {
        s->owed -= f.size < s->owed ? f.size : s->owed;
    }
}

static void read_server(struct message *m, struct muster_bytes start)
{
    const struct frame f = take_frame(&start);
    const uint32_t id = (uint32_t)call_take_big(&start, 4);
    if (f.type != FRAME_METHOD || id == RETURN)
        return;
    m->role = id == DELIVER || id == GET_OK ? MESSAGE_DELIVERY : MESSAGE_REPLY;
    if (id == DELIVER)
        (void)call_take_counted(&start, 1); /* the consumer */
    else
        m->reply_key = (uint32_t)(f.channel + 1) << 1 | (id == ACK || id == NACK);
    if (m->role == MESSAGE_DELIVERY)
        m->delivery_key = take_tag(&f, &start);
}

const struct message_format amqp_format = {opens, size_of, read_client, read_server};
