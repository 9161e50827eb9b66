/* SPDX-License-Identifier: Apache-2.0 */
/* The votes as a member sees them, and what follows from them, for node_report.h. It repeats the
 * types of coordinator/votes.h, which no file can include together with anomalies/response.h: both
 * have a tag muster_decision. */
#ifndef MUSTER_CORE_NODE_VOTE_REPORT_H
#define MUSTER_CORE_NODE_VOTE_REPORT_H

#include "core/coordinator/coordinator_view.h"
#include "core/node/node.h"

struct muster_reported_vote {
    bool counts; /* false: it is old or missing, and the rest is UNKNOWN */
    enum muster_circuit_state circuit;
    enum muster_fallback_mode mode;
};

struct muster_vote_report {
    uint32_t outcome;                  /* enum muster_outcome */
    enum muster_circuit_state circuit; /* UNKNOWN unless decided */
    enum muster_fallback_mode mode;
    uint32_t voting, needed;
    uint32_t strength_ppm; /* share of the voters behind the weaker answer */
    struct muster_reported_vote of[MUSTER_VOTERS_MAX]; /* by voter of the present electorate */
};

/* view: of the member's coordinator; null: only the own vote is known. */
void muster_node_report_votes(const struct muster_node *n,
                              const struct muster_coordinator_view *view, muster_time now,
                              struct muster_vote_report *r);

#endif
