/* SPDX-License-Identifier: Apache-2.0 */
/* Consensus among the configured voters, as a pure function. */
#ifndef MUSTER_CORE_COORDINATOR_VOTES_H
#define MUSTER_CORE_COORDINATOR_VOTES_H

#include "core/config.h"
#include "core/health/health.h"

enum muster_outcome {
    MUSTER_OUTCOME_NONE = 0,
    MUSTER_OUTCOME_DECIDED = 1,
    MUSTER_OUTCOME_NO_QUORUM = 2, /* fewer recent votes than needed: nothing is applied */
    MUSTER_OUTCOME_SPLIT_BRAIN =
        /* Enough votes, but no answer has enough of them: nothing is applied. */
    3,
};

struct muster_vote {
    bool fresh; /* the voter's record has advanced within three heartbeats */
    enum muster_circuit_state circuit;
    enum muster_fallback_mode mode;
};

/* A decision; the caller adds the leader and its epoch. */
struct muster_decision {
    enum muster_outcome outcome;
    enum muster_circuit_state circuit; /* UNKNOWN unless decided */
    enum muster_fallback_mode mode;
    uint32_t voting; /* recent votes */
    uint32_t needed;
    uint32_t strength_ppm; /* share of the configured voters behind the weaker answer */
};

/* vote: one entry for each configured voter, present or not. UNKNOWN agrees with no answer, not
 * even with another UNKNOWN. */
struct muster_decision muster_votes_decide(const struct muster_vote *vote, uint32_t voters,
                                           uint32_t threshold_ppm);

/* Give each vote in `abstaining` (a bit per index) the answers of more than half of the other fresh
 * votes, or UNKNOWN. It then completes a quorum, but breaks no tie. */
void muster_votes_follow(struct muster_vote *vote, uint32_t voters, uint32_t abstaining);

#endif
