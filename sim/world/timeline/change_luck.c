/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of luck (sim/luck.h). A world schedules the entries of its timeline only up to the next
 * change, so the run before a change does not depend on what comes after it. */
#include "sim/luck.h"
#include "sim/world/world_inside.h"

void luck_plan_from(struct muster_world *w, uint32_t change, muster_time from)
{
    const struct muster_scenario *s = w->scenario;
    const muster_time until = change < s->change_count ? s->changes[change].at : MUSTER_NEVER;
    timeline_schedule(w, from, until);
    if (until == MUSTER_NEVER)
        return;
    const uint32_t slot = world_event(w, EV_LUCK, MUSTER_NOBODY);
    world_at(w, slot)->tag = change;
    world_push(w, until, MUSTER_CLASS_FAULT, slot);
}

void luck_change(struct muster_world *w, uint32_t change)
{
    w->seed = muster_random_named(w->seed, "luck", w->scenario->changes[change].seed).state;
    for (uint32_t p = 0; p < w->process_count; p++)
        process_seed(w, &w->process[p]);
    if (w->outside && w->host->reseed)
        w->host->reseed(w->outside, &w->scenario->changes[change]);
    luck_plan_from(w, change + 1, w->now);
}
