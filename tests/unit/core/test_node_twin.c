/* SPDX-License-Identifier: Apache-2.0 */
/* Twins: of two members with one id the newcomer, or the higher incarnation, refuses (R9). */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

static void put_own(char state, uint64_t high, uint64_t low, uint64_t sequence)
{
    struct muster_member_record r = {.state = (enum muster_member_state)state,
                                     .incarnation = {high, low},
                                     .sequence = sequence,
                                     .electorate = n->electorate};
    struct muster_text t = muster_text_in(n->own, sizeof n->own);
    muster_member_record_write(&r, &t);
}

TEST_IN(set_up, member_joins_after_two_heartbeats_without_a_twin)
{
    node_start(n, true);
    node_wait(n, 2 * n->config.heartbeat_every + n->config.poll_every);
    assert_null(node_note(n, MUSTER_NOTE_JOINED));
    assert_int_equal(n->own[2], MUSTER_MEMBER_JOINING);
    node_wait(n, n->config.poll_every + 10 * MUSTER_MILLISECOND);
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED));
    assert_int_equal(n->own[2], MUSTER_MEMBER_ACTIVE);
}

TEST_IN(set_up, record_of_a_dead_incarnation_is_waited_out)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    node_wait(n, S(9));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.incarnation.high, 1); /* not overwritten: it might be alive */
    node_wait(n, S(4));
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED));
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.incarnation.high, NODE_HIGH);
}

/* What a process by this member's name says to a question of `asker_low`. */
static void answer_to(uint64_t asker_low, char state, uint64_t high, uint64_t low)
{
    char text[160];
    snprintf(text, sizeof text, "A n1 %016llx%016llx %016llx%016llx %c",
             (unsigned long long)NODE_HIGH, (unsigned long long)asker_low, (unsigned long long)high,
             (unsigned long long)low, state);
    node_push(n, text);
}

static void answer(char state, uint64_t high, uint64_t low)
{
    answer_to(NODE_LOW, state, high, low);
}

TEST_IN(set_up, twin_that_answers_makes_the_newcomer_refuse)
{
    put_own('A', UINT64_MAX, 1, 50); /* higher: but it was here first */
    node_start(n, true);
    node_wait(n, S(1));
    assert_string_equal(node_request(n, "PUBLISH")->text,
                        "PUBLISH {muster:muster}:state Q n1 00000000776f72300000000000001234");
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    answer('A', UINT64_MAX, 1);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_DUPLICATE_ID);
    assert_non_null(e);
    assert_true(e->effect.arg[0] == UINT64_MAX);
    assert_int_equal(e->effect.arg[1], 1);
    assert_true(node_says(n, "life=refused"));
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
    node_mark(n);
    node_push(n, "W n2");
    node_push(n, "Q n1 00000000776f72300000000000009999");
    node_timer(n);
    assert_int_equal(n->logged, 0);
}

TEST_IN(set_up, databases_of_one_redis_have_no_twins_in_common)
{
    n->config.database = 2;
    put_own('A', UINT64_MAX, 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    assert_string_equal(
        node_request(n, "PUBLISH")->text,
        "PUBLISH {muster:muster}:state Q n1 00000000776f72300000000000001234 database=2");
    answer('A', UINT64_MAX, 1); /* of database 0 */
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    node_mark(n);
    node_push(n, "Q n1 00000000776f72300000000000009999 database=1");
    assert_int_equal(n->logged, 0);
}

TEST_IN(set_up, answer_to_another_or_cut_short_is_none)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    node_mark(n);
    answer_to(NODE_LOW + 1, 'A', 1, 1); /* of a question that a former life has asked */
    node_push(n, "A n2 00000000776f72300000000000001234 00000000000000010000000000000001 A");
    node_push(n, "A n1 00000000776f72300000000000001234 0000000000000001000000000000000 A");
    node_push(n, "A n1 00000000776f72300000000000001234 000000000000000100000000000000x1 A");
    node_push(n, "A n1 00000000776f72300000000000001234");
    node_push(n, "A n1");
    node_push(n, "Q n1 00000000776f72300000000000001234"); /* its own */
    node_push(n, "S n1 circuit=CLOSED");
    node_wait(n, MUSTER_MILLISECOND);
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    assert_int_equal(node_requests(n, "PUBLISH"), 0);
}

TEST_IN(set_up, heartbeats_of_a_dead_incarnation_are_waited_out)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    for (uint64_t i = 1; i <= 5; i++) {
        node_wait(n, S(5));
        put_own('A', 1, 1, 50 + i);
    }
    assert_true(node_says(n, "life=watching"));
    node_wait(n, S(10));
    assert_null(node_note(n, MUSTER_NOTE_JOINED));
    node_wait(n, S(5));
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED));
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    assert_int_equal(node_requests(n, "PUBLISH {muster:muster}:state Q"), 6);
}

TEST_IN(set_up, twin_that_is_deaf_but_goes_on_is_alive)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    for (uint64_t i = 1; !node_note(n, MUSTER_NOTE_DUPLICATE_ID); i++) {
        assert_true(i <= 8);
        node_wait(n, S(5));
        put_own('A', 1, 1, 50 + i);
    }
    assert_true(n->now >= NODE_START + n->config.vote_ttl);
    assert_null(node_note(n, MUSTER_NOTE_JOINED));
    node_wait(n, 2 * n->config.heartbeat_every + 2 * n->config.poll_every);
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED)); /* it stands still: nobody lives there */
}

/* It does not hear its own questions: perhaps a live twin does not hear them either. */
TEST_IN(set_up, leader_withdraws_for_a_deaf_twin_and_comes_back)
{
    node_start(n, true);
    node_wait(n, S(18));
    assert_true(node_says(n, "lease=leading"));
    node_mark(n);
    for (uint64_t i = 1; !node_note(n, MUSTER_NOTE_DUPLICATE_ID); i++) {
        assert_true(i <= 50);
        put_own('A', 1, 1, 50 + i);
        node_wait(n, S(1));
    }
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_DUPLICATE);
    assert_true(node_says(n, "life=watching"));
    node_mark(n);
    node_wait(n, S(10));
    assert_int_equal(node_requests(n, "SET {muster:muster}:node:n1"), 0); /* it says nothing */
    node_wait(n, S(25));
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED));
    assert_true(node_says(n, "lease=leading"));
}

/* It hears its own questions, and nobody answers. */
TEST_IN(set_up, leader_does_not_withdraw_for_the_dead)
{
    node_start(n, true);
    node_wait(n, S(18));
    node_mark(n);
    for (uint64_t i = 1; i <= 20; i++) {
        put_own('A', 1, 1, 50 + i);
        node_wait(n, S(3));
        node_push(n, "Q n1 00000000776f72300000000000001234");
    }
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(set_up, member_answers_whoever_asks_by_its_name)
{
    node_start(n, true);
    node_wait(n, S(1));
    node_push(n, "Q n1 00000000000000000000000000000005");
    assert_string_equal(node_request(n, "PUBLISH {muster:muster}:state A")->text,
                        "PUBLISH {muster:muster}:state A n1 00000000000000000000000000000005 "
                        "00000000776f72300000000000001234 J");
    node_wait(n, S(14));
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED));
    node_push(n, "Q n1 00000000000000000000000000000006");
    assert_string_equal(node_request(n, "PUBLISH {muster:muster}:state A")->text,
                        "PUBLISH {muster:muster}:state A n1 00000000000000000000000000000006 "
                        "00000000776f72300000000000001234 A");
    node_mark(n);
    node_push(n, "Q n2 00000000000000000000000000000006");
    assert_int_equal(node_requests(n, "PUBLISH {muster:muster}:state A"), 0);
}

TEST_IN(set_up, newcomer_with_the_lower_incarnation_stays)
{
    put_own('J', NODE_HIGH, NODE_LOW + 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    answer('J', NODE_HIGH, NODE_LOW + 1);
    node_wait(n, S(14));
    assert_non_null(node_note(n, MUSTER_NOTE_JOINED));
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
}

TEST_IN(set_up, newcomer_with_the_higher_incarnation_refuses)
{
    put_own('J', NODE_HIGH, NODE_LOW - 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    answer('J', NODE_HIGH, NODE_LOW - 1);
    assert_non_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
}

TEST_IN(set_up, active_member_outlasts_a_newcomer_with_its_id)
{
    node_start(n, true);
    node_wait(n, S(12));
    for (uint64_t i = 0; i < 4; i++) {
        put_own('J', 0, 1, 50 + i);
        node_wait(n, S(2));
        answer('J', 0, 1);
    }
    assert_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.incarnation.high, NODE_HIGH); /* it says so again */
}

TEST_IN(set_up, member_that_hears_a_twin_ask_asks_back)
{
    node_start(n, true);
    node_wait(n, S(12));
    node_mark(n);
    node_push(n, "Q n1 00000000000000000000000000000001");
    node_wait(n, MUSTER_SECOND);
    assert_int_equal(node_requests(n, "PUBLISH {muster:muster}:state A n1"), 1);
    assert_int_equal(node_requests(n, "PUBLISH {muster:muster}:state Q n1"), 1);
    answer('A', 0, 1);
    assert_non_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
}

TEST_IN(set_up, leader_that_meets_a_lower_active_twin_stops_at_once)
{
    node_start(n, true);
    node_wait(n, S(18));
    assert_true(node_says(n, "lease=leading"));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    answer('A', 0, 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_DUPLICATE);
    assert_non_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    assert_non_null(node_effect(n, MUSTER_OUT_CANCEL));
}

TEST_IN(set_up, refused_member_asks_the_store_for_nothing_more)
{
    node_start(n, true);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_CAMPAIGN); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    answer('A', 0, 1);
    assert_true(node_says(n, "life=refused"));
    node_mark(n);
    n->scripts_known = false;
    node_release(n, MUSTER_ASK_SCRIPT, NODE_NORMAL); /* NOSCRIPT */
    assert_null(node_effect(n, MUSTER_OUT_REQUEST));
}

TEST_IN(set_up, refused_member_ignores_the_answer_to_its_last_poll)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    n->answer[MUSTER_ASK_POLL] = NODE_HANG;
    node_wait(n, S(2));
    answer('A', 1, 1);
    assert_true(node_says(n, "life=refused"));
    node_mark(n);
    put_own('A', 1, 1, 60);
    node_release(n, MUSTER_ASK_POLL, NODE_NORMAL);
    assert_int_equal(n->logged, 0);
    assert_true(node_says(n, "life=refused"));
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
}

TEST_IN(set_up, refused_member_starts_no_action)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    answer('A', 1, 1);
    assert_true(node_says(n, "life=refused"));
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(set_up, refused_member_stops_without_a_word_to_the_store)
{
    put_own('A', 1, 1, 50);
    node_start(n, true);
    node_wait(n, S(1));
    answer('A', 1, 1);
    assert_true(node_says(n, "life=refused"));
    node_mark(n);
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_int_equal(node_requests(n, "SET"), 0);
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
}
