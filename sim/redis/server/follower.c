/* SPDX-License-Identifier: Apache-2.0 */
/* A second copy of the served keys: see follower.h. */
#include "sim/redis/server/follower.h"

#include "core/flat.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define FIXED_ROOM (UINT64_C(8) << 30) /* address space for what is no key */

struct entries {
    uint64_t due_ms, size, offset;
};

static int create(struct muster_follower *f, const struct muster_redis_limits *limits)
{
    if (muster_arena_map(&f->arena, muster_keyspace_size(limits) + FIXED_ROOM, NULL))
        return -1;
    f->redis = muster_redis_create(&f->arena, limits, NULL);
    if (!f->redis) {
        muster_arena_unmap(&f->arena);
        return -1;
    }
    muster_redis_set_mode(f->redis, MUSTER_REDIS_REPLICA);
    return 0;
}

int muster_follower_copy(struct muster_follower *f, const struct muster_redis_limits *limits,
                         struct muster_redis *primary)
{
    if (!f->redis && create(f, limits))
        return -1;
    f->exists = true;
    muster_redis_restart(f->redis, muster_redis_keyspace(primary));
    f->progress = (struct muster_copy_progress){.received = muster_redis_offset(primary)};
    f->queue.used = f->applied = 0;
    return 0;
}

static void apply(struct muster_follower *f, uint64_t now_ms, struct muster_bytes stream)
{
    struct muster_flat_reader r = muster_flat_reader_of(stream);
    while (r.left.size > 0) {
        struct muster_bytes entry = r.left;
        int error = muster_flat_skip(&r);
        assert(!error);
        entry.size -= r.left.size;
        muster_redis_apply(f->redis, now_ms, entry);
    }
}

static void apply_due(struct muster_follower *f, uint64_t now_ms)
{
    while (f->applied < f->queue.used) {
        struct entries e;
        const uint8_t *at = f->queue.at + f->applied;
        memcpy(&e, at, sizeof e);
        if (e.due_ms > now_ms)
            break;
        apply(f, now_ms, (struct muster_bytes){at + sizeof e, (size_t)e.size});
        muster_copy_advance(&f->progress, e.offset, e.due_ms);
        f->applied += sizeof e + (size_t)e.size;
    }
    if (2 * f->applied < f->queue.used)
        return;
    f->queue.used -= f->applied;
    if (f->queue.used)
        memmove(f->queue.at, f->queue.at + f->applied, f->queue.used);
    f->applied = 0;
}

void muster_follower_feed(struct muster_follower *f, uint64_t now_ms, struct muster_bytes stream,
                          uint64_t offset)
{
    struct entries e = {now_ms + f->lag_ms, stream.size, offset};
    if (!f->exists || f->pace == MUSTER_STAYS || stream.size == 0)
        return;
    if (f->pace == MUSTER_FOLLOWS_EACH_SECOND)
        e.due_ms = (now_ms / 1000 + 1) * 1000;
    muster_buffer_append(&f->queue, &e, sizeof e);
    muster_buffer_append(&f->queue, stream.at, stream.size);
    apply_due(f, now_ms);
}

const struct muster_keyspace *muster_follower_keys(struct muster_follower *f, uint64_t now_ms)
{
    apply_due(f, now_ms);
    return muster_redis_keyspace(f->redis);
}

const struct muster_copy_progress *muster_follower_progress(struct muster_follower *f,
                                                            uint64_t now_ms)
{
    apply_due(f, now_ms);
    return &f->progress;
}

void muster_follower_cut(struct muster_follower *f, uint64_t now_ms)
{
    apply_due(f, now_ms);
    f->queue.used = f->applied = 0;
}

void muster_follower_close(struct muster_follower *f)
{
    free(f->queue.at);
    if (f->redis)
        muster_arena_unmap(&f->arena);
}
