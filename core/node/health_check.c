/* SPDX-License-Identifier: Apache-2.0 */
/* Health samples for `health_failover`: see health_check.h. */
#include "core/node/health_check.h"

#include "core/coordinator/health_failover.h"
#include "core/node/node_rest.h"

static enum muster_health_check check_sample(const struct muster_health *h)
{
    const uint64_t failed = muster_health_failed(h);
    if (h->system == MUSTER_SYSTEM_FAILED || h->member_unknown || failed == MUSTER_COUNT_UNKNOWN ||
        muster_health_classify(muster_health_score(h)) == MUSTER_HEALTH_FAILED)
        return MUSTER_HEALTH_CHECK_FAILED;
    return h->system == MUSTER_SYSTEM_DEGRADED || failed > 0 ? MUSTER_HEALTH_CHECK_DEGRADED
                                                             : MUSTER_HEALTH_CHECK_PASSED;
}

static enum muster_health_check check_program(struct muster_node *n)
{
    const struct muster_leader_program *p = &n->duty.program;
    const enum muster_health_check check = check_sample(&n->health);
    if (p->state != MUSTER_PROGRAM_RUNNING)
        return MUSTER_HEALTH_CHECK_SKIPPED;
    if (check != MUSTER_HEALTH_CHECK_FAILED)
        n->passed_run = p->runs;
    const bool is_starting = n->passed_run != p->runs &&
                             muster_time_since(n->now, p->started_at) < n->cfg.health_start_period;
    return is_starting ? MUSTER_HEALTH_CHECK_SKIPPED : check;
}

void node_check_health(struct muster_node *n)
{
    if (!muster_config_fails_over(&n->cfg))
        return;
    n->self.check = n->cfg.health_failover == MUSTER_FAILOVER_PROGRAM ? check_program(n)
                                                                      : check_sample(&n->health);
    n->sample_at =
        muster_time_min(n->sample_at, muster_time_add(n->now, MUSTER_FAILOVER_SAMPLE_EVERY));
    (void)touch(n);
}

/* Parse the health text only if it has changed since the last sample; mostly it has not. */
void node_read_health(struct muster_node *n, struct muster_bytes text)
{
    if (text.size > 0 && text.size == n->sampled_size &&
        memcmp(n->sampled, text.at, text.size) == 0)
        return;
    muster_health_unknown(&n->health);
    if (text.size > 0)
        muster_health_parse(&n->health, text);
    n->sampled_size = text.size <= sizeof n->sampled ? text.size : 0;
    if (n->sampled_size > 0)
        memcpy(n->sampled, text.at, text.size);
}
