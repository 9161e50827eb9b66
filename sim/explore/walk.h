/* SPDX-License-Identifier: Apache-2.0 */
/* A depth-first search through every run of a scenario within a bound.
 *
 * At each state the search may let any ready event happen (sim/world/timeline/steering.h), with the
 * least or the greatest value for each latency that it draws; lose it; or strike its member with a
 * fault. Where the search stands is a trail: plain data without pointers, so that it can be split
 * between processes, written to a file, and taken up again. */
#ifndef MUSTER_SIM_EXPLORE_WALK_H
#define MUSTER_SIM_EXPLORE_WALK_H

#include "sim/explore/seen_states.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/luck.h"

#define MUSTER_BOUND_FAULTS_MAX  16
#define MUSTER_BOUND_LENGTHS_MAX 8
#define MUSTER_LATE_ANY          UINT8_MAX

/* Kinds of faults, as bits. */
enum muster_bound_kind {
    MUSTER_BOUND_CRASH = 1,
    MUSTER_BOUND_CUT = 2,
    MUSTER_BOUND_PAUSE = 4,
    MUSTER_BOUND_LOSS = 8,
};

struct muster_bound {
    muster_time from, until; /* both belong to it; at most MUSTER_SEEN_SPAN_MAX apart */
    /* How long a fault may last, besides for good. */
    muster_dur length[MUSTER_BOUND_LENGTHS_MAX];
    uint32_t length_count;
    uint32_t kinds;   /* of faults: MUSTER_BOUND_* */
    uint32_t late;    /* latencies of a run that take their greatest value, or MUSTER_LATE_ANY */
    bool all_orders;  /* also try orders and cuts that cannot matter */
    bool keeps_names; /* do not exchange members for each other (symmetry.h) */
};

#define MUSTER_NO_MOVE UINT32_MAX /* the next one is 0 */

/* A state on the way from the first one, and the move that the search has made there. */
struct muster_frame {
    struct muster_luck_step step;
    uint64_t digest;      /* 0: none was taken */
    uint32_t move, moves; /* its index among the moves to try; MUSTER_NO_MOVE: none yet */
    uint32_t skipped;     /* moves behind those, which cannot matter so far as is known */
    uint16_t idle_cut;    /* 1 + a member whose cut has stopped nothing so far; 0: none */
    uint8_t draws;        /* latencies that the move has drawn */
    uint8_t faults, late; /* left before the move */
    bool opens_instant;   /* the state is the first of its instant */
    bool follows_choice;  /* the instant of the step before it had a state with several moves */
};

/* A part of a search: the moves that have not been tried in the frames from `base` on. */
struct muster_trail {
    uint32_t faults; /* allowed in a run */
    uint32_t base, depth;
    bool begun; /* false: the trail is the whole search, and has no frames yet */
    struct muster_frame frame[];
};
#define MUSTER_TRAIL_DEPTH_MAX (UINT32_C(1) << 20)

static inline size_t muster_trail_size(uint32_t depth)
{
    return sizeof(struct muster_trail) + depth * sizeof(struct muster_frame);
}

/* Move the lower half of the frames that have untried moves into a trail of their own, which has
 * room for t->depth frames. False if there are not two such frames. */
bool muster_trail_split(struct muster_trail *t, struct muster_trail *ret);

struct muster_walk_counts {
    uint64_t states;  /* explored; one that is reached again with more left counts again */
    uint64_t merged;  /* moves that led to a state that had been explored */
    uint64_t skipped; /* moves that could not matter */
    uint64_t runs;    /* that have reached the end of the bound */
    uint64_t depth;   /* the most steps of a run */
    /* For estimates: the work of a last fault grows with the time that remains after it. These are
     * sums of that time, in 1/1024 of the bound, over the instants without a fault left, and over
     * the finished ones with one left. A search with one fault more turns the first into the
     * second. */
    uint64_t open_weight, closed_weight;
    uint64_t exercised[MUSTER_EXERCISED_WORDS]; /* by any run */
    struct muster_mistakes mistakes;
};

enum muster_walk_end {
    MUSTER_WALK_DONE,     /* the trail has no move left */
    MUSTER_WALK_PAUSED,   /* `goes_on` has returned false, or `breaks_off` true */
    MUSTER_WALK_FAILED,   /* the run of the trail's frames has failed */
    MUSTER_WALK_TOO_DEEP, /* a run has more than MUSTER_TRAIL_DEPTH_MAX steps */
};

struct muster_walk_setup {
    const struct muster_scenario *scenario; /* without expectations; its `luck` ends earlier */
    uint64_t seed;
    struct muster_bound bound;
    struct muster_seen *seen; /* null: merge no states; else muster_digester_knows the process */
    uint64_t draws;           /* for drawn_runs.h */
    struct muster_walk_counts *counts;
    void *cookie;
    bool (*goes_on)(void *cookie); /* asked between runs; may be null */
    bool (*breaks_off)(void *cookie); /* asked between the steps of a run; may be null */
    /* A run has reached the end of the bound; may be null. */
    void (*at_end)(void *cookie, struct muster_world *w);
    struct muster_check_tally *tally; /* of the scenario as it is written; may be null */
};

struct muster_walk;

/* Create a world in an empty arena, and run it up to the bound. The walk lives in *memory, and
 * copies *setup. Null if the arena is too small. */
struct muster_walk *muster_walk_create(const struct muster_walk_setup *setup,
                                       struct muster_arena *arena, struct muster_memory *memory);

/* Go on with a trail that has room for MUSTER_TRAIL_DEPTH_MAX frames. The trail is up to date
 * before each step, so it also tells the run in which the process has died. */
enum muster_walk_end muster_walk_run(struct muster_walk *k, struct muster_trail *t);

/* The world, as the last run has left it. */
struct muster_world *muster_walk_world(const struct muster_walk *k);

#endif
