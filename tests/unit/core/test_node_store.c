/* SPDX-License-Identifier: Apache-2.0 */
/* The node as reader: decisions, members, a store that fails. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

/* ---- consensus ---- */

static void put_decision(uint64_t epoch, uint64_t attempt, uint64_t sequence, uint64_t mode)
{
    snprintf(n->decision, sizeof n->decision, "D %u %llx %u 3 %u 3", (unsigned)epoch,
             (unsigned long long)attempt, (unsigned)sequence, (unsigned)mode);
}

TEST_IN(following, decision_of_the_current_leader_is_applied_once)
{
    node_foreign_leader(n, 1, NODE_ATTEMPT, 1); /* it renews */
    put_decision(1, NODE_ATTEMPT, 1, MUSTER_MODE_SAFE);
    node_wait(n, S(6));
    assert_int_equal(node_notes(n, MUSTER_NOTE_CONSENSUS_APPLIED), 1);
    assert_true(node_says(n, "mode=SAFE"));
    put_decision(1, NODE_ATTEMPT, 2, MUSTER_MODE_HEURISTIC);
    node_wait(n, S(2));
    assert_true(node_says(n, "mode=HEURISTIC"));
    put_decision(1, NODE_ATTEMPT, 1, MUSTER_MODE_SAFE);
    node_wait(n, S(2));
    assert_true(node_says(n, "mode=HEURISTIC"));
}

/* A store that has lost its counter gives an epoch out again. */
TEST_IN(following, decision_of_another_with_the_same_epoch_is_not_applied)
{
    node_foreign_leader(n, 1, NODE_ATTEMPT, 1);
    put_decision(1, NODE_ATTEMPT + 1, 1, MUSTER_MODE_SAFE);
    node_wait(n, S(6));
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
}

TEST_IN(following, decision_of_an_old_epoch_is_not_applied)
{
    node_foreign_leader(n, 4, NODE_ATTEMPT + 1, 0);
    put_decision(1, NODE_ATTEMPT, 9, MUSTER_MODE_SAFE);
    node_wait(n, S(4));
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
    put_decision(4, NODE_ATTEMPT + 1, 1, MUSTER_MODE_SAFE);
    node_wait(n, S(2));
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED)); /* nobody has renewed that record */
    node_foreign_leader(n, 4, NODE_ATTEMPT + 1, 1);
    node_wait(n, S(2));
    assert_non_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
    node_foreign_leader(n, 1, NODE_ATTEMPT, 9); /* an older dump of the store */
    put_decision(1, NODE_ATTEMPT, 10, MUSTER_MODE_HEURISTIC);
    node_wait(n, S(2));
    assert_int_equal(node_notes(n, MUSTER_NOTE_CONSENSUS_APPLIED), 1);
}

TEST_IN(following, decision_without_a_leader_is_not_applied)
{
    put_decision(1, NODE_ATTEMPT, 1, MUSTER_MODE_SAFE);
    snprintf(n->leader, sizeof n->leader, "R 1 800005dc0000beef 0 n2 %032x", 1);
    node_wait(n, S(1));
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
}

TEST_IN(following, decision_with_an_unknown_mode_is_not_applied)
{
    put_decision(1, NODE_ATTEMPT, 1, 99);
    node_wait(n, S(2));
    snprintf(n->decision, sizeof n->decision, "D 1 x");
    node_wait(n, S(2));
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
}

TEST_IN(leading, leader_publishes_what_a_majority_votes_for)
{
    n->peer[1].mode = n->peer[2].mode = MUSTER_MODE_HEURISTIC;
    node_mark(n);
    node_wait(n, S(12));
    struct muster_decision_record r;
    assert_int_equal(muster_decision_record_parse(&r, muster_text_bytes(n->decision)), 0);
    assert_int_equal(r.pair.epoch, 1);
    assert_int_equal(r.mode, MUSTER_MODE_HEURISTIC);
    assert_true(node_says(n, "mode=HEURISTIC"));
    assert_non_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
}

TEST_IN(leading, no_quorum_applies_nothing)
{
    n->decision[0] = 0;
    n->peer[1].still = n->peer[2].still = true; /* they echo, but their votes are old */
    n->health = "failed=4 circuit=CLOSED failures_1h=0";
    node_wait(n, S(30));
    node_mark(n);
    n->decision[0] = 0;
    n->health = "failed=0 circuit=OPEN failures_1h=0";
    node_wait(n, S(20));
    assert_string_equal(n->decision, "");
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
    assert_true(node_says(n, "lease=leading"));
}

TEST_IN(leading, split_votes_apply_nothing)
{
    n->peer[1].mode = MUSTER_MODE_HEURISTIC;
    n->peer[2].mode = MUSTER_MODE_SAFE;
    node_wait(n, S(6));
    n->decision[0] = 0;
    node_mark(n);
    node_wait(n, S(20));
    assert_string_equal(n->decision, "");
}

TEST_IN(leading, vote_out_of_range_does_not_count)
{
    n->peer[1].mode = 77;
    n->peer[2].circuit = 4;
    node_wait(n, S(6));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_CONSENSUS);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[2], MUSTER_OUTCOME_NO_QUORUM);
    assert_int_equal(e->effect.arg[3], 1);
}

TEST_IN(leading, vote_of_another_electorate_does_not_count)
{
    n->peer[1].electorate_off = 1;
    n->peer[2].still = true; /* it echoes, but its vote is old */
    node_wait(n, S(22));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_CONSENSUS);
    assert_true(node_says(n, "lease=leading"));
    assert_int_equal(e->effect.arg[2], MUSTER_OUTCOME_NO_QUORUM);
    assert_int_equal(e->effect.arg[3], 1);
}

/* ---- the store ---- */

TEST_IN(leading, store_lost_and_back)
{
    n->answer[MUSTER_ASK_POLL] = n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE;
    n->answer[MUSTER_ASK_RECORD] = n->answer[MUSTER_ASK_HEALTH] = NODE_LOSE;
    n->answer[MUSTER_ASK_STATE] = n->answer[MUSTER_ASK_WAKE] = NODE_LOSE;
    n->answer[MUSTER_ASK_DECISION] = NODE_LOSE;
    n->answer[MUSTER_ASK_SETTINGS_GET] = n->answer[MUSTER_ASK_SETTINGS_SET] = NODE_LOSE;
    node_mark(n);
    node_wait(n, n->config.renew_deadline + S(2));
    assert_int_equal(node_notes(n, MUSTER_NOTE_STORE_LOST), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_DEADLINE);
    assert_true(node_says(n, "store=lost"));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_STORE_LOST);
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION)); /* local actions go on */
    memset(n->answer, 0, sizeof n->answer);
    node_wait(n, S(3));
    assert_int_equal(node_notes(n, MUSTER_NOTE_STORE_BACK), 1);
    assert_true(node_says(n, "store=answers"));
}

TEST_IN(following, refused_publication_waits_before_it_is_repeated)
{
    n->answer[MUSTER_ASK_RECORD] = NODE_REFUSE;
    node_mark(n);
    node_wait(n, S(10));
    assert_in_range(node_requests(n, "SET {muster:muster}:node:n1"), 1, 20);
}

TEST_IN(following, readonly_store_is_not_hammered)
{
    n->answer[MUSTER_ASK_RECORD] = NODE_ERROR;
    n->error = "READONLY You can't write against a read only replica.";
    node_mark(n);
    node_wait(n, S(10));
    assert_in_range(node_requests(n, "SET {muster:muster}:node:n1"), 1, 20);
}

TEST_IN(following, error_of_a_reading_is_noted_and_retried)
{
    n->answer[MUSTER_ASK_POLL] = NODE_ERROR;
    n->error = "LOADING";
    node_mark(n);
    node_wait(n, S(4));
    assert_string_equal(node_note(n, MUSTER_NOTE_STORE_ERROR)->text, "LOADING");
    assert_in_range(node_requests(n, "MGET"), 2, 8);
}

TEST_IN(leading, garbage_reading_changes_nothing)
{
    static const char *const raws[] = {"", "$", "*\4\0\0\0", "+\2\0\0\0OK", "zzzzzzzzz"};
    static const size_t sizes[] = {0, 1, 5, 7, 9};
    for (size_t i = 0; i < 5; i++) {
        n->answer[MUSTER_ASK_POLL] = NODE_RAW;
        n->raw = (struct muster_bytes){(const uint8_t *)raws[i], sizes[i]};
        node_wait(n, S(1));
    }
    assert_true(node_says(n, "lease=leading"));
}

TEST_IN(following, wake_up_brings_the_next_reading_forward)
{
    node_wait(n, 10 * MUSTER_MILLISECOND);
    node_mark(n);
    node_push(n, "S n2 circuit=CLOSED");
    assert_null(node_request(n, "MGET"));
    node_push(n, "W n2");
    assert_non_null(node_request(n, "MGET"));
    node_push(n, "W n3"); /* one is under way: another follows it */
    assert_int_equal(node_requests(n, "MGET"), 1);
    node_wait(n, 10 * MUSTER_MILLISECOND);
    assert_int_equal(node_requests(n, "MGET"), 2);
}

TEST_IN(following, broken_push_is_passed_over)
{
    static const char *const raws[] = {"",
                                       "*\3\0\0\0",
                                       "*\2\0\0\0",
                                       "*\3\0\0\0$\1\0\0\0a",
                                       "*\3\0\0\0$\1\0\0\0a$\1\0\0\0b",
                                       "*\3\0\0\0$\1\0\0\0a$\1\0\0\0b$\1\0\0\0W"};
    static const size_t sizes[] = {0, 5, 5, 11, 17, 23};
    node_wait(n, 10 * MUSTER_MILLISECOND);
    node_mark(n);
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        struct muster_input in = {.kind = MUSTER_IN_PUSH};
        in.data = (struct muster_bytes){(const uint8_t *)raws[i], sizes[i]};
        node_input(n, &in);
    }
    assert_null(node_request(n, "MGET"));
}

TEST_IN(following, ended_subscription_is_renewed)
{
    node_mark(n);
    node_release(n, MUSTER_ASK_SUBSCRIBE, NODE_LOSE);
    node_wait(n, S(3));
    assert_int_equal(node_requests(n, "SUBSCRIBE"), 1);
}

TEST_IN(following, members_come_and_go_with_their_sequence)
{
    assert_int_equal(node_notes(n, MUSTER_NOTE_MEMBER_LIVE), 3);
    n->peer[2].up = false;
    node_mark(n);
    node_wait(n, S(20));
    assert_int_equal(node_note(n, MUSTER_NOTE_MEMBER_SUSPECT)->effect.arg[0], 2);
    node_wait(n, S(20));
    assert_int_equal(node_note(n, MUSTER_NOTE_MEMBER_GONE)->effect.arg[0], 2);
    n->peer[2].up = true;
    node_wait(n, S(12));
    assert_int_equal(node_note(n, MUSTER_NOTE_MEMBER_LIVE)->effect.arg[0], 2);
}

TEST_IN(leading, reply_to_an_unknown_tag_is_passed_over)
{
    static const uint16_t kinds[] = {MUSTER_IN_REPLY, MUSTER_IN_DISK, MUSTER_IN_ACTION};
    static const uint64_t tags[] = {0, 1, 0xff, 257, UINT64_MAX, UINT64_C(1) << 51};
    for (size_t k = 0; k < 3; k++) {
        for (size_t i = 0; i < 6; i++) {
            struct muster_input in = {.kind = kinds[k], .tag = tags[i]};
            node_input(n, &in);
        }
    }
    struct muster_input in = {.kind = MUSTER_IN_MESSAGE};
    node_input(n, &in);
    node_command(n, MUSTER_VERB_CUSTOM, "");
    assert_true(node_says(n, "lease=leading"));
}

TEST_IN(following, late_answer_of_a_health_source_does_not_stop_the_sampling)
{
    n->answer[MUSTER_TAG_SAMPLE] = NODE_HANG;
    node_wait(n, S(12));
    n->answer[MUSTER_TAG_SAMPLE] = NODE_NORMAL;
    n->health = "failed=1 circuit=OPEN failures_1h=0";
    node_release(n, MUSTER_TAG_SAMPLE, NODE_LOSE);
    assert_non_null(node_note(n, MUSTER_NOTE_HEALTH)); /* unknown now */
    node_wait(n, S(6));
    assert_int_equal(node_note(n, MUSTER_NOTE_HEALTH)->effect.arg[3], MUSTER_CIRCUIT_OPEN);
}

TEST_IN(fresh, leaderless_cluster_is_never_polled_less_often_than_a_led_one)
{
    n->config.poll_every = n->config.renew_every / 20;
    node_start(n, true);
    n->own[0] = 0;
    node_wait(n, S(3));
    node_mark(n);
    node_wait(n, S(3));
    assert_in_range(node_requests(n, "MGET"), 18, 22);
}

TEST_IN(fresh, refused_acquire_is_not_repeated_within_poll_every)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_ERROR;
    n->error = "READONLY You can't write against a read only replica.";
    for (int i = 0; i < 400 && !node_note(n, MUSTER_NOTE_CAMPAIGN); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    node_mark(n);
    node_wait(n, 10 * n->config.poll_every);
    assert_in_range(node_notes(n, MUSTER_NOTE_CAMPAIGN), 4, 10);
}

TEST_IN(following, reading_that_is_cut_off_or_absurd_changes_nothing)
{
    static uint8_t room[8192];
    static char absurd[2 * MUSTER_RECORD_MAX];
    struct muster_flat_writer w;
    memset(absurd, 'H', sizeof absurd - 1);
    n->answer[MUSTER_ASK_POLL] = NODE_RAW;
    for (uint32_t i = 0; i < 4; i++) {
        w = muster_flat_writer_in(room, sizeof room);
        if (i > 0)
            muster_flat_array(&w, 3 + n->place.count);
        if (i == 2)
            muster_flat_text(&w, MUSTER_FLAT_BULK, absurd);
        if (i == 3)
            muster_flat_text(&w, MUSTER_FLAT_STATUS, "OK");
        n->raw = muster_flat_written(&w);
        node_mark(n);
        node_wait(n, S(2));
        assert_true(node_says(n, "promise=1 known=1 "));
        assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    }
    n->answer[MUSTER_ASK_POLL] = NODE_NORMAL;
    node_foreign_leader(n, 1, NODE_ATTEMPT, 7);
    node_wait(n, S(2));
    assert_int_equal(own_record().echo, 7);
}

TEST_IN(fresh, health_that_is_no_text_is_no_health)
{
    static uint8_t room[64];
    struct muster_flat_writer w;
    node_wait(n, S(6));
    n->answer[MUSTER_TAG_SAMPLE] = NODE_RAW;
    for (uint32_t i = 0; i < 2; i++) {
        w = muster_flat_writer_in(room, sizeof room);
        if (i == 1)
            muster_flat_integer(&w, 7);
        n->raw = muster_flat_written(&w);
        node_mark(n);
        node_wait(n, S(6));
        assert_int_equal(own_record().circuit, MUSTER_CIRCUIT_UNKNOWN);
    }
}
