/* SPDX-License-Identifier: Apache-2.0 */
/* The records of the board that were parsed last. A member reads the whole board after each change,
 * and most records are the same as at the poll before, or differ only before the semicolon.
 *
 * A record is found by its whole text, so the cache changes no result and is no part of a member's
 * state. Zeroed memory is an empty cache. */
#ifndef MUSTER_CORE_WORK_WORK_CACHE_H
#define MUSTER_CORE_WORK_WORK_CACHE_H

#include "core/work/work_record.h"

#define MUSTER_WORK_CACHE_SLOTS 16

struct muster_work_cache {
    struct muster_work_cached {
        size_t size;  /* of the text; 0: the slot is empty */
        size_t fixed; /* of its part that never changes, with the semicolon */
        uint8_t text[MUSTER_WORK_RECORD_MAX];
        struct muster_work_record record;
    } slot[MUSTER_WORK_CACHE_SLOTS];
};

/* Parse a text that the slot does not have; called by muster_work_cache_parse. */
const struct muster_work_record *muster_work_cache_fill(struct muster_work_cached *slot,
                                                        struct muster_bytes text);

/* The record of a text, valid until the next call; null: muster_work_record_parse refuses the text.
 * hash: of the item's id; it only chooses the slot. */
static inline const struct muster_work_record *muster_work_cache_parse(
    struct muster_work_cache *cache, uint32_t hash, struct muster_bytes text)
{
    struct muster_work_cached *slot = &cache->slot[hash % MUSTER_WORK_CACHE_SLOTS];
    if (text.size > 0 && text.size == slot->size && memcmp(text.at, slot->text, text.size) == 0)
        return &slot->record;
    return muster_work_cache_fill(slot, text);
}

#endif
