/* SPDX-License-Identifier: Apache-2.0 */
/* Which exits under a restart policy are deaths of an uncaught error, and so fail the run. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_UNCAUGHT_ERRORS_H
#define MUSTER_SIM_JUDGE_PROGRAMS_UNCAUGHT_ERRORS_H

#include "core/types.h"

/* A program has exited by itself. */
struct exit_facts {
    int status; /* as waitpid gives it */
    muster_time started, ended;
    muster_time reported;  /* when its runtime last reported an uncaught error; 0: it has not */
    muster_time reporter_ended; /* the process whose main thread did so; 0: there is none */
    muster_time disturbed; /* when a fault was first in effect in its life; or MUSTER_NEVER */
    bool states_ready, was_ready;
};

/* Whether it has died of an uncaught error after its start-up. A program without `ready` is taken
 * to be past that once it has run for QUIET_MIN. But if a fault was in effect by then, its start-up
 * may have waited for a server ever since. */
bool uncaught_error_fails(const struct exit_facts *x);

#endif
