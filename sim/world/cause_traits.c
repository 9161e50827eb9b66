/* SPDX-License-Identifier: Apache-2.0 */
/* What each cause of a failure means: see sim/cause.h. */
#include "sim/cause.h"

#include <assert.h>
#include <stddef.h>

#define VIOLATED      "violated", ""
#define UNMET         "unmet", ""
#define NOT_EXERCISED "not_exercised", " (not exercised)"
#define AT_LIMIT      "resource_limit", " (resource limit)"
#define NO_VERDICT    NULL, ""

static const struct muster_cause_traits traits[] = {
    [MUSTER_CAUSE_NONE] = {0, NO_VERDICT},
    [MUSTER_CAUSE_VIOLATION] = {1, VIOLATED, .is_bug = true},
    [MUSTER_CAUSE_UNMET] = {2, UNMET, .is_bug = true},
    [MUSTER_CAUSE_EXPECTATION] = {2, UNMET, .is_bug = true},
    [MUSTER_CAUSE_SCRIPT_ERROR] = {1, "script_error", " (script error)", .is_bug = true},
    [MUSTER_CAUSE_CRASH] = {1, VIOLATED, .is_bug = true},
    [MUSTER_CAUSE_EVENTS_MAX] = {2, AT_LIMIT, .is_bug = true},
    [MUSTER_CAUSE_UNEXERCISED] = {2, NOT_EXERCISED},
    [MUSTER_CAUSE_TIMELINE] = {2, NOT_EXERCISED},
    [MUSTER_CAUSE_NO_FAILURE] = {2, UNMET},
    [MUSTER_CAUSE_LIMIT] = {2, AT_LIMIT, .is_slow = true},
    [MUSTER_CAUSE_DIVERGED] = {3, NO_VERDICT},
    [MUSTER_CAUSE_INVALID] = {65, NO_VERDICT},
    [MUSTER_CAUSE_IO] = {74, NO_VERDICT},
    [MUSTER_CAUSE_MEMORY] = {70, AT_LIMIT},
    [MUSTER_CAUSE_MACHINE] = {70, NO_VERDICT},
    [MUSTER_CAUSE_SUPERVISOR] = {70, NO_VERDICT, .is_slow = true},
    [MUSTER_CAUSE_INTERNAL] = {70, NO_VERDICT},
};

struct muster_cause_traits muster_cause_traits(enum muster_failure_cause cause)
{
    assert((size_t)cause < sizeof traits / sizeof *traits);
    return traits[cause];
}
