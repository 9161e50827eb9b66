/* SPDX-License-Identifier: Apache-2.0 */
/* The event queue: a binary heap, which is a sorted array while it is short.
 *
 * Entries are ordered by time, then by class, then by the order of scheduling. An entry has 16
 * bytes. Its slot refers to the event and never affects the order, because sequence numbers are
 * unique.
 *
 * A small cluster has few entries, and a new one mostly belongs near the front. So a short queue is
 * kept sorted: its end is fixed, and its front moves. A sorted array is a heap, too, so readers see
 * no difference. When the front reaches the start of the room, the queue goes on as a heap.
 */
#ifndef MUSTER_SIM_WORLD_QUEUE_H
#define MUSTER_SIM_WORLD_QUEUE_H

#include "core/types.h"

#include <assert.h>

/* At one instant, lower classes come first. */
enum muster_class {
    MUSTER_CLASS_FAULT = 0, /* timeline: faults come before everything else */
    MUSTER_CLASS_EARLY = 1, /* timers of a resumed process that checks timers before its sockets */
    MUSTER_CLASS_DELIVERY = 2, /* replies, messages, disk, actions */
    MUSTER_CLASS_TIMER = 3,
    MUSTER_CLASS_EXPECT = 4, /* expectations are checked after everything else */
};

#define MUSTER_QUEUE_SLOT_BITS     24
#define MUSTER_QUEUE_SEQUENCE_BITS 36
/* Slots with this bit are timers; the other bits are the index of the process. They need no event.
 */
#define MUSTER_QUEUE_TIMER (UINT32_C(1) << 23)
#define MUSTER_QUEUE_SLOTS (UINT32_C(1) << MUSTER_QUEUE_SLOT_BITS)

/* A list of events, by their slots. */
struct event_list {
    uint32_t first, last;
};

struct muster_queue_entry {
    muster_time time;
    uint64_t order; /* class : sequence : slot */
};

#define MUSTER_QUEUE_SORTED 64 /* the fixed end of a short queue */

struct muster_queue {
    struct muster_queue_entry *room; /* capacity + 1 entries */
    struct muster_queue_entry *heap; /* the first entry; behind `room`: the queue is sorted */
    uint32_t count, capacity;
    uint64_t sequence;
};

/* Begin an empty queue. capacity: at least MUSTER_QUEUE_SORTED. */
void muster_queue_init(struct muster_queue *q, struct muster_queue_entry *room, uint32_t capacity);
/* Remove an entry. It must be in the queue. */
void muster_queue_remove(struct muster_queue *q, struct muster_queue_entry entry);
/* The parts of muster_queue_push and muster_queue_pop for a queue that is not sorted. */
bool muster_queue_push_long(struct muster_queue *q, struct muster_queue_entry e);
void muster_queue_pop_long(struct muster_queue *q);

static inline bool muster_queue_before(struct muster_queue_entry a, struct muster_queue_entry b)
{
    /* Without && and ||: a processor cannot predict these branches. */
#ifdef __SIZEOF_INT128__
    return ((__uint128_t)a.time << 64 | a.order) < ((__uint128_t)b.time << 64 | b.order);
#else
    return (a.time < b.time) | ((a.time == b.time) & (a.order < b.order));
#endif
}

static inline uint32_t muster_queue_slot(struct muster_queue_entry e)
{
    return (uint32_t)(e.order & (MUSTER_QUEUE_SLOTS - 1));
}

/* The sequence number, which tells apart two entries with the same slot. */
static inline uint64_t muster_queue_sequence(struct muster_queue_entry e)
{
    return e.order >> MUSTER_QUEUE_SLOT_BITS & ((UINT64_C(1) << MUSTER_QUEUE_SEQUENCE_BITS) - 1);
}

static inline bool muster_queue_is_sorted(const struct muster_queue *q)
{
    return q->heap != q->room;
}

/* Add an entry to a sorted queue. */
static inline void muster_queue_insert(struct muster_queue *q, struct muster_queue_entry e)
{
    struct muster_queue_entry *at = --q->heap, *const end = q->room + MUSTER_QUEUE_SORTED;
    q->count++;
    end->time = MUSTER_NEVER; /* ends the first loop */
    for (; at[1].time < e.time; at++)
        at[0] = at[1];
    for (; at[1].time == e.time && at + 1 < end && at[1].order < e.order; at++)
        at[0] = at[1];
    *at = e;
}

/* Add an entry. False if the queue is full. */
static inline bool muster_queue_push(struct muster_queue *q, muster_time time,
                                     enum muster_class class, uint32_t slot)
{
    assert(slot < MUSTER_QUEUE_SLOTS);
    const struct muster_queue_entry e = {time, (uint64_t) class << (MUSTER_QUEUE_SLOT_BITS +
                                                                    MUSTER_QUEUE_SEQUENCE_BITS) |
                                                   q->sequence++ << MUSTER_QUEUE_SLOT_BITS | slot};
    if (!muster_queue_is_sorted(q))
        return muster_queue_push_long(q, e);
    muster_queue_insert(q, e);
    return true;
}

/* Remove the first entry. The queue must not be empty. */
static inline struct muster_queue_entry muster_queue_pop(struct muster_queue *q)
{
    assert(q->count > 0);
    const struct muster_queue_entry first = q->heap[0];
    if (muster_queue_is_sorted(q)) {
        q->heap++;
        q->count--;
    } else {
        muster_queue_pop_long(q);
    }
    return first;
}

#endif
