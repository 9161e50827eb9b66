/* SPDX-License-Identifier: Apache-2.0 */
/* The states that a search has reached: a hash table of their digests, which several processes use
 * at once without locks.
 *
 * With each digest it keeps how much of the bound was left there. A state that is reached again
 * with no more time, faults and late latencies left leads to nothing new. A race between two
 * processes or a full table can only make the search visit a state twice. */
#ifndef MUSTER_SIM_EXPLORE_SEEN_STATES_H
#define MUSTER_SIM_EXPLORE_SEEN_STATES_H

#include "core/types.h"

#include <stdatomic.h>

#define MUSTER_SEEN_SPAN_MAX (72 * 3600 * MUSTER_SECOND) /* the most time that can be left */

/* The part of its bound that a search may still use up from a state. */
struct muster_allowance {
    muster_dur span;
    uint8_t faults, late;
};

struct muster_seen_entry {
    _Atomic uint64_t digest; /* 0: free */
    _Atomic uint64_t left;   /* a packed struct muster_allowance; 0: not written yet */
};

struct muster_seen {
    uint64_t size, size_max; /* entries in use and with memory; powers of two */
    _Atomic uint64_t count;  /* entries that are taken */
    _Atomic bool overflowed; /* a state has found no place */
    struct muster_seen_entry at[];
};

/* Make a table in zeroed memory of at least 4 KiB. It begins small, and touches only what it uses.
 */
struct muster_seen *muster_seen_create(void *memory, size_t size);

/* Note a state. True: it is new, or more is left than before, so it has to be explored. */
bool muster_seen_visit(struct muster_seen *s, uint64_t digest, struct muster_allowance left);

/* Whether the table is half full and can still grow. */
bool muster_seen_is_crowded(const struct muster_seen *s);
/* Double the table. No other process may use it meanwhile. */
void muster_seen_grow(struct muster_seen *s);
/* Add an entry of another table. No other process may use this one meanwhile. */
void muster_seen_put(struct muster_seen *s, uint64_t digest, uint64_t left);

#endif
