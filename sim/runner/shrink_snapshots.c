/* SPDX-License-Identifier: Apache-2.0 */
/* See shrink_snapshots.h. */
#include "sim/runner/shrink_snapshots.h"

#include "sim/luck.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/finding_key.h"
#include "sim/shrink/one_try.h"

#include <assert.h>
#include <string.h>

struct try_job {
    const struct muster_registry *registry;
    struct muster_shrink_try try;
    struct muster_shrink_outcome outcome; /* from a snapshot */
    /* From scratch. That outcome is in shared memory, to survive a crash of the worker. */
    struct muster_run_order order;
};

static void run_try(void *data, const char *text, struct muster_shared_start *start)
{
    struct try_job *job = data;
    struct muster_run_order order = job->order;
    if (start) {
        job->try.text = text;
        order.scenario = muster_shrink_load(&job->try, job->registry, &job->outcome);
        order.arena = start->arena;
        order.start = start;
        order.outcome = &job->outcome;
    }
    assert(order.scenario);
    (void)muster_judge_run(&order, &(struct muster_verdict){0});
}

/* Only for MUSTER_SNAPSHOTS=check; the result of shrinking is confirmed from scratch anyway. */
static bool agrees(void *data, const void *from_snapshot)
{
    const struct try_job *job = data, *other = from_snapshot;
    const struct muster_shrink_outcome *a = job->order.outcome, *b = &other->outcome;
    return a->failed_at == b->failed_at && a->events == b->events && strcmp(a->text, b->text) == 0;
}

/* Somewhat before the first fault, which later tries may round down. 0: there is none. */
static muster_time end_of_start(const struct muster_scenario *s)
{
    muster_time first = MUSTER_NEVER;
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].at > 0)
            first = muster_time_min(first, s->timeline[i].at);
    const uint32_t own = s->change_count > 1 && s->changes[0].is_start_up;
    if (s->change_count > 0 && s->changes[own].at <= first)
        return s->changes[own].at;
    return first == MUSTER_NEVER ? 0 : first - first / 4;
}

static void simulate(struct muster_shrink_pool *p, const struct muster_shrink_try *t,
                     const struct muster_scenario *s, struct muster_shrink_outcome *o)
{
    static struct try_job data;
    data = (struct try_job){
        p->registry, *t,
        .order = {s, t->seed, &p->arena, .poison = MUSTER_TRY_POISON, .until = t->until,
                  .purpose = p->is_sampling ? MUSTER_FOR_RATE : MUSTER_FOR_SHRINKING,
                  .skipped = (t->skips_signs ? MUSTER_TOPIC(SIGNS_USUAL) : 0) |
                             (t->skips_controls ? MUSTER_TOPIC(LOST_ITEMS) : 0),
                  .outcome = o}};
    /* A failure rate must hold for fresh start-ups. */
    const struct muster_snapshot_job job = {p->uses_snapshots && !p->is_sampling ? s : NULL,
                                            .text = t->text,
                                            .seed = t->seed,
                                            .until = end_of_start(s),
                                            .slack = end_of_start(s) / 2,
                                            .run = run_try,
                                            .data = &data,
                                            .size = sizeof data,
                                            .agrees = agrees,
                                            .is_costly = true,
                                            .purpose = data.order.purpose};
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
    if (s && t->is_control)
        muster_judge_control(s, muster_finding_own_entries(s->root, &m), t->seed, &p->arena, o);
    else if (s && !(trusts_cache && muster_judge_recall(s, t, o)))
        simulate(p, t, s, o);
    muster_memory_free(&m);
    muster_scenario_free(s);
}
