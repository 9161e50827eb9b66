/* SPDX-License-Identifier: Apache-2.0 */
/* The state that the world keeps for the flood guard, the table of requests and the memory of
 * spins. It is apart from their functions, which need the whole world. */
#ifndef MUSTER_SIM_WORLD_WORLD_PARTS_H
#define MUSTER_SIM_WORLD_WORLD_PARTS_H

#include "core/types.h"

#define REQUEST_FUNCTIONS 16
#define REQUEST_NAME_SIZE 48

struct muster_run_work {
    uint64_t units;
    muster_dur time; /* virtual, in which they were done */
};

/* See flood_guard.h. Zeroed: the run is never stopped. */
struct flood_guard {
    struct muster_run_work baseline;
    uint32_t checks; /* so far */
    bool has_stopped;
};

/* See requests.h. Zeroed at first; the rows are in the world's arena. */
struct request_table {
    struct request_row *row; /* in the order in which they ended */
    uint32_t count;
    muster_time last_ready; /* when a service last met its `ready` condition; the host sets it */
    char function[REQUEST_FUNCTIONS][REQUEST_NAME_SIZE]; /* empty: unused */
};

/* See spins.h. Zeroed: no spin is known. */
struct spin_memory {
    bool (*is_known)(uint64_t key); /* may be null */
    bool is_repeat;                 /* it may presume what the first run has */
    uint64_t run_key, presumed_key, group_key; /* of the latest long computation */
};

#endif
