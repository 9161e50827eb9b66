/* SPDX-License-Identifier: Apache-2.0 */
/* Sets up and frees the state of `muster run`. */
#include "tools/muster/run/run_state.h"

#include "reports/logs/log_lines.h"
#include "tools/muster/results/failure.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TRACES_MAX     1000 /* up to this many runs, each one writes a trace */
#define RANGE_MAX      32   /* most seeds handed to a worker at a time */

/* Whether only chosen seeds of a scenario run: those that failed last time. */
static bool is_chosen(const struct run *x, uint32_t scenario)
{
    return x->suite.at[scenario].seed_count > 0 && !x->request.shared.seeded;
}

static bool prepare_scenario(struct run *x, uint32_t i)
{
    const struct muster_shared_options *shared = &x->request.shared;
    struct muster_suite_entry *e = &x->suite.at[i];
    struct muster_report_scenario *s = &x->scenarios[i];
    s->path = s->name = e->path;
    s->problem = e->problem;
    s->problems = e->problems;
    s->problem_count = e->problem_count;
    s->broken = e->unreadable ? MUSTER_REPORT_IO : MUSTER_REPORT_INVALID;
    if (!e->scenario)
        return true;
    if (x->request.max_events)
        e->scenario->events_max = x->request.max_events;
    muster_real_runs_add(&x->real, &x->request, e, s);
    if (s->problem)
        return true;
    if (x->request.logs && !muster_process_has_logs(e->scenario->process->name))
        muster_options_say("%s runs neither programs nor Lua; 'muster logs' shows its decisions",
                           e->path);
    x->tallies[i] = muster_check_tally_open(e->scenario);
    s->name = e->name;
    s->change = e->change;
    s->process = e->process;
    s->defends = e->scenario->defends;
    s->nodes = e->scenario->members;
    s->expected = e->scenario->expect_failure ? e->scenario->expect_failure->name : NULL;
    s->seed_first = shared->seeded ? shared->seed_first : e->scenario->seed_first;
    s->seed_last = shared->seeded ? shared->seed_last : e->scenario->seed_last;
    if (shared->real && !shared->seeded)
        s->seed_last = s->seed_first;
    if (is_chosen(x, i)) {
        s->seed_first = e->seeds[0];
        s->seed_last = e->seeds[e->seed_count - 1];
    }
    s->duration = e->scenario->duration;
    s->counters = e->scenario->process->counter_names;
    s->runs = calloc(seeds_of(s), sizeof *s->runs);
    const bool measured = x->request.stats || shared->json || shared->html || shared->changes[1];
    if (measured)
        s->numbers = calloc(seeds_of(s), sizeof *s->numbers);
    for (uint64_t k = 0; s->runs && k < seeds_of(s); k++)
        s->runs[k].seed = s->seed_first + k;
    x->left[i] = s->not_played ? 0 : is_chosen(x, i) ? e->seed_count : seeds_of(s);
    x->progress.total += x->left[i];
    return s->runs && s->name && (s->numbers || !measured) &&
           (e->trace_name || !x->request.trace_dir);
}

/* The number of seeds in a range: small enough to keep all workers busy, large enough to limit the
 * overhead. */
static uint64_t range_step(const struct run *x, uint32_t i)
{
    const struct muster_scenario *s = x->suite.at[i].scenario;
    const bool is_slow = x->scenarios[i].real_traces || (s && muster_runner_confirms(s));
    uint64_t step = is_chosen(x, i) || is_slow ? 1 : x->left[i] / (4 * x->request.shared.jobs);
    return step < 1 ? 1 : step > RANGE_MAX ? RANGE_MAX : step;
}

static bool make_ranges(struct run *x)
{
    size_t room = 1;
    for (uint32_t i = 0; i < x->suite.count; i++)
        room += x->left[i] / range_step(x, i) + 1;
    x->ranges = calloc(room, sizeof *x->ranges);
    for (uint32_t i = 0; x->ranges && i < x->suite.count; i++) {
        uint64_t step = range_step(x, i);
        uint64_t first = x->scenarios[i].seed_first;
        for (uint64_t left = x->left[i]; left > 0;) {
            uint64_t n = left < step ? left : step;
            if (is_chosen(x, i))
                first = x->suite.at[i].seeds[x->suite.at[i].seed_count - left];
            x->ranges[x->range_count++] = (struct muster_jobs_range){i, first, first + n - 1};
            first += n;
            left -= n;
        }
    }
    return x->ranges != NULL;
}

bool muster_run_prepare(struct run *x)
{
    x->scenarios = calloc(x->suite.count + 1, sizeof *x->scenarios);
    x->left = calloc(x->suite.count + 1, sizeof *x->left);
    x->hung = calloc(x->suite.count + 1, sizeof *x->hung);
    x->searches = calloc(x->suite.count + 1, sizeof *x->searches);
    x->tallies = calloc(x->suite.count + 1, sizeof *x->tallies);
    if (!x->scenarios || !x->left || !x->hung || !x->searches || !x->tallies)
        return false;
    for (uint32_t i = 0; i < x->suite.count; i++) {
        if (!prepare_scenario(x, i))
            return false;
        int width = (int)strlen(x->scenarios[i].name);
        x->name_width = width > x->name_width && width <= 48 ? width : x->name_width;
    }
    if (x->request.shared.jobs == 0)
        x->request.shared.jobs = muster_real_runs_jobs(&x->real);
    x->trace_all = x->progress.total <= TRACES_MAX;
    if (x->request.trace_dir && !x->trace_all && !x->request.trace_failures)
        muster_options_say("more than %d runs: only failures and the first seed of each "
                           "scenario write traces",
                           TRACES_MAX);
    x->limit.scenario = UINT32_MAX;
    x->out = muster_reports_take_output(&x->request.shared) ? stderr : stdout;
    x->color = !x->request.no_color && !getenv("NO_COLOR") && isatty(fileno(x->out));
    x->progress.scenarios = x->scenarios;
    x->progress.is_quiet = x->request.quiet;
    x->progress.log = x->request.logs ? x->out : NULL;
    if (!muster_progress_open(&x->progress))
        return false;
    if (x->request.coverage) {
        x->coverage = muster_subprocess_share(sizeof *x->coverage);
        if (!x->coverage)
            return false;
    }
    if (x->request.coverage || x->request.cobertura || x->request.min_coverage)
        x->rules = muster_suite_rules(&x->suite);
    return make_ranges(x);
}

void muster_run_free(struct run *x)
{
    muster_subprocess_unshare(x->coverage, sizeof *x->coverage);
    muster_config_coverage_close(x->rules);
    muster_progress_close(&x->progress);
    for (uint32_t i = 0; x->tallies && i < x->suite.count; i++)
        muster_check_tally_close(x->tallies[i]);
    free(x->tallies);
    muster_memory_free(&x->check_names);
    for (uint32_t i = 0; x->scenarios && i < x->suite.count; i++) {
        struct muster_report_scenario *s = &x->scenarios[i];
        for (uint64_t k = 0; s->runs && k < seeds_of(s); k++) {
            muster_failure_free(s->runs[k].failure);
            free(s->runs[k].mistakes);
        }
        free(s->runs);
        free(s->numbers);
    }
    free(x->scenarios);
    free(x->left);
    free(x->hung);
    for (uint32_t i = 0; x->searches && i < x->suite.count; i++)
        muster_scenario_free(x->searches[i].found);
    free(x->searches);
    free(x->items);
    muster_failed_free(&x->failed);
    free(x->ranges);
    muster_suite_free(&x->suite);
    free(x);
}
