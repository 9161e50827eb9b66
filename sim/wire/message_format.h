/* SPDX-License-Identifier: Apache-2.0 */
/* Protocols whose messages each tell their size and their meaning: AMQP 0-9-1, MQTT, NATS, MongoDB
 * and Kafka. message_calls.c follows their connections, and reports read their payloads. A format
 * has no state of its own, and any data may be cut off anywhere or be malformed. */
#ifndef MUSTER_SIM_WIRE_MESSAGE_FORMAT_H
#define MUSTER_SIM_WIRE_MESSAGE_FORMAT_H

#include "sim/wire/call_names.h"

#define MESSAGE_START     512        /* bytes of a message that are enough to read it */
#define MESSAGE_MALFORMED UINT64_MAX /* in place of a size */
#define MESSAGE_IS_LINE   (UINT64_MAX - 1) /* likewise: it ends with the next line feed */

/* What earlier messages of the client have settled. Zeroed at first. */
struct message_session {
    uint64_t settings; /* the format's own */
    uint64_t owed;     /* not 0: the latest call goes on in further messages */
};

/* The meaning of one message. Zeroed before it is read. */
struct message {
    enum {
        MESSAGE_OTHER,
        MESSAGE_CALL,           /* of the client; a reply with its key answers it */
        MESSAGE_ACKNOWLEDGMENT, /* a call that settles the delivery with its key, in any way */
        MESSAGE_REPLY,
        MESSAGE_DELIVERY,
    } role;
    char name[MUSTER_CALL_SIZE]; /* of a call or an acknowledgment */
    uint32_t reply_key;          /* of a call and its reply; 0: none is known */
    /* Of a delivery and its acknowledgment, within a connection; 0: it needs none. */
    uint64_t delivery_key;
    uint64_t earlier_keys; /* an acknowledgment also settles so many keys below its own */
};

struct message_format {
    /* Whether a client's first write is of this protocol. */
    bool (*opens)(struct muster_bytes data);
    /* The size of the message that begins there; 0: more of it is needed to tell. */
    uint64_t (*size_of)(struct muster_bytes start);
    /* These get a whole message, or at least MESSAGE_START bytes unless a trace has cut it. */
    void (*read_client)(struct message *m, struct muster_bytes start, struct message_session *s);
    void (*read_server)(struct message *m, struct muster_bytes start); /* may be null */
    bool acknowledges_anywhere; /* on any connection of the client, with the same keys */
};

extern const struct message_format amqp_format, mqtt_format, nats_format, mongodb_format,
    kafka_format;

/* Make *m a call, and return its name to append to. */
static inline struct muster_text message_call(struct message *m, const char *verb)
{
    struct muster_text name = muster_text_in(m->name, sizeof m->name);
    m->role = MESSAGE_CALL;
    muster_text_add(&name, verb);
    return name;
}

#endif
