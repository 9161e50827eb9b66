/* SPDX-License-Identifier: Apache-2.0 */
/* Reads single parts of requests, replies and pushes, for handlers that see every one of them. The
 * functions accept any bytes, and read no more than they need. */
#ifndef MUSTER_SIM_CHECK_STORE_TRAFFIC_H
#define MUSTER_SIM_CHECK_STORE_TRAFFIC_H

#include "sim/musterd/check/check.h"
#include "sim/musterd/check/parsed_records.h"

/* Element `index` of an array that begins with texts, such as a command or a push; 0 is the first.
 * Empty if there is no such text. */
static inline struct muster_bytes muster_check_word(struct muster_bytes array, uint32_t index)
{
    const struct muster_bytes none = {NULL, 0};
    if (array.size < MUSTER_FLAT_HEAD || array.at[0] != MUSTER_FLAT_ARRAY)
        return none;
    struct muster_bytes word = {array.at + MUSTER_FLAT_HEAD, 0};
    for (uint32_t i = 0; i <= index; i++) {
        const uint8_t *head = word.at + word.size;
        const size_t left = array.size - (size_t)(head - array.at);
        if (left < MUSTER_FLAT_HEAD || head[0] != MUSTER_FLAT_BULK)
            return none;
        word = (struct muster_bytes){head + MUSTER_FLAT_HEAD, muster_flat_u32(head + 1)};
        if (word.size > left - MUSTER_FLAT_HEAD)
            return none;
    }
    return word;
}

/* Whether a reply has the shape of a poll's: leader record, epoch, decision, and the record of each
 * member. */
static inline bool muster_check_is_poll_reply(const struct muster_world *w,
                                              const struct muster_record *r)
{
    return r->in_reply.endpoint == MUSTER_ENDPOINT_STORE && r->data.size >= MUSTER_FLAT_HEAD &&
           r->data.at[0] == MUSTER_FLAT_ARRAY &&
           muster_flat_u32(r->data.at + 1) == 3 + muster_world_place(w, r->process)->count;
}

/* The leader record in a text; null if it is none. Lives until the next call. */
static inline const struct muster_leader_record *muster_check_leader(struct muster_world *w,
                                                                     struct muster_bytes text)
{
    return muster_leader_parser_read(&muster_world_parsers(w, 0)->leader, text);
}

/* The same for the text that a reply to a poll begins with. */
static inline const struct muster_leader_record *muster_check_polled_leader(
    struct muster_world *w, const struct muster_record *r)
{
    return muster_check_leader(w, muster_check_word(r->data, 0));
}

/* The member record that a request sets; null if it sets none. Lives until the next call. */
const struct muster_member_record *muster_check_heartbeat(struct muster_world *w,
                                                          const struct muster_record *r);

#endif
