/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a recovery policy (policy.h) in either orchestrator. */
#ifndef MUSTER_CORE_RECOVERY_POLICY_DECISION_H
#define MUSTER_CORE_RECOVERY_POLICY_DECISION_H

#include "core/recovery/intents.h"

/* Let a leader's policy decide, then carry the decision out or drop all of it. blocks: by member,
 * the rule that stopped its last request, which the caller keeps. */
void muster_policy_decide(struct muster_intents *intents, struct muster_turn *t,
                          const struct muster_sight *sight, struct muster_why_not *blocks);

#endif
