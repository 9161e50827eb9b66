/* SPDX-License-Identifier: Apache-2.0 */
/* See flood_guard.h. */
#include "sim/judge/recovery/flood_guard.h"

#include "sim/supervisor/wait_counts.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>
#include <stdio.h>

/* A few CPU seconds. A program that is idle in the baseline may be this busy in an outage. */
#define FIRST_CHECK (UINT64_C(1) << 18)
/* Catching up after a fault takes a few times the usual work, but only for part of a run. */
#define FACTOR 8
/* Stopping a run that waits for recovery fails the search, so such a run may do more. */
#define RECOVERY_WAIT_MIN (4 * FIRST_CHECK)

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
    if (work.units < FIRST_CHECK << x->checks || w->failed)
        return;
    x->checks++;
    (void)world_check_history_so_far(w, true);
    /* A run that waits for recovery is longer, and may do as much more. */
    const uint64_t usual = x->baseline.units * (1 + work.time / (x->baseline.time + 1));
    if (usual == 0 || work.units < FACTOR * usual || w->failed ||
        (recovery_wait_has_begun(w) && work.units < RECOVERY_WAIT_MIN))
        return;
    x->has_stopped = true;
    (void)snprintf(text, sizeof text,
                   "the run was stopped after %" PRIu64 " ms, and %" PRIu64
                   " times the work of one without added faults",
                   w->now / MUSTER_MILLISECOND, work.units / x->baseline.units);
    world_fail_with(w, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS, EVIDENCE(FLOOD), text,
                    (struct muster_mark){0});
}
