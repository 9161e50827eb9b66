/* SPDX-License-Identifier: Apache-2.0 */
/* A node of the local coordinator, driven through its entry point. */
#include "core/lease/voter_state.h"
#include "tests/lib/node_fixture.h"
#include "tests/lib/voter_state_file.h"

#include <stdlib.h>
#include <string.h>

enum {
    ASK_READ = 1,
    ASK_WRITE,
    ASK_SYNC,
    ASK_LEDGER_READ,
    ASK_LEDGER_WRITE,
    ASK_LEDGER_SYNC
}; /* local_coordinator.c: low bytes of its tags */

static int alone(void **state)
{
    n = node_open(&(struct node_options){.members = 1});
    n->config.local = true;
    return 0;
}

static uint64_t slot_epoch(void)
{
    struct muster_voter_state s;
    int error = muster_voter_state_decode(&s, (struct muster_bytes){n->disk, n->disk_size});
    return error ? 0 : s.epoch;
}

TEST_IN(alone, leads_as_soon_as_its_epoch_is_on_disk)
{
    node_start_then(n, false, ASK_SYNC, NODE_HANG);
    node_wait(n, S(1));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_true(node_says(n, "lease=idle"));
    node_release(n, ASK_SYNC, NODE_NORMAL);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], 1);
    assert_true(node_says(n, "life=active lease=leading epoch=1 promise=1 known=1 fit=yes"));
    assert_int_equal(slot_epoch(), 1);
}

TEST_IN(alone, own_vote_is_noted_once_as_the_decision)
{
    node_start(n, false);
    node_wait(n, S(60));
    assert_int_equal(node_notes(n, MUSTER_NOTE_CONSENSUS), 1);
    const struct muster_effect *e = &node_note(n, MUSTER_NOTE_CONSENSUS)->effect;
    assert_int_equal(e->arg[0], 1); /* the epoch */
    assert_int_equal(e->arg[2], MUSTER_OUTCOME_DECIDED);
}

TEST_IN(alone, asks_no_store_for_anything)
{
    node_start(n, false);
    node_wait(n, S(60));
    for (uint32_t i = 0; i < n->logged; i++)
        assert_false(n->log[i].effect.kind == MUSTER_OUT_REQUEST &&
                     n->log[i].effect.request.endpoint == MUSTER_ENDPOINT_STORE);
}

TEST_IN(alone, every_life_takes_a_higher_epoch)
{
    for (uint64_t life = 1; life <= 5; life++) { /* both slots, and over both again */
        node_start(n, false);
        node_wait(n, S(1));
        assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], life);
        n->now += S(1);
    }
    assert_int_equal(node_notes(n, MUSTER_NOTE_BOOTSTRAPPED), 1);
}

TEST_IN(alone, life_after_a_lost_disk_has_the_same_epoch_but_another_attempt)
{
    struct muster_effect elected[2];
    for (int life = 0; life < 2; life++) {
        n->disk_size = 0;
        n->seed += UINT64_C(1) << 32;
        node_start(n, false);
        node_wait(n, S(1));
        elected[life] = node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect;
    }
    assert_int_equal(elected[0].arg[0], elected[1].arg[0]);
    assert_int_not_equal(elected[0].arg[1], elected[1].arg[1]);
}

TEST_IN(alone, damaged_or_foreign_state_is_not_no_state)
{
    memset(n->disk, 0x5a, MUSTER_VOTER_STATE_PLACE);
    n->disk_size = MUSTER_VOTER_STATE_PLACE;
    node_start(n, true);
    node_wait(n, S(60));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    node_mark(n);
    memset(n->disk, 0, sizeof n->disk);
    n->disk_size = 0;
    node_start(n, true);
    node_wait(n, S(1));
    struct muster_voter_state own;
    assert_int_equal(muster_voter_state_decode(&own, (struct muster_bytes){n->disk, n->disk_size}),
                     0);
    for (int i = 0; i < 2; i++) {
        struct muster_voter_state foreign = own;
        foreign.cluster += i == 0;
        foreign.electorate += i == 1;
        put_voter_state(n->disk, 1, &foreign);
        n->now += S(1);
        node_mark(n);
        node_start(n, true);
        node_wait(n, S(60));
        assert_non_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
        assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    }
}

TEST_IN(alone, unreadable_disk_is_not_no_state)
{
    n->answer[ASK_READ] = NODE_LOSE;
    node_start(n, true);
    node_wait(n, S(10));
    assert_non_null(node_note(n, MUSTER_NOTE_VOTER_UNFIT));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
}

TEST_IN(alone, disk_that_is_synced_at_last_has_its_state_after_all)
{
    node_start(n, false);
    node_wait(n, S(1));
    n->answer[ASK_SYNC] = NODE_LOSE;
    node_mark(n);
    node_start(n, false);
    node_wait(n, 3 * n->config.renew_every);
    assert_int_equal(node_notes(n, MUSTER_NOTE_VOTER_UNFIT), 1);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    n->answer[ASK_SYNC] = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], 2);
}

TEST_IN(alone, failed_write_is_tried_again_under_a_higher_epoch)
{
    node_start_then(n, false, ASK_SYNC, NODE_LOSE);
    node_wait(n, n->config.renew_every * 2 + S(1));
    assert_int_equal(node_notes(n, MUSTER_NOTE_PROMISE_FAILED), 3);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    n->answer[ASK_SYNC] = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], 4);
    assert_int_equal(slot_epoch(), 4);
}

TEST_IN(alone, lease_is_renewed_before_it_ends)
{
    node_start(n, false);
    node_wait(n, S(1));
    muster_time until = node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[2];
    for (int i = 0; i < 40; i++) {
        node_wait(n, S(1));
        const struct node_entry *e = node_note(n, MUSTER_NOTE_LEASE_EXTENDED);
        until = e ? e->effect.arg[2] : until;
        assert_true(until > n->now);
    }
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(alone, after_a_stall_the_lease_is_renewed_before_anything_starts)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_stall(n, S(8)); /* shorter than the lease */
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_NOT_LEADER);
    assert_non_null(node_note(n, MUSTER_NOTE_STALLED));
    assert_true(node_note(n, MUSTER_NOTE_LEASE_EXTENDED)->effect.arg[2] > n->now);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(alone, target_that_knows_a_higher_epoch_is_outbid)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    const struct node_entry *e = node_effect(n, MUSTER_OUT_ACTION);
    assert_int_equal(e->effect.action.epoch, 1);
    n->answer[ASK_SYNC] = NODE_HANG;
    node_end_action(n, e->effect.tag, 1, MUSTER_RESULT_FENCED, 41);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_FENCED);
    node_wait(n, S(1));
    assert_true(node_says(n, "lease=idle"));
    n->answer[ASK_SYNC] = NODE_NORMAL;
    node_release(n, ASK_SYNC, NODE_NORMAL);
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], 42);
    assert_int_equal(slot_epoch(), 42);
}

TEST_IN(alone, absurd_epoch_of_a_target_is_passed_over)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_end_action(n, intent, 1, MUSTER_RESULT_FENCED, UINT64_MAX);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(alone, its_own_vote_decides)
{
    n->health = "system=FAILED failed=3 circuit=CLOSED failures_1h=0";
    node_start(n, false);
    node_wait(n, S(12));
    assert_int_equal(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED)->effect.arg[3], MUSTER_MODE_SAFE);
    node_mark(n);
    n->health = "system=UNKNOWN";
    node_wait(n, S(12));
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED)); /* UNKNOWN agrees with nothing */
}

TEST_IN(alone, shutdown_waits_for_what_runs_and_then_stops)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    uint64_t intent = node_effect(n, MUSTER_OUT_ACTION)->effect.tag;
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(1));
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    node_end_action(n, intent, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SHUTDOWN);
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
}

TEST_IN(alone, shutdown_before_the_disk_has_answered_stops)
{
    n->answer[ASK_READ] = NODE_HANG;
    node_start(n, false);
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(alone, shutdown_while_an_epoch_is_written_waits_for_its_end)
{
    node_start_then(n, false, ASK_SYNC, NODE_HANG);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    node_release(n, ASK_SYNC, NODE_NORMAL);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(alone, there_is_nobody_to_hand_over_to)
{
    node_start(n, false);
    node_wait(n, MUSTER_SECOND);
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_int_equal(node_note(n, MUSTER_NOTE_HANDOVER_REFUSED)->effect.arg[0],
                     MUSTER_REFUSAL_ALONE);
    node_command(n, MUSTER_VERB_SWITCHOVER, "n1");
    assert_int_equal(node_notes(n, MUSTER_NOTE_HANDOVER_REFUSED), 2);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

static uint64_t pauses(void)
{
    return node_notes(n, MUSTER_NOTE_PAUSE_DURABLE);
}

TEST_IN(alone, pause_is_kept_over_a_restart)
{
    node_start(n, false);
    node_command(n, MUSTER_VERB_PAUSE, "");
    assert_int_equal(node_note(n, MUSTER_NOTE_PAUSE_REFUSED)->effect.arg[1],
                     MUSTER_REFUSAL_NOT_LEADER);
    node_wait(n, MUSTER_SECOND);
    node_command(n, MUSTER_VERB_PAUSE, "");
    assert_int_equal(pauses(), 0);
    node_wait(n, 20 * NODE_ROUND_TRIP);
    assert_int_equal(pauses(), 1);
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_start(n, false);
    node_wait(n, MUSTER_SECOND);
    assert_true(node_says(n, "lease=leading epoch=2"));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_PAUSED);
    node_command(n, MUSTER_VERB_RESUME, "");
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode"); /* not durable yet */
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    node_wait(n, 20 * NODE_ROUND_TRIP);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(alone, pause_that_the_disk_refuses_holds_and_is_tried_again)
{
    node_start(n, false);
    node_wait(n, MUSTER_SECOND);
    n->orders_sync = NODE_LOSE;
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, 2 * n->config.renew_every);
    assert_int_equal(pauses(), 0);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    n->orders_sync = NODE_NORMAL;
    node_wait(n, n->config.renew_every);
    assert_int_equal(pauses(), 1);
}

TEST_IN(alone, words_in_quick_succession_end_with_the_last)
{
    node_start(n, false);
    node_wait(n, MUSTER_SECOND);
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_command(n, MUSTER_VERB_RESUME, "");
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, MUSTER_SECOND);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_PAUSE_DURABLE);
    assert_int_equal(e->effect.arg[0], 1);
    assert_int_equal(e->effect.arg[2], 3);
    assert_int_equal(pauses(), 1);
}

TEST_IN(alone, pause_that_is_under_way_when_leadership_ends_is_not_acknowledged)
{
    node_start(n, false);
    node_wait(n, MUSTER_SECOND);
    n->orders_sync = NODE_LOSE;
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, n->config.renew_deadline);
    assert_int_equal(node_note(n, MUSTER_NOTE_PAUSE_REFUSED)->effect.arg[1], MUSTER_REFUSAL_ENDED);
    node_wait(n, MUSTER_SECOND);
    assert_int_equal(pauses(), 0);
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(alone, epoch_counts_when_write_and_sync_have_ended_in_whatever_order)
{
    n->answer[ASK_WRITE] = NODE_HANG;
    node_start(n, false);
    node_wait(n, S(1)); /* the sync has ended */
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    node_release(n, ASK_WRITE, NODE_NORMAL);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], 1);
}

TEST_IN(alone, failed_write_is_no_epoch_though_the_sync_ends_well)
{
    n->answer[ASK_WRITE] = NODE_REFUSE;
    node_start(n, false);
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_PROMISE_FAILED)->effect.arg[2],
                     MUSTER_STATUS_NOSPACE);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
}

TEST_IN(alone, higher_epoch_that_is_heard_of_while_one_is_written_is_outbid)
{
    node_start_then(n, false, ASK_SYNC, NODE_HANG);
    node_wait(n, S(1));
    node_end_action(n, 77, 1, MUSTER_RESULT_FENCED, 41); /* of an earlier life */
    n->answer[ASK_SYNC] = NODE_NORMAL;
    node_release(n, ASK_SYNC, NODE_NORMAL);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED)); /* epoch 1 is on the disk, and too low */
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[0], 42);
}

TEST_IN(alone, epoch_of_a_target_makes_nobody_fit)
{
    memset(n->disk, 0x5a, MUSTER_VOTER_STATE_PLACE);
    n->disk_size = MUSTER_VOTER_STATE_PLACE;
    node_start(n, true);
    node_wait(n, S(1));
    node_end_action(n, 77, 1, MUSTER_RESULT_FENCED, 41);
    node_wait(n, S(30));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_true(node_says(n, "known=41 fit=no"));
}

/* Its slots are rotten, and a ledger of epoch 7 is whole: no new state may begin below that. */
TEST_IN(alone, epoch_of_the_ledger_is_known_without_slots)
{
    uint8_t record[MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX];
    const struct muster_ledger l = {.version = {7, 1}};
    uint64_t cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, n->config.cluster,
                                               strlen(n->config.cluster));
    size_t size = muster_ledger_encode(&l, cluster, record);
    n->ledger_size =
        (uint32_t)muster_durable_encode(2, (struct muster_bytes){record, size}, n->ledger);
    n->config.hold_history = true;
    memset(n->disk, 0x5a, MUSTER_VOTER_STATE_PLACE);
    n->disk_size = MUSTER_VOTER_STATE_PLACE;
    node_start(n, true);
    node_wait(n, S(1));
    assert_true(node_says(n, "known=7 fit=no"));
}

TEST_IN(alone, stall_before_it_leads_costs_nothing)
{
    node_start_then(n, false, ASK_SYNC, NODE_HANG);
    node_wait(n, S(1));
    node_stall(n, S(60));
    node_timer(n);
    assert_non_null(node_note(n, MUSTER_NOTE_STALLED));
    n->answer[ASK_SYNC] = NODE_NORMAL;
    node_release(n, ASK_SYNC, NODE_NORMAL);
    assert_true(node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[2] > n->now);
}

TEST_IN(alone, answers_to_nobody_and_messages_change_nothing)
{
    static const uint64_t tags[] = {0, 0x100, 0x1ff, 0x100 | ASK_SYNC, 0x100 | ASK_READ};
    node_start(n, false);
    node_wait(n, S(1));
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_mark(n);
    for (size_t i = 0; i < sizeof tags / sizeof tags[0]; i++) {
        struct muster_input in = {.kind = MUSTER_IN_DISK, .tag = tags[i]};
        in.status = MUSTER_STATUS_IOERROR;
        node_input(n, &in);
    }
    node_push(n, "W");
    assert_int_equal(n->logged, 0);
    assert_true(node_says(n, "lease=leading epoch=1"));
}

TEST_IN(alone, pause_that_was_acknowledged_outlives_a_leadership_without_another_word)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_PAUSE, "");
    node_wait(n, S(1));
    assert_int_equal(pauses(), 1);
    node_end_action(n, 77, 1, MUSTER_RESULT_FENCED, 41);
    node_wait(n, S(1));
    assert_true(node_says(n, "lease=leading epoch=42"));
    assert_true(node_says(n, "recovery=paused"));
    assert_int_equal(pauses(), 1);
}

TEST_IN(alone, description_says_how_far_a_shutdown_has_come)
{
    node_start_then(n, false, ASK_SYNC, NODE_HANG);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_true(node_says(n, "life=leaving"));
    node_release(n, ASK_SYNC, NODE_NORMAL);
    assert_true(node_says(n, "life=left"));
}

/* ---- what must not be forgotten (R16) ---- */

static struct muster_effect triggered(void)
{
    node_mark(n);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    node_wait(n, S(1));
    const struct node_entry *e = node_effect(n, MUSTER_OUT_ACTION);
    return e ? e->effect : (struct muster_effect){.kind = 0};
}

TEST_IN(alone, action_starts_when_the_own_disk_has_it)
{
    n->config.hold_history = true;
    node_start(n, false);
    node_wait(n, S(1));
    n->answer[ASK_LEDGER_SYNC] = NODE_HANG;
    assert_int_equal(triggered().kind, 0);
    assert_non_null(node_note(n, MUSTER_NOTE_ACTION_PREPARED));
    node_release(n, ASK_LEDGER_SYNC, NODE_LOSE); /* it failed, and is tried again */
    node_wait(n, S(1));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    n->answer[ASK_LEDGER_SYNC] = NODE_NORMAL;
    node_wait(n, S(4));
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(alone, cooldown_outlives_the_process)
{
    n->config.hold_history = true;
    node_start(n, false);
    node_wait(n, S(1));
    struct muster_effect e = triggered();
    assert_int_equal(e.kind, MUSTER_OUT_ACTION);
    node_end_action(n, e.tag, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(1));
    node_start(n, false);
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_LEDGER_INHERITED));
    assert_int_equal(triggered().kind, 0);
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_COOLDOWN);
    node_wait(n, S(300));
    assert_int_equal(triggered().kind, MUSTER_OUT_ACTION);
}

TEST_IN(alone, end_of_its_leadership_names_the_epoch)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(1));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[0], 1);
}
