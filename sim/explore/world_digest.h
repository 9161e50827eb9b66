/* SPDX-License-Identifier: Apache-2.0 */
/* The part of a state's digest (state_digest.h) that the world itself keeps. Private to
 * sim/explore. d->now is true time. */
#ifndef MUSTER_SIM_EXPLORE_WORLD_DIGEST_H
#define MUSTER_SIM_EXPLORE_WORLD_DIGEST_H

#include "sim/explore/symmetry.h"
#include "sim/world/world_inside.h"

/* Add to *d all but the members' memory and disks, the properties, and what only these read.
 * r: digest the world as it would be with its members renamed, and without their random numbers;
 * null: as it is. */
void digest_world(struct muster_digest *d, const struct muster_world *w,
                  const struct muster_renaming *r);
/* Add a disk to *d: its faults, and its files as they are cached and as they are durable. */
void digest_disk(struct muster_digest *d, const struct muster_disk *disk);

#endif
