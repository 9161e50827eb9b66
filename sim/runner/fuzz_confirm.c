/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a finding as `muster run` would: in a new process, after no other run. Workers of the fuzzer
 * and of the search run many scenarios, and the code under test may remember them. */
#include "config/yaml/document_write.h"
#include "sim/runner/fuzz.h"
#include "sim/runner/watchdog.h"

#define SEEDS_MAX 200 /* of a known finding; the shrinker lists no more */

struct confirmation {
    struct muster_fuzz *fuzz;
    const struct muster_scenario *scenario;
    const char *property, *symptom; /* symptom: null if any will do */
    bool hangs;
    bool fails, fails_otherwise;
};

static bool open_worker(void *cookie)
{
    struct confirmation *c = cookie;
    if (c->hangs)
        muster_watchdog_shorten();
    c->fuzz->runner.check_all = strcmp(c->property, "determinism") == 0;
    c->fuzz->tallies = NULL; /* they are about the campaign's own runs */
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
    char symptom[MUSTER_SYMPTOM_SIZE];
    muster_symptom_write(c->scenario, result->property, result->text, symptom);
    c->fails = strcmp(result->property, c->property) == 0 &&
               (!c->symptom || strcmp(symptom, c->symptom) == 0);
    c->fails_otherwise |= !c->fails && result->code != MUSTER_REPORT_PASSED;
}

static enum muster_jobs_end run_alone(struct confirmation *c, uint64_t seed)
{
    const struct muster_jobs_range range = {0, seed, seed};
    const struct muster_jobs jobs = {.workers = 1,
                                     .ranges = &range,
                                     .count = 1,
                                     .cookie = c,
                                     .open = open_worker,
                                     .work = run_seed,
                                     .say = c->fuzz->say,
                                     .done = on_result};
    return muster_jobs_run(&jobs);
}

bool muster_fuzz_confirm(struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                         const char *text)
{
    struct muster_diagnostics unheard = {0};
    struct muster_scenario *s = muster_fuzz_load_text(x, f->path, text, &unheard);
    if (!s)
        return false;
    struct confirmation c = {
        .fuzz = x, .scenario = s, .property = f->property, .hangs = x->queue->result.hung};
    const enum muster_jobs_end end = run_alone(&c, s->seed_first);
    muster_scenario_free(s);
    return c.fails || end != MUSTER_JOBS_DONE;
}

/* ---- known findings ---- */

static enum muster_jobs_end rerun(struct muster_fuzz *x, struct muster_known_finding *known)
{
    struct muster_memory m = {0};
    const struct muster_scenario *s = known->scenario;
    struct muster_scenario *updated = NULL;
    /* A file that includes its scenario has the current script already. */
    const struct muster_doc *root =
        muster_doc_get(s->root, "include") ? s->root : muster_fuzz_with_current_script(x, s, &m);
    if (root != s->root) {
        struct muster_diagnostics unheard = {0};
        const char *text =
            muster_document_write(root, &(struct muster_document_style){0}, &m, &(size_t){0});
        s = updated = muster_fuzz_load_text(x, "plan.yaml", text, &unheard);
    }
    if (s && s->expect_failure) { /* that would turn the failure into a pass, without its message */
        struct muster_scenario *plain = muster_memory_take(&m, sizeof *plain);
        *plain = *s;
        plain->expect_failure = NULL;
        s = plain;
    }
    struct confirmation c = {
        .fuzz = x, .scenario = s, .property = known->key.property, .symptom = known->key.message};
    const uint64_t seeds = s ? muster_time_min(s->seed_last - s->seed_first + 1, SEEDS_MAX) : 0;
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint64_t i = 0; i < seeds && !c.fails && end == MUSTER_JOBS_DONE; i++)
        end = run_alone(&c, s->seed_first + i);
    known->still_fails = c.fails;
    if (!c.fails && end == MUSTER_JOBS_DONE)
        x->say("the known finding '%s' %s, so it is ignored", known->path,
               !s                  ? "does not load with the current script"
               : c.fails_otherwise ? "now fails in another way"
                                   : "now passes");
    muster_memory_free(&m);
    muster_scenario_free(updated);
    return end;
}

enum muster_jobs_end muster_fuzz_rerun_known(struct muster_fuzz *x)
{
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    for (uint32_t i = 0; i < x->known_count && end == MUSTER_JOBS_DONE; i++)
        end = rerun(x, &x->known[i]);
    return end;
}
