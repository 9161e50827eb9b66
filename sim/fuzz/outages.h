/* SPDX-License-Identifier: Apache-2.0 */
/* Faults that take one node out of service, wholly or in part, and partitions that are not
 * transitive. The frame needs a baseline. Parameters are named as in plan_inside.h. */
#ifndef MUSTER_SIM_FUZZ_OUTAGES_H
#define MUSTER_SIM_FUZZ_OUTAGES_H

#include "sim/fuzz/guide.h"

/* A victim is a node or, if plan_has_roles, whichever node leads at the time. */
#define PLAN_LEADER MUSTER_MEMBERS_MAX

struct plan_period {
    muster_time from;
    muster_dur length;
};

/* Whether the node runs no program of its own. */
bool plan_is_idle(const struct muster_plan_frame *f, uint32_t node);
/* The nodes that have the address of this one, and itself. No partition separates them. */
struct muster_member_set plan_same_address(const struct muster_plan_frame *f, uint32_t node);
bool plan_has_roles(const struct muster_plan_frame *f);
const char *plan_victim_name(const struct muster_plan_frame *f, uint32_t victim);
/* The nodes of the victim's kind that faults may hit. */
struct muster_member_set plan_replicas(const struct muster_plan_frame *f, uint32_t victim);
/* One of some nodes; there must be one. */
uint32_t draw_among(struct muster_member_set nodes, struct muster_random *r);

/* The kinds of outage that the plan allows, and that the victim would notice. */
muster_fault_set plan_outages(const struct muster_plan *p, const struct muster_plan_frame *f,
                              uint32_t victim);
/* Append an entry without keys, which the caller sets and counts. Null if the plan is full or does
 * not allow the fault. The scenario's `length` overrides that of the period. */
struct muster_plan_entry *plan_next_entry(struct muster_plan *p, const struct muster_plan_frame *f,
                                          uint32_t fault, struct plan_period period,
                                          struct muster_random *r);
/* Append an outage. `disk_slow` hangs the disk, and `link` leaves little more bandwidth than the
 * baseline needs. Null if it does not fit, or is not among plan_outages. */
struct muster_plan_entry *plan_add_outage(struct muster_plan *p, const struct muster_plan_frame *f,
                                          uint32_t fault, uint32_t victim,
                                          struct plan_period period, struct muster_random *r);

/* Split at least three nodes into halves that both reach the one in the middle. */
void plan_add_bridge(struct muster_plan *p, const struct muster_plan_frame *f,
                     struct muster_member_set nodes, struct plan_period period,
                     struct muster_random *r);
/* Let each of at least four nodes reach a majority, and no two the same one. */
void plan_add_ring(struct muster_plan *p, const struct muster_plan_frame *f,
                   struct muster_member_set nodes, struct plan_period period,
                   struct muster_random *r);

/* absence.c: keep each leader away until the next is elected, so that every election needs a bare
 * majority with a node that has just returned. False, and no entry, without a leader that
 * `tolerates` can spare. */
bool plan_add_moving_outage(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r);
/* absence.c: in even turns, keep one node away from one change of voters to the next, and take the
 * leader away as it returns. In odd turns, crash the leader as soon as it reports a change. False
 * unless `tolerates` follows the voters that the nodes report, and such outages fit. */
bool plan_add_outages_at_changes(struct muster_plan *p, const struct muster_plan_frame *f,
                                 uint64_t turn, struct muster_random *r);
/* absence.c: let an outage of this victim, or null, last until the others make progress, if
 * `tolerates` demands that. */
void plan_hold_outage(const struct muster_plan_frame *f, struct muster_plan_entry *e,
                      uint32_t victim);
bool plan_can_hold_outage(const struct muster_plan_frame *f, uint32_t victim);
/* absence.c: let a deployment's pause, or null, last until the daemons could have repaired it. */
void plan_hold_hang(const struct muster_plan_frame *f, struct muster_plan_entry *e);
/* absence.c: in some plans of a scenario with `tolerates`, add faults with `until_progress`. */
void plan_add_absence(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r);

#endif
