/* SPDX-License-Identifier: Apache-2.0 */
/* Decisions of the Redis coordinator: how a leader numbers them, and which ones a member
 * applies. */
#include "tests/lib/redis_coordinator_fixture.h"

#define SET_DECISION "SET " KEY("decision ")

/* ---- the leader ---- */

/* n has just been elected in epoch 7. */
static int elected(void **state)
{
    open_member(0, 3, 3);
    start_and_join();
    strcpy(n->epoch, "6");
    run_until_note(MUSTER_NOTE_LEADER_ELECTED);
    return 0;
}

static void assert_next_decision(uint64_t epoch, uint64_t sequence, enum muster_outcome outcome,
                                 uint64_t votes)
{
    node_mark(n);
    const struct muster_effect *e = &run_until_note(MUSTER_NOTE_CONSENSUS)->effect;
    assert_int_equal(e->arg[0], epoch);
    assert_int_equal(e->arg[1], sequence);
    assert_int_equal(e->arg[2], outcome);
    assert_int_equal(e->arg[3], votes);
}

static void peer_votes(uint32_t i, enum muster_circuit_state circuit,
                       enum muster_fallback_mode mode)
{
    n->peer[i].circuit = circuit;
    n->peer[i].mode = mode;
}

TEST_IN(elected, leader_writes_its_decision_with_pair_sequence_and_votes_for_a_vote_ttl)
{
    char expected[NODE_TEXT_MAX];
    snprintf(expected, sizeof expected, SET_DECISION "D 7 %llx 1 %d %d 3 PX 30000",
             (unsigned long long)node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[1],
             MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_PRIMARY);
    assert_string_equal(run_until_request(SET_DECISION)->text, expected);
}

TEST_IN(elected, every_change_of_circuit_mode_or_outcome_is_the_next_decision)
{
    assert_next_decision(7, 1, MUSTER_OUTCOME_DECIDED, 3);
    peer_votes(1, MUSTER_CIRCUIT_OPEN, MUSTER_MODE_PRIMARY);
    peer_votes(2, MUSTER_CIRCUIT_OPEN, MUSTER_MODE_PRIMARY);
    assert_next_decision(7, 2, MUSTER_OUTCOME_DECIDED, 3);
    peer_votes(1, MUSTER_CIRCUIT_OPEN, MUSTER_MODE_SAFE);
    peer_votes(2, MUSTER_CIRCUIT_OPEN, MUSTER_MODE_SAFE);
    assert_next_decision(7, 3, MUSTER_OUTCOME_DECIDED, 3);
    peer_votes(1, MUSTER_CIRCUIT_HALF_OPEN, MUSTER_MODE_SAFE);
    assert_next_decision(7, 4, MUSTER_OUTCOME_SPLIT_BRAIN, 3);
    n->peer[1].still = n->peer[2].still = true;
    assert_next_decision(7, 5, MUSTER_OUTCOME_NO_QUORUM, 1);
}

TEST_IN(elected, same_decision_in_a_new_epoch_is_news_and_has_the_sequence_1)
{
    assert_next_decision(7, 1, MUSTER_OUTCOME_DECIDED, 3);
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_next_decision(8, 1, MUSTER_OUTCOME_DECIDED, 3);
}

TEST_IN(elected, own_vote_counts_although_the_store_has_no_record_of_the_leader)
{
    n->answer[MUSTER_ASK_RECORD] = NODE_REFUSE;
    node_wait(n, MILLIS(10));
    n->own[0] = 0;
    node_wait(n, n->config.poll_every);
    node_mark(n);
    assert_non_null(strstr(run_until_request(SET_DECISION)->text, " 3 PX "));
}

TEST_IN(elected, decision_is_not_written_again_while_it_is_under_way)
{
    n->answer[MUSTER_ASK_DECISION] = NODE_HANG;
    node_wait(n, 3 * n->config.heartbeat_every);
    assert_int_equal(node_requests(n, SET_DECISION), 1);
}

/* ---- the other members ---- */

static int without_vote(void **state)
{
    open_member(3, 4, 3);
    start_and_join();
    return 0;
}

/* One poll shows n2's record or tombstone, which begins with `head`, and this decision. True: n
 * has a new agreement to apply. */
static bool applies(const char *head, const char *decision)
{
    snprintf(n->leader, sizeof n->leader, "%s n2 " LOWER_LIFE "%s", head,
             head[0] == 'H' ? " 0 0" : "");
    snprintf(n->decision, sizeof n->decision, "%s", decision);
    node_mark(n);
    node_run(n, run_until_request(POLL)->at + NODE_ROUND_TRIP);
    return node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED) != NULL;
}

TEST_IN(without_vote, decision_is_applied_once_its_leader_is_seen_to_renew)
{
    assert_false(applies("H 5 beef 3", "D 5 beef 7 3 3 2"));
    assert_true(applies("H 5 beef 4", "D 5 beef 7 3 3 2"));
    assert_false(applies("H 5 beef 5", "D 5 beef 7 3 3 2"));
}

TEST_IN(without_vote, decision_is_not_applied_if_the_counter_of_its_leader_goes_back)
{
    assert_false(applies("H 5 beef 3", ""));
    assert_false(applies("H 5 beef 2", "D 5 beef 7 3 3 2"));
}

TEST_IN(without_vote, decision_is_not_applied_after_its_leader_has_released)
{
    assert_false(applies("H 5 beef 3", ""));
    assert_false(applies("R 5 beef 4", "D 5 beef 7 3 3 2"));
    assert_false(applies("H 5 beef 4", "D 5 beef 7 3 3 2")); /* the store has lost the tombstone */
}

TEST_IN(without_vote, first_decision_of_the_next_leader_is_applied_whatever_its_sequence)
{
    assert_false(applies("H 5 beef 3", ""));
    assert_true(applies("H 5 beef 4", "D 5 beef 7 3 3 2"));
    assert_false(applies("H 6 cafe 0", ""));
    assert_true(applies("H 6 cafe 1", "D 6 cafe 1 1 1 2"));
}

TEST_IN(without_vote, decision_of_an_earlier_epoch_is_not_applied_even_if_its_leader_renews)
{
    assert_false(applies("H 5 beef 3", ""));
    assert_true(applies("H 5 beef 4", "D 5 beef 7 3 3 2"));
    assert_false(applies("H 4 cafe 0", ""));
    assert_false(applies("H 4 cafe 1", "D 4 cafe 9 1 1 2"));
}

TEST_IN(without_vote, decision_between_two_renewals_is_applied_whatever_record_came_before)
{
    assert_false(applies("H 4 cafe 123456", ""));
    assert_false(applies("H 5 beef 0", ""));
    assert_false(applies("H 5 beef 1", ""));
    assert_true(applies("H 5 beef 1", "D 5 beef 1 3 3 2"));
}
