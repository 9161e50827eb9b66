/* SPDX-License-Identifier: Apache-2.0 */
/* See shrink_snapshots.h. */
#include "sim/runner/shrink_snapshots.h"

#include "sim/luck.h"
#include "sim/runner/snapshots.h"
#include "sim/shrink/one_try.h"
#include "sim/shrink/search_inside.h"

#include <assert.h>
#include <string.h>

static bool uses_snapshots;

/* ---- in a worker ---- */

struct try_job {
    const struct muster_registry *registry;
    struct muster_shrink_try try;
    struct muster_shrink_outcome outcome; /* from a snapshot */
    /* From scratch. That outcome is in shared memory, to survive a crash of the worker. */
    const struct muster_scenario *scenario;
    struct muster_arena *arena;
    struct muster_shrink_outcome *shared;
};

static void run_try(void *data, const char *text, struct muster_shared_start *start)
{
    struct try_job *job = data;
    struct muster_shrink_outcome *o = start ? &job->outcome : job->shared;
    job->try.text = text;
    const struct muster_scenario *s =
        start ? muster_shrink_load(&job->try, job->registry, o) : job->scenario;
    assert(s);
    muster_shrink_run_loaded(s, &job->try, start ? start->arena : job->arena, start, o);
}

static bool agrees(void *data, const void *from_snapshot)
{
    const struct try_job *job = data, *other = from_snapshot;
    const struct muster_shrink_outcome *a = job->shared, *b = &other->outcome;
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

void muster_shrink_run_in_pool(struct muster_shrink_pool *p, const struct muster_shrink_try *t,
                               struct muster_shrink_outcome *o)
{
    static struct try_job data;
    struct muster_scenario *s = muster_shrink_load(t, p->registry, o);
    if (!s)
        return;
    data = (struct try_job){p->registry, *t, .scenario = s, .arena = &p->arena, .shared = o};
    /* A failure rate must hold for fresh start-ups. */
    const struct muster_snapshot_job job = {uses_snapshots && !p->is_sampling ? s : NULL,
                                            .text = t->text,
                                            .seed = t->seed,
                                            .until = end_of_start(s),
                                            .slack = end_of_start(s) / 2,
                                            .run = run_try,
                                            .data = &data,
                                            .size = sizeof data,
                                            .agrees = agrees};
    if (muster_snapshots_run(&job) && data.outcome.loaded)
        *o = data.outcome;
    muster_scenario_free(s);
}

/* ---- in the parent ---- */

static bool violates(const void *property, const struct muster_shrink_outcome *o)
{
    return muster_shrink_fails(o) && strcmp(o->property, property) == 0;
}

/* Also true if there was no time for the run. */
static bool fails_again(struct muster_shrink_pool *p, const struct muster_shrink_result *r)
{
    const struct muster_shrink_try try = {
        .text = r->text, .size = r->size, .seed = r->seed, .limits = MUSTER_SHRINK_ANY};
    struct muster_shrink_outcome unused;
    uint64_t runs = 0;
    return p->ops.run(p, &try, 1, violates, r->outcome.property, &unused, &runs) == 0 || runs == 0;
}

int muster_shrink_with_snapshots(struct muster_shrink_pool *p,
                                 const struct muster_shrink_request *request,
                                 struct muster_memory *memory, struct muster_shrink_result *ret)
{
    uses_snapshots = shrink_runs_programs(muster_doc_get(request->root, "cluster"));
    const bool has_opened = uses_snapshots && muster_snapshots_open(p->jobs, p->registry, p->say);
    const uint64_t used_before = muster_snapshots_used();
    const int error = muster_shrink(request, memory, ret);
    const bool has_used = muster_snapshots_used() > used_before;
    uses_snapshots = false;
    if (has_opened)
        muster_snapshots_close();
    if (!has_used || p->interrupted || (!error && fails_again(p, ret)))
        return error;
    if (p->interrupted) /* the last run was killed, and shows nothing */
        return error;
    if (!error)
        p->say("the shrunk scenario fails only from a start-up snapshot; shrinking it without one");
    return muster_shrink(request, memory, ret);
}
