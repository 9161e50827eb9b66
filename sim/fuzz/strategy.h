/* SPDX-License-Identifier: Apache-2.0 */
/* The generators in strategies/, and what they get. patterns.c says when each has its turn. */
#ifndef MUSTER_SIM_FUZZ_STRATEGY_H
#define MUSTER_SIM_FUZZ_STRATEGY_H

#include "sim/fuzz/guide.h"
#include "sim/pattern_names.h"

#define MUSTER_FUZZ_CORPUS_MAX 4096 /* plans kept in memory */

/* Patterns that are switched off. Empty when zeroed. */
struct muster_skipped {
    bool pattern[MUSTER_PATTERNS_MAX];
    bool avoidance; /* see avoidance.h */
};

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
    uint64_t number;            /* of the frame's inputs in this shard; then, of its search alone */
    uint64_t offset;            /* the turn at which its first stage begins */
    uint32_t shard, shards;
    const struct muster_fuzz_kept *kept; /* the corpus: a ring of MUSTER_FUZZ_CORPUS_MAX */
    uint64_t kept_count;                 /* in total */
    uint32_t frame_index;                /* as in `kept` */
    /* Set for the generator: */
    uint64_t step; /* counts its turns, in all shards together; for a search in a fixed order */
};

typedef bool muster_precondition(const struct muster_strategy_turn *t);
/* Fills t->plan, starting with plan_begin or plan_inherit. If it returns false, another pattern
 * takes the turn. The plan is repaired afterwards. */
typedef bool muster_generator(const struct muster_strategy_turn *t);

muster_precondition plan_can_upgrade, plan_can_only_restart, plan_has_files, plan_can_depose,
    plan_can_move_outage, plan_has_routine, plan_can_hold, plan_has_commands;

/* One in each of these files: */
muster_generator strategy_follow_up, strategy_sweep, strategy_maintenance, strategy_delays,
    strategy_holds, strategy_conditions, strategy_blind, strategy_mutation;
/* crash_sweep.c */
muster_generator pattern_file_crashes;
/* succession.c */
muster_generator pattern_deposed_leaders, pattern_moving_outage, pattern_late_packets;
/* tour.c */
muster_generator pattern_fault_tour;
/* transitions.c */
muster_generator pattern_second_fault, pattern_commands, pattern_command_faults;

#endif
