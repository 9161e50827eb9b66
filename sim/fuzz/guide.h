/* SPDX-License-Identifier: Apache-2.0 */
/* Runs of real programs are few, so the fuzzer learns from every one: which kinds
 * of operation there are, how rare each is, and how to reach it again.
 * Parameters are named as in plan_inside.h. */
#ifndef MUSTER_SIM_FUZZ_GUIDE_H
#define MUSTER_SIM_FUZZ_GUIDE_H

#include "sim/coverage/operation_kinds.h"
#include "sim/coverage/reached_lines.h"
#include "sim/fuzz/adaptive.h"
#include "sim/fuzz/plan/plan_inside.h"

#define MUSTER_GUIDE_ROUND   13  /* the first inputs, which have plain faults */
#define MUSTER_GUIDE_YOUNG   128 /* inputs */
#define MUSTER_GUIDE_TOURS   3   /* inputs that together have every kind of fault */
#define MUSTER_GUIDE_TARGETS 4096
#define MUSTER_GUIDE_LINES   16384 /* later ones are not targets */
#define MUSTER_GUIDE_PLANS   256 /* a target is forgotten if none of so many runs reaches it */

struct muster_guide_target {
    struct muster_operation op; /* as it occurred in … */
    uint64_t run;               /* … the run with this number */
    uint32_t runs;              /* that reached it, other than follow-ups of such a run */
    uint32_t tries;
};

/* A line of compiled code that the baseline does not reach. */
struct muster_guide_line {
    struct muster_reached_line first; /* as in … */
    uint64_t run;                     /* … the run with this number */
    uint32_t runs;                    /* that reached it, other than follow-ups */
    uint32_t tries;
    bool is_reached_by[MUSTER_GUIDE_PLANS]; /* by the number of the run, as a ring */
};

/* Kinds of inputs, by what their runs cost. */
enum muster_input_cost {
    MUSTER_COST_PLAIN,
    MUSTER_COST_BURST,
    MUSTER_COST_OUTAGE,
    MUSTER_COST_KINDS,
};

/* The account of one such kind: see service_cost.c. */
struct muster_cost_account {
    uint64_t made;       /* inputs, including those that have yet to run */
    uint64_t runs, work; /* of those that have run, and of stored ones */
};

/* For one frame. Open it, and let it learn from the baseline first. */
struct muster_guide {
    uint16_t kind_of[MUSTER_MEMBERS_MAX];
    struct muster_operations routine; /* what the baseline did after start-up */
    struct muster_features routine_keys;
    uint32_t first_syncs[MUSTER_MEMBERS_MAX]; /* by `kind_of`: those during start-up alone */
    uint64_t runs;
    muster_fault_set toured; /* the kinds of faults that the current pass of tours has had */
    muster_fault_set ever_toured;
    struct muster_cost_account cost[MUSTER_COST_KINDS];
    uint32_t crashes[MUSTER_OPERATIONS_PER_FAMILY]; /* at each site of `routine` */
    /* A file that few runs touch says more than a new order of operations on a usual one. */
    struct muster_guide_site {
        uint64_t runs, last_run;
    } site[MUSTER_GUIDE_TARGETS]; /* by hash */
    struct muster_line_set usual_lines; /* those of the baseline */
    uint64_t surveys;                   /* runs that count for `runs` of a line */
    uint16_t line_of[MUSTER_LINE_KEYS]; /* by key: 1 + the index in `line`; 0: none */
    uint32_t line_count, target_count;
    struct muster_guide_target target[MUSTER_GUIDE_TARGETS];
    struct muster_guide_line line[MUSTER_GUIDE_LINES];
    struct muster_plan plan[MUSTER_GUIDE_PLANS]; /* by the number of the run, as a ring */
};

/* ---- guide.c ---- */

void muster_guide_open(struct muster_guide *g, const struct muster_plan_frame *f);
/* Prepare to observe the run of a plan. */
void muster_guide_watch(const struct muster_guide *g, const struct muster_plan *p,
                        struct muster_operation_watch *watch, struct muster_operations *result);
/* Learn from a run, and add the resources that it used to *b. Returns how many kinds of operation
 * were new. Only a run that `passed` has targets. */
uint32_t muster_guide_learn(struct muster_guide *g, struct muster_baseline *b,
                            const struct muster_plan *p, const struct muster_operations *seen,
                            bool passed);
/* Then learn its lines, if they were watched. Returns whether any was new. */
bool muster_guide_learn_lines(struct muster_guide *g, const struct muster_reached_lines *seen,
                              bool passed);
/* The plan of the run with this number; null if it is forgotten. */
const struct muster_plan *muster_guide_plan(const struct muster_guide *g, uint64_t run);

/* ---- delays.c and crash_sweep.c, for other strategies ---- */

/* Delay the threads of one kind of node for as long as faults occur. */
void plan_add_delays(struct muster_plan *p, const struct muster_plan_frame *f,
                     const struct muster_guide *g, struct muster_random *r);
/* Crash one or all programs after any file operation of the baseline, and again while they recover.
 * `most` limits p->count. plan_loses_data must hold. */
void plan_add_power_loss(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t most,
                         struct muster_random *r);
bool plan_loses_data(const struct muster_plan_frame *f);

/* How many more entries the plan may get. */
static inline uint32_t plan_spare(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    return (uint32_t)muster_time_min(muster_time_since(f->bounds.high, p->count), plan_room(p));
}

/* When start-up is over and faults may begin; before `calm`. */
static inline muster_time plan_steady(const struct muster_plan *p, const struct muster_baseline *b)
{
    const muster_time settled = (b->settled / MUSTER_MICROSECOND + 1) * MUSTER_MICROSECOND;
    return settled < p->calm ? muster_time_max(p->first, settled) : p->first;
}

/* What the baseline still does at this time is routine. */
static inline muster_time plan_routine_from(const struct muster_plan *p,
                                            const struct muster_baseline *b)
{
    const muster_time steady = plan_steady(p, b);
    return steady + (p->calm - steady) / 8;
}

#endif
