/* SPDX-License-Identifier: Apache-2.0 */
/* See wide_hash.h. This file alone is compiled with -mavx2. */
#include "trace/wide_hash.h"

#include "trace/inline_xxhash.h"

__attribute__((flatten)) uint64_t muster_wide_hash(const uint8_t *at, size_t size, uint64_t seed)
{
    return XXH3_64bits_withSeed(at, size, seed);
}
