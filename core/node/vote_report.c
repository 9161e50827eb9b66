/* SPDX-License-Identifier: Apache-2.0 */
/* The votes as a member sees them: see vote_report.h. */
#include "core/node/vote_report.h"

#include "core/coordinator/votes.h"
#include "core/lease/electorate.h"
#include "core/node/node_state.h"

void muster_node_report_votes(const struct muster_node *n,
                              const struct muster_coordinator_view *view, muster_time now,
                              struct muster_vote_report *r)
{
    const uint32_t voters = muster_electorate_size(&n->place, MUSTER_ELECTORATE_NOW);
    struct muster_vote vote[MUSTER_VOTERS_MAX] = {{true, n->self.circuit, n->self.mode}};
    if (view)
        view->votes(n->coordinator, now, vote);
    const struct muster_decision d = muster_votes_decide(vote, voters, n->cfg.quorum_threshold_ppm);
    *r = (struct muster_vote_report){d.outcome, d.circuit, d.mode,
                                     d.voting,  d.needed,  d.strength_ppm};
    for (uint32_t i = 0; i < voters; i++)
        r->of[i] = (struct muster_reported_vote){vote[i].fresh, vote[i].circuit, vote[i].mode};
}
