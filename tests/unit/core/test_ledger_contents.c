/* SPDX-License-Identifier: Apache-2.0 */
/* Intents that wait for the ledger, the ledger's text, and who goes on with it (R16). */
#include <string.h>

#include "core/orders/orders_text.h"
#include "core/notes.h"
#include "core/recovery/intents.h"
#include "tests/lib/unit_test.h"

#define BASE  UINT64_C(1000)
#define LATER (1000 * MUSTER_SECOND)
#define S(n)  ((n)*MUSTER_SECOND)

static const char *const names[] = {"n1", "n2", "n3"};
static const struct muster_place place = {.count = 3, .voters = 3, .names = names};
static struct muster_config config;
static struct muster_intents a, heir;
static struct muster_intents_options options;
static struct muster_authority leader;
static struct muster_effects out;
static struct muster_why_not block;
static struct muster_end end;
static char room[4096];

static int set_up(void **state)
{
    muster_config_defaults(&config);
    muster_intents_options_basic(&options);
    muster_limits_defaults(&options.limits);
    muster_blast_defaults(&options.blast);
    options.limited = options.bounded = true;
    options.concurrent_max = 2;
    options.blast.share_ppm = MUSTER_PPM;
    leader = (struct muster_authority){.leads = true,
                                       .holds = true,
                                       .epoch = 4,
                                       .not_after = MUSTER_NEVER,
                                       .refusal = MUSTER_RESULT_SKIPPED_NOT_LEADER};
    memset(&block, 0, sizeof block);
    muster_intents_init(&a, &config.recovery, &place, &options, BASE);
    muster_intents_init(&heir, &config.recovery, &place, &options, 2 * BASE);
    muster_blast_see(&a.blast, LATER, 3);
    muster_blast_see(&heir.blast, LATER, 3);
    return 0;
}

static struct muster_turn turn(muster_time now)
{
    out.count = out.used = 0;
    return (struct muster_turn){now, &leader, &out, MUSTER_TURN_NOTES_MAX};
}

static enum muster_result want(struct muster_intents *x, muster_time now, uint32_t action)
{
    struct muster_trigger d = {.action = action, .is_true = true, .cause = MUSTER_CAUSE_MANUAL};
    struct muster_turn t = turn(now);
    return muster_intents_consider(x, &t, &d, &block);
}

/* Time passes and attempts go, as an orchestrator's `advance` does it. */
static uint32_t advance(muster_time now)
{
    struct muster_turn t = turn(now);
    uint32_t ends = 0;
    muster_intents_release(&a, &t);
    while (muster_intents_retry(&a, &t, &end))
        ends++;
    return ends;
}

static const struct muster_effect *find(uint16_t kind, uint16_t note)
{
    for (uint32_t i = 0; i < out.count; i++)
        if (out.at[i].kind == kind && out.at[i].note == note)
            return &out.at[i];
    return NULL;
}

/* The ledger as it would be handed in, which counts as done. */
static struct muster_bytes account(muster_time now, uint64_t version)
{
    struct muster_text t = muster_text_in(room, sizeof room);
    assert_true(muster_intents_to_ledger(&a, now, &t));
    muster_intents_entrusted(&a, version);
    return muster_text_written(&t);
}

static void prepared_safe_mode(void)
{
    assert_int_equal(want(&a, LATER, 2), MUSTER_RESULT_SUCCESS);
    assert_non_null(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_PREPARED));
    assert_null(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_STARTED));
    assert_null(find(MUSTER_OUT_ACTION, 0));
    (void)account(LATER, 7);
}

TEST_AFTER(set_up, starts_when_its_version_is_held_and_not_before)
{
    prepared_safe_mode();
    leader.held = 6;
    assert_int_equal(advance(LATER + 1), 0);
    assert_null(find(MUSTER_OUT_ACTION, 0));
    leader.held = 7;
    assert_int_equal(advance(LATER + S(1)), 0);
    assert_non_null(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_STARTED));
    const struct muster_effect *e = find(MUSTER_OUT_ACTION, 0);
    assert_non_null(e);
    assert_int_equal(e->tag, BASE);
    assert_int_equal(e->action.attempt, 1);
    assert_int_equal(advance(LATER + S(2)), 0); /* once */
    assert_null(find(MUSTER_OUT_ACTION, 0));
    assert_int_equal(a.run[0].record.began, LATER + S(1));
    assert_false(a.news);
}

TEST_AFTER(set_up, version_of_another_epoch_starts_nothing)
{
    prepared_safe_mode();
    leader.held = 100;
    leader.epoch = 5;
    (void)advance(LATER + 1);
    assert_null(find(MUSTER_OUT_ACTION, 0));
}

TEST_AFTER(set_up, intent_without_a_version_is_not_held)
{
    assert_int_equal(want(&a, LATER, 2), MUSTER_RESULT_SUCCESS);
    leader.held = 100;
    (void)advance(LATER + 1);
    assert_null(find(MUSTER_OUT_ACTION, 0));
}

TEST_AFTER(set_up, local_action_waits_for_nothing)
{
    assert_int_equal(want(&a, LATER, 0), MUSTER_RESULT_SUCCESS);
    assert_non_null(find(MUSTER_OUT_ACTION, 0));
    assert_false(a.news);
}

TEST_AFTER(set_up, prepared_takes_part_in_concurrency)
{
    a.options.concurrent_max = 1;
    prepared_safe_mode();
    assert_int_equal(want(&a, LATER, 1), MUSTER_RESULT_SKIPPED_CONCURRENCY);
    assert_true(muster_intents_idle(&a)); /* a handover does not wait for it */
    assert_false(muster_intents_drained(&a));
}

/* Give up a prepared safe mode at the end of its timeout, while this member leads. */
static void given_up_safe_mode(void)
{
    prepared_safe_mode();
    assert_int_equal(advance(LATER + config.recovery.action[2].timeout), 1);
    assert_int_equal(end.result, MUSTER_RESULT_CANCELLED);
}

TEST_AFTER(set_up, given_up_action_costs_neither_cooldown_nor_limit)
{
    given_up_safe_mode();
    assert_int_equal(muster_cooldown_until(&a.cooldowns, 2, LATER), 0);
    assert_int_equal(muster_limits_used(&a.limits, LATER, MUSTER_LIMIT_ACTIONS), 0);
}

TEST_AFTER(set_up, nothing_more_is_prepared_until_the_ledger_is_stored)
{
    given_up_safe_mode();
    assert_int_equal(want(&a, LATER + S(20), 2), MUSTER_RESULT_SKIPPED_NO_QUORUM);
    assert_int_equal(want(&a, LATER + S(20), 0), MUSTER_RESULT_SUCCESS); /* a local one runs */
    (void)account(LATER + S(20), 8);
    leader.held = 7;
    assert_int_equal(want(&a, LATER + S(21), 2), MUSTER_RESULT_SKIPPED_NO_QUORUM);
    a.options.concurrent_max = 8;
    leader.held = 8;
    assert_int_equal(want(&a, LATER + S(22), 2), MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, former_leader_withdraws_what_it_had_prepared)
{
    prepared_safe_mode();
    leader.leads = false;
    struct muster_turn t = turn(LATER + S(1));
    muster_intents_lost(&a, &t);
    assert_int_equal(advance(LATER + S(1)), 1);
    struct muster_text text = muster_text_in(room, sizeof room);
    assert_true(muster_intents_withdraw(&a, LATER + S(1), &text));
    muster_intents_take_over(&heir, LATER + S(2), muster_text_written(&text), 0);
    assert_int_equal(muster_cooldown_until(&heir.cooldowns, 2, LATER + S(2)), 0);
    assert_false(muster_intents_withdraw(&a, LATER + S(3), &text)); /* once */
}

TEST_AFTER(set_up, leader_tells_that_a_cooldown_is_over)
{
    muster_cooldown_start(&a.cooldowns, 2, LATER, S(300));
    assert_int_equal(muster_intents_tell_free(&a, LATER + 1, true), LATER + S(300));
    assert_false(a.news);
    assert_int_equal(muster_intents_tell_free(&a, LATER + S(300), true), MUSTER_NEVER);
    struct muster_bytes text = account(LATER + S(300), 8);
    muster_intents_take_over(&heir, LATER + S(900), text, 0); /* after a restart of all */
    assert_int_equal(muster_cooldown_until(&heir.cooldowns, 2, LATER + S(900)), 0);
}

static void is_cancelled(void)
{
    const struct muster_effect *e = find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_ENDED);
    assert_non_null(e);
    assert_int_equal(e->arg[0], BASE);
    assert_int_equal(e->arg[2], MUSTER_RESULT_CANCELLED);
    assert_null(find(MUSTER_OUT_ACTION, 0));
    assert_null(find(MUSTER_OUT_CANCEL, 0));
    assert_true(muster_intents_drained(&a));
    assert_true(a.news); /* a successor may know that it was prepared */
}

static void ends_as_cancelled(muster_time now)
{
    assert_int_equal(advance(now), 1);
    is_cancelled();
}

TEST_AFTER(set_up, rule_that_stops_it_meanwhile_cancels_it)
{
    for (int rule = 0; rule < 7; rule++) {
        set_up(state);
        prepared_safe_mode();
        leader.held = 7;
        leader.paused = rule == 0;
        leader.frozen = rule == 1;
        leader.draining = rule == 2;
        leader.leads = rule != 3;
        a.restrictions.unread = rule == 4;
        a.restrictions.dry_run = rule == 5;
        if (rule == 6)
            muster_blast_see(&a.blast, LATER + 1, 0);
        ends_as_cancelled(LATER + 1);
    }
}

TEST_AFTER(set_up, loss_of_leadership_cancels_it)
{
    prepared_safe_mode();
    struct muster_turn t = turn(LATER + 1);
    muster_intents_lost(&a, &t);
    assert_int_equal(muster_intents_again_at(&a), LATER + 1);
    leader.held = 7; /* too late */
    ends_as_cancelled(LATER + 1);
}

TEST_AFTER(set_up, drain_cancels_it)
{
    prepared_safe_mode();
    struct muster_turn t = turn(LATER + 1);
    muster_intents_drain(&a, &t);
    is_cancelled(); /* at once: a member that is refused has no turn any more */
}

TEST_AFTER(set_up, not_held_in_time_is_given_up)
{
    prepared_safe_mode();
    muster_dur timeout = config.recovery.action[2].timeout;
    assert_int_equal(advance(LATER + timeout - 1), 0);
    assert_int_equal(muster_intents_again_at(&a), LATER + timeout);
    ends_as_cancelled(LATER + timeout);
}

TEST_AFTER(set_up, answer_to_what_is_only_prepared_is_passed_over)
{
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .tag = BASE};
    prepared_safe_mode();
    in.action.attempt = 1;
    struct muster_turn t = turn(LATER + 1);
    assert_int_equal(muster_intents_ended(&a, &t, &in, &end), MUSTER_STAGE_RUNS);
    assert_false(muster_intents_drained(&a));
}

TEST_AFTER(set_up, limits_count_from_the_start)
{
    prepared_safe_mode();
    leader.held = 7;
    (void)advance(LATER + S(5));
    assert_int_equal(muster_limits_used(&a.limits, LATER + S(3604), MUSTER_LIMIT_ACTIONS), 1);
    assert_int_equal(muster_limits_used(&a.limits, LATER + S(3605), MUSTER_LIMIT_ACTIONS), 0);
    assert_int_equal(muster_limits_used(&a.limits, LATER + S(86404), MUSTER_LIMIT_SAFE_MODE), 1);
    assert_int_equal(muster_limits_used(&a.limits, LATER + S(86405), MUSTER_LIMIT_SAFE_MODE), 0);
}

/* ---- the text ---- */

static void run_to_its_end(muster_time now)
{
    prepared_safe_mode();
    leader.held = 7;
    (void)advance(LATER);
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .tag = BASE};
    in.action.attempt = 1;
    struct muster_turn t = turn(now);
    assert_int_equal(muster_intents_ended(&a, &t, &in, &end), MUSTER_STAGE_ENDED);
}

TEST_AFTER(set_up, text_tells_what_is_open_and_what_has_ended)
{
    struct muster_text t = muster_text_in(room, sizeof room);
    assert_false(muster_intents_to_ledger(&a, LATER, &t));
    assert_int_equal(want(&a, LATER, 2), MUSTER_RESULT_SUCCESS);
    assert_true(muster_text_equal(
        account(LATER + S(2), 7),
        "ended 0 open 1 safe_mode 1000 storm 0 0 limits actions 1 0 safe_mode 1 0"));
    leader.held = 7;
    (void)advance(LATER);
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .tag = BASE};
    in.action.attempt = 1;
    struct muster_turn now = turn(LATER + S(10));
    (void)muster_intents_ended(&a, &now, &in, &end);
    assert_true(muster_text_equal(
        account(LATER + S(12), 8),
        "ended 1 safe_mode 2000 open 0 storm 0 0 limits actions 1 2000 safe_mode 1 2000"));
}

static muster_time free_from(muster_time now)
{
    return muster_cooldown_until(&heir.cooldowns, 2, now);
}

TEST_AFTER(set_up, heir_goes_on_with_what_is_left_of_a_cooldown)
{
    run_to_its_end(LATER + S(10));
    struct muster_bytes text = account(LATER + S(12), 8);
    muster_intents_take_over(&heir, S(50), text, S(30)); /* another clock */
    assert_int_equal(free_from(S(50)), S(50) + S(300 - 32));
    assert_int_equal(muster_limits_used(&heir.limits, S(50), MUSTER_LIMIT_ACTIONS), 1);
    assert_int_equal(muster_limits_used(&heir.limits, S(50 + 3600 - 32) - 1, MUSTER_LIMIT_ACTIONS),
                     1);
    assert_int_equal(muster_limits_used(&heir.limits, S(50 + 3600 - 32), MUSTER_LIMIT_ACTIONS), 0);
}

TEST_AFTER(set_up, open_intent_counts_as_just_now_however_long_ago_it_was_read)
{
    assert_int_equal(want(&a, LATER, 2), MUSTER_RESULT_SUCCESS);
    struct muster_bytes text = account(LATER + S(2), 7);
    muster_intents_take_over(&heir, S(5000), text, S(4000));
    assert_int_equal(free_from(S(5000)), S(5300));
    assert_int_equal(muster_limits_used(&heir.limits, S(5000 + 3599), MUSTER_LIMIT_ACTIONS), 1);
    heir.news = true;
    struct muster_text t = muster_text_in(room, sizeof room);
    assert_true(muster_intents_to_ledger(&heir, S(5001), &t)); /* its own intents alone are open */
    assert_true(muster_text_equal(
        muster_text_written(&t),
        "ended 1 safe_mode 1000 open 0 storm 0 0 limits actions 1 1000 safe_mode 1 1000"));
}

TEST_AFTER(set_up, nothing_inherited_shortens_what_is_known)
{
    run_to_its_end(LATER + S(10));
    struct muster_bytes text = account(LATER + S(12), 8);
    muster_cooldown_inherit(&heir.cooldowns, 2, LATER, 0, config.recovery.action[2].cooldown);
    muster_intents_take_over(&heir, LATER, text, S(250));
    assert_int_equal(free_from(LATER), LATER + S(300));
}

TEST_AFTER(set_up, storm_is_inherited_as_a_block)
{
    muster_blast_see(&a.blast, LATER, 0);
    a.news = true;
    struct muster_bytes text = account(LATER, 1);
    assert_true(muster_text_equal(text, "ended 0 open 0 storm 1 0 limits actions 0 safe_mode 0"));
    muster_intents_take_over(&heir, LATER, text, 0);
    assert_int_equal(want(&heir, LATER, 2), MUSTER_RESULT_SKIPPED_BLAST_RADIUS);
}

TEST_AFTER(set_up, action_of_another_config_is_passed_over)
{
    muster_intents_take_over(&heir, LATER,
                             muster_text_bytes(
                                 "ended 2 dance 5 safe_mode 7 open 1 sing 9 storm 0 0 "
                                 "limits actions 0 safe_mode 0"),
                             0);
    assert_int_equal(free_from(LATER), LATER + S(300) - 7 * MUSTER_MILLISECOND);
    assert_int_equal(muster_limits_used(&heir.limits, LATER, MUSTER_LIMIT_ACTIONS), 0);
}

TEST_AFTER(set_up, malformed_text_counts_as_if_all_had_just_been_done)
{
    const char *whole = "ended 1 safe_mode 7 open 1 safe_mode 9 storm 0 0 limits actions 1 5 "
                        "safe_mode 0";
    for (size_t size = 0; size < strlen(whole); size++) {
        if (size > strlen(whole) - 1)
            break; /* a number that is cut is another number */
        set_up(state);
        muster_intents_take_over(&heir, LATER, (struct muster_bytes){(const uint8_t *)whole, size},
                                 S(9000));
        assert_int_equal(free_from(LATER), LATER + S(300));
        assert_int_equal(want(&heir, LATER + S(301), 2), MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    }
    set_up(state);
    muster_intents_take_over(&heir, LATER, muster_text_bytes(whole), S(9000));
    assert_int_equal(want(&heir, LATER + S(301), 2), MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, fullest_text_fits)
{
    struct muster_recovery_config *r = &config.recovery;
    for (uint32_t i = r->action_count; i < MUSTER_ACTIONS_MAX; i++)
        r->action[i] = r->action[2];
    for (uint32_t i = 3; i < MUSTER_ACTIONS_MAX; i++) {
        memset(r->action[i].name, 'a' + (int)i % 26, MUSTER_NAME_MAX);
        r->action[i].name[0] = (char)('A' + (int)i % 26);
        r->action[i].scope = MUSTER_SCOPE_CLUSTER;
    }
    r->action_count = MUSTER_ACTIONS_MAX;
    options.concurrent_max = MUSTER_RUNS_MAX;
    options.limits.max_actions_per_hour = options.limits.max_safe_mode_entries_per_day = 64;
    options.bounded = false;
    muster_intents_init(&a, r, &place, &options, MUSTER_HISTORY_TAGS - 100);
    for (uint32_t i = 0; i < MUSTER_LIMIT_MAX; i++)
        muster_limits_count(&a.limits, LATER, true);
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        assert_int_equal(want(&a, LATER + S(3600), 3 + i), MUSTER_RESULT_SUCCESS);
    for (uint32_t i = 0; i < MUSTER_ACTIONS_MAX; i++)
        muster_cooldown_inherit(&a.cooldowns, i, LATER, 0, config.recovery.action[i].cooldown);
    size_t size = account(LATER + S(86000), 1).size;
    assert_true(size <= MUSTER_LEDGER_TEXT_MAX);
}
