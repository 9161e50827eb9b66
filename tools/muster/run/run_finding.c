/* SPDX-License-Identifier: Apache-2.0 */
/* See run_finding.h. */
#include "tools/muster/run/run_finding.h"

#include "sim/campaign/nearby_stalls.h"
#include "sim/hosts.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/scenario/stored/migration.h"
#include "sim/scenario/stored/origin.h"
#include "sim/shrink/known_finding.h"
#include "tools/muster/results/written_run.h"

#include <inttypes.h>
#include <stdlib.h>

/* Programs make other calls on another architecture, so a seed means another run there. */
static bool needs_fresh_seeds(const struct muster_scenario *s)
{
    return muster_finding_of(s->root).other_architecture && !s->expect_failure &&
           (muster_host_of(s)->capabilities & MUSTER_HOST_VIRTUAL_TIME);
}

bool muster_finding_needs_search(const struct muster_run_request *request,
                                 const struct muster_suite_entry *e,
                                 const struct muster_report_scenario *s)
{
    struct muster_report_total total;
    if (!s->runs || s->real_traces ||
        !(muster_nearby_search_applies(e->scenario) || needs_fresh_seeds(e->scenario)))
        return false;
    muster_report_sum(s, &total);
    return !request->shared.seeded && total.failed == 0 && total.not_run == 0 &&
           s->seed_first == e->scenario->seed_first && s->seed_last == e->scenario->seed_last;
}

/* Shrinking keeps only what the bug needed, so fixed code may have no occasion for the property.
 * The original scenario tells that from a check that has stopped working. */
static enum muster_jobs_end consult_origin(struct muster_nearby_search *n,
                                           const struct muster_suite_entry *e)
{
    struct muster_memory m = {0};
    struct muster_sources sources = {0};
    struct muster_diagnostics *ignored = muster_memory_take(&m, sizeof *ignored);
    const struct muster_doc *root, *variables;
    const struct muster_suite_item item = {muster_origin_of(n->finding, &root, &variables, &m),
                                           e->process, e->change};
    const struct muster_suite_request load = {.registry = n->registry};
    struct muster_scenario *s =
        item.path ? muster_suite_load_one(&item, &sources, &load, ignored) : NULL;
    enum muster_jobs_end end = MUSTER_JOBS_DONE;
    if (s) {
        const struct muster_finding key = muster_finding_of(n->finding->root);
        const uint32_t i = muster_scenario_property_index(s, key.property);
        struct muster_written_run run;
        if (s->seed_last - s->seed_first > key.search_runs)
            s->seed_last = s->seed_first + key.search_runs;
        end = muster_written_run(&run,
                                 &(struct muster_written_request){s, n->registry, .jobs = n->jobs});
        n->is_out_of_reach = i < s->property_count && run.failure.code == 0 &&
                             muster_exercised_has(run.tally->exercised, i);
        muster_written_run_close(&run);
    }
    muster_scenario_free(s);
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return end;
}

enum muster_jobs_end muster_finding_search(struct muster_nearby_search *n,
                                           const struct muster_suite_entry *e)
{
    struct muster_nearby_search fresh = *n;
    enum muster_jobs_end end =
        needs_fresh_seeds(n->finding) ? muster_nearby_seeds_run(&fresh) : MUSTER_JOBS_DONE;
    if (end != MUSTER_JOBS_DONE || fresh.found || fresh.problem[0] ||
        !muster_nearby_search_applies(n->finding)) {
        *n = fresh;
    } else {
        const bool varies_seeds =
            muster_nearby_stalls_apply(n->finding) || muster_finding_faults(n->finding) == 0;
        end = varies_seeds ? muster_nearby_stalls_run(n) : muster_nearby_search_run(n);
        n->runs += fresh.runs;
        n->others += fresh.others;
    }
    n->fresh_seeds = fresh.runs;
    return end == MUSTER_JOBS_DONE && n->is_unexercised ? consult_origin(n, e) : end;
}

void muster_finding_warn_of_variables(struct muster_suite_entry *e)
{
    const struct muster_doc *root = e->scenario->root;
    const struct muster_doc *env =
        muster_doc_get(muster_doc_get(muster_doc_get(root, "cluster"), "config"), "env");
    for (const struct muster_doc *name = muster_doc_child(muster_finding_of(root).variables, 0);
         name; name = name->next)
        if (!getenv(name->text) && !muster_doc_get(env, name->text))
            muster_warnings_put(&e->warnings, name->mark,
                                "the test needs this variable to fail, but it is not set:",
                                name->text);
}

void muster_finding_report(const struct muster_nearby_search *n, struct muster_suite_entry *e,
                           struct muster_report_scenario *s, struct muster_failure_request request)
{
    struct muster_report_run *last = &s->runs[s->seed_last - s->seed_first];
    struct muster_run_result result = n->result;
    char text[2 * sizeof result.text];
    if (n->found) {
        snprintf(text, sizeof text, "%s: %s",
                 n->runs > n->fresh_seeds
                     ? "the saved faults pass, but similar ones fail"
                     : "the seeds from another architecture pass, but a fresh one fails",
                 n->result.text);
        snprintf(result.text, sizeof result.text, "%.*s", (int)sizeof result.text - 1, text);
        result.file[0] = 0; /* its lines are those of the generated input */
    } else if (n->problem[0]) {
        snprintf(text, sizeof text, "cannot search around this finding: %s", n->problem);
        muster_run_result_fail(&result, MUSTER_CAUSE_UNEXERCISED, "finding", text);
    } else if (n->deeper > 0) {
        muster_run_result_fail(&result, MUSTER_CAUSE_UNMET, "finding",
                               "faults aimed at file operations still cause this failure, "
                               "probably through another bug; fuzz the scenario again");
    } else {
        const struct muster_mark mark = muster_doc_get(e->scenario->root, "finding")->mark;
        /* No failure, because some properties only hear of violations. */
        if (n->is_unexercised && !n->is_out_of_reach)
            muster_warnings_put(&e->warnings, mark, "no run around this finding exercised",
                                muster_finding_of(e->scenario->root).property);
        return;
    }
    request.needs_search = true;
    last->code = (enum muster_report_code)result.code;
    last->failure = muster_failure_make(&result, &request);
    if (!last->failure)
        muster_memory_short();
    last->failure->of_all_seeds = true;
}

void muster_finding_print_release(FILE *out, const struct muster_scenario *s)
{
    const char *release = s && !s->expect_failure ? muster_finding_older_release(s->root) : NULL;
    if (release)
        fprintf(out,
                "  note: an older release (%s) wrote this finding, and its seeds may now give "
                "other runs; fuzz the scenario again before you call the bug fixed\n",
                release);
}

void muster_finding_print(FILE *out, const struct muster_nearby_search *n)
{
    if (n->runs == 0 || n->found || n->deeper > 0)
        return;
    if (n->fresh_seeds > 0)
        fprintf(out, "  found on %s, so the search began with %" PRIu64 " fresh seeds\n",
                muster_finding_of(n->finding->root).other_architecture, n->fresh_seeds);
    fprintf(out, "  %" PRIu64 " %s with similar faults did not show the failure either", n->runs,
            n->runs == 1 ? "run" : "runs");
    if (n->others > 0)
        fprintf(out, "; %" PRIu64 " failed in other ways, which `muster fuzz` can report",
                n->others);
    fputc('\n', out);
}
