/* SPDX-License-Identifier: Apache-2.0 */
/* What a baseline of real programs shows about their preparation. Ordinary faults begin after that;
 * first_start_inputs.c makes the inputs that hit it.
 *
 * A scenario is prepared by its key `prepare`, or else by an `exec` entry that must succeed before
 * a request can. Results hold no pointers, so they can be shared with a worker. */
#ifndef MUSTER_SIM_FUZZ_FIRST_START_H
#define MUSTER_SIM_FUZZ_FIRST_START_H

#include "sim/world.h"

#define MUSTER_START_KINDS 8

/* The kinds of record that a fault may follow. */
extern const uint16_t muster_start_kinds[MUSTER_START_KINDS];

/* Empty when zeroed. */
struct muster_first_start {
    muster_time began;     /* the end of `setup`, if faults wait for that; the caller sets it */
    muster_time commanded; /* when the first set-up step started; 0: none has */
    muster_time works;     /* when requests first worked */
    muster_dur settling;   /* from then to the last new activity */
    muster_time ended;     /* 0: the scenario is not prepared, or not yet */
    muster_time faults_from; /* ordinary ones; 0: as `ended`, or no time is left for them */
    uint16_t count[MUSTER_MEMBERS_MAX][MUSTER_START_KINDS]; /* of records before any step */

    bool has_command; /* an `exec` entry that must succeed has done so */
    uint64_t failed, succeeded; /* sources of requests, as in sim/world/observe/requests.h */
};

/* Take any record of the baseline into account. until: the end of the period for faults. Returns
 * whether it has moved `faults_from`. */
bool muster_first_start_record(struct muster_first_start *x, const struct muster_scenario *s,
                               muster_time until, const struct muster_record *r);

#endif
