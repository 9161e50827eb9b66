/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator: reports of anomalies, and their escalation chains. */
#include "core/flat.h"
#include "tests/lib/enhanced_fixture.h"

/* ---- chains ---- */

TEST_IN(set_up, chain_goes_step_by_step_two_seconds_apart)
{
    report(LATER, "type=power_fault severity_ppm=950000 confidence_ppm=900000");
    assert_int_equal(note(MUSTER_NOTE_ANOMALY)->arg[0], MUSTER_DECISION_CONTROLLED_ACTION);
    assert_int_equal(started(), POWER);
    assert_true(says("anomaly=power_fault step=1"));
    assert_true(table->deadline(e) == MUSTER_NEVER); /* waits for its end */
    ends(LATER + S(1), BASE, MUSTER_RESULT_SUCCESS);
    assert_int_equal(started(), ACTIONS);
    assert_true(table->deadline(e) == LATER + S(3));
    advance(LATER + S(3) - 1);
    assert_int_equal(started(), ACTIONS);
    advance(LATER + S(3));
    assert_int_equal(started(), ALERT);
    ends(LATER + S(4), BASE + 1, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(6));
    assert_int_equal(started(), ENTER_SAFE);
    ends(LATER + S(7), BASE + 2, MUSTER_RESULT_SUCCESS);
    assert_true(says("anomaly=power_fault step=0")); /* at rest */
    assert_true(table->deadline(e) == MUSTER_NEVER);
}

TEST_IN(set_up, condition_that_does_not_hold_gives_way_at_once)
{
    report(LATER, "type=power_fault severity_ppm=750000");
    ends(LATER, BASE, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(2));
    assert_int_equal(started(), ACTIONS);
    assert_true(says("step=0")); /* both of the rest */
    assert_int_equal(out.count, 3);
    assert_int_equal(out.at[0].note, MUSTER_NOTE_CONDITION_VALUES);
    for (uint32_t i = 1; i < 3; i++) { /* … and each is told */
        assert_int_equal(out.at[i].note, MUSTER_NOTE_ACTION_SKIPPED);
        assert_int_equal(out.at[i].arg[0], MUSTER_RESULT_CONDITION_NOT_MET);
        assert_int_equal(out.at[i].arg[1], i == 1 ? ALERT : ENTER_SAFE);
    }
}

TEST_IN(set_up, failed_action_is_a_fact_of_the_chain)
{
    report(LATER, "type=power_fault severity_ppm=750000");
    ends(LATER, BASE, MUSTER_RESULT_FAILED);
    advance(LATER + S(2));
    assert_int_equal(started(), ALERT);
}

TEST_IN(set_up, two_failures_escalate_whatever_the_condition_says)
{
    report(LATER, "type=power_fault severity_ppm=750000");
    ends(LATER, BASE, MUSTER_RESULT_FAILED);
    advance(LATER + S(2));
    ends(LATER + S(2), BASE + 1, MUSTER_RESULT_TIMED_OUT);
    advance(LATER + S(4));
    assert_int_equal(started(), ENTER_SAFE); /* severity is below 0.9 */
    (void)tear_down(state);
    (void)set_up(state);
    enhanced.auto_escalate = false;
    report(LATER, "type=power_fault severity_ppm=750000");
    ends(LATER, BASE, MUSTER_RESULT_FAILED);
    advance(LATER + S(2));
    ends(LATER + S(2), BASE + 1, MUSTER_RESULT_FAILED);
    advance(LATER + S(4));
    assert_int_equal(started(), ACTIONS);
}

TEST_IN(set_up, rule_that_stops_a_step_lets_the_next_one_follow)
{
    e->base.intents.restrictions.forbidden = 1u << POWER;
    report(LATER, "type=power_fault severity_ppm=950000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION);
    advance(LATER + S(2));
    assert_int_equal(started(), ALERT);
}

TEST_IN(set_up, obstacle_holds_the_same_step_up)
{
    event_as(LATER, MUSTER_VERB_ANOMALY, "type=power_fault severity_ppm=950000", &follower);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_NOT_LEADER);
    assert_true(says("step=1"));
    assert_true(table->deadline(e) == LATER + S(2));
    advance(LATER + S(2));
    assert_int_equal(started(), POWER);
    report(LATER + S(3), "type=thermal_fault severity_ppm=950000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_CONCURRENCY);
    ends(LATER + S(4), BASE, MUSTER_RESULT_SUCCESS); /* the step does not wait for its time */
    assert_int_equal(started(), COOLING);
}

TEST_IN(set_up, step_waits_for_the_same_action_of_somebody_else)
{
    event_as(LATER, MUSTER_VERB_TRIGGER, "activate_cooling drill", &leader);
    assert_int_equal(started(), COOLING);
    report(LATER, "type=thermal_fault severity_ppm=950000");
    assert_int_equal(started(), ACTIONS);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_CONCURRENCY);
    assert_true(says("anomaly=thermal_fault step=1"));
    ends(LATER + S(1), BASE, MUSTER_RESULT_SUCCESS);
    assert_int_equal(started(), COOLING); /* no cooldown is configured */
}

TEST_IN(set_up, severity_below_the_threshold_is_refused_with_a_reason)
{
    report(LATER, "type=power_fault severity_ppm=699999");
    assert_int_equal(skipped(), MUSTER_RESULT_CONDITION_NOT_MET);
    report(LATER, "type=thermal_fault"); /* not said is not high */
    assert_int_equal(skipped(), MUSTER_RESULT_CONDITION_NOT_MET);
    report(LATER, "type=power_fault severity_ppm=700000");
    assert_int_equal(started(), POWER);
}

TEST_IN(set_up, type_without_a_policy_is_an_unknown_anomaly)
{
    report(LATER, "type=gremlins severity_ppm=900000");
    assert_int_equal(started(), LOG);
    (void)tear_down(state);
    (void)set_up(state);
    enhanced.policy_count = 2;
    start();
    report(LATER, "type=gremlins severity_ppm=900000");
    assert_int_equal(out.count, 1); /* nobody speaks of it, and that is told */
    assert_int_equal(note(MUSTER_NOTE_ANOMALY)->arg[0], MUSTER_DECISION_NO_ACTION);
    assert_true(says("anomaly=gremlins")); /* conditions may still speak of it */
}

TEST_IN(set_up, malformed_parts_are_unknown)
{
    static const char *const types[] = {
        "",           "type=",    "type=0123456789012345678901234567890a", "type=a\"b", "type=a\\b",
        "type=a\x01", "type=\x7f"};
    report(LATER, "type=power_fault severity_ppm=1000001 confidence_ppm=x recurrence= junk =");
    assert_int_equal(skipped(), MUSTER_RESULT_CONDITION_NOT_MET);
    assert_int_equal(note(MUSTER_NOTE_ANOMALY)->arg[1], MUSTER_FACT_UNKNOWN);
    assert_int_equal(note(MUSTER_NOTE_ANOMALY)->arg[2], MUSTER_FACT_UNKNOWN);
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        char text[96];
        snprintf(text, sizeof text, "%s severity_ppm=900000", types[i]);
        start();
        report(LATER, text);
        assert_int_equal(started(), LOG); /* a fault is a fault */
        assert_true(says("anomaly=unknown_anomaly"));
    }
    start();
    report(LATER, "type=0123456789012345678901234567890 severity_ppm=900000");
    assert_true(says("anomaly=0123456789012345678901234567890"));
}

/* A text of the newest ACTION's data, counted from 0; null when it is not there. */
static const char *handed_out(uint32_t which)
{
    static char text[MUSTER_PARAMS_MAX + 1];
    struct muster_flat_value value;
    uint32_t i = out.count;
    while (i > 0 && out.at[i - 1].kind != MUSTER_OUT_ACTION)
        i--;
    assert_true(i > 0);
    struct muster_flat_reader reader = muster_flat_reader_of(out.at[i - 1].data);
    assert_int_equal(muster_flat_next(&reader, &value), 0); /* the array */
    for (uint32_t k = 0; k <= which; k++)
        if (muster_flat_next(&reader, &value) != 0)
            return NULL;
    snprintf(text, sizeof text, "%.*s", (int)value.bytes.size, (const char *)value.bytes.at);
    return text;
}

TEST_IN(set_up, metadata_goes_to_what_answers_the_anomaly)
{
    strcpy(enhanced.step[1].params, "{\"to\":\"ground\"}");
    report(LATER, "type=power_fault severity_ppm=850000 metadata={\"bus\": 2, \"x\": \"type=y\"}");
    assert_true(says("anomaly=power_fault"));
    struct muster_bytes said = note(MUSTER_NOTE_ANOMALY)->data;
    assert_non_null(memmem(said.at, said.size, ", metadata {\"bus\": 2, ", 21));
    assert_string_equal(handed_out(3), "");
    assert_string_equal(handed_out(4), "{\"bus\": 2, \"x\": \"type=y\"}");
    report(LATER + 1, "type=power_fault severity_ppm=850000 metadata={\"bus\": 3}");
    ends(LATER + 2, BASE, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(3));
    assert_string_equal(handed_out(3), "{\"to\":\"ground\"}");
    assert_string_equal(handed_out(4), "{\"bus\": 3}");
    start();
    report(LATER, "type=power_fault severity_ppm=850000");
    assert_null(handed_out(3));
}

TEST_IN(set_up, metadata_that_is_none_is_left_out_and_told_of)
{
    static const char *const wrong[] = {"5", "{\"a\":}", "{\"a\":1} b", "{\"a\":\t1}",
                                        "{\"\x7f\":1}"};
    char text[400] = "type=power_fault severity_ppm=850000 metadata=";
    const size_t used = strlen(text);
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0] + 2; i++) {
        int digits = i == 5 ? MUSTER_METADATA_MAX - 6 : MUSTER_METADATA_MAX - 5;
        if (i < 5)
            strcpy(text + used, wrong[i]);
        else
            snprintf(text + used, sizeof text - used, "{\"a\":1%0*d}", digits - 1, 0);
        start();
        report(LATER, text);
        struct muster_bytes said = note(MUSTER_NOTE_ANOMALY)->data;
        assert_true((memmem(said.at, said.size, "metadata left out", 17) != NULL) == (i != 5));
        assert_true((handed_out(4) != NULL) == (i == 5)); /* just as long as it may be */
    }
}

TEST_IN(set_up, anomaly_that_comes_again_brings_newer_facts_only)
{
    report(LATER, "type=power_fault severity_ppm=750000");
    report(LATER + 1, "type=power_fault severity_ppm=950000 recurrence=7");
    assert_int_equal(started(), ACTIONS);
    assert_int_equal(note(MUSTER_NOTE_ANOMALY)->arg[3], 7);
    ends(LATER + S(1), BASE, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(3));
    assert_int_equal(started(), ALERT); /* 0.95 by now */
}

TEST_IN(set_up, anomaly_is_over_when_it_is_not_reported_any_more)
{
    report(LATER, "type=thermal_fault severity_ppm=950000");
    ends(LATER, BASE, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(300) - 1);
    assert_true(says("anomaly=thermal_fault"));
    advance(LATER + S(300));
    assert_false(says("anomaly="));
}

TEST_IN(set_up, oldest_gives_way_to_one_anomaly_too_many)
{
    for (unsigned i = 0; i <= MUSTER_ANOMALIES_MAX; i++) {
        char text[64];
        snprintf(text, sizeof text, "type=odd_%u severity_ppm=100000", i);
        report(LATER + i, text);
    }
    assert_false(says("anomaly=odd_0 "));
    assert_true(says("anomaly=odd_1 "));
    assert_true(says("anomaly=odd_16 "));
}

TEST_IN(set_up, lost_lease_does_not_leave_a_chain_waiting)
{
    enhanced.intents.verify_delay = S(30);
    start();
    report(LATER, "type=power_fault severity_ppm=950000");
    struct muster_turn t = turn(LATER, &follower);
    table->lost(e, &t);
    assert_int_equal(out.at[0].kind, MUSTER_OUT_CANCEL);
    ends(LATER + S(1), BASE, MUSTER_RESULT_CANCELLED);
    advance(LATER + S(3));
    assert_int_equal(started(), ALERT);
    ends(LATER + S(4), BASE + 1, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(6));
    assert_int_equal(started(), ENTER_SAFE);
    ends(LATER + S(7), BASE + 2, MUSTER_RESULT_SUCCESS); /* verified while the chain goes on */
    t = turn(LATER + S(8), &follower);
    table->lost(e, &t);
    assert_int_equal(note(MUSTER_NOTE_ACTION_ENDED)->arg[2], MUSTER_RESULT_UNVERIFIED);
}

TEST_IN(set_up, step_waits_while_its_member_may_not_act_as_leader)
{
    static const enum muster_result reasons[] = {MUSTER_RESULT_SKIPPED_NO_QUORUM,
                                                 MUSTER_RESULT_SKIPPED_STORE_LOST};
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        start();
        follower.refusal = reasons[i];
        event_as(LATER, MUSTER_VERB_ANOMALY, "type=power_fault severity_ppm=950000", &follower);
        assert_int_equal(skipped(), reasons[i]);
        assert_true(says("step=1"));
        advance(LATER + S(2));
        assert_int_equal(started(), POWER);
    }
    start();
    leader.paused = true;
    report(LATER, "type=power_fault severity_ppm=950000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PAUSED);
    leader.paused = false;
    advance(LATER + S(2));
    assert_int_equal(started(), POWER);
}

TEST_IN(set_up, step_waits_for_the_first_count_of_the_healthy_members)
{
    enhanced.intents.bounded = true;
    muster_blast_defaults(&enhanced.intents.blast);
    start();
    report(LATER, "type=power_fault severity_ppm=950000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_BLAST_RADIUS);
    assert_true(says("step=1"));
    cycle(LATER + S(1), FINE, 2);
    advance(LATER + S(2));
    assert_int_equal(started(), POWER);
}

TEST_IN(set_up, threshold_of_zero_needs_a_failure_all_the_same)
{
    enhanced.escalation_failure_threshold = 0;
    report(LATER, "type=power_fault severity_ppm=750000");
    ends(LATER, BASE, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(2));
    assert_int_equal(started(), ACTIONS);
}

TEST_IN(set_up, failure_stays_a_fact_when_another_action_succeeds)
{
    add_policy("comm_fault", 0);
    add_step(POWER, "always");
    add_step(ALERT, "always");
    add_step(COOLING, "reduce_power_load_failed");
    report(LATER, "type=comm_fault severity_ppm=750000");
    ends(LATER, BASE, MUSTER_RESULT_FAILED);
    advance(LATER + S(2));
    ends(LATER + S(2), BASE + 1, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(4));
    assert_int_equal(started(), COOLING);
}

TEST_IN(set_up, mild_anomaly_that_comes_back_is_refused_anew)
{
    report(LATER, "type=power_fault severity_ppm=100000");
    assert_int_equal(skipped(), MUSTER_RESULT_CONDITION_NOT_MET);
    report(LATER + enhanced.active_for, "type=power_fault severity_ppm=100000");
    assert_int_equal(skipped(), MUSTER_RESULT_CONDITION_NOT_MET);
}

/* ---- steps that a cooldown has stopped ---- */

/* The first of two steps had to wait for its cooldown, and runs since LATER + 61 s. */
static int with_a_step_that_came_again(void **state)
{
    (void)set_up(state);
    add_policy("comm_fault", 0);
    add_step(COOLING, "always");
    add_step(ALERT, "always");
    config.recovery.action[COOLING].cooldown = S(60);
    event_as(LATER, MUSTER_VERB_TRIGGER, "activate_cooling drill", &leader);
    ends(LATER + S(1), BASE, MUSTER_RESULT_SUCCESS);
    report(LATER + S(10), "type=comm_fault severity_ppm=950000");
    advance(LATER + S(12));
    assert_int_equal(started(), ALERT);
    ends(LATER + S(13), BASE + 1, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(61));
    assert_int_equal(started(), COOLING);
    return 0;
}

TEST_IN(with_a_step_that_came_again, steps_behind_it_are_not_repeated)
{
    ends(LATER + S(62), BASE + 2, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(64));
    assert_int_equal(started(), ACTIONS);
}

TEST_IN(with_a_step_that_came_again, new_report_meanwhile_lets_the_chain_go_on)
{
    report(LATER + S(61), "type=comm_fault severity_ppm=950000");
    ends(LATER + S(62), BASE + 2, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(64));
    assert_int_equal(started(), ALERT);
}

/* The anomaly was told at LATER + 10 s, while activate_cooling cools down until LATER + 61 s. */
static int with_a_blocked_step(void **state)
{
    (void)set_up(state);
    config.recovery.action[COOLING].cooldown = S(60);
    event_as(LATER, MUSTER_VERB_TRIGGER, "activate_cooling drill", &leader);
    ends(LATER + S(1), BASE, MUSTER_RESULT_SUCCESS);
    report(LATER + S(10), "type=thermal_fault severity_ppm=950000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
    return 0;
}

TEST_IN(with_a_blocked_step, starts_when_its_cooldown_is_over_and_once)
{
    advance(LATER + S(12));
    assert_true(says("anomaly=thermal_fault step=0"));
    assert_true(table->deadline(e) == LATER + S(61));
    advance(LATER + S(60));
    assert_int_equal(started(), ACTIONS);
    advance(LATER + S(61));
    assert_int_equal(started(), COOLING);
    ends(LATER + S(62), BASE + 1, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(64));
    advance(LATER + S(130));
    assert_int_equal(started(), ACTIONS);
}

TEST_IN(with_a_blocked_step, is_forgotten_when_its_anomaly_is_over)
{
    advance(LATER + S(12));
    advance(LATER + S(10) + enhanced.active_for);
    assert_int_equal(started(), ACTIONS);
    assert_false(says("anomaly=thermal_fault"));
}

TEST_IN(with_a_blocked_step, new_report_starts_the_whole_chain)
{
    advance(LATER + S(12));
    report(LATER + S(20), "type=thermal_fault severity_ppm=950000");
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
    advance(LATER + S(61));
    assert_int_equal(started(), COOLING);
}

TEST_IN(with_a_blocked_step, new_report_takes_a_step_that_is_due)
{
    advance(LATER + S(12));
    struct muster_turn t = turn(LATER + S(61), &leader);
    t.notes_left = 0; /* so the step is due, and has to wait for the next call */
    table->advance(e, &t);
    assert_int_equal(started(), ACTIONS);
    report(LATER + S(62), "type=thermal_fault severity_ppm=950000");
    assert_int_equal(started(), COOLING);
    ends(LATER + S(63), BASE + 1, MUSTER_RESULT_SUCCESS);
    advance(LATER + S(65));
    assert_int_equal(started(), ACTIONS); /* and only once */
}

/* True if a note of the last call has both texts. */
static bool notes_say(const char *first, const char *second)
{
    for (uint32_t i = 0; i < out.count; i++) {
        char text[256];
        snprintf(text, sizeof text, "%.*s", (int)out.at[i].data.size,
                 (const char *)out.at[i].data.at);
        if (out.at[i].kind == MUSTER_OUT_NOTE && strstr(text, first) && strstr(text, second))
            return true;
    }
    return false;
}

TEST_IN(with_a_blocked_step, is_told_of_when_its_anomaly_gives_way)
{
    advance(LATER + S(12));
    for (unsigned i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        char text[64];
        snprintf(text, sizeof text, "type=odd_%u severity_ppm=950000", i);
        report(LATER + S(13) + i, text);
    }
    assert_false(says("anomaly=thermal_fault"));
    assert_true(notes_say("activate_cooling", "fewer anomalies at a time"));
}
