/* SPDX-License-Identifier: Apache-2.0 */
/* Arenas: see arena.h. */
#include "sim/arena.h"

#include <assert.h>
#include <string.h>
#include <sys/mman.h>

#define ALIGNMENT     16
#define LINE          64 /* a cache line, to which reserved tables are aligned */
#define PAGE          4096
#define USUAL_ADDRESS ((void *)(uintptr_t)UINT64_C(0x200000000000))

int muster_arena_map(struct muster_arena *a, size_t size, void *address)
{
    *a = (struct muster_arena){.base = NULL};
    if (size == 0 || size > SIZE_MAX - PAGE)
        return MUSTER_E_NOSPACE;
    size = (size + PAGE - 1) / PAGE * PAGE;
    /* The address is only a wish: sanitizers forbid some ranges, and nothing depends on it. */
    void *base = mmap(address ? address : USUAL_ADDRESS, size, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (base == MAP_FAILED)
        return MUSTER_E_NOSPACE;
    *a = (struct muster_arena){.base = base, .size = size, .fresh_size = size};
    return 0;
}

void muster_arena_unmap(struct muster_arena *a)
{
    if (a->base)
        (void)munmap(a->base, a->size);
    *a = (struct muster_arena){.base = NULL};
}

/* Zero the bytes from `at` to `end`, except those that are still zero, and mark all of them as
 * used. */
static void clear(struct muster_arena *a, size_t at, size_t end)
{
    size_t fresh_end = a->fresh + a->fresh_size;
    if (at < a->fresh)
        memset(a->base + at, 0, (end < a->fresh ? end : a->fresh) - at);
    size_t behind = at > fresh_end ? at : fresh_end;
    if (end > behind)
        memset(a->base + behind, 0, end - behind);
    if (end > a->fresh) {
        a->fresh = end;
        a->fresh_size = end < fresh_end ? fresh_end - end : 0;
    }
}

void *muster_arena_take(struct muster_arena *a, size_t size)
{
    assert(a->base);
    assert(a->used % ALIGNMENT == 0);
    assert(a->used + a->reserved <= a->size);
    if (size > a->size - a->reserved - a->used)
        return NULL;
    /* The rounded size fits, too, because all sizes here are multiples of the alignment. */
    size_t at = a->used;
    void *p = a->base + at;
    a->used += (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    clear(a, at, a->used); /* with the padding, which a reset poisons, too */
    return p;
}

void *muster_arena_reserve(struct muster_arena *a, size_t size)
{
    assert(a->base);
    assert(a->used + a->reserved <= a->size);
    size_t left = a->size - a->used - a->reserved;
    if (size > left || (size + LINE - 1) / LINE * LINE > left)
        return NULL;
    a->reserved += (size + LINE - 1) / LINE * LINE;
    size_t fresh_end = a->size - a->reserved;
    if (a->fresh + a->fresh_size > fresh_end)
        a->fresh_size = fresh_end > a->fresh ? fresh_end - a->fresh : 0;
    return a->base + a->size - a->reserved;
}

void muster_arena_reset(struct muster_arena *a, uint8_t poison)
{
    assert(a->used <= a->size);
    if (a->used > 0)
        memset(a->base, poison, a->used);
    if (poison == 0 && a->fresh <= a->used) { /* all is zero from the start to the fresh end */
        a->fresh_size += a->fresh;
        a->fresh = 0;
    }
    a->used = a->reserved = 0;
}
