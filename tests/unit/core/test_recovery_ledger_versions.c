/* SPDX-License-Identifier: Apache-2.0 */
/* When the ledger and the local ledger get a new version, and which version an action waits for. */
#include "tests/lib/intents_fixture.h"

#define TIMEOUT  S(10) /* of safe_mode */
#define NO_LIMIT " storm 0 0 limits actions 0 safe_mode 0"

static int set_up_ledger(void **state)
{
    (void)set_up_options(state);
    leader.holds = true;
    return 0;
}

static void prepare(uint32_t subject, uint64_t version)
{
    (void)start(LATER, SAFE, subject);
    assert_string_not_equal(next_ledger(LATER, version), "");
}

static void give_up_at_the_timeout(const struct muster_authority *a)
{
    advance(LATER + TIMEOUT, a);
    assert_ended(BASE, leader.epoch, MUSTER_RESULT_CANCELLED, SAFE);
}

/* ---- which version an action waits for ---- */

TEST_AFTER(set_up_ledger, a_prepared_action_does_not_wait_for_later_versions)
{
    config.recovery.action[SAFE].cooldown = 0; /* or the runs could not overlap */
    prepare(0, 7);
    prepare(1, 8);
    leader.held = 7;
    advance(LATER, &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_STARTED), 1);
    assert_started(BASE, SAFE, 0);
}

TEST_AFTER(set_up_ledger, an_action_starts_if_its_version_is_stored_at_the_moment_of_its_timeout)
{
    prepare(0, 7);
    leader.held = 7;
    advance(LATER + TIMEOUT, &leader);
    assert_started(BASE, SAFE, 0);
}

TEST_AFTER(set_up_ledger, a_version_of_another_epoch_does_not_end_the_wait)
{
    prepare(0, 7);
    leader.epoch++;
    leader.held = 7;
    advance(LATER, &leader);
    assert_int_equal(kind->deadline(&r), LATER + TIMEOUT);
}

TEST_AFTER(set_up_ledger, the_first_version_that_is_stored_after_a_timeout_allows_actions_again)
{
    prepare(0, 7);
    give_up_at_the_timeout(&leader);
    (void)next_ledger(LATER + TIMEOUT, 8);
    kind->entrusted(&r, 9);
    leader.held = 7;
    assert_int_equal(ask(LATER + TIMEOUT, SAFE).result, MUSTER_RESULT_SKIPPED_NO_QUORUM);
    leader.held = 8;
    assert_int_equal(ask(LATER + TIMEOUT, SAFE).result, MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up_ledger, a_new_epoch_does_not_wait_for_a_version_of_the_last_one)
{
    prepare(0, 7);
    give_up_at_the_timeout(&leader);
    leader.epoch++;
    assert_int_equal(ask(LATER + TIMEOUT, SAFE).result, MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up_ledger, an_action_that_a_rule_cancels_does_not_make_the_next_one_wait)
{
    prepare(0, 7);
    leader.held = 7;
    leader.paused = true;
    advance(LATER, &leader);
    assert_ended(BASE, leader.epoch, MUSTER_RESULT_CANCELLED, SAFE);
    leader.paused = false;
    assert_int_equal(ask(LATER, SAFE).result, MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up_ledger, a_timeout_without_a_valid_lease_does_not_make_the_next_action_wait)
{
    prepare(0, 7);
    give_up_at_the_timeout(&follower);
    assert_int_equal(ask(LATER + TIMEOUT, SAFE).result, MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up_ledger, nothing_is_withdrawn_once_a_version_without_the_action_is_handed_in)
{
    char room[256];
    struct muster_text t = muster_text_in(room, sizeof room);
    prepare(0, 7);
    give_up_at_the_timeout(&leader);
    assert_string_equal(next_ledger(LATER + TIMEOUT, 8), "ended 0 open 0" NO_LIMIT);
    assert_false(kind->withdraw(&r, LATER + TIMEOUT, &t));
    assert_int_equal(t.length, 0);
}

/* ---- the end of a cooldown ---- */

TEST_AFTER(set_up_options, the_end_of_a_cooldown_brings_one_version)
{
    const muster_time end = LATER + COOLDOWN;
    advance(LATER - 1, &leader);
    succeed(LATER, start(LATER, SAFE, 0));
    advance(LATER, &leader);
    assert_string_equal(next_ledger(LATER, 1), "ended 1 safe_mode 0 open 0" NO_LIMIT);
    assert_int_equal(kind->deadline(&r), end);
    advance(end - 1, &leader);
    assert_string_equal(next_ledger(end - 1, 2), "");
    advance(end, &leader);
    assert_string_equal(next_ledger(end, 2), "ended 1 safe_mode 300000 open 0" NO_LIMIT);
    succeed(end, start(end, PURGE, 0));
    advance(end, &leader);
    assert_string_equal(next_ledger(end, 3), "");
}

TEST_AFTER(set_up_options, a_new_leader_wakes_at_the_end_of_an_inherited_cooldown)
{
    advance(LATER, &follower);
    take_over(LATER, "ended 1 safe_mode 100000 open 0" NO_LIMIT);
    advance(LATER, &leader);
    assert_int_equal(kind->deadline(&r), LATER + COOLDOWN - S(100));
}

/* ---- a new leader ---- */

#define PREPARED  "ended 0 open 1 safe_mode 7 storm 0 0 limits actions 1 0 safe_mode 1 0"
#define WITHDRAWN "ended 0 open 0" NO_LIMIT

static void inherit(muster_time now, const char *ledger, muster_dur passed)
{
    struct muster_turn t = turn(now, &leader);
    kind->inherit(&r, &t, muster_text_bytes(ledger), passed);
}

static void correct(muster_time now, const char *ledger)
{
    leader.corrects = true;
    inherit(now, ledger, 0);
    leader.corrects = false;
}

TEST_AFTER(set_up_options, a_cooldown_that_ended_while_nobody_led_is_written_once)
{
    inherit(LATER, "ended 1 safe_mode 299000 open 0" NO_LIMIT, S(5));
    advance(LATER, &leader);
    assert_string_equal(next_ledger(LATER, 1), "ended 1 safe_mode 300000 open 0" NO_LIMIT);
    inherit(LATER, text_room, 0);
    advance(LATER, &leader);
    assert_string_equal(next_ledger(LATER, 1), "");
}

TEST_AFTER(set_up_options, a_cooldown_that_ends_while_targets_are_sealed_is_written)
{
    struct muster_authority sealing = follower;
    sealing.epoch = leader.epoch;
    inherit(LATER, "ended 1 safe_mode 299000 open 0" NO_LIMIT, 0);
    advance(LATER, &sealing);
    assert_string_equal(next_ledger(LATER, 1), "");
    advance(LATER + S(1), &sealing);
    assert_string_not_equal(next_ledger(LATER + S(1), 1), "");
}

TEST_AFTER(set_up_options, a_late_withdrawal_frees_cooldown_and_limits_but_local_actions_count)
{
    options.limited = true;
    restart_at(&place);
    (void)start(LATER, PURGE, 0);
    inherit(LATER + S(1), PREPARED, 0);
    (void)start(LATER + S(2), RESTART, 0);
    const struct muster_turn t = turn(LATER + S(2), &leader);
    assert_non_null(strstr(muster_intents_remedy(&r.intents, &t, SAFE, ask(t.now, SAFE).result),
                           "a former leader prepared it"));
    correct(t.now, WITHDRAWN);
    assert_int_equal(ask(t.now, SAFE).result, MUSTER_RESULT_SUCCESS);
    assert_int_equal(muster_limits_used(&r.intents.limits, t.now, MUSTER_LIMIT_SAFE_MODE), 0);
    assert_int_equal(muster_limits_used(&r.intents.limits, t.now, MUSTER_LIMIT_ACTIONS), 2);
}

TEST_AFTER(set_up_options, a_late_version_that_withdraws_nothing_leaves_the_cooldown)
{
    static const char *const late[] = {PREPARED, "damaged", WITHDRAWN " damaged",
                                       ("ended 1 safe_mode 0 open 0" NO_LIMIT)};
    inherit(LATER, PREPARED, 0);
    for (size_t i = 0; i < sizeof late / sizeof *late; i++) {
        correct(LATER + S(9), late[i]);
        assert_int_equal(ask(LATER + S(9), SAFE).until, LATER + COOLDOWN);
    }
}

TEST_AFTER(set_up_options, a_late_withdrawal_leaves_the_cooldown_of_an_own_run)
{
    succeed(LATER, start(LATER, SAFE, 0));
    (void)next_ledger(LATER, 1);
    inherit(LATER + S(9), PREPARED, 0);
    correct(LATER + S(9), WITHDRAWN);
    assert_int_equal(ask(LATER + S(9), SAFE).until, LATER + COOLDOWN);
}

TEST_AFTER(set_up_ledger, nothing_waits_for_voters_that_store_no_ledger)
{
    prepare(0, 1);
    leader.lacks_holders = true;
    advance(LATER, &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_ENDED), 1);
    assert_int_equal(ask(LATER, PURGE).result, MUSTER_RESULT_SUCCESS);
}

/* ---- a new config ---- */

/* safe_mode ends at LATER, and the ledger says so. Returns the config. */
static struct muster_recovery_config cool_down(void)
{
    succeed(LATER, start(LATER, SAFE, 0));
    advance(LATER, &leader);
    (void)next_ledger(LATER, 1);
    return config.recovery;
}

TEST_AFTER(set_up_options, a_shorter_cooldown_brings_a_version_and_an_earlier_deadline)
{
    const struct muster_recovery_config before = cool_down();
    config.recovery.action[SAFE].cooldown = S(20);
    muster_basic_recovery_adapt(&r, &before, LATER + S(1));
    advance(LATER + S(1), &leader);
    assert_int_equal(kind->deadline(&r), LATER + S(20));
    assert_string_equal(next_ledger(LATER + S(1), 2), "ended 1 safe_mode 1000 open 0" NO_LIMIT);
}

TEST_AFTER(set_up_options, a_config_that_only_adds_an_action_brings_no_version)
{
    const struct muster_recovery_config before = cool_down();
    (void)add_action("reboot", MUSTER_SCOPE_CLUSTER);
    muster_basic_recovery_adapt(&r, &before, LATER + S(1));
    advance(LATER + S(1), &leader);
    assert_string_equal(next_ledger(LATER + S(1), 2), "");
}

TEST_AFTER(set_up_options, a_change_to_cooldowns_per_member_ends_no_cooldown)
{
    const struct muster_recovery_config before = cool_down();
    config.recovery.action[SAFE].cooldown_per = MUSTER_COOLDOWN_PER_MEMBER;
    muster_basic_recovery_adapt(&r, &before, LATER + S(1));
    for (uint32_t subject = 0; subject < 2; subject++)
        assert_int_equal(call_for(LATER + COOLDOWN - 1, SAFE, subject),
                         MUSTER_RESULT_SKIPPED_COOLDOWN);
    (void)start(LATER + S(1) + COOLDOWN, SAFE, 0);
}

/* ---- the local ledger ---- */

TEST_AFTER(set_up_options, the_local_ledger_changes_with_local_actions_alone)
{
    (void)start(LATER, SAFE, 0);
    assert_int_equal(local_version(), 0);
    assert_string_equal(local_ledger(LATER), "ended 0 open 0");
    uint64_t intent = start(LATER, RESTART, 0);
    assert_int_equal(local_version(), 1);
    assert_string_equal(local_ledger(LATER), "ended 0 open 1 circuit_restart 1001");
    succeed(LATER, intent);
    assert_int_equal(local_version(), 2);
    assert_string_equal(local_ledger(LATER + S(1)), "ended 1 circuit_restart 1000 open 0");
}

#define HOUR       S(3600)
#define ONE_OF_TWO "ended 0 open 1 cache_purge 7 limits actions 1 0 safe_mode 0"

static int set_up_limits(void **state)
{
    (void)set_up_options(state);
    options.limited = true;
    restart_at(&place);
    return 0;
}

static bool recall(muster_time now, const char *text, muster_dur passed)
{
    return muster_intents_recall(&r.intents, now, muster_text_bytes(text), passed);
}

static uint32_t used(muster_time now)
{
    return muster_limits_used(&r.intents.limits, now, MUSTER_LIMIT_ACTIONS);
}

TEST_AFTER(set_up_limits, the_local_ledger_has_a_local_run_until_its_hour_is_over)
{
    (void)start(LATER, SAFE, 0);
    succeed(LATER, start(LATER, RESTART, 0));
    assert_non_null(strstr(local_ledger(LATER + S(1)), "open 0 limits actions 1 1000 safe_mode 0"));
    assert_int_equal(muster_intents_tell_free(&r.intents, LATER + HOUR - 1, false), LATER + HOUR);
    const uint64_t version = local_version();
    assert_int_equal(muster_intents_tell_free(&r.intents, LATER + HOUR, false), MUSTER_NEVER);
    assert_int_equal(local_version(), version + 1);
}

TEST_AFTER(set_up_limits, a_recalled_run_counts_from_its_end_and_an_open_one_from_now)
{
    assert_true(recall(LATER, ONE_OF_TWO, S(10)));
    assert_int_equal(used(LATER + HOUR - S(10) - 1), 2);
    assert_int_equal(used(LATER + HOUR - S(10)), 1);
    assert_int_equal(used(LATER + HOUR), 0);
    assert_non_null(strstr(local_ledger(LATER), " open 0 limits actions 2 0 10000 safe_mode 0"));
}

TEST_AFTER(set_up_limits, a_late_local_ledger_adds_to_this_life_but_not_to_an_inherited_ledger)
{
    (void)start(LATER, RESTART, 0);
    inherit(LATER, "ended 0 open 0 storm 0 0 limits actions 2 1 1 safe_mode 0", 0);
    assert_true(recall(LATER, ONE_OF_TWO, 0));
    assert_int_equal(used(LATER), 3);
}

TEST_AFTER(set_up_limits, a_local_ledger_without_limits_opens_and_damaged_limits_fill_nothing)
{
    assert_false(recall(LATER, "ended 0 open 0 limits actions 1", 0));
    assert_true(recall(LATER, "ended 1 circuit_restart 1000 open 0", 0));
    assert_int_equal(ask(LATER, RESTART).result, MUSTER_RESULT_SKIPPED_COOLDOWN);
    assert_int_equal(used(LATER), 0);
}

/* ---- texts of others ---- */

TEST_AFTER(set_up_options, one_wrong_word_in_a_ledger_cools_down_the_cluster_actions_alone)
{
    static const char *const texts[] = {
        "begun 0 open 0" NO_LIMIT,
        "ended 0 shut 0" NO_LIMIT,
        "ended 0 open 0 calm 0 0 limits actions 0 safe_mode 0",
        "ended 0 open 0 storm 0 0 bounds actions 0 safe_mode 0",
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        restart_at(&place);
        take_over(LATER, texts[i]);
        assert_int_equal(ask(LATER, SAFE).until, LATER + COOLDOWN);
        assert_int_equal(ask(LATER, PURGE).result, MUSTER_RESULT_SUCCESS);
    }
}

TEST_AFTER(set_up_options, an_age_of_months_is_believed_and_one_beyond_every_clock_is_not)
{
    take_over(LATER, "ended 1 safe_mode 9007199254 open 0" NO_LIMIT); /* 2^53 ns */
    assert_int_equal(ask(LATER, SAFE).result, MUSTER_RESULT_SUCCESS);
    take_over(LATER, "ended 1 safe_mode 20000000000000 open 0" NO_LIMIT); /* more than 2^64 ns */
    assert_int_equal(ask(LATER, SAFE).until, LATER + COOLDOWN);
}

/* A member inherits as soon as its lease is valid, but may act only when the seal is over. */
TEST_AFTER(set_up_options, a_leader_that_inherits_while_it_seals_tells_the_end_of_the_cooldown)
{
    take_over(LATER, "ended 1 safe_mode 100000 open 0" NO_LIMIT);
    advance(LATER, &follower);
    advance(LATER + S(1), &leader);
    advance(LATER + S(200), &leader);
    assert_string_equal(next_ledger(LATER + S(200), 1), "ended 1 safe_mode 300000 open 0" NO_LIMIT);
}

TEST_AFTER(set_up_options, an_action_that_ended_105_days_ago_is_free_at_the_next_leader)
{
    static char ledger[sizeof text_room];
    succeed(LATER, start(LATER, SAFE, 0));
    strcpy(ledger, next_ledger(LATER + 105 * DAY, 1));
    restart_at(&place);
    take_over(LATER, ledger);
    assert_int_equal(ask(LATER, SAFE).result, MUSTER_RESULT_SUCCESS);
}
