/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the properties of a run for their final results, each by itself. */
#ifndef MUSTER_SIM_JUDGE_END_OF_PROPERTIES_H
#define MUSTER_SIM_JUDGE_END_OF_PROPERTIES_H

#include "sim/world/failures.h"

/* For the judge: give ROW_PROPERTY and ROW_PROPERTY_LIMIT their outcomes, unless the run has
 * stopped. A property that has reached a limit hides no violation of a later one. */
void properties_end(struct muster_world *w);
/* The index of the first property with this name; `use_count` if there is none. */
uint32_t property_index(const struct muster_world *w, const char *name);
/* Whether the property with this index fails at the end of the run, by itself or by a rule that
 * speaks for it. If so, *ret is the failure. The verdict is not affected. */
bool property_fails_at_end(struct muster_world *w, uint32_t index, struct world_failure *ret);

/* Whether the history already violates a property, however the run goes on. Without fails_run, the
 * run is not affected. */
bool judge_history_so_far(struct muster_world *w, bool fails_run);
/* For the model checker: all events up to `until` have run. If the scenario ends there, make the
 * final checks of its safety properties. False if the run has failed. */
bool steering_finish(struct muster_world *w, muster_time until);

#endif
