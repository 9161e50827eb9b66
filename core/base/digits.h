/* SPDX-License-Identifier: Apache-2.0 */
/* The digits of numbers, for the records that members write and read all the time.
 *
 * The writers check no bounds: the caller has room for the longest number, and appends the finished
 * line to a text (text.h). Each returns the place behind the last digit. */
#ifndef MUSTER_CORE_BASE_DIGITS_H
#define MUSTER_CORE_BASE_DIGITS_H

#include "core/types.h"

#define MUSTER_DECIMAL_MAX 20 /* digits of a 64-bit number */
#define MUSTER_HEX_MAX     16
#define MUSTER_FIELD_MAX   (1 + MUSTER_DECIMAL_MAX) /* a blank and a number of either kind */

static inline struct muster_bytes muster_bytes_between(const uint8_t *first, const uint8_t *end)
{
    return (struct muster_bytes){first, (size_t)(end - first)};
}

/* Decimal, without leading zeros. */
uint8_t *muster_put_decimal(uint8_t *at, uint64_t value);

/* Lower-case hexadecimal, with leading zeros up to `digits`. Overwrites MUSTER_HEX_MAX bytes,
 * however short the number is. */
uint8_t *muster_put_hex(uint8_t *at, uint64_t value, uint32_t digits);

/* A blank and a decimal number. Most fields have one digit, and need no call. */
static inline uint8_t *muster_put_field(uint8_t *at, uint64_t value)
{
    at[0] = ' ';
    if (value >= 10)
        return muster_put_decimal(at + 1, value);
    at[1] = (uint8_t)('0' + value);
    return at + 2;
}

/* A blank and a hexadecimal number. */
static inline uint8_t *muster_put_hex_field(uint8_t *at, uint64_t value, uint32_t digits)
{
    at[0] = ' ';
    return muster_put_hex(at + 1, value, digits);
}

enum muster_letters { MUSTER_LOWER_CASE, MUSTER_ANY_CASE };

struct muster_hex {
    uint64_t value;
    size_t digits; /* 0: the text begins with none */
};

/* Read the hexadecimal digits that a text begins with, at most MUSTER_HEX_MAX of them. */
struct muster_hex muster_get_hex(struct muster_bytes text, enum muster_letters letters);

#endif
