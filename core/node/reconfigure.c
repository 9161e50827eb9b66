/* SPDX-License-Identifier: Apache-2.0 */
/* A running member goes on with another config: see reconfigure.h. */
#include "core/node/reconfigure.h"

#include "core/anomalies/enhanced_adapt.h"
#include "core/node/node_state.h"
#include "core/recovery/recovery_adapt.h"

#include <assert.h>

bool muster_node_has_lease(const struct muster_node *n)
{
    assert(n->started);
    return n->kind->has_lease && n->kind->has_lease(n->coordinator);
}

bool muster_node_has_leadership(const struct muster_node *n)
{
    assert(n->started);
    return n->kind->standing(n->coordinator, n->now).leadership_lasts;
}

void muster_node_adapt(struct muster_node *n, const struct muster_config *before)
{
    assert(n->started);
    assert((n->cfg.enhanced != NULL) == (before->enhanced != NULL));
    if (node_orchestrator_is(n, &muster_orchestrator_enhanced))
        muster_enhanced_recovery_adapt(n->orchestrator, &n->cfg, before, n->now);
    else if (node_orchestrator_is(n, &muster_orchestrator_recovery))
        muster_basic_recovery_adapt(n->orchestrator, &before->recovery, n->now);
    /* Let the next input take the sample: a deadline in the past would look like a stall. */
    const muster_time wanted = n->plan->sample_at(n->orchestrator);
    n->sample_at =
        muster_time_min(n->sample_at, muster_time_max(wanted, n->local_ledger.awaited_until));
}
