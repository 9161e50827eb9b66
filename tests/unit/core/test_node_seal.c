/* SPDX-License-Identifier: Apache-2.0 */
/* A new leader seals its targets before anything else (R14). */
#include <stdio.h>
#include <string.h>

#include "core/node/seal.h"
#include "tests/lib/node_fixture.h"

static int sealing(void **state)
{
    set_up(state);
    n->seals = NODE_HANG;
    return 0;
}

/* Further actions of the cluster, `count` in all. */
static void add_actions(uint32_t count)
{
    struct muster_recovery_config *r = &n->config.recovery;
    for (uint32_t i = 1; i < count; i++) {
        struct muster_action_config *a = &r->action[r->action_count++];
        *a = r->action[MUSTER_ACTION_SAFE_MODE];
        snprintf(a->name, sizeof a->name, "action_%u", (unsigned)i);
    }
}

/* Up to the moment of the election. */
static void elect(void)
{
    node_start(n, true);
    for (int i = 0; i < 40000 && !node_note(n, MUSTER_NOTE_LEADER_ELECTED); i++)
        node_wait(n, MUSTER_MILLISECOND / 2);
    assert_non_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
}

static bool starts(void)
{
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    return node_effect(n, MUSTER_OUT_ACTION) != NULL;
}

TEST_IN(sealing, each_action_of_the_cluster_is_sealed_before_any_starts)
{
    add_actions(3);
    n->config.recovery.action[4].enabled = false;
    elect();
    assert_int_equal(node_seals(n), 2); /* of three one is not enabled; two are local */
    const struct node_entry *e = &n->log[n->logged - 1];
    assert_int_equal(e->effect.kind, MUSTER_OUT_ACTION);
    assert_string_equal(e->text, "action_1 n1 seal");
    assert_int_equal(e->effect.action.epoch, 1);
    assert_int_equal(e->effect.action.attempt, 0);
    assert_int_equal(e->effect.action.timeout, n->config.renew_every);
    assert_true(muster_seal_owns(e->effect.tag) && e->effect.tag <= MUSTER_INTEGER_MAX);
    assert_true(e->effect.action.not_after <= n->now + n->config.lease_ttl);
    uint64_t last = e->effect.tag;
    assert_false(starts());
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_NOT_LEADER);
    node_end_action(n, last - 1, 0, MUSTER_RESULT_SUCCESS, 1);
    assert_false(starts());
    node_end_action(n, last, 0, MUSTER_RESULT_SUCCESS, 1);
    const struct node_entry *sealed = node_note(n, MUSTER_NOTE_SEALED);
    assert_int_equal(sealed->effect.arg[0], 1);
    assert_int_equal(sealed->effect.arg[1], 2);
    assert_int_equal(sealed->effect.arg[2], 0);
    assert_true(starts());
}

TEST_IN(sealing, local_actions_do_not_wait)
{
    elect();
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(sealing, target_that_cannot_be_sealed_is_told_of_and_not_waited_for)
{
    n->seals = NODE_LOSE;
    elect();
    node_wait(n, S(1));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_UNSEALED);
    assert_string_equal(e->text, "safe_mode");
    assert_int_equal(e->effect.arg[0], 1);
    assert_int_equal(e->effect.arg[1], MUSTER_ACTION_SAFE_MODE);
    assert_int_equal(e->effect.arg[2], MUSTER_RESULT_FAILED);
    assert_int_equal(node_note(n, MUSTER_NOTE_SEALED)->effect.arg[2], 1);
    assert_true(starts());
}

TEST_IN(sealing, target_that_does_not_answer_is_waited_for_up_to_renew_every)
{
    elect();
    muster_time elected = n->now;
    node_run(n, elected + n->config.renew_every - S(1));
    assert_false(starts());
    node_run(n, elected + n->config.renew_every);
    assert_int_equal(node_note(n, MUSTER_NOTE_UNSEALED)->effect.arg[2], MUSTER_RESULT_TIMED_OUT);
    assert_int_equal(node_notes(n, MUSTER_NOTE_SEALED), 1);
    assert_true(starts());
}

TEST_IN(sealing, end_that_comes_too_late_changes_nothing)
{
    elect();
    uint64_t tag = n->log[n->logged - 1].effect.tag;
    node_wait(n, S(4));
    node_mark(n);
    node_end_action(n, tag, 0, MUSTER_RESULT_FAILED, 0);
    assert_null(node_note(n, MUSTER_NOTE_UNSEALED));
    assert_null(node_note(n, MUSTER_NOTE_SEALED));
}

TEST_IN(sealing, many_targets_are_sealed_a_few_at_a_time)
{
    add_actions(MUSTER_ACTIONS_MAX - 2);
    elect();
    assert_int_equal(node_seals(n), MUSTER_SEALS_MAX);
    n->seals = NODE_NORMAL;
    uint64_t last = n->log[n->logged - 1].effect.tag;
    for (uint32_t i = 0; i < MUSTER_SEALS_MAX; i++)
        node_end_action(n, last - i, 0, MUSTER_RESULT_SUCCESS, 1);
    node_wait(n, S(1));
    assert_int_equal(node_seals(n), MUSTER_ACTIONS_MAX - 2);
    assert_int_equal(node_note(n, MUSTER_NOTE_SEALED)->effect.arg[1], MUSTER_ACTIONS_MAX - 2);
}

TEST_IN(sealing, many_targets_that_do_not_answer_are_all_told_of)
{
    add_actions(MUSTER_ACTIONS_MAX - 2);
    elect();
    node_wait(n, n->config.renew_every + S(1));
    assert_int_equal(node_notes(n, MUSTER_NOTE_UNSEALED), MUSTER_ACTIONS_MAX - 2);
    assert_int_equal(node_note(n, MUSTER_NOTE_SEALED)->effect.arg[2], MUSTER_ACTIONS_MAX - 2);
    assert_true(starts());
    for (uint32_t i = 0; i < n->logged; i++)
        assert_true(n->log[i].effect.note != MUSTER_NOTE_SEALED);
}

TEST_IN(sealing, target_that_knows_a_higher_epoch_ends_the_leadership)
{
    n->seals = NODE_RAW;
    n->seal_epoch = 9;
    elect();
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_FENCED);
    assert_true(node_says(n, "known=9"));
    assert_null(node_note(n, MUSTER_NOTE_SEALED));
}

TEST_IN(sealing, leadership_that_ends_gives_the_seals_up)
{
    elect();
    uint64_t tag = n->log[n->logged - 1].effect.tag;
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_int_equal(node_effect(n, MUSTER_OUT_CANCEL)->effect.tag, tag);
    node_wait(n, S(5));
    assert_null(node_note(n, MUSTER_NOTE_SEALED));
}

TEST_IN(sealing, next_leadership_seals_anew_with_its_epoch)
{
    n->seals = NODE_NORMAL;
    elect();
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    node_mark(n);
    node_wait(n, S(40));
    assert_true(node_says(n, "lease=leading epoch=2"));
    assert_int_equal(node_note(n, MUSTER_NOTE_SEALED)->effect.arg[0], 2);
}

TEST_IN(sealing, stall_while_sealing_neither_cancels_nor_repeats_the_seal)
{
    elect();
    node_stall(n, S(6));
    node_timer(n);
    assert_null(node_effect(n, MUSTER_OUT_CANCEL));
    node_wait(n, S(2));
    assert_int_equal(node_seals(n), 1);
    assert_false(starts());
}

TEST_IN(sealing, stall_afterwards_does_not)
{
    n->seals = NODE_NORMAL;
    elect();
    node_wait(n, S(1));
    node_stall(n, S(6));
    node_wait(n, S(3));
    assert_int_equal(node_seals(n), 1);
    assert_true(starts());
}

TEST_IN(sealing, config_leaves_it_out)
{
    n->config.seal_targets = false;
    elect();
    assert_int_equal(node_seals(n), 0);
    assert_true(starts());
}
