/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes the state of a process: see process.h. */
#include "config/process.h"

void muster_digest_word(struct muster_digest *d, uint64_t word)
{
    uint64_t z = (d->hash ^ word) + UINT64_C(0x9e3779b97f4a7c15); /* SplitMix64's finisher */
    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    d->hash = z ^ z >> 31;
}

void muster_digest_time(struct muster_digest *d, muster_time t)
{
    muster_digest_word(d, t == MUSTER_NEVER ? t : t - d->now);
}

void muster_digest_bytes(struct muster_digest *d, const void *data, size_t size)
{
    const uint8_t *at = data;
    muster_digest_word(d, size);
    for (size_t i = 0; i < size; i += 8) {
        uint64_t word = 0; /* little-endian, whatever the machine is */
        for (size_t k = 0; k < 8 && i + k < size; k++)
            word |= (uint64_t)at[i + k] << 8 * k;
        muster_digest_word(d, word);
    }
}
