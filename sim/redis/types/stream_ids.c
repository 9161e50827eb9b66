/* SPDX-License-Identifier: Apache-2.0 */
/* IDs of streams: see stream_ids.h. */
#include "sim/redis/types/stream_ids.h"

#include <stdckdint.h>
#include <stdio.h>

bool muster_id_increase(struct muster_stream_id *id)
{
    if (++id->seq == 0)
        id->ms++;
    return id->seq || id->ms;
}

bool muster_id_decrease(struct muster_stream_id *id)
{
    if (id->seq-- == 0)
        id->ms--;
    return muster_id_compare(*id, MUSTER_ID_GREATEST) != 0;
}

struct muster_bytes muster_id_text(struct muster_stream_id id, char room[48])
{
    int size =
        snprintf(room, 48, "%llu-%llu", (unsigned long long)id.ms, (unsigned long long)id.seq);
    return (struct muster_bytes){(const uint8_t *)room, (size_t)size};
}

void muster_reply_id(struct muster_call *c, struct muster_stream_id id)
{
    char room[48];
    muster_reply_bulk(c, muster_id_text(id, room));
}

void muster_reply_insert_id(struct muster_call *c, size_t at, struct muster_stream_id id)
{
    struct muster_flat_writer *w = c->reply;
    size_t end = w->used;
    muster_reply_id(c, id);
    uint8_t copy[64];
    size_t size = w->used - end;
    if (w->full)
        return;
    memcpy(copy, w->at + end, size);
    memmove(w->at + at + size, w->at + at, end - at);
    memcpy(w->at + at, copy, size);
}

/* As strtoull reads it: behind blanks and a sign. */
static bool read_number(struct muster_bytes text, uint64_t *v)
{
    size_t i = 0;
    *v = 0;
    while (i < text.size && (text.at[i] == ' ' || (text.at[i] >= 9 && text.at[i] <= 13)))
        i++;
    i += i < text.size && text.at[i] == '+';
    if (i == text.size)
        return false;
    for (; i < text.size; i++) {
        uint64_t digit = (uint64_t)text.at[i] - '0';
        if (digit > 9 || ckd_mul(v, *v, 10) || ckd_add(v, *v, digit))
            return false;
    }
    return true;
}

bool muster_text_id(struct muster_bytes text, uint64_t seq, bool ends, struct muster_stream_id *id)
{
    bool end = text.size == 1 && (text.at[0] == '-' || text.at[0] == '+');
    if (end) {
        *id = text.at[0] == '-' ? MUSTER_ID_LEAST : MUSTER_ID_GREATEST;
        return ends;
    }
    const uint8_t *dash = text.size ? memchr(text.at, '-', text.size) : NULL;
    size_t first = dash ? (size_t)(dash - text.at) : text.size;
    id->seq = seq;
    return read_number((struct muster_bytes){text.at, first}, &id->ms) &&
           (!dash || read_number((struct muster_bytes){dash + 1, text.size - first - 1}, &id->seq));
}

bool muster_argument_id(struct muster_call *c, uint32_t i, uint64_t seq, bool ends,
                        struct muster_stream_id *id)
{
    bool good = muster_text_id(c->argv[i], seq, ends, id);
    if (!good)
        muster_reply_error(c, "ERR Invalid stream ID specified as stream command argument");
    return good;
}

/* One bound; `(` is for one that does not count itself. */
static bool read_bound(struct muster_call *c, uint32_t i, bool is_end, struct muster_stream_id *id)
{
    struct muster_bytes text = c->argv[i];
    bool without = text.size > 1 && text.at[0] == '(';
    if (without)
        text = (struct muster_bytes){text.at + 1, text.size - 1};
    if (!muster_text_id(text, is_end ? UINT64_MAX : 0, !without, id))
        return muster_reply_error(c, "ERR Invalid stream ID specified as stream command argument");
    if (!without || (is_end ? muster_id_decrease(id) : muster_id_increase(id)))
        return true;
    return muster_reply_error(c, is_end ? "ERR invalid end ID for the interval"
                                        : "ERR invalid start ID for the interval");
}

bool muster_argument_id_range(struct muster_call *c, uint32_t i, uint32_t j,
                              struct muster_stream_id *from, struct muster_stream_id *to)
{
    return read_bound(c, i, false, from) && (j == 0 || read_bound(c, j, true, to));
}
