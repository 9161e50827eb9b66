/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that compare requests and habits after the faults with a run without them. */
#include "sim/judge/programs/damage_signs.h"
#include "tests/lib/judge_fixture.h"
#include "trace/failure_evidence.h"

/* ---- requests ---- */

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
    assert_passes(ROW_REQUESTS); /* four failures may be strays */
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

/* ---- signs of lasting damage ---- */

static struct census census;
static struct node_kin kin[2];

static struct census_node sender(muster_time last)
{
    return (struct census_node){.sent = {last, SECONDS(1)}, .is_client = true};
}

static int silence_a_poller(void **state)
{
    judge_fixture_reset(state);
    census = (struct census){SECONDS(60), .node = {sender(SECONDS(15))}};
    for (uint32_t i = 0; i < 2; i++) {
        kin[i] = (struct node_kin){.is_active = true, .has_group_config = true};
        muster_member_set_add(&kin[i].alike, i);
    }
    fx.programs.census = &census;
    fx.programs.kin = kin;
    return 0;
}

static struct sign_watch *answer_with_control(enum muster_topic topic, muster_time last_sent)
{
    assert_asks(ROW_LASTING_DAMAGE);
    struct sign_watch *control = answer(topic, MUSTER_ANSWERED);
    control->census = (struct census){SECONDS(60), .node = {sender(last_sent)}};
    return control;
}

TEST_AFTER(silence_a_poller, sign_fails_only_if_it_lasts_and_needs_a_fault)
{
    answer_with_control(MUSTER_ASK_SIGNS_USUAL, SECONDS(59));
    struct sign_watch *longer = answer_with_control(MUSTER_ASK_SIGNS_LAST, SECONDS(15));
    assert_int_equal(longer->outcome[0].deadline, SECONDS(660));
    longer->outcome[0].state = SIGN_CLEARED;
    assert_passes(ROW_LASTING_DAMAGE);
    assert_int_equal(fx.result.harmless->count, 1);
    longer->outcome[0].state = SIGN_LASTED;
    struct sign_watch *control = answer_with_control(MUSTER_ASK_SIGNS_CONTROL, SECONDS(59));
    assert_decides(ROW_LASTING_DAMAGE, JUDGE_FAIL, "640 s after the last fault, n1 still sends");
    control->census.node[0] = sender(SECONDS(15));
    assert_passes(ROW_LASTING_DAMAGE);
}

TEST_AFTER(silence_a_poller, pause_of_two_usual_gaps_is_no_sign)
{
    census.node[0] = sender(SECONDS(58));
    assert_passes(ROW_LASTING_DAMAGE);
    census.node[0].sent.last--;
    assert_asks(ROW_LASTING_DAMAGE);
}

TEST_AFTER(silence_a_poller, system_that_lacks_a_node_is_not_compared)
{
    fx.facts.faults.has_recovered = false;
    assert_passes(ROW_LASTING_DAMAGE);
    assert_false(note_with("lasting damage was not judged")->is_reached);
}

TEST_AFTER(silence_a_poller, control_keeps_a_lasting_link_only_for_signs_that_it_may_explain)
{
    fx.facts.faults.is_restored = false;
    fx.entry.verb = MUSTER_DO_LINK;
    assert_asks(ROW_LASTING_DAMAGE);
    assert_int_equal(fx.result.question->scenario.entry_count, 0);
    census.node[0] = sender(SECONDS(60));
    census.habit[census.habit_count++] =
        (struct census_habit){.count = 9, .last = SECONDS(59), .gaps = {SECONDS(1)}};
    assert_asks(ROW_LASTING_DAMAGE);
    assert_int_equal(fx.result.question->scenario.entry_count, 1);
}

TEST_AFTER(silence_a_poller, sign_without_a_finished_control_is_not_judged)
{
    assert_asks(ROW_LASTING_DAMAGE);
    answer(MUSTER_ASK_SIGNS_USUAL, MUSTER_UNFINISHED);
    assert_decides(ROW_LASTING_DAMAGE, JUDGE_NOT_JUDGED, "could not finish: it crashed");
}

TEST_AFTER(silence_a_poller, may_stay_waives_only_its_own_sign)
{
    kin[0].may_stay = 1 << SIGN_FLOODING;
    assert_asks(ROW_LASTING_DAMAGE);
    kin[0].may_stay = 1 << SIGN_SILENT;
    assert_passes(ROW_LASTING_DAMAGE);
}
