/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the report of a suite: see run_html.h. */
#include "reports/json_text.h"
#include "reports/logs/baseline_run.h"
#include "reports/report_file.h"
#include "sim/shrink/symptom.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/repeat_run.h"
#include "tools/muster/run/run_html.h"
#include "tools/muster/run/run_real.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#define CAUSES_MAX  12          /* of one scenario that are told apart; others count for the last */
#define FAILED_SIZE (24U << 20) /* no more failures are added to a report of this size … */
#define PASSED_SIZE (6U << 20)  /* … and no more runs that passed */

struct html_suite {
    struct muster_report_file *file;
    const struct muster_report_suite *report;
    const struct muster_suite *suite;
    const struct muster_failure_request *request; /* for each scenario */
    json_t *causes;
};

static uint64_t seeds_of(const struct muster_report_scenario *s)
{
    return s->runs ? s->seed_last - s->seed_first + 1 : 0;
}

/* ---- runs that can be opened ---- */

/* Add the trace of a run to the report. Returns its number there; -1: it left no trace. */
static int64_t add_run(struct html_suite *x, uint32_t scenario, uint64_t seed)
{
    struct muster_failure_request request = x->request[scenario];
    const struct muster_report_scenario *s = &x->report->scenarios[scenario];
    const struct muster_scenario *loaded = x->suite->at[scenario].scenario;
    if (request.found && seed == s->seed_last) { /* that run stands for the search */
        request.needs_search = true;
        loaded = request.found;
        seed = loaded->seed_first;
    }
    struct muster_trace *t = s->real_traces ? muster_real_trace(s, seed)
                                            : muster_repeat_trace(loaded, seed, MUSTER_NEVER);
    if (t && t->property)
        muster_report_file_baseline(x->file, muster_baseline_run(loaded, t));
    char *command = muster_failure_command(&request, seed, false);
    int64_t number = -1;
    if (t && t->count > 0)
        number = muster_report_file_add(x->file, t, command, x->report, scenario);
    muster_trace_free(t);
    free(command);
    return number;
}

/* ---- causes ---- */

struct cause {
    char symptom[MUSTER_SYMPTOM_SIZE];
    uint64_t first; /* the first run that failed for it */
};

/* The cause of a run's failure, which is added if it is new. */
static uint32_t find_cause(const struct muster_scenario *s, const struct muster_report_scenario *r,
                           uint64_t run, struct cause *cause, uint32_t *count)
{
    const struct muster_report_failure *f = r->runs[run].failure;
    struct cause own = {.first = run};
    muster_symptom_write(s, MUSTER_FAILURE_OF(f), own.symptom);
    uint32_t i = 0;
    while (i < *count && strcmp(cause[i].symptom, own.symptom) != 0)
        i++;
    if (i == *count && i < CAUSES_MAX) {
        cause[(*count)++] = own;
        return i;
    }
    return i < *count ? i : *count - 1;
}

static void put_cause(struct html_suite *x, uint32_t scenario, const struct cause *cause,
                      const uint8_t *of, uint32_t number)
{
    const struct muster_report_scenario *r = &x->report->scenarios[scenario];
    if (muster_report_file_size(x->file) >= FAILED_SIZE)
        return;
    int64_t run = add_run(x, scenario, r->runs[cause->first].seed);
    if (run < 0)
        return;
    json_t *o = muster_json_put(x->causes, NULL, json_object());
    muster_json_put_integer(o, "scenario", scenario);
    muster_json_put_integer(o, "run", (uint64_t)run);
    json_t *seeds = muster_json_put(o, "seeds", json_array());
    for (uint64_t k = 0; k < seeds_of(r); k++)
        if (r->runs[k].failure && of[k] == number)
            muster_json_put_integer(seeds, NULL, r->runs[k].seed);
}

static void add_failures(struct html_suite *x, uint32_t scenario)
{
    const struct muster_report_scenario *r = &x->report->scenarios[scenario];
    struct cause cause[CAUSES_MAX];
    uint32_t count = 0;
    uint8_t *of = muster_memory_need(seeds_of(r) + 1);
    for (uint64_t k = 0; k < seeds_of(r); k++)
        if (r->runs[k].failure)
            of[k] = (uint8_t)find_cause(x->suite->at[scenario].scenario, r, k, cause, &count);
    for (uint32_t i = 0; i < count; i++)
        put_cause(x, scenario, &cause[i], of, i);
    free(of);
}

/* ---- the report ---- */

/* Add the first run of a scenario that passed: to look at, and to compare a failure with. */
static void add_passed(struct html_suite *x, uint32_t scenario)
{
    const struct muster_report_scenario *r = &x->report->scenarios[scenario];
    for (uint64_t k = 0; k < seeds_of(r); k++) {
        if (!r->runs[k].done || r->runs[k].failure)
            continue;
        add_run(x, scenario, r->runs[k].seed);
        return;
    }
}

int muster_run_html(const char *path, const struct muster_report_suite *report,
                    const struct muster_suite *suite, const struct muster_failure_request *request,
                    const struct muster_registry *registry)
{
    struct html_suite x = {.report = report, .suite = suite, .request = request};
    /* Forking flushes the summary. If its reader has gone, that must not cut the report short. */
    void (*handler)(int) = signal(SIGPIPE, SIG_IGN);
    fflush(stdout);
    signal(SIGPIPE, handler);
    x.file = muster_report_file_create(path, registry, muster_options_say);
    if (!x.file)
        return MUSTER_EXIT_IO;
    x.causes = json_array();
    for (uint32_t i = 0; i < report->count; i++)
        add_failures(&x, i);
    for (uint32_t i = 0; i < report->count; i++)
        if (muster_report_file_size(x.file) < PASSED_SIZE)
            add_passed(&x, i);
    return muster_report_file_close(x.file, report, x.causes);
}
