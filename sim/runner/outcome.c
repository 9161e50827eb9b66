/* SPDX-License-Identifier: Apache-2.0 */
/* Exit codes and kinds of failures: see outcome.h. */
#include "sim/runner/outcome.h"

#include "sim/world.h"

#include <string.h>

static const struct {
    const char *name, *note;
} kinds[] = {
    [MUSTER_FAILURE_OTHER] = {NULL, ""},
    [MUSTER_FAILURE_VIOLATED] = {"violated", ""},
    [MUSTER_FAILURE_UNMET] = {"unmet", ""},
    [MUSTER_FAILURE_NOT_EXERCISED] = {"not_exercised", " (not exercised)"},
    [MUSTER_FAILURE_SCRIPT_ERROR] = {"script_error", " (script error)"},
    [MUSTER_FAILURE_RESOURCE_LIMIT] = {"resource_limit", " (resource limit)"},
};

int muster_report_graver(int a, int b)
{
    static const int order[] = {70, 74, 65, 64, 3, 1, 2};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        if (a == order[i] || b == order[i])
            return order[i];
    return 0;
}

enum muster_failure_kind muster_failure_kind_of(int code, const char *property, bool never_judged)
{
    if (code == MUSTER_REPORT_VIOLATED)
        return strcmp(property, "script_runs") == 0 ? MUSTER_FAILURE_SCRIPT_ERROR
                                                    : MUSTER_FAILURE_VIOLATED;
    if (code != MUSTER_REPORT_UNMET)
        return strcmp(property, "memory") == 0 ? MUSTER_FAILURE_RESOURCE_LIMIT
                                               : MUSTER_FAILURE_OTHER;
    if (never_judged || strcmp(property, "timeline") == 0)
        return MUSTER_FAILURE_NOT_EXERCISED;
    if (strcmp(property, MUSTER_LIMITS) == 0 || strcmp(property, "events_max") == 0)
        return MUSTER_FAILURE_RESOURCE_LIMIT;
    return MUSTER_FAILURE_UNMET;
}

const char *muster_failure_kind_name(enum muster_failure_kind kind)
{
    return kinds[kind].name;
}

const char *muster_failure_kind_note(enum muster_failure_kind kind)
{
    return kinds[kind].note;
}
