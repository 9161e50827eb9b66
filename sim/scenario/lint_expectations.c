/* SPDX-License-Identifier: Apache-2.0 */
/* Warns about expectations that cannot fail, or that mean less than they seem to. */
#include "sim/scenario/load/scenario_inside.h"

#include "sim/expected_window.h"
#include "sim/judge/all_runs/idle_checks.h"
#include "sim/match/event_names.h"
#include "sim/shared_machines.h"
#include "sim/world/observe/event_filter.h"

#include <stdio.h>

#define WARN(...) muster_complain(d, MUSTER_SEVERITY_WARNING, x->mark, __VA_ARGS__)


static bool selects(const struct muster_expectation *x, enum muster_select_kind kind)
{
    return x->has_who && x->who.kind == kind;
}

static void lint_count(const struct muster_scenario *s, const struct muster_expectation *x,
                       struct muster_diagnostics *d)
{
    const bool at_least_once = x->min == 1 && x->max == MUSTER_ANY;
    if (muster_expectation_misses_work(s, x))
        WARN("this leaves out the work items that run '%s'; `result` without `subject` counts them",
             x->filter->action);
    else if (x->timing == MUSTER_EXPECT_AT && at_least_once && !x->window)
        WARN("`at` counts everything since 0s; write `by`, and `after` to narrow the window");
    else if (selects(x, MUSTER_SELECT_ALL) && x->min > 0)
        WARN("`of: all` counts all nodes together; omit it, or write one expectation per node");
    else if (selects(x, MUSTER_SELECT_FOLLOWERS) && at_least_once)
        WARN("one follower is enough for this; write `of: follower`, or one expectation per node");
}

void lint_expectation(const struct muster_scenario *s, const struct muster_expectation *x,
                      struct muster_diagnostics *d)
{
    char text[MUSTER_IDLE_CHECK_SIZE];
    const bool any_leader =
        x->negate ? selects(x, MUSTER_SELECT_FOLLOWER) || selects(x, MUSTER_SELECT_FOLLOWERS)
                  : selects(x, MUSTER_SELECT_ALL) || selects(x, MUSTER_SELECT_LEADER);
    if (x->timing == MUSTER_EXPECT_BY && x->at == 0)
        WARN("at time 0 nothing has happened yet");
    else if (muster_expectation_why_idle(s, x, text))
        WARN("%s", text);
    else if (x->kind == MUSTER_EXPECT_LEADER && any_leader)
        WARN("any leader satisfies this; write `leader: any`, or name a node with `as`");
    else if (muster_expectation_counts(x))
        lint_count(s, x, d);
}
