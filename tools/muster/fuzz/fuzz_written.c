/* SPDX-License-Identifier: Apache-2.0 */
/* Schedules the runs of a campaign that add no faults: the scenarios as they are written, and the
 * trials of their checks. Real programs are slow, so only their first seed precedes the search. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "sim/search/check_trials.h"
#include "tools/muster/cli/search_progress.h"

#include <stdlib.h>

#define SEEDS_MAX 65536 /* in an estimate; no budget has time for more */
#define TRIALS_SHARE 4  /* the trials of all scenarios get at most the budget divided by this */

static bool is_known(void *campaign, const struct muster_scenario *s,
                     const struct muster_run_result *failure)
{
    const struct muster_fuzz *x = campaign;
    struct muster_failure_key key;
    muster_failure_key_make(s, MUSTER_FAILURE_OF(failure), &key);
    uint32_t frame = 0;
    while (frame < x->frame_count && x->frames[frame].scenario != s)
        frame++;
    const uint64_t origin =
        frame < x->frame_count ? muster_fuzz_frame_origin(x, frame) : muster_fuzz_own_origin(s);
    return muster_fuzz_find_known(x, s->name, origin, &key, s, 0) != NULL;
}

static struct muster_written_request request_of(struct muster_fuzz_command *c, uint32_t i)
{
    struct muster_fuzz *x = &c->campaign;
    return (struct muster_written_request){
        .scenario = c->suite.at[i].scenario,
        .registry = x->registry,
        .jobs = x->request.jobs,
        .time = c->time_for_seeds,
        .is_known = x->known_count > 0 ? is_known : NULL,
        .cookie = x,
        .is_checked_later = muster_runner_confirms(c->suite.at[i].scenario),
        .shows_progress = !c->quiet};
}

static void announce_failure(struct muster_fuzz_command *c, uint32_t i)
{
    struct muster_fuzz *x = &c->campaign;
    if (c->written[i].failure.code != 0)
        muster_options_say("%s fails without added faults; see why with `muster run`",
                           muster_fuzz_label_of(c, c->suite.at[i].scenario));
    /* No input would repeat this failure, and so end the campaign. */
    if (c->written[i].failure.cause == MUSTER_CAUSE_EXPECTATION && x->request.stops_at_first)
        x->request.runs = 1;
}

static enum muster_jobs_end run_rest(struct muster_fuzz_command *c, uint32_t i)
{
    const struct muster_written_request request = request_of(c, i);
    const enum muster_jobs_end end = muster_written_run_rest(&c->written[i], &request);
    announce_failure(c, i);
    return end;
}

/* Whether a scenario of real programs has seeds left for after the search. */
static bool awaits_seeds(const struct muster_written_run *written)
{
    return written->cost.time > 0 && written->lacks_seeds && written->failure.code == 0;
}

/* In a trial the programs start twice. */
static struct muster_expense cost_of_trials(const struct muster_written_run *w)
{
    const uint64_t count = w->failure.code != 0 ? 0 : muster_check_trials_count(w->tally);
    return (struct muster_expense){count * w->cost.time / 2 * 3, count * w->cost.cpu / 2 * 3};
}

/* Add the trials of a scenario to those of earlier ones, if their share allows that. */
static bool add_trials(struct muster_expense *all, const struct muster_written_run *w)
{
    const struct muster_expense own = cost_of_trials(w);
    const struct muster_expense sum = {all->time + own.time, all->cpu + own.cpu};
    const bool fits = muster_budget_affords(sum, TRIALS_SHARE);
    *all = fits ? sum : *all;
    return fits;
}

/* ---- before the search ---- */

void muster_fuzz_reserve_time(const struct muster_fuzz_command *c, bool has_finding)
{
    const struct muster_fuzz_request *r = &c->campaign.request;
    struct muster_expense seeds = {0}, trials = {0};
    for (uint32_t i = 0; c->written && i < c->suite.count; i++) {
        const struct muster_written_run *w = &c->written[i];
        const struct muster_scenario *s = c->suite.at[i].scenario;
        const uint64_t jobs = r->jobs ? r->jobs : muster_jobs_default();
        const uint64_t left = awaits_seeds(w) && !(has_finding && r->stops_at_first)
                                  ? muster_time_min(s->seed_last - s->seed_first, SEEDS_MAX)
                                  : 0;
        seeds.time += (left + jobs - 1) / jobs * w->cost.time;
        seeds.cpu += left * w->cost.cpu;
        if (!has_finding && w->tally)
            (void)add_trials(&trials, w);
    }
    muster_budget_reserve(seeds, trials);
}

static enum muster_jobs_end run_first(struct muster_fuzz *x, uint32_t frame)
{
    struct muster_fuzz_command *c = muster_fuzz_command_of(x);
    uint32_t i = 0;
    while (c->written[i].tally != x->tallies[frame])
        i++;
    const struct muster_written_request request = request_of(c, i);
    const enum muster_jobs_end end =
        muster_written_run_first(&c->written[i], &request, x->learns ? x : NULL);
    c->written[i].is_unconfirmed =
        x->learns && x->seen[0].is_written_baseline && c->written[i].failure.code != 0;
    c->written[i].has_branched = x->learns && x->seen[0].has_branched;
    if (c->written[i].is_unconfirmed)
        x->results[0] = c->written[i].failure;
    announce_failure(c, i);
    muster_budget_begin_search();
    muster_fuzz_reserve_time(c, false);
    return end;
}

enum muster_jobs_end muster_fuzz_open_checks(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    const bool only_merges = muster_fuzz_only_merges(c); /* or lists */
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    if (c->suite.count == 0)
        return end;
    c->time_for_seeds = (x->request.time ? x->request.time : x->request.cpu_time) / c->suite.count;
    c->written = calloc(c->suite.count, sizeof *c->written);
    c->checks = calloc(c->suite.count, sizeof *c->checks);
    x->tallies = calloc(c->suite.count, sizeof *x->tallies);
    x->elsewhere = calloc(c->suite.count, sizeof *x->elsewhere);
    if (!c->written || !c->checks || !x->tallies || !x->elsewhere)
        muster_memory_short();
    x->run_written = only_merges ? NULL : run_first;
    for (uint32_t i = 0, frame = 0; i < c->suite.count && end == MUSTER_JOBS_DONE; i++) {
        const struct muster_written_request request = request_of(c, i);
        const bool has_frame =
            frame < x->frame_count && x->frames[frame].scenario == request.scenario;
        if (only_merges)
            c->written[i].tally = muster_check_tally_open(request.scenario);
        else
            muster_written_run_open(&c->written[i], &request);
        if (!only_merges && !(has_frame && x->frames[frame].real_programs))
            end = run_rest(c, i);
        if (has_frame)
            x->tallies[frame++] = c->written[i].tally;
    }
    return end;
}

/* ---- after it ---- */

static void show_trials(void *tally)
{
    muster_search_progress_step("trying whether the checks of %s can fail",
                                ((const struct muster_check_tally *)tally)->scenario->name);
}

/* The search has left time for those that fit into their share. */
static enum muster_jobs_end try_checks(struct muster_fuzz_command *c, uint32_t i,
                                       struct muster_expense *all)
{
    struct muster_check_tally *tally = c->written[i].tally;
    if (add_trials(all, &c->written[i]))
        return muster_check_trials_run(tally, c->campaign.registry, c->campaign.say,
                                       c->quiet ? NULL : show_trials);
    muster_check_trials_abandon(tally, "no time was left to try the checks");
    return MUSTER_JOBS_DONE;
}

/* The first input should have failed as the written run did, and so confirmed that. */
static enum muster_jobs_end confirm_failure(struct muster_fuzz_command *c, uint32_t i)
{
    const struct muster_written_request request = request_of(c, i);
    c->written[i].failure = (struct muster_run_result){0};
    c->written[i].started = 0;
    return muster_written_run_first(&c->written[i], &request, NULL);
}

static enum muster_jobs_end confirm_failures(struct muster_fuzz_command *c)
{
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint32_t i = 0; i < c->suite.count && end == MUSTER_JOBS_DONE; i++) {
        const struct muster_run_result first = c->written[i].failure;
        if (!c->written[i].is_unconfirmed)
            continue;
        end = confirm_failure(c, i);
        if (c->written[i].failure.code == 0 && !c->written[i].has_branched)
            c->written[i].failure = first;
    }
    return end;
}

enum muster_jobs_end muster_fuzz_finish_checks(struct muster_fuzz_command *c,
                                               enum muster_jobs_end end)
{
    const struct muster_fuzz *x = &c->campaign;
    struct muster_expense trials = {0};
    muster_budget_end_search();
    if (!x->run_written || muster_fuzz_has_first_failure(x))
        return end;
    if (end == MUSTER_JOBS_DONE && x->failed == 0)
        end = confirm_failures(c);
    for (uint32_t i = 0; i < c->suite.count && end == MUSTER_JOBS_DONE; i++)
        if (awaits_seeds(&c->written[i]))
            end = run_rest(c, i);
    for (uint32_t i = 0; i < c->suite.count && c->written[i].tally && x->failed == 0; i++) {
        struct muster_check_tally *tally = c->written[i].tally;
        if (c->written[i].failure.code != 0)
            continue;
        if (end == MUSTER_JOBS_DONE)
            end = try_checks(c, i, &trials);
        muster_search_progress_clear();
        if (end == MUSTER_JOBS_INTERRUPTED)
            muster_check_trials_abandon(
                tally, "the campaign was interrupted before it could try the checks");
    }
    return end;
}

void muster_fuzz_close_checks(struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; c->written && i < c->suite.count; i++) {
        muster_written_run_close(&c->written[i]);
        muster_checks_free(&c->checks[i]);
    }
    free(c->written);
    free(c->checks);
    free(c->campaign.tallies);
    free(c->campaign.elsewhere);
}
