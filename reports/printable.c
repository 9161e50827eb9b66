/* SPDX-License-Identifier: Apache-2.0 */
/* Bytes as printable text: see printable.h. */
#include "reports/printable.h"

#include "config/yaml/color_codes.h"
#include "config/yaml/inert_text.h"
#include "trace/plain_bytes.h"

static void add_plain(struct muster_text *t, struct muster_bytes bytes, char other)
{
    if (!muster_text_is_cut(t)) {
        const size_t space = t->size - 1 - t->length;
        const size_t size = bytes.size < space ? bytes.size : space;
        char *to = t->at + t->length;
        for (size_t i = 0; i < size;) {
            i += muster_plain_copy(to + i, (struct muster_bytes){bytes.at + i, size - i});
            if (i == size)
                break;
            const size_t length = muster_inert_length((const char *)bytes.at + i, size - i);
            to[i] = other;
            memcpy(to + i, bytes.at + i, length);
            i += length > 0 ? length : 1;
        }
        to[size] = 0;
    }
    t->length += bytes.size;
}

void muster_printable_add(struct muster_text *t, struct muster_bytes bytes, char other)
{
    for (size_t i = 0; i < bytes.size;) {
        const size_t color = muster_color_length(bytes.at + i, bytes.size - i);
        if (color > 0) {
            add_plain(t, (struct muster_bytes){bytes.at, i}, other);
            bytes = (struct muster_bytes){bytes.at + i + color, bytes.size - i - color};
        }
        i = color > 0 ? 0 : i + 1;
    }
    add_plain(t, bytes, other);
}

void muster_printable_add_integer(struct muster_text *t, int64_t value)
{
    if (value < 0)
        muster_text_add(t, "-");
    muster_text_add_u64(t, value < 0 ? 0 - (uint64_t)value : (uint64_t)value);
}
