/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of the enhanced orchestrator (enhanced_state.h): policies, phases and limits. */
#ifndef MUSTER_CORE_ANOMALIES_ENHANCED_CONFIG_H
#define MUSTER_CORE_ANOMALIES_ENHANCED_CONFIG_H

#include "core/anomalies/condition.h"
#include "core/anomalies/phase.h"
#include "core/recovery/intents.h"

#define MUSTER_POLICIES_MAX     24
#define MUSTER_POLICY_STEPS_MAX 64 /* of all policies together */
#define MUSTER_ANOMALY_LIFETIME (300 * MUSTER_SECOND) /* the default of active_for */

struct muster_policy_step {
    uint32_t action;
    muster_dur timeout; /* 0: the action's own */
    struct muster_condition condition;
    char params[MUSTER_PARAMS_MAX + 1]; /* JSON, handed to the action; may be empty */
};

struct muster_chain_policy {
    char type[MUSTER_NAME_MAX + 1];  /* of anomaly */
    uint32_t severity_threshold_ppm; /* at least */
    uint32_t first, count;           /* its steps */
};

/* The zone of a member, for the blast radius. */
struct muster_zoned {
    char member[MUSTER_NODE_NAME_MAX + 1];
    uint8_t zone; /* below MUSTER_MEMBERS_MAX */
};

/* Plain data, filled by config/node/. It outlives the node, which does not copy it. */
struct muster_enhanced_config {
    struct muster_chain_policy policy[MUSTER_POLICIES_MAX];
    uint32_t policy_count;
    struct muster_policy_step step[MUSTER_POLICY_STEPS_MAX];
    uint32_t step_count;
    struct muster_anomaly_types types; /* named by conditions and policies */
    struct muster_phase_config phases;
    bool phases_decide;                     /* phases are configured: their handler comes first */
    uint32_t restricted[MUSTER_PHASES_MAX]; /* by phase, bit i: action i is not allowed */
    bool dry_run;
    bool auto_escalate;                    /* true */
    uint32_t escalation_failure_threshold; /* 2; 0 is 1 */
    muster_dur active_for;                 /* 300 s; not 0 */
    struct muster_intents_options intents;
    struct muster_zoned zoned[MUSTER_MEMBERS_MAX]; /* by zone; all other members are in zone 0 */
    uint32_t zoned_count;
    bool forward_anomalies; /* the leader also answers those of other members */
};

/* The defaults of docs/reference/config-keys.md: no policies, phases that do not decide, breaker
 * and backoff on, no blast radius. */
void muster_enhanced_config_defaults(struct muster_enhanced_config *c,
                                     const struct muster_recovery_config *recovery);

#endif
