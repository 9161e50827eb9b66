/* SPDX-License-Identifier: Apache-2.0 */
/* A snapshot of a world (sim/world.h) that leaves out the blocks which are zero. A search takes and
 * restores so many that they decide its speed. Private to sim/explore. */
#ifndef MUSTER_SIM_EXPLORE_SPARSE_SNAPSHOT_H
#define MUSTER_SIM_EXPLORE_SPARSE_SNAPSHOT_H

#include "sim/world.h"

/* Begins zeroed, and can be taken again and again. */
struct sparse_snapshot {
    size_t used;          /* of the arena */
    size_t queue, events; /* bytes in use of these two tables */
    size_t room;
    uint8_t *bytes; /* for each block whether it is kept; those blocks; the rest; the tables */
};

/* Copy the world into *s, in place of an earlier snapshot. The bytes live in *memory. */
void sparse_snapshot_take(struct sparse_snapshot *s, const struct muster_world *w,
                          struct muster_memory *memory);
/* Bring the same world back to the snapshot. It also gets back the sink that it had. */
void sparse_snapshot_restore(const struct sparse_snapshot *s, struct muster_world *w);

#endif
