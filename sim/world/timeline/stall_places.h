/* SPDX-License-Identifier: Apache-2.0 */
/* The places in a program's code at which `stall` entries delay threads: their names, and the
 * random sample that `places` asks for.
 *
 * In "raft.decode+4.1 (util.go:103)", 4 counts the function's earlier lines that have places, and 1
 * the earlier places in the line. The line number is only for readers, so the name survives
 * comments and edits to other functions. "util.go:103" is the first place in that very line. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_STALL_PLACES_H
#define MUSTER_SIM_WORLD_TIMELINE_STALL_PLACES_H

#include "sim/scenario.h"

#include <string.h>

/* The text of a `thread.stalled` record is "at NAME, pass N". */
#define MUSTER_STALL_AT   "at "
#define MUSTER_STALL_PASS ", pass "

/* Its strings point into the name. */
struct muster_stall_name {
    struct muster_bytes function; /* empty: the line number counts */
    struct muster_bytes file;     /* may be empty */
    uint32_t line, line_rank, ordinal;
};

/* False if the text has neither form. */
bool muster_stall_name_parse(const char *text, struct muster_stall_name *name);

static inline bool muster_stalls_at_places(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_STALL && (e->stall.place || e->stall.places);
}

/* `stall.place` has the items of a list in one string, each followed by a newline. */
static inline bool muster_stalls_at_several(const struct muster_entry *e)
{
    return e->stall.places || (e->stall.place && strchr(e->stall.place, '\n'));
}

/* The choices of one firing of an entry with `places`, on one node. */
struct muster_stall_sample {
    uint64_t seed;
    uint32_t places;   /* as in the entry */
    uint32_t halvings; /* of the density, with `places: random` */
    bool skips_dependencies, repeats;
    muster_dur longest; /* 0: threads are held */
    uint32_t offers, stalls;
    muster_dur budget;
    muster_time stalled_until;
};

/* The passes of a place at which a thread may stall, counted from 1. Both are 0 if it never may. */
struct muster_stall_passes {
    uint32_t first, last;
};

struct muster_stall_sample muster_stall_sample_of(const struct muster_entry *e, uint64_t run_seed,
                                                  uint32_t node);
/* id: identifies a place. count: how many its executable or library has. */
struct muster_stall_passes muster_stall_sample_passes(const struct muster_stall_sample *s,
                                                      uint64_t id, uint32_t count);
/* A thread has reached one of those passes. Returns its delay; 0: none; MUSTER_NEVER: it is held.
 * In any period, threads are delayed for at most twice `by` plus a tenth of the period. */
muster_dur muster_stall_sample_delay(struct muster_stall_sample *s, muster_time now);

#endif
