/* SPDX-License-Identifier: Apache-2.0 */
/* The event queue: a binary heap.
 *
 * Entries are ordered by time, then by class, then by the order of scheduling. An entry has 16
 * bytes. Its slot refers to the event and never affects the order, because sequence numbers are
 * unique. The functions are inline, because this is the innermost loop of the simulation.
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

struct muster_queue {
    struct muster_queue_entry *heap; /* capacity + 1 entries */
    uint32_t count, capacity;
    uint64_t sequence;
};

static inline bool muster_queue_before(struct muster_queue_entry a, struct muster_queue_entry b)
{
    /* Without && and ||: a processor cannot predict these branches. */
    return (a.time < b.time) | ((a.time == b.time) & (a.order < b.order));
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

/* Add an entry. False if the queue is full. */
static inline bool muster_queue_push(struct muster_queue *q, muster_time time,
                                     enum muster_class class, uint32_t slot)
{
    assert(slot < MUSTER_QUEUE_SLOTS);
    if (q->count == q->capacity)
        return false;
    const struct muster_queue_entry e = {time, (uint64_t) class << (MUSTER_QUEUE_SLOT_BITS +
                                                                    MUSTER_QUEUE_SEQUENCE_BITS) |
                                                   q->sequence++ << MUSTER_QUEUE_SLOT_BITS | slot};
    uint32_t i = q->count++;
    while (i > 0) {
        uint32_t parent = (i - 1) / 2;
        if (!muster_queue_before(e, q->heap[parent]))
            break;
        q->heap[i] = q->heap[parent];
        i = parent;
    }
    q->heap[i] = e;
    return true;
}

/* Remove the first entry. The queue must not be empty. */
static inline struct muster_queue_entry muster_queue_pop(struct muster_queue *q)
{
    assert(q->count > 0);
    const struct muster_queue_entry top = q->heap[0];
    const uint32_t n = --q->count;
    const struct muster_queue_entry e = q->heap[n];
    uint32_t i = 0;
    for (;;) {
        uint32_t child = 2 * i + 1;
        if (child >= n)
            break;
        child += muster_queue_before(q->heap[child + 1], q->heap[child]); /* heap[n] is still e */
        if (!muster_queue_before(q->heap[child], e))
            break;
        q->heap[i] = q->heap[child];
        i = child;
    }
    q->heap[i] = e;
    return top;
}

#endif
