/* SPDX-License-Identifier: Apache-2.0 */
/* A running member goes on with another config.
 *
 * The host creates a node with the new config, gives it the state of the old node as text
 * (muster_node_read_state), and calls muster_node_adapt. A replay of a recording begins in the same
 * way, so the part that a reload begins replays by itself. config/node/reload_rules.h says which
 * configs may follow each other. */
#ifndef MUSTER_CORE_NODE_RECONFIGURE_H
#define MUSTER_CORE_NODE_RECONFIGURE_H

#include "core/node/node.h"

/* True if the member leads, tries to, or has yet to release its leader record. The voters wait for
 * the length that this lease had at its beginning, so its times must not change meanwhile. */
bool muster_node_has_lease(const struct muster_node *n);

/* True if the member led at its last input. */
bool muster_node_has_leadership(const struct muster_node *n);

/* Adapt the state that n has read from a node with the config `before`: cooldowns, retries, and the
 * policies of active anomalies. n has the parts that its config asks for. Give it a TIMER input
 * next, because its deadline may have moved. */
void muster_node_adapt(struct muster_node *n, const struct muster_config *before);

#endif
