/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis coordinator on the channel: when it subscribes again, and what messages do. */
#include "tests/lib/redis_coordinator_fixture.h"

static int joined(void **state)
{
    open_member(3, 4, 3);
    start_and_join();
    node_wait(n, NODE_ROUND_TRIP);
    node_mark(n);
    return 0;
}

static void end_subscription(void)
{
    node_release(n, MUSTER_ASK_SUBSCRIBE, NODE_LOSE);
}

/* ---- subscriptions ---- */

TEST_IN(joined, lost_subscription_is_renewed_with_the_next_answer_of_the_store)
{
    node_wait(n, MILLIS(10));
    end_subscription();
    const muster_time answered = run_until_request(POLL)->at + NODE_ROUND_TRIP;
    assert_int_equal(run_until_request("SUBSCRIBE")->at, answered);
}

TEST_IN(joined, first_subscription_that_ends_is_renewed_without_a_pause)
{
    end_subscription(); /* the store has answered at this instant */
    assert_int_equal(node_requests(n, "SUBSCRIBE"), 1);
}

/* The time that seven tries take if Redis refuses every subscription. */
static muster_dur time_of_seven_tries(uint64_t seed)
{
    open_member(3, 4, 3);
    n->seed = seed;
    n->answer[MUSTER_ASK_SUBSCRIBE] = NODE_ERROR;
    n->error = "NOPERM this user has no permissions to access the channel";
    node_start(n, false);
    for (uint32_t i = 1; i < 7; i++) {
        node_mark(n);
        run_until_request("SUBSCRIBE");
    }
    const muster_dur time = n->now - NODE_START;
    tear_down(NULL);
    return time;
}

TEST(pauses_between_refused_subscriptions_grow_and_differ_with_the_seed)
{
    /* Pauses of 0, 1, 2, 4, 8 and 16 s, or down to half of that; each try waits for a poll. */
    const muster_dur one = time_of_seven_tries(1), other = time_of_seven_tries(2);
    assert_in_range(one, S(31) / 2, S(31) + 6 * MILLIS(750));
    assert_in_range(other, S(31) / 2, S(31) + 6 * MILLIS(750));
    assert_int_not_equal(one, other);
}

/* The questions for a twin when two messages come after a lost subscription. */
static uint32_t questions_after_a_lost_subscription(void)
{
    open_member(0, 3, 3);
    exchange_settings();
    start_and_join();
    end_subscription();
    for (uint32_t i = 0; i < 2; i++) {
        node_wait(n, S(1));
        node_push(n, "W n2");
    }
    const uint32_t questions = node_requests(n, MESSAGE "Q n1 ");
    tear_down(NULL);
    return questions;
}

TEST(member_asks_once_for_a_twin_when_it_hears_the_channel_again)
{
    assert_int_equal(questions_after_a_lost_subscription(), 1);
}

/* ---- messages ---- */

/* The polls that follow at once if this message comes while one is under way. */
static uint32_t polls_after(const char *message)
{
    delay_polls();
    node_push(n, message);
    node_mark(n);
    n->answer[MUSTER_ASK_POLL] = NODE_NORMAL;
    answer_poll_at(n->now + NODE_ROUND_TRIP);
    node_wait(n, MILLIS(10));
    return node_requests(n, POLL);
}

TEST_IN(joined, only_a_wake_up_during_a_poll_brings_another_one)
{
    assert_int_equal(polls_after("W n2"), 1);
    assert_int_equal(polls_after("S n2 circuit=CLOSED"), 0);
    assert_int_equal(polls_after("X n2"), 0);
}

TEST_IN(joined, push_of_four_values_is_no_message)
{
    static const char *const values[] = {"message", KEY("state"), "W n2", "W n2"};
    uint8_t room[128];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 4);
    for (size_t i = 0; i < 4; i++)
        muster_flat_text(&w, MUSTER_FLAT_BULK, values[i]);
    node_input(n, &(struct muster_input){.kind = MUSTER_IN_PUSH, .data = muster_flat_written(&w)});
    assert_null(node_request(n, POLL));
}

/* ---- strangers ---- */

/* x1 has published its state, and the request for its settings is under way. */
static int asking_about_a_stranger(void **state)
{
    static uint8_t room[256];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&w, MUSTER_FLAT_BULK,
                     "M " LOWER_LIFE " lease_ttl=15000 longest=15000 voter=x1:00000000000000a1");
    open_member(0, 3, 3);
    exchange_settings();
    n->raw = muster_flat_written(&w);
    n->answer[MUSTER_ASK_STRANGER] = NODE_HANG;
    node_start(n, false);
    node_wait(n, S(1));
    node_push(n, "S x1 circuit=CLOSED");
    return 0;
}

TEST_IN(asking_about_a_stranger, stranger_is_named_although_other_replies_come_first)
{
    node_push(n, "Q n1 " HIGHER_LIFE);
    node_wait(n, S(1));
    node_release(n, MUSTER_ASK_STRANGER, NODE_RAW);
    assert_string_equal(node_note(n, MUSTER_NOTE_FOREIGN_CLUSTER)->text, "x1");
}

TEST_IN(asking_about_a_stranger, member_that_refuses_beside_another_cluster_ends_its_voter_init)
{
    node_command(n, MUSTER_VERB_VOTER_INIT, "floor=9");
    assert_null(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED));
    node_release(n, MUSTER_ASK_STRANGER, NODE_RAW);
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_INIT_REFUSED), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0],
                     MUSTER_INIT_NOT_NOW);
}
