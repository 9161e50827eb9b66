/* SPDX-License-Identifier: Apache-2.0 */
/* One block of memory with the whole state of a simulated world: a snapshot copies it, and a
 * restore copies it back.
 *
 * The block is mapped once per process, at a fixed address where the system allows it, and never
 * moves. Memory is taken from front to back and only given back all at once. Code that needs free()
 * keeps free lists inside the arena (sim/memory/heap.h).
 */
#ifndef MUSTER_SIM_ARENA_H
#define MUSTER_SIM_ARENA_H

#include "core/types.h"

#ifdef __cplusplus
extern "C" {
#endif

struct muster_arena {
    uint8_t *base;
    size_t size;     /* mapped */
    size_t used;     /* taken from the front; a snapshot copies this part */
    size_t reserved; /* taken from the back */
    size_t fresh;    /* offset of `fresh_size` bytes that are not taken and are zero */
    size_t fresh_size;
};

/* Map `size` bytes (rounded up to pages), preferably at `address` (null: 0x200000000000).
 * Errors: MUSTER_E_NOSPACE. */
int muster_arena_map(struct muster_arena *a, size_t size, void *address);
void muster_arena_unmap(struct muster_arena *a);

/* Take zeroed memory, aligned to 16. Null if the arena is full. Memory that was never used is not
 * touched, so a sparse table costs only its used pages. */
__attribute__((warn_unused_result)) void *muster_arena_take(struct muster_arena *a, size_t size);

/* Take memory from the back, aligned to 64: neither zeroed nor part of a snapshot. For scratch
 * space and for tables whose owner copies the used part itself. Null if the arena is full. */
__attribute__((warn_unused_result)) void *muster_arena_reserve(struct muster_arena *a, size_t size);

/* Give everything back. poison: overwrite the used memory with this byte, so that code which reads
 * uninitialized memory makes two runs differ. muster_arena_take zeroes memory all the same; only
 * after poison 0 it need not. */
void muster_arena_reset(struct muster_arena *a, uint8_t poison);

#ifdef __cplusplus
}
#endif

#endif
