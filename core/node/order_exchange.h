/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: carries the orders (orders/standing_orders.h) between the members.
 * Private to core/node.
 *
 * Each member keeps its orders in the key `phase:<id>`:
 *
 *   P <cluster identity> <all kinds, as in orders/orders_text.h> <stored> <question> {<answer>}
 *
 * <stored> is 1 if its disk has exactly these orders. A phase of version 0 is the config's initial
 * one, which is only shown. Release 0.10.0 writes and reads no more than the phase.
 *
 * A member reads all keys every heartbeat_every, joins them with its own orders, and writes its key
 * if that differs. So any member restores the orders in an empty or outdated store, and no leader
 * is needed. "P" on the channel makes the others read at once.
 *
 * The store may show keys of the past, so a member that needs the present state publishes a random
 * number as its question. Each voter repeats the questions that it sees as its answers. A member
 * asks while it has an open command, when it has become the leader, and while its orders are lost.
 * The member record tells whether a voter has any orders, so a cluster without them needs no keys.
 *
 * A majority of the voters must store a command, and so must the leader if one is known. Where the
 * store is the authority, any voter can lead alone, so all of them must. A member writes nothing
 * until it has proved that it belongs to the cluster (R24). */
#ifndef MUSTER_CORE_NODE_ORDER_EXCHANGE_H
#define MUSTER_CORE_NODE_ORDER_EXCHANGE_H

#include "core/node/node.h"

struct muster_order_exchange;

size_t node_exchange_size(const struct muster_place *place);
/* x: zeroed memory of that size. */
void node_exchange_init(struct muster_order_exchange *x, const struct muster_config *cfg,
                        const struct muster_place *place);

/* These need n->exchange. */

/* Take START. */
void node_exchange_start(struct muster_node *n, const struct muster_input *in);
/* Take a REPLY. One to another part's request is ignored. */
void node_exchange_reply(struct muster_node *n, const struct muster_input *in,
                         struct muster_effects *out);
/* Another member has orders, or has new ones: read the keys now, and from then on. */
void node_exchange_wake(struct muster_node *n);
/* Take a PUSH, which may ask for that. */
void node_exchange_pushed(struct muster_node *n, struct muster_bytes push);
/* Whether it reads the keys. */
bool node_exchange_is_active(const struct muster_node *n);
/* Whether node_exchange_advance has nothing to do until the orders or the standing change. */
bool node_exchange_is_idle(const struct muster_node *n);
/* Whether this leader knows every order that was confirmed before its election. If not, it asks. */
bool node_exchange_catch_up(struct muster_node *n, uint64_t epoch);
/* Read the keys if that is due. Call it once the disk has been read. */
void node_exchange_advance(struct muster_node *n, struct muster_effects *out);
muster_time node_exchange_deadline(const struct muster_node *n);

/* The phase that a member had published at the last read, as an index; else MUSTER_NAME_NONE. */
uint32_t node_exchange_phase_of(const struct muster_node *n, uint32_t member);

void node_exchange_state(struct muster_order_exchange *x, struct muster_state *s);

#endif
