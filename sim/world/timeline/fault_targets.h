/* SPDX-License-Identifier: Apache-2.0 */
/* Whom a fault hits, also where nodes share a machine. selectors.c has these functions. They fill
 * `found` as select_processes does, and return the count. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_FAULT_TARGETS_H
#define MUSTER_SIM_WORLD_TIMELINE_FAULT_TARGETS_H

#include "sim/shared_machines.h"
#include "sim/world.h"

/* A power failure hits all nodes of a machine, and a fault of its network, disk or clock the first
 * one. Any other hits those that the entry names. */
uint32_t select_targets(struct muster_world *w, const struct muster_entry *e,
                        uint32_t found[MUSTER_PROCESSES_MAX]);
/* The first node on the machine of each selected one. */
uint32_t select_machines(struct muster_world *w, const struct muster_selection *s,
                         uint32_t found[MUSTER_PROCESSES_MAX]);
/* The nodes that a partition cuts off: its side with the fewest, not counting sides without any. Of
 * equal sides, one without Redis wins, and then the first. */
uint32_t select_cut_off(struct muster_world *w, const struct muster_entry *e,
                        uint32_t found[MUSTER_PROCESSES_MAX]);

#endif
