/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a scenario that has a section `luck` (sim/luck.h). */
#include "sim/world/timeline/steering.h"

#include <stdio.h>

/* Fail the run, unless the scenario is lenient: it has not tested the order that it names. */
static void report_misfit(struct muster_world *w, const struct muster_luck_step *step,
                          struct muster_mark mark)
{
    char text[256];
    w->steering.misfits++;
    if (w->scenario->lenient)
        return;
    snprintf(text, sizeof text,
             "this step does not fit the run: no such %s is possible at that instant; say "
             "`lenient: true` if that may be",
             muster_step_names[step->kind]);
    world_fail(w, MUSTER_CAUSE_TIMELINE, "timeline", text, mark);
}

/* The timeline acts first in its instant, also where no step names it. */
static bool timeline_goes_first(const struct ready_events *ready,
                                const struct muster_luck_step *step)
{
    return ready->at[0].kind == MUSTER_STEP_TIMELINE && step->kind != MUSTER_STEP_TIMELINE;
}

static void follow_order(struct muster_world *w, const struct muster_luck *luck, muster_time until)
{
    struct ready_events ready;
    while (!w->failed) {
        const uint32_t i = w->steering.step;
        const struct muster_luck_step *step =
            i < luck->step_count && luck->step[i].at <= until ? &luck->step[i] : NULL;
        const bool any = steering_ready(w, step ? step->at : until, &ready);
        if (any && (!step || step->at > w->now || timeline_goes_first(&ready, step))) {
            const struct muster_luck_step usual = steering_step_of(w, &ready, 0);
            steering_take(w, &ready, &usual);
            continue;
        }
        if (!step || !w->hooks->catch_up(w, step->at))
            return;
        w->now = step->at;
        w->steering.step++;
        if (!steering_take(w, &ready, step))
            report_misfit(w, step, luck->mark[i]);
    }
}

void luck_run(struct muster_world *w, muster_time until)
{
    struct steering *s = &w->steering;
    while (s->span < w->scenario->luck_count && w->scenario->luck[s->span].at <= until) {
        const struct muster_luck *luck = &w->scenario->luck[s->span];
        if (!s->on)
            steering_begin(w, luck->at);
        follow_order(w, luck, muster_time_min(until, luck->until));
        if (until < luck->until)
            return;
        *s = (struct steering){.span = s->span + 1, .misfits = s->misfits};
    }
    world_run_events(w, until);
}
