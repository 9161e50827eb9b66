/* SPDX-License-Identifier: Apache-2.0 */
/* The facts that the conditions of a chain see, and the failures that escalate it. */
#include "tests/lib/anomaly_fixture.h"

#include "core/anomalies/chain.h"

static void start_verifying(uint32_t looks, uint32_t escalation_threshold)
{
    enhanced.intents.verify_delay = S(30);
    enhanced.intents.verify_attempts = looks;
    enhanced.escalation_failure_threshold = escalation_threshold;
    start();
}

TEST_IN(with_one_policy, duration_counts_from_the_first_report)
{
    add_step(POWER, "duration == 25");
    power_fault(T(0), HIGH);
    assert_true(is_refused(POWER, "its condition"));
    power_fault(T(25), HIGH);
    assert_int_equal(started(), POWER);
}

TEST_IN(with_one_policy, step_counts_from_one)
{
    add_step(POWER, "step != 1");
    add_step(ALERT, "step != 2");
    add_step(COOLING, "step == 3");
    power_fault(T(0), HIGH);
    assert_int_equal(started(), COOLING);
}

TEST_IN(with_one_policy, only_reported_anomalies_count_as_simultaneous_soon_after_a_boot)
{
    add_step(POWER, "simultaneous_faults == 2");
    power_fault(S(1), HIGH);
    assert_true(is_refused(POWER, "its condition"));
    report(S(2), "type=thermal_fault");
    power_fault(S(3), HIGH);
    assert_int_equal(started(), POWER);
}

TEST_IN(with_one_policy, other_type_is_active_until_active_for_after_its_last_report)
{
    add_step(POWER, "not thermal_fault");
    report(T(0), "type=thermal_fault");
    report(T(100), "type=thermal_fault");
    power_fault(T(400) - 1, HIGH);
    assert_true(is_refused(POWER, "its condition"));
    power_fault(T(400), HIGH);
    assert_int_equal(started(), POWER);
}

TEST_IN(with_one_policy, type_that_no_condition_names_makes_no_type_active)
{
    add_step(POWER, "thermal_fault");
    report(T(0), "type=noise");
    assert_int_equal(chain_facts(e, &e->anomaly[0], T(0))->active, 0);
}

TEST_IN(with_one_policy, every_failed_action_stays_a_fact)
{
    enhanced.auto_escalate = false;
    add_step(POWER, "always");
    add_step(COOLING, "always");
    add_step(ALERT, "reduce_power_load_failed and activate_cooling_failed");
    power_fault(T(0), HIGH);
    fails(T(1), POWER);
    advance(T(3));
    fails(T(4), COOLING);
    advance(T(6));
    assert_int_equal(started(), ALERT);
}

TEST_IN(with_one_policy, failure_counts_although_a_report_came_during_the_action)
{
    add_step(POWER, "always");
    add_step(ALERT, "reduce_power_load_failed");
    power_fault(T(0), HIGH);
    power_fault(T(1), HIGH);
    fails(T(2), POWER);
    advance(T(4));
    assert_int_equal(started(), ALERT);
}

TEST_IN(with_one_policy, success_ends_an_earlier_failure_before_it_is_verified)
{
    add_step(POWER, "always");
    add_step(ALERT, "reduce_power_load_failed");
    start_verifying(1, 2);
    power_fault(T(0), HIGH);
    fails(T(1), POWER);
    advance(T(3));
    succeeds(T(4), ALERT);
    power_fault(T(5), HIGH);
    succeeds(T(6), POWER);
    advance(T(8));
    assert_true(is_refused(ALERT, "its condition"));
}

TEST_IN(with_one_policy, end_of_an_action_goes_to_the_anomaly_that_called_for_it)
{
    add_step(POWER, "always");
    add_step(ALERT, "reduce_power_load_failed");
    report(T(0), "type=thermal_fault");
    power_fault(T(0), HIGH);
    fails(T(1), POWER);
    advance(T(3));
    assert_int_equal(started(), ALERT);
}

TEST_IN(with_one_policy, manual_action_with_the_type_as_its_reason_is_no_fact)
{
    add_step(ALERT, "reduce_power_load_failed");
    power_fault(T(0), HIGH);
    event_as(T(1), MUSTER_VERB_TRIGGER, "reduce_power_load power_fault", &leader);
    fails(T(2), POWER);
    power_fault(T(3), HIGH);
    assert_true(is_refused(ALERT, "its condition"));
}

TEST_IN(with_one_policy, one_failure_after_a_success_does_not_escalate)
{
    add_step(POWER, "always");
    add_step(COOLING, "always");
    add_step(ALERT, NEVER_TRUE);
    power_fault(T(0), HIGH);
    succeeds(T(1), POWER);
    advance(T(3));
    fails(T(4), COOLING);
    advance(T(6));
    assert_true(is_refused(ALERT, "its condition"));
}

TEST_IN(with_one_policy, failed_answers_do_not_start_a_chain_that_never_ran)
{
    add_step(POWER, "always");
    enhanced.escalation_failure_threshold = 1;
    start_in(LAUNCH);
    power_fault(T(0), HIGH);
    fails(T(1), ALERT);
    advance(T(3));
    assert_quiet();
}

TEST_IN(with_one_policy, failed_verification_does_not_overtake_the_step_that_runs)
{
    add_step(POWER, "always");
    add_step(COOLING, "always");
    add_step(ALERT, "always");
    enhanced.intents.concurrent_max = 2;
    start_verifying(1, 1);
    power_fault(T(0), HIGH);
    succeeds(T(1), POWER);
    advance(T(3));
    sample(T(31), "system=FAILED");
    assert_int_equal(note(MUSTER_NOTE_ACTION_ENDED)->arg[2], MUSTER_RESULT_UNVERIFIED);
    advance(T(33));
    assert_quiet();
    succeeds(T(34), COOLING);
    advance(T(36));
    assert_int_equal(started(), ALERT);
}

TEST_IN(with_one_policy, escalation_keeps_its_pause_after_a_refused_report)
{
    add_step(POWER, "always");
    add_step(ALERT, NEVER_TRUE);
    start_verifying(1, 1);
    power_fault(T(0), HIGH);
    succeeds(T(1), POWER);
    advance(T(3));
    power_fault(T(4), LOW);
    sample(T(31), FINE);
    assert_quiet();
    advance(T(33) - 1);
    assert_quiet();
    advance(T(33));
    assert_int_equal(started(), ALERT);
}

TEST_IN(with_one_policy, failure_counts_once_when_two_looks_are_due_together)
{
    add_step(POWER, "always");
    add_step(ALERT, NEVER_TRUE);
    start_verifying(2, 2);
    power_fault(T(0), HIGH);
    succeeds(T(1), POWER);
    advance(T(3));
    event_as(T(30), MUSTER_VERB_TRIGGER, "activate_cooling", &leader);
    succeeds(T(31), COOLING);
    sample(T(31), "system=FAILED");
    sample(T(61), "system=FAILED");
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_ENDED), 1);
    advance(T(63));
    assert_quiet();
}

TEST_IN(with_one_policy, step_has_its_own_timeout_times_the_default_multiplier)
{
    add_step(POWER, "always");
    enhanced.step[0].timeout = S(4);
    power_fault(T(0), HIGH);
    const struct muster_effect *action = note(MUSTER_NOTE_ACTION_STARTED) + 1;
    assert_int_equal(action->kind, MUSTER_OUT_ACTION);
    assert_int_equal(action->action.timeout, S(6));
}

static void assert_values(uint64_t step, uint64_t rule, uint64_t values, uint64_t intent)
{
    const uint64_t expected[4] = {step, rule, values, intent};
    assert_int_equal(count_notes(MUSTER_NOTE_CONDITION_VALUES), 1);
    assert_memory_equal(note(MUSTER_NOTE_CONDITION_VALUES)->arg, expected, sizeof expected);
}

TEST_IN(with_one_policy, values_of_a_compound_condition_are_noted_with_its_step)
{
    add_step(COOLING, "not always");
    add_step(POWER, "severity > 0.9 or thermal_fault");
    power_fault(T(0), HIGH);
    assert_values(2, 0, 0, 0);
    power_fault(T(1), CRITICAL);
    assert_values(2, 0, 0b101, muster_intents_runs(&e->base.intents, POWER, 0));
}

TEST_IN(with_one_policy, values_are_noted_of_the_rules_that_decide_or_are_false)
{
    add_rule(LAUNCH, "not not not always", PURGE);
    add_rule(NOMINAL_OPS, "always", PURGE);
    add_rule(NOMINAL_OPS, "severity > 0.3 and confidence > 0.5", COOLING);
    start_in(NOMINAL_OPS);
    power_fault(T(0), LOW);
    assert_values(0, 3, 0b010, 0);
    power_fault(T(1), MEDIUM); /* it is true, but the rule before it has decided */
    assert_int_equal(count_notes(MUSTER_NOTE_CONDITION_VALUES), 0);
    report_of(T(2), "power_fault", LOW, UNSURE, &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_CONDITION_VALUES), 0);
}

TEST_IN(with_one_policy, values_are_not_noted_in_a_call_with_many_effects)
{
    add_step(POWER, "always or always");
    struct muster_turn t = turn(T(0), &leader);
    for (uint32_t i = 0; i < MUSTER_EFFECTS_MAX; i++)
        chain_note_condition(&t, &e->anomaly[0], &enhanced.step[0].condition, 1, 0, 0);
    assert_int_equal(out.count, MUSTER_EFFECTS_MAX / 8);
}
