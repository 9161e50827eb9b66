/* SPDX-License-Identifier: Apache-2.0 */
/* A voter that lost its durable state, and an operator who lets it vote again (R7). */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"
#include "tests/lib/voter_state_file.h"

static int after_epoch_3(void **state)
{
    set_up(state);
    n->peer[1].known = 3;
    return 0;
}

static void put_state(uint64_t sequence, const char *cluster, uint64_t epoch)
{
    struct muster_voter_state s = {.electorate = n->electorate,
                                   .epoch = epoch,
                                   .attempt = 0xaa,
                                   .known = epoch};
    s.cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, cluster, strlen(cluster));
    put_voter_state(n->disk, sequence, &s);
    n->disk_size = VOTER_STATE_FILE_SIZE;
}

static void ask(const char *text)
{
    node_command(n, MUSTER_VERB_VOTER_INIT, text);
}

/* Exactly one refusal so far, for this reason; and the voter has no state. */
static void refused(enum muster_init_refusal reason)
{
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_INIT_REFUSED), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0], reason);
    assert_null(node_note(n, MUSTER_NOTE_VOTER_INITIALISED));
}

static void start_unfit(void)
{
    node_start(n, false);
    node_wait(n, S(1));
    assert_true(node_says(n, "fit=no"));
}

TEST_IN(after_epoch_3, state_is_formed_at_the_floor_and_promised_to_nobody)
{
    start_unfit();
    ask("floor=7");
    node_wait(n, S(30));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_VOTER_INITIALISED);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[0], 7);
    assert_null(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED));
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_INITIALISED), 1);
    struct muster_voter_state s = own_state();
    assert_int_equal(s.epoch, 7);
    assert_int_equal(s.attempt, 0);
    assert_int_equal(s.known, 7);
    assert_int_equal(s.electorate, n->electorate);
    assert_int_equal(s.disk_high, NODE_HIGH);
}

TEST_IN(after_epoch_3, state_is_kept_over_a_restart)
{
    state_is_formed_at_the_floor_and_promised_to_nobody(state);
    node_start(n, false);
    node_wait(n, S(1));
    assert_true(node_says(n, "promise=7 known=7 fit=yes"));
}

TEST_IN(after_epoch_3, nothing_is_formed_within_a_lease_of_the_start)
{
    n->config.heartbeat_every = S(1) / 2; /* the others say much, but too early */
    start_unfit();
    ask("floor=7");
    node_run(n, NODE_START + n->config.lease_ttl - 1);
    assert_true(node_says(n, "fit=no"));
    node_wait(n, 2 * n->config.poll_every);
    assert_true(node_says(n, "fit=yes"));
}

TEST_IN(after_epoch_3, formed_voter_waits_a_full_lease_before_it_promises)
{
    node_foreign_leader(n, 3, NODE_ATTEMPT, 0);
    start_unfit();
    ask("floor=3");
    for (uint64_t i = 1; !node_note(n, MUSTER_NOTE_VOTER_INITIALISED); i++) {
        assert_true(i < 60);
        node_foreign_leader(n, 3, NODE_ATTEMPT, i); /* promised by the others, not by this one */
        node_wait(n, S(1));
    }
    muster_time formed = node_note(n, MUSTER_NOTE_VOTER_INITIALISED)->at;
    for (uint64_t i = 0; n->now + S(1) < formed + n->config.lease_ttl; i++) {
        node_foreign_leader(n, 4, 0xcafe, i);
        node_wait(n, S(1));
    }
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    for (uint64_t i = 20; i < 23; i++) {
        node_foreign_leader(n, 4, 0xcafe, i);
        node_wait(n, S(1));
    }
    assert_int_equal(node_note(n, MUSTER_NOTE_PROMISED)->effect.arg[0], 4);
    assert_true(node_note(n, MUSTER_NOTE_PROMISED)->at >= formed + n->config.lease_ttl);
}

TEST_IN(after_epoch_3, floor_itself_is_never_promised)
{
    start_unfit();
    ask("floor=7");
    node_wait(n, S(31));
    assert_true(node_says(n, "fit=yes"));
    for (uint64_t i = 0; i < 30; i++) {
        node_foreign_leader(n, 7, NODE_ATTEMPT, i);
        node_wait(n, S(1));
    }
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.promise.epoch, 7);
    assert_int_equal(r.promise.attempt, 0);
    assert_int_equal(r.state, MUSTER_MEMBER_ACTIVE);
}

TEST_IN(after_epoch_3, text_that_is_no_floor_is_refused)
{
    static const char *const texts[] = {"",         "floor",      "floor=",
                                        "floor=x",  "floor=-1",   "floor=7 8",
                                        "above=7",  "7",          "floor =7",
                                        "floor==7", "floor=0x10", "floor=9007199254740991"};
    start_unfit();
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        node_mark(n);
        ask(texts[i]);
        refused(MUSTER_INIT_MALFORMED);
    }
    node_wait(n, S(60));
    assert_true(node_says(n, "fit=no"));
}

TEST_IN(after_epoch_3, highest_floor_leaves_epochs_above_it)
{
    uint64_t floor = 0;
    assert_int_equal(muster_voter_init_parse(muster_text_bytes(" floor=4503599627370495\n"),
                                             &floor),
                     0);
    assert_true(floor == MUSTER_FLOOR_MAX);
    assert_int_equal(muster_voter_init_parse(muster_text_bytes("floor=4503599627370496"), &floor),
                     MUSTER_E_INVALID);
    assert_true(floor == MUSTER_FLOOR_MAX);
}

TEST_IN(after_epoch_3, voter_with_a_valid_state_needs_none)
{
    put_state(4, "muster", 6);
    node_start(n, false);
    node_wait(n, S(1));
    ask("floor=70");
    refused(MUSTER_INIT_NEEDLESS);
    assert_int_equal(own_state().epoch, 6);
}

TEST_IN(after_epoch_3, member_that_is_no_voter_needs_none)
{
    node_close(n);
    n = node_open(&(struct node_options){.index = 3, .members = 4, .voters = 3});
    node_start(n, false);
    node_wait(n, S(1));
    ask("floor=7");
    refused(MUSTER_INIT_NEEDLESS);
}

TEST_IN(after_epoch_3, first_state_that_comes_before_it_wins)
{
    n->peer[1].known = 0;
    n->answer[MUSTER_ASK_POLL] = NODE_HANG;
    node_start(n, true);
    node_wait(n, 2 * NODE_ROUND_TRIP);
    ask("floor=7");
    n->answer[MUSTER_ASK_POLL] = NODE_NORMAL;
    node_release(n, MUSTER_ASK_POLL, NODE_NORMAL);
    node_wait(n, S(4));
    assert_non_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    refused(MUSTER_INIT_NEEDLESS);
}

TEST_IN(after_epoch_3, disk_that_could_not_be_read_is_refused)
{
    put_state(4, "muster", 6);
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_LOSE;
    start_unfit();
    ask("floor=70");
    refused(MUSTER_INIT_UNREADABLE);
}

TEST_IN(after_epoch_3, floor_below_what_is_known_is_refused_at_once)
{
    start_unfit();
    ask("floor=2");
    refused(MUSTER_INIT_FLOOR_LOW);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED);
    assert_int_equal(e->effect.arg[1], 2);
    assert_int_equal(e->effect.arg[2], 3);
}

TEST_IN(after_epoch_3, floor_below_what_is_heard_later_is_refused)
{
    start_unfit();
    ask("floor=3");
    n->peer[2].known = 9;
    node_wait(n, S(40));
    refused(MUSTER_INIT_FLOOR_LOW);
    assert_true(node_says(n, "fit=no"));
}

TEST_IN(after_epoch_3, floor_below_the_counter_in_the_store_is_refused)
{
    start_unfit();
    ask("floor=3");
    snprintf(n->epoch, sizeof n->epoch, "4");
    node_wait(n, S(40));
    refused(MUSTER_INIT_FLOOR_LOW);
}

TEST_IN(after_epoch_3, one_of_two_others_is_no_majority)
{
    start_unfit();
    n->peer[2].up = false;
    ask("floor=7");
    node_run(n, NODE_START + n->config.lease_ttl + n->config.vote_ttl - 1);
    assert_null(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED));
    node_wait(n, S(1));
    refused(MUSTER_INIT_NO_MAJORITY);
}

TEST_IN(after_epoch_3, record_that_stands_still_is_not_heard)
{
    n->peer[2].still = true; /* an older dump shows it, its voter is dead */
    start_unfit();
    ask("floor=7");
    node_wait(n, S(60));
    refused(MUSTER_INIT_NO_MAJORITY);
}

TEST_IN(after_epoch_3, voter_that_advances_once_in_each_of_its_lives_is_not_heard)
{
    start_unfit();
    ask("floor=7");
    for (uint32_t i = 0; i < 16; i++) { /* it may be the last command of the life before */
        n->peer[1].restarts++;
        n->peer[2].restarts++;
        node_wait(n, n->config.heartbeat_every);
    }
    refused(MUSTER_INIT_NO_MAJORITY);
}

TEST_IN(after_epoch_3, unfit_voter_is_not_heard)
{
    n->peer[2].state = MUSTER_MEMBER_UNFIT;
    start_unfit();
    ask("floor=7");
    node_wait(n, S(60));
    refused(MUSTER_INIT_NO_MAJORITY);
}

TEST_IN(after_epoch_3, voter_of_another_electorate_is_not_heard)
{
    n->peer[2].electorate_off = 1;
    start_unfit();
    ask("floor=7");
    node_wait(n, S(60));
    refused(MUSTER_INIT_NO_MAJORITY);
}

TEST_IN(after_epoch_3, three_of_four_others_are_a_majority)
{
    node_close(n);
    n = node_open(&(struct node_options){.members = 5, .voters = 5});
    n->peer[4].up = false;
    start_unfit();
    ask("floor=7");
    node_wait(n, S(40));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_INITIALISED));
}

TEST_IN(after_epoch_3, voter_alone_takes_the_floor_after_a_lease)
{
    node_close(n);
    n = node_open(&(struct node_options){.members = 1});
    n->config.bootstrap = MUSTER_BOOTSTRAP_NO;
    start_unfit();
    ask("floor=7");
    node_run(n, NODE_START + n->config.lease_ttl - 1);
    assert_true(node_says(n, "fit=no"));
    node_wait(n, S(3));
    assert_true(node_says(n, "promise=7 known=7 fit=yes"));
}

TEST_IN(after_epoch_3, disk_that_does_not_take_the_state_is_told_and_it_can_be_asked_again)
{
    start_unfit();
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_LOSE;
    ask("floor=7");
    node_wait(n, S(40));
    refused(MUSTER_INIT_DISK);
    assert_true(node_says(n, "fit=no"));
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_NORMAL;
    ask("floor=8");
    node_wait(n, S(20));
    assert_true(node_says(n, "promise=8 known=8 fit=yes"));
    assert_int_equal(voter_state_version(n->disk, n->disk_size),
                     3); /* the first may be there, too */
}

TEST_IN(after_epoch_3, damaged_state_gives_way_to_the_new_one)
{
    put_state(4, "muster", 6);
    n->disk[50] ^= 1;
    start_unfit();
    ask("floor=7");
    node_wait(n, S(30));
    assert_true(node_says(n, "fit=yes"));
    assert_int_equal(own_state().epoch, 7);
}

TEST_IN(after_epoch_3, foreign_state_does_not_outlast_the_new_one)
{
    put_state(500, "elsewhere", 6);
    start_unfit();
    ask("floor=7");
    node_wait(n, S(30));
    assert_true(node_says(n, "fit=yes"));
    assert_int_equal(voter_state_version(n->disk, n->disk_size), 501);
    node_start(n, false);
    node_wait(n, S(1));
    assert_true(node_says(n, "promise=7"));
}

TEST_IN(after_epoch_3, second_word_of_the_operator_takes_the_place_of_the_first)
{
    start_unfit();
    ask("floor=7");
    node_wait(n, S(10));
    ask("floor=9");
    node_wait(n, S(40));
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_INITIALISED), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INITIALISED)->effect.arg[0], 9);
}

TEST_IN(after_epoch_3, before_the_disk_has_answered_it_is_too_early)
{
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_HANG;
    node_start(n, false);
    ask("floor=7");
    refused(MUSTER_INIT_NOT_NOW);
}

TEST_IN(after_epoch_3, shutdown_ends_what_is_pending)
{
    start_unfit();
    ask("floor=7");
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    refused(MUSTER_INIT_NOT_NOW);
    node_mark(n);
    ask("floor=7"); /* stopped: nothing comes any more */
    assert_int_equal(n->logged, 0);
}

TEST_IN(after_epoch_3, twin_ends_what_is_pending)
{
    start_unfit();
    ask("floor=7");
    node_push(n, "A n1 00000000776f72300000000000001234 00000000000000010000000000000001 A");
    assert_true(node_says(n, "life=refused"));
    refused(MUSTER_INIT_NOT_NOW);
    node_mark(n);
    ask("floor=7");
    refused(MUSTER_INIT_NOT_NOW);
}

/* ---- a process that is its own cluster ---- */

TEST_IN(after_epoch_3, local_floor_is_outbid)
{
    n->config.local = true;
    put_state(4, "elsewhere", 6);
    node_start(n, false);
    ask("floor=7");
    refused(MUSTER_INIT_NOT_NOW); /* the disk has not answered */
    node_wait(n, S(1));
    assert_true(node_says(n, "fit=no"));
    ask("floor=");
    ask("floor=7");
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_INIT_REFUSED), 2);
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INITIALISED)->effect.arg[0], 7);
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    assert_true(node_says(n, "lease=leading epoch=8"));
    assert_int_equal(voter_state_version(n->disk, n->disk_size), 5);
    ask("floor=70");
    assert_int_equal(node_note(n, MUSTER_NOTE_VOTER_INIT_REFUSED)->effect.arg[0],
                     MUSTER_INIT_NEEDLESS);
}

TEST_IN(after_epoch_3, local_disk_that_cannot_be_read_or_a_low_floor_is_refused)
{
    n->config.local = true;
    n->answer[1] = NODE_LOSE; /* its read */
    node_start(n, false);
    node_wait(n, S(1));
    ask("floor=7");
    refused(MUSTER_INIT_UNREADABLE);
    n->answer[1] = NODE_NORMAL;
    put_state(4, "elsewhere", 6);
    node_start(n, false);
    node_wait(n, S(1));
    node_end_action(n, 1, 1, MUSTER_RESULT_FENCED, 20); /* a target knows more */
    node_mark(n);
    ask("floor=7");
    refused(MUSTER_INIT_FLOOR_LOW);
}
