/* SPDX-License-Identifier: Apache-2.0 */
/* The event queue as a heap, and its way back to a sorted array: see queue.h. */
#include "sim/world/queue.h"

void muster_queue_init(struct muster_queue *q, struct muster_queue_entry *room, uint32_t capacity)
{
    assert(capacity >= MUSTER_QUEUE_SORTED);
    *q = (struct muster_queue){room, room + MUSTER_QUEUE_SORTED, 0, capacity};
}

bool muster_queue_push_long(struct muster_queue *q, struct muster_queue_entry e)
{
    if (q->count == q->capacity)
        return false;
    struct muster_queue_entry *const heap = q->heap;
    size_t i = q->count++;
    for (; i > 0 && muster_queue_before(e, heap[(i - 1) / 2]); i = (i - 1) / 2)
        heap[i] = heap[(i - 1) / 2];
    heap[i] = e;
    return true;
}

/* The heap fills the first half of the room of a sorted queue. Move it to the second half. */
static void sort_again(struct muster_queue *q)
{
    q->heap = q->room + MUSTER_QUEUE_SORTED;
    q->count = 0;
    for (uint32_t i = MUSTER_QUEUE_SORTED / 2; i-- > 0;)
        muster_queue_insert(q, q->room[i]);
}

void muster_queue_pop_long(struct muster_queue *q)
{
    struct muster_queue_entry *const heap = q->heap;
    const size_t n = --q->count;
    const struct muster_queue_entry e = heap[n];
    size_t i = 0;
    for (size_t child = 1; child < n; child = 2 * i + 1) {
        child += muster_queue_before(heap[child + 1], heap[child]); /* heap[n] is still e */
        if (!muster_queue_before(heap[child], e))
            break;
        heap[i] = heap[child];
        i = child;
    }
    heap[i] = e;
    if (n == MUSTER_QUEUE_SORTED / 2)
        sort_again(q);
}

void muster_queue_remove(struct muster_queue *q, struct muster_queue_entry entry)
{
    uint32_t i = 0;
    while (i < q->count && q->heap[i].order != entry.order)
        i++;
    assert(i < q->count);
    while (i > 0) { /* move the gap to the front, which pop removes */
        const uint32_t before = muster_queue_is_sorted(q) ? i - 1 : (i - 1) / 2;
        q->heap[i] = q->heap[before];
        i = before;
    }
    muster_queue_pop(q);
}
