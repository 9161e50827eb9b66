/* SPDX-License-Identifier: Apache-2.0 */
/* See written_run.h. */
#include "tools/muster/results/written_run.h"

#include "sim/campaign/fuzz.h"
#include "sim/document/search_keys.h"
#include "sim/hosts/command/command_process.h"
#include "sim/hosts/command/output/crash_identity.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/runner/snapshots.h"
#include "sim/secrets/redaction.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/search_progress.h"

#include <stdlib.h>
#include <string.h>

#define SAMPLES 3

struct seeds {
    struct muster_written_run *run;
    const struct muster_written_request *request;
    struct muster_runner runner;
    struct muster_fuzz *campaign; /* that observes the runs; may be null */
    uint64_t first, last;
    muster_time deadline;
    /* In a worker: */
    muster_record_sink observer; /* of the campaign; may be null */
    void *observer_cookie;
    uint64_t observed; /* records that are replayed, and that it has seen already */
    bool samples_jobs;
    uint32_t job_count;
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

/* A pattern that captures a timestamp or a request id never sees the same job twice. */
static void sample_job(struct seeds *x, const struct muster_world *w, const struct muster_record *r)
{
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

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct seeds *x = cookie;
    if (x->samples_jobs)
        sample_job(x, w, r);
    if (x->observed > 0)
        x->observed--;
    else if (x->observer)
        x->observer(x->observer_cookie, w, r);
}

/* A baseline is the same run with fewer checks, except for the keys that a search adds. */
static bool passes_as_baseline(const struct seeds *x, const struct muster_run_result *result)
{
    const struct muster_scenario *searched = x->request->scenario;
    return result->code == 0 && searched->recovery == x->run->scenario->recovery &&
           !(searched->strict && result->mistakes.count > 0);
}

/* A baseline has no expectations and is lenient, but any other check would fail it, too. */
static bool fails_as_baseline(const struct seeds *x, const struct muster_run_result *result)
{
    return x->campaign && !x->request->is_known && !x->run->scenario->expect_failure &&
           !result->hung &&
           (result->cause == MUSTER_CAUSE_VIOLATION || result->cause == MUSTER_CAUSE_UNMET);
}

/* The first input repeats such a failure. One that prevents the search has no input. */
static void spare_repeat(void *cookie, const struct muster_run_result *result)
{
    struct seeds *x = cookie;
    if (fails_as_baseline(x, result) && !result->cannot_start)
        x->runner.known_hash = result->hash;
}

static void run_observed(struct seeds *x, const struct muster_scenario *s, uint64_t seed,
                         struct muster_run_result *result)
{
    const struct muster_shared_start *start = x->runner.start;
    const void *world = start ? start->arena->base : x->runner.first.base;
    if (start) {
        x->observer = start->watch;
        x->observer_cookie = start->watch_cookie;
        x->observed = start->watched;
    } else if (x->campaign) {
        x->observer = muster_fuzz_watch_baseline(x->campaign, &x->observer_cookie);
    }
    muster_runner_run(&x->runner, s, seed, NULL, result);
    x->observer = NULL;
    if (x->campaign && (passes_as_baseline(x, result) || fails_as_baseline(x, result)))
        muster_fuzz_accept_baseline(x->campaign, world);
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
    run_observed(x, &s, seed, result);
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

static void judge_seed(struct seeds *x, uint64_t seed, struct muster_run_result *result)
{
    x->samples_jobs = seed == x->first && muster_service_is_virtual(x->run->scenario);
    x->runner.watch = x->samples_jobs || x->campaign ? on_record : NULL;
    x->runner.is_watched = x->runner.watch != NULL;
    x->runner.watch_cookie = x;
    x->runner.on_failure = spare_repeat;
    run_observed(x, x->run->scenario, seed, result);
    if (x->samples_jobs && x->job_count > 0)
        muster_goals_remark(&x->run->tally->goals, MUSTER_GOAL_FACT, false,
                            "`acts` captured %s; a repeated job must have the same name", x->jobs);
    if (x->runner.start)
        return;
    if (result->cause == MUSTER_CAUSE_UNEXERCISED || result->cause == MUSTER_CAUSE_TIMELINE)
        run_leniently(x, seed, result);
    if (result->code != 0 && x->request->is_known && is_known(x, result))
        *result = (struct muster_run_result){.seed = seed};
}

/* ---- from a snapshot, which the campaign keeps ---- */

/* The keeper was forked before the jobs began, so it needs copies. */
struct first_run {
    struct seeds seeds;
    struct muster_written_request request;
    struct muster_run_result result;
};

static muster_time lead(void *data, struct muster_shared_start *start, bool *ret_is_private)
{
    const struct first_run *x = data;
    return muster_fuzz_lead_first_start(x->seeds.campaign, start, ret_is_private);
}

static void run_first(void *data, const char *, struct muster_shared_start *start)
{
    struct first_run *x = data;
    struct seeds seeds = x->seeds;
    seeds.request = &x->request;
    seeds.runner.start = start;
    seeds.runner.check_none = start;
    judge_seed(&seeds, seeds.first, &x->result);
    free(seeds.runner.log.bytes);
}

static bool needs_repeat(const void *data)
{
    const struct first_run *x = data;
    return x->result.code != 0 &&
           (!fails_as_baseline(&x->seeds, &x->result) || x->result.cannot_start);
}

static void repeats(void *data, const void *from_snapshot)
{
    struct first_run *x = data;
    x->seeds.runner.known_hash = ((const struct first_run *)from_snapshot)->result.hash;
    x->seeds.runner.purpose = MUSTER_FOR_REPEAT;
}

/* What has needed a repeat may have run leniently since, so its hash may differ. */
static bool agrees(void *data, const void *from_snapshot)
{
    const struct first_run *x = data, *other = from_snapshot;
    return x->result.hash == other->result.hash || needs_repeat(other);
}

/* False if the campaign has no use for that. */
static bool leave_snapshot(struct seeds *x, struct muster_run_result *result)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    if (!x->campaign || !x->campaign->lessons)
        return false;
    const char *text = muster_fuzz_text_of(x->campaign, 0, room);
    struct muster_scenario *baseline =
        muster_scenario_of_text("plan.yaml", text, x->request->registry, NULL);
    const bool fits = baseline && baseline->seed_first == x->first &&
                      muster_fuzz_can_start_as_baseline(x->run->scenario, baseline);
    struct first_run data = {*x, *x->request, *result};
    const struct muster_snapshot_job job = {baseline, text, x->first, .run = run_first,
                                            .data = &data, .size = sizeof data,
                                            .needs_repeat = needs_repeat, .agrees = agrees,
                                            .purpose = MUSTER_FOR_SEED, .is_costly = true,
                                            .repeats = repeats, .lead = lead};
    if (fits) {
        x->campaign->seen[0].has_branched = muster_snapshots_run(&job);
        *result = data.result;
    }
    muster_scenario_free(baseline);
    return fits;
}

static void run_seed(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    if (!leave_snapshot(cookie, result))
        judge_seed(cookie, seed, result);
}

/* ---- in the parent ---- */

static bool next_seed(void *cookie, uint32_t, struct muster_jobs_range *range)
{
    struct seeds *x = cookie;
    if (x->run->started > x->last - x->first || x->run->failure.code != 0 ||
        (x->run->started > 0 &&
         (muster_runner_now() >= x->deadline || muster_budget_is_half_spent())))
        return false;
    const uint64_t seed = x->first + x->run->started++;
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

static void tick(void *cookie)
{
    const struct seeds *x = cookie;
    if (x->request->shows_progress)
        muster_search_progress_step("running %s as it is written", x->request->scenario->name);
}

static enum muster_jobs_end run_seeds(struct muster_written_run *x,
                                      const struct muster_written_request *request,
                                      uint64_t last_seed, struct muster_fuzz *campaign)
{
    const struct muster_scenario *s = request->scenario;
    struct seeds seeds = {
        .run = x,
        .request = request,
        .campaign = campaign,
        .runner.tally = x->tally,
        .runner.usual = campaign ? campaign->baselines[campaign->frame_of[0]].usual : NULL,
        .runner.checks_only_failures = request->is_checked_later,
        .first = request->seed ? *request->seed : s->seed_first,
        .last = request->seed ? *request->seed : last_seed,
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
        .done = take_result,
        .tick = tick};
    fflush(stdout);
    const enum muster_jobs_end end = x->scenario ? muster_jobs_run(&jobs) : MUSTER_JOBS_FAILED;
    muster_search_progress_clear();
    x->lacks_seeds = x->started <= s->seed_last - s->seed_first;
    return end;
}

void muster_written_run_open(struct muster_written_run *x,
                             const struct muster_written_request *request)
{
    *x = (struct muster_written_run){.scenario = load_as_written(request),
                                     .tally = muster_check_tally_open(request->scenario),
                                     .lacks_seeds = true};
}

enum muster_jobs_end muster_written_run_first(struct muster_written_run *x,
                                              const struct muster_written_request *request,
                                              struct muster_fuzz *campaign)
{
    assert(x->started == 0);
    const struct muster_expense mark = muster_budget_mark();
    const enum muster_jobs_end end = run_seeds(x, request, request->scenario->seed_first, campaign);
    x->cost = muster_budget_since(mark);
    return end;
}

enum muster_jobs_end muster_written_run_rest(struct muster_written_run *x,
                                             const struct muster_written_request *request)
{
    return run_seeds(x, request, request->scenario->seed_last, NULL);
}

enum muster_jobs_end muster_written_run(struct muster_written_run *x,
                                        const struct muster_written_request *request)
{
    muster_written_run_open(x, request);
    return muster_written_run_rest(x, request);
}

void muster_written_run_close(struct muster_written_run *x)
{
    muster_check_tally_close(x->tally);
    muster_scenario_free(x->scenario);
    *x = (struct muster_written_run){0};
}
