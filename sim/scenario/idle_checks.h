/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the entries of `expect` and `never` that no run can violate. Such a scenario still loads,
 * with a warning, but it does not pass. */
#ifndef MUSTER_SIM_SCENARIO_IDLE_CHECKS_H
#define MUSTER_SIM_SCENARIO_IDLE_CHECKS_H

#include "sim/scenario.h"

#define MUSTER_IDLE_CHECK_SIZE 256

/* Write why an expectation checks nothing, and return `text`. Null if it can fail. */
const char *muster_expectation_why_idle(const struct muster_scenario *s,
                                        const struct muster_expectation *x,
                                        char text[MUSTER_IDLE_CHECK_SIZE]);

#endif
