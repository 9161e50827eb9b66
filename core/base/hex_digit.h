/* SPDX-License-Identifier: Apache-2.0 */
/* The values of hexadecimal digits. They come from tables: most such numbers are random, so a
 * processor cannot predict whether a digit or a letter comes next. */
#ifndef MUSTER_CORE_BASE_HEX_DIGIT_H
#define MUSTER_CORE_BASE_HEX_DIGIT_H

#include <stdint.h>

/* Rows of the tables. They have 1 + the value, so that all other bytes are 0. */
#define MUSTER_HEX_DIGITS     ['0'] = 1, 2, 3, 4, 5, 6, 7, 8, 9, 10
#define MUSTER_HEX_LETTERS(a) [a] = 11, 12, 13, 14, 15, 16

/* The value of a digit in either case; above 15: the byte is none. */
static inline uint32_t muster_hex_digit(uint8_t byte)
{
    static const uint8_t table[256] = {MUSTER_HEX_DIGITS, MUSTER_HEX_LETTERS('A'),
                                       MUSTER_HEX_LETTERS('a')};
    return table[byte] - 1U;
}

/* The same for lower case alone. */
static inline uint32_t muster_hex_digit_lower(uint8_t byte)
{
    static const uint8_t table[256] = {MUSTER_HEX_DIGITS, MUSTER_HEX_LETTERS('a')};
    return table[byte] - 1U;
}

#endif
