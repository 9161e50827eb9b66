/* SPDX-License-Identifier: Apache-2.0 */
/* Nodes that run on one machine: the key `machine` of a group. */
#ifndef MUSTER_SIM_SHARED_MACHINES_H
#define MUSTER_SIM_SHARED_MACHINES_H

#include "sim/scenario.h"

/* The first node on the machine of a node. Any other endpoint is returned as it is. */
static inline uint32_t muster_machine_of(const struct muster_scenario *s, uint32_t node)
{
    return s->machine && node < s->members ? s->machine[node] : node;
}

#endif
