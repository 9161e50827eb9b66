/* SPDX-License-Identifier: Apache-2.0 */
/* The node as voter: promises, echoes, and which of them count. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

/* Before the first epoch it would not campaign alone. */
static int fresh_after_others(void **state)
{
    fresh(state);
    node_wait(n, S(2));
    snprintf(n->epoch, sizeof n->epoch, "1");
    return 0;
}

static void nobody_leads(void)
{
    node_wait(n, S(22));
    assert_non_null(node_note(n, MUSTER_NOTE_ACQUIRED));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
}

TEST_IN(following, voter_waits_a_full_lease_after_its_last_new_echo)
{
    node_foreign_leader(n, 1, NODE_ATTEMPT, 5);
    node_wait(n, S(2));
    assert_int_equal(own_record().echo, 5);
    node_mark(n);
    muster_time latest = n->now;
    node_foreign_leader(n, 2, NODE_ATTEMPT + 1, 0);
    node_run(n, latest + n->config.lease_ttl - S(2));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    node_foreign_leader(n, 2, NODE_ATTEMPT + 1, 3); /* it lives: its counter moves */
    node_run(n, latest + n->config.lease_ttl + S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_PROMISED)->effect.arg[0], 2);
}

TEST_IN(following, attempt_that_stands_still_for_longer_than_confirm_timeout_is_not_promised)
{
    node_foreign_leader(n, 1, NODE_ATTEMPT, 5);
    node_wait(n, S(2));
    node_mark(n);
    muster_time latest = n->now;
    node_foreign_leader(n, 2, NODE_ATTEMPT + 1, 0);
    /* soon after, it would be dead, and this member campaign itself */
    node_run(n, latest + n->config.lease_ttl + 50 * MUSTER_MILLISECOND);
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
}

TEST_IN(following, echo_of_another_pair_does_not_count)
{
    node_foreign_leader(n, 1, 0xbeee, 5); /* same epoch, another attempt */
    node_wait(n, S(5));
    assert_int_equal(own_record().echo, 0);
    assert_int_equal(own_record().promise.attempt, NODE_ATTEMPT);
}

TEST_IN(following, counter_that_goes_back_is_no_new_echo)
{
    node_foreign_leader(n, 1, NODE_ATTEMPT, 5);
    node_wait(n, S(2));
    node_foreign_leader(n, 1, NODE_ATTEMPT, 4);
    node_wait(n, S(2));
    assert_int_equal(own_record().echo, 5);
}

TEST_IN(following, tombstone_of_the_promised_pair_ends_the_wait)
{
    snprintf(n->leader, sizeof n->leader, "R 1 800005dc0000beef 0 n2 %032x", 1);
    node_mark(n);
    node_wait(n, S(4));
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_true(node_says(n, "lease=leading epoch=2"));
}

TEST_IN(following, record_that_replaced_the_tombstone_ends_the_wait)
{
    snprintf(n->leader, sizeof n->leader, "H 2 800005dc0000cafe 0 n3 %032x 1 800005dc0000beef", 1);
    node_mark(n);
    node_wait(n, S(2));
    const struct node_entry *p = node_note(n, MUSTER_NOTE_PROMISED);
    assert_non_null(p);
    assert_int_equal(p->effect.arg[0], 2);
}

TEST_IN(following, tombstone_of_another_pair_does_not_end_the_wait)
{
    snprintf(n->leader, sizeof n->leader, "R 1 beee 0 n2 %032x", 1);
    node_mark(n);
    node_wait(n, S(4));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(following, record_that_stands_still_for_a_full_lease_is_replaced)
{
    node_mark(n);
    node_wait(n, n->config.lease_ttl - S(5));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    node_wait(n, S(10));
    assert_non_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_true(node_says(n, "lease=leading epoch=2"));
}

TEST_IN(following, record_that_is_renewed_is_not_replaced)
{
    node_mark(n);
    for (uint64_t renewal = 1; renewal < 12; renewal++) {
        node_foreign_leader(n, 1, NODE_ATTEMPT, renewal);
        node_wait(n, S(3));
    }
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
}

TEST_IN(fresh_after_others, electorate_digest_mismatch_does_not_count)
{
    n->peer[1].electorate_off = n->peer[2].electorate_off = 1;
    n->peer[1].up = n->peer[2].up = false; /* else it would not even campaign */
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_ACQUIRED); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    n->peer[1].up = n->peer[2].up = true;
    nobody_leads();
}

TEST_IN(fresh_after_others, promise_of_an_unfit_voter_does_not_count)
{
    n->peer[1].state = n->peer[2].state = 'U';
    nobody_leads();
}

TEST_IN(fresh, promise_of_another_attempt_does_not_count)
{
    n->peer[1].votes = n->peer[2].votes = false;
    node_wait(n, S(17));
    n->peer[1].promise = n->peer[2].promise = (struct muster_pair){1, 0xbad};
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_ACQUIRED));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
}

TEST_IN(fresh_after_others, absent_voters_do_not_shrink_the_majority)
{
    n->peer[1].up = n->peer[2].up = false;
    nobody_leads();
}

TEST_IN(fresh, lone_member_does_not_campaign_before_the_first_epoch)
{
    n->peer[1].up = n->peer[2].up = false;
    node_wait(n, S(40));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN)); /* the others could form no state after it */
    n->peer[2].up = true;
    node_wait(n, S(5));
    assert_true(node_says(n, "lease=leading epoch=1"));
}

TEST_IN(fresh, member_beyond_the_electorate_does_not_count)
{
    node_close(n);
    n = node_open(&(struct node_options){.members = 8, .voters = 3, .peers_vote = true});
    node_start(n, true);
    node_wait(n, S(2));
    n->peer[1].up = n->peer[2].up = false;
    snprintf(n->epoch, sizeof n->epoch, "1");
    nobody_leads();
}

TEST_IN(leading, counter_that_was_never_sent_extends_nothing)
{
    struct muster_leader_record r;
    assert_int_equal(muster_leader_record_parse(&r, muster_text_bytes(n->leader)), 0);
    for (uint32_t i = 1; i < 3; i++) {
        n->peer[i].votes = false;
        n->peer[i].echo = 1000;
    }
    node_mark(n);
    node_wait(n, S(2));
    /* The own echo is the smaller one, so one stands for the majority only with the own. */
    n->peer[2].promise.attempt++;
    node_wait(n, n->config.renew_deadline);
    assert_true(node_says(n, "lease=leading"));
}
