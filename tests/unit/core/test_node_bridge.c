/* SPDX-License-Identifier: Apache-2.0 */
/* A bridge leads with both the native lease and the lock of the legacy wire, or not at all. */
#include <string.h>

#include "tests/lib/node_fixture.h"

#define POLL (MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_POLL)
#define LOCK (MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_LOCK)
#define TIME UINT64_C(1767225600000042)

/* n2 is a bridge, too; n3 speaks the legacy wire and has no native record. */
static int bridge(void **state)
{
    n = node_open(&(struct node_options){.peers_vote = true});
    n->config.wire = MUSTER_WIRE_BRIDGE;
    n->peer[2].up = false;
    n->store_time = TIME;
    return 0;
}

static void lead(void)
{
    node_start(n, true);
    node_wait(n, S(30));
    assert_true(node_says(n, "lease=leading"));
    node_mark(n);
}

static uint64_t reason(void)
{
    return node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2];
}

TEST_IN(bridge, leads_with_both_and_above_every_epoch_of_the_lock)
{
    node_start(n, true);
    assert_int_equal(node_note(n, MUSTER_NOTE_WIRE_BRIDGE)->effect.arg[0], 3);
    node_wait(n, S(30));
    assert_true(node_says(n, "wire=bridge lock=held"));
    assert_string_equal(n->lock, "n1");
    assert_true(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0] == TIME + 1);
    assert_true(node_note(n, MUSTER_NOTE_ORIGIN_LOCK)->at <
                node_note(n, MUSTER_NOTE_CAMPAIGN)->at + 1);
    assert_non_null(node_request(n, "SET astra:resilience:vote:n1")); /* both kinds of vote */
    assert_non_null(node_request(n, "SET {muster:muster}:node:n1"));
    assert_null(node_note(n, MUSTER_NOTE_WIRE_SETTLED));
    node_wait(n, S(60)); /* the lock is renewed beside the lease */
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(bridge, lock_of_the_origins_leader_is_waited_for)
{
    strcpy(n->lock, "n3");
    node_start(n, true);
    node_wait(n, S(60));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_string_equal(n->leader, "");
    n->lock[0] = 0;
    node_wait(n, S(5));
    assert_true(node_says(n, "lease=leading"));
}

TEST_IN(bridge, without_a_native_majority_the_lock_is_let_be)
{
    n->peer[1].up = false;
    node_start(n, true);
    node_wait(n, S(60));
    assert_null(node_note(n, MUSTER_NOTE_ORIGIN_LOCK));
    assert_string_equal(n->lock, "");
    n->peer[1].up = true;
    n->peer[1].state = 'U'; /* it is there, and its promise would not count */
    node_wait(n, S(30));
    assert_null(node_note(n, MUSTER_NOTE_ORIGIN_LOCK));
}

/* After the first epoch the lease alone would campaign: an unfit voter may get its state back. */
TEST_IN(bridge, lock_is_let_be_beside_an_unfit_voter_after_the_first_epoch_too)
{
    strcpy(n->lock, "n3");
    node_start(n, true);
    node_wait(n, S(30));
    n->peer[1].known = 5;
    n->peer[1].state = 'U';
    node_wait(n, S(30));
    n->lock[0] = 0;
    node_wait(n, S(30));
    assert_null(node_note(n, MUSTER_NOTE_ORIGIN_LOCK));
}

TEST_IN(bridge, lock_is_given_back_when_no_majority_promises)
{
    n->peer[1].votes = false;
    node_start(n, true);
    node_wait(n, S(60));
    assert_non_null(node_note(n, MUSTER_NOTE_ATTEMPT_RELEASED));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_true(node_notes(n, MUSTER_NOTE_ORIGIN_LOCK) > 2); /* had, and given back */
}

TEST_IN(bridge, lost_lock_ends_the_lease)
{
    for (int how = 0; how < 3; how++) { /* a reading, the renewal, or its time tells */
        n->lock[0] = n->leader[0] = 0;
        n->expires = false;
        n->now += S(1);
        lead();
        if (how == 0) {
            strcpy(n->lock, "n3");
        } else {
            n->answer[POLL] = NODE_HANG;
            n->expires = how == 1;
            n->answer[LOCK] = how == 1 ? NODE_NORMAL : NODE_HANG;
        }
        node_wait(n, S(31));
        assert_int_equal(reason(), MUSTER_LOST_ORIGIN_LOCK);
        assert_int_equal(node_note(n, MUSTER_NOTE_ORIGIN_LOCK)->effect.arg[0], 0);
        assert_int_equal(n->leader[0], 'R'); /* the lease is released, too */
        n->answer[POLL] = n->answer[LOCK] = NODE_NORMAL;
    }
}

TEST_IN(bridge, lease_lasts_no_longer_than_the_lock)
{
    lead();
    n->answer[LOCK] = NODE_ERROR;
    n->error = "READONLY";
    node_wait(n, S(31));
    assert_int_equal(reason(), MUSTER_LOST_ORIGIN_LOCK);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_LEASE_EXTENDED);
    assert_true(e->effect.arg[2] <= node_note(n, MUSTER_NOTE_LEADER_LOST)->at);
}

TEST_IN(bridge, shutdown_gives_both_back)
{
    lead();
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(2));
    assert_int_equal(n->leader[0], 'R');
    assert_string_equal(n->lock, "");
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
}

TEST_IN(bridge, when_every_voter_is_native_the_lock_is_let_go)
{
    lead();
    n->peer[2].up = true;
    node_wait(n, S(20));
    assert_int_equal(node_note(n, MUSTER_NOTE_WIRE_SETTLED)->effect.arg[0], 3);
    assert_string_equal(n->lock, "");
    assert_true(node_says(n, "lease=leading"));
    assert_true(node_says(n, "wire=settled"));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    node_mark(n);
    n->peer[2].up = false; /* it stays so, whatever comes */
    strcpy(n->lock, "n3");
    node_wait(n, S(40));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    assert_null(node_request(n, "SET astra:resilience:vote:n1"));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ORIGIN_LOCK), 0);
}

TEST_IN(bridge, settled_cluster_elects_without_the_lock)
{
    n->peer[2].up = true;
    node_start(n, true);
    node_wait(n, S(30));
    assert_non_null(node_note(n, MUSTER_NOTE_WIRE_SETTLED));
    assert_non_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_null(node_note(n, MUSTER_NOTE_ORIGIN_LOCK));
    assert_true(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0] == TIME + 1);
}

TEST_IN(bridge, wire_is_not_settled_before_the_time_is_told)
{
    n->peer[2].up = true;
    n->answer[MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_TIME] = NODE_ERROR;
    n->error = "NOPERM this user has no permissions to run the 'time' command";
    node_start(n, true);
    node_wait(n, S(30));
    assert_null(node_note(n, MUSTER_NOTE_WIRE_SETTLED));
    assert_non_null(node_note(n, MUSTER_NOTE_STORE_ERROR));
    assert_true(node_requests(n, "TIME") <= 15); /* at the pace of the readings */
    n->answer[MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_TIME] = NODE_NORMAL;
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_WIRE_SETTLED));
}

TEST_IN(bridge, malformed_time_does_not_keep_a_leaving_member_from_clearing_its_old_key)
{
    uint8_t room[16];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 0);
    n->raw = muster_flat_written(&w);
    n->answer[MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_TIME] = NODE_RAW;
    n->peer[2].up = true;
    strcpy(n->lock, "n3");
    node_start(n, true);
    node_wait(n, S(30));
    assert_true(node_requests(n, "TIME") > 1);
    assert_null(node_note(n, MUSTER_NOTE_WIRE_SETTLED));
    n->peer[1].up = n->peer[2].up = false; /* so that it does not campaign */
    node_wait(n, S(30));
    strcpy(n->lock, "n1");
    strcpy(n->attempt, MUSTER_ASTRA_HANDED);
    node_wait(n, S(3));
    assert_string_equal(n->lock, "n1");
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(10));
    assert_string_equal(n->lock, "");
}

TEST_IN(bridge, own_old_key_is_given_back_when_it_is_not_wanted)
{
    strcpy(n->lock, "n1");
    n->peer[1].up = false;
    node_start(n, true);
    node_wait(n, S(5));
    assert_string_equal(n->lock, "n1"); /* a twin may lead with it */
    node_wait(n, S(10));
    assert_string_equal(n->lock, "");
}

TEST_IN(bridge, operators_verbs_are_the_native_ones)
{
    lead();
    node_command(n, MUSTER_VERB_PAUSE, "");
    assert_non_null(node_note(n, MUSTER_NOTE_PAUSE_ASKED));
    node_wait(n, S(10));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE)); /* n3 may lead next: it hears of none */
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    node_wait(n, S(1));
    assert_int_equal(reason(), MUSTER_LOST_SWITCHOVER);
    assert_string_equal(n->lock, "n2");
}

TEST_IN(bridge, pause_is_acknowledged_when_every_voter_is_native)
{
    lead();
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(10));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
    n->peer[2].up = true;
    node_wait(n, S(20));
    assert_non_null(node_note(n, MUSTER_NOTE_WIRE_SETTLED));
    assert_non_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
}

TEST_IN(bridge, lock_that_was_handed_over_is_kept_for_the_campaign)
{
    strcpy(n->lock, "n1");
    strcpy(n->attempt, MUSTER_ASTRA_HANDED);
    n->peer[1].up = false; /* so it may not begin yet */
    node_start(n, true);
    node_wait(n, S(30));
    assert_string_equal(n->lock, "n1");
    n->peer[1].up = true;
    node_wait(n, S(30));
    assert_true(node_says(n, "lease=leading"));
    assert_string_not_equal(n->attempt, MUSTER_ASTRA_HANDED);
}

/* Nobody else would take it before its time is over. */
TEST_IN(bridge, lock_that_was_handed_over_is_given_back_at_the_shutdown)
{
    strcpy(n->lock, "n1");
    strcpy(n->attempt, MUSTER_ASTRA_HANDED);
    n->peer[1].up = false;
    node_start(n, true);
    node_wait(n, S(30));
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(2));
    assert_string_equal(n->lock, "");
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(bridge, after_a_stall_nothing_starts_before_an_echo)
{
    lead();
    node_stall(n, S(4));
    node_timer(n);
    assert_non_null(node_note(n, MUSTER_NOTE_STALLED));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(bridge, higher_epoch_of_a_target_ends_both)
{
    lead();
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    const struct node_entry *a = node_effect(n, MUSTER_OUT_ACTION);
    node_end_action(n, a->effect.tag, 1, MUSTER_RESULT_FENCED, TIME + 99);
    assert_int_equal(reason(), MUSTER_LOST_FENCED);
    assert_string_equal(n->lock, "n1"); /* what ran may still be ending */
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_ORIGIN_LOCK));
}

TEST_IN(bridge, bridge_that_refuses_for_a_twin_renews_nothing)
{
    lead();
    node_push(n, "A n1 00000000776f72300000000000001234 00000000000000010000000000000001 A");
    assert_non_null(node_note(n, MUSTER_NOTE_DUPLICATE_ID));
    node_wait(n, S(2));
    node_mark(n);
    node_wait(n, S(60)); /* the lock ends with its TTL */
    assert_null(node_request(n, "EVAL"));
}
