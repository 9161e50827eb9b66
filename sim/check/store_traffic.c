/* SPDX-License-Identifier: Apache-2.0 */
/* Parts of requests and replies: see store_traffic.h. */
#include "sim/check/store_traffic.h"

#include <string.h>

struct muster_bytes muster_check_set_value(struct muster_bytes request)
{
    return muster_text_equal(muster_check_word(request, 0), "SET") ? muster_check_word(request, 2)
                                                                   : (struct muster_bytes){0};
}

struct muster_bytes muster_check_member_from(struct muster_bytes record,
                                             enum muster_check_field field)
{
    uint32_t blanks = (uint32_t)field + 1; /* one stands before each field */
    for (size_t i = MUSTER_MEMBER_HEAD; i < record.size; i++)
        if (record.at[i] == ' ' && --blanks == 0)
            return (struct muster_bytes){record.at + i + 1, record.size - i - 1};
    return (struct muster_bytes){NULL, 0};
}

/* The leader record as a process read it last: nearly always the same text as before. */
struct polled_leader {
    uint8_t text[MUSTER_RECORD_MAX];
    size_t size; /* 0: nothing was read */
    bool is_record;
    struct muster_leader_record record;
};

size_t muster_check_polled_leader_size(const struct muster_world *w)
{
    return muster_world_places(w) * sizeof(struct polled_leader);
}

static bool has_text(const struct polled_leader *x, struct muster_bytes text)
{
    return x->size == text.size && memcmp(x->text, text.at, text.size) == 0;
}

/* A single copy for all processes would do. But `muster explore` would then tell states apart by
 * which process polled last. */
const struct muster_leader_record *muster_check_polled_leader(const struct muster_world *w,
                                                              const struct muster_record *r)
{
    struct polled_leader *all = muster_room(w), *own = &all[r->process];
    const struct muster_bytes text = muster_check_word(r->data, 0);
    if (text.size == 0 || text.size > sizeof own->text)
        return NULL;
    if (!has_text(own, text)) {
        const struct polled_leader *other = all, *end = all + muster_world_members(w);
        while (other < end && !has_text(other, text))
            other++;
        if (other < end) {
            own->record = other->record;
            own->is_record = other->is_record;
        } else {
            own->is_record = muster_leader_record_parse(&own->record, text) == 0;
        }
        own->size = text.size;
        memcpy(own->text, text.at, text.size);
    }
    return own->is_record ? &own->record : NULL;
}
