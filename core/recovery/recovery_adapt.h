/* SPDX-License-Identifier: Apache-2.0 */
/* The state of recovery when its config has been replaced (core/node/reconfigure.h). */
#ifndef MUSTER_CORE_RECOVERY_RECOVERY_ADAPT_H
#define MUSTER_CORE_RECOVERY_RECOVERY_ADAPT_H

#include "core/recovery/basic_state.h"

/* r has the new config, in which every action of `before` keeps its index and its scope. A cooldown
 * gets its new length, counted from the same end. An intent under way gets the new number of
 * retries, and keeps its timeout. The next cycle is due at once. */
void muster_basic_recovery_adapt(struct muster_basic_recovery *r,
                                 const struct muster_recovery_config *before, muster_time now);

#endif
