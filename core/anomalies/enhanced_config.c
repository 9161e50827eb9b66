/* SPDX-License-Identifier: Apache-2.0 */
/* The defaults of the enhanced orchestrator's settings. */
#include "core/anomalies/enhanced_config.h"

#include <string.h>

void muster_enhanced_config_defaults(struct muster_enhanced_config *c,
                                     const struct muster_recovery_config *recovery)
{
    const char *at[MUSTER_ACTIONS_MAX];
    struct muster_names actions = {at, recovery->action_count};
    for (uint32_t i = 0; i < recovery->action_count; i++)
        at[i] = recovery->action[i].name;
    memset(c, 0, sizeof *c);
    muster_phase_config_defaults(&c->phases, &actions);
    c->auto_escalate = true;
    c->escalation_failure_threshold = 2;
    c->active_for = MUSTER_ANOMALY_LIFETIME;
    muster_intents_options_basic(&c->intents);
    muster_history_bounds_defaults(&c->intents.history);
    c->intents.timeout_ppm = 1500000;
    c->intents.verify_delay = 30 * MUSTER_SECOND;
    c->intents.verify_attempts = 3;
    c->intents.limited = true;
    muster_limits_defaults(&c->intents.limits);
    muster_blast_defaults(&c->intents.blast);
    c->intents.backs_off = c->intents.breaks = true;
}
