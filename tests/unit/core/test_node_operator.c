/* SPDX-License-Identifier: Apache-2.0 */
/* What an operator asks of a leader: to step down, to hand over (R12). */
#include <stdio.h>
#include <string.h>

#include "core/coordinator/redis_state.h"
#include "core/node/node_state.h"
#include "tests/lib/node_fixture.h"

static int one_of_four(void **state)
{
    n = node_open(&(struct node_options){.members = 4, .voters = 3, .peers_vote = true});
    node_start(n, true);
    return 0;
}

static int leading_four(void **state)
{
    one_of_four(state);
    node_wait(n, S(20));
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_mark(n);
    return 0;
}

static void assert_refused(enum muster_refusal reason)
{
    const struct node_entry *e = node_note(n, MUSTER_NOTE_HANDOVER_REFUSED);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[0], reason);
    assert_null(node_note(n, MUSTER_NOTE_HANDOVER));
    node_mark(n);
}

TEST_IN(leading_four, stepping_down_releases_at_once_and_keeps_back_for_a_lease_ttl)
{
    muster_time asked = n->now;
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_STEP_DOWN);
    assert_int_equal(node_effect(n, MUSTER_OUT_CANCEL)->effect.tag, intent);
    node_wait(n, S(1));
    assert_memory_equal(n->leader, "R 1 ", 4);
    assert_null(strstr(n->leader, " n2"));
    node_run(n, asked + n->config.lease_ttl - 1);
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(leading_four, switchover_waits_for_what_runs_under_the_lease_and_begins_nothing)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart"); /* local: nobody waits for it */
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_string_equal(node_note(n, MUSTER_NOTE_HANDOVER)->text, "n2");
    node_wait(n, S(4));
    assert_true(node_says(n, "lease=leading"));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_NOT_LEADER);
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SWITCHOVER);
    node_wait(n, 100 * MUSTER_MILLISECOND);
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
    assert_string_equal(strrchr(n->leader, ' '), " n2");
    assert_null(node_effect(n, MUSTER_OUT_CANCEL));
}

TEST_IN(leading_four, action_that_fails_during_a_switchover_is_not_tried_again)
{
    n->config.recovery.action[MUSTER_ACTION_SAFE_MODE].max_retries = 3;
    node_start(n, false);
    node_wait(n, S(60));
    assert_true(node_says(n, "lease=leading"));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_SWITCHOVER, "n3");
    node_mark(n);
    node_end_action(n, intent, 1, MUSTER_RESULT_FAILED, 0);
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SWITCHOVER);
}

TEST_IN(one_of_four, follower_refuses_step_down_and_switchover)
{
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_refused(MUSTER_REFUSAL_NOT_LEADER);
    node_wait(n, S(2));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_refused(MUSTER_REFUSAL_NOT_LEADER);
}

TEST(leader_takes_orders_after_a_stall_unless_its_lease_is_over)
{
    static const uint64_t orders[][2] = {{MUSTER_VERB_STEP_DOWN, MUSTER_NOTE_HANDOVER},
                                         {MUSTER_VERB_SWITCHOVER, MUSTER_NOTE_HANDOVER},
                                         {MUSTER_VERB_PAUSE, MUSTER_NOTE_PAUSE_ASKED}};
    for (size_t i = 0; i < 2 * sizeof orders / sizeof *orders; i++) {
        const bool is_short = i % 2 == 0;
        leading_four(NULL);
        n->now += is_short ? S(2) : n->config.lease_ttl;
        node_command(n, orders[i / 2][0], "n2");
        assert_non_null(node_note(n, MUSTER_NOTE_STALLED));
        assert_int_equal(node_notes(n, (uint16_t)orders[i / 2][1]), is_short);
        tear_down(NULL);
    }
}

TEST_IN(leading_four, switchover_to_whom_cannot_follow_is_refused_with_the_reason)
{
    node_command(n, MUSTER_VERB_SWITCHOVER, "");
    assert_refused(MUSTER_REFUSAL_NO_MEMBER);
    node_command(n, MUSTER_VERB_SWITCHOVER, "n22");
    assert_refused(MUSTER_REFUSAL_NO_MEMBER);
    node_command(n, MUSTER_VERB_SWITCHOVER, "n4");
    assert_refused(MUSTER_REFUSAL_NO_VOTER);
    node_command(n, MUSTER_VERB_SWITCHOVER, "n1");
    assert_refused(MUSTER_REFUSAL_LEADS_ALREADY);
    n->peer[1].state = 'U';
    node_wait(n, S(6));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_refused(MUSTER_REFUSAL_NOT_LIVE);
    n->peer[1].state = 'A';
    n->peer[1].electorate_off = 1;
    node_wait(n, S(6));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_refused(MUSTER_REFUSAL_NOT_READY);
    n->peer[1].electorate_off = 0;
    n->peer[1].votes = false;
    n->peer[1].promise.attempt ^= 1;
    node_wait(n, S(6));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_refused(MUSTER_REFUSAL_NOT_READY);
    n->peer[1].up = false;
    node_wait(n, S(2));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_refused(MUSTER_REFUSAL_NOT_LIVE);
    assert_true(node_says(n, "lease=leading epoch=1"));
}

TEST_IN(leading_four, successor_that_is_lost_meanwhile_ends_the_switchover_and_not_the_leadership)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    n->peer[1].up = false;
    node_wait(n, S(2));
    node_mark(n);
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_refused(MUSTER_REFUSAL_NOT_LIVE);
    node_wait(n, S(6));
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_command(n, MUSTER_VERB_SWITCHOVER, "n3");
    assert_non_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(leading_four, leadership_that_ends_by_itself_ends_the_switchover)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    node_mark(n);
    node_foreign_leader(n, 9, 0xaa, 0);
    node_wait(n, S(3));
    assert_refused(MUSTER_REFUSAL_ENDED);
    assert_false(node_says(n, "lease=leading"));
}

TEST_IN(leading_four, newest_wish_counts)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    node_command(n, MUSTER_VERB_SWITCHOVER, "n3");
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_STEP_DOWN);
    assert_null(node_note(n, MUSTER_NOTE_HANDOVER_REFUSED));
    node_wait(n, S(1));
    assert_null(strstr(n->leader, " n3"));
}

TEST_IN(leading_four, shutdown_during_a_switchover_still_names_the_successor)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_SWITCHOVER, "n3");
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(1));
    assert_string_equal(strrchr(n->leader, ' '), " n3");
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

/* This member as a voter of a leadership of n2 that ends. */
static void promise_to_n2(const char *tombstone_tail)
{
    struct muster_leader_record r;
    n->peer[1].votes = n->peer[2].votes = false;
    node_wait(n, S(1)); /* the first state is on disk */
    node_foreign_leader(n, 5, 0xaa, 0);
    for (uint32_t i = 1; i < 15; i++) {
        node_wait(n, S(3));
        node_foreign_leader(n, 5, 0xaa, i);
    }
    assert_true(node_says(n, "promise=5"));
    assert_int_equal(muster_leader_record_parse(&r, muster_text_bytes(n->leader)), 0);
    n->leader[0] = 'R';
    char *end = strstr(n->leader, " 0 0");
    snprintf(end, (size_t)(n->leader + sizeof n->leader - end), "%s", tombstone_tail);
    node_mark(n);
    node_push(n, "W n2");
}

TEST_IN(one_of_four, named_successor_campaigns_without_jitter)
{
    promise_to_n2(" n1");
    node_wait(n, 2 * NODE_ROUND_TRIP);
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(one_of_four, others_hold_back_for_a_confirm_timeout)
{
    promise_to_n2(" n3");
    node_wait(n, n->config.confirm_timeout);
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    node_wait(n, n->config.renew_every / 2 + n->config.jitter);
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(leading_four, member_that_stepped_down_campaigns_when_it_is_named)
{
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    node_wait(n, S(1));
    char tail[] = " n1";
    assert_int_equal(n->leader[0], 'R');
    snprintf(n->leader + strlen(n->leader), sizeof tail, "%s", tail);
    node_push(n, "W n2");
    node_wait(n, 2 * NODE_ROUND_TRIP);
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(leading_four, leadership_that_ends_with_what_was_waited_for_ends_the_switchover)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    node_mark(n);
    node_end_action(n, intent, 1, MUSTER_RESULT_FENCED, 9);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_FENCED);
    assert_refused(MUSTER_REFUSAL_ENDED);
    node_wait(n, S(3));
    assert_null(strstr(n->leader, " n2"));
}
