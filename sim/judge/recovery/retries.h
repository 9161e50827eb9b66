/* SPDX-License-Identifier: Apache-2.0 */
/* When to try a final check or a final read again. Implemented in final_checks.c. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_RETRIES_H
#define MUSTER_SIM_JUDGE_RECOVERY_RETRIES_H

#include "sim/world.h"

/* The pause before the next attempt at something that has failed for `spent`, and may take
 * `within`. MUSTER_NEVER: give up, which a run with MUSTER_SHORT_WAITS does sooner. */
muster_dur retry_pause(struct muster_world *w, muster_dur spent, muster_dur within);

#endif
