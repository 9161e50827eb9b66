/* SPDX-License-Identifier: Apache-2.0 */
/* Recurrence: how often each type of anomaly was seen lately, in a bounded memory.
 *
 * Types come from outside, so there may be any number of them. A new type gets a slot of its own,
 * or one whose times are all older than the window. When there is none, new types share the last
 * slot, as do names that are too long: their count may then be too high, but never too low.
 */
#ifndef MUSTER_CORE_ANOMALIES_RECURRENCE_H
#define MUSTER_CORE_ANOMALIES_RECURRENCE_H

#include "core/config.h"

#define MUSTER_RECURRENCE_TYPES_MAX 32
#define MUSTER_RECURRENCE_TIMES_MAX 32 /* counts saturate here */
#define MUSTER_RECURRENCE_WINDOW    (3600 * MUSTER_SECOND) /* the default */

/* A ring of the newest times, oldest at `first`. */
struct muster_recurrence_slot {
    char type[MUSTER_NAME_MAX + 1]; /* empty: not taken, or the slot that types share */
    muster_time at[MUSTER_RECURRENCE_TIMES_MAX];
    uint32_t first;
    uint32_t count;
};

struct muster_recurrence {
    struct muster_recurrence_slot slot[MUSTER_RECURRENCE_TYPES_MAX + 1]; /* the last is shared */
};

void muster_recurrence_init(struct muster_recurrence *r);
/* Count an anomaly of this type. Returns how many there were within the window, with this one; an
 * age of exactly the window still counts. now must not go backwards. */
uint32_t muster_recurrence_add(struct muster_recurrence *r, muster_time now, muster_dur window,
                               struct muster_bytes type);
/* The same count, with nothing added. */
uint32_t muster_recurrence_count(const struct muster_recurrence *r, muster_time now,
                                 muster_dur window, struct muster_bytes type);

#endif
