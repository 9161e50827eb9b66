/* SPDX-License-Identifier: Apache-2.0 */
/* Flat values: see flat.h. */
#include "core/flat.h"

#include <assert.h>
#include <string.h>

#define NESTING_MAX 8

void muster_flat_array(struct muster_flat_writer *w, uint32_t count)
{
    (void)muster_flat_put_head(w, MUSTER_FLAT_ARRAY, count, 0);
}

void muster_flat_integer(struct muster_flat_writer *w, int64_t value)
{
    uint8_t *at = muster_flat_put_head(w, MUSTER_FLAT_INTEGER, 8, 8);
    if (!at)
        return;
    muster_flat_put_u32(at, (uint32_t)(uint64_t)value);
    muster_flat_put_u32(at + 4, (uint32_t)((uint64_t)value >> 32));
}

void muster_flat_nil(struct muster_flat_writer *w)
{
    (void)muster_flat_put_head(w, MUSTER_FLAT_NIL, 0, 0);
}

int muster_flat_next_any(struct muster_flat_reader *r, struct muster_flat_value *value)
{
    if (r->left.size == 0)
        return MUSTER_E_NOTFOUND;
    if (r->left.size < MUSTER_FLAT_HEAD)
        return MUSTER_E_CORRUPT;
    const uint8_t *at = r->left.at;
    uint32_t length = muster_flat_u32(at + 1);
    size_t content = length;
    switch (at[0]) {
    case MUSTER_FLAT_BULK:
    case MUSTER_FLAT_STATUS:
    case MUSTER_FLAT_ERROR:
        break;
    case MUSTER_FLAT_INTEGER:
        if (length != 8)
            return MUSTER_E_CORRUPT;
        break;
    case MUSTER_FLAT_ARRAY:
        content = 0;
        break;
    case MUSTER_FLAT_NIL:
        if (length != 0)
            return MUSTER_E_CORRUPT;
        break;
    default:
        return MUSTER_E_CORRUPT;
    }
    if (content > r->left.size - MUSTER_FLAT_HEAD)
        return MUSTER_E_CORRUPT;
    value->type = (enum muster_flat_type)at[0];
    value->count = at[0] == MUSTER_FLAT_ARRAY ? length : 0;
    value->bytes = (struct muster_bytes){at + MUSTER_FLAT_HEAD, content};
    value->integer = 0;
    if (at[0] == MUSTER_FLAT_INTEGER)
        value->integer =
            (int64_t)((uint64_t)muster_flat_u32(at + 5) | (uint64_t)muster_flat_u32(at + 9) << 32);
    r->left.at += MUSTER_FLAT_HEAD + content;
    r->left.size -= MUSTER_FLAT_HEAD + content;
    return 0;
}

struct muster_bytes muster_flat_first(struct muster_bytes array)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(array);
    int error = muster_flat_next(&r, &v);
    if (!error)
        error = muster_flat_next(&r, &v);
    return error ? (struct muster_bytes){array.at, 0} : v.bytes;
}

static int skip_nested(struct muster_flat_reader *r)
{
    struct muster_flat_reader at = *r;
    uint64_t left[NESTING_MAX];
    uint32_t depth = 0;
    left[0] = 1;
    for (;;) {
        struct muster_flat_value v;
        int error = muster_flat_next(&at, &v);
        if (error)
            return error;
        left[depth]--;
        if (v.count > 0) {
            if (++depth == NESTING_MAX)
                return MUSTER_E_CORRUPT;
            left[depth] = v.count;
        }
        while (left[depth] == 0) {
            if (depth == 0) {
                *r = at;
                return 0;
            }
            depth--;
        }
    }
}

int muster_flat_skip(struct muster_flat_reader *r)
{
    struct muster_flat_value v;
    const bool is_array = r->left.size > 0 && r->left.at[0] == MUSTER_FLAT_ARRAY;
    return is_array ? skip_nested(r) : muster_flat_next(r, &v);
}
