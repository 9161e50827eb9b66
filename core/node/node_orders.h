/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: a member's orders (orders/standing_orders.h), with their file, their
 * exchange and the pause. The enhanced orchestrator applies the other kinds. Private to core/node.
 * */
#ifndef MUSTER_CORE_NODE_NODE_ORDERS_H
#define MUSTER_CORE_NODE_NODE_ORDERS_H

#include "core/node/node.h"

/* The commands PAUSE and RESUME, which only a leader takes. */
void node_orders_pause(struct muster_node *n, const struct muster_input *in,
                       struct muster_effects *out);
/* Whether no cluster action may start. A pause counts at once, and its end when it is confirmed. */
bool node_is_paused(const struct muster_node *n, const struct muster_standing *s);

/* The input DISK, of the orders' file. */
void node_orders_disk(struct muster_node *n, const struct muster_input *in,
                      struct muster_effects *out);
/* Store and exchange what has changed. Call it before the orchestrator's turn. */
void node_orders_advance(struct muster_node *n, struct muster_effects *out);
/* At the end of an input: answer a pause, and pass on what the orchestrator has ordered. */
void node_orders_finish(struct muster_node *n, struct muster_effects *out);
muster_time node_orders_deadline(struct muster_node *n);

void node_orders_state(struct muster_node *n, struct muster_state *s);

#endif
