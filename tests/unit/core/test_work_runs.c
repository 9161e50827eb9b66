/* SPDX-License-Identifier: Apache-2.0 */
/* An assignee remembers its runs: while they run, after they have ended, and in the text of its
 * state. */
#include "core/base/layout.h"
#include "core/work/work_assignment.h"
#include "tests/lib/work_steps_fixture.h"

static void put_grant(uint32_t i, uint32_t grant)
{
    char head[32];
    snprintf(head, sizeof head, "R 1 5 100 n1 %u 0", grant);
    put_foreign(i, head);
}

/* Run the item "f<i>" to its end. Its submitter then removes it from the board. */
static void run_item(uint32_t i, uint32_t grant)
{
    const uint32_t actions = b->actions, records = b->records;
    b->logged = 0;
    put_grant(i, grant);
    push("I 1 -");
    assert_int_equal(b->actions, actions + 1);
    end_action(MUSTER_RESULT_SUCCESS);
    settle();
    b->records = records;
}

/* ---- runs that have ended ---- */

TEST_IN(timed_bench, highest_forgotten_grant_divides_unknown_items_from_new_ones)
{
    run_item(0, 15);
    run_item(1, 20);
    run_item(2, 17);
    for (uint32_t i = 0; i < MUSTER_WORK_RAN_MAX; i++)
        run_item(3 + i, 100 + i);
    assert_true(muster_work_saved(b->work));
    put_grant(1, 20);
    push("I 1 -");
    assert_shown("f1", "D 1 5 100 n1 227 6;");
    run_item(500, 21);
    /* A member that shuts down must not hand back an item that may have run. */
    muster_work_drain(b->work, b->now);
    put_grant(1, 20);
    tick();
    assert_shown("f1", "D 1 5 100 n1 227 6;");
}

TEST_IN(timed_bench, result_that_waits_while_many_other_runs_end_is_saved_in_the_end)
{
    b->store = STORE_READONLY;
    put_grant(0, 10);
    push("I 1 -");
    end_action(MUSTER_RESULT_SUCCESS);
    settle();
    for (uint32_t i = 1; i < MUSTER_WORK_RAN_MAX; i++)
        run_item(i, 10 + i);
    wait_for(POLL_EVERY);
    assert_false(muster_work_saved(b->work));
    b->store = STORE_WELL;
    wait_for(POLL_EVERY);
    assert_true(muster_work_saved(b->work));
}

TEST_IN(timed_bench, results_are_saved_when_the_count_of_runs_wraps_around)
{
    b->work->ran_next = UINT32_MAX;
    for (uint32_t i = 0; i < 3; i++) {
        run_item(i, 10 + i);
        assert_true(muster_work_saved(b->work));
    }
}

/* ---- places for runs ---- */

TEST_IN(timed_bench, runs_take_their_places_whatever_number_a_damaged_board_gives_them)
{
    for (uint32_t i = 0; i <= MUSTER_WORK_RUNS_MAX; i++)
        put_foreign(i, "R 0 5 100 n1 3 0");
    for (uint32_t i = 0; i < 3; i++)
        push("I 1 -");
    assert_string_equal(description(), " work=0 at_work=8");
    assert_false(muster_work_drained(b->work));
    end_action(MUSTER_RESULT_SUCCESS);
    assert_false(muster_work_saved(b->work));
}

TEST_IN(timed_bench, oldest_grant_gets_the_last_place_whatever_the_list_of_starts_had_before)
{
    for (uint32_t i = 0; i < MUSTER_WORK_RUNS_MAX - 1; i++)
        put_grant(i, 10 + i);
    push("I 1 -");
    push("I 1 -");
    struct muster_work_record r = {.state = MUSTER_WORK_RUNNING,
                                   .number = 1,
                                   .life = LIFE(0),
                                   .grant = 99,
                                   .assignee = "n1",
                                   .submitter = "n2"};
    struct work_starts starts = {.count = 0, .record = {r, r, r, r}};
    struct muster_work_turn t = begin_turn();
    struct muster_work_record next;
    for (r.grant = 31; r.grant >= 30; r.grant--) {
        r.intent = MUSTER_WORK_INTENTS | r.grant;
        assert_false(work_run(b->work, &t, &r, &starts, &next));
    }
    work_begin_runs(b->work, &t, &starts);
    assert_int_equal(last_effect(MUSTER_OUT_ACTION)->tag, MUSTER_WORK_INTENTS | 30);
}

/* ---- the text of the state ---- */

/* Go on with a new struct that has only what the text of the old one says. */
static void go_on_from_text(void)
{
    static char text[16384];
    char room[64];
    struct muster_state old = {0}, next = {0};
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_work_state(b->work, &old);
    muster_state_write(&old, &t);
    assert_false(muster_text_is_cut(&t));
    memset(b->work, 0, muster_work_size(&b->config));
    muster_work_init(b->work, &b->config, &b->place, &muster_work_rendezvous);
    muster_work_state(b->work, &next);
    assert_null(muster_state_read(&next, muster_text_written(&t), room, sizeof room));
}

TEST_IN(timed_bench, items_and_runs_go_on_from_the_text_of_the_state)
{
    offer(A);
    give("R 1 5 100 n1 3 0");
    go_on_from_text();
    assert_string_equal(description(), " work=1 at_work=1");
    show("A 1 5 101 n2 0 0");
    assert_shown("a", "R 1 5 101 n2 ");
}

TEST_IN(timed_bench, result_that_the_store_lacks_is_saved_from_the_text_of_the_state)
{
    give("R 1 5 100 n1 3 0");
    b->store = STORE_LOST;
    end_action(MUSTER_RESULT_FAILED);
    settle();
    go_on_from_text();
    assert_false(muster_work_saved(b->work));
    b->store = STORE_WELL;
    wait_for(POLL_EVERY);
    assert_shown("f", "D 1 5 100 n1 3 1;");
    assert_true(muster_work_saved(b->work));
}
