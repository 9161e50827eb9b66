/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on parts of a string: bytes and bits. */
#include "sim/redis/call.h"

static struct muster_bytes value_of(const struct muster_call *c, uint32_t n)
{
    return n ? muster_keyspace_value(c->r->keys, n) : (struct muster_bytes){(const uint8_t *)"", 0};
}

/* The value of a key as bytes to be written, of at least `size`; null after replying why not. */
static uint8_t *grow(struct muster_call *c, uint32_t n, uint64_t size)
{
    struct muster_keyspace *k = c->r->keys;
    if (!n)
        n = muster_make(c, c->argv[1]);
    size_t old = n ? muster_keyspace_value(k, n).size : 0;
    uint8_t *at = n ? muster_keyspace_resize(k, n, (uint32_t)(size > old ? size : old)) : NULL;
    if (!at)
        muster_reply_error(c, MUSTER_OOM);
    return at;
}

/* GETRANGE, SUBSTR */
void muster_run_getrange(struct muster_call *c)
{
    uint32_t n;
    uint32_t from;
    uint32_t count;
    int64_t first;
    int64_t last;
    if (!muster_argument_integer(c, 2, &first) || !muster_argument_integer(c, 3, &last) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    struct muster_bytes value = value_of(c, n);
    /* A last byte before the first one of all is taken for that one. */
    if (last < -(int64_t)value.size && (first >= 0 || first <= last))
        last = -(int64_t)value.size;
    (void)muster_range(first, last, (uint32_t)value.size, &from, &count);
    muster_reply_bulk(c, (struct muster_bytes){value.at + from, count});
}

void muster_run_setrange(struct muster_call *c)
{
    uint32_t n;
    int64_t offset;
    struct muster_bytes more = c->argv[3];
    if (!muster_argument_integer(c, 2, &offset))
        return;
    if (muster_error_if(c, offset < 0, "ERR offset is out of range"))
        return;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    size_t old = value_of(c, n).size;
    if (more.size == 0) {
        muster_reply_integer(c, (int64_t)old);
        return;
    }
    if (muster_error_if(c, (uint64_t)offset + more.size > MUSTER_STRING_MOST, MUSTER_STRING_LONG))
        return;
    uint64_t size = (uint64_t)offset + more.size;
    uint8_t *at = grow(c, n, size);
    if (!at)
        return;
    memcpy(at + offset, more.at, more.size);
    muster_changed(c);
    muster_reply_integer(c, (int64_t)(size > old ? size : old));
}

/* --- bits: the first is the highest of the first byte --- */

static bool read_offset(struct muster_call *c, uint64_t *offset)
{
    int64_t v;
    bool good = muster_text_integer(c->argv[2], &v) && v >= 0 && v / 8 < MUSTER_STRING_MOST;
    if (!good)
        muster_reply_error(c, "ERR bit offset is not an integer or out of range");
    *offset = good ? (uint64_t)v : 0;
    return good;
}

static bool bit_at(struct muster_bytes value, uint64_t offset)
{
    return offset / 8 < value.size && value.at[offset / 8] >> (7 - offset % 8) & 1;
}

void muster_run_getbit(struct muster_call *c)
{
    uint32_t n;
    uint64_t offset;
    if (read_offset(c, &offset) && muster_lookup_own(c, c->argv[1], &n))
        muster_reply_integer(c, bit_at(value_of(c, n), offset));
}

void muster_run_setbit(struct muster_call *c)
{
    uint32_t n;
    uint64_t offset;
    int64_t on;
    if (!read_offset(c, &offset))
        return;
    if (muster_error_if(c, !muster_text_integer(c->argv[3], &on) || (on & ~INT64_C(1)),
                        "ERR bit is not an integer or out of range"))
        return;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    struct muster_bytes value = value_of(c, n);
    bool old = bit_at(value, offset);
    bool longer = !n || offset / 8 >= value.size;
    uint8_t *at = grow(c, n, offset / 8 + 1);
    if (!at)
        return;
    if (longer || old != on) {
        uint8_t mask = (uint8_t)(128 >> offset % 8);
        at[offset / 8] = (uint8_t)((at[offset / 8] & ~mask) | (on ? mask : 0));
        muster_changed(c);
    }
    muster_reply_integer(c, old);
}

/* BIT or BYTE, when there is argument i: how many bits first and last count in. */
static bool read_unit(struct muster_call *c, uint32_t i, int64_t *unit)
{
    if (i >= c->argc)
        return true;
    *unit = muster_text_is(c->argv[i], "bit") ? 1 : 8;
    if (*unit == 1 || muster_text_is(c->argv[i], "byte"))
        return true;
    return muster_reply_error(c, MUSTER_SYNTAX);
}

/* The bits that [first last [BIT|BYTE]] from argument 2 or 3 on means; false after replying what is
 * wrong. */
static bool read_bits(struct muster_call *c, uint32_t i, struct muster_bytes value, uint64_t *from,
                      uint64_t *to)
{
    int64_t first = 0;
    int64_t last = -1;
    int64_t unit = 8;
    *from = *to = 0;
    bool counts = i == 2; /* BITCOUNT reads the unit last, BITPOS before the end */
    if (i < c->argc && !muster_argument_integer(c, i, &first))
        return false;
    if (!counts && !read_unit(c, i + 2, &unit))
        return false;
    if (i + 1 < c->argc && !muster_argument_integer(c, i + 1, &last))
        return false;
    if (counts && first < 0 && last < 0 && first > last)
        return true;
    if (counts && !read_unit(c, i + 2, &unit))
        return false;
    int64_t length = (int64_t)value.size * 8 / unit;
    first = first < 0 ? first + length : first;
    last = last < 0 ? last + length : last;
    first = first < 0 ? 0 : first;
    last = last < 0 ? 0 : last;
    last = last >= length ? length - 1 : last;
    if (first <= last) {
        *from = (uint64_t)(first * unit);
        *to = (uint64_t)((last + 1) * unit);
    }
    return true;
}

MUSTER_VALUE_COMMAND(bitcount)
{
    uint64_t from;
    uint64_t to;
    int64_t count = 0;
    if (!n) {
        muster_reply_integer(c, 0);
        return;
    }
    if (muster_error_if(c, c->argc == 3 || c->argc > 5, MUSTER_SYNTAX))
        return;
    struct muster_bytes value = value_of(c, n);
    if (!read_bits(c, 2, value, &from, &to))
        return;
    while (from < to) {
        bool whole = from % 8 == 0 && to - from >= 8;
        count += whole ? __builtin_popcount(value.at[from / 8]) : bit_at(value, from);
        from += whole ? 8 : 1;
    }
    muster_reply_integer(c, count);
}

void muster_run_bitpos(struct muster_call *c)
{
    uint32_t n;
    uint64_t from;
    uint64_t to;
    int64_t bit;
    if (!muster_argument_integer(c, 2, &bit))
        return;
    if (muster_error_if(c, bit != 0 && bit != 1, "ERR The bit argument must be 1 or 0."))
        return;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!n) {
        muster_reply_integer(c, bit ? -1 : 0);
        return;
    }
    if (muster_error_if(c, c->argc > 6, MUSTER_SYNTAX))
        return;
    struct muster_bytes value = value_of(c, n);
    if (!read_bits(c, 3, value, &from, &to))
        return;
    uint8_t without = bit ? 0 : 255; /* a byte in which there is none */
    bool empty = from == to;
    while (from < to && bit_at(value, from) != bit)
        from += from % 8 == 0 && to - from >= 8 && value.at[from / 8] == without ? 8 : 1;
    if (from < to)
        muster_reply_integer(c, (int64_t)from);
    else /* without an end the string goes on with zeros */
        muster_reply_integer(c, bit || empty || c->argc > 4 ? -1 : (int64_t)value.size * 8);
}

void muster_run_bitop(struct muster_call *c)
{
    static const char *const words[] = {"and", "or", "xor", "not"};
    enum { AND, OR, XOR, NOT, NONE };
    uint32_t operation = AND;
    size_t size = 0;
    struct muster_keyspace *k = c->r->keys;
    while (operation < NONE && !muster_text_is(c->argv[1], words[operation]))
        operation++;
    if (muster_error_if(c, operation == NONE || (operation == NOT && c->argc != 4),
                        operation == NONE
                            ? MUSTER_SYNTAX
                            : "ERR BITOP NOT must be called with a single source key."))
        return;
    for (uint32_t i = 3; i < c->argc; i++) {
        if (!muster_lookup_own(c, c->argv[i], &c->r->sources[i].n))
            return;
        size_t more = value_of(c, c->r->sources[i].n).size;
        size = more > size ? more : size;
    }
    uint32_t scratch = muster_database(MUSTER_DATABASE_SCRATCH);
    uint32_t n =
        muster_keyspace_put(k, scratch, muster_text("result"), MUSTER_ENTRY_STRING, MUSTER_NOTHING);
    uint8_t *to = n ? muster_keyspace_resize(k, n, (uint32_t)size) : NULL;
    for (uint32_t i = 3; to && i < c->argc; i++) {
        struct muster_bytes from = value_of(c, c->r->sources[i].n);
        for (size_t at = 0; at < size; at++) {
            uint8_t byte = at < from.size ? from.at[at] : 0;
            to[at] = (uint8_t)(operation == NOT             ? ~byte
                               : i == 3 || operation == XOR ? to[at] ^ byte
                               : operation == AND           ? to[at] & byte
                                                            : to[at] | byte);
        }
    }
    if (to)
        muster_result_store(c, n, c->argv[2]);
    else
        muster_reply_error(c, MUSTER_OOM);
}
