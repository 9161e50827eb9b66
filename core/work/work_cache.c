/* SPDX-License-Identifier: Apache-2.0 */
/* The records that were parsed last: see work_cache.h. */
#include "core/work/work_cache.h"

#include <assert.h>

/* Parse a later state of the slot's item: only the part before the semicolon differs. False: the
 * text is none, and the slot's record must not be used. */
static bool parse_later_state(struct muster_work_cached *slot, struct muster_bytes text)
{
    if (slot->size == 0 || text.size <= slot->fixed || text.size >= MUSTER_WORK_RECORD_MAX)
        return false;
    const struct muster_bytes changing = {text.at, text.size - slot->fixed};
    return memcmp(text.at + changing.size, slot->text + slot->size - slot->fixed, slot->fixed) ==
               0 &&
           muster_work_record_parse_changing(&slot->record, changing) == 0;
}

static bool parse_whole(struct muster_work_cached *slot, struct muster_bytes text)
{
    struct muster_bytes rest = text, changing;
    if (muster_work_record_parse(&slot->record, text) != 0)
        return false;
    (void)muster_text_split(&rest, ';', &changing);
    slot->fixed = text.size - changing.size;
    return true;
}

const struct muster_work_record *muster_work_cache_fill(struct muster_work_cached *slot,
                                                        struct muster_bytes text)
{
    if (!parse_later_state(slot, text) && !parse_whole(slot, text)) {
        slot->size = 0;
        return NULL;
    }
    assert(text.size <= sizeof slot->text);
    memcpy(slot->text, text.at, text.size);
    slot->size = text.size;
    return &slot->record;
}
