/* SPDX-License-Identifier: Apache-2.0 */
/* The properties that check the history at the end of a run. */
#ifndef MUSTER_SIM_HISTORY_HISTORY_PROPERTIES_H
#define MUSTER_SIM_HISTORY_HISTORY_PROPERTIES_H

#include "sim/history/operations.h"
#include "sim/process.h"

/* By enum muster_history_rule. */
extern const struct muster_property muster_history_properties[MUSTER_HISTORY_RULES];
extern const struct muster_property muster_clients_progress;

/* If the property being judged is one of the first, return whether it has a violation that no later
 * operation can undo. Only that result affects the run, and only with fails_run. */
bool muster_history_check_so_far(struct muster_world *w, bool fails_run);

#endif
