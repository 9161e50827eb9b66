/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a finding as `muster run` would: in a new process, after no other run. Workers of the fuzzer
 * and of the search run many scenarios, and the code under test may remember them. */
#include "sim/runner/fuzz.h"
#include "sim/runner/watchdog.h"

#include <stdlib.h>

struct confirmation {
    struct muster_fuzz *fuzz;
    const struct muster_scenario *scenario;
    const struct muster_fuzz_finding *finding;
    bool fails;
};

static bool open_worker(void *cookie)
{
    struct confirmation *c = cookie;
    if (c->fuzz->results[c->finding->input].hung)
        muster_watchdog_shorten();
    c->fuzz->runner.check_all = c->finding->code == MUSTER_REPORT_DIVERGED;
    return muster_runner_open(&c->fuzz->runner);
}

static void run_seed(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct confirmation *c = cookie;
    muster_runner_run(&c->fuzz->runner, c->scenario, seed, NULL, result);
}

static void on_result(void *cookie, const struct muster_run_result *result)
{
    struct confirmation *c = cookie;
    c->fails = strcmp(result->property, c->finding->property) == 0;
}

bool muster_fuzz_confirm(struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                         const char *text)
{
    struct muster_diagnostics *d = calloc(1, sizeof *d);
    struct muster_scenario *s = d ? muster_fuzz_load_text(x, f->path, text, d) : NULL;
    free(d);
    if (!s)
        return false;
    struct confirmation c = {x, s, f, false};
    const struct muster_jobs_range range = {0, s->seed_first, s->seed_first};
    const struct muster_jobs jobs = {.workers = 1,
                                     .ranges = &range,
                                     .count = 1,
                                     .cookie = &c,
                                     .open = open_worker,
                                     .work = run_seed,
                                     .say = x->say,
                                     .done = on_result};
    const enum muster_jobs_end end = muster_jobs_run(&jobs);
    muster_scenario_free(s);
    return c.fails || end != MUSTER_JOBS_DONE;
}
