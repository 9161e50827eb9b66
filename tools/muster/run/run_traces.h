/* SPDX-License-Identifier: Apache-2.0 */
/* The files of `muster run --trace-dir`. A scenario is given by its index. */
#ifndef MUSTER_TOOLS_MUSTER_RUN_RUN_TRACES_H
#define MUSTER_TOOLS_MUSTER_RUN_RUN_TRACES_H

#include "tools/muster/results/failure.h"
#include "tools/muster/run/run_state.h"

/* From the heap; null when memory is short. */
char *muster_run_trace_path(const struct run *x, uint32_t scenario, uint64_t seed);
/* True if a run writes a trace even if it passes. */
bool muster_run_is_traced(const struct run *x, uint32_t scenario, uint64_t seed);
/* If the seeds have failed together, give the last one a trace, and let none end as a pass. An
 * error is printed, and goes into x->code. */
void muster_run_trace_joint_failure(struct run *x, uint32_t i,
                                    struct muster_failure_request request);
/* Delete the empty trace files of workers that died or were stopped. */
void muster_run_delete_empty_traces(const struct run *x, uint32_t i);

#endif
