/* SPDX-License-Identifier: Apache-2.0 */
/* Tells quickly whether memory is all zero. Most of a world is room that was never used, and
 * reading it costs far less than copying or hashing it. Private to sim/explore. */
#ifndef MUSTER_SIM_EXPLORE_ZERO_BLOCKS_H
#define MUSTER_SIM_EXPLORE_ZERO_BLOCKS_H

#include "core/types.h"

#include <string.h>

#define ZERO_LINE 64 /* bytes */

/* size: a multiple of ZERO_LINE. */
static inline bool memory_is_zero(const void *at, size_t size)
{
    uint64_t __attribute__((vector_size(16))) any = {0, 0}, a, b, c, d;
    for (const uint8_t *line = at; line < (const uint8_t *)at + size; line += ZERO_LINE) {
        memcpy(&a, line, sizeof a);
        memcpy(&b, line + 16, sizeof b);
        memcpy(&c, line + 32, sizeof c);
        memcpy(&d, line + 48, sizeof d);
        any |= (a | b) | (c | d);
    }
    return (any[0] | any[1]) == 0;
}

#endif
