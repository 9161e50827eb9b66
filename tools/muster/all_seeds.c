/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of all runs of a scenario: see all_seeds.h. */
#include "tools/muster/all_seeds.h"

#include "sim/world/must_reach.h"

#define ALWAYS_MIN 10 /* fewer runs may all fail by chance */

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

void muster_all_seeds_check_sometimes(struct muster_report_scenario *s,
                                      struct muster_warnings *warnings,
                                      struct muster_failure_request request)
{
    const struct muster_scenario *scenario = request.scenario;
    const uint64_t count = s->seed_last - s->seed_first + 1;
    struct muster_run_result result = {0};
    uint64_t violations = 0;
    char text[160];
    if (!s->expected || !scenario->fails_sometimes || request.real ||
        s->seed_first > scenario->seed_first || s->seed_last < scenario->seed_last)
        return;
    for (uint64_t k = 0; k < count; k++) {
        if (!s->runs[k].done || s->runs[k].failure)
            return;
        violations += s->runs[k].expected_failure;
    }
    if (violations == 0) {
        snprintf(text, sizeof text, "%s was expected to fail in some runs, but no run violated it",
                 s->expected);
        muster_run_result_fail(&result, MUSTER_CAUSE_NO_FAILURE, "expect_failure", text);
        fail_all(s, &result, request);
    } else if (violations == count && violations >= ALWAYS_MIN && !s->real_traces) {
        snprintf(text, sizeof text, "expect_failure: %s", s->expected);
        muster_warnings_put(
            warnings, muster_doc_get(scenario->root, "expect_failure")->mark,
            "the property fails in every run, not `sometimes`; add seeds, or write:", text);
    }
}

void muster_all_seeds_check_reached(struct muster_report_scenario *s,
                                    struct muster_failure_request request)
{
    const struct muster_scenario *scenario = request.scenario;
    const uint64_t last = s->seed_last - s->seed_first;
    struct muster_run_result result = {0};
    char missed[384], text[sizeof result.text];
    if (!s->runs || last < scenario->seed_last - scenario->seed_first)
        return;
    for (uint64_t k = 0; k <= last; k++)
        if (!s->runs[k].done || s->runs[k].failure || s->runs[k].unreached == 0)
            return;
    muster_unreached_describe(scenario, s->runs[last].unreached, missed, sizeof missed);
    snprintf(text, sizeof text, "no seed reached everything under `must_reach`; in the last, %s",
             missed);
    muster_run_result_fail(&result, MUSTER_CAUSE_UNEXERCISED, "must_reach", text);
    fail_all(s, &result, request);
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
