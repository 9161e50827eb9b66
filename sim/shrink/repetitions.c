/* SPDX-License-Identifier: Apache-2.0 */
/* A step on entries that are repeated (`every`): let them happen once, or less often. */
#include "sim/shrink/search_inside.h"

#include <stdlib.h>
#include <string.h>

/* Try an entry with another repetition. at: its new time; null: that stays. count: 0 for once. */
static void offer_repeated(struct search *s, const struct muster_doc *item, const muster_time *at,
                           uint32_t count)
{
    struct muster_memory m = {0};
    struct muster_doc *one = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    for (const struct muster_doc *child = item->first; child; child = child->next) {
        const bool until = strcmp(child->key, "until") == 0 && !shrink_waits(item);
        const bool every = strcmp(child->key, "every") == 0;
        const bool moves = at && strcmp(child->key, "at") == 0;
        if (until || strcmp(child->key, "count") == 0 || (every && count == 0))
            continue;
        muster_doc_append(one, child->key, moves ? muster_doc_of_duration(*at, &m) : child, &m);
        if (every)
            muster_doc_append(one, "count", muster_doc_of_number(count, &m), &m);
    }
    shrink_offer_edit(s, item, one);
    muster_memory_free(&m);
}

/* How often an entry happens at most. */
static uint64_t repetitions_of(const struct muster_doc *item)
{
    const struct muster_doc *count = muster_doc_get(item, "count");
    const muster_dur every = shrink_duration_of(item, "every");
    const muster_time until = shrink_waits(item) ? 0 : shrink_duration_of(item, "until");
    if (count)
        return strtoull(count->text, NULL, 10);
    return every > 0 ? 1 + muster_time_since(until, shrink_start_of(item)) / every : 1;
}

/* The last time before the failure that an entry with `at` happened. False: it did so once. */
static bool last_time(const struct search *s, const struct muster_doc *item, muster_time *ret_at)
{
    muster_dur at = 0, every = 0;
    if (!shrink_read_duration(muster_doc_get(item, "at"), &at) ||
        !shrink_read_duration(muster_doc_get(item, "every"), &every) || every == 0 ||
        s->outcome.failed_at < at + every)
        return false;
    *ret_at = at + muster_time_min((s->outcome.failed_at - at) / every,
                                   repetitions_of(item) - 1) * every;
    return true;
}

static bool repeat_less(struct search *s, const struct muster_doc *item)
{
    muster_time last = 0;
    offer_repeated(s, item, NULL, 0);
    if (last_time(s, item, &last))
        offer_repeated(s, item, &last, 0);
    if (!muster_doc_get(item, "count")) /* else shrink_smaller_counts does this */
        for (uint32_t count = 2; count <= 64 && count <= repetitions_of(item); count *= 2)
            offer_repeated(s, item, NULL, count);
    return shrink_take_first(s) >= 0;
}

bool shrink_fewer_repetitions(struct search *s)
{
    bool took = false;
    for (uint32_t i = 0; i < shrink_items(s) && !s->over; i++) {
        const struct muster_doc *item = muster_doc_child(shrink_timeline(s), i);
        if (muster_doc_get(item, "every") && shrink_may_edit(s, item))
            took |= repeat_less(s, item);
    }
    return took;
}
