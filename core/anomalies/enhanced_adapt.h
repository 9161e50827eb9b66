/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the enhanced orchestrator when its config has been replaced
 * (core/node/reconfigure.h). */
#ifndef MUSTER_CORE_ANOMALIES_ENHANCED_ADAPT_H
#define MUSTER_CORE_ANOMALIES_ENHANCED_ADAPT_H

#include "core/anomalies/enhanced_state.h"

/* e has the config cfg, in which every action and phase of `before` keeps its index. Does all that
 * muster_basic_recovery_adapt does. If the policy of an active anomaly or the rules of the phases
 * have changed, its chain ends, and its next report is answered anew. A running action goes on. */
void muster_enhanced_recovery_adapt(struct muster_enhanced_recovery *e,
                                    const struct muster_config *cfg,
                                    const struct muster_config *before, muster_time now);

#endif
