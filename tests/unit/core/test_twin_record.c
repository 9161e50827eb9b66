/* SPDX-License-Identifier: Apache-2.0 */
/* A foreign record under the own id (R9): how long a member watches it, and when it withdraws
 * without an answer on the channel. */
#include "tests/lib/redis_coordinator_fixture.h"

#define WATCH    MILLIS(11500) /* two heartbeats and a poll */
#define QUESTION MESSAGE "Q n1 "
#define LOWER    (NODE_HIGH - 1)
#define HIGHER   (NODE_HIGH + 1)

static struct muster_member_record twin;
static muster_time zero; /* the first poll that shows the foreign record */

/* The poll at this time shows the foreign record as it is. */
static void show_at(muster_dur time)
{
    node_run(n, zero + time);
    struct muster_text t = muster_text_in(n->own, sizeof n->own);
    muster_member_record_write(&twin, &t);
    answer_poll_at(n->now);
}

static void advance_at(muster_dur time)
{
    twin.sequence++;
    show_at(time);
}

/* The foreign record advances at both times, and every five seconds between them. */
static void advance_from(muster_dur first, muster_dur last)
{
    for (muster_dur time = first; time <= last; time += S(5))
        advance_at(time);
}

static void meet_twin(enum muster_member_state state, uint64_t high)
{
    twin = (struct muster_member_record){.state = state,
                                         .incarnation = {high, 1},
                                         .sequence = 50,
                                         .electorate = n->electorate};
    delay_polls();
    zero = n->now + NODE_ROUND_TRIP;
    show_at(0);
}

/* The first poll of n shows the record of a process that has joined. */
static int joining(void **state)
{
    open_member(0, 3, 3);
    node_start(n, true);
    meet_twin(MUSTER_MEMBER_ACTIVE, LOWER);
    return 0;
}

/* n has joined, and a poll shows the record of a process that it would give way to. */
static int joined(void **state)
{
    open_member(0, 3, 3);
    start_and_join();
    n->peer[1].votes = n->peer[2].votes = false;
    meet_twin(MUSTER_MEMBER_ACTIVE, LOWER);
    return 0;
}

static bool has_joined(void)
{
    return node_note(n, MUSTER_NOTE_JOINED) != NULL;
}

static bool has_withdrawn(void)
{
    return node_note(n, MUSTER_NOTE_DUPLICATE_ID) != NULL;
}

/* ---- watching ---- */

TEST(member_joins_when_the_foreign_record_has_stood_still_for_two_heartbeats_and_a_poll)
{
    for (muster_dur early = 0; early < 2; early++) {
        joining(state);
        show_at(WATCH - early);
        assert_int_equal(has_joined(), !early);
        tear_down(state);
    }
}

TEST_IN(joining, advance_that_the_last_poll_of_the_watch_shows_begins_the_watch_again)
{
    advance_at(WATCH);
    assert_false(has_joined());
}

TEST_IN(joining, record_of_yet_another_incarnation_is_asked_about_whatever_its_sequence)
{
    show_at(S(2));
    assert_int_equal(node_requests(n, QUESTION), 1);
    twin.incarnation.low++;
    twin.sequence = 1;
    show_at(S(4));
    assert_int_equal(node_requests(n, QUESTION), 2);
}

TEST_IN(unstarted, heartbeats_keep_their_pace_from_the_instant_of_joining)
{
    start_and_join();
    const muster_time joined_at = n->now;
    node_mark(n);
    assert_int_equal(run_until_request(MESSAGE "S ")->at, joined_at + n->config.heartbeat_every);
}

TEST_IN(joined, member_that_has_joined_writes_its_record_over_a_foreign_one_at_once)
{
    assert_int_equal(node_requests(n, SET_RECORD), 1);
    assert_int_equal(node_request(n, SET_RECORD)->at, zero);
}

/* ---- a twin that does not answer ---- */

TEST(member_withdraws_when_the_foreign_record_has_advanced_for_a_vote_ttl)
{
    for (muster_dur early = 0; early < 2; early++) {
        joined(state);
        advance_from(S(5), S(25));
        advance_at(S(30) - early);
        assert_int_equal(has_withdrawn(), !early);
        tear_down(state);
    }
}

TEST(vote_ttl_begins_again_after_a_pause_that_is_longer_than_the_watch)
{
    for (muster_dur longer = 0; longer < 2; longer++) {
        const muster_dur again = WATCH + longer;
        joined(state);
        advance_from(again, again + S(25));
        assert_int_equal(has_withdrawn(), !longer);
        advance_at(again + S(30));
        assert_true(has_withdrawn());
        tear_down(state);
    }
}

TEST_IN(joined, vote_ttl_begins_again_with_another_incarnation)
{
    advance_from(S(5), S(15));
    twin.incarnation.low++;
    advance_from(S(20), S(45));
    assert_false(has_withdrawn());
    advance_at(S(50));
    assert_true(has_withdrawn());
}

TEST(joining_member_withdraws_for_a_higher_incarnation_only_if_that_has_joined)
{
    static const enum muster_member_state states[] = {MUSTER_MEMBER_JOINING, MUSTER_MEMBER_ACTIVE};
    for (size_t i = 0; i < 2; i++) {
        open_member(0, 3, 3);
        node_start(n, true);
        meet_twin(states[i], HIGHER);
        advance_from(S(5), S(30));
        assert_int_equal(has_withdrawn(), states[i] == MUSTER_MEMBER_ACTIVE);
        tear_down(state);
    }
}

TEST_IN(joined, own_question_on_the_channel_keeps_a_member_from_withdrawing_for_that_vote_ttl)
{
    node_push(n, "Q n1 " OWN_LIFE);
    advance_from(S(5), S(35));
    node_push(n, "Q n1 " OWN_LIFE);
    advance_from(S(40), S(85));
    assert_false(has_withdrawn());
    advance_at(S(90));
    assert_true(has_withdrawn());
}

TEST_IN(joined, other_messages_do_not_show_that_the_own_questions_are_heard)
{
    advance_at(S(5));
    node_push(n, "Q n1 " HIGHER_LIFE);
    node_push(n, "A n1 " OWN_LIFE " " HIGHER_LIFE " J");
    advance_from(S(10), S(30));
    assert_true(has_withdrawn());
}

/* ---- after the withdrawal ---- */

static int withdrawn(void **state)
{
    joined(state);
    advance_from(S(5), S(30));
    assert_true(has_withdrawn());
    node_mark(n);
    return 0;
}

TEST_IN(withdrawn, withdrawn_member_neither_publishes_nor_campaigns_nor_promises)
{
    advance_from(S(35), S(60));
    node_foreign_leader(n, 90, NODE_ATTEMPT, 0);
    advance_at(S(65));
    assert_null(node_request(n, SET_RECORD));
    assert_false(standing().unsaid); /* else a shutdown would wait for that record */
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_int_equal(disk_effects(MUSTER_VOTER_STATE_FILE, MUSTER_DISK_WRITE), 0);
}

TEST_IN(withdrawn, withdrawn_member_joins_again_when_the_foreign_record_stands_still)
{
    show_at(S(39));
    assert_false(has_joined());
    show_at(S(30) + WATCH);
    assert_true(has_joined());
}

TEST_IN(unstarted, withdrawn_member_does_not_join_again_while_it_shuts_down)
{
    n->answer[MUSTER_ASK_WAKE] = NODE_HANG; /* the shutdown waits to send the next one */
    start_and_lead();
    meet_twin(MUSTER_MEMBER_ACTIVE, LOWER);
    advance_from(S(5), S(30));
    assert_true(has_withdrawn());
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    show_at(S(30) + WATCH);
    assert_false(has_joined());
    assert_true(node_says(n, "life=leaving"));
}
