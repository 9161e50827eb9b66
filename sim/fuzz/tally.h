/* SPDX-License-Identifier: Apache-2.0 */
/* What a campaign has tried, what had an effect, and how its coverage grew. */
#ifndef MUSTER_SIM_FUZZ_TALLY_H
#define MUSTER_SIM_FUZZ_TALLY_H

#include "sim/fuzz/plan/plan.h"

#define MUSTER_TALLY_SAMPLES 128

/* Empty when zeroed. A behavior is a coverage point of any sort: a cell, an order of events, or a
 * kind of operation. */
struct muster_tally {
    uint64_t runs;      /* of generated inputs */
    uint64_t idle_runs; /* that had faults, none of them with an effect */
    uint64_t generated[MUSTER_FAULT_COUNT], effective[MUSTER_FAULT_COUNT]; /* entries */
    uint64_t behaviors; /* including those of stored inputs */
    uint32_t shift;
    uint64_t sample[MUSTER_TALLY_SAMPLES]; /* [i]: the behaviors after i << shift runs */
};

/* Count a run. effective: a bit for each of p->entry. fresh: the behaviors that it showed first. */
void muster_tally_add(struct muster_tally *t, const struct muster_plan *p, uint64_t effective,
                      uint32_t fresh);

/* What about the last quarter of the runs has added. */
struct muster_growth {
    uint64_t runs, behaviors;
    bool is_growing; /* by at least one percent */
    bool is_level;   /* it is not, after enough runs to tell */
};
struct muster_growth muster_tally_growth(const struct muster_tally *t);

#endif
