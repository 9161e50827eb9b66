/* SPDX-License-Identifier: Apache-2.0 */
/* XXH3 of long data with AVX2. The library chooses its instructions at compile time, and a portable
 * build for x86-64 gets only SSE2. The values are those of XXH3_64bits_withSeed. */
#ifndef MUSTER_TRACE_WIDE_HASH_H
#define MUSTER_TRACE_WIDE_HASH_H

#include "core/types.h"

#if defined(__x86_64__) && defined(__linux__)
#define MUSTER_HAS_WIDE_HASH

/* True if the processor has AVX2, and XXH3 takes data of this size in stripes. */
static inline bool muster_wide_hash_takes(size_t size)
{
    return size > 240 && __builtin_cpu_supports("avx2");
}

uint64_t muster_wide_hash(const uint8_t *at, size_t size, uint64_t seed);
#endif

#endif
