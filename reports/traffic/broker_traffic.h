/* SPDX-License-Identifier: Apache-2.0 */
/* Tells which messages of a broker deliver an item, and which of a client's acknowledge it. An
 * acknowledgment does not have the item's id, but only a number or a subject from its delivery. */
#ifndef MUSTER_REPORTS_TRAFFIC_BROKER_TRAFFIC_H
#define MUSTER_REPORTS_TRAFFIC_BROKER_TRAFFIC_H

#include "sim/redis/server/resp.h"
#include "sim/wire/message_format.h"

#define BROKER_DELIVERIES 8 /* that await their acknowledgments; older ones are forgotten */

/* Empty when zeroed. */
struct broker_traffic {
    struct muster_buffer connections; /* to brokers */
    struct broker_delivery {
        uint64_t connection, key; /* key 0: none */
        uint32_t client;
        const struct message_format *format;
    } awaited[BROKER_DELIVERIES];
    size_t count;
};

/* Give it each net.sent record in order. Returns whether that acknowledges a delivery that was
 * noted, and then sets ret_name to the name of that call. */
bool broker_traffic_see(struct broker_traffic *b, const struct muster_record *r,
                        char ret_name[static MUSTER_CALL_SIZE]);
/* The latest record has an item, up to this offset in its data. Returns whether that is part of a
 * broker's delivery, which is then noted. */
bool broker_traffic_note_item(struct broker_traffic *b, const struct muster_record *r,
                              size_t offset);
/* Whether a connection leads to a broker. */
bool broker_traffic_has(const struct broker_traffic *b, uint64_t connection);
/* Frees what it owns, and leaves it empty. */
void broker_traffic_clear(struct broker_traffic *b);

#endif
