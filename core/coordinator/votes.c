/* SPDX-License-Identifier: Apache-2.0 */
/* Counting votes: see votes.h. */
#include "core/coordinator/votes.h"

#include <assert.h>

#define ANSWERS 4 /* both enums have UNKNOWN = 0 and three more values */

/* The answer with the most votes, and their number. UNKNOWN (0) does not count. */
static uint32_t most(const uint32_t count[ANSWERS], uint32_t *votes)
{
    uint32_t best = 0;
    for (uint32_t i = 1; i < ANSWERS; i++)
        if (count[i] > (best ? count[best] : 0))
            best = i;
    *votes = best ? count[best] : 0;
    return best;
}

struct muster_decision muster_votes_decide(const struct muster_vote *vote, uint32_t voters,
                                           uint32_t threshold_ppm)
{
    assert(voters > 0 && voters <= MUSTER_VOTERS_MAX);
    struct muster_decision d = {.needed = muster_config_votes_needed(voters, threshold_ppm)};
    uint32_t circuit[ANSWERS] = {0}, mode[ANSWERS] = {0};
    for (uint32_t i = 0; i < voters; i++) {
        if (!vote[i].fresh)
            continue;
        assert(vote[i].circuit < ANSWERS && vote[i].mode < ANSWERS);
        d.voting++;
        circuit[vote[i].circuit]++;
        mode[vote[i].mode]++;
    }
    if (d.voting < d.needed) {
        d.outcome = MUSTER_OUTCOME_NO_QUORUM;
        return d;
    }
    uint32_t circuit_votes, mode_votes;
    uint32_t circuit_answer = most(circuit, &circuit_votes);
    uint32_t mode_answer = most(mode, &mode_votes);
    if (circuit_votes < d.needed || mode_votes < d.needed) {
        d.outcome = MUSTER_OUTCOME_SPLIT_BRAIN;
        return d;
    }
    uint32_t weaker = circuit_votes < mode_votes ? circuit_votes : mode_votes;
    d.outcome = MUSTER_OUTCOME_DECIDED;
    d.circuit = (enum muster_circuit_state)circuit_answer;
    d.mode = (enum muster_fallback_mode)mode_answer;
    d.strength_ppm = (uint32_t)((uint64_t)weaker * MUSTER_PPM / voters);
    return d;
}

static uint32_t majority_answer(const uint32_t count[ANSWERS], uint32_t voting)
{
    uint32_t votes;
    const uint32_t answer = most(count, &votes);
    return 2 * votes > voting ? answer : 0;
}

void muster_votes_follow(struct muster_vote *vote, uint32_t voters, uint32_t abstaining)
{
    uint32_t circuit[ANSWERS] = {0}, mode[ANSWERS] = {0}, voting = 0;
    for (uint32_t i = 0; i < voters; i++) {
        if (!vote[i].fresh || (abstaining >> i & 1))
            continue;
        voting++;
        circuit[vote[i].circuit]++;
        mode[vote[i].mode]++;
    }
    for (uint32_t i = 0; i < voters; i++) {
        if (!(abstaining >> i & 1))
            continue;
        vote[i].circuit = (enum muster_circuit_state)majority_answer(circuit, voting);
        vote[i].mode = (enum muster_fallback_mode)majority_answer(mode, voting);
    }
}
