/* SPDX-License-Identifier: Apache-2.0 */
/* Finds cuts that stop nothing. Such a cut leads to the runs of a later cut, or to those without
 * it, so a search skips it. Private to sim/explore. */
#ifndef MUSTER_SIM_EXPLORE_IDLE_CUTS_H
#define MUSTER_SIM_EXPLORE_IDLE_CUTS_H

#include "sim/world/timeline/steering.h"

/* Whether a cut acts only through what it stops: no entry of the timeline waits for its records. */
bool idle_cuts_are_silent(const struct muster_world *w);

/* Whether a ready event may go differently if this member is cut off. cuts: 1 if the cut in
 * question has begun, else 0. */
bool idle_cuts_may_hit(const struct muster_world *w, const struct ready_events *ready, uint32_t p,
                       uint32_t cuts);

/* Whether the next event is the end of the cut of this member. */
bool idle_cuts_ends_now(const struct muster_world *w, const struct ready_events *ready, uint32_t p);

#endif
