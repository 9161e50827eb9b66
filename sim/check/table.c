/* SPDX-License-Identifier: Apache-2.0 */
/* See table.h. Open addressing with linear probing. */
#include "sim/check/table.h"

#include "sim/world/observe/observed.h"

#include <assert.h>

static uint64_t mix(uint64_t x)
{
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return x ^ x >> 31;
}

static size_t capacity_of(const struct muster_check_table *t)
{
    return (size_t)MUSTER_CHECK_TABLE_INLINE << t->doublings;
}

/* The index of the key's slot, or of the unused one where it belongs. */
static size_t probe(const struct muster_check_slot *slots, size_t capacity, uint64_t a, uint64_t b)
{
    size_t i = (size_t)(mix(mix(a) + b) & (capacity - 1));
    while (slots[i].value != 0 && (slots[i].a != a || slots[i].b != b))
        i = (i + 1) & (capacity - 1);
    return i;
}

static bool grow(struct muster_world *w, struct muster_check_table *t)
{
    const size_t capacity = capacity_of(t);
    const struct muster_check_slot *old = t->grown ? t->grown : t->first;
    struct muster_check_slot *slots = muster_world_allocate(w, 2 * capacity * sizeof *slots);
    if (!slots)
        return false;
    for (size_t i = 0; i < capacity; i++)
        if (old[i].value != 0)
            slots[probe(slots, 2 * capacity, old[i].a, old[i].b)] = old[i];
    t->grown = slots;
    t->doublings++;
    return true;
}

uint64_t muster_check_get(const struct muster_check_table *t, uint64_t a, uint64_t b)
{
    const struct muster_check_slot *slots = t->grown ? t->grown : t->first;
    return slots[probe(slots, capacity_of(t), a, b)].value;
}

void muster_check_put(struct muster_world *w, struct muster_check_table *t, uint64_t a, uint64_t b,
                      uint64_t value)
{
    assert(value != 0);
    if (t->count >= capacity_of(t) / 4 * 3 && !grow(w, t))
        return;
    struct muster_check_slot *slots = t->grown ? t->grown : t->first;
    struct muster_check_slot *slot = &slots[probe(slots, capacity_of(t), a, b)];
    const uint64_t key = mix(mix(a) + b);
    t->count += slot->value == 0;
    t->checksum ^= mix(key + slot->value) ^ mix(key + value);
    *slot = (struct muster_check_slot){a, b, value};
}
