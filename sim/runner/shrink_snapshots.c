/* SPDX-License-Identifier: Apache-2.0 */
/* See shrink_snapshots.h. */
#include "sim/runner/shrink_snapshots.h"

#include "sim/control.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/shrink/one_try.h"

#include <assert.h>
#include <string.h>

struct try_job {
    const struct muster_registry *registry;
    struct muster_shrink_try try;
    struct muster_shrink_outcome outcome; /* of the last run */
    /* From scratch. That outcome is in shared memory, to survive a crash of the worker. */
    struct muster_run_order order;
};

static void remove_faults(const void *data, struct muster_scenario *s, struct muster_memory *m)
{
    if (((const struct try_job *)data)->try.is_control)
        *s = muster_without_added_faults(s, muster_finding_own_entries(s->root, m), m);
}

static void run_try(void *data, const char *text, struct muster_shared_start *start)
{
    struct try_job *job = data;
    struct muster_run_order order = job->order;
    if (start) {
        job->try.text = text;
        struct muster_scenario *s = muster_shrink_load(&job->try, job->registry, &job->outcome);
        assert(s);
        remove_faults(job, s, &start->memory);
        order.scenario = s;
        order.arena = start->arena;
        order.start = start;
        order.outcome = &job->outcome;
    }
    (void)muster_judge_run(&order, &(struct muster_verdict){0});
    if (!start) /* it may be the repeat of a run from a snapshot */
        job->outcome = *order.outcome;
}

/* Only for MUSTER_SNAPSHOTS=check; the result of shrinking is confirmed from scratch anyway. */
static bool agrees(void *data, const void *from_snapshot)
{
    const struct try_job *job = data, *other = from_snapshot;
    const struct muster_shrink_outcome *a = job->order.outcome, *b = &other->outcome;
    return a->failed_at == b->failed_at && a->events == b->events && strcmp(a->text, b->text) == 0;
}

static void simulate(struct muster_shrink_pool *p, const struct muster_shrink_try *t,
                     const struct muster_scenario *s, muster_time until,
                     struct muster_shrink_outcome *o)
{
    static struct try_job data;
    data = (struct try_job){
        p->registry, *t,
        .order = {s, t->seed, &p->arena, .poison = MUSTER_TRY_POISON, .until = t->until,
                  .purpose = p->is_sampling ? MUSTER_FOR_RATE : MUSTER_FOR_SHRINKING,
                  .shortcuts = t->shortcuts, .outcome = o}};
    if (t->is_control)
        data.order = (struct muster_run_order){s, t->seed, &p->arena, .purpose = MUSTER_FOR_CONTROL,
                                               .shortcuts = t->shortcuts & MUSTER_SHORT_WAITS,
                                               .outcome = o};
    const bool shares_start = p->uses_snapshots && (!p->is_sampling || t->shares_setup);
    const struct muster_snapshot_job job = {shares_start ? s : NULL,
                                            .text = t->text,
                                            .seed = t->seed,
                                            .until = until,
                                            .slack = until / 2,
                                            .run = run_try,
                                            .data = &data,
                                            .size = sizeof data,
                                            .agrees = agrees,
                                            .is_costly = true,
                                            .purpose = data.order.purpose,
                                            .adapt = remove_faults};
    if (muster_snapshots_run(&job))
        *o = data.outcome;
}

void muster_shrink_run_in_pool(struct muster_shrink_pool *p, const struct muster_shrink_try *t,
                               struct muster_shrink_outcome *o)
{
    struct muster_memory m = {0};
    struct muster_scenario *s = muster_shrink_load(t, p->registry, o);
    /* Programs are shrunk without snapshots once an outcome from one has proved wrong. */
    const bool trusts_cache = s && (p->uses_snapshots || !muster_runner_confirms(s));
    if (s) {
        struct muster_scenario run = *s;
        if (t->is_control)
            run = muster_without_added_faults(s, muster_finding_own_entries(s->root, &m), &m);
        const struct muster_shrink_try plain = {.seed = t->seed};
        const bool is_known = t->is_control ? muster_judge_recall(&run, &plain, o)
                                            : trusts_cache && muster_judge_recall(s, t, o);
        const bool changes_checks = run.expect_failure != s->expect_failure;
        if (!is_known)
            simulate(p, t, &run, changes_checks ? 0 : muster_snapshots_time_for(s), o);
    }
    muster_memory_free(&m);
    muster_scenario_free(s);
}
