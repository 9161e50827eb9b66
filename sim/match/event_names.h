/* SPDX-License-Identifier: Apache-2.0 */
/* The events of a scenario: the built-in ones, and those that its process declares. */
#ifndef MUSTER_SIM_MATCH_EVENT_NAMES_H
#define MUSTER_SIM_MATCH_EVENT_NAMES_H

#include "sim/scenario.h"

/* The kind of record with this name; 0: none. The process's own names take precedence. */
uint16_t scenario_event_kind(const struct muster_scenario *s, const char *name);
/* The reverse; null if there is no such kind. It lives as long as the scenario. */
const char *scenario_event_name(const struct muster_scenario *s, uint16_t kind);
/* False if no run of the scenario can have such a record before `duration`. */
bool scenario_event_can_occur(const struct muster_scenario *s, uint16_t kind);
/* Likewise, but including the final checks, which properties also see. */
bool scenario_event_reaches_properties(const struct muster_scenario *s, uint16_t kind);

#endif
