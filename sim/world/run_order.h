/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out one run: of a seed, a search's input, a try of the shrinker or a counterexample. */
#ifndef MUSTER_SIM_WORLD_RUN_ORDER_H
#define MUSTER_SIM_WORLD_RUN_ORDER_H

#include "sim/world/shared_start.h"

struct muster_run_order {
    const struct muster_scenario *scenario;
    uint64_t seed;
    struct muster_arena *arena;        /* is reset with `poison`, unless there is a `start` */
    struct muster_shared_start *start; /* a snapshot in that arena to go on from; may be null */
    uint8_t poison;
    muster_record_sink sink; /* may be null */
    void *cookie;
    muster_dur patience; /* real time after which the run is cut short; 0: never */
    muster_time until;   /* virtual time at which it is; 0: never */
    /* With `patience`: called with `cookie` after each virtual millisecond. True cuts the run
     * short. May be null. */
    bool (*is_enough)(void *cookie, muster_time now);
};

struct muster_run_end {
    struct muster_world *world; /* the caller finishes it; null: the arena is too small */
    bool is_cut_short;          /* so the checks at its end come too early */
};

/* real_clock: in ns; may be null for an order without `patience`. */
struct muster_run_end muster_run_execute(const struct muster_run_order *order,
                                         muster_time (*real_clock)(void));

#endif
