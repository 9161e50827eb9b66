/* SPDX-License-Identifier: Apache-2.0 */
/* See result_files.h. */
#include "tools/muster/results/result_files.h"

#include "reports/report_file.h"
#include "sim/hosts.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/results/repeat_run.h"

#include <fcntl.h>
#include <unistd.h>

#define HTML_SIZE (24U << 20) /* no more traces are added to a report of this size */

int muster_results_write(const char *path, const struct muster_report_suite *suite,
                         void (*format)(FILE *out, const struct muster_report_suite *suite))
{
    FILE *out = path ? muster_output_open(path) : NULL;
    if (!out)
        return path ? MUSTER_EXIT_IO : 0;
    format(out, suite);
    return muster_output_close(out, path);
}

static const struct muster_report_run *traced_failure(const struct muster_report_scenario *s)
{
    for (uint64_t k = 0; s->runs && k <= s->seed_last - s->seed_first; k++)
        if (s->runs[k].failure && s->runs[k].failure->trace[0])
            return &s->runs[k];
    return NULL;
}

/* The trace beside a finding may stop before the failure. Then its run is repeated. */
static struct muster_trace *whole_trace(const char *path, const struct muster_registry *registry)
{
    struct muster_diagnostics unheard = {0};
    struct muster_trace *t = muster_trace_file_verified(path, &unheard), *whole = NULL;
    if (!t || t->count == 0 || muster_trace_at(t, t->count - 1)->kind != MUSTER_EVENT_CUT)
        return t;
    struct muster_scenario *s = muster_trace_scenario(t, registry, &unheard);
    if (s && muster_host_prepare(s, &unheard))
        whole = muster_repeat_trace(s, t->seed, MUSTER_NEVER);
    muster_scenario_free(s);
    muster_trace_free(t);
    return whole;
}

static int write_html(const char *path, const struct muster_search_results *x)
{
    struct muster_report_file *file =
        muster_report_file_create(path, x->registry, muster_options_say);
    if (!file)
        return MUSTER_EXIT_IO;
    json_t *causes = json_array();
    if (x->search)
        muster_report_file_set_campaign(file, x->runs, x->simulated, x->search);
    for (uint32_t i = 0; i < x->suite.count && muster_report_file_size(file) < HTML_SIZE; i++) {
        const struct muster_report_run *r = traced_failure(&x->suite.scenarios[i]);
        struct muster_trace *t = r ? whole_trace(r->failure->trace, x->registry) : NULL;
        if (t && t->count > 0) {
            const uint32_t run = muster_report_file_add(file, t, r->failure->command, &x->suite, i);
            json_t *o = muster_json_put(causes, NULL, json_object());
            muster_json_put_integer(o, "scenario", i);
            muster_json_put_integer(o, "run", run);
            muster_json_put_integer(muster_json_put(o, "seeds", json_array()), NULL, r->seed);
        }
        muster_trace_free(t);
    }
    return muster_report_file_close(file, &x->suite, causes);
}

static void annotate(FILE *out, struct muster_report_scenario s)
{
    struct muster_report_problem problem = {s.path, s.problem, 0, 0};
    s.problems = &problem;
    s.problem_count = s.problem != NULL;
    muster_report_github(out, &s);
}

int muster_results_report(const struct muster_shared_options *options,
                          const struct muster_search_results *results)
{
    FILE *out = results->leaves_output || muster_reports_take_output(options) ? stderr : stdout;
    for (uint32_t i = 0; options->github && i < results->suite.count; i++)
        annotate(out, results->suite.scenarios[i]);
    const int code = muster_results_write(options->junit, &results->suite, muster_report_junit);
    return muster_more_severe(code, options->html ? write_html(options->html, results) : 0);
}

int muster_results_report_refusal(const struct muster_shared_options *options,
                                  const struct muster_registry *registry, int code,
                                  void (*json)(FILE *out, const struct muster_report_suite *suite))
{
    const struct muster_report_scenario row = {
        .name = "muster",
        .path = "",
        .broken = code == MUSTER_EXIT_IO ? MUSTER_REPORT_IO : MUSTER_REPORT_INVALID,
        .problem = "nothing has run; the command's output says why"};
    const struct muster_search_results results = {{&row, 1}, registry};
    return muster_more_severe(muster_results_write(options->json, &results.suite, json),
                              muster_results_report(options, &results));
}

int muster_results_reserve_output(const struct muster_shared_options *options)
{
    const int saved =
        muster_reports_take_output(options) ? fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0) : -1;
    if (saved >= 0)
        dup2(STDERR_FILENO, STDOUT_FILENO);
    return saved;
}

void muster_results_release_output(int reserved)
{
    if (reserved < 0)
        return;
    fflush(stdout);
    dup2(reserved, STDOUT_FILENO);
    close(reserved);
}
