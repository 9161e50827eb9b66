/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the rules that the user has written into a scenario's musterd configs, with their lines.
 * Defaults are left out, except for the transitions between the user's own phases. */
#ifndef MUSTER_SIM_MUSTERD_COVERAGE_CONFIG_RULES_H
#define MUSTER_SIM_MUSTERD_COVERAGE_CONFIG_RULES_H

#include "config/yaml/memory.h"
#include "core/config.h"
#include "sim/scenario.h"

/* After each kind: its `owner` and `item`. Steps and phase rules are counted over the whole config.
 */
enum muster_rule_kind {
    MUSTER_RULE_POLICY,         /* policy */
    MUSTER_RULE_SEVERITY,       /* policy; its threshold holds a chain back */
    MUSTER_RULE_STEP,           /* policy, step */
    MUSTER_RULE_STEP_PART,      /* policy, step; with `part` */
    MUSTER_RULE_STEP_FALSE,     /* policy, step */
    MUSTER_RULE_ESCALATION,     /* failures override a step's condition */
    MUSTER_RULE_PHASE,          /* phase */
    MUSTER_RULE_TRANSITION,     /* phase, next phase */
    MUSTER_RULE_CLASS,          /* phase, level of severity */
    MUSTER_RULE_PHASE_RULE,     /* phase, rule */
    MUSTER_RULE_PHASE_PART,     /* phase, rule; with `part` */
    MUSTER_RULE_FORBIDDEN,      /* phase, action */
    MUSTER_RULE_RESTRICTED,     /* phase, action */
    MUSTER_RULE_DEFAULT,        /* global.default_action */
    MUSTER_RULE_MAY_ACT,        /* global.min_confidence_for_action */
    MUSTER_RULE_MAY_ESCALATE,   /* global.min_confidence_for_escalation */
    MUSTER_RULE_THRESHOLD,      /* enum muster_cause, action */
    MUSTER_RULE_COOLDOWN,       /* 0, action */
};

struct muster_rule_id {
    enum muster_rule_kind kind;
    uint32_t owner, item;
    uint32_t part; /* of the condition: see condition_split */
};

struct muster_config_rule {
    struct muster_rule_id id;
    uint32_t config; /* index among the scenario's */
    uint32_t parent; /* index of the rule without which it cannot take effect, or MUSTER_ANY */
    struct muster_mark mark;
    const char *name; /* such as "thermal_fault step 2 (activate_cooling)"; unique in its line */
    bool is_operand;  /* of `and` or `or` */
};

struct muster_config_rules {
    const struct muster_scenario *scenario;
    struct muster_config_rule *at;
    uint32_t count;
};

/* There are none unless the scenario runs musterd. The result needs s, and lives in *m. */
struct muster_config_rules muster_config_rules_of(const struct muster_scenario *s,
                                                  struct muster_memory *m);

/* What it means that a rule is not covered, such as "never ran". */
const char *muster_rule_absence(enum muster_rule_kind kind);

#endif
