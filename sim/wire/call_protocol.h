/* SPDX-License-Identifier: Apache-2.0 */
/* What call_stream.c asks of each protocol that it follows. A protocol only observes, and any data
 * may be cut off anywhere or be malformed. Data is never empty. */
#ifndef MUSTER_SIM_WIRE_CALL_PROTOCOL_H
#define MUSTER_SIM_WIRE_CALL_PROTOCOL_H

#include "sim/wire/call_names.h"

#define CALL_STATE_SIZE 1280 /* bytes that a protocol has for one connection */

/* One write of a client. */
struct call_write {
    struct muster_bytes data;
    int64_t now;    /* ns */
    bool is_first;  /* of its connection */
    bool continues; /* the last write has left its request open, without a reply or pause since */
    /* The results. The texts start empty, with room for MUSTER_CALL_SIZE bytes. */
    struct muster_text name;  /* of the call that it begins */
    struct muster_text alias; /* a second name for `calls` */
    bool is_partial;          /* the latest call needs another write */
    bool is_open;             /* the next write may belong to this request; starts as `continues` */
};

enum call_verdict {
    CALL_DECLINED, /* the write is not of this protocol, and *w is unchanged */
    CALL_FOLLOWED,
    CALL_LAST, /* its results are valid, but later writes are not of this protocol */
};

struct message_format;

struct call_protocol {
    /* `state` is zeroed before the first write, with which the protocol recognizes itself. */
    enum call_verdict (*write)(const struct call_protocol *self, void *state, struct call_write *w);
    /* The rest may be null. */
    /* Takes data of the server. Returns null, or a protocol that takes over with a zeroed state,
     * and gets what is left in *data. */
    const struct call_protocol *(*receive)(void *state, struct muster_bytes *data);
    uint32_t (*latest)(const void *state); /* identifies the latest call; 0: any data is a reply */
    /* Whether the next data of the server has that call's reply, which follows its effect. */
    bool (*is_reply)(const void *state, uint32_t call, struct muster_bytes data);
    void (*forget)(void *state);         /* frees what the state owns */
    const struct message_format *format; /* for message_calls.c */
    bool has_plain_alias; /* `calls` also selects its writes as those of an unknown protocol */
};

extern const struct call_protocol redis_calls, http1_calls, http2_calls, upgraded_http2_calls,
    postgres_calls, mysql_calls, amqp_calls, mqtt_calls, nats_calls, mongodb_calls, kafka_calls;

#endif
