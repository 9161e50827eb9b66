/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the strategy of each input, by the table in strategy.h. */
#ifndef MUSTER_SIM_FUZZ_SCHEDULE_H
#define MUSTER_SIM_FUZZ_SCHEDULE_H

#include "sim/fuzz/avoidance.h"
#include "sim/fuzz/strategy.h"

/* The values of a plan's `strategy`. */
enum {
    MUSTER_STRATEGY_CORPUS,   /* it was read from a file */
    MUSTER_STRATEGY_BASELINE, /* the scenario without added faults */
#define X(name, precondition, generator, ...) muster_##generator,
    MUSTER_STRATEGIES(X)
#undef X
    MUSTER_STRATEGY_COUNT,
    MUSTER_STRATEGY_FIRST_ROW = MUSTER_STRATEGY_BASELINE + 1,
    MUSTER_STRATEGY_AVOIDANCE = MUSTER_STRATEGY_COUNT, /* no generator, but it can be skipped */
};
_Static_assert(MUSTER_STRATEGY_AVOIDANCE < 64, "a set of strategies is a word");

/* Of any of these values. */
const char *muster_strategy_name(uint32_t strategy);

/* Generate t.plan. skipped: a bit for each strategy that is switched off. If no strategy has an
 * input, the plan gets no faults. */
void muster_schedule_make(struct muster_strategy_turn t, uint64_t skipped,
                          const struct muster_avoidance *avoidance);

#endif
