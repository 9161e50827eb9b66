/* SPDX-License-Identifier: Apache-2.0 */
/* A member while one electorate gives way to the next (R8): n4 takes the place of n3. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"
#include "tests/lib/voter_state_file.h"

static uint64_t before; /* digest of the electorate before */

static void open_as(uint32_t index)
{
    n = node_open(&(struct node_options){.index = index, .members = 4, .peers_vote = true});
    n->place.generation = 2;
    n->place.joining = 8;
    n->place.leaving = 4;
    n->electorate = muster_electorate_digest(&n->place, MUSTER_ELECTORATE_NOW);
    before = muster_electorate_digest(&n->place, MUSTER_ELECTORATE_BEFORE);
}

static int first_of_four(void **state)
{
    open_as(0);
    return 0;
}

static void put_state(uint64_t electorate, uint64_t generation, uint64_t settled)
{
    struct muster_voter_state s = {.electorate = electorate,
                                   .generation = generation,
                                   .settled = settled,
                                   .epoch = 6,
                                   .attempt = 0xaa,
                                   .known = 7};
    s.cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, "muster", 6);
    memset(n->disk, 0, sizeof n->disk);
    put_voter_state(n->disk, 4, &s);
    n->disk_size = VOTER_STATE_FILE_SIZE;
}

TEST_IN(first_of_four, state_of_the_electorate_before_is_taken_over_with_its_promise)
{
    put_state(before, 0, 0); /* from before there were generations */
    node_start(n, true);
    node_wait(n, S(14));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_ELECTORATE_HELD);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[0], 2);
    assert_true(e->effect.arg[1] == n->electorate);
    assert_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_true(node_says(n, "promise=6 known=7 fit=yes"));
    struct muster_voter_state s = own_state();
    assert_int_equal(voter_state_version(n->disk, n->disk_size), 5);
    assert_int_equal(s.generation, 2);
    assert_true(s.electorate == n->electorate);
    assert_int_equal(s.settled, 0);
    assert_int_equal(s.attempt, 0xaa);
    struct muster_member_record r = own_record();
    assert_true(r.electorate == n->electorate);
    assert_int_equal(r.generation, 2);
    assert_int_equal(r.settled, 0);
    assert_int_equal(r.state, MUSTER_MEMBER_ACTIVE);
}

TEST_IN(first_of_four, voter_is_not_fit_until_the_disk_holds_the_next_electorate)
{
    put_state(before, 1, 1);
    node_start_then(n, false, MUSTER_ASK_VOTER_SYNC, NODE_LOSE);
    node_wait(n, S(13));
    assert_true(node_says(n, "fit=no"));
    assert_int_equal(own_record().state, MUSTER_MEMBER_UNFIT);
    node_command(n, MUSTER_VERB_VOTER_INIT, "floor=100"); /* it has a state */
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0],
                     MUSTER_INIT_NEEDLESS);
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_int_equal(node_notes(n, MUSTER_NOTE_ELECTORATE_HELD), 1);
    assert_true(node_says(n, "fit=yes"));
    assert_true(own_state().epoch >= 6);
    assert_true(voter_state_version(n->disk, n->disk_size) > 5);
}

TEST_IN(first_of_four, voter_does_not_go_back)
{
    put_state(n->electorate, 2, 2);
    n->place.generation = n->place.joining = n->place.leaving = 0;
    n->place.voters = 3;
    n->electorate = before;
    node_start(n, false);
    node_wait(n, S(2));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
}

TEST_IN(first_of_four, electorate_before_is_needed_until_the_change_is_settled)
{
    for (uint64_t settled = 0; settled <= 2; settled += 2) {
        node_close(n);
        n = node_open(&(struct node_options){.members = 4, .voters = 3});
        n->place.generation = 2;
        put_state(muster_electorate_digest(&n->place, MUSTER_ELECTORATE_NOW), 2, settled);
        node_start(n, false);
        node_wait(n, S(2));
        assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_UNFIT), settled == 0);
    }
}

TEST_IN(first_of_four, first_state_of_a_later_generation_is_settled)
{
    node_close(n);
    n = node_open(&(struct node_options){.members = 3});
    n->place.generation = 5;
    node_start(n, true);
    node_wait(n, S(2));
    assert_int_equal(own_state().generation, 5);
    assert_int_equal(own_state().settled, 5);
}

TEST_IN(first_of_four, that_it_is_settled_is_learnt_said_and_kept)
{
    put_state(n->electorate, 2, 0);
    node_start(n, false);
    node_wait(n, S(12));
    assert_int_equal(own_record().settled, 0);
    n->peer[3].settled = 2;
    node_wait(n, S(2));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ELECTORATE_SETTLED), 1);
    assert_int_equal(own_record().settled, 2);
    assert_int_equal(own_state().settled, 2);
    assert_int_equal(own_state().attempt, 0xaa);
    n->peer[3].settled = 0;
    node_start(n, false);
    node_wait(n, S(14));
    assert_int_equal(own_record().settled, 2);
    assert_int_equal(node_notes(n, MUSTER_NOTE_ELECTORATE_SETTLED), 1); /* it is no news */
}

TEST_IN(first_of_four, leader_of_both_electorates_settles_the_change)
{
    put_state(n->electorate, 2, 0);
    n->peer[1].up = false; /* n1 and n3 of the old, n1 and n4 of the new */
    node_start(n, false);
    node_wait(n, S(33)); /* the stored promise states no length */
    assert_true(node_says(n, "lease=leading"));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ELECTORATE_SETTLED), 1);
    assert_int_equal(own_state().settled, 2);
}

TEST_IN(first_of_four, half_of_a_change_leads_nobody)
{
    put_state(n->electorate, 2, 0);
    n->peer[1].up = n->peer[2].up = false; /* n1 and n4: a majority of the new alone */
    node_start(n, false);
    node_wait(n, S(60));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_non_null(node_note(n, MUSTER_NOTE_ACQUIRED));
}

TEST_IN(first_of_four, only_voters_of_the_new_electorate_decide)
{
    put_state(n->electorate, 2, 2);
    n->peer[2].mode = MUSTER_MODE_SAFE; /* it has left */
    node_start(n, false);
    node_wait(n, S(45));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_CONSENSUS);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[2], MUSTER_OUTCOME_DECIDED);
    assert_int_equal(e->effect.arg[3], 3);
    n->peer[3].electorate_off = 1;
    node_wait(n, S(10));
    assert_int_equal(node_note(n, MUSTER_NOTE_CONSENSUS)->effect.arg[3], 3); /* the same answer */
    assert_true(node_says(n, "lease=leading"));
}

TEST_IN(first_of_four, two_voters_are_counted_of_the_new_electorate)
{
    n->place.voters = 3;
    n->place.joining = 0; /* n3 leaves three */
    node_start(n, false);
    assert_int_equal(node_notes(n, MUSTER_NOTE_TWO_VOTERS), 1);
}

/* ---- voter-init while the electorate changes ---- */

static void init(void)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_VOTER_INIT, "floor=100");
    node_wait(n, S(50));
}

TEST_IN(first_of_four, joining_voter_counts_voters_of_either_electorate)
{
    node_close(n);
    open_as(3);
    n->peer[0].electorate_off = n->peer[1].electorate_off = before - n->electorate;
    n->peer[2].up = false;
    init();
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_INITIALISED));
    assert_int_equal(own_state().generation, 2);
    assert_int_equal(own_state().settled, 0);
}

TEST_IN(first_of_four, joining_voter_needs_more_than_one_of_the_new_electorate)
{
    node_close(n);
    open_as(3);
    n->peer[1].up = false; /* n1 and n3, but n3 leaves */
    init();
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0],
                     MUSTER_INIT_NO_MAJORITY);
}

TEST_IN(first_of_four, voter_in_both_electorates_needs_a_majority_of_each)
{
    n->peer[2].up = false; /* n2 and n4: all others of the new, one of two of the old */
    init();
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0],
                     MUSTER_INIT_NO_MAJORITY);
    n->peer[3].settled = 2; /* the old one is not asked any more */
    node_mark(n);
    init();
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_INITIALISED));
    assert_int_equal(own_state().settled, 2);
}

TEST_IN(first_of_four, state_that_is_being_taken_over_is_not_taken_over_twice)
{
    put_state(before, 1, 1);
    node_start_then(n, false, MUSTER_ASK_VOTER_SYNC, NODE_HANG);
    node_wait(n, S(20));
    uint32_t writes = 0;
    for (uint32_t i = 0; i < n->logged; i++)
        writes += n->log[i].effect.kind == MUSTER_OUT_DISK &&
                  n->log[i].effect.disk.file == MUSTER_VOTER_STATE_FILE &&
                  n->log[i].effect.disk.operation == MUSTER_DISK_WRITE;
    assert_int_equal(writes, 1);
    node_release(n, MUSTER_ASK_VOTER_SYNC, NODE_NORMAL);
    assert_int_equal(node_notes(n, MUSTER_NOTE_ELECTORATE_HELD), 1);
}
