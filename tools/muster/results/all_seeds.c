/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of all runs of a scenario: see all_seeds.h. */
#include "tools/muster/results/all_seeds.h"

#include "sim/hosts.h"
#include "sim/hosts/command/test_support.h"
#include "tools/muster/cli/options.h"

static void fail_all(struct muster_report_scenario *s, struct muster_run_result *result,
                     struct muster_failure_request request)
{
    request.seeds_before = s->seed_last - s->seed_first;
    struct muster_report_run *r = &s->runs[request.seeds_before];
    if (!r->done || r->failure)
        return;
    result->seed = r->seed;
    r->code = MUSTER_REPORT_UNMET;
    r->failure = muster_failure_make(result, &request);
    if (r->failure)
        r->failure->of_all_seeds = true;
}

void muster_all_seeds_check(struct muster_report_scenario *s, struct muster_check_runs runs,
                            struct muster_check_list *list, struct muster_warnings *warnings,
                            struct muster_failure_request request)
{
    const struct muster_scenario *own = request.scenario;
    const uint64_t last = s->seed_last - s->seed_first;
    struct muster_report_total total;
    struct muster_run_result result = {0};
    muster_report_sum(s, &total);
    if (!s->runs || total.runs == 0)
        return;
    runs.count = total.runs;
    runs.is_complete = total.not_run == 0;
    runs.has_failed = total.failed > 0;
    runs.has_fewer_seeds = last < own->seed_last - own->seed_first;
    runs.lacks_own_seeds =
        request.real || s->seed_first > own->seed_first || s->seed_last < own->seed_last;
    runs.unreached = UINT32_MAX;
    for (uint64_t k = 0; k <= last; k++) /* an entry's code is below that of any property */
        runs.unreached = (uint32_t)muster_time_min(runs.unreached, s->runs[k].unreached);
    const struct muster_check *failed = muster_checks_judge(list, &runs, warnings);
    if (!failed)
        return;
    muster_run_result_fail(&result, failed->fails, failed->name, failed->reason);
    if (failed->fails == MUSTER_CAUSE_UNEXERCISED)
        result.evidence.reason = MUSTER_REASON_CANNOT_JUDGE;
    fail_all(s, &result, request);
}

void muster_all_seeds_check_binary(struct muster_report_scenario *s,
                                   const struct muster_scenario *scenario,
                                   struct muster_warnings *warnings,
                                   struct muster_failure_request request)
{
    const struct muster_doc *finding = s->runs ? muster_doc_get(scenario->root, "finding") : NULL;
    const struct muster_test_support *tests = finding ? muster_host_of(scenario)->tests : NULL;
    struct muster_run_result result = {0};
    struct muster_report_total total;
    struct muster_memory m = {0};
    const char *doubt = NULL;
    const char *problem = tests ? tests->find_stale_binary(scenario, &doubt, &m) : NULL;
    if (doubt && !problem)
        muster_options_say("note: %s: %s", scenario->name, doubt);
    if (problem) {
        muster_report_sum(s, &total);
        muster_run_result_fail(&result, MUSTER_CAUSE_UNEXERCISED, "finding", problem);
        if (total.failed > 0)
            muster_warnings_put(warnings, finding->mark, "it has tested old code:", problem);
        else
            fail_all(s, &result, request);
    }
    muster_memory_free(&m);
}

void muster_all_seeds_check_strict(struct muster_report_scenario *s,
                                   const struct muster_warnings *warnings,
                                   struct muster_failure_request request)
{
    struct muster_run_result result = {0};
    if (!s->runs || warnings->count == 0)
        return;
    muster_warnings_fail(warnings, &result);
    request.strict = true;
    fail_all(s, &result, request);
}
