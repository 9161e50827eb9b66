/* SPDX-License-Identifier: Apache-2.0 */
/* Finds, from the records of a run, the time by which all nodes have finished their `setup`. */
#ifndef MUSTER_SIM_COVERAGE_SETUP_PROGRESS_H
#define MUSTER_SIM_COVERAGE_SETUP_PROGRESS_H

#include "sim/world.h"

/* Empty when zeroed. It holds no pointers. */
struct muster_setup_progress {
    struct muster_member_set has_begun, has_ended;
    /* The first whole millisecond for a snapshot after the last setup. 0: there is no setup, or one
     * has not ended yet. */
    muster_time done;
};

/* The number of nodes that have a `setup`. */
uint32_t muster_setup_count(const struct muster_scenario *s);
/* Take any record into account. */
void muster_setup_record(struct muster_setup_progress *p, const struct muster_scenario *s,
                         const struct muster_record *r);

#endif
