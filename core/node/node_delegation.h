/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: connects both sides of delegation_message.h to the orchestrator, the
 * lease and the channel. Only for a member whose config delegates. Private to core/node. */
#ifndef MUSTER_CORE_NODE_NODE_DELEGATION_H
#define MUSTER_CORE_NODE_NODE_DELEGATION_H

#include "core/node/delegation_message.h"
#include "core/node/node.h"

struct muster_delegation;

size_t node_delegation_size(void);
/* d: zeroed memory of that size. cfg and place outlive it. */
void node_delegation_init(struct muster_delegation *d, const struct muster_config *cfg,
                          const struct muster_place *place);

/* Call it first for each input. It passes a result that is due to the orchestrator. Returns true if
 * the input is for no other part. */
bool node_delegation_take(struct muster_node *n, const struct muster_input *in,
                          struct muster_effects *out);
/* Call it when the orchestrator has added all its effects for an input. */
void node_delegation_advance(struct muster_node *n, struct muster_effects *out);
muster_time node_delegation_deadline(const struct muster_delegation *d);

/* True if no granted command runs here, and the last answer has left. */
bool node_delegation_is_drained(const struct muster_delegation *d);
/* Keep the lease from being released while a program or a grant rests on it. */
void node_keep_lease(struct muster_node *n);

/* The text of a PUSH, as a span of it; empty: it is malformed. */
struct muster_bytes node_pushed_text(struct muster_bytes push);

void node_delegation_state(struct muster_delegation *d, struct muster_state *s);

#endif
