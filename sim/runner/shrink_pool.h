/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the tries of a search (sim/shrink/search.h) in forked workers. A try that crashes its worker
 * is a violation of no_crash. After an interrupt (jobs.h) only single tries still run. */
#ifndef MUSTER_SIM_RUNNER_SHRINK_POOL_H
#define MUSTER_SIM_RUNNER_SHRINK_POOL_H

#include "sim/runner/outcome.h"
#include "sim/shrink/search.h"

struct muster_shrink_pool {
    /* Set by the caller. */
    const struct muster_registry *registry;
    muster_message_sink say;
    uint32_t jobs;
    muster_time deadline;              /* by muster_runner_now(); MUSTER_NEVER: none */
    uint64_t runs_max, events_max;     /* a budget that is the same on every machine, with any
                                          number of jobs; looked at between batches; 0: none */
    void (*progress)(const struct muster_shrink_stats *stats); /* may be null */
    /* Results. */
    bool failed;      /* no processes or no memory; `say` has got the error */
    /* Private. */
    struct muster_shrink_outcome *outcomes; /* shared with the workers */
    const struct muster_shrink_try *tries;
    uint32_t count, found;
    bool (*wanted)(const void *goal, const struct muster_shrink_outcome *o);
    const void *goal;
    uint64_t runs;
    uint64_t runs_spent, events_spent; /* as if a single worker had run all tries */
    struct muster_arena arena;         /* used by a worker */
    struct muster_shrink_ops ops;
};

/* Open a pool. The caller has set its fields; the rest is zero. Returns the table for
 * muster_shrink, which lives in the pool; null, after a message, when memory is short. */
const struct muster_shrink_ops *muster_shrink_pool_open(struct muster_shrink_pool *p);
void muster_shrink_pool_close(struct muster_shrink_pool *p);

#endif
