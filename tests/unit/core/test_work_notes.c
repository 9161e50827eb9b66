/* SPDX-License-Identifier: Apache-2.0 */
/* The notes and the action of a work item, as the log and the executor get them. */
#include "tests/lib/work_steps_fixture.h"

/* ---- the submitter ---- */

TEST_IN(timed_bench, notes_of_the_submitter_name_the_item_and_its_attempt)
{
    const uint64_t intent = offer(A);
    assert_noted(ACCEPTED, "a", intent, false, false);
    show("A 3 7 102 n3 0 0");
    assert_noted(GRANTED, "", intent, 3, 7, 2);
    show("D 3 7 102 n3 2 1");
    assert_noted(ENDED, "a", intent, 3, MUSTER_RESULT_FAILED, false);
    assert_int_equal(b->logged, 3);
}

TEST_IN(timed_bench, alert_follows_the_end_of_an_item_with_an_unknown_result)
{
    const uint64_t intent = offer(A);
    show("A 3 7 102 n3 0 0");
    show("D 3 7 102 n3 2 6");
    assert_noted(ENDED, "a", intent, 3, MUSTER_RESULT_UNKNOWN, false);
    assert_noted(ALERT, "a", intent, 3);
    assert_true(noted(NOTE(ENDED)) < noted(NOTE(ALERT)));
}

TEST_IN(timed_bench, restart_notes_an_item_as_accepted_and_then_as_granted)
{
    const uint64_t intent = offer(IDEM);
    show("A 3 7 102 n3 0 0");
    restart();
    assert_noted(ACCEPTED, "a", intent, true, true);
    assert_noted(GRANTED, "", intent, 3, 7, 2);
    assert_true(noted(NOTE(ACCEPTED)) < noted(NOTE(GRANTED)));
}

TEST_IN(timed_bench, restart_notes_the_end_of_an_item_again)
{
    const uint64_t intent = offer(A);
    show("A 3 7 102 n3 0 0");
    show("D 3 7 102 n3 2 1");
    restart();
    assert_noted(ENDED, "a", intent, 3, MUSTER_RESULT_FAILED, true);
}

TEST_IN(timed_bench, alert_names_the_item_that_a_lower_work_items_has_no_room_for)
{
    offer_several(2);
    const uint64_t intent = noted(NOTE(ACCEPTED))->arg[0];
    set_head("i1", "A 3 7 102 n3 0 0");
    push("I 1 -");
    b->config.work_items = 1;
    restart();
    assert_noted(ALERT, "i1", intent, 3);
}

static void refuse_a(const char *text, enum muster_work_refusal reason)
{
    refuse(text, reason);
    assert_true(begins(noted(NOTE(REFUSED))->text, "a: "));
}

TEST_IN(timed_bench, refusal_begins_with_the_id)
{
    refuse_a(A " idempotent=perhaps", MUSTER_WORK_REFUSED_MALFORMED);
    start(LIFE(0));
    refuse_a(A, MUSTER_WORK_REFUSED_NOT_READY);
    settle();
    b->disk_status = MUSTER_STATUS_NOSPACE;
    submit("id=b action=x");
    settle();
    refuse_a(A, MUSTER_WORK_REFUSED_DISK);
    b->disk_status = MUSTER_STATUS_OK;
    wait_for(POLL_EVERY);
    offer(A);
    refuse_a(A, MUSTER_WORK_REFUSED_DUPLICATE);
    b->standing.refused = true;
    refuse_a(A, MUSTER_WORK_REFUSED_STRANGER);
}

TEST_IN(timed_bench, item_that_has_ended_is_not_described_as_open)
{
    offer(A);
    show("A 1 5 101 n2 0 0");
    b->store = STORE_READONLY; /* its record stays on the board */
    show("D 1 5 101 n2 2 0");
    assert_int_equal(state_of(0), MUSTER_WORK_ENTRY_ENDED);
    assert_string_equal(description(), " work=0 at_work=0");
}

/* ---- the leader ---- */

TEST_IN(timed_bench, leader_notes_an_assignment_with_its_own_epoch)
{
    b->standing.leads = true;
    b->member[0].live = b->member[1].live = false;
    give("A 2 4 101 n2 0 0");
    assert_noted(ASSIGNED, "f", FOREIGN_INTENT, 3, 5, 2);
}

TEST_IN(timed_bench, leader_notes_only_assignments_that_it_sends)
{
    b->standing.leads = true;
    b->member[0].live = false;
    for (uint32_t i = 0; i <= MUSTER_WORK_CHANGES_MAX; i++)
        put_foreign(i, "O 0 0 0 - 0 0");
    push("I 1 -");
    assert_int_equal(notes(NOTE(ASSIGNED)), MUSTER_WORK_CHANGES_MAX + 1);
}

/* ---- the assignee ---- */

TEST_IN(timed_bench, assignee_notes_the_start_and_the_end_of_a_run)
{
    give("R 3 7 100 n1 12 0");
    assert_noted(STARTED, "f", FOREIGN_INTENT, 3, 7);
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .now = b->now, .tag = FOREIGN_INTENT};
    in.action.result = MUSTER_RESULT_FENCED;
    in.action.attempt = 3;
    in.action.epoch = 9; /* the highest that the target knows */
    struct muster_work_turn t = begin_turn();
    muster_work_ended(b->work, &t, &in);
    end_turn(&t);
    assert_noted(RAN, "", FOREIGN_INTENT, 3, MUSTER_RESULT_FENCED, 9);
}

TEST_IN(timed_bench, action_without_parameters_is_one_array_of_three_texts)
{
    static struct pending expected;
    put_foreign(0, "R 1 5 100 n1 3 0");
    timer_after(POLL_EVERY);
    deliver();
    reply_with_array(&expected, 3, (const char *const[]){"x", "f0", "work of n2"});
    const struct muster_bytes data = last_effect(MUSTER_OUT_ACTION)->data;
    assert_int_equal(data.size, expected.size);
    assert_memory_equal(data.at, expected.data, data.size);
}

TEST_IN(timed_bench, cancel_names_the_intent_of_the_run)
{
    give("R 1 5 100 n1 3 0");
    set_head("f", "A 2 5 101 n2 0 0");
    timer_after(POLL_EVERY);
    deliver();
    assert_int_equal(last_effect(MUSTER_OUT_CANCEL)->tag, FOREIGN_INTENT);
}
