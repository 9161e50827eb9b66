/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for an input of a search, and for all runs of a command together. */
#include "sim/judge/all_runs/check_rows.h"
#include "sim/judge/input_rules.h"
#include "tests/lib/judge_fixture.h"

#include <stdlib.h>

/* ---- inputs ---- */

#define INPUT(...) (&(struct input_facts){.is_generated = true, __VA_ARGS__})

TEST(failure_of_an_input_counts_unless_a_kind_applies)
{
    static const enum muster_reason lost = MUSTER_REASON_LOST_ITEMS, flood = MUSTER_REASON_FLOOD;
    assert_int_equal(judge_input(INPUT(.reason = lost, .has_wipe = true)), MUSTER_JUDGED);
    assert_int_equal(judge_input(INPUT(.reason = lost, .has_unasked_wipe = true)),
                     MUSTER_UNJUDGED_WIPE);
    assert_int_equal(judge_input(INPUT(.reason = MUSTER_REASON_TOO_BUSY)), MUSTER_UNJUDGED_COST);
    assert_int_equal(judge_input(INPUT(.reason = flood)), MUSTER_UNJUDGED_FLOOD);
    assert_int_equal(judge_input(INPUT(.reason = flood, .is_under_suspicion = true)),
                     MUSTER_JUDGED);
}

TEST(only_a_search_can_be_to_blame_for_a_preparation_or_a_burst)
{
    struct input_facts *f = INPUT(.reason = MUSTER_REASON_UNPREPARED);
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_UNPREPARED);
    f->is_baseline = true;
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
    f = INPUT(.reason = MUSTER_REASON_UNUSABLE_READ, .has_burst = true);
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_BURST);
    f->reads_one_item = true;
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
}

TEST(confirmed_sign_counts)
{
    struct input_facts *f = INPUT(.reason = MUSTER_REASON_LASTING_DAMAGE);
    f->cause = MUSTER_CAUSE_LIMIT;
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_SIGN);
    f->cause = MUSTER_CAUSE_UNMET;
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
}

TEST(large_write_is_excused_only_by_a_control_that_fails_alike)
{
    struct input_facts *f = INPUT(.reason = MUSTER_REASON_EXITED, .has_large_write = true);
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_ASK);
    f->control = CONTROL_DIFFERS;
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
    f->control = CONTROL_FAILS_ALIKE;
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_SIZE);
}

TEST(long_input_is_excused_only_by_a_control_that_fails_alike)
{
    struct input_facts *f = INPUT(.reason = MUSTER_REASON_EXITED, .is_stretched = true);
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
    f->is_excusable = true;
    assert_true(judge_may_abstain(f));
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_ASK);
    f->control = CONTROL_DIFFERS;
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
    f->control = CONTROL_FAILS_ALIKE;
    assert_int_equal(judge_input(f), MUSTER_UNJUDGED_LENGTH);
    f->shortcuts = MUSTER_SHORT_WAITS;
    assert_int_equal(judge_input(f), MUSTER_JUDGED);
}

/* ---- all runs ---- */

static struct muster_scenario *scenario;
static struct muster_check_tally *tally;
static struct muster_check_runs runs;
static struct muster_check_list list;

static int tear_down(void **)
{
    muster_memory_free(&list.memory);
    muster_scenario_free(scenario);
    free(tally);
    scenario = nullptr;
    tally = nullptr;
    return 0;
}

/* No run has exercised anything yet. */
static void begin(enum muster_check_scope scope, const char *keys)
{
    static struct muster_diagnostics d;
    memset(&d, 0, sizeof d);
    struct muster_sources sources = {.sealed = true};
    char text[512];
    tear_down(nullptr);
    snprintf(text, sizeof text, "{version: 2, name: a, duration: 60s, cluster: {nodes: 3}, %s}",
             keys);
    muster_source_add(&sources, "a.yaml", text, strlen(text));
    scenario = muster_scenario_load("a.yaml", &sources, &muster_registry_builtin, &d);
    muster_sources_free(&sources);
    if (!scenario)
        fail_msg("%s", d.at[0].text);
    tally = calloc(1, muster_check_tally_size(scenario));
    tally->scenario = scenario;
    runs = (struct muster_check_runs){scope, tally, 20, .is_complete = true};
}

/* The name of the check that fails the command; "" if it passes. */
static const char *failing(void)
{
    muster_memory_free(&list.memory);
    list = (struct muster_check_list){};
    muster_checks_collect(&list, &runs);
    const struct muster_check *c = muster_checks_find_failure(&list, &runs);
    return c ? c->name : "";
}

static int nothing(void **)
{
    return 0;
}

TEST_IN(nothing, named_property_must_be_exercised_by_some_run_of_a_complete_search)
{
    begin(MUSTER_CHECKS_OF_FUZZING, "always: [one_leader]");
    assert_string_equal(failing(), "one_leader");
    runs.is_complete = false;
    assert_string_equal(failing(), "");
    runs.is_complete = true;
    memset(tally->exercised, 0xff, sizeof tally->exercised);
    assert_string_equal(failing(), "");
    runs.is_idle = true;
    assert_string_equal(failing(), "always");
}

TEST_IN(nothing, expectation_that_cannot_fail_fails_the_command)
{
    begin(MUSTER_CHECKS_OF_SEEDS, "expect: [{by: 9s, event: leader_elected, at_least: 1}]");
    assert_string_equal(failing(), "");
    begin(MUSTER_CHECKS_OF_SEEDS, "expect: [{by: 9s, event: leader_elected, at_least: 0}]");
    assert_string_equal(failing(), "expect");
}

TEST_IN(nothing, failure_that_is_expected_sometimes_must_occur_in_the_own_seeds)
{
    begin(MUSTER_CHECKS_OF_SEEDS, "expect_failure: {one_valid_lease: sometimes}");
    assert_string_equal(failing(), "expect_failure");
    runs.lacks_own_seeds = true;
    assert_string_equal(failing(), "");
    runs.lacks_own_seeds = false;
    tally->failed_as_expected = true;
    assert_string_equal(failing(), "");
}

TEST_IN(nothing, named_property_that_an_expected_failure_has_cut_off_is_listed)
{
    begin(MUSTER_CHECKS_OF_SEEDS, "always: [one_leader], expect_failure: one_valid_lease");
    tally->failed_as_expected = true;
    assert_string_equal(failing(), "");
    const struct muster_check *c = list.first;
    while (c && strcmp(c->name, "one_leader") != 0)
        c = c->next;
    assert_true(c && c->state == MUSTER_CHECK_OFF);
}

TEST_IN(nothing, entry_must_fire_in_some_run_of_a_search)
{
    begin(MUSTER_CHECKS_OF_FUZZING, "timeline: [{when: leader_elected, crash: leader}]");
    assert_string_equal(failing(), "timeline");
    runs.is_resumed = true;
    assert_string_equal(failing(), "");
    runs.is_resumed = false;
    tally->deeds[0] = MUSTER_ENTRY_FIRED | MUSTER_ENTRY_MATCHED;
    assert_string_equal(failing(), "");
}

TEST_IN(nothing, missed_must_reach_fails_unless_seeds_were_left_out)
{
    begin(MUSTER_CHECKS_OF_SEEDS, "timeline: [{at: 9s, crash: n1}], must_reach: [timeline]");
    assert_string_equal(failing(), "");
    runs.unreached = 1;
    assert_string_equal(failing(), "must_reach");
    runs.has_fewer_seeds = true;
    assert_string_equal(failing(), "");
}

TEST_IN(nothing, failure_of_the_command_stands_until_a_run_refutes_it)
{
    begin(MUSTER_CHECKS_OF_SEEDS, "seeds: 1");
    muster_goals_remark(&tally->goals, MUSTER_GOAL_WARNING, false, "it is odd");
    assert_string_equal(failing(), "");
    muster_goals_remark(&tally->goals, MUSTER_GOAL_FAILURE, false, "it never ran");
    assert_string_equal(failing(), "checks");
    muster_goals_remark(&tally->goals, MUSTER_GOAL_FAILURE, true, "it never ran");
    assert_string_equal(failing(), "");
    muster_goals_add_one(&tally->goals,
                         &(struct muster_goal){.hash = 1, .text = SERVICE_REQUEST_GOAL});
    assert_string_equal(failing(), "workload");
}
