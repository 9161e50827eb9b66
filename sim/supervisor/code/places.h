/* SPDX-License-Identifier: Apache-2.0 */
/* Places in compiled code at which the caller can delay a thread: the calls, and the accesses to
 * memory other than the stack, in the user's code and its dependencies. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_PLACES_H
#define MUSTER_SIM_SUPERVISOR_CODE_PLACES_H

#include <stdint.h>

/* Code that is inlined from the language's runtime counts for the user's line that calls it. The
 * strings last as long as this process. */
struct muster_supervisor_place {
    uint64_t id;            /* the same in all runs of one build */
    uint32_t index, count;  /* among the places of its executable or library */
    const char *function;   /* such as "wal.WAL.cut" or "store::Log::append" */
    const char *file;       /* as the compiler has recorded it; "" without line information */
    uint32_t line;          /* 0 without line information */
    uint32_t line_rank;     /* among the function's lines that have places, from 0 */
    uint32_t ordinal;       /* among the places with this function and line, from 0 */
    bool is_plain_access;   /* neither a call nor an atomic instruction */
    bool is_dependency;     /* its file is from a package manager, or vendored */
};

/* Both get the run's cookie, and may call only muster_supervisor_now. */
struct muster_supervisor_place_callbacks {
    /* Asked once for each place and node, before a process with that code next runs. */
    bool (*wants)(void *cookie, int node, const struct muster_supervisor_place *place);
    /* A thread is about to execute a wanted place. Returns its delay in ns, which also causes
     * MUSTER_SV_STALLED with "at FUNCTION (FILE:LINE)"; 0 leaves the run as it is. Clearing *keep
     * ends the calls for this place on this node. */
    int64_t (*reached)(void *cookie, int node, int thread,
                       const struct muster_supervisor_place *place, bool *keep);
};

/* Choose the node's places again, in present and future processes. Null: none. The callbacks must
 * outlive the run. */
void muster_supervisor_watch_places(int node, const struct muster_supervisor_place_callbacks *c);
/* For the first place in each line. They do not change the run. */
struct muster_supervisor_line_callbacks {
    void *cookie;
    bool (*wants)(void *cookie, const struct muster_supervisor_place *place);
    void (*reached)(void *cookie, int node, const struct muster_supervisor_place *place);
};

/* From now on, report the first time that any process of the node reaches each wanted line. */
void muster_supervisor_watch_lines(int node, struct muster_supervisor_line_callbacks c);
/* The number of places in all code that the node has loaded so far. */
uint64_t muster_supervisor_count_places(int node);

#endif
