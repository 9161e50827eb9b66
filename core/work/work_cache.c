/* SPDX-License-Identifier: Apache-2.0 */
/* The records that were parsed last: see work_cache.h. */
#include "core/work/work_cache.h"

#include <assert.h>

const struct muster_work_record *muster_work_cache_parse(struct muster_work_cache *cache,
                                                         uint32_t hash, struct muster_bytes text)
{
    struct muster_work_cached *slot = &cache->slot[hash % MUSTER_WORK_CACHE_SLOTS];
    if (text.size > 0 && text.size == slot->size && memcmp(text.at, slot->text, text.size) == 0)
        return &slot->record;
    slot->size = 0;
    if (muster_work_record_parse(&slot->record, text) != 0)
        return NULL;
    assert(text.size <= sizeof slot->text);
    memcpy(slot->text, text.at, text.size);
    slot->size = text.size;
    return &slot->record;
}
