/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: makes the phase the same on all members. Private to core/node.
 *
 * Each member keeps its phase in the key `phase:<id>`:
 *
 *   P <cluster identity> phase <n> {<phase> …} <version>
 *
 * Version 0 is the config's initial phase, which nobody adopts. Further words are ignored.
 *
 * A member reads all keys every heartbeat_every, joins the newest version with its own
 * (anomalies/standing_orders.h), and then writes its key if that differs. So any member that knows
 * the phase restores it in an empty or outdated store, and no leader is needed. The member that
 * writes a new version publishes "P" on the channel, which makes the others read at once.
 *
 * A pending order is confirmed when the store has it, and the last read had the keys of a majority
 * of the voters: an empty store does not show which orders the member has missed.
 *
 * The phase may have changed while a member was down. After its start it therefore begins no action
 * until it has read the keys, but waits at most heartbeat_every: local actions need no store. */
#ifndef MUSTER_CORE_NODE_PHASE_EXCHANGE_H
#define MUSTER_CORE_NODE_PHASE_EXCHANGE_H

#include "core/node/node.h"

struct muster_phase_exchange;

size_t node_phase_size(const struct muster_place *place);
/* x: zeroed memory of that size. */
void node_phase_init(struct muster_phase_exchange *x, const struct muster_config *cfg,
                     const struct muster_place *place);

/* These need n->phases. */

/* The orchestrator has been initialized for START. */
void node_phase_start(struct muster_node *n);
/* Take a REPLY. One to another part's request is ignored. */
void node_phase_reply(struct muster_node *n, const struct muster_input *in,
                      struct muster_effects *out);
/* Show it the text of each PUSH. */
void node_phase_pushed(struct muster_node *n, struct muster_bytes text);
/* Take a TIMER, which may end the wait after the start. */
void node_phase_tick(struct muster_node *n);
/* Read the keys if that is due. Call it after every input, unless the member is refused. */
void node_phase_advance(struct muster_node *n, struct muster_effects *out);
muster_time node_phase_deadline(const struct muster_node *n);

/* Whether the store has this member's present phase. */
bool node_phase_is_published(const struct muster_node *n);
/* The phase that a member had published at the last read, as an index; else MUSTER_NAME_NONE. */
uint32_t node_phase_of(const struct muster_node *n, uint32_t member);

void node_phase_state(struct muster_phase_exchange *x, struct muster_state *s);

#endif
