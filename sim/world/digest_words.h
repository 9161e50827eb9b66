/* SPDX-License-Identifier: Apache-2.0 */
/* Adds many bytes or several words to a digest at once, for code that runs at every state of a
 * search. The result may differ between machines. */
#ifndef MUSTER_SIM_WORLD_DIGEST_WORDS_H
#define MUSTER_SIM_WORLD_DIGEST_WORDS_H

#include "config/process.h"
#include "trace/inline_xxhash.h"

static inline void digest_memory(struct muster_digest *d, const void *at, size_t size)
{
    const uint64_t both[] = {d->hash, XXH3_64bits(at, size)};
    d->hash = XXH3_64bits(both, sizeof both);
}

#define DIGEST_WORDS(d, ...)                                                                       \
    do {                                                                                           \
        const uint64_t words_[] = {(d)->hash, __VA_ARGS__};                                        \
        (d)->hash = XXH3_64bits(words_, sizeof words_);                                            \
    } while (0)

#endif
