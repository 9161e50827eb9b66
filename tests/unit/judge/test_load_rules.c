/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that tell whether a workload has tested anything. */
#include "sim/judge/allowed.h"
#include "tests/lib/judge_fixture.h"
#include "trace/failure_evidence.h"

static const struct muster_doc write_command = {.key = "write", .text = "put $ID"};
static const struct muster_doc read_command = {.key = "read", .text = "list"};
static const struct muster_doc prepare = {.key = "prepare"};

RULE(servers_without_a_request_or_a_check_get_a_note)
{
    fx.programs.has_server = true;
    assert_passes(ROW_NO_REQUEST);
    assert_false(note_with("only start-up was tested")->is_reached);
    fx.programs.has_own_checks = true;
    assert_passes(ROW_NO_REQUEST);
    assert_null(fx.result.notes);
}

RULE(writes_that_succeed_without_any_request_have_tested_nothing)
{
    fx.load.write = &write_command;
    fx.programs.has_remote_clients = true;
    assert_passes(ROW_NO_REQUEST);
    assert_false(note_with(SERVICE_REQUEST_GOAL)->is_reached);
    add_requests(REQUEST_COMMANDS, 1, SECONDS(1), REQUEST_SUCCEEDED);
    assert_decides(ROW_NO_REQUEST, JUDGE_FAIL, "sent no request");
    assert_true(fx.result.cannot_start);
    fx.programs.saw_request = true;
    assert_passes(ROW_NO_REQUEST);
}

RULE(status_400_is_no_service_which_fails_only_a_workload_command)
{
    struct command_facts command = {.name = "it", .is_load = true, .lowest_status = 399,
                                    .has_connected = true, .has_run_cleanly = true};
    fx.programs.commands = &command;
    assert_passes(ROW_REPLIES);
    for (const struct judge_note *note = fx.result.notes; note; note = note->next)
        assert_true(note->is_reached);
    command.lowest_status = 400;
    assert_passes(ROW_REPLIES);
    assert_false(note_with("HTTP 4xx")->is_reached);
    assert_int_equal(note_with("HTTP 4xx")->kind, MUSTER_GOAL_FAILURE);
    command.is_load = command.has_run_cleanly = false;
    assert_passes(ROW_REPLIES);
    assert_int_equal(note_with("HTTP 4xx")->kind, MUSTER_GOAL_NOTE);
    assert_int_equal(note_with("'not found'")->kind, MUSTER_GOAL_FAILURE);
    assert_false(note_with("'not found'")->is_reached);
}

RULE(load_needs_ten_requests_before_the_faults_and_half_must_succeed)
{
    add_requests(0, 5, SECONDS(1), REQUEST_SUCCEEDED);
    add_requests(0, 4, SECONDS(2), REQUEST_FAILED);
    assert_passes(ROW_LOAD);
    assert_null(fx.result.notes);
    add_requests(0, 1, SECONDS(3), REQUEST_FAILED);
    assert_passes(ROW_LOAD);
    assert_true(note_with("mostly fails")->is_reached);
    add_requests(0, 1, SECONDS(4), REQUEST_FAILED);
    add_requests(0, 50, SECONDS(30), REQUEST_SUCCEEDED); /* after the fault */
    assert_passes(ROW_LOAD);
    assert_false(note_with("mostly fails")->is_reached);
    const struct allow_word *word = allow_words;
    while (strcmp(word->name, "mostly_fails") != 0)
        word++;
    fx.scenario.allow = &(struct muster_allowance){word};
    fx.scenario.allow_count = 1;
    assert_passes(ROW_LOAD);
    assert_null(fx.result.notes);
}

RULE(forbidden_line_in_a_log_file_fails)
{
    fx.symptoms[1] = (struct node_symptoms){.logged_event = "panic", .log_file = "/app.log"};
    assert_decides(ROW_LOG_FILE, JUDGE_FAIL, "n2 wrote a line that matches");
    assert_string_equal(fx.result.property, "never");
}

RULE(action_that_ignores_its_cancellation_fails)
{
    assert_passes(ROW_IGNORED_CANCEL);
    fx.symptoms[1].abandoned = &(struct abandoned_action){.name = "drain"};
    assert_decides(ROW_IGNORED_CANCEL, JUDGE_FAIL, "n2 went on with the action 'drain'");
}

RULE(application_that_blocks_its_member_fails)
{
    assert_passes(ROW_BLOCKED_MEMBER);
    fx.symptoms[1].blocked = &(struct blocked_member){.length = MUSTER_SECOND, .action = "drain"};
    assert_decides(ROW_BLOCKED_MEMBER, JUDGE_FAIL, "n2 blocked its member for 1000 ms");
}

static int leave_unprepared(void **state)
{
    judge_fixture_reset(state);
    fx.root.first = &prepare;
    fx.facts.preparation = PREPARATION_STEPS;
    fx.programs.preparation.has_open_step = true;
    fx.programs.preparation.obstacle = "step 1 still fails";
    return 0;
}

TEST_AFTER(leave_unprepared, control_shows_whether_faults_kept_the_preparation_from_ending)
{
    assert_asks(ROW_PREPARATION);
    bool *is_unprepared = answer(MUSTER_ASK_PREPARATION, MUSTER_UNFINISHED);
    assert_passes(ROW_PREPARATION);
    assert_false(note_with("inject them later")->is_reached);
    *is_unprepared = true;
    assert_decides(ROW_PREPARATION, JUDGE_FAIL, "even without faults, it crashed");
}

TEST_AFTER(leave_unprepared, interrupted_step_needs_no_control)
{
    fx.programs.preparation.was_interrupted = true;
    assert_decides(ROW_PREPARATION, JUDGE_FAIL, "may not be repeatable, and step 1 still fails");
}

static int lose_items(void **state)
{
    judge_fixture_reset(state);
    fx.load.write = &write_command;
    fx.load.read = &read_command;
    fx.programs.items = (struct item_loss){10, 3};
    return 0;
}

TEST_AFTER(lose_items, loss_without_faults_is_a_mistake_of_the_test)
{
    assert_asks(ROW_LOST_ITEMS);
    struct item_loss *usual = answer(MUSTER_ASK_LOST_ITEMS, MUSTER_ANSWERED);
    assert_passes(ROW_LOST_ITEMS); /* so `no_lost_items` reports it */
    *usual = (struct item_loss){10, 1};
    assert_decides(ROW_LOST_ITEMS, JUDGE_FAIL, "omits some acknowledged ids even without faults");
    usual->missing = 10;
    assert_decides(ROW_LOST_ITEMS, JUDGE_FAIL, "prints no acknowledged id");
    fx.wait.late_command = 1;
    assert_passes(ROW_LOST_ITEMS);
    assert_non_null(strstr(fx.result.caveat, "`exec` entries"));
}

TEST_AFTER(lose_items, control_that_fails_excuses_no_loss)
{
    assert_asks(ROW_LOST_ITEMS);
    *(struct item_loss *)answer(MUSTER_ASK_LOST_ITEMS, MUSTER_UNFINISHED) = fx.programs.items;
    assert_passes(ROW_LOST_ITEMS);
    assert_non_null(note_with("could not be checked without faults"));
}

TEST_AFTER(lose_items, run_without_faults_is_its_own_control)
{
    fx.programs.saw_fault = false;
    assert_decides(ROW_LOST_ITEMS, JUDGE_FAIL, "even without faults");
}

TEST_AFTER(lose_items, duplicate_without_faults_is_a_mistake_of_the_test)
{
    fx.programs.items = (struct item_loss){.has_duplicate = true};
    assert_asks(ROW_LOST_ITEMS);
    struct item_loss *usual = answer(MUSTER_ASK_LOST_ITEMS, MUSTER_ANSWERED);
    assert_passes(ROW_LOST_ITEMS); /* so `no_duplicate_items` reports it */
    *usual = (struct item_loss){10, 1};
    assert_passes(ROW_LOST_ITEMS); /* a loss there excuses no duplicate here */
    usual->has_duplicate = true;
    assert_decides(ROW_LOST_ITEMS, JUDGE_FAIL, "prints an id twice even without faults");
    assert_string_equal(fx.result.evidence.detail, ITEMS_REPEATED);
}

TEST_AFTER(lose_items, duplicate_without_faults_excuses_no_loss)
{
    assert_asks(ROW_LOST_ITEMS);
    ((struct item_loss *)answer(MUSTER_ASK_LOST_ITEMS, MUSTER_ANSWERED))->has_duplicate = true;
    assert_passes(ROW_LOST_ITEMS);
}
