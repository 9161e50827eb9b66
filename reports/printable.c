/* SPDX-License-Identifier: Apache-2.0 */
/* Bytes as printable text: see printable.h. */
#include "reports/printable.h"

#include "trace/plain_bytes.h"

void muster_printable_add(struct muster_text *t, struct muster_bytes bytes, char other)
{
    if (!muster_text_is_cut(t)) {
        const size_t space = t->size - 1 - t->length;
        const size_t size = bytes.size < space ? bytes.size : space;
        char *to = t->at + t->length;
        for (size_t i = 0; i < size; i++) {
            i += muster_plain_copy(to + i, (struct muster_bytes){bytes.at + i, size - i});
            if (i < size)
                to[i] = bytes.at[i] >= ' ' && bytes.at[i] < 0x7f ? (char)bytes.at[i] : other;
        }
        to[size] = 0;
    }
    t->length += bytes.size;
}

void muster_printable_add_integer(struct muster_text *t, int64_t value)
{
    if (value < 0)
        muster_text_add(t, "-");
    muster_text_add_u64(t, value < 0 ? 0 - (uint64_t)value : (uint64_t)value);
}
