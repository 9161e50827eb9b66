/* SPDX-License-Identifier: Apache-2.0 */
/* When a submitter grants an item again, and when it ends the item instead. An item that is not
 * idempotent is granted again only if its last grant surely did not lead to a run. */
#include "tests/lib/work_steps_fixture.h"

#define FIRST  "A 1 5 101 n2 0 0"
#define SECOND "A 2 5 102 n3 0 0"

/* The journal has the first grant. The change that puts it on the board, and the read after it, are
 * sent. */
static void send_first_grant(void)
{
    offer(A);
    set_head("a", FIRST);
    timer_after(POLL_EVERY);
    deliver_until_change();
}

static void lose(struct pending *p)
{
    p->status = MUSTER_STATUS_UNKNOWN;
    p->size = 0;
}

static void assert_ended(enum muster_result result)
{
    assert_int_equal(notes(NOTE(ENDED)), 1);
    assert_int_equal(noted(NOTE(ENDED))->arg[2], result);
}

/* ---- the store loses a grant, and the leader assigns the item again ---- */

TEST_IN(timed_bench, item_whose_grant_was_on_the_board_ends_as_unknown)
{
    offer(A);
    show(FIRST);
    show(SECOND);
    assert_ended(MUSTER_RESULT_UNKNOWN);
    assert_int_equal(notes(NOTE(GRANTED)), 1);
}

TEST_IN(timed_bench, item_ends_as_unknown_when_the_read_after_its_grant_is_lost)
{
    send_first_grant();
    lose(waiting_input(1));
    settle();
    show(SECOND);
    assert_ended(MUSTER_RESULT_UNKNOWN);
}

TEST_IN(timed_bench, item_ends_as_unknown_when_the_read_after_its_grant_is_an_error)
{
    send_first_grant();
    reply_with_error(waiting_input(1), "LOADING Redis is loading the dataset in memory");
    settle();
    show(SECOND);
    assert_ended(MUSTER_RESULT_UNKNOWN);
}

TEST_IN(timed_bench, item_ends_as_unknown_when_a_former_life_has_granted_it)
{
    offer(A);
    show(FIRST);
    set_head("a", SECOND);
    restart();
    assert_ended(MUSTER_RESULT_UNKNOWN);
}

TEST_IN(timed_bench, item_whose_grant_never_reached_the_board_is_granted_again)
{
    offer(A);
    b->store = STORE_READONLY;
    show(FIRST);
    b->member[2].confirms = true;
    show(SECOND); /* this read shows that the change was not made … */
    b->store = STORE_LOST;
    wait_for(POLL_EVERY); /* … so a later one that is lost raises no doubt */
    b->store = STORE_WELL;
    show("A 2 5 102 n3 2 0");
    assert_shown("a", "R 2 5 102 n3 ");
}

TEST_IN(timed_bench, item_is_granted_when_the_read_after_its_offer_is_lost)
{
    submit(A);
    deliver_until_change();
    lose(waiting_input(1));
    settle();
    show(FIRST);
    assert_shown("a", "R 1 5 101 n2 ");
}

TEST_IN(timed_bench, own_item_does_not_run_before_the_board_shows_its_grant)
{
    offer(A);
    b->store = STORE_READONLY;
    show("A 1 5 100 n1 0 0");
    assert_int_equal(notes(NOTE(GRANTED)), 1);
    assert_int_equal(b->actions, 0);
    b->store = STORE_WELL;
    wait_for(POLL_EVERY);
    assert_int_equal(b->actions, 1);
}

/* ---- claims ---- */

#define CLAIM  "id=a action=muster.claim"
#define STORED "A 1 5 100 n1 1 6"

TEST_IN(timed_bench, claim_that_was_removed_before_its_run_is_put_back)
{
    offer(CLAIM);
    b->store = STORE_READONLY;
    show(STORED);
    assert_int_equal(notes(NOTE(GRANTED)), 1);
    take_away("a");
    b->store = STORE_WELL;
    wait_for(2 * POLL_EVERY);
    assert_int_equal(b->actions, 1);
}

TEST_IN(timed_bench, claim_that_was_lost_after_its_run_began_is_put_back)
{
    offer(CLAIM);
    show(STORED);
    take_away("a");
    wait_for(2 * POLL_EVERY);
    assert_shown("a", "R 1 5 100 n1 ");
    assert_int_equal(b->actions, 1);
}

TEST_IN(timed_bench, claim_that_was_lost_after_its_run_ended_keeps_its_result)
{
    offer(CLAIM);
    show(STORED);
    take_away("a");
    end_action(MUSTER_RESULT_SUCCESS);
    wait_for(2 * POLL_EVERY);
    assert_ended(MUSTER_RESULT_SUCCESS);
    assert_int_equal(b->actions, 1);
}

TEST_IN(timed_bench, claim_waits_for_its_rival_and_shares_an_unknown_result)
{
    char head[32];
    put("a", text_with_intent(FIRST, MUSTER_WORK_INTENTS | 1, "n2 n a muster.claim"));
    submit(CLAIM);
    wait_for(2 * POLL_EVERY);
    assert_int_equal(notes(NOTE(ENDED)), 0);
    (void)snprintf(head, sizeof head, "D 1 5 101 n2 1 %d", MUSTER_RESULT_UNKNOWN);
    show(head);
    assert_ended(MUSTER_RESULT_UNKNOWN);
}

/* ---- an old board comes back ---- */

TEST_IN(timed_bench, own_item_does_not_run_on_a_grant_that_the_journal_has_replaced)
{
    offer(IDEM);
    show(SECOND);
    show("R 1 5 100 n1 2 0");
    assert_int_equal(b->actions, 0);
    assert_shown("a", "R 2 5 102 n3 ");
}

TEST_IN(timed_bench, old_grant_that_was_handed_back_does_not_prevent_the_next_one)
{
    offer(A);
    show(FIRST);
    show("D 1 5 101 n2 2 5");
    wait_for(POLL_EVERY);
    show("R 1 5 101 n2 2 0");
    assert_shown("a", "O 2 ");
    show("A 3 5 102 n3 0 0");
    assert_shown("a", "R 3 5 102 n3 ");
}

TEST_IN(timed_bench, leader_removes_an_old_offer_of_its_own_instead_of_assigning_it)
{
    b->standing.leads = true;
    put("a", text_with_intent("O 0 0 0 - 0 0", FOREIGN_INTENT, "n1 n a x"));
    push("I 1 -");
    assert_int_equal(b->records, 0);
    assert_int_equal(notes(NOTE(ASSIGNED)), 0);
}

/* ---- an item is handed back ---- */

TEST_IN(timed_bench, item_is_offered_again_one_poll_after_each_time_it_is_handed_back)
{
    static const char *const rounds[][3] = {
        {FIRST, "D 1 5 101 n2 2 5", "O 2 "},
        {"A 3 5 102 n3 0 0", "D 3 5 102 n3 4 5", "O 4 "},
    };
    offer(A);
    for (uint32_t i = 0; i < 2; i++) {
        show(rounds[i][0]);
        show(rounds[i][1]);
        b->now += POLL_EVERY - 1;
        push("I 1 -");
        assert_shown("a", rounds[i][1]);
        b->now += 1;
        push("I 1 -");
        assert_shown("a", rounds[i][2]);
    }
}

TEST_IN(timed_bench, item_that_is_fenced_at_the_highest_number_ends_also_for_the_next_life)
{
    const uint64_t intent = offer(A);
    show("A 64 5 101 n2 0 0");
    show("D 64 5 101 n2 2 4");
    assert_noted(ENDED, "a", intent, MUSTER_WORK_NUMBERS_MAX, MUSTER_RESULT_FENCED, false);
    restart();
    assert_noted(ENDED, "a", intent, MUSTER_WORK_NUMBERS_MAX, MUSTER_RESULT_FENCED, true);
}

/* ---- another item has the id ---- */

static void lose_the_id(void)
{
    put("a", foreign("O 0 0 0 - 0 0", "n2 n a x"));
    wait_for(POLL_EVERY);
    take_away("a");
}

TEST_IN(timed_bench, item_that_loses_its_id_before_any_assignment_is_cancelled_for_the_next_life)
{
    const uint64_t intent = offer(A);
    lose_the_id();
    restart();
    assert_noted(ENDED, "a", intent, 0, MUSTER_RESULT_CANCELLED, true);
}

TEST_IN(timed_bench, item_that_loses_its_id_after_it_was_offered_again_ends_as_unknown)
{
    offer(IDEM);
    show(FIRST);
    show("D 1 5 101 n2 2 6");
    lose_the_id();
    assert_ended(MUSTER_RESULT_UNKNOWN);
}

TEST_IN(timed_bench, new_item_inherits_no_grant_from_the_item_before_it)
{
    offer(A);
    show(FIRST);
    lose_the_id();
    assert_ended(MUSTER_RESULT_UNKNOWN);
    b->store = STORE_LOST;
    offer(A);
    b->store = STORE_WELL;
    wait_for(POLL_EVERY);
    show(FIRST);
    assert_shown("a", "R 1 5 101 n2 ");
}

/* ---- the store remembers the id ---- */

/* The store answers the change that is under way by naming the id "a". */
static void reply_that_a_is_remembered(void)
{
    reply_with_array(waiting_input(0), 1, (const char *const[]){"a"});
    deliver();
}

TEST_IN(timed_bench, only_the_item_whose_id_is_remembered_is_cancelled)
{
    offer("id=b action=x");
    submit(A);
    deliver_until_change();
    const uint64_t intent = noted(NOTE(ACCEPTED))->arg[0];
    reply_that_a_is_remembered();
    settle();
    assert_int_equal(notes(NOTE(ENDED)), 1);
    assert_noted(ENDED, "a", intent, 0, MUSTER_RESULT_CANCELLED, false);
}

TEST_IN(timed_bench, item_that_has_had_an_assignment_is_not_ended_by_a_remembered_id)
{
    offer(A);
    show(FIRST);
    show("D 1 5 101 n2 2 5");
    timer_after(POLL_EVERY);
    deliver_until_change();
    reply_that_a_is_remembered();
    settle();
    assert_int_equal(notes(NOTE(ENDED)), 0);
}

TEST_IN(timed_bench, item_that_has_ended_does_not_end_again_when_its_id_is_remembered)
{
    submit(A);
    deliver_until_change();
    reply_that_a_is_remembered();
    deliver_until_change(); /* removes it from the board */
    assert_ended(MUSTER_RESULT_CANCELLED);
    reply_that_a_is_remembered();
    settle();
    assert_ended(MUSTER_RESULT_CANCELLED);
}
