/* SPDX-License-Identifier: Apache-2.0 */
/* The memory of a keyspace: its layout, its growth, and copies of all of it. */
#include "sim/redis/keys/keyspace_inside.h"

#include <assert.h>
#include <string.h>

#define ENTRIES_MAX (UINT32_C(1) << 28)
#define SLOTS_FIRST (UINT32_C(1) << 17) /* more are taken into use when they are needed */
#define DATA_MAX    ((uint64_t)UINT32_MAX * MUSTER_KEYSPACE_UNIT / 5 * 4)

static uint32_t slots_for(uint64_t entries)
{
    uint32_t n = 16;
    while (n < 2 * entries)
        n *= 2;
    return n;
}

static struct muster_keyspace layout(const struct muster_redis_limits *limits)
{
    struct muster_keyspace k = {.entries = limits->keys, .data = limits->data};
    k.slots_most = slots_for(limits->keys);
    k.slots = k.slots_most < SLOTS_FIRST ? k.slots_most : SLOTS_FIRST;
    k.index_mask = limits->grows ? (UINT32_C(1) << MUSTER_KEYSPACE_SEGMENTS) - 1 : 1;
    while (k.index_mask < limits->keys)
        k.index_mask = 2 * k.index_mask + 1;
    k.room = limits->data + limits->data / 4;
    k.entries_at = (uint64_t)k.slots_most * sizeof(uint32_t);
    k.data_at = k.entries_at + ((uint64_t)k.entries + 1) * sizeof(struct muster_keyspace_entry);
    k.soonest = UINT64_MAX;
    return k;
}

size_t muster_keyspace_size(const struct muster_redis_limits *limits)
{
    struct muster_keyspace k = layout(limits);
    return sizeof(k) + k.data_at + (k.room + MUSTER_KEYSPACE_HEAD + 15) / 16 * 16;
}

struct muster_keyspace *muster_keyspace_create(struct muster_arena *a,
                                               const struct muster_redis_limits *limits)
{
    assert(limits->keys > 0);
    assert(limits->keys <= ENTRIES_MAX);
    assert(limits->data <= DATA_MAX);
    struct muster_keyspace *k = muster_arena_take(a, muster_keyspace_size(limits));
    if (k)
        *k = layout(limits);
    if (k && limits->grows)
        k->arena = a;
    return k;
}

static uint8_t *part_at(const struct muster_keyspace *k, uint64_t offset)
{
    return (uint8_t *)((uintptr_t)k->block + (uintptr_t)offset);
}

/* Move the part at offset *at, of which `used` bytes matter, to `size` new bytes. */
static bool relocate(struct muster_keyspace *k, uint64_t *at, uint64_t used, uint64_t size)
{
    if (!k->arena)
        return false;
    void *part = muster_arena_take(k->arena, size);
    k->exhausted |= !part;
    if (part)
        *at = (uintptr_t)memcpy(part, part_at(k, *at), used) - (uintptr_t)k->block;
    return part;
}

bool muster_keyspace_reserve_slots(struct muster_keyspace *k, uint32_t slots)
{
    if (slots <= k->slots_most)
        return true;
    if (!relocate(k, &k->slots_at, k->slots * sizeof(uint32_t), slots * sizeof(uint32_t)))
        return false;
    k->slots_most = slots;
    return true;
}

bool muster_keyspace_reserve_data(struct muster_keyspace *k, uint64_t bytes)
{
    if (bytes <= k->data)
        return true;
    uint64_t data = k->data > 0 ? k->data : 1; /* copies go through the same sizes */
    while (data < bytes)
        data *= 2;
    const uint64_t room = data + data / 4;
    if (!relocate(k, &k->data_at, k->fresh, room + MUSTER_KEYSPACE_HEAD))
        return false;
    k->data = data;
    k->room = room;
    return true;
}

bool muster_keyspace_reserve_entry(struct muster_keyspace *k, uint32_t n)
{
    if (n <= k->entries)
        return true;
    const int i = 31 - __builtin_clz(n);
    k->exhausted |= i >= MUSTER_KEYSPACE_SEGMENTS;
    return !k->exhausted &&
           (k->segment_at[i] ||
            relocate(k, &k->segment_at[i], 0, sizeof(struct muster_keyspace_entry) << i));
}

void muster_keyspace_copy(struct muster_keyspace *to, const struct muster_keyspace *from)
{
    assert(to->entries == from->entries && to->index_mask == from->index_mask);
    bool fits = muster_keyspace_reserve_slots(to, from->slots) &&
                muster_keyspace_reserve_data(to, from->data);
    for (uint32_t n = to->entries + 1; fits && n <= from->last; n++)
        fits = muster_keyspace_reserve_entry(to, n);
    to->exhausted |= from->exhausted;
    assert(fits || to->exhausted);
    if (!fits)
        return;
    to->slots = from->slots;
    to->fresh = from->fresh;
    to->live = from->live;
    to->soonest = from->soonest;
    to->last = from->last;
    to->free = from->free;
    to->taken = from->taken;
    to->version++;
    memcpy(to->keys, from->keys, sizeof to->keys);
    memcpy(part_at(to, to->slots_at), part_at(from, from->slots_at),
           from->slots * sizeof(uint32_t));
    memcpy(part_at(to, to->data_at), part_at(from, from->data_at), from->fresh);
    for (uint32_t n = 0; n <= from->last; n++)
        *muster_entry(to, n) = *muster_entry(from, n);
}
