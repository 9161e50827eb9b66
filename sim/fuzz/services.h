/* SPDX-License-Identifier: Apache-2.0 */
/* Inputs for a real program that depends on a server: a client, a pool, a worker or the holder of a
 * lock. Its bugs hide behind timeouts of minutes, in the code that reconnects, and in the queue for
 * a connection. A short scenario with one request at a time reaches none of these, so the inputs
 * also change the run's length (sim/stretch.h) and its load.
 *
 * Cost is counted in the programs' waits and starts, which are the same on every machine.
 * Every function needs a frame with a guide. Parameters are named as in plan_inside.h. */
#ifndef MUSTER_SIM_FUZZ_SERVICES_H
#define MUSTER_SIM_FUZZ_SERVICES_H

#include "sim/fuzz/aimed_faults.h"

/* ---- first_start_inputs.c ---- */

/* Whether the system is prepared (first_start.h), and `fuzz.from` allows faults before that. */
muster_precondition plan_has_first_start;
muster_generator pattern_first_start;
/* The earliest time for a fault of the first start, or for any fault if there can be none such. */
muster_time aim_first_start_time(const struct aim *a);
/* Let all entries of the plan strike from then on. */
void aim_allow_first_start(const struct aim *a);

/* ---- large_writes.c ---- */

/* Whether the workload has writes, and the system has not failed at the smallest of the large. */
bool plan_can_write_large(const struct muster_plan_frame *f);
/* Add one to the load, if that holds and it fits. */
void plan_add_large_write(struct muster_plan *p, const struct muster_plan_frame *f, muster_time at,
                          struct muster_random *r);
/* The size of the plan's largest, in bytes; 0: it has none. */
uint32_t plan_largest_write(const struct muster_plan *p);

/* ---- service_cost.c ---- */

/* Works for any frame with a scenario. */
enum muster_input_cost plan_cost_kind(const struct muster_plan *p,
                                      const struct muster_plan_frame *f);
/* Count the work of a run. waits: all, as the supervisor counts them. */
void plan_charge_run(struct muster_guide *g, const struct muster_plan *p,
                     const struct muster_plan_frame *f, uint64_t waits,
                     const struct muster_operations *seen);
/* Whether another input of this kind keeps it within its share of the work. The first always does.
 * The caller counts each input in `made` of its account. */
bool plan_can_afford(const struct muster_guide *g, enum muster_input_cost kind);

/* ---- service_defaults.c ---- */

/* Few deployments meet these, and many correct programs do not survive them. */
#define PLAN_LATE_FAULTS (MUSTER_STORE_WIPES | FAULT(STORE_DUMP) | FAULT(CLOCK_STORE))

/* Those of them that this input must do without. */
muster_fault_set plan_withheld(const struct muster_strategy_turn *t);
/* Whether the workload runs commands or `write` on this node. */
bool plan_sends_load(const struct muster_plan_frame *f, uint32_t node);

/* ---- service_time.c ---- */

/* An outage of a minute, and the time that it adds to a run. That costs as much as a usual run. */
#define PLAN_MINUTE         (60 * MUSTER_SECOND)
#define PLAN_MINUTE_STRETCH (75 * MUSTER_SECOND)

bool plan_excludes_long_outages(const struct muster_plan_frame *f);
/* The longest stretch that the scenario allows; may be 0. Without a workload, the baseline must
 * also make it affordable. With one, only a run can show that it is not. */
muster_dur plan_stretch_limit(const struct muster_plan_frame *f);
/* The longest that would be affordable even under the full load; may be 0. */
muster_dur plan_cheap_stretch(const struct muster_plan_frame *f);
/* Whether so much more time can show anything that the scenario's own duration does not. */
bool plan_is_worth_stretching(const struct muster_plan_frame *f, muster_dur by);
/* When the load or the time for faults ends, whichever is first. */
muster_time plan_end_of_load(const struct muster_plan *p);
/* A time soon after start-up at which a stretch may begin; before plan_end_of_load. */
muster_time plan_stretch_start(const struct aim *a);
/* Insert time at such a place, and end the load soon after it. by: at most the baseline's
 * `stretch_max`. */
void plan_stretch(const struct aim *a, muster_time at, muster_dur by);
/* Whether the fuzzer has done so. Works for any frame with a scenario. */
bool plan_is_stretched(const struct muster_plan *p, const struct muster_plan_frame *f);
/* Follows the cost of a run that the fuzzer has stretched. */
struct muster_cost_watch {
    struct muster_stretch stretch;
    uint64_t waits_max;        /* 0: there is no limit */
    muster_dur usual_per_wait; /* in the baseline */
    muster_time sampled_at;    /* the end of the last sample; 0: none has begun */
    uint64_t sampled_waits;    /* until then */
    muster_dur sampled_per_wait;
};
struct muster_cost_watch plan_watch_cost(const struct muster_plan *p,
                                         const struct muster_plan_frame *f);
/* Call this at each record, with the run's waits so far. Returns 0 while the run may go on; else
 * the time in its stretch at which it has exceeded its limit, or is going to. */
muster_time plan_foresee_exhaustion(struct muster_cost_watch *x, uint64_t waits, muster_time now);
/* In some finished plans, end the load with the last fault, before it can repair the damage. */
void plan_end_load_early(const struct muster_strategy_turn *t, struct muster_random *r);

/* ---- service_patterns.c ---- */

muster_precondition plan_suits_long_outage, plan_suits_bursts, plan_suits_reconnections,
    plan_suits_missed_writes;
muster_generator pattern_long_outage, pattern_burst, pattern_reconnection, pattern_missed_writes;
bool plan_has_burst(const struct muster_plan *p);

#endif
