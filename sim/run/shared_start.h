/* SPDX-License-Identifier: Apache-2.0 */
/* Continues a frozen world with another scenario that starts in the same way. Only for hosts with
 * `freeze`. Entries are *early* if their `at` or `after` precedes the end of the shared start. */
#ifndef MUSTER_SIM_RUN_SHARED_START_H
#define MUSTER_SIM_RUN_SHARED_START_H

#include "sim/world.h"

#define MUSTER_SHARED_ENTRIES_MAX 256
/* A world is frozen up to so long before `until`. A change of the seed must precede that. */
#define MUSTER_SHARED_MARGIN MUSTER_MILLISECOND

struct muster_shared_start {
    struct muster_world *world; /* has not reached `until` */
    struct muster_arena *arena;
    muster_time until;
    /* The world's scenario and timeline. They change in place, because the run points into them. */
    struct muster_scenario scenario;
    struct muster_entry timeline[MUSTER_SHARED_ENTRIES_MAX + 1];
    struct muster_workload *workload; /* likewise; may be null */
    struct muster_memory memory;
    struct shared_record *records, **end; /* of the run so far */
    /* Sees each record as it occurs, until the world first resumes. May be null. */
    muster_record_sink watch;
    void *watch_cookie;
    uint64_t watched; /* records */
};

/* Runs with equal keys are equal before `until`. 0: this one cannot share that much. */
uint64_t muster_shared_start_key(const struct muster_scenario *s, uint64_t seed, muster_time until);
/* Equal for scenarios that run the same programs. */
uint64_t muster_shared_start_family(const struct muster_scenario *s);

/* Create x->world in the arena; null if it does not fit. *s must outlive it, and have a key.
 * The caller frees x->memory after finishing the world. */
void muster_shared_start_begin(struct muster_shared_start *x, struct muster_arena *a,
                               const struct muster_scenario *s, uint64_t seed, muster_time until);
/* In a branch: go on with *s, which has the key of *x and one for the later time `until`, so that
 * the world can be frozen again. *s must outlive it. False if the arena is full. */
bool muster_shared_start_extend(struct muster_shared_start *x, const struct muster_scenario *s,
                                muster_time until);
/* The world of a run, with its sink; null if the arena is full. If `start` is null, this resets the
 * arena and creates one. Otherwise *s must have that start's key, and the records so far are
 * replayed to the sink, which must not rely on the world's state meanwhile. */
struct muster_world *muster_world_start(struct muster_arena *a, uint8_t poison,
                                        const struct muster_scenario *s, uint64_t seed,
                                        struct muster_shared_start *start, muster_record_sink sink,
                                        void *cookie);

#endif
