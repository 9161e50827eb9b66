/* SPDX-License-Identifier: Apache-2.0 */
/* `cluster.daemons`: the real musterd in virtual time. The whole real-time host, with its world,
 * relays, daemons and Redis servers, runs as one program under the supervisor. The caller's world
 * then takes over the records and the verdict of that inner world. */
#ifndef MUSTER_SIM_MUSTERD_REAL_VIRTUAL_DAEMONS_H
#define MUSTER_SIM_MUSTERD_REAL_VIRTUAL_DAEMONS_H

#include "sim/world.h"

/* Files in the working directory of the inner run. Both sides are the same executable. */
#define INNER_SCENARIO "scenario.jsonl" /* a trace without records */
#define INNER_RECORDS  "records"        /* each a struct muster_record, then its data */
#define INNER_RESULT   "result"         /* struct inner_result, then muster_real_request's deeds */

struct inner_result {
    struct muster_verdict verdict; /* its pointers are invalid; these two replace them */
    char property[128];
    uint32_t source; /* of `mark`, counted from 1; 0: none */
    muster_time calm_since;
    bool running[MUSTER_MEMBERS_MAX];
};

void muster_virtual_daemons_register(void);

/* `muster --as-inner-run EVENTS_MAX EXPECTS_FAILURE`: the two numbers are what a command may have
 * changed after loading. Returns the exit code. */
#define MUSTER_INNER_RUN_OPTION "--as-inner-run"
int muster_inner_run(const char *events_max, const char *expects_failure);

#endif
