/* SPDX-License-Identifier: Apache-2.0 */
/* Snapshots without zero blocks: see sparse_snapshot.h. */
#include "sim/explore/sparse_snapshot.h"

#include "sim/explore/zero_blocks.h"
#include "sim/memory/copy_bytes.h"
#include "sim/world/world_inside.h"

#define BLOCK 256 /* bytes */

static size_t flags_size(size_t used)
{
    return (used / BLOCK + ZERO_LINE) / ZERO_LINE * ZERO_LINE;
}

void sparse_snapshot_take(struct sparse_snapshot *s, const struct muster_world *w,
                          struct muster_memory *memory)
{
    const uint8_t *at = w->arena->base;
    s->used = w->arena->used;
    s->queue = w->queue.count * sizeof *w->queue.heap;
    s->events = w->pool.count * sizeof *w->pool.event;
    const size_t most = flags_size(s->used) + s->used + s->queue + s->events;
    if (most > s->room) {
        s->room = most + most / 2;
        s->bytes = muster_memory_take(memory, s->room);
    }
    uint8_t *is_kept = s->bytes, *to = s->bytes + flags_size(s->used);
    for (size_t i = 0, blocks = s->used / BLOCK; i < blocks; i++, at += BLOCK) {
        is_kept[i] = !memory_is_zero(at, BLOCK);
        if (is_kept[i])
            to = put_bytes(to, at, BLOCK);
    }
    to = put_bytes(to, at, s->used % BLOCK);
    to = put_bytes(to, w->queue.heap, s->queue);
    put_bytes(to, w->pool.event, s->events);
}

void sparse_snapshot_restore(const struct sparse_snapshot *s, struct muster_world *w)
{
    struct muster_arena *arena = w->arena;
    const uint8_t *is_kept = s->bytes, *from = s->bytes + flags_size(s->used);
    uint8_t *at = arena->base;
    if (arena->used > s->used) /* muster_arena_take must return zeroed memory */
        memset(at + s->used, 0, arena->used - s->used);
    arena->used = s->used;
    for (size_t i = 0, blocks = s->used / BLOCK; i < blocks; i++, at += BLOCK) {
        if (is_kept[i])
            from = get_bytes(from, at, BLOCK);
        else if (!memory_is_zero(at, BLOCK))
            memset(at, 0, BLOCK);
    }
    from = get_bytes(from, at, s->used % BLOCK);
    from = get_bytes(from, w->queue.heap, s->queue);
    get_bytes(from, w->pool.event, s->events);
}
