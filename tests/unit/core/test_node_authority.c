/* SPDX-License-Identifier: Apache-2.0 */
/* A member's standing decides its rights, its seals and probes, the ledger, work, and the user's
 * programs. */
#include "core/base/lease_times.h"
#include "tests/lib/played_parts_fixture.h"

/* ---- rights ---- */

TEST_IN(started_with_played_parts, the_orchestrator_is_told_each_restriction_separately)
{
    for (uint32_t i = 0; i < 4; i++) {
        played.standing = as_follower();
        played.standing.unfit = i == 1;
        played.standing.forming = i == 2;
        played.standing.refused = i == 3;
        node_command(n, MUSTER_VERB_TRIGGER, "");
        assert_int_equal(played.authority.unfit, i == 1);
        assert_int_equal(played.authority.forming, i == 2);
        assert_int_equal(played.authority.has_twin, i == 3);
    }
}

TEST_IN(started_with_played_parts, a_leader_that_has_stalled_since_the_last_input_may_not_act)
{
    become(as_leader());
    assert_true(played.authority.leads);
    become(as_stalled_leader());
    assert_false(played.authority.leads);
    assert_int_equal(calls("lost"), 0);
}

TEST_IN(started_with_played_parts, actions_are_cancelled_in_the_input_that_ends_the_leadership)
{
    become(as_leader());
    change_standing_in("advance", as_follower());
    node_timer(n);
    assert_int_equal(calls("lost"), 1);
}

/* ---- seals ---- */

/* No target answers by itself. */
static int with_seals(void **state)
{
    with_played_parts(state);
    n->config.seal_targets = true;
    n->seals = NODE_HANG;
    return 0;
}

/* The one seal or probe since the calls were forgotten. */
static struct muster_effect sent_seal(void)
{
    uint32_t i = 0;
    assert_int_equal(node_seals(n), 1);
    while (n->log[i].effect.kind != MUSTER_OUT_ACTION)
        i++;
    return n->log[i].effect;
}

TEST_IN(with_seals, a_new_leader_waits_for_a_silent_target_for_renew_every)
{
    start_played();
    become(as_leader());
    assert_int_equal(muster_node_deadline(n->node), n->now + n->config.renew_every);
    node_wait(n, n->config.renew_every - 1);
    node_timer(n);
    assert_false(played.authority.leads);
    node_wait(n, 1);
    node_timer(n);
    assert_true(played.authority.leads);
}

TEST_IN(with_seals, a_seal_is_cancelled_when_the_member_stops_leading)
{
    start_played();
    become(as_leader());
    const uint64_t tag = sent_seal().tag;
    become(as_follower());
    assert_non_null(node_effect(n, MUSTER_OUT_CANCEL));
    assert_int_equal(node_effect(n, MUSTER_OUT_CANCEL)->effect.tag, tag);
}

TEST_IN(with_seals, sealed_targets_are_not_sealed_again_after_a_stall)
{
    start_played();
    become(as_leader());
    node_end_action(n, sent_seal().tag, 0, MUSTER_RESULT_SUCCESS, 0);
    become(as_stalled_leader());
    become(as_leader());
    assert_int_equal(node_seals(n), 0);
    assert_true(played.authority.leads);
}

TEST_IN(with_seals, a_seal_goes_on_through_repeated_stalls)
{
    start_played();
    become(as_leader());
    const uint64_t tag = sent_seal().tag;
    for (int stall = 0; stall < 3; stall++) {
        become(as_stalled_leader());
        assert_null(node_effect(n, MUSTER_OUT_CANCEL));
        node_wait(n, n->config.renew_every);
        assert_true(muster_node_deadline(n->node) > n->now);
        become(as_leader());
        assert_int_equal(node_seals(n), 0);
        node_timer(n);
        assert_false(played.authority.leads);
    }
    node_end_action(n, tag, 0, MUSTER_RESULT_SUCCESS, 0);
    node_timer(n);
    assert_true(played.authority.leads);
}

TEST_IN(with_seals, a_seal_is_cancelled_when_a_stall_ends_the_leadership)
{
    start_played();
    become(as_leader());
    become(as_stalled_leader());
    become(as_follower());
    assert_non_null(node_effect(n, MUSTER_OUT_CANCEL));
}

/* ---- probes ---- */

static struct muster_standing with_question(struct muster_standing s)
{
    s.question = (struct muster_question){PLAYED_EPOCH, 2};
    return s;
}

TEST_IN(with_seals, a_probe_without_an_answer_is_published_after_renew_every)
{
    start_played();
    become(with_question(as_follower()));
    assert_int_equal(sent_seal().action.not_after, n->now + n->config.renew_deadline);
    assert_int_equal(muster_node_deadline(n->node), n->now + n->config.renew_every);
    assert_int_equal(calls("vote"), 0);
    forget_calls();
    node_wait(n, n->config.renew_every);
    assert_true(first_call("vote") < first_call("advance"));
    assert_int_equal(played.vote.asked.number, 2);
    assert_int_equal(played.vote.unreached, 1 << MUSTER_ACTION_SAFE_MODE);
}

/* ---- work ---- */

static uint32_t candidates; /* of the last choice */

static uint32_t choose_first(const char *id, const struct muster_work_candidate *candidate,
                             uint32_t count)
{
    candidates = count;
    return 0;
}

/* Start with work that needs no store, and submit an item. */
static void start_with_an_item(void)
{
    static const struct muster_work_strategy strategy = {.name = "first", .choose = choose_first};
    n->parts.work_strategy = &strategy;
    n->config.local = true;
    n->config.work_items = 1;
    played.member[0] = (struct muster_member_view){.live = true, .score = MUSTER_PPM};
    start_played();
    node_command(n, MUSTER_VERB_WORK, "id=a action=x");
    node_wait(n, 10 * NODE_ROUND_TRIP);
    assert_non_null(node_note(n, MUSTER_NOTE_WORK_ACCEPTED));
}

TEST_IN(with_played_parts, only_a_member_that_may_act_assigns_work_and_not_to_voters_alone)
{
    n->place.voters = 2;
    start_with_an_item();
    assert_null(node_note(n, MUSTER_NOTE_WORK_ASSIGNED));
    become(as_stalled_leader());
    assert_null(node_note(n, MUSTER_NOTE_WORK_ASSIGNED));
    played.member[1] = played.member[2] = played.member[0];
    become(as_leader());
    assert_non_null(node_note(n, MUSTER_NOTE_WORK_ASSIGNED));
    assert_int_equal(candidates, 3);
}

TEST_IN(with_seals, work_is_assigned_in_the_input_that_ends_the_last_seal)
{
    start_with_an_item();
    become(as_leader());
    assert_null(node_note(n, MUSTER_NOTE_WORK_ASSIGNED));
    node_end_action(n, sent_seal().tag, 0, MUSTER_RESULT_SUCCESS, 0);
    assert_non_null(node_note(n, MUSTER_NOTE_WORK_ASSIGNED));
}

TEST_IN(with_played_parts, a_run_of_work_must_reach_its_target_within_request_timeout)
{
    start_with_an_item();
    become(as_leader());
    node_wait(n, S(1));
    const struct node_entry *run = node_effect(n, MUSTER_OUT_ACTION);
    assert_non_null(run);
    assert_int_equal(run->effect.action.not_after, run->at + n->config.request_timeout);
}

TEST_IN(with_seals, a_probe_waits_until_no_work_item_runs)
{
    n->seals = NODE_NORMAL;
    start_with_an_item();
    become(as_leader());
    node_wait(n, S(1));
    assert_true(node_says(n, "at_work=1"));
    const struct muster_effect run = node_effect(n, MUSTER_OUT_ACTION)->effect;
    become(with_question(as_leader()));
    assert_int_equal(node_seals(n), 0);
    node_end_action(n, run.tag, run.action.attempt, MUSTER_RESULT_SUCCESS, 0);
    assert_int_equal(node_seals(n), 1);
}

/* ---- the ledger ---- */

/* A former leader has written a ledger, and the orchestrator has news for the next version. */
static int with_ledger(void **state)
{
    with_played_parts(state);
    n->config.hold_history = true;
    played.ledger.version = (struct muster_ledger_version){3, 4};
    played.has_news = true;
    return 0;
}

TEST_IN(with_ledger, a_new_leader_stores_no_ledger_before_it_has_inherited_the_newest)
{
    struct muster_standing s = as_leader();
    start_played();
    s.knows_newest_ledger = false;
    become(s);
    assert_int_equal(calls("inherit") + calls("store_ledger"), 0);
    assert_false(played.authority.leads);
    become(as_leader());
    assert_true(first_call("inherit") < first_call("store_ledger"));
    assert_true(played.authority.leads && played.authority.holds);
}

TEST_IN(with_ledger, a_stalled_leader_neither_inherits_nor_stores_a_ledger)
{
    start_played();
    become(as_stalled_leader());
    assert_int_equal(calls("inherit"), 0);
    become(as_leader());
    played.has_news = true;
    become(as_stalled_leader());
    assert_int_equal(calls("store_ledger"), 0);
}

TEST_IN(with_ledger, without_hold_history_no_ledger_is_handed_on)
{
    n->config.hold_history = false;
    start_played();
    become(as_leader());
    assert_int_equal(calls("inherit") + calls("store_ledger"), 0);
}

TEST_IN(with_ledger, an_orchestrator_without_a_ledger_waits_for_none)
{
    played.orchestrator.account = NULL;
    played.orchestrator.entrusted = NULL;
    played.orchestrator.inherit = NULL;
    played.orchestrator.withdraw = NULL;
    start_played();
    become(as_leader());
    assert_true(played.authority.leads);
    assert_false(played.authority.holds);
    become(as_follower());
    assert_int_equal(calls("correct_ledger"), 0);
}

TEST_IN(with_ledger, a_leader_whose_handover_is_refused_stores_its_news_at_once)
{
    struct muster_standing yielding = as_stalled_leader();
    yielding.yielding = true;
    start_played();
    become(as_leader());
    played.has_news = true;
    change_standing_in("yield", as_leader());
    become(yielding);
    assert_int_equal(calls("store_ledger"), 1);
}

TEST_IN(with_ledger, a_member_corrects_its_ledger_only_when_it_has_led_and_may_not_act)
{
    played.withdraws = true;
    start_played();
    become(as_follower());
    assert_int_equal(calls("correct_ledger"), 0);
    become(as_leader());
    assert_int_equal(calls("correct_ledger"), 0);
    become(as_stalled_leader());
    assert_int_equal(calls("correct_ledger"), 1);
    become(as_follower());
    assert_int_equal(calls("correct_ledger"), 1);
    assert_int_equal(played.corrected_epoch, PLAYED_EPOCH);
}

TEST_IN(with_ledger, a_coordinator_need_not_take_corrections)
{
    played.coordinator.correct_ledger = NULL;
    played.withdraws = true;
    start_played();
    become(as_leader());
    become(as_follower());
    assert_int_equal(calls("lost"), 1);
}

TEST_IN(with_ledger, an_orchestrator_need_not_withdraw)
{
    played.orchestrator.withdraw = NULL;
    start_played();
    become(as_leader());
    become(as_follower());
    assert_int_equal(calls("correct_ledger"), 0);
}

/* ---- the user's programs ---- */

static void start_with_duty(bool has_program, bool has_on_change)
{
    n->config.duty.has_program = has_program;
    n->config.duty.has_on_change = has_on_change;
    muster_lease_times_follow(&n->config, 0);
    muster_config_finish(&n->config);
    node_start(n, false);
}

/* The program or the call of `on_change` that has started last exits. */
static void exit_program(void)
{
    assert_non_null(node_effect(n, MUSTER_OUT_PROGRAM));
    struct muster_input in = {.kind = MUSTER_IN_PROGRAM};
    in.tag = node_effect(n, MUSTER_OUT_PROGRAM)->effect.tag;
    forget_calls();
    node_input(n, &in);
}

TEST_IN(with_played_parts, a_stalled_leader_does_not_start_its_program)
{
    start_with_duty(true, false);
    become(as_stalled_leader());
    assert_null(node_effect(n, MUSTER_OUT_PROGRAM));
    become(as_leader());
    assert_non_null(node_effect(n, MUSTER_OUT_PROGRAM));
}

TEST_IN(with_played_parts, the_lease_may_be_given_up_in_the_input_that_ends_the_program)
{
    n->config.duty.max_restarts = 0;
    start_with_duty(true, false);
    become(as_leader());
    exit_program();
    assert_true(first_call("keep_lease(false)") < first_call("give_up"));
    assert_true(first_call("give_up") < first_call("advance"));
}

TEST_IN(with_played_parts, on_change_is_told_the_own_name_and_only_with_an_epoch)
{
    struct muster_standing s = as_stalled_leader();
    n->place.index = 1;
    start_with_duty(false, true);
    exit_program();
    s.epoch = 0;
    become(s);
    assert_null(node_note(n, MUSTER_NOTE_ROLE_CHANGED));
    become(as_leader());
    assert_string_equal(node_note(n, MUSTER_NOTE_ROLE_CHANGED)->text, "n2");
}

TEST_IN(with_played_parts, a_leader_that_leaves_at_once_tells_on_change_before_it_stops)
{
    start_with_duty(false, true);
    exit_program();
    become(as_leader());
    exit_program();
    change_standing_in("leave", (struct muster_standing){.leaving = true, .left = true});
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_int_equal(node_effect(n, MUSTER_OUT_PROGRAM)->effect.program.operation,
                     MUSTER_PROGRAM_TELL_FOLLOWER);
    exit_program();
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}
