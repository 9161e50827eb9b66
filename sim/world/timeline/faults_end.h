/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks when the last fault ended. See also muster_world_calm_since. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_FAULTS_END_H
#define MUSTER_SIM_WORLD_TIMELINE_FAULTS_END_H

#include "sim/world.h"

void timeline_fault_is_over(struct muster_world *w); /* one of the `active_faults` */
/* End every fault that can end, and postpone timeline entries until a time, which may be
 * MUSTER_NEVER. A later call replaces that time. */
void timeline_keep_quiet(struct muster_world *w, muster_time until);
/* End a fault without `for` that has acted, as the next event. */
void timeline_end_soon(struct muster_world *w, uint32_t entry);
/* Whether a fault is in effect other than a pause, partition or hung disk without `for`. */
bool world_is_degraded(const struct muster_world *w);
muster_time world_faults_changed_at(const struct muster_world *w); /* one began or ended */
bool world_is_disturbed(const struct muster_world *w); /* a fault is in effect now */
/* Whether a fault affects a process now, or an entry that can hit a setup may fire by then. */
bool world_may_disturb_setup(const struct muster_world *w, uint32_t process, muster_time until);
/* As muster_world_calm_since, but an `exec` entry counts only when it first fires. */
muster_time world_undisturbed_since(const struct muster_world *w);
/* By how much faults delay each input or sync of a process now; MUSTER_NEVER for a hung disk. */
muster_dur world_slowdown(const struct muster_world *w, uint32_t process);

#endif
