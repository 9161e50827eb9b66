/* SPDX-License-Identifier: Apache-2.0 */
/* See uncaught_errors.h. */
#include "sim/judge/programs/uncaught_errors.h"

#include "sim/judge/thresholds.h"

#include <sys/wait.h>

static bool was_running(const struct exit_facts *x)
{
    if (x->states_ready)
        return x->was_ready;
    const muster_time running = x->started + QUIET_MIN;
    return x->reported >= running && x->disturbed >= running;
}

bool uncaught_error_fails(const struct exit_facts *x)
{
    /* A runtime may wait for other threads and for exit hooks. A wrapper script soon follows it. */
    const muster_time died = muster_time_max(x->reported, x->reporter_ended);
    return WIFEXITED(x->status) && WEXITSTATUS(x->status) != 0 && x->reported > 0 &&
           x->ended <= died + EXIT_DELAY_MAX && was_running(x);
}
