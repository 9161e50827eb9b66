/* SPDX-License-Identifier: Apache-2.0 */
/* What a member knows of its own local actions after a restart. */
#include <string.h>

#include "tests/lib/node_fixture.h"

#define COOLDOWN S(300)

static int with_local_ledger(void **state)
{
    set_up(state);
    n->boot = "first";
    node_start(n, true);
    node_wait(n, S(1));
    return 0;
}

static void trigger(void)
{
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "cache_purge");
}

/* cache_purge has run, and the disk has that. */
static int after_a_purge(void **state)
{
    with_local_ledger(state);
    trigger();
    const struct node_entry *action = node_effect(n, MUSTER_OUT_ACTION);
    assert_non_null(action);
    node_end_action(n, action->effect.tag, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(1));
    return 0;
}

static void restart_after(muster_dur pause)
{
    n->now += pause;
    node_start(n, false);
    node_wait(n, NODE_ROUND_TRIP);
}

/* How long the cooldown still stops cache_purge; 0: it does not. */
static muster_dur left(void)
{
    trigger();
    const struct node_entry *skipped = node_note(n, MUSTER_NOTE_ACTION_SKIPPED);
    assert_true((skipped == NULL) == (node_effect(n, MUSTER_OUT_ACTION) != NULL));
    if (!skipped)
        return 0;
    assert_int_equal(skipped->effect.arg[0], MUSTER_RESULT_SKIPPED_COOLDOWN);
    return skipped->effect.arg[2] - n->now;
}

TEST_AFTER(after_a_purge, cooldown_goes_on_after_a_restart)
{
    restart_after(S(99));
    muster_dur rest = left();
    assert_true(rest >= COOLDOWN - S(101) && rest <= COOLDOWN - S(99));
    restart_after(S(200));
    assert_int_equal(left(), 0);
}

TEST_AFTER(after_a_purge, cooldown_stands_still_while_the_machine_is_off)
{
    n->boot = "second";
    restart_after(S(1000));
    muster_dur rest = left();
    assert_true(rest > COOLDOWN - S(2) && rest <= COOLDOWN);
    node_wait(n, COOLDOWN + S(1));
    n->boot = "third";
    restart_after(S(10));
    assert_int_equal(left(), 0);
}

TEST_AFTER(with_local_ledger, action_under_way_counts_as_just_ended)
{
    trigger();
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
    node_wait(n, S(1));
    restart_after(S(10));
    assert_true(left() > COOLDOWN - S(1));
}

TEST_AFTER(after_a_purge, damaged_file_is_told_and_costs_the_cooldown)
{
    memset(n->local_ledger, 'x', sizeof n->local_ledger);
    restart_after(S(1));
    assert_int_equal(node_notes(n, MUSTER_NOTE_LOCAL_COOLDOWNS_LOST), 1);
    assert_int_equal(left(), 0);
}

TEST_AFTER(after_a_purge, text_of_a_later_release_is_told_if_it_is_none)
{
    static const struct muster_bytes record = {(const uint8_t *)"nonsense", 8};
    memset(n->local_ledger, 0, sizeof n->local_ledger);
    (void)muster_durable_encode(2, record, n->local_ledger);
    restart_after(S(1));
    assert_int_equal(node_notes(n, MUSTER_NOTE_LOCAL_COOLDOWNS_LOST), 1);
    assert_int_equal(left(), 0);
}

TEST_AFTER(after_a_purge, silent_disk_stops_actions_for_a_while_only)
{
    n->local_ledger_read = NODE_HANG;
    restart_after(S(1));
    trigger();
    const struct node_entry *skipped = node_note(n, MUSTER_NOTE_ACTION_SKIPPED);
    assert_non_null(skipped);
    assert_int_equal(skipped->effect.arg[0], MUSTER_RESULT_SKIPPED_PAUSED);
    assert_non_null(strstr(skipped->text, "an answer of this member's disk"));
    node_wait(n, n->config.heartbeat_every);
    assert_int_equal(left(), 0);
}

TEST_AFTER(after_a_purge, failing_disk_stops_nothing)
{
    n->local_ledger_read = NODE_LOSE;
    restart_after(S(1));
    assert_int_equal(left(), 0);
}
