/* SPDX-License-Identifier: Apache-2.0 */
/* What actions do to the health of their subjects: `harms` and `recovers_in` of a target. The harm
 * lies over the health that the scenario sets, so neither `heals` nor an entry ends it. It is not a
 * fault: a system that keeps harming its members has not recovered. */
#ifndef MUSTER_SIM_WORLD_MACHINES_ACTION_HARM_H
#define MUSTER_SIM_WORLD_MACHINES_ACTION_HARM_H

#include "sim/world/world_inside.h"

/* Call this for each record with an action. It also keeps the selector `subject` current. */
void action_harm_on_record(struct muster_world *w, const struct muster_record *r);
void action_harm_apply(struct muster_world *w, const struct event *e); /* EV_HARM */

/* An action has succeeded: apply `heals` and `sets`. subject: may be MUSTER_ANY. */
void action_take_effect(struct muster_world *w, uint32_t target, uint32_t subject);

/* ---- health_source.c ---- */

/* Derive a member's health again, and record it if it has changed. */
void health_refresh(struct muster_world *w, uint32_t member);
/* Whether the scenario has left a member less than healthy. Harm does not count. */
bool health_is_impaired(const struct muster_world *w, uint32_t member);

#endif
