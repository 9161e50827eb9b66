/* SPDX-License-Identifier: Apache-2.0 */
/* Finds state that a wrapped library keeps outside of its member's block. All members share such
 * state, a crash does not lose it, and the next run inherits it.
 *
 * The simulator itself changes no static variable during a run, and does not call malloc. So
 * whatever has changed there after a run is the work of the library, or of its properties. */
#ifndef MUSTER_SIM_RUNNER_OUTSIDE_STATE_H
#define MUSTER_SIM_RUNNER_OUTSIDE_STATE_H

#include "sim/scenario.h"

#define MUSTER_OUTSIDE_TEXT_SIZE 400

/* Texts of warnings; empty: nothing was found. */
struct muster_outside_state {
    char statics[MUSTER_OUTSIDE_TEXT_SIZE];
    char heap[MUSTER_OUTSIDE_TEXT_SIZE];
};

/* Run the scenario's first seed in a child process. Finds nothing if its process is no wrapped
 * library, if the run crashes or hangs, or if the C library is not glibc. */
void muster_outside_state_find(const struct muster_scenario *s, struct muster_outside_state *ret);

#endif
