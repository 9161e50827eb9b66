/* SPDX-License-Identifier: Apache-2.0 */
/* Where a run of real programs spends its real time, and until when it does new things. A profile
 * holds no pointers, so it can be shared with a worker. */
#ifndef MUSTER_SIM_CAMPAIGN_RUN_PROFILE_H
#define MUSTER_SIM_CAMPAIGN_RUN_PROFILE_H

#include "sim/coverage/event_order.h"
#include "sim/coverage/setup_progress.h"

#define MUSTER_PROFILE_STEPS 24

/* Empty when zeroed. */
struct muster_run_profile {
    muster_time last_novelty; /* when the last new kind of event or log line occurred */
    bool has_host_checks;     /* the host ends the run with checks of its own */
    muster_time setup_end;    /* when another program first followed a `setup`; 0: none did */

    muster_time began;                      /* real time */
    muster_dur spent[MUSTER_PROFILE_STEPS]; /* real time up to the last record before 2^i ms */
    struct muster_features seen;
    struct muster_member_set has_started;
    bool is_set_up;
    struct muster_setup_progress setups;
};

/* Take any record into account. */
void muster_run_profile_record(struct muster_run_profile *p, const struct muster_world *w,
                               const struct muster_record *r);

/* The virtual time of the snapshot that saves the most for runs whose first faults are spread
 * evenly from `from` to `to`; at least `from`. It varies with the machine's load, so no input may
 * depend on it. */
muster_time muster_run_profile_best_snapshot(const struct muster_run_profile *p, muster_time from,
                                             muster_time to);

#endif
