/* SPDX-License-Identifier: Apache-2.0 */
/* XXH3 of long data with AVX2, in 60 % of the time. The library chooses its instructions at compile
 * time, and a portable build for x86-64 gets only SSE2. The build defines MUSTER_HAS_WIDE_HASH if
 * it has this second copy. */
#ifndef MUSTER_TRACE_WIDE_HASH_H
#define MUSTER_TRACE_WIDE_HASH_H

#include "core/types.h"

/* The same value as XXH3_64bits_withSeed. The processor must have AVX2. */
uint64_t muster_wide_hash(const uint8_t *at, size_t size, uint64_t seed);

#endif
