/* SPDX-License-Identifier: Apache-2.0 */
/* How the enhanced orchestrator takes the phase from the other members (node/phase_exchange.h).
 * Changes are noted and stored like an operator's orders. Implemented in apply_orders.c. */
#ifndef MUSTER_CORE_ANOMALIES_CLUSTER_PHASE_H
#define MUSTER_CORE_ANOMALIES_CLUSTER_PHASE_H

#include "core/anomalies/enhanced_state.h"

/* Join the own phase with the newest one that members have published. */
void muster_phase_heard(struct muster_enhanced_recovery *e, const struct muster_orders *newest,
                        struct muster_effects *out);
/* That version names a phase that this config lacks. Nobody knows what it forbids, so a dry run
 * begins, once for each version. */
void muster_phase_not_understood(struct muster_enhanced_recovery *e, uint64_t version,
                                 struct muster_effects *out);
/* An attempt of this action has ended at its target. A success of enter_safe_mode orders SAFE_MODE,
 * whatever the transitions say. So does an unknown result, but the present phase also applies. */
void muster_phase_follow_action(struct muster_enhanced_recovery *e, const char *action,
                                uint64_t result, struct muster_effects *out);
/* The own order, if one is pending, has reached the cluster. */
void muster_phase_confirm(struct muster_enhanced_recovery *e);
/* Clear `awaits_phase`: the cluster has answered, or has not in time. */
void muster_phase_end_wait(struct muster_enhanced_recovery *e, muster_time now);

#endif
