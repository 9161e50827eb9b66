/* SPDX-License-Identifier: Apache-2.0 */
/* Facts about each process that several properties need: whether it leads, since when it is up, and
 * which of its actions have not ended. Times are true time, unless a comment says otherwise. Only
 * for properties. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_OBSERVED_H
#define MUSTER_SIM_WORLD_OBSERVE_OBSERVED_H

#include "core/base/effect_ids.h"
#include "trace/record.h"

struct muster_world;

/* An action that was prepared or started, but has not ended. */
struct muster_open_action {
    uint64_t intent; /* 0: unused */
    uint64_t epoch;  /* 0: a local action */
    uint64_t action, subject;
    bool started;        /* false: it was only prepared */
    bool being_verified; /* its target reported success */
    muster_time since;   /* when it was started or prepared */
};

struct muster_observed {
    /* The leadership that the process claims. A crash, a shutdown and a restart end it. */
    bool claims;
    uint64_t epoch, attempt;
    muster_time until;     /* by the lease clock of the process */
    muster_time led_since; /* since when its lease is valid; MUSTER_NEVER: it is not valid */
    muster_time led_until; /* until when earlier claims were valid; 0: none */
    /* The life of the process. */
    muster_time up_since; /* last restart, or end of a pause */
    muster_time joined;   /* 1 + the time when it joined after its last start; 0: not yet */
    bool paused;
    bool drains;  /* true: it is shutting down */
    bool refuses; /* true: it refuses to run, because another process has its id */
    bool yields;  /* true: it refuses to run, because another cluster has its cluster's name */
    /* Actions of the process. */
    struct muster_open_action open[MUSTER_RUNS_MAX];
    muster_time last_end; /* when an action last ended since its start; 0: none */
    /* Whether the recovery is paused, as the process last said. */
    bool pauses;
    muster_time pause_at;   /* when it last paused the recovery */
    muster_time resumed_at; /* when a pause or resume was last durable */
};

void muster_observed_init(struct muster_observed *o);
/* Take a record of the process into account. Call it before properties see the record. */
void muster_observe(struct muster_observed *o, const struct muster_world *w,
                    const struct muster_record *r);
/* The facts about a process. */
const struct muster_observed *muster_world_observed(const struct muster_world *w, uint32_t process);

/* Whether the process has a lease that its own clock shows as valid, even if it is paused. */
bool muster_leads(const struct muster_world *w, uint32_t process);
/* Until when the process last had a valid lease; 0: never. A lease of a paused process may expire
 * without a record. */
muster_time muster_led_until(const struct muster_world *w, uint32_t process);
/* Whether the process runs, is not paused, and has not yielded to another cluster. */
bool muster_is_up(const struct muster_world *w, uint32_t process);

/* The host that runs the nodes (sim/hosts.h). */
const struct muster_host *muster_world_host(const struct muster_world *w);
/* Zeroed memory that lives as long as the world. Null if there is none; the run then ends. */
[[nodiscard]] void *muster_world_allocate(struct muster_world *w, size_t size);

#endif
