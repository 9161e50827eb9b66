/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a search (sim/explore/walk.h) on forked workers that share one table of states. A worker
 * without a trail gets half of another's. */
#ifndef MUSTER_SIM_SEARCH_EXPLORE_WORKERS_H
#define MUSTER_SIM_SEARCH_EXPLORE_WORKERS_H

#include "sim/explore/counterexample.h"
#include "sim/runner/run_scenario.h"

/* Where a search stands. It goes in rounds: without faults, with up to one, with up to two … */
struct muster_exploration {
    struct muster_exploration_totals {
        uint64_t faults;                  /* of the present round */
        struct muster_walk_counts counts; /* of the present round */
        muster_dur wall;                  /* of the present round */
        uint64_t expected_weight;         /* the open_weight of the round before */
        uint64_t states_before;           /* of earlier rounds */
        muster_dur wall_before;
    } totals;
    struct muster_trail **trail; /* what is left of the round; each from the heap */
    size_t trail_count;
    struct muster_seen *seen; /* null: states are not merged */
};

/* Add a copy of a trail. */
void muster_exploration_add(struct muster_exploration *x, const struct muster_trail *t);
void muster_exploration_free(struct muster_exploration *x);

struct muster_explore_pool;

/* setup: its table is shared memory; counts and callbacks are set here. Null, after a message, if
 * the workers cannot be started. say: receives all messages of the pool. */
struct muster_explore_pool *muster_explore_pool_open(const struct muster_walk_setup *setup,
                                                     uint32_t workers, muster_message_sink say);
/* End the workers; pool may be null. */
void muster_explore_pool_close(struct muster_explore_pool *pool);

enum muster_explore_end {
    MUSTER_EXPLORE_DONE,   /* the round is exhausted */
    MUSTER_EXPLORE_PAUSED, /* a limit or an interrupt; x has the rest of the round */
    MUSTER_EXPLORE_FOUND,  /* a run has failed */
    MUSTER_EXPLORE_BROKEN, /* after a message */
};

struct muster_explore_limits {
    muster_time deadline; /* by muster_runner_now */
    uint64_t states;      /* about so many more */
};

/* Work on the trails of x, and add to its totals. */
enum muster_explore_end muster_explore_pool_run(struct muster_explore_pool *pool,
                                                struct muster_exploration *x,
                                                const struct muster_explore_limits *limits);

/* After FOUND: how the run has failed, and its steps. Both are valid until the pool is closed. */
const struct muster_run_result *muster_explore_pool_finding(const struct muster_explore_pool *pool,
                                                            const struct muster_order_found **ret);

/* The CPU time of the workers in ns, between two calls of muster_explore_pool_run. */
muster_dur muster_explore_pool_cpu(const struct muster_explore_pool *pool);

#endif
