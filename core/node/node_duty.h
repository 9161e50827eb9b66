/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: connects the duty of a member (core/duty/duty.h) with its coordinator.
 * Private to core/node. */
#ifndef MUSTER_CORE_NODE_NODE_DUTY_H
#define MUSTER_CORE_NODE_NODE_DUTY_H

#include "core/node/node_state.h"

static inline bool node_has_duty(const struct muster_node *n)
{
    return n->cfg.duty.has_program || n->cfg.duty.has_on_change;
}

/* Take a PROGRAM input. True if the member is to shut down. */
bool node_duty_ended(struct muster_node *n, const struct muster_input *in,
                     struct muster_effects *out);

/* Let the duty follow the leadership. s: the member's standing after this input. */
void node_duty_advance(struct muster_node *n, const struct muster_standing *s,
                       struct muster_effects *out);

#endif
