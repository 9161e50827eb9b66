/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the tries of a search in workers. */
#include "sim/runner/shrink_pool.h"
#include "sim/runner/budget.h"
#include "sim/runner/jobs.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/shrink_snapshots.h"
#include "sim/runner/watchdog.h"
#include "sim/shrink/failure_rate.h"
#include "sim/shrink/one_try.h"

#include <assert.h>
#include <err.h>
#include <string.h>
#include <sys/resource.h>

#define SHARED (MUSTER_SHRINK_BATCH_MAX * sizeof(struct muster_shrink_outcome))

/* Until the nearest limit that the user has set, or MUSTER_NEVER. */
static muster_dur time_left(const struct muster_shrink_pool *p)
{
    muster_dur left = muster_budget_left();
    if (p->time_left)
        left = muster_time_min(left, p->time_left(p));
    if (p->is_punctual && p->deadline != MUSTER_NEVER)
        left = muster_time_min(
            left, muster_time_since(p->deadline + p->sample_time, muster_runner_now()));
    if (p->is_punctual && p->cpu_deadline > 0)
        left = muster_time_min(
            left, muster_time_since(p->cpu_deadline + p->sample_time, muster_budget_own_cpu()));
    return left;
}

/* The first run shows what the last ones will cost, unless it was known or had a snapshot. */
static void plan_time(struct muster_shrink_pool *p, muster_dur left_before, muster_time began)
{
    const muster_dur left = time_left(p);
    const muster_dur cost =
        muster_time_min(muster_time_since(left_before, left), muster_runner_now() - began);
    p->reserve = 1 + muster_time_max(MUSTER_RESERVED_RUNS * muster_time_max(cost, p->run_cost),
                                     p->last_runs);
    p->sample_share = muster_time_min(muster_time_since(left, p->reserve) / 3, p->sample_time);
    if (p->sample_share < MUSTER_RATE_FAILURES * p->run_cost)
        p->sample_share = 0; /* too few runs to give a rate */
}

static bool is_out_of_time(void *cookie, const struct muster_jobs_range *)
{
    struct muster_shrink_pool *p = cookie;
    p->is_late = p->is_late || time_left(p) < p->reserve;
    return p->is_late;
}

static bool is_over(void *cookie)
{
    struct muster_shrink_pool *p = cookie;
    p->interrupted = p->interrupted || muster_interrupted || (p->stop && *p->stop);
    return p->interrupted || p->failed || p->is_late ||
           time_left(p) < p->reserve + (p->is_sampling ? 0 : p->sample_share) ||
           muster_time_since(muster_runner_now(), p->overtime) >= p->deadline ||
           (p->cpu_deadline > 0 && muster_jobs_cpu() >= p->cpu_deadline + p->overtime);
}

static bool is_budget_spent(void *cookie)
{
    const struct muster_shrink_pool *p = cookie;
    return is_over(cookie) || (p->runs_max > 0 && p->runs_spent >= p->runs_max) ||
           (p->events_max > 0 && p->events_spent >= p->events_max);
}

/* ---- in a worker ---- */

static bool open_worker(void *cookie)
{
    struct muster_shrink_pool *p = cookie;
    const struct rlimit none = {0, 0};
    setrlimit(RLIMIT_CORE, &none); /* shrinking a crash causes hundreds of them */
    return muster_arena_map(&p->arena, MUSTER_RUNNER_ARENA, NULL) == 0;
}

static void run_try(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct muster_shrink_pool *p = cookie;
    const uint32_t i = result->scenario;
    memset(result, 0, sizeof *result);
    result->scenario = i;
    result->seed = seed;
    muster_shrink_run_in_pool(p, &p->tries[i], &p->outcomes[i]);
    const struct muster_shrink_outcome *o = &p->outcomes[i];
    if (o->cause == MUSTER_CAUSE_MACHINE)
        muster_run_result_fail(result, o->cause, o->property, o->text);
}

/* ---- in the parent ---- */

static bool is_needed(void *cookie, const struct muster_jobs_range *range)
{
    struct muster_shrink_pool *p = cookie;
    return !p->failed && range->scenario < p->found &&
           !(p->count == 1 ? is_out_of_time(p, range) : is_over(p));
}

/* The try that fills the quota, or p->count as long as that is unknown. */
static uint32_t find_decisive(const struct muster_shrink_pool *p)
{
    uint32_t hits = 0;
    for (uint32_t i = 0; i < p->count && p->done[i]; i++) {
        hits += p->wanted(p->goal, &p->outcomes[i]);
        if (hits == p->quota.hits || i + 1 - hits == p->quota.misses)
            return i;
    }
    return p->count;
}

static void on_result(void *cookie, const struct muster_run_result *result)
{
    struct muster_shrink_pool *p = cookie;
    struct muster_shrink_outcome *o = &p->outcomes[result->scenario];
    p->runs++;
    p->stats.runs++;
    p->done[result->scenario] = true;
    if (result->hung)
        muster_watchdog_shorten(); /* most of the next tries will hang, too */
    if (result->code != MUSTER_REPORT_PASSED && o->loaded)
        muster_try_crashed(o, &result->evidence, result->text);
    if (p->is_sampling)
        p->found = find_decisive(p);
    else if (result->scenario < p->found && p->wanted(p->goal, o))
        p->found = result->scenario;
    if (p->on_run)
        p->on_run(p);
}

/* Count the budget spent. Tries after the first wanted one do not count: whether they ran depends
 * on timing. */
static void count_spent(struct muster_shrink_pool *p)
{
    for (uint32_t i = 0; i < p->count && i <= p->found; i++) {
        p->runs_spent++;
        p->events_spent += p->outcomes[i].events;
    }
}

static uint32_t run_batch(void *cookie, const struct muster_shrink_try *tries, uint32_t count,
                          bool (*wanted)(const void *goal, const struct muster_shrink_outcome *o),
                          const void *goal, struct muster_shrink_outcome *ret, uint64_t *runs)
{
    struct muster_shrink_pool *p = cookie;
    struct muster_jobs_range ranges[MUSTER_SHRINK_BATCH_MAX];
    for (uint32_t i = 0; i < count; i++)
        ranges[i] = (struct muster_jobs_range){i, tries[i].seed, tries[i].seed};
    memset(p->outcomes, 0, count * sizeof *p->outcomes);
    memset(p->done, 0, sizeof p->done);
    p->tries = tries;
    p->count = p->found = count;
    p->wanted = wanted;
    p->goal = goal;
    p->runs = 0;
    const struct muster_jobs jobs = {
        .workers = p->jobs < count ? p->jobs : count,
        .ranges = ranges,
        .count = count,
        .say = p->say,
        .cookie = p,
        .open = open_worker,
        .work = run_try,
        .wanted = is_needed,
        .done = on_result,
        .abandons = is_out_of_time,
    };
    const muster_dur left = time_left(p);
    const muster_time began = muster_runner_now();
    enum muster_jobs_end end = muster_jobs_run(&jobs);
    if (p->reserve == 0)
        plan_time(p, left, began);
    p->interrupted = p->interrupted || end == MUSTER_JOBS_INTERRUPTED;
    p->failed = p->failed || end == MUSTER_JOBS_FAILED;
    *runs += p->runs;
    count_spent(p);
    if (p->found < count)
        *ret = p->outcomes[p->found];
    return p->found;
}

static uint32_t sample(void *cookie, const struct muster_shrink_try *tries, uint32_t count,
                       bool (*wanted)(const void *goal, const struct muster_shrink_outcome *o),
                       const void *goal, struct muster_shrink_quota quota, bool is_final,
                       bool *hits)
{
    struct muster_shrink_pool *p = cookie;
    struct muster_shrink_outcome unused;
    uint64_t runs = 0;
    uint32_t ran = 0;
    assert(quota.hits > 0 && quota.misses > 0);
    p->is_sampling = true;
    p->quota = quota;
    p->overtime = is_final ? p->sample_time : p->sample_time / 2;
    run_batch(p, tries, count, wanted, goal, &unused, &runs);
    p->is_sampling = false;
    p->overtime = 0;
    for (; ran < count && ran <= p->found && p->done[ran]; ran++)
        hits[ran] = wanted(goal, &p->outcomes[ran]);
    return ran;
}

static void on_progress(void *cookie, const struct muster_shrink_stats *stats)
{
    struct muster_shrink_pool *p = cookie;
    p->stats = *stats;
    if (p->progress)
        p->progress(stats);
}

const struct muster_shrink_ops *muster_shrink_pool_open(struct muster_shrink_pool *p)
{
    if (!p->say)
        p->say = warnx;
    muster_cache_open();
    p->reserve = p->sample_share = 0;
    p->is_late = false;
    p->outcomes = muster_subprocess_share(SHARED);
    if (!p->outcomes) {
        p->say("out of memory");
        return NULL;
    }
    p->ops = (struct muster_shrink_ops){p, run_batch, is_budget_spent, on_progress, sample};
    return &p->ops;
}

void muster_shrink_pool_close(struct muster_shrink_pool *p)
{
    muster_subprocess_unshare(p->outcomes, SHARED);
    p->outcomes = NULL;
}
