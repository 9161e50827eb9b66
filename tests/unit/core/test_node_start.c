/* SPDX-License-Identifier: Apache-2.0 */
/* The start of a member: durable state, bootstrap (R5, R7, R8). */
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/node_fixture.h"
#include "tests/lib/voter_state_file.h"

static struct muster_voter_state valid_slot(void)
{
    struct muster_voter_state s = {.electorate = n->electorate};
    s.cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, "muster", 6);
    s.epoch = s.known = 6;
    s.attempt = 0xaa;
    return s;
}

static void put_state(const struct muster_voter_state *s)
{
    put_voter_state(n->disk, 4, s);
    n->disk_size = VOTER_STATE_FILE_SIZE;
}

/* Whether a story ends without a failed assert. */
static bool survives(void (*story)(void))
{
    pid_t child = fork();
    if (child == 0) {
        (void)!freopen("/dev/null", "w", stderr);
        story();
        _exit(0);
    }
    int status = -1;
    waitpid(child, &status, 0);
    return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

/* ---- room on the disk ---- */

TEST_IN(set_up, room_is_known_for_every_file_but_the_history)
{
    static const uint64_t room[MUSTER_DISK_FILES] = {256, 0, 4096, 8192, 2048, 4096, 8192};
    struct muster_config cfg = {.work_items = 4};
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++)
        assert_int_equal(muster_node_disk_room(&cfg, i), room[i]);
}

/* ---- durable state ---- */

TEST_IN(set_up, promise_on_disk_is_kept_over_a_restart)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    node_start(n, false);
    node_wait(n, S(14));
    assert_true(node_says(n, "life=active"));
    assert_true(node_says(n, "promise=6 known=6 fit=yes"));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
}

TEST_IN(set_up, voter_waits_a_full_lease_after_its_start)
{
    struct muster_voter_state s = valid_slot();
    s.attempt = NODE_ATTEMPT - 1;
    put_state(&s);
    node_foreign_leader(n, 7, NODE_ATTEMPT, 0);
    node_start(n, false);
    node_wait(n, n->config.lease_ttl - 1);
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    node_foreign_leader(n, 7, NODE_ATTEMPT, 4); /* it lives: its counter moves */
    node_wait(n, S(1));
    const struct node_entry *p = node_note(n, MUSTER_NOTE_PROMISED);
    assert_non_null(p);
    assert_int_equal(p->effect.arg[0], 7);
    assert_int_equal(p->effect.arg[1], NODE_ATTEMPT);
}

TEST_IN(set_up, echo_needs_no_wait_after_a_restart)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    node_foreign_leader(n, 6, 0xaa, 3);
    node_start(n, false);
    node_wait(n, S(14));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.promise.epoch, 6);
    assert_int_equal(r.echo, 3);
}

TEST_IN(set_up, lower_epoch_is_never_promised)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    node_start(n, false);
    for (uint64_t renewal = 0; renewal < 10; renewal++) {
        node_foreign_leader(n, 5, NODE_ATTEMPT, renewal);
        node_wait(n, S(4));
    }
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_true(node_says(n, "promise=6"));
}

static void unfit(void)
{
    node_foreign_leader(n, 7, NODE_ATTEMPT, 0);
    node_start(n, false);
    node_wait(n, S(40));
    assert_non_null(
        node_note(n, n->disk_size ? MUSTER_NOTE_VOTER_UNFIT : MUSTER_NOTE_NEWCOMER_WAITS));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_true(node_says(n, "fit=no"));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.state, MUSTER_MEMBER_UNFIT);
    assert_int_equal(r.promise.epoch, 0);
}

TEST_IN(set_up, damaged_slot_makes_the_voter_unfit)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->disk[50] ^= 1;
    unfit();
}

TEST_IN(set_up, empty_disk_without_bootstrap_makes_the_voter_unfit)
{
    unfit();
}

TEST_IN(set_up, slot_of_another_cluster_makes_the_voter_unfit)
{
    struct muster_voter_state s = valid_slot();
    s.cluster++;
    put_state(&s);
    unfit();
}

TEST_IN(set_up, slot_of_another_electorate_makes_the_voter_unfit)
{
    struct muster_voter_state s = valid_slot();
    s.electorate++;
    put_state(&s);
    unfit();
}

TEST_IN(set_up, unreadable_disk_makes_the_voter_unfit)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_LOSE;
    unfit();
}

/* A former life may have written it, and been killed before its sync. */
TEST_IN(set_up, state_that_is_not_synced_neither_promises_nor_echoes)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_LOSE;
    unfit();
    assert_true(node_says(n, "promise=0"));
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_UNFIT), 1);
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_true(node_says(n, "fit=yes"));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.state, MUSTER_MEMBER_ACTIVE);
    assert_true(r.promise.epoch >= 6); /* nothing is to be waited for any more */
}

/* What it has promised may count for a leader who goes by what it says of the ledger. */
TEST_IN(set_up, ledger_that_is_not_synced_costs_the_vote_too)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->config.hold_history = true;
    n->answer[MUSTER_ASK_LEDGER_SYNC] = NODE_LOSE;
    unfit();
    n->answer[MUSTER_ASK_LEDGER_SYNC] = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_true(node_says(n, "fit=yes"));
}

static void start_unsure_under_the_store(void)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->config.authority = MUSTER_AUTHORITY_STORE;
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_LOSE;
    node_start(n, false);
}

TEST_IN(set_up, state_that_becomes_durable_late_is_taken_over_under_redis)
{
    start_unsure_under_the_store();
    node_wait(n, S(4));
    assert_true(node_says(n, "promise=0 known=6 fit=yes"));
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_true(node_says(n, "promise=6"));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
}

TEST_IN(set_up, epoch_on_a_disk_that_does_not_sync_counts_at_once)
{
    start_unsure_under_the_store();
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading epoch=7"));
}

/* ---- bootstrap ---- */

TEST_IN(set_up, bootstrap_writes_the_first_state_once)
{
    node_start(n, true);
    node_wait(n, S(2));
    assert_int_equal(node_notes(n, MUSTER_NOTE_BOOTSTRAPPED), 1);
    struct muster_voter_state s;
    struct muster_bytes file = {n->disk, n->disk_size};
    assert_int_equal(muster_voter_state_decode(&s, file), 0);
    assert_int_equal(s.electorate, n->electorate);
    assert_int_equal(s.epoch, 0);
    assert_int_equal(s.disk_high, NODE_HIGH);
}

TEST_IN(set_up, bootstrap_is_refused_when_an_epoch_is_known)
{
    n->peer[2].known = 3; /* only a voter knows it: the store has lost everything */
    node_start(n, true);
    node_wait(n, S(20));
    assert_non_null(node_note(n, MUSTER_NOTE_NEWCOMER_WAITS));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    assert_true(node_says(n, "fit=no"));
}

TEST_IN(set_up, bootstrap_is_refused_when_the_store_knows_an_epoch)
{
    snprintf(n->epoch, sizeof n->epoch, "12");
    node_start(n, true);
    node_wait(n, S(2));
    assert_true(node_says(n, "known=12 fit=no"));
}

TEST_IN(set_up, bootstrap_over_damaged_state_is_refused)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->disk[50] ^= 1;
    node_start(n, true);
    node_wait(n, S(20));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
}

TEST_IN(set_up, bootstrap_over_an_unreadable_disk_is_refused)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_LOSE;
    node_start(n, true);
    node_wait(n, S(20));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
}

TEST_IN(set_up, failed_bootstrap_is_tried_again)
{
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_LOSE;
    node_start(n, true);
    node_wait(n, S(4));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    assert_true(node_says(n, "fit=no"));
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_NORMAL;
    node_wait(n, S(4));
    assert_int_equal(node_notes(n, MUSTER_NOTE_BOOTSTRAPPED), 1);
}

TEST_IN(set_up, member_that_is_no_voter_needs_no_state)
{
    node_close(n);
    n = node_open(&(struct node_options){.index = 3, .members = 4, .voters = 3});
    node_foreign_leader(n, 7, NODE_ATTEMPT, 0);
    node_start(n, true);
    node_wait(n, S(40));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    assert_true(node_says(n, "life=active"));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.state, MUSTER_MEMBER_ACTIVE);
}

TEST_IN(set_up, two_voters_are_announced_at_every_start)
{
    for (uint32_t voters = 1; voters <= 3; voters++) {
        node_close(n);
        n = node_open(&(struct node_options){.members = 3, .voters = voters});
        node_start(n, true);
        assert_int_equal(node_notes(n, MUSTER_NOTE_TWO_VOTERS), voters == 2);
        node_start(n, false);
        assert_int_equal(node_notes(n, MUSTER_NOTE_TWO_VOTERS), voters == 2 ? 2 : 0);
    }
}

TEST_IN(set_up, store_as_the_authority_is_announced_at_every_start)
{
    for (uint32_t voters = 1; voters <= 4; voters++) {
        node_close(n);
        n = node_open(&(struct node_options){.members = 4, .voters = voters});
        n->config.authority = MUSTER_AUTHORITY_DEFAULT;
        node_start(n, true);
        assert_int_equal(node_notes(n, MUSTER_NOTE_AUTHORITY_STORE), 0);
    }
    n->config.authority = MUSTER_AUTHORITY_STORE;
    node_start(n, true);
    assert_int_equal(node_notes(n, MUSTER_NOTE_AUTHORITY_STORE), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_AUTHORITY_STORE)->effect.arg[0], 4);
}

TEST_IN(set_up, store_as_the_authority_needs_no_durable_state)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    n->config.authority = MUSTER_AUTHORITY_STORE;
    node_start(n, true);
    node_wait(n, S(30)); /* the store has forgotten: a lease is waited for */
    assert_true(node_says(n, "lease=leading epoch=7 promise=6")); /* above what it once knew */
    assert_true(node_says(n, "fit=yes"));
    n->disk_size = 0;
    node_start(n, true);
    node_wait(n, S(30));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_true(n->disk_size > 0); /* the epochs that it knows */
    assert_true(node_says(n, "promise=0"));
}

static void bootstrap_beside_an_absurd_counter(void)
{
    snprintf(n->epoch, sizeof n->epoch, "18446744073709551615");
    node_foreign_leader(n, 5, NODE_ATTEMPT, 0);
    node_start(n, true);
    node_wait(n, S(2));
}

TEST_IN(set_up, absurd_epoch_counter_does_not_stop_the_process)
{
    assert_true(survives(bootstrap_beside_an_absurd_counter));
}

TEST_IN(set_up, absurd_epoch_counter_hides_no_epoch_of_a_voter)
{
    struct muster_voter_state s = valid_slot();
    put_state(&s);
    snprintf(n->epoch, sizeof n->epoch, "18446744073709551615");
    n->peer[1].known = 9;
    node_start(n, false);
    node_wait(n, S(2));
    assert_true(node_says(n, "known=9"));
}

TEST_IN(set_up, state_that_is_read_with_an_error_is_not_believed)
{
    uint8_t bytes[VOTER_STATE_FILE_SIZE] = {0};
    node_start(n, true);
    node_wait(n, S(2));
    assert_true(n->disk_size > 0);
    memcpy(bytes, n->disk, n->disk_size < sizeof bytes ? n->disk_size : sizeof bytes);
    n->answer[MUSTER_ASK_VOTER_READ] = NODE_HANG;
    node_start(n, true);
    struct muster_input in = {.kind = MUSTER_IN_DISK, .status = MUSTER_STATUS_IOERROR};
    for (uint32_t i = 0; i < n->logged; i++)
        if ((uint8_t)n->log[i].effect.tag == MUSTER_ASK_VOTER_READ)
            in.tag = n->log[i].effect.tag;
    in.data = (struct muster_bytes){bytes, sizeof bytes};
    node_mark(n);
    node_input(n, &in);
    node_wait(n, S(20));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_CAMPAIGN));
    assert_true(node_says(n, "promise=0 known=0 fit=no"));
}

TEST_IN(set_up, state_of_another_electorate_leaves_its_epoch_under_redis)
{
    struct muster_voter_state s = {.electorate = 77, .epoch = 6, .attempt = 9, .known = 8};
    s.cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, n->config.cluster,
                                        strlen(n->config.cluster));
    put_state(&s);
    n->config.authority = MUSTER_AUTHORITY_STORE;
    node_start(n, false);
    node_wait(n, S(20));
    assert_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_true(node_says(n, "lease=leading epoch=9")); /* above what is known */
}

TEST_IN(set_up, slot_counts_when_write_and_sync_have_ended_in_whatever_order)
{
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_HANG;
    node_start(n, true);
    node_wait(n, S(2));
    assert_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_NORMAL;
    node_release(n, MUSTER_ASK_VOTER_WRITE, NODE_NORMAL);
    assert_non_null(node_note(n, MUSTER_NOTE_BOOTSTRAPPED));
}
