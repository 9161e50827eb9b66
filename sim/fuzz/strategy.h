/* SPDX-License-Identifier: Apache-2.0 */
/* The table of strategies: the ways in which the fuzzer generates an input. Each is a file in
 * strategies/. */
#ifndef MUSTER_SIM_FUZZ_STRATEGY_H
#define MUSTER_SIM_FUZZ_STRATEGY_H

#include "sim/fuzz/guide.h"

/* The columns of shares: what a frame runs, and how many inputs it has had. */
enum muster_stage {
    MUSTER_STAGE_PROGRAM_FIRST, /* real programs, whose campaign may end within its first round */
    MUSTER_STAGE_PROGRAM_EARLY,
    MUSTER_STAGE_PROGRAM_LATE,
    MUSTER_STAGE_MODEL_EARLY, /* other frames with a baseline */
    MUSTER_STAGE_MODEL_LATE,
    MUSTER_STAGE_BLIND_EARLY, /* without a baseline; an unguided frame stays here */
    MUSTER_STAGE_BLIND_LATE,
    MUSTER_STAGES,
};

/* A share is relative to the others in its column whose precondition holds. Earlier rows get their
 * first turn sooner. tests/bench/ablation measures what a row adds. */
/*    name           precondition      generator             program     model    blind */
#define MUSTER_STRATEGIES(X)                                                                       \
    X("follow_up",   plan_always,      strategy_follow_up,   0, 11, 10,   0,  0,  0, 0)            \
    X("sweep",       plan_always,      strategy_sweep,       7,  5,  2,  75,  2,  0, 0)            \
    X("maintenance", plan_can_roll,    strategy_maintenance, 2,  2,  2,   0,  0,  0, 0)            \
    X("tour",        plan_always,      strategy_tour,        5,  8,  1,   0,  0,  0, 0)            \
    X("crash_sweep", plan_has_files,   strategy_crash_sweep, 3,  7,  6,   0,  0,  0, 0)            \
    X("transitions", plan_always,      strategy_transitions, 4,  8,  8,   0,  0,  0, 0)            \
    X("succession",  plan_can_depose,  strategy_succession,  6, 18, 15,   0,  0,  0, 0)            \
    X("delays",      plan_has_routine, strategy_delays,      2,  3,  3,   0,  0,  0, 0)            \
    X("holds",       plan_can_hold,    strategy_holds,       1,  4,  4,   0,  0,  0, 0)            \
    X("conditions",  plan_always,      strategy_conditions,  0,  0,  2,  22, 88,  0, 0)            \
    X("blind",       plan_always,      strategy_blind,       0,  0,  2,   3,  5,  1, 1)            \
    X("mutation",    plan_always,      strategy_mutation,    0,  0,  0,   0,  5,  0, 1)

#define MUSTER_FUZZ_CORPUS_MAX 4096 /* plans kept in memory */

struct muster_fuzz_kept {
    struct muster_plan *plan;
    uint32_t frame;
};

/* All that an input may depend on. */
struct muster_strategy_turn {
    struct muster_plan *plan; /* the result */
    const struct muster_plan_frame *frame;
    struct muster_guide *guide; /* for real programs; else null */
    uint64_t seed;              /* the number of the input in its campaign */
    uint64_t number;            /* how many inputs the frame has had in this shard */
    uint64_t offset;            /* the turn at which its first stage begins */
    uint32_t shard, shards;
    const struct muster_fuzz_kept *kept; /* the corpus: a ring of MUSTER_FUZZ_CORPUS_MAX */
    uint64_t kept_count;                 /* in total */
    uint32_t frame_index;                /* as in `kept` */
    /* Set for the generator: */
    uint64_t step; /* counts its turns, in all shards together; for a search in a fixed order */
};

/* A generator fills t->plan, starting with plan_begin or plan_inherit. If it returns false, another
 * strategy takes the turn. The plan is repaired afterwards. */
#define X(name, precondition, generator, ...)                                                      \
    bool precondition(const struct muster_strategy_turn *t);                                       \
    bool generator(const struct muster_strategy_turn *t);
MUSTER_STRATEGIES(X)
#undef X

#endif
