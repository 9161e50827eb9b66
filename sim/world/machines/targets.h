/* SPDX-License-Identifier: Apache-2.0 */
/* Executors and targets, which carry out the actions of processes. One mechanism with
 * world_inside.h. */
#ifndef MUSTER_SIM_WORLD_MACHINES_TARGETS_H
#define MUSTER_SIM_WORLD_MACHINES_TARGETS_H

#include "sim/world/world_inside.h"

bool target_create(struct muster_world *w);
void action_begin(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                  uint64_t message, uint64_t cause);
void action_cancel(struct muster_world *w, uint32_t p, uint64_t intent, uint64_t cause);
void action_extend(struct process *x, const struct muster_effect *e);
void action_execute(struct muster_world *w, uint32_t slot);
void action_arrive(struct muster_world *w, uint32_t slot);
void action_end(struct muster_world *w, uint32_t slot);
void action_orphan(struct muster_world *w, uint32_t p);
void action_crash(struct muster_world *w, uint32_t p, uint32_t runs); /* its `run_mask` before */
bool action_waits(const struct process *x, uint32_t run, uint32_t generation);
/* The earliest timeout of the running actions, on the lease clock. */
muster_time action_due(const struct process *p);
void action_timeouts(struct muster_world *w, uint32_t p);

#endif
