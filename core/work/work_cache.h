/* SPDX-License-Identifier: Apache-2.0 */
/* The rows of the board that were parsed last. A member reads the whole board after each change,
 * and most records are the same as at the poll before, or differ only before the semicolon.
 *
 * A row is two BULK values of the reply, with their heads: an id and its record. It is found by all
 * its bytes, so the cache changes no result and is no part of a member's state. Zeroed memory is an
 * empty cache. */
#ifndef MUSTER_CORE_WORK_WORK_CACHE_H
#define MUSTER_CORE_WORK_WORK_CACHE_H

#include "core/flat.h"
#include "core/work/work_record.h"

#define MUSTER_WORK_CACHE_SLOTS 16

struct muster_work_row {
    size_t size;  /* of the bytes; 0: the slot is empty */
    size_t fixed; /* of their part behind the semicolon; 0 in an empty slot */
    bool own;     /* this member is the submitter */
    struct muster_work_record record;
    uint8_t bytes[2 * MUSTER_FLAT_HEAD + MUSTER_NAME_MAX + MUSTER_WORK_RECORD_MAX];
};

struct muster_work_cache {
    struct muster_work_row slot[MUSTER_WORK_CACHE_SLOTS];
};

/* Parse a row that the slot does not have; called by muster_work_cache_parse. */
const struct muster_work_row *muster_work_cache_fill(struct muster_work_row *slot,
                                                     struct muster_bytes row, const char *name);

/* The parsed row, valid until the next call. Null: muster_work_record_parse refuses the record, or
 * it has another id than the row. hash: of the id; it only chooses the slot. name: of this member,
 * the same in each call. */
static inline const struct muster_work_row *muster_work_cache_parse(struct muster_work_cache *cache,
                                                                    uint32_t hash,
                                                                    struct muster_bytes row,
                                                                    const char *name)
{
    struct muster_work_row *slot = &cache->slot[hash % MUSTER_WORK_CACHE_SLOTS];
    if (row.size == slot->size && memcmp(row.at, slot->bytes, row.size) == 0)
        return slot;
    return muster_work_cache_fill(slot, row, name);
}

#endif
