/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the trace of a run: from the cache, or by repeating the run as a quiet experiment. Each
 * record is written at once, so that it survives a crash of the code under test. */
#ifndef MUSTER_SIM_RUNNER_TRACE_RUN_H
#define MUSTER_SIM_RUNNER_TRACE_RUN_H

#include "sim/runner/experiment.h"

struct muster_trace_run {
    const char *path;
    bool compact;
    muster_time until;    /* the first record after this time is the last; may be MUSTER_NEVER */
    uint64_t limit;       /* in bytes, at which the trace is cut; 0: none */
    uint64_t records_max; /* a longer run gives the error EFBIG; 0: no limit */
    int (*wait)(void *cookie, pid_t child); /* as in struct muster_experiment; may be null */
    void *cookie;
    /* The results: */
    int error;   /* an errno if the trace could not be written; then no part of it is left */
    bool is_cut; /* at `limit` */
};

/* Sets the results in *x. Returns false after an error or an interrupt. */
bool muster_trace_run(const struct muster_scenario *s, uint64_t seed, struct muster_trace_run *x);

#endif
