/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that compare requests after the faults with a run without them. */
#include "tests/lib/judge_fixture.h"
#include "trace/failure_evidence.h"

static struct request_survey survey;

static int damage_requests(void **state)
{
    judge_fixture_reset(state);
    survey = (struct request_survey){true, .waited = SECONDS(300)};
    survey.sample[0] = (struct request_sample){DAMAGE_TOTAL, .node = MUSTER_ANY, .rate = {48, 0},
                                               .error = "HTTP 503"};
    fx.wait.request_wait.survey = &survey;
    return 0;
}

static struct request_sample *answer_with_rate(enum muster_topic topic, uint64_t answers)
{
    assert_asks(ROW_REQUESTS);
    struct request_survey *other = answer(topic, MUSTER_ANSWERED);
    other->is_complete = true;
    other->sample[0].rate = (struct request_rate){48, answers};
    return other->sample;
}

TEST_AFTER(damage_requests, outage_fails_unless_the_control_stops_too)
{
    struct request_sample *control = answer_with_rate(MUSTER_ASK_REQUESTS_CONTROL, 48);
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "waited 300 s after the last fault, and a workload");
    control->has_stopped = true;
    assert_passes(ROW_REQUESTS);
    assert_int_equal(fx.result.waivers, WAIVER_SPENT_COMMAND);
    assert_int_equal(fx.result.spent_commands, 1);
}

TEST_AFTER(damage_requests, any_gap_to_a_perfect_control_fails_and_otherwise_only_a_large_one)
{
    survey.sample[0].damage = DAMAGE_PARTIAL;
    survey.sample[0].rate.answers = 45;
    struct request_sample *control = answer_with_rate(MUSTER_ASK_REQUESTS_CONTROL, 48);
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "93% of the requests succeed, against 100%");
    control->rate.answers = 47;
    assert_passes(ROW_REQUESTS);
    survey.sample[0].rate.answers = 20;
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "stays degraded");
}

TEST_AFTER(damage_requests, control_that_cannot_finish_excuses_nothing)
{
    survey.sample[0].damage = DAMAGE_PARTIAL;
    assert_asks(ROW_REQUESTS);
    answer(MUSTER_ASK_REQUESTS_CONTROL, MUSTER_UNFINISHED);
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "the run without faults fails too (it crashed)");
}

TEST_AFTER(damage_requests, rate_limit_is_compared_under_a_light_load)
{
    survey.sample[0].damage = DAMAGE_PARTIAL;
    survey.sample[0].rate.answers = 10;
    answer_with_rate(MUSTER_ASK_REQUESTS_CONTROL, 30)->is_limited = true;
    struct request_sample *light = answer_with_rate(MUSTER_ASK_LIGHT_LOAD, 44);
    assert_passes(ROW_REQUESTS); /* four failures may be strays, so that proves nothing */
    assert_non_null(fx.result.abstention);
    light->rate.answers = 43;
    answer_with_rate(MUSTER_ASK_LIGHT_CONTROL, 48);
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "stays degraded");
}

TEST_AFTER(damage_requests, final_checks_may_have_repaired_or_broken_the_system)
{
    fx.scenario.final_count = 1;
    answer_with_rate(MUSTER_ASK_WITHOUT_FINALS, 48);
    assert_passes(ROW_REQUESTS);
}

TEST_AFTER(damage_requests, storm_fails_only_under_the_unbroken_load)
{
    survey.sample[0].damage = DAMAGE_UNDER_LOAD;
    struct request_sample *loaded = answer_with_rate(MUSTER_ASK_FULL_LOAD, 5);
    loaded->damage = DAMAGE_NONE;
    assert_passes(ROW_REQUESTS);
    loaded->damage = DAMAGE_UNDER_LOAD;
    answer_with_rate(MUSTER_ASK_FULL_LOAD_CONTROL, 48);
    answer_with_rate(MUSTER_ASK_LONGER_ROUNDS, 48)->damage = DAMAGE_UNDER_LOAD;
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "recovers only when the load stops");
}

TEST_AFTER(damage_requests, run_that_gave_up_early_needs_no_control_for_an_outage)
{
    fx.facts.shortcuts = fx.facts.shortcuts_taken = MUSTER_SHORT_WAITS;
    assert_decides(ROW_REQUESTS, JUDGE_FAIL, "no longer does");
}
