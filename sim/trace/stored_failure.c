/* SPDX-License-Identifier: Apache-2.0 */
/* See stored_failure.h. */
#include "sim/trace/stored_failure.h"

#include <string.h>

#define VIOLATION(subject) MUSTER_CAUSE_VIOLATION, MUSTER_ABOUT_##subject

static const struct muster_stored_failure built_in[] = {
    {"one_leader", VIOLATION(LEADERS)},
    {"one_leader_per_epoch", VIOLATION(LEADERS)},
    {"one_leader_at_target", VIOLATION(LEADERS)},
    {"no_job_twice", VIOLATION(JOB)},
    {"jobs_within_lease", VIOLATION(OTHER), "A job was done without the lease"},
    {"no_lost_items", VIOLATION(LOST_ITEMS), "Acknowledged items were lost"},
    {"no_duplicate_items", VIOLATION(HISTORY), "An item was duplicated"},
    {"no_unexpected_items", VIOLATION(HISTORY), "An item appeared that was never added"},
    {"linearizable", VIOLATION(HISTORY), "The history is not linearizable"},
    {"isolation", VIOLATION(HISTORY), "Transactions violated their isolation level"},
    {"service_runs", VIOLATION(OTHER), "A program failed"},
    {"assertions_hold", VIOLATION(OTHER), "An assertion failed"},
    {"no_forbidden_event", VIOLATION(OTHER), "A forbidden event occurred"},
    {"no_livelock", VIOLATION(OTHER), .rule = "virtual time goes on"},
    {"recovery", MUSTER_CAUSE_UNMET, .title = "The system did not recover"},
    {"majority_works", MUSTER_CAUSE_UNMET, .title = "The remaining nodes made no progress"},
    {"finally", MUSTER_CAUSE_UNMET, .title = "A final check did not pass"},
    {"prepare", MUSTER_CAUSE_UNMET, .title = "The system could not be prepared",
     .rule = "the preparation ends"},
    {"expect", MUSTER_CAUSE_EXPECTATION, .title = "An expectation was not met",
     .rule = "the scenario's expectations are met"},
    {"script_runs", MUSTER_CAUSE_SCRIPT_ERROR},
    {"no_crash", MUSTER_CAUSE_CRASH, .rule = "no process fails an assert or takes a signal"},
    {"events_max", MUSTER_CAUSE_EVENTS_MAX, .rule = "a run takes no more events than events_max"},
    {"determinism", MUSTER_CAUSE_DIVERGED},
};

struct muster_stored_failure muster_stored_failure_of(const char *property)
{
    for (size_t i = 0; property && i < sizeof built_in / sizeof *built_in; i++)
        if (strcmp(built_in[i].property, property) == 0)
            return built_in[i];
    return (struct muster_stored_failure){"", VIOLATION(OTHER)};
}
