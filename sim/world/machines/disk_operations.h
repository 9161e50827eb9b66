/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out the disk effects of simulated processes. */
#ifndef MUSTER_SIM_WORLD_MACHINES_DISK_OPERATIONS_H
#define MUSTER_SIM_WORLD_MACHINES_DISK_OPERATIONS_H

#include "sim/world/world_inside.h"

/* Start an operation of process p, and schedule its EV_DISK. */
void disk_operation_begin(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                          uint64_t message, uint64_t cause);
/* Finish it, even if its process cannot receive the result. The event becomes that input. */
void disk_operation_end(struct muster_world *w, struct event *e);

#endif
