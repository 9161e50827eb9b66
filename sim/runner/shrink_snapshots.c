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

struct branch_job {
    const struct muster_registry *registry;
    struct muster_shrink_try try;
    struct muster_shrink_outcome outcome;
};

static void run_in_branch(void *data, const char *text, struct muster_shared_start *start)
{
    struct branch_job *job = data;
    job->try.text = text;
    const struct muster_scenario *s = muster_shrink_load(&job->try, job->registry, &job->outcome);
    assert(s);
    muster_shrink_run_loaded(s, &job->try, start->arena, start, &job->outcome);
}

/* Somewhat before the first fault, which later tries may round down. 0: there is none. */
static muster_time end_of_start(const struct muster_scenario *s)
{
    muster_time first = MUSTER_NEVER;
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].at > 0)
            first = muster_time_min(first, s->timeline[i].at);
    if (s->change_count > 0 && s->changes[0].at <= first)
        return s->changes[0].at;
    return first == MUSTER_NEVER ? 0 : first - first / 4;
}

void muster_shrink_run_in_pool(struct muster_shrink_pool *p, const struct muster_shrink_try *t,
                               struct muster_shrink_outcome *o)
{
    static struct branch_job branch;
    struct muster_scenario *s = muster_shrink_load(t, p->registry, o);
    if (!s)
        return;
    branch.registry = p->registry;
    branch.try = *t;
    const struct muster_snapshot_job job = {.scenario = s,
                                            .text = t->text,
                                            .seed = t->seed,
                                            .until = end_of_start(s),
                                            .slack = end_of_start(s) / 2,
                                            .run = run_in_branch,
                                            .data = &branch,
                                            .size = sizeof branch};
    /* A failure rate must hold for fresh start-ups. */
    const bool has_branched = uses_snapshots && !p->is_sampling && muster_snapshots_run(&job);
    if (has_branched && !muster_snapshots_want_check()) {
        *o = branch.outcome;
    } else {
        muster_shrink_run_loaded(s, t, &p->arena, NULL, o);
        if (has_branched)
            muster_snapshots_compared(s, o->failed_at == branch.outcome.failed_at &&
                                             o->events == branch.outcome.events &&
                                             strcmp(o->text, branch.outcome.text) == 0);
    }
    muster_scenario_free(s);
}

/* ---- in the parent ---- */

static bool violates(const void *property, const struct muster_shrink_outcome *o)
{
    return muster_shrink_fails(o) && strcmp(o->property, property) == 0;
}

static bool fails_again(struct muster_shrink_pool *p, const struct muster_shrink_result *r)
{
    const struct muster_shrink_try try = {
        .text = r->text, .size = r->size, .seed = r->seed, .limits = MUSTER_SHRINK_ANY};
    struct muster_shrink_outcome unused;
    return p->ops.run(p, &try, 1, violates, r->outcome.property, &unused, &(uint64_t){0}) == 0;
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
