/* SPDX-License-Identifier: Apache-2.0 */
/* Runs one input of `muster fuzz` in a worker: from its start, or from the snapshot that an earlier
 * branch of the same trunk has left. Both give the same run. */
#include "sim/runner/fuzz.h"
#include "sim/runner/watchdog.h"
#include "sim/world/branch.h"

#include <stdlib.h>

#define POISON_FIRST 0 /* the cheapest, for most runs are carried out once */

/* A worker's one snapshot. It is of the world in the first arena, and goes with that world. */
static struct {
    struct muster_scenario *scenario; /* owned; null: there is no snapshot */
    struct muster_world *world;
    struct muster_fuzz_watch watch; /* as it was at the snapshot */
    void *snapshot;                 /* MUSTER_FUZZ_SNAPSHOT_MAX bytes */
} trunk;

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_fuzz_watch *x = cookie;
    if (r->kind < MUSTER_EVENT_WORLD)
        return; /* most records are inputs and effects, which coverage and signature ignore */
    uint32_t known = x->coverage.fresh_count;
    muster_coverage_record(&x->coverage, w, r);
    while (known < x->coverage.fresh_count)
        x->told->fresh_at[known++] = r->time;
    muster_signature_record(&x->signature, r);
}

/* The same for a run that is compared with a second one. */
static void on_logged_record(void *cookie, const struct muster_world *w,
                             const struct muster_record *r)
{
    const struct muster_fuzz_watch *x = cookie;
    muster_run_log_keep(x->log, w, r);
    on_record(cookie, w, r);
}

/* Cells from before the snapshot are not reported again: the input that took it comes earlier. */
static struct muster_world *go_on_from_snapshot(const struct muster_scenario *s,
                                                struct muster_fuzz_watch *watch)
{
    struct muster_fuzz_told *told = watch->told;
    *watch = trunk.watch;
    watch->told = told;
    watch->coverage.fresh = told->fresh;
    watch->coverage.fresh_count = 0;
    muster_world_restore(trunk.world, trunk.snapshot);
    return muster_world_branch(trunk.world, s) ? trunk.world : NULL;
}

static struct muster_world *begin_anew(struct muster_arena *a, const struct muster_scenario *s)
{
    muster_scenario_free(trunk.scenario);
    trunk.scenario = NULL;
    muster_arena_reset(a, POISON_FIRST);
    return muster_world_create(a, s, s->seed_first);
}

/* Run until the branch point, and keep the world as it is there, if it is small enough. */
static void take_snapshot(struct muster_world *w, struct muster_scenario *s,
                          const struct muster_fuzz_watch *watch)
{
    if (!muster_world_run(w, muster_branch_point(s)) ||
        muster_world_snapshot_size(w) > MUSTER_FUZZ_SNAPSHOT_MAX)
        return;
    if (!trunk.snapshot && !(trunk.snapshot = malloc(MUSTER_FUZZ_SNAPSHOT_MAX)))
        return;
    muster_world_snapshot(w, trunk.snapshot);
    trunk.scenario = s;
    trunk.world = w;
    trunk.watch = *watch;
}

bool muster_fuzz_run_world(struct muster_fuzz *x, struct muster_scenario *s,
                           struct muster_fuzz_watch *watch, struct muster_verdict *ret_verdict)
{
    /* A run that is compared with a second one needs all its records. */
    const bool is_branch = s->change_count > 0 && x->takes_snapshots && !watch->log;
    const bool goes_on = is_branch && trunk.scenario && muster_branch_fits(trunk.scenario, s);
    struct muster_world *w =
        goes_on ? go_on_from_snapshot(s, watch) : begin_anew(&x->runner.first, s);
    if (!w)
        return false;
    muster_world_sink(w, watch->log ? on_logged_record : on_record, watch);
    muster_watchdog_begin(&x->runner.first);
    if (is_branch && !goes_on)
        take_snapshot(w, s, watch);
    while (muster_world_run(w, MUSTER_NEVER))
        continue;
    muster_world_finish(w, ret_verdict);
    muster_watchdog_end();
    return true;
}

void muster_fuzz_release_scenario(struct muster_scenario *s)
{
    if (s != trunk.scenario)
        muster_scenario_free(s);
}
