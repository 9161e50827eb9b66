/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the properties of policies read a member's memory. */
#ifndef MUSTER_SIM_CHECK_POLICY_MEMORY_H
#define MUSTER_SIM_CHECK_POLICY_MEMORY_H

#include "core/node/node_state.h"
#include "core/recovery/basic_state.h"
#include "sim/musterd/check/check.h"

/* The intents of a member with a policy, after the input that caused the current record. Null for
 * a real daemon, whose memory is not here. */
static inline const struct muster_intents *intents_of(const struct muster_world *w,
                                                      uint32_t process)
{
    const struct muster_node *n = muster_world_state(w, process);
    const struct muster_basic_recovery *r = n && n->started ? n->orchestrator : NULL;
    return r ? &r->intents : NULL;
}

#endif
