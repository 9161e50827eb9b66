/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the simulations of one command and their CPU time, by purpose, in all its processes.
 *
 * If MUSTER_RUN_LOG names a file, each simulation also appends a line to it: its purpose, its
 * muster_run_key, its run hash and its virtual length in ms. A control follows the run that has
 * asked for it. */
#ifndef MUSTER_SIM_RUNNER_RUN_COSTS_H
#define MUSTER_SIM_RUNNER_RUN_COSTS_H

#include "sim/run/run_order.h"

struct muster_run_cost {
    uint64_t runs;
    muster_dur cpu;
};

struct muster_simulation {
    enum muster_purpose purpose;
    uint64_t key, hash;
    muster_dur length;
};

extern const char *const muster_purpose_names[MUSTER_PURPOSES];

/* Call this before the first fork. Until then nothing is counted. */
void muster_costs_open(void);
/* Describe a simulation that has ended, and count it. */
struct muster_simulation muster_costs_describe(const struct muster_run_order *order,
                                               const struct muster_verdict *v);
void muster_costs_add_run(const struct muster_simulation *run);
/* cpu: in ns; negative for a part that is charged to another purpose. */
void muster_costs_add_cpu(enum muster_purpose purpose, int64_t cpu);
struct muster_run_cost muster_cost_of(enum muster_purpose purpose);

#endif
