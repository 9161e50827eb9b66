/* SPDX-License-Identifier: Apache-2.0 */
/* See flood_guard.h. */
#include "sim/judge/recovery/flood_guard.h"

#include "sim/judge/end_of_properties.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/thresholds.h"
#include "sim/supervisor/wait_counts.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>
#include <stdio.h>

struct muster_run_work muster_world_work(const struct muster_world *w)
{
    const struct muster_waits *waits = w->waits;
    return (struct muster_run_work){waits ? w->numbers + waits->count : 0, w->now};
}

void flood_guard_poll(struct muster_world *w)
{
    struct flood_guard *x = &w->flood;
    const struct muster_run_work work = muster_world_work(w);
    char text[128];
    if (work.units < WORK_FIRST_CHECK << x->checks || w->failed)
        return;
    x->checks++;
    (void)judge_history_so_far(w, true);
    /* A run that waits for recovery is longer, and may do as much more. */
    const uint64_t usual = x->baseline.units * (1 + work.time / (x->baseline.time + 1));
    if (usual == 0 || work.units < WORK_FACTOR * usual || w->failed ||
        (world_is_prolonged(w) && work.units < WORK_IN_WAIT_MIN))
        return;
    x->has_stopped = true;
    (void)snprintf(text, sizeof text,
                   "the run was stopped after %" PRIu64 " ms, and %" PRIu64
                   " times the work of one without added faults",
                   w->now / MUSTER_MILLISECOND, work.units / x->baseline.units);
    world_fail_with(w, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS, EVIDENCE(FLOOD), text,
                    (struct muster_mark){0});
}
