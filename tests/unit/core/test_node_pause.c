/* SPDX-License-Identifier: Apache-2.0 */
/* Pausing the cluster's recovery: at once, acknowledged when durable, never forgotten (R16). */
#include <string.h>

#include "tests/lib/node_fixture.h"
#include "tests/lib/voter_state_file.h"

/* As `settled`, and the others take no pause over. */
static int alone(void **state)
{
    settled(state);
    n->peer[1].deaf = n->peer[2].deaf = true;
    return 0;
}

static bool starts(void)
{
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    const struct node_entry *skipped = node_note(n, MUSTER_NOTE_ACTION_SKIPPED);
    if (skipped)
        assert_int_equal(skipped->effect.arg[0], MUSTER_RESULT_SKIPPED_PAUSED);
    return node_effect(n, MUSTER_OUT_ACTION) != NULL;
}

TEST_IN(alone, pause_holds_at_once_and_is_acknowledged_when_a_majority_has_it_on_disk)
{
    node_command(n, MUSTER_VERB_PAUSE, "painting");
    assert_string_equal(node_note(n, MUSTER_NOTE_PAUSE_ASKED)->text, "painting");
    assert_false(starts());
    assert_non_null(
        strstr(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->text, "the operator's resume"));
    n->peer[1].deaf = false; /* one other voter is a majority */
    node_wait(n, S(5));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_PAUSE_DURABLE);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[0], 1);
    assert_int_equal(e->effect.arg[1], 1);
    assert_int_equal(e->effect.arg[2], 1);
    assert_int_equal(node_notes(n, MUSTER_NOTE_PAUSE_DURABLE), 1);
    assert_false(starts());
    assert_true(node_says(n, "recovery=paused"));
}

TEST_IN(alone, own_disk_alone_acknowledges_nothing)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(5));
    assert_true(muster_pause_is_on(own_state().pause));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
}

TEST_IN(alone, disks_of_the_others_without_the_promise_acknowledge_nothing)
{
    n->peer[2].up = false;
    node_command(n, MUSTER_VERB_PAUSE, "");
    n->peer[1].pause = (struct muster_pause){1, 1};
    n->peer[1].votes = false;
    n->peer[1].promise.attempt ^= 1;
    node_wait(n, S(3));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
}

TEST_IN(alone, older_pause_of_the_others_acknowledges_nothing)
{
    n->peer[1].pause = n->peer[2].pause = (struct muster_pause){1, 1};
    node_wait(n, S(3));
    node_command(n, MUSTER_VERB_PAUSE, "");
    assert_int_equal(node_note(n, MUSTER_NOTE_PAUSE_ASKED)->effect.arg[2], 3);
    node_wait(n, S(3));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
}

TEST_IN(settled, resume_holds_when_a_majority_has_it_on_disk)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(3));
    n->peer[1].deaf = n->peer[2].deaf = true;
    node_command(n, MUSTER_VERB_RESUME, "");
    node_wait(n, S(3));
    assert_false(starts());
    n->peer[2].deaf = false;
    node_wait(n, S(3));
    assert_int_equal(node_note(n, MUSTER_NOTE_PAUSE_DURABLE)->effect.arg[0], 0);
    assert_true(starts());
}

TEST_IN(settled, action_that_fails_during_a_pause_is_not_tried_again)
{
    n->config.recovery.action[MUSTER_ACTION_SAFE_MODE].max_retries = 3;
    node_start(n, false);
    node_wait(n, S(60));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_mark(n);
    node_end_action(n, intent, 1, MUSTER_RESULT_FAILED, 0);
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_ENDED)->effect.arg[2], MUSTER_RESULT_FAILED);
}

TEST_IN(settled, local_actions_go_on)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(fresh, follower_refuses_pause_and_resume)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(2));
    node_command(n, MUSTER_VERB_RESUME, "");
    assert_int_equal(node_notes(n, MUSTER_NOTE_PAUSE_REFUSED), 2);
    assert_int_equal(node_note(n, MUSTER_NOTE_PAUSE_REFUSED)->effect.arg[1],
                     MUSTER_REFUSAL_NOT_LEADER);
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_ASKED));
}

TEST_IN(alone, leadership_that_ends_leaves_the_operator_without_an_acknowledgement)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    const struct node_entry *e = node_note(n, MUSTER_NOTE_PAUSE_REFUSED);
    assert_int_equal(e->effect.arg[0], 1);
    assert_int_equal(e->effect.arg[1], MUSTER_REFUSAL_ENDED);
    n->peer[1].deaf = n->peer[2].deaf = false;
    node_wait(n, S(3));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
}

TEST_IN(fresh, pause_that_one_voter_of_the_majority_knows_of_binds_the_new_leader)
{
    node_wait(n, S(1)); /* the first state is on disk */
    n->peer[1].pause = (struct muster_pause){7, 1};
    n->peer[1].known = 7;
    node_wait(n, S(20));
    assert_true(node_says(n, "lease=leading epoch=8"));
    assert_true(node_says(n, "recovery=paused"));
    assert_false(starts());
    assert_int_equal(own_state().pause.epoch, 7);
    node_command(n, MUSTER_VERB_RESUME, "");
    node_wait(n, S(3));
    assert_true(starts());
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.pause.epoch, 8);
}

TEST_IN(settled, pause_of_another_electorate_is_none)
{
    n->peer[1].pause = (struct muster_pause){7, 1};
    n->peer[1].known = 7;
    n->peer[1].electorate_off = 1;
    node_wait(n, S(3));
    assert_true(node_says(n, "recovery=on"));
}

TEST_IN(settled, restart_and_loss_of_the_store_keep_the_pause)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(3));
    n->leader[0] = n->own[0] = n->epoch[0] = 0;
    for (uint32_t i = 1; i < 3; i++)
        n->peer[i].pause = (struct muster_pause){0, 0};
    node_start(n, false);
    node_wait(n, S(60));
    assert_true(node_says(n, "lease=leading epoch=2"));
    assert_false(starts());
}

TEST_IN(settled, pause_does_not_count_as_a_promise)
{
    uint64_t sequence = voter_state_version(n->disk, n->disk_size);
    uint32_t promised = node_notes(n, MUSTER_NOTE_PROMISED);
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(1));
    struct muster_voter_state s = own_state();
    assert_true(voter_state_version(n->disk, n->disk_size) > sequence);
    assert_int_equal(s.epoch, 1);
    assert_int_equal(node_notes(n, MUSTER_NOTE_PROMISED), promised);
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_true(r.echo > 0); /* what was echoed of the pair stays echoed */
}

TEST_IN(settled, pause_that_the_leaders_disk_refuses_holds_and_is_confirmed_later)
{
    n->orders_sync = NODE_LOSE;
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, 2 * n->config.renew_every);
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
    assert_false(starts());
    n->orders_sync = NODE_NORMAL;
    node_wait(n, 2 * n->config.renew_every);
    assert_non_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
}

TEST_IN(settled, lost_orders_count_as_a_pause_until_an_operator_resumes)
{
    memset(n->orders, 'x', n->orders_size = sizeof n->orders);
    n->peer[1].deaf = true;
    node_start(n, false);
    node_wait(n, S(60));
    assert_false(starts());
    node_command(n, MUSTER_VERB_RESUME, "");
    node_wait(n, S(5));
    assert_true(starts());
}

TEST_IN(fresh, pause_under_redis_needs_every_voter)
{
    n->config.authority = MUSTER_AUTHORITY_STORE;
    n->peer[1].deaf = n->peer[2].deaf = true;
    node_start(n, true);
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading"));
    node_command(n, MUSTER_VERB_PAUSE, "");
    n->peer[1].deaf = false;
    node_wait(n, S(5));
    assert_true(muster_pause_is_on(own_state().pause));
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
    n->peer[2].deaf = false;
    node_wait(n, S(5));
    assert_non_null(node_note(n, MUSTER_NOTE_PAUSE_DURABLE));
    memset(n->leader, 0, sizeof n->leader);
    n->peer[1].up = n->peer[2].up = false;
    node_start(n, false);
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading"));
    assert_false(starts());
}

/* Its slots can be written before its ledger is sure, and so before it goes by what they have. */
TEST_IN(settled, older_pause_does_not_replace_the_one_on_disk_under_redis)
{
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_command(n, MUSTER_VERB_RESUME, "");
    n->peer[1].deaf = n->peer[2].deaf = true;
    n->peer[1].pause = n->peer[2].pause = (struct muster_pause){1, 2};
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(5));
    assert_int_equal(own_state().pause.count, 3);
    n->config.authority = MUSTER_AUTHORITY_STORE;
    n->config.hold_history = true;
    n->answer[MUSTER_ASK_LEDGER_SYNC] = NODE_LOSE;
    node_start(n, false);
    node_wait(n, S(20));
    assert_int_equal(own_state().pause.count, 3);
    n->answer[MUSTER_ASK_LEDGER_SYNC] = NODE_HANG;
    node_wait(n, n->config.renew_every);
    node_release(n, MUSTER_ASK_LEDGER_SYNC, NODE_NORMAL);
    node_wait(n, S(5));
    assert_true(node_says(n, "recovery=paused"));
    assert_int_equal(own_state().pause.count, 3);
}

TEST_IN(settled, leader_that_knows_of_a_later_leaders_word_refuses)
{
    n->peer[1].known = 2;
    n->peer[1].pause = (struct muster_pause){2, 1};
    node_wait(n, S(3));
    assert_true(node_says(n, "lease=leading epoch=1"));
    assert_true(node_says(n, "recovery=paused"));
    node_mark(n);
    node_command(n, MUSTER_VERB_RESUME, "");
    assert_int_equal(node_note(n, MUSTER_NOTE_PAUSE_REFUSED)->effect.arg[1],
                     MUSTER_REFUSAL_NOT_LEADER);
    assert_null(node_note(n, MUSTER_NOTE_PAUSE_ASKED));
    assert_true(node_says(n, "recovery=paused"));
}
