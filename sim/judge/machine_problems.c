/* SPDX-License-Identifier: Apache-2.0 */
/* See machine_problems.h. */
#include "sim/judge/machine_problems.h"

#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

void world_overrule(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                    const char *text)
{
    w->failed = false;
    world_fail(w, cause, property, text, (struct muster_mark){0});
}

void world_judge_machine(struct muster_world *w)
{
    const char *problem = w->host->machine_problem ? w->host->machine_problem() : NULL;
    if (!problem || w->verdict.cause == MUSTER_CAUSE_MACHINE)
        return;
    if (w->verdict.code == MUSTER_RUN_PASSED) {
        muster_remark(w, false, "%s", problem);
        return;
    }
    world_blame(w, MUSTER_CAUSE_MACHINE, "machine", problem, EVIDENCE(NONE));
}
