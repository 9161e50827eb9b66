/* SPDX-License-Identifier: Apache-2.0 */
/* Passes records to properties, which have either a row for each kind of record (`on`), or one
 * function for all (`see`). */
#ifndef MUSTER_SIM_WORLD_OBSERVE_ASK_PROPERTY_H
#define MUSTER_SIM_WORLD_OBSERVE_ASK_PROPERTY_H

#include "sim/process.h"

#define MUSTER_STATE_ALIGNMENT 16

static inline size_t muster_state_aligned(size_t size)
{
    return (size + MUSTER_STATE_ALIGNMENT - 1) / MUSTER_STATE_ALIGNMENT * MUSTER_STATE_ALIGNMENT;
}
static inline size_t muster_property_shared(const struct muster_property *p)
{
    return muster_state_aligned(p->shared);
}
static inline void *muster_property_state(const struct muster_property *p, void *memory,
                                          uint32_t process)
{
    return (uint8_t *)memory + muster_property_shared(p) + process * p->per_process;
}

/* The size of a property's state in bytes. The caller zeroes the state. */
size_t muster_property_size(const struct muster_property *p, const struct muster_world *w);
/* The row for a kind of a property that has rows; null if there is none. */
const struct muster_on *muster_property_row(const struct muster_property *p, uint16_t kind);
/* Whether the property needs records of this kind. */
bool muster_property_wants(const struct muster_property *p, uint16_t kind);
/* Pass a record to the property. The world must answer muster_world_judging and
 * muster_world_memory. */
void muster_property_ask(const struct muster_property *p, struct muster_world *w,
                         const struct muster_record *r);

#endif
