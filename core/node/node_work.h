/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: gives work (work/work.h) what it needs of the other parts. Private to
 * core/node. */
#ifndef MUSTER_CORE_NODE_NODE_WORK_H
#define MUSTER_CORE_NODE_NODE_WORK_H

#include "core/node/node_state.h"

/* Whether a REPLY or DISK with this tag is for work. */
static inline bool node_work_owns(const struct muster_node *n, uint64_t tag)
{
    return n->work && muster_work_owns(n->work, tag);
}

/* True in a dry run, before the orders are read, and for a voter that has lost its disk. */
bool node_may_be_in_dry_run(const struct muster_node *n, const struct muster_standing *s);
/* Pass a COMMAND, ACTION, DISK or REPLY to n->work, which is not null. */
void node_work_take(struct muster_node *n, const struct muster_input *in,
                    struct muster_effects *out);
/* Let n->work do what is due. */
void node_work_advance(struct muster_node *n, struct muster_effects *out);
/* Take MUSTER_VERB_FORGET. It needs muster_node_periods and a valid key, or does nothing. */
void node_work_forget(struct muster_node *n, struct muster_bytes key, struct muster_effects *out);

#endif
