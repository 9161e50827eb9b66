/* SPDX-License-Identifier: Apache-2.0 */
/* Pairs what programs sent with the records of its arrival and of its dropped packets. */
#ifndef MUSTER_REPORTS_TRAFFIC_DELIVERIES_H
#define MUSTER_REPORTS_TRAFFIC_DELIVERIES_H

#include "sim/trace/trace.h"

struct muster_delivery {
    uint64_t connection, sender, begin, end; /* private: a range of one stream */
    muster_time arrived; /* its last byte; MUSTER_NEVER: never, or at a built-in server */
    uint64_t drops;      /* packets with a part of it that were lost */
};

/* Empty when zeroed. The caller frees `at`. */
struct muster_deliveries {
    struct muster_delivery *at;
    size_t count, capacity;
};

/* Whether a record stands for a message. A built-in server has no records, so its messages are
 * known only from their arrival. */
static inline bool muster_record_is_message(const struct muster_trace *t,
                                            const struct muster_record *r)
{
    return r->kind == MUSTER_EVENT_NET_SENT ||
           (r->kind == MUSTER_EVENT_NET_RECEIVED && r->net_received.peer >= t->members);
}

/* The name of the peer in a net.* record. It lives as long as the trace. */
const char *muster_peer_name(const struct muster_trace *t, uint64_t peer);
/* Whether it is the simulated DNS server, and not a node of that name. */
bool muster_peer_is_dns(const struct muster_trace *t, uint64_t peer);

/* First add the net.sent records of interest, then resolve them, which searches the trace. */
void muster_deliveries_add(struct muster_deliveries *d, const struct muster_record *sent);
void muster_deliveries_resolve(struct muster_deliveries *d, const struct muster_trace *t);
/* The delivery of a record that was added; for any other, one without arrival or drops. */
struct muster_delivery muster_delivery_of(const struct muster_deliveries *d,
                                          const struct muster_record *r);

#endif
