/* SPDX-License-Identifier: Apache-2.0 */
/* What may start while the store is lost: nothing of the cluster, or nothing at all. */
#include "tests/lib/node_fixture.h"

static int retrying(void **state)
{
    set_up(state);
    n->config.recovery.action[MUSTER_ACTION_CIRCUIT_RESTART].max_retries = 3;
    return 0;
}

static void lose_the_store(void)
{
    n->answer[MUSTER_ASK_POLL] = n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE;
    n->answer[MUSTER_ASK_RECORD] = n->answer[MUSTER_ASK_HEALTH] = NODE_LOSE;
    n->answer[MUSTER_ASK_STATE] = n->answer[MUSTER_ASK_DECISION] = NODE_LOSE;
    n->answer[MUSTER_ASK_WAKE] = n->answer[MUSTER_ASK_SUBSCRIBE] = NODE_LOSE;
    n->answer[MUSTER_ASK_SETTINGS_GET] = n->answer[MUSTER_ASK_SETTINGS_SET] = NODE_LOSE;
}

static bool starts(const char *action)
{
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, action);
    const struct node_entry *skipped = node_note(n, MUSTER_NOTE_ACTION_SKIPPED);
    if (skipped)
        assert_int_equal(skipped->effect.arg[0], MUSTER_RESULT_SKIPPED_STORE_LOST);
    return node_effect(n, MUSTER_OUT_ACTION) != NULL;
}

TEST_IN(retrying, frozen_member_starts_nothing_until_the_store_answers)
{
    n->config.store_lost_freezes = true;
    node_start(n, true);
    node_wait(n, S(20));
    lose_the_store();
    node_wait(n, S(8));
    assert_true(starts("cache_purge")); /* the store is not lost yet */
    node_end_action(n, node_effect(n, MUSTER_OUT_ACTION)->effect.tag, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(4));
    assert_true(node_says(n, "store=lost"));
    assert_false(starts("circuit_restart"));
    assert_false(starts("safe_mode"));
    for (size_t i = 0; i < sizeof n->answer / sizeof n->answer[0]; i++)
        n->answer[i] = NODE_NORMAL;
    node_wait(n, S(5));
    assert_true(starts("circuit_restart"));
}

TEST_IN(retrying, frozen_member_does_not_try_again_what_failed)
{
    n->config.store_lost_freezes = true;
    node_start(n, true);
    node_wait(n, S(20));
    assert_true(starts("circuit_restart"));
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    lose_the_store();
    node_wait(n, S(12));
    assert_null(node_effect(n, MUSTER_OUT_CANCEL)); /* what runs is let end */
    node_mark(n);
    node_end_action(n, intent, 1, MUSTER_RESULT_FAILED, 0);
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_ENDED)->effect.arg[2], MUSTER_RESULT_FAILED);
}

TEST_IN(retrying, other_members_go_on_alone)
{
    node_start(n, true);
    node_wait(n, S(20));
    lose_the_store();
    node_wait(n, S(12));
    assert_true(node_says(n, "store=lost"));
    assert_false(starts("safe_mode"));
    assert_true(starts("circuit_restart"));
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_mark(n);
    node_end_action(n, intent, 1, MUSTER_RESULT_FAILED, 0);
    assert_int_equal(node_effect(n, MUSTER_OUT_ACTION)->effect.action.attempt, 2);
}
