/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the entries of `expect` and `never` that no run can violate. Such a scenario still loads,
 * with a warning, but it does not pass. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_IDLE_CHECKS_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_IDLE_CHECKS_H

#include "sim/scenario.h"

#define MUSTER_IDLE_CHECK_SIZE 256

static inline bool muster_expectation_counts(const struct muster_expectation *x)
{
    return x->kind == MUSTER_EXPECT_EVENT || x->kind == MUSTER_EXPECT_RESULT ||
           x->kind == MUSTER_EXPECT_TARGET || x->kind == MUSTER_EXPECT_COUNTER;
}

/* False if the system lists its actions, and none of the configs has this one. */
bool may_run_action(const struct muster_scenario *s, const char *action);
/* Whether an expectation is about the action of a `work` entry, but cannot count work items. */
bool muster_expectation_misses_work(const struct muster_scenario *s,
                                    const struct muster_expectation *x);
/* Write why an expectation checks nothing, and return `text`. Null if it can fail. */
const char *muster_expectation_why_idle(const struct muster_scenario *s,
                                        const struct muster_expectation *x,
                                        char text[MUSTER_IDLE_CHECK_SIZE]);

#endif
