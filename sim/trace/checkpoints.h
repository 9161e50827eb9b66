/* SPDX-License-Identifier: Apache-2.0 */
/* A bounded set of copies of something that moves along a trace. When the set is full, a copy gives
 * way where it is missed least: copies stay dense near the newest one, and get sparser with the
 * distance from it. So the cost of going back is in proportion to how far one goes. */
#ifndef MUSTER_SIM_TRACE_CHECKPOINTS_H
#define MUSTER_SIM_TRACE_CHECKPOINTS_H

#include "core/types.h"

#define MUSTER_CHECKPOINTS_MAX      32
#define MUSTER_CHECKPOINTS_SIZE_MAX ((size_t)256 << 20) /* bytes of all copies */

struct muster_checkpoint {
    size_t position; /* the number of records before it; not 0 */
    size_t size;
    void *bytes;
};

/* Empty when zeroed. */
struct muster_checkpoints {
    struct muster_checkpoint at[MUSTER_CHECKPOINTS_MAX]; /* sorted by position */
    uint32_t count;
    size_t size; /* of all copies */
};

/* The last checkpoint at or before a position; null if there is none. Valid until one is added. */
const struct muster_checkpoint *muster_checkpoints_before(const struct muster_checkpoints *x,
                                                          size_t position);
/* Add a checkpoint at a position that has none. Returns room for its copy, which the caller fills;
 * null if the copy is too large or memory is short. */
void *muster_checkpoints_add(struct muster_checkpoints *x, size_t position, size_t size);
void muster_checkpoints_free(struct muster_checkpoints *x);

#endif
