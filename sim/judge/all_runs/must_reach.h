/* SPDX-License-Identifier: Apache-2.0 */
/* The key `must_reach`: what one run at least must reach for a scenario to pass. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_MUST_REACH_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_MUST_REACH_H

#include "sim/world.h"

/* Whether an entry with these deeds (MUSTER_ENTRY_*) has fired and had an effect. */
bool muster_entry_took_effect(const struct muster_scenario *s, uint32_t entry, uint8_t deeds);
/* Whether an entry of the timeline is optional by its own key, not only through `lenient`. */
bool muster_entry_says_optional(const struct muster_scenario *s, const struct muster_entry *e);

/* The index of a property among those that the scenario checks; property_count if it is none. */
uint32_t muster_scenario_property_index(const struct muster_scenario *s, const char *name);

/* The first thing under `must_reach` that the finished run in an arena missed. 0: nothing;
 * otherwise a code for muster_unreached_describe. */
uint32_t muster_unreached(const struct muster_arena *a, const struct muster_scenario *s,
                          const struct muster_verdict *v);
/* The same for the deeds of the entries and the exercised properties of any number of runs. */
uint32_t muster_unreached_among(const struct muster_scenario *s, const uint8_t *deeds,
                                const uint64_t *exercised);
void muster_unreached_describe(const struct muster_scenario *s, uint32_t code, char *text,
                               size_t size);

#endif
