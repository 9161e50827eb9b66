/* SPDX-License-Identifier: Apache-2.0 */
/* The table of patterns. Every input that the fuzzer generates comes from one of its rows. */
#ifndef MUSTER_SIM_FUZZ_PATTERNS_H
#define MUSTER_SIM_FUZZ_PATTERNS_H

#include "sim/fuzz/matrix/columns.h"

/* The columns of shares: what a frame runs, and how many inputs its search has had. */
enum muster_stage {
    MUSTER_STAGE_NEARBY,        /* the first round of the search around a finding */
    MUSTER_STAGE_PROGRAM_FIRST, /* real programs, whose campaign may end within its first round */
    MUSTER_STAGE_PROGRAM_EARLY,
    MUSTER_STAGE_PROGRAM_LATE,
    MUSTER_STAGE_MODEL_EARLY, /* other frames with a baseline */
    MUSTER_STAGE_MODEL_LATE,
    MUSTER_STAGE_BLIND_EARLY, /* without a baseline; an unguided frame stays here */
    MUSTER_STAGE_BLIND_LATE,
    MUSTER_STAGES,
};

struct muster_pattern {
    const char *name;
    const char *strategy; /* its group: one of muster_strategy_names */
    const char *summary;  /* for the manual */
    /* Relative to the others in the stage whose precondition holds. Earlier rows get their first
     * turn sooner. bench/ablation measures what a row adds. */
    uint8_t share[MUSTER_STAGES];
    muster_precondition *applies; /* null: always */
    muster_generator *generate;   /* null: it has no share */
    enum muster_input_cost cost;
    bool is_exact; /* its inputs get no further faults or commands; those of a column never do */
    struct muster_column column;
};

/* The share of a fault matrix beside those of the stage, while it has cells that are due. */
#define MUSTER_MATRIX_SHARE 45

/* The first rows generate nothing. */
enum {
    MUSTER_PATTERN_CORPUS,   /* the input was read from a file */
    MUSTER_PATTERN_BASELINE, /* the scenario without added faults */
    MUSTER_PATTERN_FIRST,
};

extern const struct muster_pattern muster_patterns[];
extern const uint32_t muster_pattern_count;
/* In the order of the reports. Begins with those of the first two rows, and ends with null. */
extern const char *const muster_strategy_names[];

/* Add the patterns with this name or strategy; "matrix" stands for all columns, and "avoidance" for
 * that. Returns false for any other name, and for those first rows. */
bool muster_patterns_skip(struct muster_skipped *skipped, const char *name);
/* Those, and the patterns that the lists in the frame's `fuzz` section exclude. */
struct muster_skipped muster_patterns_left_out(const struct muster_plan_frame *f,
                                               struct muster_skipped skipped);
/* Whether its `often` names this one. */
bool muster_pattern_is_wanted(const struct muster_plan_frame *f, uint32_t pattern);
/* Whether any pattern of this strategy is among them. */
bool muster_strategy_is_skipped(const struct muster_skipped *skipped, const char *strategy);

#endif
