/* SPDX-License-Identifier: Apache-2.0 */
/* Steps that a cooldown, a limit or a breaker has stopped, and when they come again. */
#include "tests/lib/anomaly_fixture.h"

/* The only step cools down until T(60), and the chain rests. */
static int with_a_cooling_step(void **state)
{
    with_one_policy(state);
    add_step(POWER, "always");
    enhanced.intents.concurrent_max = 2;
    start();
    cool_down(POWER, 60);
    power_fault(T(1), HIGH);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
    return 0;
}

static void assert_starts_at(muster_time when, uint32_t action)
{
    assert_int_equal(table->deadline(e), when);
    advance(when - 1);
    assert_quiet();
    advance(when);
    assert_int_equal(started(), action);
}

TEST_IN(with_one_policy, step_comes_again_when_the_limit_has_room)
{
    add_step(POWER, "always");
    enhanced.intents.limits.max_actions_per_hour = 1;
    start();
    event_as(T(0), MUSTER_VERB_TRIGGER, "alert_ground", &leader);
    succeeds(T(1), ALERT);
    power_fault(T(3500), HIGH);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    advance(T(3501));
    assert_starts_at(T(3601), POWER);
}

TEST_IN(with_one_policy, limit_that_no_time_clears_sets_no_deadline)
{
    add_step(POWER, "always");
    enhanced.intents.limits.max_actions_per_hour = 0;
    start();
    power_fault(0, HIGH);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    advance(0);
    assert_int_equal(table->deadline(e), MUSTER_NEVER);
}

TEST_IN(with_one_policy, step_comes_again_when_the_breaker_allows_a_probe)
{
    add_step(POWER, "always");
    enhanced.intents.breaker.failure_threshold = 1;
    enhanced.intents.breaker.recovery_timeout = S(40);
    start();
    event_as(T(0), MUSTER_VERB_TRIGGER, "reduce_power_load", &leader);
    fails(T(1), POWER);
    power_fault(T(2), HIGH);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN);
    advance(T(3));
    assert_starts_at(T(41), POWER);
}

TEST_IN(with_one_policy, first_of_two_steps_that_are_free_together_comes_first)
{
    add_step(POWER, "always");
    add_step(COOLING, "always");
    cool_down(POWER, 60);
    cool_down(COOLING, 60);
    power_fault(T(1), HIGH);
    advance(T(3));
    advance(T(60));
    assert_int_equal(started(), POWER);
}

TEST_IN(with_one_policy, first_step_of_the_longest_chain_comes_again)
{
    add_step(POWER, "always");
    while (enhanced.step_count < MUSTER_POLICY_STEPS_MAX)
        add_step(ALERT, NEVER_TRUE);
    cool_down(POWER, 60);
    power_fault(T(1), HIGH);
    for (uint32_t i = 0; i <= MUSTER_POLICY_STEPS_MAX / MUSTER_TURN_NOTES_MAX + 1; i++)
        advance(T(3));
    assert_starts_at(T(60), POWER);
}

TEST_IN(with_a_cooling_step, action_of_another_anomaly_does_not_delay_the_step)
{
    add_policy("thermal_fault", 0);
    add_step(COOLING, "always");
    report_of(T(59), "thermal_fault", HIGH, SURE, &leader);
    assert_int_equal(started(), COOLING);
    assert_starts_at(T(60), POWER);
}

TEST_IN(with_a_cooling_step, manual_action_with_the_type_as_its_reason_does_not_delay_the_step)
{
    event_as(T(59), MUSTER_VERB_TRIGGER, "activate_cooling power_fault", &leader);
    assert_int_equal(started(), COOLING);
    assert_starts_at(T(60), POWER);
}

TEST_IN(with_one_policy, step_comes_again_unless_a_later_one_has_repaired_the_fault)
{
    add_step(POWER, "always");
    add_step(COOLING, "always");
    for (uint32_t repairs = 0; repairs < 2; repairs++) {
        start();
        cool_down(POWER, 60);
        power_fault(T(1), HIGH);
        advance(T(3));
        finish(T(4), COOLING, repairs ? MUSTER_RESULT_SUCCESS : MUSTER_RESULT_FAILED);
        advance(T(60));
        assert_int_equal(started(), repairs ? ACTIONS : POWER);
    }
}

TEST_IN(with_one_policy, failure_of_a_step_that_came_again_escalates_behind_the_furthest_step)
{
    enhanced.escalation_failure_threshold = 1;
    add_step(LOG, "always");
    add_step(POWER, "always");
    add_step(ALERT, "always");
    add_step(COOLING, NEVER_TRUE);
    add_step(ENTER_SAFE, "reduce_power_load_failed");
    cool_down(POWER, 60);
    power_fault(T(1), HIGH);
    succeeds(T(1), LOG);
    advance(T(3));
    advance(T(5));
    succeeds(T(5), ALERT);
    advance(T(7));
    advance(T(9));
    assert_starts_at(T(60), POWER);
    fails(T(61), POWER);
    assert_starts_at(T(63), COOLING);
    succeeds(T(64), COOLING);
    assert_starts_at(T(66), ENTER_SAFE);
}

TEST_IN(with_one_policy, report_replaces_a_step_that_is_about_to_come_again_by_the_whole_chain)
{
    add_step(ALERT, "always");
    add_step(POWER, "always");
    cool_down(POWER, 60);
    power_fault(T(1), HIGH);
    succeeds(T(1), ALERT);
    advance(T(3));
    struct muster_turn t = turn(T(60), &leader);
    t.notes_left = 0;
    table->advance(e, &t);
    assert_true(says("step=2"));
    power_fault(T(60), HIGH);
    assert_int_equal(started(), ALERT);
}

TEST_IN(with_one_policy, report_between_two_steps_does_not_start_the_chain_anew)
{
    add_step(ALERT, "always");
    add_step(POWER, "always");
    power_fault(T(0), HIGH);
    succeeds(T(1), ALERT);
    power_fault(T(2), HIGH);
    assert_starts_at(T(3), POWER);
}
