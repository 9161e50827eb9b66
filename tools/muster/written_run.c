/* SPDX-License-Identifier: Apache-2.0 */
/* See written_run.h. */
#include "tools/muster/written_run.h"

#include "sim/hosts/command/command_process.h"
#include "sim/runner/budget.h"
#include "sim/scenario/search_keys.h"
#include "sim/world/merge_mistakes.h"
#include "sim/world/redaction.h"
#include "tools/muster/options.h"

#include <string.h>

#define SAMPLES 3

struct seeds {
    struct muster_written_run *run;
    const struct muster_written_request *request;
    struct muster_runner runner;
    uint64_t first, last, started;
    muster_time deadline;
    uint32_t job_count; /* in a worker, like their names */
    char jobs[160];
};

/* Options such as --with are among the sources, like those of the search. Null after a message. */
static struct muster_scenario *load_as_written(const struct muster_written_request *request)
{
    const struct muster_scenario *searched = request->scenario;
    struct muster_sources sources = {0};
    struct muster_diagnostics d = {0};
    for (const struct muster_source *one = searched->sources.first; one; one = one->next)
        if (strcmp(one->path, MUSTER_SEARCH) != 0 && strcmp(one->path, MUSTER_SEARCH_STRICT) != 0)
            muster_source_add(&sources, one->path, one->text, one->size);
    struct muster_scenario *s =
        muster_scenario_load(searched->path, &sources, request->registry, &d);
    if (!s)
        muster_diagnostics_print(&d, stderr);
    else if (!searched->expect_failure)
        s->expect_failure = NULL;
    muster_sources_free(&sources);
    return s;
}

/* ---- in a worker ---- */

static bool open_worker(void *cookie)
{
    return muster_runner_open(&((struct seeds *)cookie)->runner);
}

/* An entry that finds nothing to act on ends its run, which could hide a later failure. */
static void run_leniently(struct seeds *x, uint64_t seed, struct muster_run_result *result)
{
    struct muster_memory m = {0};
    struct muster_scenario s = *x->run->scenario;
    struct muster_entry *timeline = muster_memory_take(&m, s.entry_count * sizeof *timeline);
    for (uint32_t i = 0; i < s.entry_count; i++) {
        timeline[i] = s.timeline[i];
        timeline[i].optional = true;
    }
    s.timeline = timeline;
    s.lenient = true;
    muster_runner_run(&x->runner, &s, seed, NULL, result);
    muster_memory_free(&m);
}

/* A known finding has the search's keys, with which the same bug may violate another property. */
static bool is_known(struct seeds *x, const struct muster_run_result *failure)
{
    const struct muster_written_request *r = x->request;
    struct muster_run_result searched = {0};
    if (r->is_known(r->cookie, r->scenario, failure))
        return true;
    muster_runner_run(&x->runner, r->scenario, failure->seed, NULL, &searched);
    return searched.code != 0 && r->is_known(r->cookie, r->scenario, &searched);
}

/* A pattern that captures a timestamp or a request id never sees the same job twice. */
static void sample_job(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct seeds *x = cookie;
    char name[512];
    if (r->kind != MUSTER_EVENT_NOTE + MUSTER_SERVICE_JOB_DONE || r->data.size == 0 ||
        x->job_count++ >= SAMPLES)
        return;
    const size_t used = strlen(x->jobs);
    (void)snprintf(name, sizeof name, "%.*s", (int)r->data.size, (const char *)r->data.at);
    muster_redact_text(muster_world_scenario(w)->redaction, name);
    (void)snprintf(x->jobs + used, sizeof x->jobs - used, "%s'%.44s%s'", used > 0 ? ", " : "", name,
                   strlen(name) > 44 ? "…" : "");
}

static void run_seed(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct seeds *x = cookie;
    const bool samples = seed == x->first && muster_service_is_virtual(x->run->scenario);
    x->runner.watch = samples ? sample_job : NULL;
    x->runner.watch_cookie = x;
    muster_runner_run(&x->runner, x->run->scenario, seed, NULL, result);
    if (samples && x->job_count > 0)
        muster_goals_remark(&x->run->tally->goals, MUSTER_GOAL_FACT, false,
                            "`acts` captured %s; a repeated job must have the same name", x->jobs);
    if (result->cause == MUSTER_CAUSE_UNEXERCISED || result->cause == MUSTER_CAUSE_TIMELINE)
        run_leniently(x, seed, result);
    if (result->code != 0 && x->request->is_known && is_known(x, result))
        *result = (struct muster_run_result){.seed = seed};
}

/* ---- in the parent ---- */

static bool next_seed(void *cookie, uint32_t busy, struct muster_jobs_range *range)
{
    struct seeds *x = cookie;
    (void)busy;
    if (x->started > x->last - x->first || x->run->failure.code != 0 ||
        (x->started > 0 && (muster_runner_now() >= x->deadline || muster_budget_is_half_spent())))
        return false;
    const uint64_t seed = x->first + x->started++;
    *range = (struct muster_jobs_range){.first = seed, .last = seed};
    return true;
}

static void take_result(void *cookie, const struct muster_run_result *result)
{
    const struct seeds *x = cookie;
    const struct muster_written_request *r = x->request;
    struct muster_run_result *failure = &x->run->failure;
    muster_mistakes_merge(&x->run->mistakes, &result->mistakes);
    if (result->cause == MUSTER_CAUSE_CRASH && r->is_known &&
        r->is_known(r->cookie, r->scenario, result))
        return; /* its worker could not ask */
    if (result->code != 0 && (failure->code == 0 || result->seed < failure->seed))
        *failure = *result;
}

enum muster_jobs_end muster_written_run(struct muster_written_run *x,
                                        const struct muster_written_request *request)
{
    const struct muster_scenario *s = request->scenario;
    *x = (struct muster_written_run){.scenario = load_as_written(request),
                                     .tally = muster_check_tally_open(s)};
    struct seeds seeds = {
        .run = x,
        .request = request,
        .runner.tally = x->tally,
        .runner.checks_only_failures = request->is_checked_later,
        .first = request->seed ? *request->seed : s->seed_first,
        .last = request->seed ? *request->seed : s->seed_last,
        .deadline =
            request->time ? muster_time_add(muster_runner_now(), request->time) : MUSTER_NEVER};
    const uint32_t most = request->jobs ? request->jobs : muster_jobs_default();
    const struct muster_jobs jobs = {
        .workers = (uint32_t)muster_time_min(most - 1, seeds.last - seeds.first) + 1,
        .say = muster_options_say,
        .cookie = &seeds,
        .open = open_worker,
        .work = run_seed,
        .next = next_seed,
        .done = take_result};
    fflush(stdout);
    const enum muster_jobs_end end = x->scenario ? muster_jobs_run(&jobs) : MUSTER_JOBS_FAILED;
    x->lacks_seeds = seeds.started <= s->seed_last - s->seed_first;
    return end;
}

void muster_written_run_close(struct muster_written_run *x)
{
    muster_check_tally_close(x->tally);
    muster_scenario_free(x->scenario);
    *x = (struct muster_written_run){0};
}
