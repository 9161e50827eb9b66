/* SPDX-License-Identifier: Apache-2.0 */
/* Works out, without a run, what should make a rule take effect, or why nothing does. It asks the
 * core's own decision functions about every combination of boundary values. Only a run can confirm
 * a result, because timing, cooldowns and earlier steps are not modeled. */
#ifndef MUSTER_SIM_MUSTERD_COVERAGE_RULE_SITUATIONS_H
#define MUSTER_SIM_MUSTERD_COVERAGE_RULE_SITUATIONS_H

#include "core/anomalies/phase.h"
#include "sim/musterd/coverage/config_rules.h"

struct muster_rule_situation {
    uint32_t path[MUSTER_PHASES_MAX + 1]; /* the phases to enter, in order */
    uint32_t path_length;
    const char *type;                    /* of the anomaly to report; null: the rule needs none */
    struct muster_condition_facts facts; /* of that; `active` has only the other types */
};

/* Why a rule cannot take effect, and how to change the config. */
struct muster_dead_rule {
    const char *reason, *remedy;
};

/* Find a situation for a rule. Simple ones come first, and `skip` passes over so many. Returns
 * false if there is no further one. Then *ret_why says why the rule has none at all, or is null.
 * It is a constant. */
bool muster_rule_situation(const struct muster_config *c, struct muster_rule_id rule, uint32_t skip,
                           struct muster_rule_situation *ret,
                           const struct muster_dead_rule **ret_why);

#endif
