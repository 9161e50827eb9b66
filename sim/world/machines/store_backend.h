/* SPDX-License-Identifier: Apache-2.0 */
/* Applies Redis faults (sim/redis/fault_model.h) to the simulated servers. */
#ifndef MUSTER_SIM_WORLD_MACHINES_STORE_BACKEND_H
#define MUSTER_SIM_WORLD_MACHINES_STORE_BACKEND_H

#include "sim/world/world_inside.h"

/* Begin and end a `store` entry. False: it found nothing to act on. */
bool store_entry_begin(struct muster_world *w, const struct muster_entry *e);
void store_entry_end(struct muster_world *w, const struct muster_entry *e);

#endif
