/* SPDX-License-Identifier: Apache-2.0 */
/* The part of a state's digest (state_digest.h) that the world itself keeps. Private to
 * sim/explore. d->now is true time. */
#ifndef MUSTER_SIM_EXPLORE_WORLD_DIGEST_H
#define MUSTER_SIM_EXPLORE_WORLD_DIGEST_H

#include "config/yaml/memory.h"
#include "sim/explore/symmetry.h"
#include "sim/world/world_inside.h"

/* Where digest_world sorts the queue. Set `memory`, in which it grows, and zero the rest. */
struct digest_room {
    struct muster_memory *memory;
    uint32_t size; /* of both arrays */
    struct muster_queue_entry *entries;
    struct stream_count *streams;
};

/* Add to *d all but the members' memory and disks, the properties, and what only these read.
 * r: digest the world as it would be with its members renamed, and without their random numbers;
 * null: as it is. */
void digest_world(struct muster_digest *d, const struct muster_world *w,
                  const struct muster_renaming *r, struct digest_room *room);
/* Add a disk to *d: its faults, and its files as they are cached and as they are durable. */
void digest_disk(struct muster_digest *d, const struct muster_disk *disk);

#endif
