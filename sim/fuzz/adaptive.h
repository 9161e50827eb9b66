/* SPDX-License-Identifier: Apache-2.0 */
/* Inputs that are scaled to a system's baseline and aimed at its events. Every function needs a
 * frame with a baseline. Parameters are named as in plan_inside.h. */
#ifndef MUSTER_SIM_FUZZ_ADAPTIVE_H
#define MUSTER_SIM_FUZZ_ADAPTIVE_H

#include "sim/fuzz/baseline.h"
#include "sim/fuzz/plan/plan.h"

/* ---- adaptive.c ---- */

#define FIRINGS_MAX 64 /* of an entry with `whenever`: a crash loop is slow to simulate */

/* The time from an event to a fault: up to a round trip. */
muster_dur draw_lag(const struct muster_plan_frame *f, struct muster_random *r);
/* Make input number `seed` repeat the run of *from. */
void plan_inherit(struct muster_plan *p, const struct muster_plan *from, uint64_t seed);
/* Add faults of a few kinds at events like those of the baseline. */
void plan_add_aimed(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t count,
                    struct muster_random *r);

/* ---- scaled_faults.c ---- */

/* The nodes whose names differ from that of `node` only in a final number, and itself. */
struct muster_member_set plan_kind_of(const struct muster_plan_frame *f, uint32_t node);
/* What those names have in common, or the name of the only one. MUSTER_PEER_STORE is "store". */
struct plan_scalar plan_name_kind(const struct muster_plan_frame *f, uint32_t node);
/* The allowed faults that act on something the baseline used; all allowed ones if none does. */
muster_fault_set plan_relevant(const struct muster_plan *p, const struct muster_plan_frame *f);
muster_dur plan_round_trip(const struct muster_plan_frame *f);
/* One of the system's timeouts, more often a long one. */
muster_dur draw_timeout(const struct muster_plan_frame *f, struct muster_random *r);
/* A duration in that range, or the nearest that the scenario's `length` allows. */
muster_dur draw_bounded(const struct muster_plan_frame *f, muster_dur low, muster_dur high,
                        struct muster_random *r);
/* The following fill e->keys for e->fault, and return false if they cannot.
 * A partition of `side` from `others`, and from Redis if that is used. */
bool entry_cut(struct muster_plan_entry *e, const struct muster_plan_frame *f,
               struct muster_member_set side, struct muster_member_set others, bool inbound);
/* The same for whichever node leads at the time, and all others. It needs plan_has_roles. */
bool entry_cut_leader(struct muster_plan_entry *e, const struct muster_plan_frame *f, bool inbound);
/* Random conditions on the links between two ends. */
bool entry_degrade(struct muster_plan_entry *e, const struct muster_plan_frame *f, const char *a,
                   const char *b, struct muster_random *r);
/* A bandwidth near the usual traffic of a node: heartbeats pass, but a bulk transfer starves. */
bool entry_throttle(struct muster_plan_entry *e, const struct muster_plan_frame *f, uint32_t node,
                    const char *a, const char *b, struct muster_random *r);
/* Any fault of a node. peer: the other end for a network fault, or MUSTER_NOBODY. */
bool entry_hit(struct muster_plan_entry *e, const struct muster_plan *p,
               const struct muster_plan_frame *f, uint32_t node, uint32_t peer,
               struct muster_random *r);
/* The nodes from which one may be cut off: the others that faults may hit, else all others. */
struct muster_member_set plan_others(const struct muster_plan_frame *f, uint32_t node);

static inline struct muster_member_set plan_only(uint32_t node)
{
    struct muster_member_set set = {{0}};
    muster_member_set_add(&set, node);
    return set;
}

#endif
