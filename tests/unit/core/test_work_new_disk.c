/* SPDX-License-Identifier: Apache-2.0 */
/* A submitter with a new disk counts its grants from 1 again. Its assignees tell it how far it had
 * come, so that its new items are not taken for runs that they have forgotten. */
#include "tests/lib/work_steps_fixture.h"

static void run(uint32_t item, const char *submitter, uint32_t grant)
{
    char head[32], rest[32];
    snprintf(head, sizeof head, "R 1 5 100 n1 %u 0", grant);
    snprintf(rest, sizeof rest, "%s n old x", submitter);
    put("old", text_with_intent(head, MUSTER_WORK_INTENTS | (100 + item), rest));
    push("I 1 -");
    end_action(MUSTER_RESULT_SUCCESS);
    settle();
    b->records = b->logged = 0;
}

/* The first of these runs is forgotten. The last has the grant 138. */
static void run_too_many(void)
{
    for (uint32_t i = 0; i <= MUSTER_WORK_RAN_MAX; i++)
        run(i, "n2", 10 + i);
}

static void restart_with(uint64_t flags)
{
    struct muster_input in = {.kind = MUSTER_IN_START, .now = b->now};
    in.start.incarnation_low = LIFE(0);
    in.start.flags = flags;
    memset(b->work, 0, muster_work_size(&b->config));
    muster_work_init(b->work, &b->config, &b->place, &muster_work_rendezvous);
    struct muster_work_turn t = begin_turn();
    muster_work_start(b->work, &in, &out);
    end_turn(&t);
    settle();
}

/* ---- the assignee ---- */

TEST_IN(timed_bench, confirmation_has_the_highest_grant_of_that_submitter)
{
    b->member[0].confirms = true;
    run(0, "n2", 4);
    run(1, "n2", 3);
    run(2, "n3", 90);
    give("A 1 5 100 n1 0 0");
    assert_true(begins(shown("f"), "A 1 5 100 n1 4 0;"));
    give("A 7 5 100 n1 0 0");
    assert_true(begins(shown("f"), "A 7 5 100 n1 7 0;"));
}

TEST_IN(timed_bench, item_of_a_member_without_a_vote_is_confirmed_and_that_of_a_stranger_is_not)
{
    b->member[0].confirms = true;
    b->place.voters = 1;
    give("A 1 5 100 n1 0 0");
    assert_true(begins(shown("f"), "A 1 5 100 n1 1 0;"));
    put("f", foreign("A 1 5 100 n1 0 0", "stranger n f x"));
    push("I 1 -");
    assert_true(begins(shown("f"), "A 1 5 100 n1 0 0;"));
}

TEST_IN(timed_bench, end_of_a_forgotten_run_has_the_highest_grant)
{
    restart_with(0);
    run_too_many();
    give("R 1 5 100 n1 2 0");
    assert_true(begins(shown("f"), "D 1 5 100 n1 138 6;"));
}

/* ---- the leader ---- */

TEST_IN(timed_bench, confirmation_of_a_former_assignee_does_not_count_for_the_next)
{
    b->standing.leads = true;
    b->standing.epoch = 5;
    b->member[0].live = false;
    give("A 1 5 999 n2 138 0"); /* that life is over */
    assert_true(begins(shown("f"), "A 2 5 "));
    assert_non_null(strstr(shown("f"), " 0 0;"));
    put("f", foreign("R 1 5 999 stranger 138 0", "n2 y f x")); /* an idempotent item has none */
    push("I 1 -");
    assert_true(begins(shown("f"), "A 2 5 "));
    assert_non_null(strstr(shown("f"), " 138 0;"));
}

/* ---- the submitter ---- */

static uint64_t grant_after(const char *assignment)
{
    struct muster_work_record r;
    offer(A);
    show(assignment);
    assert_int_equal(muster_work_record_parse(&r, muster_text_bytes(shown("a"))), 0);
    assert_int_equal(r.state, MUSTER_WORK_RUNNING);
    return r.grant;
}

TEST_IN(timed_bench, next_grant_is_above_that_of_the_confirmation)
{
    assert_in_range(grant_after("A 1 5 101 n2 138 0"), 139, 140);
}

TEST_IN(timed_bench, absurd_grant_on_the_board_does_not_use_up_the_versions_of_the_journal)
{
    assert_int_equal(grant_after("A 1 5 101 n2 9007199254740991 0"), 2);
}

TEST_IN(timed_bench, grant_waits_until_the_confirming_incarnation_is_seen_alive)
{
    restart_with(0);
    offer(A);
    for (int doubt = 0; doubt < 4; doubt++) {
        b->member[1].live = doubt != 0;
        b->member[1].fresh = doubt != 1;
        b->member[1].life = LIFE(1) + (doubt == 2);
        show("A 1 5 101 n2 1 0");
        assert_true(begins(shown("a"), doubt < 3 ? "A 1" : "R 1"));
    }
}

TEST_IN(timed_bench, former_incarnation_of_the_submitter_gets_no_grant_and_a_new_member_does)
{
    restart_with(0);
    offer(A);
    show("A 1 5 999 n1 1 0");
    assert_true(begins(shown("a"), "A 1"));
    show("A 2 5 999 n9 2 0");
    assert_true(begins(shown("a"), "R 2"));
}
