/* SPDX-License-Identifier: Apache-2.0 */
/* Small texts: see text.h. */
#include "core/base/text.h"

#include "core/base/digits.h"
#include "core/base/little_endian.h"

#include <assert.h>
#include <string.h>

void muster_text_add_cut(struct muster_text *t, struct muster_bytes bytes)
{
    if (!muster_text_is_cut(t)) {
        size_t space = t->size - 1 - t->length;
        size_t fits = bytes.size < space ? bytes.size : space;
        if (fits > 0)
            memcpy(t->at + t->length, bytes.at, fits);
        t->at[t->length + fits] = 0;
    }
    t->length += bytes.size;
}

void muster_text_add_u64(struct muster_text *t, uint64_t value)
{
    if (value < 10) { /* most numbers have one digit */
        const uint8_t digit = (uint8_t)('0' + value);
        muster_text_add_bytes(t, (struct muster_bytes){&digit, 1});
        return;
    }
    uint8_t room[MUSTER_DECIMAL_MAX];
    muster_text_add_bytes(t, muster_bytes_between(room, muster_put_decimal(room, value)));
}

void muster_text_add_number(struct muster_text *t, const char *key, uint64_t value)
{
    muster_text_add(t, key);
    muster_text_add_u64(t, value);
}

void muster_text_add_hex(struct muster_text *t, uint64_t value, uint32_t digits)
{
    uint8_t room[MUSTER_HEX_MAX];
    muster_text_add_bytes(t, muster_bytes_between(room, muster_put_hex(room, value, digits)));
}

/* Append "." and the decimals of rest / whole, without zeros at the end. whole: a power of ten. */
static void add_fraction(struct muster_text *t, uint64_t rest, uint64_t whole)
{
    assert(rest < whole);
    if (rest > 0)
        muster_text_add(t, ".");
    while (rest > 0) {
        whole /= 10;
        muster_text_add_u64(t, rest / whole);
        rest %= whole;
    }
}

void muster_text_add_duration(struct muster_text *t, muster_dur duration)
{
    static const struct {
        muster_dur length;
        const char *name;
    } units[] = {{MUSTER_SECOND, "s"},
                 {MUSTER_MILLISECOND, "ms"},
                 {MUSTER_MICROSECOND, "us"},
                 {1, "ns"}};
    if (duration == MUSTER_NEVER) {
        muster_text_add(t, "never");
        return;
    }
    size_t i = 0;
    while (duration < units[i].length && duration > 0)
        i++;
    muster_text_add_u64(t, duration / units[i].length);
    add_fraction(t, duration % units[i].length, units[i].length);
    muster_text_add(t, units[i].name);
}

void muster_text_add_share(struct muster_text *t, uint64_t ppm)
{
    muster_text_add_u64(t, ppm / MUSTER_PPM);
    add_fraction(t, ppm % MUSTER_PPM, MUSTER_PPM);
}

void muster_text_add_milliseconds(struct muster_text *t, const char *key, muster_dur duration)
{
    muster_text_add(t, key);
    muster_text_add_u64(t, (duration + MUSTER_MILLISECOND - 1) / MUSTER_MILLISECOND);
}

struct muster_bytes muster_text_written(const struct muster_text *t)
{
    size_t size = muster_text_is_cut(t) ? t->size - (t->size > 0) : t->length;
    return (struct muster_bytes){(const uint8_t *)t->at, size};
}

int muster_text_parse_u64(struct muster_bytes text, uint64_t *value)
{
    uint64_t sum = 0;
    if (text.size == 0)
        return MUSTER_E_INVALID;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t digit = (uint8_t)(text.at[i] - '0');
        if (digit > 9 || (i >= MUSTER_DECIMAL_MAX - 1 && sum > (UINT64_MAX - digit) / 10))
            return MUSTER_E_INVALID;
        sum = sum * 10 + digit;
    }
    *value = sum;
    return 0;
}

int muster_text_parse_hex(struct muster_bytes text, uint64_t *value)
{
    const struct muster_hex hex = muster_get_hex(text, MUSTER_ANY_CASE);
    if (text.size == 0 || hex.digits != text.size)
        return MUSTER_E_INVALID;
    *value = hex.value;
    return 0;
}

bool muster_text_parse_milliseconds(struct muster_bytes text, muster_dur *ret_duration)
{
    uint64_t ms;
    if (muster_text_parse_u64(text, &ms) != 0 || ms > MUSTER_INTEGER_MAX / MUSTER_MILLISECOND + 1)
        return false;
    *ret_duration = ms * MUSTER_MILLISECOND;
    return true;
}

static bool is_blank(uint8_t c)
{
    if (c > ' ') /* so most bytes need one comparison */
        return false;
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* Skips eight bytes at a time, to the first that is at most ' ', or to the last few. */
static size_t skip_plain(struct muster_bytes text, size_t at)
{
    const uint64_t each = UINT64_C(0x0101010101010101);
    for (; text.size - at >= sizeof each; at += sizeof each) {
        const uint64_t word = muster_word_get(text.at + at);
        const uint64_t low = (word - each * (' ' + 1)) & ~word & each * 0x80;
        if (low != 0)
            return at + (size_t)__builtin_ctzll(low) / 8;
    }
    return at;
}

struct muster_bytes muster_text_token(struct muster_bytes *rest)
{
    size_t start = 0;
    while (start < rest->size && is_blank(rest->at[start]))
        start++;
    size_t end = skip_plain(*rest, start);
    while (end < rest->size && !is_blank(rest->at[end]))
        end++;
    struct muster_bytes token = {rest->at, 0};
    if (end > start)
        token = (struct muster_bytes){rest->at + start, end - start};
    if (end > 0)
        *rest = (struct muster_bytes){rest->at + end, rest->size - end};
    return token;
}

bool muster_text_take_u64(struct muster_bytes *rest, uint64_t most, uint64_t *ret_value)
{
    return muster_text_parse_u64(muster_text_token(rest), ret_value) == 0 && *ret_value <= most;
}

bool muster_text_split(struct muster_bytes *rest, char separator, struct muster_bytes *ret_head)
{
    const uint8_t *at = rest->size > 0 ? memchr(rest->at, separator, rest->size) : NULL;
    if (at) {
        *ret_head = (struct muster_bytes){rest->at, (size_t)(at - rest->at)};
        *rest = (struct muster_bytes){at + 1, rest->size - ret_head->size - 1};
        return true;
    }
    *ret_head = *rest;
    *rest = (struct muster_bytes){rest->at, 0};
    if (ret_head->size > 0)
        rest->at += ret_head->size;
    return false;
}
