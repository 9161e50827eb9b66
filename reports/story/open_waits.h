/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the connections on which a program still waits when its run fails. */
#ifndef MUSTER_REPORTS_STORY_OPEN_WAITS_H
#define MUSTER_REPORTS_STORY_OPEN_WAITS_H

#include "config/yaml/memory.h"
#include "sim/trace/trace.h"

#define MUSTER_WAIT_RANK_MAX 3

struct muster_open_wait {
    struct muster_open_wait *next;
    uint32_t node;
    const char *peer; /* such as "db:5432" */
    const char *sentence;
    int rank; /* from 1; the higher, the likelier it is the cause */
};

/* The clients' connections from before the last fault that have an unanswered request, or that were
 * lost without notice. t: a verified trace of a failure. The list lives in *m, and may be null. */
const struct muster_open_wait *muster_open_waits(const struct muster_trace *t,
                                                 struct muster_memory *m);

#endif
