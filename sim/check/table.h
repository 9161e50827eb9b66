/* SPDX-License-Identifier: Apache-2.0 */
/* A hash table that a property keeps in its state. It grows in the world's arena, so that snapshots
 * include it. Keys are pairs of integers. A zeroed table is empty. */
#ifndef MUSTER_SIM_CHECK_TABLE_H
#define MUSTER_SIM_CHECK_TABLE_H

#include "sim/process.h"

#define MUSTER_CHECK_TABLE_INLINE 64 /* a power of two */

struct muster_check_slot {
    uint64_t a, b;
    uint64_t value; /* 0: unused */
};

/* The model checker hashes these bytes. Small tables have no pointer that would tell equal states
 * apart, and the checksum covers the slots of large ones. */
struct muster_check_table {
    uint32_t count, doublings;
    uint64_t checksum;
    struct muster_check_slot *grown;
    struct muster_check_slot first[MUSTER_CHECK_TABLE_INLINE];
};

/* Returns 0 if the key is absent. */
uint64_t muster_check_get(const struct muster_check_table *t, uint64_t a, uint64_t b);
/* value must not be 0. If the arena is full, nothing is stored and the run ends at that limit. */
void muster_check_put(struct muster_world *w, struct muster_check_table *t, uint64_t a, uint64_t b,
                      uint64_t value);

#endif
