/* SPDX-License-Identifier: Apache-2.0 */
/* See wide_hash.h. The steps and their names are those of the specification of XXH3. */
#include "trace/wide_hash.h"

#ifdef MUSTER_HAS_WIDE_HASH

#include <immintrin.h>
#ifndef XXH_INLINE_ALL
#define XXH_INLINE_ALL
#endif
#include <xxhash.h>

#define AVX2 __attribute__((target("avx2")))

#define VECTOR       ((size_t)32)
#define STRIPE       (2 * VECTOR)
#define BLOCK        (16 * STRIPE)
#define SECRET       (3 * STRIPE)
#define SECRET_STEP  8 /* from one stripe to the next */
#define SECRET_LAST  (SECRET - STRIPE - 7)
#define SECRET_MERGE 11

AVX2 static inline __m256i load(const uint8_t *at)
{
    return _mm256_loadu_si256((const void *)at);
}

AVX2 static inline __m256i accumulate(__m256i sum, const uint8_t *at, const uint8_t *secret)
{
    const __m256i data = load(at), keyed = _mm256_xor_si256(data, load(secret));
    const __m256i product = _mm256_mul_epu32(keyed, _mm256_srli_epi64(keyed, 32));
    const __m256i swapped = _mm256_shuffle_epi32(data, _MM_SHUFFLE(1, 0, 3, 2));
    return _mm256_add_epi64(sum, _mm256_add_epi64(product, swapped));
}

AVX2 static inline __m256i scramble(__m256i sum, const uint8_t *secret)
{
    const __m256i prime = _mm256_set1_epi64x(XXH_PRIME32_1);
    sum = _mm256_xor_si256(_mm256_xor_si256(sum, _mm256_srli_epi64(sum, 47)), load(secret));
    const __m256i high = _mm256_mul_epu32(_mm256_srli_epi64(sum, 32), prime);
    return _mm256_add_epi64(_mm256_mul_epu32(sum, prime), _mm256_slli_epi64(high, 32));
}

/* The seed is added to the even words of the default secret, and subtracted from the odd ones. */
AVX2 static inline void derive_secret(uint8_t secret[SECRET], uint64_t seed)
{
    const __m256i seeds =
        _mm256_broadcastsi128_si256(_mm_set_epi64x((long long)(0 - seed), (long long)seed));
#pragma GCC unroll 6
    for (size_t i = 0; i < SECRET; i += VECTOR)
        _mm256_storeu_si256((void *)(secret + i), _mm256_add_epi64(load(XXH3_kSecret + i), seeds));
}

AVX2 uint64_t muster_wide_hash(const uint8_t *at, size_t size, uint64_t seed)
{
    static const uint64_t start[] = XXH3_INIT_ACC;
    uint8_t secret[SECRET];
    uint64_t sums[STRIPE / sizeof(uint64_t)];
    __m256i low = load((const uint8_t *)start), high = load((const uint8_t *)start + VECTOR);
    const uint8_t *const last = at + size - STRIPE; /* it may overlap the stripe before it */
    derive_secret(secret, seed);
    for (size_t left = (size - 1) / STRIPE * STRIPE;; left -= BLOCK) {
        const uint8_t *const end = at + (left < BLOCK ? left : BLOCK);
        for (const uint8_t *key = secret; at < end; at += STRIPE, key += SECRET_STEP) {
            low = accumulate(low, at, key);
            high = accumulate(high, at + VECTOR, key + VECTOR);
        }
        if (left < BLOCK)
            break;
        low = scramble(low, secret + SECRET - STRIPE);
        high = scramble(high, secret + SECRET - VECTOR);
    }
    low = accumulate(low, last, secret + SECRET_LAST);
    high = accumulate(high, last + VECTOR, secret + SECRET_LAST + VECTOR);
    _mm256_storeu_si256((void *)sums, _mm256_xor_si256(low, load(secret + SECRET_MERGE)));
    _mm256_storeu_si256((void *)(sums + 4),
                        _mm256_xor_si256(high, load(secret + SECRET_MERGE + VECTOR)));
    return XXH3_avalanche(size * XXH_PRIME64_1 + XXH3_mul128_fold64(sums[0], sums[1]) +
                          XXH3_mul128_fold64(sums[2], sums[3]) +
                          XXH3_mul128_fold64(sums[4], sums[5]) +
                          XXH3_mul128_fold64(sums[6], sums[7]));
}

#endif
