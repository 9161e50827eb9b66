/* SPDX-License-Identifier: Apache-2.0 */
/* The `workload` section of a scenario: the model that its history is checked against, and the
 * operations that are generated for client nodes. */
#ifndef MUSTER_SIM_HISTORY_WORKLOAD_H
#define MUSTER_SIM_HISTORY_WORKLOAD_H

#include "sim/history/model.h"
#include "sim/scenario.h"

struct muster_workload {
    struct muster_model model;
    struct muster_mark mark;
    bool is_client[MUSTER_MEMBERS_MAX]; /* by node: it is handed operations */
    uint32_t concurrency;               /* sequential clients on each such node */
    uint32_t weight[MUSTER_F_COUNT];    /* relative frequency of each function */
    uint32_t keys;
    muster_dur pause_min, pause_max; /* between a completion and the client's next invocation */
    muster_dur timeout;
    muster_time from, until; /* when operations are generated */
    muster_dur settle;       /* from `until` or the last fault to the final reads */
};

/* Handle an EV_WORKLOAD. */
void muster_workload_wake(struct muster_world *w, uint32_t client);
/* After `duration`: repeat final reads that came before the last fault, and report those that have
 * yet to succeed. */
struct recovery_status;
void muster_workload_check_recovery(struct muster_world *w, struct recovery_status *status);

#endif
