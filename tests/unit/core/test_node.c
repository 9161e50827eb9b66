/* SPDX-License-Identifier: Apache-2.0 */
/* The node as leader: how it comes to the lease, keeps it and loses it (R3, R4, R11, R13–R15). */
#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

#define FAILED_HEALTH "system=FAILED failed=3 circuit=CLOSED failures_1h=0"

static void steps_down_with(enum muster_lost reason)
{
    const struct node_entry *lost = node_note(n, MUSTER_NOTE_LEADER_LOST);
    assert_non_null(lost);
    assert_int_equal(lost->effect.arg[2], reason);
}

TEST_IN(fresh, fresh_cluster_elects_after_a_full_lease)
{
    node_wait(n, S(17));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_LEADER_ELECTED);
    assert_non_null(e);
    assert_true(e->at >= NODE_START + n->config.lease_ttl);
    assert_true(e->at <= NODE_START + n->config.lease_ttl + n->config.jitter + S(1));
    assert_int_equal(e->effect.arg[0], 1);
    assert_int_equal(node_notes(n, MUSTER_NOTE_CAMPAIGN), 1);
    assert_int_equal(node_notes(n, MUSTER_NOTE_BOOTSTRAPPED), 1);
}

TEST_IN(fresh, promise_is_on_disk_before_it_is_published)
{
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_NORMAL;
    node_wait(n, S(14));
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_HANG;
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_ACQUIRED));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.promise.epoch, 0);
    node_release(n, MUSTER_ASK_VOTER_SYNC, NODE_NORMAL);
    node_wait(n, S(1));
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    assert_int_equal(r.promise.epoch, 1);
}

TEST_IN(fresh, failed_sync_is_no_promise)
{
    node_wait(n, S(14));
    n->answer[MUSTER_ASK_VOTER_SYNC] = NODE_LOSE;
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_PROMISE_FAILED));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_true(node_says(n, "promise=0"));
}

TEST_IN(fresh, failed_write_is_no_promise_even_if_the_sync_ends_well)
{
    node_wait(n, S(14));
    n->answer[MUSTER_ASK_VOTER_WRITE] = NODE_REFUSE;
    node_wait(n, S(3));
    assert_non_null(node_note(n, MUSTER_NOTE_PROMISE_FAILED));
    assert_null(node_note(n, MUSTER_NOTE_PROMISED));
    assert_int_equal(node_note(n, MUSTER_NOTE_PROMISE_FAILED)->effect.arg[2],
                     MUSTER_STATUS_NOSPACE);
}

TEST_IN(fresh, unconfirmed_attempt_is_released_after_confirm_timeout)
{
    n->peer[1].votes = n->peer[2].votes = false;
    node_wait(n, S(17));
    const struct node_entry *campaign = node_note(n, MUSTER_NOTE_CAMPAIGN);
    assert_non_null(campaign);
    muster_time sent = campaign->at;
    node_run(n, sent + n->config.confirm_timeout - 1);
    assert_true(node_says(n, "lease=confirming"));
    node_run(n, sent + n->config.confirm_timeout + 10 * MUSTER_MILLISECOND);
    assert_non_null(node_note(n, MUSTER_NOTE_ATTEMPT_RELEASED));
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_int_equal(n->leader[0], 'R');
}

TEST_IN(leading, echoes_of_a_majority_extend_the_lease)
{
    node_mark(n);
    node_wait(n, S(60));
    assert_in_range(node_notes(n, MUSTER_NOTE_LEASE_EXTENDED), 18, 21);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    assert_int_equal(node_notes(n, MUSTER_NOTE_LEADER_ELECTED), 0);
}

TEST_IN(leading, lease_runs_from_the_sending_not_the_reply)
{
    node_mark(n);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    node_wait(n, S(4));
    const struct node_entry *renewal = node_request(n, "EVALSHA");
    assert_non_null(renewal);
    muster_time sent = renewal->at;
    node_mark(n);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_release(n, MUSTER_ASK_SCRIPT, NODE_NORMAL);
    node_push(n, "W n2");
    node_wait(n, 10 * MUSTER_MILLISECOND);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_LEASE_EXTENDED);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[2], sent + n->config.lease_ttl - n->config.margin);
}

TEST_IN(leading, without_echoes_the_leader_steps_down_at_renew_deadline)
{
    node_mark(n);
    n->peer[1].votes = n->peer[2].votes = false;
    node_wait(n, n->config.renew_deadline + S(1));
    steps_down_with(MUSTER_LOST_DEADLINE);
    /* The store is well: the tombstone follows once the last effect is cancelled. */
    const struct node_entry *lost = node_note(n, MUSTER_NOTE_LEADER_LOST);
    const struct node_entry *released = node_note(n, MUSTER_NOTE_RELEASED);
    assert_non_null(released);
    assert_true(released->at >= lost->at + n->config.stop_time);
}

TEST_IN(leading, readonly_is_retried_until_renew_deadline)
{
    node_mark(n);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_ERROR;
    n->error = "READONLY You can't write against a read only replica.";
    node_wait(n, n->config.renew_deadline - S(4));
    assert_true(node_requests(n, "EVALSHA") >= 3);
    assert_true(node_requests(n, "EVALSHA") <= 8);
    const struct node_entry *error = node_note(n, MUSTER_NOTE_STORE_ERROR);
    assert_memory_equal(error->text, n->error, strlen(error->text));
    assert_int_equal(error->effect.arg[0], MUSTER_REACTION_RETRY);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    node_wait(n, S(5));
    steps_down_with(MUSTER_LOST_DEADLINE);
}

TEST_IN(leading, renewal_with_unknown_outcome_is_read_before_it_is_repeated)
{
    node_mark(n);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE_REPLY;
    node_wait(n, S(3) + S(1) + 100 * MUSTER_MILLISECOND);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_wait(n, S(10));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    assert_true(node_says(n, "lease=leading epoch=1"));
}

TEST_IN(leading, missing_record_at_renewal_is_restored)
{
    node_mark(n);
    n->leader[0] = 0;
    n->answer[MUSTER_ASK_POLL] = NODE_HANG;
    node_wait(n, S(4));
    assert_int_equal(node_notes(n, MUSTER_NOTE_RECORD_RESTORED), 1);
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(leading, damaged_record_in_a_reading_is_lost)
{
    node_mark(n);
    strcpy(n->leader, "x");
    node_wait(n, S(2));
    steps_down_with(MUSTER_LOST_RECORD_GONE);
    assert_string_equal(n->leader, "x");
    /* Its own promise and echo forbid a new campaign for a full lease. */
    node_wait(n, S(8));
    assert_int_equal(node_notes(n, MUSTER_NOTE_CAMPAIGN), 0);
}

TEST_IN(leading, record_of_another_ends_leadership)
{
    node_mark(n);
    node_foreign_leader(n, 5, NODE_ATTEMPT, 0);
    node_wait(n, S(2));
    steps_down_with(MUSTER_LOST_RECORD_GONE);
    assert_true(node_says(n, "known=5"));
}

TEST_IN(fresh, noscript_is_answered_with_the_whole_script)
{
    n->scripts_known = false;
    node_wait(n, S(17));
    const struct node_entry *whole = node_request(n, "EVAL local");
    assert_non_null(whole);
    assert_non_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    assert_int_equal(node_note(n, MUSTER_NOTE_STORE_ERROR)->effect.arg[0],
                     MUSTER_REACTION_LOAD_SCRIPT);
    assert_int_equal(node_notes(n, MUSTER_NOTE_CAMPAIGN), 1);
}

TEST_IN(fresh, renewal_is_not_sent_again_once_the_lease_is_lost)
{
    node_wait(n, S(17));
    assert_non_null(node_note(n, MUSTER_NOTE_LEADER_ELECTED));
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_LEADER_LOST); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    assert_non_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
    node_mark(n);
    n->scripts_known = false;
    node_release(n, MUSTER_ASK_SCRIPT, NODE_NORMAL);
    assert_non_null(node_note(n, MUSTER_NOTE_STORE_ERROR));
    assert_null(node_request(n, "EVAL local"));
}

TEST_IN(fresh, noscript_of_the_whole_script_is_an_error_like_others)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_ERROR;
    n->error = "NOSCRIPT No matching script.";
    node_wait(n, S(17));
    assert_non_null(node_request(n, "EVAL local"));
    assert_null(node_note(n, MUSTER_NOTE_ACQUIRED));
    assert_true(node_requests(n, "EVAL local") <= 4);
}

TEST_IN(fresh, lost_acquire_ack_is_recognised_by_attempt)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE_REPLY;
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_CAMPAIGN); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_wait(n, S(3));
    assert_int_equal(node_notes(n, MUSTER_NOTE_CAMPAIGN), 1);
    assert_int_equal(node_notes(n, MUSTER_NOTE_ACQUIRED), 1);
    const struct node_entry *e = node_note(n, MUSTER_NOTE_LEADER_ELECTED);
    assert_non_null(e);
    muster_time sent = node_note(n, MUSTER_NOTE_CAMPAIGN)->at;
    assert_true(e->effect.arg[2] >= sent + n->config.lease_ttl - n->config.margin);
}

TEST_IN(fresh, acquire_that_never_arrived_is_given_up)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE;
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_CAMPAIGN); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    assert_true(node_says(n, "lease=acquiring"));
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    muster_time sent = node_note(n, MUSTER_NOTE_CAMPAIGN)->at;
    node_run(n, sent + n->config.confirm_timeout);
    assert_true(node_says(n, "lease=idle"));
    assert_null(node_note(n, MUSTER_NOTE_ACQUIRED));
}

TEST_IN(fresh, zombie_acquire_is_released_by_its_owner)
{
    n->answer[MUSTER_ASK_SCRIPT] = NODE_LOSE;
    n->peer[1].votes = n->peer[2].votes = false;
    for (int i = 0; i < 200 && !node_note(n, MUSTER_NOTE_CAMPAIGN); i++)
        node_wait(n, 100 * MUSTER_MILLISECOND);
    const struct node_entry *c = node_note(n, MUSTER_NOTE_CAMPAIGN);
    uint64_t attempt = c->effect.arg[1];
    node_run(n, c->at + n->config.confirm_timeout);
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_mark(n);
    /* Another attempt may be under way by now; what comes late is of the first. */
    snprintf(n->leader, sizeof n->leader, "H 9 %llx 0 n1 %016llx%016llx 0 0",
             (unsigned long long)attempt, (unsigned long long)NODE_HIGH,
             (unsigned long long)NODE_LOW);
    node_wait(n, S(3));
    const struct node_entry *z = node_note(n, MUSTER_NOTE_ZOMBIE_RELEASED);
    assert_non_null(z);
    assert_int_equal(z->effect.arg[0], 9);
    assert_int_equal(z->effect.arg[1], attempt);
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
}

TEST_IN(leading, after_a_stall_nothing_starts_before_a_new_majority_echo)
{
    n->health = FAILED_HEALTH;
    node_mark(n);
    node_stall(n, S(7));
    n->answer[MUSTER_ASK_SCRIPT] = NODE_HANG;
    node_timer(n);
    assert_non_null(node_note(n, MUSTER_NOTE_STALLED));
    assert_true(node_says(n, "lease=leading"));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode by hand");
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_NO_QUORUM);
    assert_non_null(node_request(n, "EVALSHA"));
    n->answer[MUSTER_ASK_SCRIPT] = NODE_NORMAL;
    node_release(n, MUSTER_ASK_SCRIPT, NODE_NORMAL);
    node_wait(n, S(2));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode by hand");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(leading, stall_beyond_the_lease_ends_it)
{
    node_mark(n);
    node_stall(n, S(30));
    node_timer(n);
    steps_down_with(MUSTER_LOST_EXPIRED);
    assert_non_null(node_note(n, MUSTER_NOTE_STALLED));
}

static const struct node_entry *start_cluster_action(void)
{
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode test");
    const struct node_entry *a = node_effect(n, MUSTER_OUT_ACTION);
    assert_non_null(a);
    return a;
}

TEST_IN(leading, action_carries_the_epoch_and_the_end_of_the_lease)
{
    uint64_t until = node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[2];
    const struct node_entry *a = start_cluster_action();
    assert_int_equal(a->effect.action.epoch, 1);
    assert_int_equal(a->effect.action.attempt, 1);
    assert_true(a->effect.action.not_after >= until);
    assert_true(a->effect.action.not_after <= n->now + n->config.lease_ttl - n->config.margin);
}

TEST_IN(leading, reason_of_a_trigger_begins_with_its_first_word)
{
    assert_string_equal(start_cluster_action()->text, "safe_mode n1 manual: test");
}

TEST_IN(leading, step_down_cancels_running_cluster_actions)
{
    const struct node_entry *a = start_cluster_action();
    uint64_t intent = a->effect.tag;
    node_foreign_leader(n, 5, NODE_ATTEMPT, 0);
    node_wait(n, S(2));
    const struct node_entry *cancel = node_effect(n, MUSTER_OUT_CANCEL);
    assert_non_null(cancel);
    assert_int_equal(cancel->effect.tag, intent);
    assert_int_equal(cancel->at, node_note(n, MUSTER_NOTE_LEADER_LOST)->at);
}

TEST_IN(leading, fenced_action_ends_leadership_and_raises_the_known_epoch)
{
    const struct node_entry *a = start_cluster_action();
    node_end_action(n, a->effect.tag, 1, MUSTER_RESULT_FENCED, 8);
    steps_down_with(MUSTER_LOST_FENCED);
    assert_true(node_says(n, "known=8"));
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_ENDED)->effect.arg[2], MUSTER_RESULT_FENCED);
    node_wait(n, S(40));
    const struct node_entry *e = node_note(n, MUSTER_NOTE_LEADER_ELECTED);
    assert_non_null(e);
    assert_int_equal(e->effect.arg[0], 9);
}

TEST_IN(leading, epoch_of_a_target_that_is_not_higher_changes_nothing)
{
    const struct node_entry *a = start_cluster_action();
    node_end_action(n, a->effect.tag, 1, MUSTER_RESULT_SUCCESS, 1);
    assert_true(node_says(n, "lease=leading"));
    node_end_action(n, 1, 1, MUSTER_RESULT_SUCCESS, UINT64_MAX);
    assert_true(node_says(n, "known=1 "));
}

TEST_IN(leading, heartbeat_publishes_health_and_state)
{
    n->health = FAILED_HEALTH;
    node_wait(n, n->config.heartbeat_every);
    node_mark(n);
    node_wait(n, n->config.heartbeat_every);
    assert_int_equal(node_requests(n, "SET {muster:muster}:health:"), 1);
    assert_string_equal(
        node_request(n, "SET {muster:muster}:health:")->text,
        "SET {muster:muster}:health:n1 circuit=CLOSED mode=SAFE score=400000 PX 60000");
    assert_string_equal(
        node_request(n, "PUBLISH {muster:muster}:state S")->text,
        "PUBLISH {muster:muster}:state S n1 circuit=CLOSED mode=SAFE score=400000 on_subject=");
}

TEST_IN(fresh, disabled_recovery_acts_on_nothing)
{
    n->config.recovery.enabled = false;
    n->health = "failed=5 circuit=OPEN open_s=900 failures_1h=900";
    node_start(n, true);
    node_wait(n, S(90));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_null(node_note(n, MUSTER_NOTE_ACTION_SKIPPED));
}

TEST_IN(fresh, enabled_recovery_acts_on_its_own_poll)
{
    n->health = "failed=0 circuit=OPEN open_s=900 failures_1h=0";
    node_wait(n, S(90));
    assert_memory_equal(node_effect(n, MUSTER_OUT_ACTION)->text, "circuit_restart n1", 18);
}
