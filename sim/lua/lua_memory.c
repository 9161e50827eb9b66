/* SPDX-License-Identifier: Apache-2.0 */
/* Lua's memory: a heap inside of the arena, so that a snapshot holds the whole state. */
#include "sim/lua/lua_base.h"
#include "sim/memory/heap.h"

#include <string.h>

#define GROWTH_MAX   ((size_t)32 << 20) /* bytes; a heap of this size is the last */
#define STEP_DEFAULT 200                /* Lua's step multiplier; 0 makes a step a whole cycle */

/* Lua 5.1 does not collect when an allocation fails. So once half of the memory is used, request a
 * whole cycle at the next safe point, and more often as the rest shrinks. These lua_gc options only
 * read or set a field, so an allocator may use them. */
static void pace_collector(struct muster_lua_memory *m)
{
    const size_t used = m->state ? (size_t)lua_gc(m->state, LUA_GCCOUNT, 0) * 1024 : 0;
    const size_t usable = m->size / 4 * 3; /* size classes waste up to a quarter */
    const bool is_short = used > m->size / 2;
    m->budget = (ptrdiff_t)((used < usable ? (usable - used) / 2 : 0) + m->size / 64);
    if (m->state)
        (void)lua_gc(m->state, LUA_GCSETSTEPMUL, is_short ? 0 : STEP_DEFAULT);
    if (is_short)
        (void)lua_gc(m->state, LUA_GCRESTART, 0);
}

/* Add a heap of at least twice the size, and allocate from it. */
static void *grow(struct muster_lua_memory *m, size_t size)
{
    if (!m->arena || m->count == MUSTER_LUA_HEAPS || m->size >= GROWTH_MAX || size >= GROWTH_MAX)
        return NULL;
    const size_t more = 2 * (m->size + size);
    void *span = muster_arena_take(m->arena, more);
    if (!span)
        return NULL;
    m->size = more;
    m->heap[m->count] = muster_heap_format(span, more);
    return muster_heap_take(m->heap[m->count++], size);
}

/* Only the newest heap is used: a failed attempt costs a pass over the whole heap. */
static void *take(struct muster_lua_memory *m, size_t size)
{
    void *p = muster_heap_take(m->heap[m->count - 1], size);
    if (!p && !(p = grow(m, size)))
        m->exhausted = true;
    if (!p || (m->budget -= (ptrdiff_t)size) < 0)
        pace_collector(m);
    return p;
}

static struct muster_heap *heap_of(const struct muster_lua_memory *m, const void *p)
{
    uint32_t i = m->count - 1;
    while ((uintptr_t)p < (uintptr_t)m->heap[i])
        i--;
    return m->heap[i];
}

static void *allocate(void *self, void *old, size_t old_size, size_t size)
{
    struct muster_lua_memory *m = self;
    if (!old)
        return size > 0 ? take(m, size) : NULL;
    if (size == 0) {
        muster_heap_give(heap_of(m, old), old, old_size);
        return NULL;
    }
    if (size <= old_size) { /* Lua relies on that never to fail */
        muster_heap_shrink(heap_of(m, old), old, old_size, size);
        return old;
    }
    void *p = take(m, size);
    if (p) {
        memcpy(p, old, old_size);
        muster_heap_give(heap_of(m, old), old, old_size);
    }
    return p;
}

lua_State *muster_lua_new_state(struct muster_lua_memory *m, void *span, size_t size,
                                struct muster_arena *arena)
{
    *m = (struct muster_lua_memory){.arena = arena, .size = size, .count = 1};
    m->heap[0] = muster_heap_format(span, size);
    m->state = lua_newstate(allocate, m);
    return m->state;
}
