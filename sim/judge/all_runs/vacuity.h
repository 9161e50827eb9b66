/* SPDX-License-Identifier: Apache-2.0 */
/* Finds expectations that passed without testing anything. This header is internal. */
#ifndef MUSTER_SIM_JUDGE_ALL_RUNS_VACUITY_H
#define MUSTER_SIM_JUDGE_ALL_RUNS_VACUITY_H

#include "sim/world.h"

/* Add the bits of the finished run in an arena to `bits`, which may be shared between processes. It
 * has a byte for each expectation. */
void muster_vacuity_add(const struct muster_arena *a, uint8_t *bits);
/* The warning for one such byte after all runs, as a static string; null: none. */
const char *muster_vacuity_warning(uint8_t bits);
/* Whether that is a failure, because the expectation has had nothing to judge in any run. */
bool muster_vacuity_fails(uint8_t bits);

#endif
