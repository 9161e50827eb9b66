/* SPDX-License-Identifier: Apache-2.0 */
/* See deliveries.h. TCP splits and joins writes, so records are paired by their byte ranges. */
#include "reports/traffic/deliveries.h"

#include "config/yaml/memory.h"

#include <assert.h>
#include <stdlib.h>

const char *muster_peer_name(const struct muster_trace *t, uint64_t peer)
{
    if (peer < t->endpoint_count)
        return t->endpoints[peer];
    return peer < t->members && peer < t->name_count ? t->names[peer] : "store";
}

bool muster_peer_is_dns(const struct muster_trace *t, uint64_t peer)
{
    return peer >= t->members && strncmp(muster_peer_name(t, peer), "dns", strlen("dns")) == 0;
}

static struct muster_delivery range_of(const struct muster_record *r)
{
    const bool is_incoming = r->kind == MUSTER_EVENT_NET_RECEIVED;
    const uint64_t node = is_incoming ? r->net_sent.peer : r->process;
    const uint64_t port = is_incoming ? r->net_sent.peer_port : r->net_sent.local_port;
    return (struct muster_delivery){.connection = r->connection,
                                    .sender = node << 16 | port,
                                    .begin = r->offset,
                                    .end = r->offset + (r->connection ? r->net_sent.size : 1),
                                    .arrived = MUSTER_NEVER};
}

/* Ranges that overlap are equal. Those of different sends never do. */
static int compare(const void *left, const void *right)
{
    const struct muster_delivery *a = left, *b = right;
    if (a->connection != b->connection)
        return a->connection < b->connection ? -1 : 1;
    if (a->sender != b->sender)
        return a->sender < b->sender ? -1 : 1;
    return (a->begin >= b->end) - (a->end <= b->begin);
}

static struct muster_delivery *find_first(const struct muster_deliveries *d,
                                          const struct muster_delivery *range)
{
    if (d->count == 0 || range->begin == range->end)
        return NULL;
    struct muster_delivery *found = bsearch(range, d->at, d->count, sizeof *range, compare);
    while (found && found > d->at && compare(found - 1, range) == 0)
        found--;
    return found;
}

void muster_deliveries_add(struct muster_deliveries *d, const struct muster_record *sent)
{
    assert(sent->kind == MUSTER_EVENT_NET_SENT);
    if (d->count == d->capacity) {
        d->capacity = 2 * d->capacity + 64;
        struct muster_delivery *larger = realloc(d->at, d->capacity * sizeof *larger);
        if (!larger)
            muster_memory_short();
        d->at = larger;
    }
    d->at[d->count++] = range_of(sent);
}

void muster_deliveries_resolve(struct muster_deliveries *d, const struct muster_trace *t)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_NET_RECEIVED);
    muster_kinds_add(&kinds, MUSTER_EVENT_NET_LOST);
    if (d->count == 0)
        return;
    qsort(d->at, d->count, sizeof *d->at, compare);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        const struct muster_delivery range = range_of(r);
        for (struct muster_delivery *x = find_first(d, &range);
             x && x < d->at + d->count && compare(x, &range) == 0; x++) {
            if (x->arrived != MUSTER_NEVER)
                continue;
            if (r->kind == MUSTER_EVENT_NET_LOST)
                x->drops++;
            else if (x->end <= range.end)
                x->arrived = r->time;
        }
    }
}

struct muster_delivery muster_delivery_of(const struct muster_deliveries *d,
                                          const struct muster_record *r)
{
    const struct muster_delivery range = range_of(r);
    const struct muster_delivery *found =
        r->kind == MUSTER_EVENT_NET_SENT ? find_first(d, &range) : NULL;
    return found ? *found : range;
}
