/* SPDX-License-Identifier: Apache-2.0 */
/* Lua's memory: a heap inside of the arena, so that a snapshot holds the whole state. */
#include "sim/lua/lua_base.h"
#include "sim/memory/heap.h"

#include <string.h>

/* Not inline: most calls take or give a block, and then need no stack frame. */
__attribute__((noinline)) static void *resize(struct muster_heap *heap, void *old, size_t old_size,
                                              size_t size)
{
    if (size <= old_size) { /* Lua relies on that never to fail */
        muster_heap_shrink(heap, old, old_size, size);
        return old;
    }
    void *p = muster_heap_take(heap, size);
    if (p) {
        memcpy(p, old, old_size);
        muster_heap_give(heap, old, old_size);
    }
    return p;
}

void *muster_lua_allocate(void *self, void *old, size_t old_size, size_t size)
{
    struct muster_heap *heap = *(struct muster_heap **)self;
    if (!old)
        return muster_heap_take(heap, size);
    if (size > 0)
        return resize(heap, old, old_size, size);
    muster_heap_give(heap, old, old_size);
    return NULL;
}
