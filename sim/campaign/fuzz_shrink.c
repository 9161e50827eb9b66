/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinks the findings of `muster fuzz` before they are written. */
#include "sim/campaign/fuzz.h"

#include "sim/runner/budget.h"

#include <stdio.h>

/* The budget for a finding: a few seconds of one processor for three members. Counted in runs and
 * events, so that findings do not depend on the machine; the time limit is for runs that never end.
 */
#define RUNS_MAX   2000
#define EVENTS_MAX UINT64_C(20000000)
#define TIME_MAX   (60 * MUSTER_SECOND)
/* How long a campaign may continue after its default time to shrink its last findings. */
#define TIME_OVER (10 * MUSTER_SECOND)

/* While the search goes on, all findings together get the budget divided by this. */
#define SHARE 3
#define BLAME_RUNS 6 /* with a trace, and a confirmation before them */

static bool has_budget(const struct muster_fuzz_request *r)
{
    return r->shrink_time == 0 && !r->is_default_time && (r->time > 0 || r->cpu_time > 0);
}

/* What is left of that share, in ns; MUSTER_NEVER if it does not apply. */
static muster_dur share_left(const struct muster_fuzz *x)
{
    const struct muster_fuzz_request *r = &x->request;
    muster_dur left = MUSTER_NEVER;
    if (!has_budget(r) || !x->shrinker->shares_budget)
        return left;
    if (r->time > 0) /* the other workers search meanwhile */
        left = muster_time_since(r->time / SHARE / x->shrinker->jobs * r->jobs,
                                 x->shrinking_took + muster_runner_now() - x->shrinking_since);
    const muster_dur cpu = x->shrinking_cpu + muster_jobs_cpu(); /* this worker only shrinks */
    return r->cpu_time > 0 ? muster_time_min(left, muster_time_since(r->cpu_time / SHARE, cpu))
                           : left;
}

static muster_time deadline(const struct muster_fuzz *x)
{
    if (has_budget(&x->request) && x->request.stops_at_first)
        return MUSTER_NEVER;
    muster_dur own = x->request.shrink_time > 0 ? x->request.shrink_time : TIME_MAX;
    muster_time at = muster_runner_now() + own;
    muster_time last = x->started + x->request.time + TIME_OVER;
    if (x->shrinks_until > 0)
        return x->shrinks_until;
    if (x->request.is_default_time && x->request.shrink_time > 0)
        return at;
    return x->draws && x->request.is_default_time && last < at ? last : at;
}

struct shrinking {
    const struct muster_fuzz *fuzz;
    struct muster_shrink_pool *pool;
};

/* Some of it is kept for the runs that name a damaged file, unless they would need most. */
static muster_dur time_left(const struct muster_shrink_pool *pool)
{
    const struct muster_fuzz *x = ((const struct shrinking *)pool->cookie)->fuzz;
    const bool may_lose_data = (x->queue->faults & (FAULT(CRASH) | FAULT(CRASH_TORN))) &&
                               x->frames[x->queue->frame].real_programs;
    const muster_dur left = share_left(x), kept = BLAME_RUNS * x->run_cost;
    const muster_dur budget = muster_time_max(x->request.time, x->request.cpu_time);
    return left == MUSTER_NEVER || !may_lose_data || kept > budget / SHARE / 2
               ? left
               : muster_time_since(left, kept);
}

/* A rate may take half as long again as `--shrink-time`, and so may this. */
muster_dur muster_fuzz_time_for_blame(const struct muster_fuzz *x)
{
    const muster_dur own = x->request.shrink_time > 0 ? x->request.shrink_time : TIME_MAX;
    const muster_dur left = muster_time_min(muster_budget_left(), share_left(x));
    return x->request.shrinks ? muster_time_min(left, own / 2) : 0;
}

/* The search goes on meanwhile, with some of the workers and from the same CPU budget. */
static void exchange_with_parent(const struct muster_shrink_pool *pool)
{
    const struct shrinking *s = pool->cookie;
    const struct muster_fuzz *x = s->fuzz;
    s->pool->jobs = x->shrinker->jobs;
    x->shrinker->cpu = muster_jobs_cpu();
    x->shrinker->reserve = muster_time_max(x->shrinker->reserve, pool->reserve);
    x->shrinker->progress = *pool;
}

/* The rate takes several runs from scratch, for which the user need not wait. */
static void report_shrunk(const void *cookie, struct muster_finding_file *shrunk)
{
    const struct muster_fuzz *x = cookie;
    if (muster_finding_save(shrunk) != 0 || x->shrinker->is_shrunk)
        return;
    snprintf(x->shrinker->message, sizeof x->shrinker->message, "%s", shrunk->failure.text);
    x->shrinker->is_shrunk = true;
}

bool muster_fuzz_shrink(const struct muster_fuzz *x, struct muster_finding_file *file)
{
    const bool timed = x->request.shrink_time > 0;
    const muster_dur last_runs = muster_time_max(MUSTER_RESERVED_RUNS * x->run_cost,
                                                 x->queue->cpu + x->queue->cpu / 2);
    if (muster_time_min(muster_budget_left(), share_left(x)) <= last_runs + x->run_cost) {
        x->say("note: no time was left to shrink '%s'; `muster shrink` does that", file->path);
        return false;
    }
    struct muster_shrink_pool pool = {.on_run = exchange_with_parent,
                                      .time_left = time_left,
                                      .is_punctual = timed,
                                      .run_cost = x->run_cost,
                                      .last_runs = last_runs,
                                      .runs_max = timed ? 0 : RUNS_MAX,
                                      .events_max = timed ? 0 : EVENTS_MAX};
    pool.deadline = deadline(x);
    const struct shrinking shrinking = {x, &pool};
    pool.cookie = &shrinking;
    exchange_with_parent(&pool);
    pool.sample_time = (timed ? x->request.shrink_time : TIME_MAX) / 2;
    /* An evicted shard must leave its draft, which is shrunk in full later. */
    file->on_shrunk = x->request.is_shard ? NULL : report_shrunk;
    file->cookie = x;
    const char *duplicates[MUSTER_FUZZ_FINDINGS_MAX + 1] = {NULL};
    for (uint32_t i = 0, count = 0; i < x->settled; i++)
        if (x->findings[i].path[0] && !x->frames[x->findings[i].frame].adapts)
            duplicates[count++] = x->findings[i].shrunk;
    return muster_finding_shrink(file, &pool, "muster fuzz", duplicates) == MUSTER_SHRUNK;
}
