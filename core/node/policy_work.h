/* SPDX-License-Identifier: Apache-2.0 */
/* The work that a leader's policy has declared `unfinished`, and has yet to finish. */
#ifndef MUSTER_CORE_NODE_POLICY_WORK_H
#define MUSTER_CORE_NODE_POLICY_WORK_H

#include "core/base/text.h"

struct muster_node;

/* Write a list such as "cluster.fenced_at, n2.stage=stray" into `size` bytes; it ends with "..." if
 * it is cut. Returns whether there is any. The node leads, with a policy that has `unfinished`. */
bool muster_policy_work_list(const struct muster_node *n, char *room, size_t size);

#endif
