/* SPDX-License-Identifier: Apache-2.0 */
/* The table of states: see seen_states.h. Open addressing with linear probing. */
#include "sim/explore/seen_states.h"

#include <assert.h>

#define FIRST_SIZE 16384
#define PROBES_MAX 256
#define RELAXED    memory_order_relaxed /* no entry depends on another */

struct muster_seen *muster_seen_create(void *memory, size_t size)
{
    struct muster_seen *s = memory;
    assert(size >= 4096);
    s->size_max = 1;
    while (2 * s->size_max <= (size - sizeof *s) / sizeof *s->at)
        s->size_max *= 2;
    s->size = s->size_max < FIRST_SIZE ? s->size_max : FIRST_SIZE;
    return s;
}

static uint64_t pack(struct muster_allowance left)
{
    assert(left.span <= MUSTER_SEEN_SPAN_MAX);
    return (left.span + 1) << 16 | (uint64_t)left.faults << 8 | left.late;
}

static bool covers(uint64_t packed, struct muster_allowance left)
{
    return packed >> 16 > left.span && (uint8_t)(packed >> 8) >= left.faults &&
           (uint8_t)packed >= left.late;
}

/* The entry of a digest, or a free one that it has got. Null: there is no place. */
static struct muster_seen_entry *find_or_take(struct muster_seen *s, uint64_t digest)
{
    /* A table that is nearly full would be slow: it then only tells what it has. */
    const bool full = atomic_load_explicit(&s->count, RELAXED) >= s->size - s->size / 8;
    for (uint64_t i = 0; i < PROBES_MAX; i++) {
        struct muster_seen_entry *e = &s->at[(digest + i) & (s->size - 1)];
        uint64_t there = atomic_load_explicit(&e->digest, RELAXED);
        if (there == 0 && full)
            break;
        if (there == 0 && atomic_compare_exchange_strong(&e->digest, &there, digest)) {
            atomic_fetch_add_explicit(&s->count, 1, RELAXED);
            return e;
        }
        if (there == digest)
            return e;
    }
    atomic_store_explicit(&s->overflowed, true, RELAXED);
    return NULL;
}

bool muster_seen_visit(struct muster_seen *s, uint64_t digest, struct muster_allowance left)
{
    struct muster_seen_entry *e = find_or_take(s, digest ? digest : 1);
    if (!e)
        return true;
    if (covers(atomic_load_explicit(&e->left, RELAXED), left))
        return false;
    atomic_store_explicit(&e->left, pack(left), RELAXED);
    return true;
}

bool muster_seen_is_crowded(const struct muster_seen *s)
{
    return s->size < s->size_max && atomic_load_explicit(&s->count, RELAXED) >= s->size / 2;
}

void muster_seen_put(struct muster_seen *s, uint64_t digest, uint64_t left)
{
    struct muster_seen_entry *e = find_or_take(s, digest);
    if (e)
        atomic_store_explicit(&e->left, left, RELAXED);
}

/* Take an entry out, and put it where it belongs now. */
static void move_entry(struct muster_seen *s, struct muster_seen_entry *e)
{
    const uint64_t digest = atomic_load_explicit(&e->digest, RELAXED);
    const uint64_t left = atomic_load_explicit(&e->left, RELAXED);
    if (digest == 0)
        return;
    atomic_store_explicit(&e->digest, 0, RELAXED);
    atomic_store_explicit(&e->left, 0, RELAXED);
    atomic_fetch_sub_explicit(&s->count, 1, RELAXED);
    muster_seen_put(s, digest, left);
}

void muster_seen_grow(struct muster_seen *s)
{
    assert(s->size < s->size_max);
    s->size *= 2;
    /* An entry may come to lie behind one that moves later, and leaves a gap before it. That can
     * only happen where probes wrap around, and a second pass closes these gaps. */
    for (uint64_t i = 0; i < s->size / 2; i++)
        move_entry(s, &s->at[i]);
    for (uint64_t i = 0; i < PROBES_MAX; i++) {
        move_entry(s, &s->at[i & (s->size - 1)]);
        move_entry(s, &s->at[(s->size / 2 + i) & (s->size - 1)]);
    }
}
