/* SPDX-License-Identifier: Apache-2.0 */
/* When a member reads and writes its local ledger, and what waits for that. */
#include "tests/lib/played_parts_fixture.h"

#define TAG_OF_SYNC (MUSTER_TAG_LOCAL_LEDGER + 2)

static int with_local_ledger(void **state)
{
    with_played_parts(state);
    return 0;
}

static uint32_t writes(void)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n->logged; i++)
        count += n->log[i].effect.kind == MUSTER_OUT_DISK &&
                 n->log[i].effect.disk.operation == MUSTER_DISK_WRITE;
    return count;
}

static void change_ledger(void)
{
    played.local_version++;
    node_timer(n);
}

/* ---- reading ---- */

TEST_IN(with_local_ledger, the_first_sample_is_asked_for_as_soon_as_the_file_is_read)
{
    node_start(n, false);
    assert_int_equal(node_requests(n, ""), 0);
    node_wait(n, NODE_ROUND_TRIP);
    assert_int_equal(node_requests(n, ""), 1);
    change_ledger();
    node_wait(n, S(1));
    assert_int_equal(writes(), 1);
    assert_int_equal(node_requests(n, ""), 1);
}

TEST_IN(with_local_ledger, a_silent_disk_delays_the_first_sample_by_one_heartbeat)
{
    n->local_ledger_read = NODE_HANG;
    node_start(n, false);
    assert_int_equal(muster_node_deadline(n->node), NODE_START + n->config.heartbeat_every);
}

TEST_IN(with_local_ledger, a_new_file_is_neither_recalled_nor_noted_as_lost)
{
    node_start(n, false);
    node_wait(n, S(1));
    assert_int_equal(calls("recall"), 0);
    assert_null(node_note(n, MUSTER_NOTE_LOCAL_COOLDOWNS_LOST));
}

TEST_IN(with_local_ledger, a_text_that_the_orchestrator_accepts_is_not_noted_as_lost)
{
    start_played();
    change_ledger();
    node_wait(n, S(1));
    node_start(n, false);
    node_wait(n, S(1));
    assert_int_equal(calls("recall"), 1);
    assert_null(node_note(n, MUSTER_NOTE_LOCAL_COOLDOWNS_LOST));
}

TEST_IN(with_local_ledger, no_file_is_read_for_an_orchestrator_without_a_local_ledger)
{
    played.orchestrator.local_ledger = NULL;
    played.orchestrator.recall = NULL;
    node_start(n, false);
    assert_null(node_effect(n, MUSTER_OUT_DISK));
}

/* ---- writing ---- */

TEST_IN(with_local_ledger, a_write_that_fails_is_repeated_after_renew_every)
{
    start_played();
    n->history_sync = NODE_REFUSE;
    change_ledger();
    node_wait(n, NODE_ROUND_TRIP);
    assert_int_equal(muster_node_deadline(n->node), n->now + n->config.renew_every);
    node_wait(n, n->config.renew_every - 1);
    node_timer(n);
    assert_int_equal(writes(), 1);
    node_wait(n, 1);
    assert_int_equal(writes(), 2);
}

TEST_IN(with_local_ledger, a_member_with_a_twin_leaves_the_file_alone)
{
    start_played();
    played.standing.refused = true;
    change_ledger();
    assert_int_equal(writes(), 0);
}

TEST_IN(with_local_ledger, a_shutdown_waits_until_the_newest_version_is_written)
{
    start_played();
    n->history_sync = NODE_HANG;
    change_ledger();
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(1));
    assert_int_equal(calls("leave"), 0);
    node_release(n, TAG_OF_SYNC, NODE_NORMAL);
    assert_int_equal(calls("leave"), 1);
}
