/* SPDX-License-Identifier: Apache-2.0 */
/* Tells whether a fault can explain that a node has lost a lease without noticing. It can if it has
 * touched that holder, has delayed its successor, or has touched what either depends on: the nodes
 * that it calls, directly or through others, or a majority of the simulated Redis masters. So can
 * a fault that leaves another client of those nodes hanging. Where it is not known whom a fault
 * touches, or whom a node calls, the answer is yes. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_EXPLAINING_FAULTS_H
#define MUSTER_SIM_WORLD_TIMELINE_EXPLAINING_FAULTS_H

#include "sim/world.h"

/* The state is so many zeroed bytes, aligned for a time, which the caller keeps. */
size_t explaining_faults_size(const struct muster_world *w);
/* Call this for every record. */
void explaining_faults_see(void *state, const struct muster_world *w,
                           const struct muster_record *r);
/* Only faults that were in effect at `since` or later count. */
bool explaining_faults_exist(const void *state, const struct muster_world *w, uint32_t holder,
                             uint32_t successor, muster_time since);
/* The longest round trip of the scenario's own network; MUSTER_NEVER if that loses packets. */
muster_dur explaining_faults_round_trip(const struct muster_world *w);

#endif
