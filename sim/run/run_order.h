/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out one run: of a seed, a search's input, a try of the shrinker or a counterexample. */
#ifndef MUSTER_SIM_RUN_RUN_ORDER_H
#define MUSTER_SIM_RUN_RUN_ORDER_H

#include "sim/judge/question.h"
#include "sim/judge/recovery/flood_guard.h"
#include "sim/run/shared_start.h"

/* Why a command simulates a run. */
enum muster_purpose {
    MUSTER_FOR_SEED,     /* of a scenario as it is written */
    MUSTER_FOR_BASELINE, /* or for a trial of its checks */
    MUSTER_FOR_INPUT,    /* of a search */
    MUSTER_FOR_REPEAT,   /* of one of those: from scratch, at full length, or for determinism */
    MUSTER_FOR_CONTROL,  /* or for another question */
    MUSTER_FOR_SHRINKING,
    MUSTER_FOR_RATE,     /* how often a finding fails on other seeds */
    MUSTER_FOR_REPORT,   /* the last run of a finding, or a trace */
    MUSTER_PURPOSES,
};

/* How far a run has come. It only grows. */
enum muster_run_stage : uint8_t {
    MUSTER_STAGE_RUNNING,
    MUSTER_STAGE_OVERDUE,   /* it is past `duration`, and its system has not recovered */
    MUSTER_STAGE_SUSPECTED, /* it has failed, or will unless another run excuses it */
};

struct muster_shrink_outcome;

struct muster_run_order {
    const struct muster_scenario *scenario;
    uint64_t seed;
    struct muster_arena *arena;        /* is reset with `poison`, unless there is a `start` */
    struct muster_shared_start *start; /* a snapshot in that arena to go on from; may be null */
    uint8_t poison;
    muster_record_sink sink; /* may be null */
    void *cookie;
    muster_dur patience; /* real time after which the run is cut short; 0: never */
    muster_time until;   /* virtual time at which it is; 0: never */
    /* With `patience`: called with `cookie` after each virtual millisecond. True cuts the run
     * short. May be null. */
    bool (*is_enough)(void *cookie, muster_time now);
    struct muster_question *question; /* that the run answers; may be null */
    uint8_t shortcuts;                /* that it may take: enum muster_shortcut */
    struct muster_run_work baseline;  /* see flood_guard.h */
    bool (*is_known_spin)(uint64_t key); /* see struct spin_memory; may be null */
    /* What the scenario's programs do without faults; may be null. If it is zeroed, the run of the
     * first seed fills it. */
    struct census *usual;

    /* For sim/runner/run_judge.h. */
    enum muster_purpose purpose;
    bool is_kept;     /* cache the trace and the shrinker's outcome, for all later steps */
    struct muster_shrink_outcome *outcome; /* receives that, and it is cached; may be null */
    _Atomic uint8_t *stage; /* receives MUSTER_STAGE_SUSPECTED; may be null, or shared memory */
};

struct muster_run_end {
    struct muster_world *world; /* the caller finishes it; null: the arena is too small */
    bool is_cut_short;          /* so the checks at its end come too early */
};

const struct muster_arena *muster_world_arena(const struct muster_world *w);
/* The shortcuts on which the result of a run rests so far. */
uint8_t muster_world_shortcuts(const struct muster_world *w);

/* real_clock: in ns; may be null for an order without `patience`. */
struct muster_run_end muster_run_execute(const struct muster_run_order *order,
                                         muster_time (*real_clock)(void));

#endif
