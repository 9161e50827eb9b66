/* SPDX-License-Identifier: Apache-2.0 */
/* Which properties a run, or a set of runs, has exercised. A set has a bit for each property of the
 * scenario, like `judged` in struct muster_verdict. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_EXERCISED_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_EXERCISED_H

#include "sim/world.h"

#define MUSTER_EXERCISED_WORDS (MUSTER_JUDGED_MAX / 64)

static inline bool muster_exercised_has(const uint64_t *set, uint32_t property)
{
    return set[property / 64] >> property % 64 & 1;
}

/* Why the system under test turns a property off in this scenario, as a clause; else null. */
const char *muster_property_why_off(const struct muster_scenario *s,
                                    const struct muster_property *p);
/* Whether the scenario's own script declares a property, by its index, so that some run must
 * exercise it. Not so if the scenario is lenient or a finding, or expects a failure. */
bool muster_property_is_stated(const struct muster_scenario *s, uint32_t property);
/* Why a finished run has not exercised a property, by its index; null if that is not known. */
const char *muster_unexercised_reason(const struct muster_world *w, uint32_t property);

/* Add the properties that a world has exercised so far. */
void muster_exercised_add(uint64_t *set, const struct muster_world *w);

/* Whether the set has a property that the scenario names or, if it names none, any property. */
bool muster_exercised_any(const uint64_t *set, const struct muster_scenario *s);

#endif
