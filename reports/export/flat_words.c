/* SPDX-License-Identifier: Apache-2.0 */
/* Flat values as words: see flat_words.h. */
#include "reports/export/flat_words.h"

#include "core/flat.h"
#include "reports/printable.h"

/* The bytes before the first 0. */
static struct muster_bytes as_string(struct muster_bytes bytes)
{
    return (struct muster_bytes){bytes.at, strnlen((const char *)bytes.at, bytes.size)};
}

size_t muster_flat_words(struct muster_bytes flat, char *text, size_t size)
{
    struct muster_flat_value v;
    struct muster_text t = muster_text_in(text, size);
    struct muster_flat_reader r = muster_flat_reader_of(flat);
    while (!muster_text_is_cut(&t) && muster_flat_next(&r, &v) == 0) {
        if (v.type == MUSTER_FLAT_ARRAY)
            continue;
        if (t.length > 0)
            muster_text_add(&t, " ");
        if (v.type == MUSTER_FLAT_INTEGER)
            muster_printable_add_integer(&t, v.integer);
        else if (v.type == MUSTER_FLAT_NIL)
            muster_text_add(&t, "nil");
        else
            muster_printable_add(&t, as_string(v.bytes), '?');
    }
    return muster_text_is_cut(&t) ? size - 1 : t.length;
}
