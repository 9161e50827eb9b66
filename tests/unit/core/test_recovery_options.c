/* SPDX-License-Identifier: Apache-2.0 */
/* Limits, blast radius, backoff and breakers of intents: each has its own switch. */
#include "tests/lib/intents_fixture.h"

#define STORM_LEDGER "ended 0 open 0 storm 1 0 limits actions 0 safe_mode 0"

TEST_AFTER(set_up_options, the_numbers_of_a_mechanism_that_is_off_need_not_be_valid)
{
    options.limits.max_actions_per_hour = MUSTER_LIMIT_MAX + 1;
    options.blast.healthy_min = MEMBERS + 1;
    options.retry.base = 0;
    options.breaker.failure_threshold = 0;
    restart_at(&place);
    succeed(LATER, start(LATER, SAFE, 0));
}

TEST_AFTER(set_up_options, the_blast_radius_counts_members_that_are_no_voters)
{
    static const struct muster_place one_voter = {.count = MEMBERS, .voters = 1, .names = names};
    options.bounded = true;
    restart_at(&one_voter);
    muster_blast_see(&r.intents.blast, LATER, 1);
    assert_int_equal(ask(LATER, PURGE).result, MUSTER_RESULT_SKIPPED_BLAST_RADIUS);
}

TEST_AFTER(set_up_options, intents_that_fail_together_do_not_retry_together)
{
    options.backs_off = true;
    config.recovery.action[RESTART].max_retries = config.recovery.action[PURGE].max_retries = 1;
    restart_at(&place);
    ended(LATER, start(LATER, RESTART, 0), 1, MUSTER_RESULT_FAILED, &leader);
    ended(LATER, start(LATER, PURGE, 0), 1, MUSTER_RESULT_FAILED, &leader);
    advance(kind->deadline(&r), &leader);
    assert_non_null(find(MUSTER_OUT_ACTION, 0));
    assert_true(muster_intents_again_at(&r.intents) != MUSTER_NEVER);
}

/* ---- limits alone ---- */

static int set_up_limits(void **state)
{
    (void)set_up_options(state);
    options.limited = true;
    options.limits.max_safe_mode_entries_per_day = 1;
    leader.holds = true;
    restart_at(&place);
    return 0;
}

TEST_AFTER(set_up_limits, an_action_counts_in_the_limit_from_its_start_and_then_from_its_end)
{
    uint64_t intent = start(LATER, SAFE, 0);
    (void)next_ledger(LATER, 1);
    leader.held = 1;
    advance(LATER + S(2), &leader);
    assert_int_equal(ask(LATER + HOUR, SAFE).until, LATER + S(2) + DAY);
    succeed(LATER + S(3), intent);
    assert_int_equal(ask(LATER + HOUR, SAFE).until, LATER + S(3) + DAY);
}

TEST_AFTER(set_up_limits, a_safe_mode_that_was_only_prepared_is_no_entry_of_the_day)
{
    struct muster_turn t = turn(LATER, &follower);
    (void)start(LATER, SAFE, 0);
    kind->lost(&r, &t);
    advance(LATER, &follower);
    leader.epoch++;
    assert_int_equal(ask(LATER, SAFE).result, MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up_limits, a_local_action_that_runs_has_its_age_in_the_limits_of_the_ledger)
{
    (void)start(LATER, PURGE, 0);
    (void)start(LATER + S(2), SAFE, 0);
    assert_string_equal(next_ledger(LATER + S(3), 1), "ended 0 open 1 safe_mode 1001 storm 0 0 "
                                                      "limits actions 2 0 3000 safe_mode 1 0");
}

/* ---- the ledger of another leader ---- */

TEST_AFTER(set_up_limits, a_member_without_a_blast_radius_hands_on_no_storm)
{
    take_over(LATER, STORM_LEDGER);
    (void)start(LATER, SAFE, 0);
    assert_non_null(strstr(next_ledger(LATER, 1), " storm 0 0 "));
}

TEST_AFTER(set_up_limits, a_damaged_ledger_fills_the_limits_and_is_no_storm_without_a_blast_radius)
{
    uint64_t intent = start(LATER, SAFE, 0);
    (void)next_ledger(LATER, 1);
    leader.held = 1;
    advance(LATER, &leader);
    take_over(LATER, "damaged");
    assert_int_equal(ask(LATER, PURGE).result, MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    succeed(LATER, intent);
    assert_non_null(strstr(next_ledger(LATER, 2), " storm 0 0 "));
}

TEST_AFTER(set_up_options, a_member_without_limits_hands_on_none)
{
    take_over(LATER, "damaged");
    succeed(LATER + COOLDOWN, start(LATER + COOLDOWN, SAFE, 0));
    assert_string_equal(next_ledger(LATER + COOLDOWN, 1),
                        "ended 1 safe_mode 0 open 0 storm 0 0 limits actions 0 safe_mode 0");
}

TEST_AFTER(set_up_options, a_damaged_ledger_blocks_as_a_storm_until_it_is_acknowledged)
{
    options.bounded = true;
    for (int limited = 0; limited <= 1; limited++) {
        options.limited = limited;
        restart_at(&place);
        muster_blast_see(&r.intents.blast, LATER, MEMBERS);
        take_over(LATER, "damaged");
        assert_int_equal(ask(LATER + DAY, PURGE).result, MUSTER_RESULT_SKIPPED_BLAST_RADIUS);
        assert_true(muster_blast_acknowledge(&r.intents.blast));
        muster_blast_see(&r.intents.blast, LATER + DAY, MEMBERS);
        assert_int_equal(ask(LATER + DAY, PURGE).result, MUSTER_RESULT_SUCCESS);
    }
}
