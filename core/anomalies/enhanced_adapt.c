/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the enhanced orchestrator when its config has been replaced: see
 * enhanced_adapt.h. */
#include "core/anomalies/enhanced_adapt.h"

#include "core/anomalies/apply_orders.h"
#include "core/anomalies/chain.h"
#include "core/recovery/recovery_adapt.h"

#include <assert.h>
#include <string.h>

/* The loader zeroes a config before it fills it, so equal values are equal bytes. */
static bool has_same_bytes(const void *a, const void *b, size_t size)
{
    return memcmp(a, b, size) == 0;
}

/* i and k: indices of policies in a and b, or MUSTER_POLICIES_MAX for none. */
static bool is_same_policy(const struct muster_enhanced_config *a, uint32_t i,
                           const struct muster_enhanced_config *b, uint32_t k)
{
    if (i == MUSTER_POLICIES_MAX || k == MUSTER_POLICIES_MAX)
        return i == k;
    const struct muster_chain_policy *p = &a->policy[i], *q = &b->policy[k];
    return p->severity_threshold_ppm == q->severity_threshold_ppm && p->count == q->count &&
           has_same_bytes(&a->step[p->first], &b->step[q->first], p->count * sizeof a->step[0]);
}

static void end_chain(const struct muster_enhanced_recovery *e, struct muster_anomaly *x)
{
    x->chain = MUSTER_CHAIN_RESTS;
    x->step = x->beyond = 0;
    x->blocked = x->intent = 0;
    x->comes_again = false;
    x->answer[0].action = x->answer[1].action = MUSTER_NAME_NONE;
    x->answered = e->changes - 1; /* any other number has the next report answered anew */
}

static void adapt_anomaly(const struct muster_enhanced_recovery *e, struct muster_anomaly *x,
                          const struct muster_enhanced_config *before)
{
    const uint32_t old_policy = x->policy;
    x->policy = chain_find_policy(e->cfg, muster_text_bytes(x->name));
    x->type = muster_anomaly_type_find(&e->cfg->types, muster_text_bytes(x->name));
    if (!is_same_policy(before, old_policy, e->cfg, x->policy) ||
        !has_same_bytes(&before->phases, &e->cfg->phases, sizeof before->phases))
        end_chain(e, x);
}

void muster_enhanced_recovery_adapt(struct muster_enhanced_recovery *e,
                                    const struct muster_config *cfg,
                                    const struct muster_config *before, muster_time now)
{
    assert(e->cfg == cfg->enhanced);
    assert(before->enhanced->phases.phase_count == e->cfg->phases.phase_count);
    muster_basic_recovery_adapt(&e->base, &before->recovery, now);
    e->vote_ttl = cfg->vote_ttl;
    e->base.intents.options.takes_turns = e->cfg->forward_anomalies;
    orders_adapt(e, before->enhanced->dry_run);
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++)
        if (chain_is_taken(&e->anomaly[i]))
            adapt_anomaly(e, &e->anomaly[i], before->enhanced);
}
