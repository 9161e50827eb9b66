/* SPDX-License-Identifier: Apache-2.0 */
/* The end of a member: draining, the tombstone, and nothing after it (R1, R12). */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

static void shut_down(void)
{
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
}

TEST_IN(leading, shutdown_drains_then_leaves_a_tombstone)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    shut_down();
    node_wait(n, S(5));
    assert_non_null(node_note(n, MUSTER_NOTE_DRAINING));
    assert_true(node_says(n, "lease=leading")); /* what runs needs the lease */
    assert_null(node_effect(n, MUSTER_OUT_CANCEL));
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SHUTDOWN);
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_memory_equal(n->leader, "R 1 ", 4);
    assert_non_null(strstr(node_request(n, "EVALSHA")->text, " 15000")); /* a full lease_ttl */
    assert_non_null(strstr(node_request(n, "PUBLISH")->text, "W n1"));
    assert_true(node_says(n, "life=left"));
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
}

TEST_IN(leading, draining_member_takes_no_more_work)
{
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    shut_down();
    shut_down();
    assert_int_equal(node_notes(n, MUSTER_NOTE_DRAINING), 1);
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "cache_purge");
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_PAUSED);
}

TEST_IN(leading, shutdown_waits_for_a_renewal_under_way_without_spinning)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    node_wait(n, S(3));
    shut_down();
    node_timer(n);
    assert_true(muster_node_deadline(n->node) > n->now);
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_release(n, MUSTER_ASK_SCRIPT, NODE_NORMAL);
    node_wait(n, S(1));
    assert_int_equal(n->leader[0], 'R');
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(leading, lost_release_does_not_hold_the_shutdown_up)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE;
    shut_down();
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_null(node_note(n, MUSTER_NOTE_RELEASED));
}

TEST_IN(fresh, acquire_that_ends_during_shutdown_is_released)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_CAMPAIGN); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    shut_down();
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_release(n, MUSTER_ASK_SCRIPT, NODE_NORMAL);
    node_wait(n, S(2));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_int_equal(n->leader[0], 'R');
}

TEST_IN(fresh, draining_member_does_not_campaign)
{
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    node_wait(n, n->config.lease_ttl + 2 * MUSTER_MILLISECOND);
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN)); /* planned, within the jitter */
    shut_down();
    node_wait(n, S(3));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(leading, history_that_the_disk_refuses_delays_the_stop_by_renew_deadline)
{
    n->history_sync = NODE_LOSE;
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    shut_down();
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    muster_time ended = n->now;
    node_wait(n, n->config.renew_deadline - 1);
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    node_wait(n, S(1));
    const struct node_entry *stopped = node_note(n, MUSTER_NOTE_STOPPED);
    assert_non_null(stopped);
    assert_true(stopped->at >= ended + n->config.renew_deadline);
}

TEST_IN(leading, refused_member_stops_though_the_disk_refuses_its_history)
{
    n->history_sync = NODE_LOSE;
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_push(n, "A n1 00000000776f72300000000000001234 00000000000000000000000000000001 A");
    assert_true(node_says(n, "life=refused"));
    shut_down();
    node_wait(n, n->config.renew_deadline + S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(leading, refused_member_stops_at_once)
{
    node_push(n, "A n1 00000000776f72300000000000001234 00000000000000000000000000000001 A");
    assert_true(node_says(n, "life=refused"));
    shut_down();
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(fresh, shutdown_while_loading_stays_stopped)
{
    node_close(n);
    n = node_open(&(struct node_options){.peers_vote = true});
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_HANG;
    node_start(n, true);
    shut_down();
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    node_mark(n);
    node_release(n, MUSTER_ASK_VOTER_READ, NODE_NORMAL);
    assert_int_equal(n->logged, 0);
    assert_true(node_says(n, "life=left"));
}

TEST_IN(leading, nothing_comes_from_a_stopped_member)
{
    n->answer[MUSTER_ASK_POLL] = NODE_HANG;
    node_wait(n, S(2));
    shut_down();
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    node_mark(n);
    n->peer[2].known = 7;
    node_foreign_leader(n, 7, NODE_ATTEMPT, 0);
    node_release(n, MUSTER_ASK_POLL, NODE_NORMAL);
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    node_push(n, "W n2");
    node_timer(n);
    node_wait(n, S(60));
    assert_int_equal(n->logged, 0);
}

TEST_IN(fresh, leaving_follower_writes_no_tombstone)
{
    node_wait(n, S(13));
    node_foreign_leader(n, 1, NODE_ATTEMPT, 0);
    node_wait(n, S(4));
    node_mark(n);
    shut_down();
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_null(node_request(n, "EVALSHA"));
    assert_int_equal(n->leader[0], 'H');
}
