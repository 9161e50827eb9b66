/* SPDX-License-Identifier: Apache-2.0 */
/* How far the simulated replicas and AOF have come, for WAIT and WAITAOF. */
#ifndef MUSTER_SIM_WORLD_MACHINES_STORE_DURABILITY_H
#define MUSTER_SIM_WORLD_MACHINES_STORE_DURABILITY_H

#include "sim/world/world_inside.h"

/* The `query` of struct muster_durability_source. */
struct muster_durability store_durability(void *world, const struct muster_redis *r,
                                          uint64_t offset);
/* An instance has the primary's stream up to an offset. */
void store_received(struct muster_world *w, uint32_t instance, uint64_t offset);
/* An instance has all of the primary's keys, on disk too. */
void store_resynced(struct muster_world *w, uint32_t instance);
/* Add what future replies to WAIT and WAITAOF depend on. */
void store_durability_digest(const struct muster_world *w, struct muster_digest *d);

#endif
