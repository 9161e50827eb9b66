/* SPDX-License-Identifier: Apache-2.0 */
/* The digits of numbers: see digits.h. Hexadecimal numbers are long and random, so they are handled
 * eight digits at a time, one in each byte of a word, without a branch for any digit. */
#include "core/base/digits.h"

#include "core/base/little_endian.h"

#include <assert.h>
#include <string.h>

#define CASE_BIT         ('a' ^ 'A')
#define EACH_BYTE(value) (UINT64_C(0x0101010101010101) * (value))

/* 0x1234abcd becomes 0x010203040a0b0c0d. */
static inline uint64_t spread(uint32_t number)
{
    uint64_t word = number;
    word = (word | word << 16) & UINT64_C(0x0000ffff0000ffff);
    word = (word | word << 8) & UINT64_C(0x00ff00ff00ff00ff);
    return (word | word << 4) & EACH_BYTE(0x0f);
}

/* The reverse of spread. */
static inline uint32_t gather(uint64_t word)
{
    word = (word | word >> 4) & UINT64_C(0x00ff00ff00ff00ff);
    word = (word | word >> 8) & UINT64_C(0x0000ffff0000ffff);
    return (uint32_t)(word | word >> 16);
}

/* ---- writing ---- */

uint8_t *muster_put_decimal(uint8_t *at, uint64_t value)
{
#define TEN(d) d "0" d "1" d "2" d "3" d "4" d "5" d "6" d "7" d "8" d "9"
    static const char pairs[] =
        TEN("0") TEN("1") TEN("2") TEN("3") TEN("4") TEN("5") TEN("6") TEN("7") TEN("8") TEN("9");
#undef TEN
    const uint64_t high = UINT64_C(10000000000000000); /* most sequence numbers are above it */
    uint8_t *end = at + (value >= high ? 17 : 1);
    for (uint64_t power = value >= high ? high : 1, tenth = value / 10; power <= tenth; power *= 10)
        end++;
    uint8_t *digit = end;
    for (; value >= 100; value /= 100)
        memcpy(digit -= 2, &pairs[value % 100 * 2], 2);
    if (value >= 10)
        *at++ = (uint8_t)pairs[value * 2];
    *at = (uint8_t)pairs[value * 2 + 1];
    return end;
}

static inline void put_eight(uint8_t at[static 8], uint32_t number)
{
    const uint64_t values = __builtin_bswap64(spread(number)); /* the highest digit first */
    const uint64_t letters = (values + EACH_BYTE(6)) >> 4 & EACH_BYTE(1); /* 1 for 10 and more */
    const uint64_t text = muster_word_little(values + EACH_BYTE('0') + letters * ('a' - 10 - '0'));
    memcpy(at, &text, sizeof text);
}

uint8_t *muster_put_hex(uint8_t *at, uint64_t value, uint32_t digits)
{
    assert(digits <= MUSTER_HEX_MAX);
    const uint32_t needed = MUSTER_HEX_MAX - (uint32_t)__builtin_clzll(value | 1) / 4;
    const uint32_t count = needed > digits ? needed : digits;
    value <<= 4 * (MUSTER_HEX_MAX - count);
    put_eight(at, (uint32_t)(value >> 32));
    put_eight(at + 8, (uint32_t)value);
    return at + count;
}

/* ---- reading ---- */

/* The value of a digit; 16: the byte is none. case_bit: CASE_BIT allows upper case. */
static inline uint8_t value_of(uint8_t byte, uint8_t case_bit)
{
    const uint8_t digit = (uint8_t)(byte - '0'), letter = (uint8_t)((byte | case_bit) - 'a');
    const uint8_t other = letter < 6 ? (uint8_t)(letter + 10) : 16;
    return digit < 10 ? digit : other;
}

/* How many of the eight values in a word come before the first 16. */
static inline size_t count_digits(uint64_t values)
{
    const uint64_t others = values & EACH_BYTE(16);
    return others == 0 ? 8 : (size_t)__builtin_ctzll(others) / 8;
}

static inline uint64_t number_of(uint64_t values)
{
    return gather(__builtin_bswap64(values) & EACH_BYTE(0x0f));
}

static struct muster_hex get_block(const uint8_t at[static MUSTER_HEX_MAX], uint8_t case_bit)
{
    uint8_t value[MUSTER_HEX_MAX];
    for (size_t i = 0; i < MUSTER_HEX_MAX; i++) /* the compiler does all at once */
        value[i] = value_of(at[i], case_bit);
    const uint64_t high = muster_word_get(value), low = muster_word_get(value + 8);
    const size_t digits = count_digits(high) < 8 ? count_digits(high) : 8 + count_digits(low);
    const uint64_t all = number_of(high) << 32 | number_of(low);
    return (struct muster_hex){digits > 0 ? all >> 4 * (MUSTER_HEX_MAX - digits) : 0, digits};
}

struct muster_hex muster_get_hex(struct muster_bytes text, enum muster_letters letters)
{
    const uint8_t case_bit = letters == MUSTER_ANY_CASE ? CASE_BIT : 0;
    if (text.size >= MUSTER_HEX_MAX)
        return get_block(text.at, case_bit);
    struct muster_hex hex = {0, 0};
    for (; hex.digits < text.size && value_of(text.at[hex.digits], case_bit) < 16; hex.digits++)
        hex.value = hex.value << 4 | value_of(text.at[hex.digits], case_bit);
    return hex;
}
