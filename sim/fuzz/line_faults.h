/* SPDX-License-Identifier: Apache-2.0 */
/* Stalls and crashes at the lines that run only after a fault, which the guide collects. */
#ifndef MUSTER_SIM_FUZZ_LINE_FAULTS_H
#define MUSTER_SIM_FUZZ_LINE_FAULTS_H

#include "sim/fuzz/strategy.h"

/* In most turns, arm many such lines in a new plan that has its other faults already. */
void plan_arm_rare_lines(const struct muster_strategy_turn *t);
/* In some turns, make the plan repeat a run that has reached a line that few others do, with
 * faults at such lines. False: it has not, and the plan is undefined. */
bool plan_follow_rare_line(const struct muster_strategy_turn *t);

#endif
