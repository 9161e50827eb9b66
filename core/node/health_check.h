/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: reads health samples, and rates them for `health_failover`. Private to
 * core/node. */
#ifndef MUSTER_CORE_NODE_HEALTH_CHECK_H
#define MUSTER_CORE_NODE_HEALTH_CHECK_H

#include "core/node/node_state.h"

/* Set self.check from a new sample, and schedule the next one. No effect without the key. */
void node_check_health(struct muster_node *n);
/* Take the text of a health sample; empty: there is none. */
void node_read_health(struct muster_node *n, struct muster_bytes text);

#endif
