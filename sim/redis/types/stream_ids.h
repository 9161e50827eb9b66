/* SPDX-License-Identifier: Apache-2.0 */
/* IDs of streams: two numbers, a time in milliseconds and a count. */
#ifndef MUSTER_SIM_REDIS_TYPES_STREAM_IDS_H
#define MUSTER_SIM_REDIS_TYPES_STREAM_IDS_H

#include "sim/redis/call.h"

struct muster_stream_id {
    uint64_t ms, seq;
};

#define MUSTER_ID_LEAST    ((struct muster_stream_id){0, 0})
#define MUSTER_ID_GREATEST ((struct muster_stream_id){UINT64_MAX, UINT64_MAX})

/* < 0, 0, > 0 */
static inline int muster_id_compare(struct muster_stream_id a, struct muster_stream_id b)
{
    if (a.ms != b.ms)
        return a.ms < b.ms ? -1 : 1;
    return (a.seq > b.seq) - (a.seq < b.seq);
}
/* The next and the previous one; false when there is none. */
bool muster_id_increase(struct muster_stream_id *id);
bool muster_id_decrease(struct muster_stream_id *id);
struct muster_bytes muster_id_text(struct muster_stream_id id, char room[48]);
void muster_reply_id(struct muster_call *c, struct muster_stream_id id);
/* Put one where a reply has come to be before others. */
void muster_reply_insert_id(struct muster_call *c, size_t at, struct muster_stream_id id);
/* 5, 5-1, and when they may be - and +. A missing second half is `seq`. */
bool muster_text_id(struct muster_bytes text, uint64_t seq, bool ends, struct muster_stream_id *id);
/* The same of argument i; false after replying that it is none. */
bool muster_argument_id(struct muster_call *c, uint32_t i, uint64_t seq, bool ends,
                        struct muster_stream_id *id);
/* Arguments i and j as a range, with ( for a bound that does not count itself. */
bool muster_argument_id_range(struct muster_call *c, uint32_t i, uint32_t j,
                              struct muster_stream_id *from, struct muster_stream_id *to);

#endif
