/* SPDX-License-Identifier: Apache-2.0 */
/* The rows that were parsed last: see work_cache.h. */
#include "core/work/work_cache.h"

/* How many bytes at the end of the row need no parsing: the part behind the semicolon, if the slot
 * has the same id and the same part. Else 0. */
static size_t known_end(const struct muster_work_row *slot, struct muster_bytes row, size_t id_size)
{
    const size_t fixed = slot->fixed;
    if (row.size < fixed ||
        memcmp(row.at + row.size - fixed, slot->bytes + slot->size - fixed, fixed) != 0 ||
        memcmp(row.at, slot->bytes, MUSTER_FLAT_HEAD + id_size) != 0)
        return 0;
    return fixed;
}

const struct muster_work_row *muster_work_cache_fill(struct muster_work_row *slot,
                                                     struct muster_bytes row, const char *name)
{
    const struct muster_bytes id = {row.at + MUSTER_FLAT_HEAD, muster_flat_u32(row.at + 1)};
    const size_t before = 2 * MUSTER_FLAT_HEAD + id.size;
    if (id.size > MUSTER_NAME_MAX || row.size - before >= MUSTER_WORK_RECORD_MAX)
        return NULL;
    const struct muster_bytes text = {slot->bytes + before, row.size - before};
    const size_t known = known_end(slot, row, id.size);
    slot->size = slot->fixed = 0;
    memcpy(slot->bytes, row.at, row.size);
    slot->bytes[row.size] = 0;
    const size_t changing = muster_work_record_parse_changing(&slot->record, text);
    const struct muster_bytes fixed = {text.at + changing, text.size - changing};
    if (changing == 0 || fixed.size == 0)
        return NULL;
    if (fixed.size != known) {
        if (muster_work_record_parse_fixed(&slot->record, fixed) != 0 ||
            !muster_text_equal(id, slot->record.id))
            return NULL;
        slot->own = strcmp(slot->record.submitter, name) == 0;
    }
    slot->size = row.size;
    slot->fixed = fixed.size;
    return slot;
}
