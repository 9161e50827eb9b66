/* SPDX-License-Identifier: Apache-2.0 */
/* Weighted rendezvous hashing in integers: see work_choose.h. */
#include "core/work/work_choose.h"

#include "core/lease/voter_state.h"
#include "core/random.h"

#include <assert.h>
#include <string.h>

#define FRACTION_BITS 24

uint64_t muster_work_neglog2(uint64_t u)
{
    uint64_t x = u == 0 ? 1 : u;
    uint64_t whole = 1; /* u / 2^64 is 2^-whole times 1..2 */
    while (x >> 63 == 0) {
        x <<= 1;
        whole++;
    }
    /* The digits of the binary logarithm, by squaring 1 <= x < 2 in units of 2^-31. */
    uint64_t y = x >> 32, digits = 0;
    for (int i = 0; i < FRACTION_BITS; i++) {
        y = y * y >> 31;
        digits = digits << 1 | y >> 32;
        y >>= y >> 32;
    }
    assert(digits >> FRACTION_BITS == 0);
    return (whole << FRACTION_BITS) - digits;
}

static uint64_t draw(uint64_t hash_of_id, const char *name)
{
    struct muster_random mixed = {muster_voter_state_hash(hash_of_id, name, strlen(name))};
    return muster_random_next(&mixed); /* FNV alone leaves the upper bits of short names alike */
}

static uint32_t choose(const char *id, const struct muster_work_candidate *candidate,
                       uint32_t count)
{
    const uint64_t hash =
        muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, id, strlen(id) + 1);
    uint32_t best = 0;
    uint64_t best_u = 0, best_log = 0;
    assert(count > 0);
    for (uint32_t i = 0; i < count; i++) {
        assert(candidate[i].weight >= 1 && candidate[i].weight <= MUSTER_PPM);
        const uint64_t u = draw(hash, candidate[i].name);
        if (i > 0 && u <= best_u && candidate[i].weight <= candidate[best].weight)
            continue; /* it cannot win, and the logarithm is costly */
        const uint64_t log = muster_work_neglog2(u);
        /* weight / log > best's, without dividing: below 2^20 * 2^31 */
        if (i > 0 && candidate[i].weight * best_log <= candidate[best].weight * log)
            continue;
        best = i;
        best_u = u;
        best_log = log;
    }
    return best;
}

const struct muster_work_strategy muster_work_rendezvous = {.name = "rendezvous", .choose = choose};
