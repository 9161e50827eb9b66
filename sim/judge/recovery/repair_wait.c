/* SPDX-License-Identifier: Apache-2.0 */
/* See repair_wait.h. */
#include "sim/judge/recovery/repair_wait.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/thresholds.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

void repair_note_actions(struct muster_world *w, const char *names)
{
    struct repair_wait *x = &w->recovery->repair;
    (void)snprintf(x->actions, sizeof x->actions, "%s", names);
}

bool repair_is_kept_down(const struct muster_world *w, uint32_t node)
{
    return layers_value(w->process[node].layers, NODE_DOWN, false);
}

bool repair_is_kept_paused(const struct muster_world *w, uint32_t node)
{
    return layers_end(w->process[node].layers, NODE_PAUSED) == MUSTER_NEVER;
}

static bool has_only_pauses(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (repair_is_kept_down(w, p) || layers_hold_disk(w->process[p].layers))
            return false;
    return w->blocked_ways == 0 && !recovery_wait_is_impaired(w) && !recovery_wait_excuse(w);
}

void repair_note_cooldown(struct muster_world *w, muster_dur left)
{
    struct repair_wait *x = &w->recovery->repair;
    if (left > COOLDOWN_MAX || x->cooldown_noted > w->faults_end)
        return;
    if (left > COOLDOWN_LONG)
        muster_remark_shown(w, false, "a cooldown of over %d minutes has held back an action",
                            (int)(COOLDOWN_LONG / MINUTE));
    x->cooldown_noted = w->now;
    x->cooldown_ends = muster_time_max(x->cooldown_ends, w->now + left);
}

void repair_note_progress(struct muster_world *w)
{
    w->recovery->repair.cooldown_noted = 0;
}

void repair_note_outcome(struct muster_world *w, const char *excuse)
{
    struct repair_wait *x = &w->recovery->repair;
    x->was_met |= !excuse;
    if (excuse)
        (void)snprintf(x->excuse, sizeof x->excuse, "%s", excuse);
}

bool repair_was_excused(const struct muster_world *w)
{
    return w->recovery && w->recovery->repair.excuse[0];
}

const char *repair_why_unjudged(const struct muster_world *w)
{
    const struct repair_wait *x = w->recovery ? &w->recovery->repair : NULL;
    if (x && x->excuse[0])
        return x->excuse;
    return x && x->was_met ? NULL : "the scenario demands no recovery from it";
}

bool repair_is_awaited(struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    struct recovery_status status = {0};
    if (x->repair.is_over || !x->is_demanded || !w->outside || !w->host->check_repairs)
        return false;
    x->repair.excuse[0] = '\0';
    if (!x->majority.failure[0] && !w->scenario->is_trial && has_only_pauses(w))
        w->host->check_repairs(w->outside, &status);
    if (status.level != RECOVERY_DONE && !recovery_wait_is_overdue(w, w->faults_end))
        return true;
    x->repair.is_over = true;
    if (status.level >= RECOVERY_STUCK)
        recovery_wait_defer(w, &muster_recovery_property, &status.evidence, status.text);
    return false;
}
