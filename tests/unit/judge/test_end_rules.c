/* SPDX-License-Identifier: Apache-2.0 */
/* The ranking of outcomes, and the rules for the end of any run. */
#include "tests/lib/judge_fixture.h"
#include "trace/failure_evidence.h"

static const struct muster_property safe = {.name = "safe", .class = MUSTER_SAFETY};
static const struct muster_property live = {.name = "live", .class = MUSTER_LIVENESS};

TEST(higher_row_hides_a_lower_one)
{
    static const enum judge_row falling[] = {
        ROW_HOST_TROUBLE, ROW_SPIN,           ROW_SUPERVISOR,  ROW_RUN,
        ROW_PROPERTY,     ROW_NOT_RECOVERED,  ROW_DEFERRED,    ROW_REQUESTS,
        ROW_PROPERTY_LIMIT, ROW_UNEXERCISED,  ROW_TIMELINE,    ROW_STRICT};
    uint32_t failed = 0;
    assert_int_equal(judge_rank(0), JUDGE_ROWS);
    for (size_t i = sizeof falling / sizeof *falling; i-- > 0;)
        assert_int_equal(judge_rank(failed |= 1U << falling[i]), falling[i]);
}

RULE(healthy_run_passes_every_rule)
{
    fx.scenario.strict = true;
    for (enum judge_row row = 0; row < JUDGE_ROWS; row++) {
        assert_int_equal(judge_rows[row].stage == STAGE_REPORTED, !judge_rows[row].rule);
        if (judge_rows[row].rule)
            assert_passes(row);
    }
}

RULE(wait_in_vain_fails_recovery_but_an_excuse_does_not)
{
    strcpy(fx.wait.text, "n1 is still not ready");
    fx.wait.stage = RECOVERY_WAIT_RULED_OUT;
    assert_passes(ROW_NOT_RECOVERED);
    fx.wait.stage = RECOVERY_WAIT_NOT_RECOVERED;
    assert_decides(ROW_NOT_RECOVERED, JUDGE_FAIL, "n1 is still not ready");
    assert_string_equal(fx.result.property, "recovery");
}

RULE(final_check_that_fails_beside_the_expected_failure_gets_a_note)
{
    fx.wait.stage = RECOVERY_WAIT_CHECK_FAILED;
    fx.scenario.expect_failure = &safe;
    assert_passes(ROW_NOT_RECOVERED);
    assert_non_null(note_with("final check 1 failed"));
}

RULE(deferred_failure_keeps_the_class_of_its_property)
{
    fx.wait.deferred.property = &safe;
    assert_int_equal(decide(ROW_DEFERRED), JUDGE_FAIL);
    assert_int_equal(fx.result.cause, MUSTER_CAUSE_VIOLATION);
    fx.wait.deferred.property = &live;
    assert_int_equal(decide(ROW_DEFERRED), JUDGE_FAIL);
    assert_int_equal(fx.result.cause, MUSTER_CAUSE_UNMET);
}

RULE(named_property_without_anything_to_judge_does_not_pass)
{
    struct property_facts p = {&safe, .is_in_force = true, .lack = ": no read"};
    fx.facts.properties = &p;
    fx.facts.property_count = 1;
    assert_passes(ROW_UNEXERCISED);
    p.is_named = true;
    assert_decides(ROW_UNEXERCISED, JUDGE_NOT_JUDGED, "never exercised: no read");
    fx.facts.is_disturbed = true;
    assert_decides(ROW_UNEXERCISED, JUDGE_NOT_JUDGED, "wait until every fault has ended");
    p.is_in_force = false;
    assert_decides(ROW_UNEXERCISED, JUDGE_NOT_JUDGED, "drops an assumption");
    p.reason = "a fault never ends";
    assert_decides(ROW_UNEXERCISED, JUDGE_NOT_JUDGED, "could not be checked: a fault never ends");
    p.was_judged = true;
    assert_passes(ROW_UNEXERCISED);
    p.was_judged = false;
    fx.scenario.lenient = true;
    assert_passes(ROW_UNEXERCISED);
}

RULE(entry_that_waits_in_vain_does_not_pass_unless_it_is_optional)
{
    fx.entry.when = MUSTER_EVENT_CRASH;
    fx.entry.nth = 3;
    fx.entry_state.matches = 2;
    assert_decides(ROW_TIMELINE, JUDGE_NOT_JUDGED, "never fired (matching events: 2)");
    fx.entry.optional = true;
    assert_passes(ROW_TIMELINE);
    fx.entry.optional = false;
    fx.entry_state.fired = true;
    assert_passes(ROW_TIMELINE);
}

RULE(strict_fails_a_warning_of_this_run_but_not_one_that_needs_all_runs)
{
    fx.mistakes = (struct muster_mistakes){1, {{MUSTER_MISTAKE_UNSUPPORTED, .text = "beware"}}};
    assert_passes(ROW_STRICT);
    fx.scenario.strict = true;
    assert_decides(ROW_STRICT, JUDGE_FAIL, "beware");
    fx.mistakes.at[0].kind = MUSTER_MISTAKE_UNMATCHED;
    assert_passes(ROW_STRICT);
}

RULE(problem_of_the_machine_takes_the_verdict_only_from_a_failure)
{
    fx.facts.machine_problem = "ptrace is forbidden";
    assert_passes(ROW_MACHINE_PROBLEM);
    assert_non_null(note_with("ptrace is forbidden"));
    fail_with(MUSTER_CAUSE_VIOLATION, "safe", EVIDENCE(NONE));
    assert_decides(ROW_MACHINE_PROBLEM, JUDGE_NOT_JUDGED, "the failure of safe: it broke");
}

static bool is_expected(enum muster_failure_cause cause, const char *property)
{
    fail_with(cause, property, EVIDENCE(NONE));
    return decide(ROW_EXPECTED_FAILURE) == JUDGE_PASS && fx.result.is_expected;
}

RULE(only_a_violation_of_the_named_property_is_the_expected_failure)
{
    fx.scenario.expect_failure = &safe;
    assert_decides(ROW_EXPECTED_FAILURE, JUDGE_FAIL, "safe was expected to fail");
    fx.scenario.fails_sometimes = true;
    assert_passes(ROW_EXPECTED_FAILURE);
    assert_true(is_expected(MUSTER_CAUSE_VIOLATION, "safe"));
    assert_false(is_expected(MUSTER_CAUSE_VIOLATION, "other"));
    assert_false(is_expected(MUSTER_CAUSE_LIMIT, "safe"));
    fx.scenario.expect_failure = &live;
    assert_true(is_expected(MUSTER_CAUSE_UNMET, "live"));
    assert_false(is_expected(MUSTER_CAUSE_UNEXERCISED, "live"));
}
