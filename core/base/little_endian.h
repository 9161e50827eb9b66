/* SPDX-License-Identifier: Apache-2.0 */
/* 64-bit words in little-endian order, for records that outlive a process. */
#ifndef MUSTER_CORE_BASE_LITTLE_ENDIAN_H
#define MUSTER_CORE_BASE_LITTLE_ENDIAN_H

#include <stdint.h>
#include <string.h>

/* Written without a loop, because compilers turn this into one load, and a loop into eight. */
static inline uint64_t muster_word_get(const uint8_t at[static 8])
{
    return (uint64_t)at[0] | (uint64_t)at[1] << 8 | (uint64_t)at[2] << 16 | (uint64_t)at[3] << 24 |
           (uint64_t)at[4] << 32 | (uint64_t)at[5] << 40 | (uint64_t)at[6] << 48 |
           (uint64_t)at[7] << 56;
}

/* The word whose bytes in memory are those of `word` in little-endian order. */
static inline uint64_t muster_word_little(uint64_t word)
{
    return __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__ ? word : __builtin_bswap64(word);
}

static inline void muster_word_put(uint8_t at[static 8], uint64_t word)
{
    word = muster_word_little(word);
    memcpy(at, &word, sizeof word);
}

#endif
