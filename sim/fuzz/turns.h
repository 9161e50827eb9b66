/* SPDX-License-Identifier: Apache-2.0 */
/* Shares the time of a campaign among its frames.
 *
 * A run of one frame may cost a hundred times as much as that of another. So a frame gets inputs in
 * proportion to its weight, and in inverse proportion to the mean cost of its runs so far. Cost is
 * counted in events, so that the choice is the same on every machine. */
#ifndef MUSTER_SIM_FUZZ_TURNS_H
#define MUSTER_SIM_FUZZ_TURNS_H

#include "sim/scenario.h"
#include "sim/fault_kinds.h"

#define MUSTER_TURNS_WEIGHT_MAX 1024
#define MUSTER_TURNS_NOTES      256

/* The account of one frame. Zero it, and set the weight. */
struct muster_turns {
    uint32_t weight; /* 1..MUSTER_TURNS_WEIGHT_MAX: its share of the time */
    uint64_t runs, events;
    /* The rest does not affect the turns. */
    bool exercised;                 /* a run has failed, or has exercised a property */
    muster_fault_set tried;                 /* kinds of faults that had an effect */
    muster_fault_set unused;                /* kinds that act on nothing the baseline used */
    bool uses_disk;                         /* real programs have changed files */
    bool notes[MUSTER_TURNS_NOTES]; /* custom notes that were emitted */
    uint64_t failed; /* runs, other than those of known findings */
    uint64_t checked[MUSTER_JUDGED_MAX]; /* runs that exercised each property of the scenario */
};

/* Count a run of the frame. */
void muster_turns_charge(struct muster_turns *frame, uint64_t events);

/* The index of the frame whose turn this is. Consecutive turns are spread evenly over the frames,
 * wherever they begin. count: at least 1. */
uint32_t muster_turns_choose(const struct muster_turns *frames, uint32_t count, uint64_t turn);

#endif
