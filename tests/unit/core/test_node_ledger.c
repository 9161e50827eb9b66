/* SPDX-License-Identifier: Apache-2.0 */
/* The ledger: an action of the cluster waits until a majority has it on disk, and a new leader
 * waits for what its majority knows (R16). */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

static void open_with_ledger(const struct node_options *options)
{
    n = node_open(options);
    n->config.hold_history = true;
}

static int with_ledger(void **state)
{
    open_with_ledger(&(struct node_options){.peers_vote = true});
    return 0;
}

static int leading_with_ledger(void **state)
{
    with_ledger(state);
    node_start(n, true);
    node_wait(n, S(20));
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_mark(n);
    return 0;
}

/* As `leading_with_ledger`, and the others take no ledger over. */
static int alone(void **state)
{
    leading_with_ledger(state);
    n->peer[1].deaf = n->peer[2].deaf = true;
    return 0;
}

/* A ledger that says that safe_mode ended so many ms ago. */
static void put_ledger(char text[NODE_TEXT_MAX], uint64_t epoch, uint64_t count, unsigned age_ms)
{
    struct muster_ledger l = {.version = {epoch, count}};
    l.size =
        (uint32_t)snprintf((char *)l.text, sizeof l.text,
                           "ended 1 safe_mode %u open 0 storm 0 0 limits actions 0 safe_mode 0",
                           age_ms);
    struct muster_text t = muster_text_in(text, NODE_TEXT_MAX);
    muster_ledger_write(&l, &t);
}

static const struct node_entry *triggered(void)
{
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    node_wait(n, S(3));
    return node_effect(n, MUSTER_OUT_ACTION);
}

static enum muster_result skipped(void)
{
    const struct node_entry *e = node_note(n, MUSTER_NOTE_ACTION_SKIPPED);
    assert_non_null(e);
    return (enum muster_result)e->effect.arg[0];
}

/* ---- the leader ---- */

TEST_IN(leading_with_ledger, cluster_in_which_nothing_was_begun_writes_no_ledger)
{
    node_wait(n, S(60));
    assert_null(node_request(n, "SET {muster:muster}:ledger"));
    assert_null(node_request(n, "MGET {muster:muster}:ledger"));
    assert_int_equal(n->ledger_size, 0);
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.ledger.epoch, 0);
}

TEST_IN(leading_with_ledger, action_starts_when_a_majority_has_it_on_disk)
{
    n->peer[2].deaf = true; /* one other voter is a majority */
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_non_null(node_note(n, MUSTER_NOTE_ACTION_PREPARED));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_true(node_says(n, "prepared=safe_mode"));
    node_wait(n, S(3));
    const struct node_entry *e = node_effect(n, MUSTER_OUT_ACTION);
    assert_non_null(e);
    assert_int_equal(e->effect.action.epoch, 1);
    const struct node_entry *durable = node_note(n, MUSTER_NOTE_LEDGER_DURABLE);
    assert_int_equal(durable->effect.arg[0], 1);
    assert_int_equal(durable->effect.arg[1], 1);
}

TEST_IN(alone, own_disk_alone_starts_nothing)
{
    assert_null(triggered());
    assert_true(n->ledger_size > 0);
    node_wait(n, S(60));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ACTION_ENDED), 1); /* given up */
}

TEST_IN(alone, disks_of_voters_behind_another_do_not_count)
{
    n->peer[2].up = false;
    n->peer[1].votes = false;
    n->peer[1].promise.attempt ^= 1;
    n->peer[1].ledger = (struct muster_ledger_version){1, 1};
    assert_null(triggered());
}

TEST_IN(leading_with_ledger, failed_sync_is_not_held_and_tried_again)
{
    n->answer[MUSTER_ASK_LEDGER_SYNC] = NODE_LOSE;
    assert_null(triggered());
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.ledger.epoch, 0);
    n->answer[MUSTER_ASK_LEDGER_SYNC] = NODE_NORMAL;
    node_wait(n, S(6));
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(leading_with_ledger, refused_key_is_written_again)
{
    n->answer[MUSTER_ASK_LEDGER_SET] = NODE_ERROR;
    n->error = "OOM command not allowed";
    assert_null(triggered());
    assert_true(node_requests(n, "SET {muster:muster}:ledger") < 8); /* at the pace of readings */
    n->answer[MUSTER_ASK_LEDGER_SET] = NODE_NORMAL;
    node_wait(n, S(6));
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(leading_with_ledger, key_is_written_with_every_heartbeat)
{
    assert_non_null(triggered());
    node_mark(n);
    n->own_ledger[0] = 0; /* the store forgets */
    node_wait(n, S(6));
    assert_non_null(node_request(n, "SET {muster:muster}:ledger:n1 L 1 1 "));
    assert_true(n->own_ledger[0] != 0);
}

TEST_IN(leading_with_ledger, end_is_in_the_next_version)
{
    uint64_t intent = triggered()->effect.tag;
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(3));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEDGER_DURABLE)->effect.arg[1], 2);
    assert_non_null(strstr(n->own_ledger, "ended 1 safe_mode 0 open 0"));
}

TEST_IN(alone, lost_leadership_gives_up_what_is_prepared)
{
    assert_null(triggered());
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    node_wait(n, S(1));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_ACTION_ENDED);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[2], MUSTER_RESULT_CANCELLED);
    n->peer[1].deaf = n->peer[2].deaf = false;
    node_wait(n, S(30));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(with_ledger, switched_off_nothing_waits)
{
    n->config.hold_history = false;
    node_start(n, true);
    node_wait(n, S(20));
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_null(node_note(n, MUSTER_NOTE_ACTION_PREPARED));
}

/* ---- the successor ---- */

TEST_IN(with_ledger, voter_takes_the_newest_ledger_over)
{
    n->peer[1].known = n->peer[2].known = 4;
    n->peer[1].deaf = n->peer[2].deaf = true;
    n->peer[1].ledger = (struct muster_ledger_version){3, 9};
    n->peer[2].ledger = (struct muster_ledger_version){4, 2};
    put_ledger(n->peer[1].ledger_text, 3, 9, 200000);
    put_ledger(n->peer[2].ledger_text, 4, 2, 100000);
    node_start(n, true); /* the cluster has an epoch: no first state, but it holds all the same */
    node_wait(n, S(20));
    assert_non_null(node_request(n, "MGET {muster:muster}:ledger:n2 {muster:muster}:ledger:n3"));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.ledger.epoch, 4);
    assert_int_equal(r.ledger.count, 2);
    assert_non_null(strstr(n->own_ledger, "L 4 2 "));
}

/* It leads, and one of those who stand behind it says a newer version than it can get. */
static int uninformed(void **state)
{
    leading_with_ledger(state);
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    n->peer[2].up = false;
    n->peer[1].deaf = true;
    n->peer[1].ledger = (struct muster_ledger_version){1, 5};
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading epoch=2"));
    return 0;
}

TEST_IN(uninformed, leader_does_not_act_before_it_knows_what_its_majority_holds)
{
    assert_null(triggered());
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_NOT_LEADER);
    assert_true(node_requests(n, "MGET {muster:muster}:ledger:n2") < 8);
    put_ledger(n->peer[1].ledger_text, 1, 5, 290000);
    node_wait(n, S(3));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_LEDGER_INHERITED);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[0], 1);
    assert_int_equal(e->effect.arg[1], 5);
    assert_null(triggered());
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
    node_wait(n, S(10));
    n->peer[1].deaf = false;
    assert_non_null(triggered());
}

TEST_IN(uninformed, other_majority_that_knows_no_more_will_do)
{
    n->peer[2].up = true; /* holds nothing, and stands behind it as well */
    node_wait(n, S(3));
    n->peer[2].deaf = false;
    assert_non_null(triggered());
}

TEST_IN(uninformed, value_that_is_not_the_one_promised_is_asked_for_again)
{
    put_ledger(n->peer[1].ledger_text, 1, 4, 0);
    n->peer[1].ledger_text[strlen(n->peer[1].ledger_text) - 1] = 'x';
    assert_null(triggered());
    put_ledger(n->peer[1].ledger_text, 1, 4, 0); /* well-formed, and older than was said */
    assert_null(triggered());
    assert_null(node_note(n, MUSTER_NOTE_LEDGER_INHERITED));
}

TEST_IN(uninformed, malformed_list_of_ledgers_changes_nothing)
{
    put_ledger(n->peer[1].ledger_text, 1, 5, 290000);
    n->answer[MUSTER_ASK_LEDGER_GET] = NODE_ERROR;
    n->error = "BUSY Redis is busy running a script.";
    node_wait(n, S(3));
    n->answer[MUSTER_ASK_LEDGER_GET] = NODE_RAW;
    n->raw = (struct muster_bytes){(const uint8_t *)"", 0};
    node_wait(n, S(3));
    static const uint8_t nil[MUSTER_FLAT_HEAD] = {MUSTER_FLAT_NIL};
    n->raw = (struct muster_bytes){nil, sizeof nil};
    node_wait(n, S(3));
    assert_null(node_note(n, MUSTER_NOTE_LEDGER_INHERITED));
    assert_null(triggered());
    n->answer[MUSTER_ASK_LEDGER_GET] = NODE_NORMAL;
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_LEDGER_INHERITED));
}

/* ---- restarts ---- */

TEST_IN(leading_with_ledger, restarted_member_has_its_ledger_from_the_disk)
{
    uint64_t intent = triggered()->effect.tag;
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(3));
    for (uint32_t i = 1; i < 3; i++) { /* nobody else has it */
        n->peer[i].ledger = (struct muster_ledger_version){0, 0};
        n->peer[i].deaf = true;
    }
    n->own_ledger[0] = n->leader[0] = 0;
    node_start(n, false);
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading epoch=2"));
    assert_null(triggered());
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
}

TEST_IN(leading_with_ledger, damaged_ledger_counts_as_if_all_had_just_been_done)
{
    n->leader[0] = 0;
    n->ledger_size = 200;
    memset(n->ledger, 0x5a, sizeof n->ledger);
    node_start(n, false);
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading epoch=2"));
    assert_null(triggered());
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
    node_wait(n, S(300));
    assert_non_null(triggered());
}

TEST_IN(leading_with_ledger, ledger_knows_an_epoch)
{
    assert_non_null(triggered());
    n->leader[0] = n->epoch[0] = 0;
    n->disk_size = 0;
    for (uint32_t i = 1; i < 3; i++) {
        n->peer[i].up = false;
    }
    node_start(n, true);
    node_wait(n, S(20));
    assert_true(node_says(n, "known=1 fit=no"));
}

/* ---- the store as the authority ---- */

static int store_says(void **state)
{
    open_with_ledger(&(struct node_options){.members = 2, .peers_vote = true});
    n->config.authority = MUSTER_AUTHORITY_STORE;
    n->peer[1].deaf = true;
    return 0;
}

TEST_IN(store_says, store_and_own_disk_hold_it)
{
    node_start(n, true);
    node_wait(n, S(20));
    n->answer[MUSTER_ASK_LEDGER_SET] = NODE_HANG;
    assert_null(triggered());
    assert_true(n->ledger_size > 0);
    node_release(n, MUSTER_ASK_LEDGER_SET, NODE_NORMAL);
    node_wait(n, S(3));
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(store_says, new_leader_reads_every_voters_ledger)
{
    n->peer[1].up = false; /* its record has expired, its ledger has not */
    put_ledger(n->peer[1].ledger_text, 1, 5, 0);
    snprintf(n->epoch, sizeof n->epoch, "1");
    n->answer[MUSTER_ASK_LEDGER_GET] = NODE_LOSE;
    node_start(n, true);
    node_wait(n, S(20));
    assert_null(triggered());
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_NOT_LEADER);
    n->answer[MUSTER_ASK_LEDGER_GET] = NODE_NORMAL;
    node_wait(n, S(5));
    assert_non_null(node_note(n, MUSTER_NOTE_LEDGER_INHERITED));
    assert_null(triggered());
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_COOLDOWN);
}
