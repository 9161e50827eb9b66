/* SPDX-License-Identifier: Apache-2.0 */
/* Queues of inputs, effects and callbacks, in the heap of the current member. */
#include "sim/hosts/library/wrapped_member.h"

#include <string.h>

struct wrap_item *wrap_item_new(struct muster_bytes data)
{
    struct wrap_item *item = muster_wrap_malloc(sizeof *item + data.size);
    memset(item, 0, sizeof *item);
    if (data.size > 0)
        memcpy(item->bytes, data.at, data.size);
    return item;
}

void wrap_queue_add(struct wrap_queue *q, struct wrap_item *item)
{
    item->next = NULL;
    wrap_queue_move(q, &(struct wrap_queue){item, item});
}

struct wrap_item *wrap_queue_take(struct wrap_queue *q)
{
    struct wrap_item *item = q->first;
    if (item)
        q->first = item->next;
    return item;
}

void wrap_queue_move(struct wrap_queue *to, struct wrap_queue *from)
{
    if (!from->first)
        return;
    if (to->first)
        to->last->next = from->first;
    else
        to->first = from->first;
    to->last = from->last;
    from->first = NULL;
}

void wrap_queue_free(struct wrap_queue *q)
{
    while (q->first)
        muster_wrap_free(wrap_queue_take(q));
}
