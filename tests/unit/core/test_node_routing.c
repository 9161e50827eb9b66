/* SPDX-License-Identifier: Apache-2.0 */
/* Which part of a member gets which input. */
#include "core/node/seal.h"
#include "core/work/work.h"
#include "tests/lib/played_parts_fixture.h"

#define INTENT 5 /* a tag of the orchestrator */

/* ---- START ---- */

TEST_IN(with_played_parts, the_first_effect_notes_the_start)
{
    node_start(n, false);
    assert_ptr_equal(node_note(n, MUSTER_NOTE_STARTED), &n->log[0]);
}

static uint64_t intent_base_of(uint64_t high, uint64_t low)
{
    struct muster_input in = {.kind = MUSTER_IN_START, .start = {high, low}};
    memset(n->memory, 0, muster_node_size(&n->config, &n->place, &n->parts));
    muster_node_init(n->node, &n->config, &n->place, &n->parts);
    node_input(n, &in);
    assert_true(played.intent_base < UINT64_C(1) << 52);
    return played.intent_base;
}

TEST_IN(started_with_played_parts, both_halves_of_the_incarnation_choose_the_intents)
{
    const uint64_t high = UINT64_C(0xfedcba9876543210), low = UINT64_C(0xf123456789abcdef);
    const uint64_t base = intent_base_of(high, low);
    assert_int_not_equal(intent_base_of(~high, low), base);
    assert_int_not_equal(intent_base_of(high, ~low), base);
}

/* ---- pushes and commands ---- */

TEST_IN(started_with_played_parts, a_push_with_the_tag_of_its_subscription_is_handled_once)
{
    struct muster_input in = {.kind = MUSTER_IN_PUSH, .tag = PLAYED_TAG};
    node_input(n, &in);
    assert_int_equal(calls("handle"), 1);
}

TEST_IN(started_with_played_parts, a_member_without_work_ignores_a_message_about_work)
{
    node_push(n, "I 1 L");
    assert_int_equal(node_requests(n, ""), 0);
}

TEST_IN(with_played_parts, in_a_member_with_work_the_orchestrator_still_gets_its_commands)
{
    n->config.work_items = 1;
    start_played();
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_int_equal(calls("event"), 1);
    assert_null(node_note(n, MUSTER_NOTE_WORK_REFUSED));
}

TEST_IN(started_with_played_parts, a_second_shutdown_reaches_no_part)
{
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_int_equal(calls("drain"), 1);
    assert_int_equal(calls("leave"), 1);
    assert_int_equal(calls("event"), 0);
}

/* ---- ends of actions ---- */

TEST_IN(started_with_played_parts, the_orchestrator_gets_no_end_of_a_seal_or_of_work)
{
    node_end_action(n, MUSTER_SEAL_TAG, 0, MUSTER_RESULT_SUCCESS, 0);
    node_end_action(n, MUSTER_WORK_INTENTS | 5, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_int_equal(calls("ended"), 0);
    node_end_action(n, INTENT, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_int_equal(calls("ended"), 1);
}

TEST_IN(started_with_played_parts, the_coordinator_hears_only_of_epochs_that_a_target_reported)
{
    node_end_action(n, INTENT, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_int_equal(calls("heard"), 0);
    node_end_action(n, INTENT, 2, MUSTER_RESULT_SUCCESS, 1);
    assert_int_equal(played.heard, 1);
}

TEST_IN(started_with_played_parts, an_action_without_an_answer_is_counted_in_the_vote_at_once)
{
    static const struct {
        enum muster_result result;
        uint64_t unanswered;
    } row[] = {{MUSTER_RESULT_SUCCESS, 0},   {MUSTER_RESULT_FAILED, 0},
               {MUSTER_RESULT_TIMED_OUT, 1}, {MUSTER_RESULT_FENCED, 1},
               {MUSTER_RESULT_CANCELLED, 1}, {MUSTER_RESULT_UNKNOWN, 2}};
    for (size_t i = 0; i < sizeof row / sizeof row[0]; i++) {
        node_end_action(n, INTENT, 1, row[i].result, 0);
        assert_int_equal(played.vote.unanswered, row[i].unanswered);
    }
}

/* ---- decisions ---- */

TEST_IN(started_with_played_parts, a_decision_is_noted_only_if_the_orchestrator_follows_it)
{
    played.decision = (struct muster_agreement){9, 5, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_SAFE};
    node_timer(n);
    assert_int_equal(calls("agreed"), 0);
    played.has_decision = true;
    node_timer(n);
    assert_int_equal(calls("agreed"), 1);
    assert_null(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED));
    played.has_decision = played.follows = true;
    node_timer(n);
    const uint64_t expected[4] = {9, 5, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_SAFE};
    assert_memory_equal(node_note(n, MUSTER_NOTE_CONSENSUS_APPLIED)->effect.arg, expected,
                        sizeof expected);
}

/* ---- time ---- */

TEST_IN(started_with_played_parts, an_input_more_than_stop_time_after_the_deadline_shows_a_stall)
{
    played.deadline = n->now + S(1);
    node_timer(n);
    assert_int_equal(muster_node_deadline(n->node), played.deadline);
    n->now = played.deadline + n->config.stop_time;
    played.deadline = n->now + S(1);
    node_timer(n);
    assert_int_equal(calls("stalled"), 0);
    n->now = played.deadline + n->config.stop_time + 1;
    played.deadline = MUSTER_NEVER;
    node_timer(n);
    assert_int_equal(calls("stalled"), 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_STALLED)->effect.arg[0], n->config.stop_time + 1);
}

TEST_IN(started_with_played_parts, a_late_error_is_noted_after_the_stall_and_before_the_reaction)
{
    uint8_t room[32];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&w, MUSTER_FLAT_ERROR, "OOM");
    struct muster_input in = {.kind = MUSTER_IN_REPLY, .tag = PLAYED_TAG};
    in.data = muster_flat_written(&w);
    node_stall(n, S(60));
    node_input(n, &in);
    assert_int_equal(n->log[0].effect.note, MUSTER_NOTE_STALLED);
    assert_int_equal(n->log[1].effect.note, MUSTER_NOTE_STORE_ERROR);
    assert_int_equal(n->log[2].effect.note, MUSTER_NOTE_CUSTOM);
}

/* ---- a twin ---- */

TEST_IN(started_with_played_parts, a_member_with_a_twin_neither_samples_nor_advances_its_actions)
{
    played.standing.refused = true;
    node_stall(n, n->config.heartbeat_every);
    node_timer(n);
    assert_int_equal(node_requests(n, ""), 0);
    assert_int_equal(calls("orchestrator.advance"), 0);
}

/* `lost` may leave an action waiting for a timer, which such a member does not get any more. */
TEST_IN(started_with_played_parts, a_leader_that_finds_a_twin_cancels_its_actions_and_then_drains)
{
    become(as_leader());
    become((struct muster_standing){.refused = true});
    assert_true(first_call("lost") < first_call("orchestrator.drain"));
}

/* ---- work ---- */

TEST_IN(set_up, a_lone_member_without_work_needs_no_memory_for_it)
{
    n->place.count = n->place.voters = 1;
    const size_t without = muster_node_size(&n->config, &n->place, NULL);
    n->config.work_items = 1;
    assert_int_equal(muster_node_size(&n->config, &n->place, NULL) - without,
                     muster_work_size(&n->config));
}

TEST_IN(with_played_parts, a_member_that_shuts_down_reads_the_board_at_once)
{
    n->config.work_items = 1;
    start_played();
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_int_equal(node_requests(n, "HGETALL"), 1);
}
