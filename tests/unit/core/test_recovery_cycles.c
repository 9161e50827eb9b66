/* SPDX-License-Identifier: Apache-2.0 */
/* The cycles of the basic orchestrator: whose turn it is, what is noted again, and when a cycle
 * comes before the poll interval is over. */
#include "tests/lib/intents_fixture.h"

#define CIRCUIT_OPEN "circuit=OPEN open_s=301 "
#define RETRIES_FAIL "failures_1h=51 "
#define BROKEN       "failed=2 "

static void member_fails(uint32_t member)
{
    subjects[member] = (struct muster_member_view){.fresh = true, .failed_components = 2};
}

/* The regular cycle at LATER. */
static void poll_with(const char *health, const struct muster_authority *a)
{
    assert_true(kind->poll(&r, LATER));
    cycle(LATER, health, a);
}

/* Whether the next input after one at LATER brings a cycle. */
static bool cycle_comes_early(const struct muster_authority *a)
{
    advance(LATER, a);
    return kind->sample_at(&r) == LATER + 1;
}

TEST_AFTER(set_up_options, the_first_cycle_is_due_at_once_whatever_was_in_the_memory)
{
    memset(&r, 0x5a, sizeof r);
    restart_at(&place);
    assert_true(kind->poll(&r, 0));
}

/* ---- whose turn it is ---- */

TEST_AFTER(set_up, a_cache_purge_comes_before_safe_mode)
{
    cycle(LATER, RETRIES_FAIL BROKEN, &leader);
    assert_started(BASE, PURGE, 0);
}

TEST_AFTER(set_up_options, a_member_whose_action_takes_longer_does_not_change_the_turn)
{
    config.recovery.action[SAFE].cooldown_per = MUSTER_COOLDOWN_PER_MEMBER; /* so they overlap */
    member_fails(1);
    member_fails(2);
    cycle(LATER, HEALTHY, &leader); /* serves n2, then n3 */
    succeed(LATER, BASE + 1);
    cycle(LATER, HEALTHY, &leader);
    succeed(LATER, BASE);
    cycle(LATER + COOLDOWN, BROKEN, &leader);
    assert_started(BASE + 2, SAFE, 0);
}

/* ---- what is noted again ---- */

TEST_AFTER(set_up_options, two_local_actions_that_different_rules_stop_are_noted_once_each)
{
    config.recovery.action[RESTART].enabled = false;
    succeed(LATER, start(LATER, PURGE, 0));
    cycle(LATER, CIRCUIT_OPEN RETRIES_FAIL, &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_SKIPPED), 2);
    cycle(LATER + 1, CIRCUIT_OPEN RETRIES_FAIL, &leader);
    assert_quiet();
}

TEST_AFTER(set_up_options, a_rule_is_noted_again_when_the_action_has_run_in_between)
{
    struct muster_authority frozen = leader;
    frozen.frozen = true;
    cycle(LATER, RETRIES_FAIL, &frozen);
    assert_skipped(MUSTER_RESULT_SKIPPED_STORE_LOST, PURGE, 0, NULL);
    cycle(LATER + 1, RETRIES_FAIL, &leader);
    succeed(LATER + 2, BASE);
    cycle(LATER + 3, RETRIES_FAIL, &frozen);
    assert_skipped(MUSTER_RESULT_SKIPPED_STORE_LOST, PURGE, 0, NULL);
}

/* safe_mode for n2 is stopped, before and after a cycle with this authority. */
static bool is_noted_again_after(const struct muster_authority *between, bool n2_is_fresh)
{
    config.recovery.action[SAFE].enabled = false;
    member_fails(1);
    cycle(LATER, HEALTHY, &leader);
    assert_skipped(MUSTER_RESULT_SKIPPED_DISABLED, SAFE, 0, NULL);
    subjects[1].fresh = n2_is_fresh;
    cycle(LATER + 1, HEALTHY, between);
    member_fails(1);
    cycle(LATER + 2, HEALTHY, &leader);
    return count_notes(MUSTER_NOTE_ACTION_SKIPPED) == 1;
}

TEST_AFTER(set_up_options, a_leader_that_waits_for_echoes_remembers_who_waits)
{
    follower.refusal = MUSTER_RESULT_SKIPPED_NO_QUORUM;
    assert_false(is_noted_again_after(&follower, true));
}

TEST_AFTER(set_up_options, a_follower_forgets_who_waits)
{
    assert_true(is_noted_again_after(&follower, true));
}

TEST_AFTER(set_up_options, a_leader_forgets_a_member_whose_health_is_unknown)
{
    leader.refusal = MUSTER_RESULT_SKIPPED_NO_QUORUM; /* means nothing while it leads */
    assert_true(is_noted_again_after(&leader, false));
}

/* ---- early cycles ---- */

TEST_AFTER(set_up_options, the_end_of_a_freeze_brings_a_cycle_for_local_actions)
{
    static const char *const faults[] = {CIRCUIT_OPEN, RETRIES_FAIL, CIRCUIT_OPEN RETRIES_FAIL};
    struct muster_authority frozen = follower;
    frozen.frozen = true;
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        restart_at(&place);
        poll_with(faults[i], &frozen);
        assert_false(cycle_comes_early(&frozen));
        assert_true(cycle_comes_early(&follower));
    }
}

TEST_AFTER(set_up_options, the_end_of_a_storm_brings_a_cycle_for_a_local_action)
{
    options.bounded = true;
    restart_at(&place);
    muster_blast_see(&r.intents.blast, LATER, 1);
    poll_with(RETRIES_FAIL, &leader);
    assert_false(cycle_comes_early(&leader));
    assert_true(muster_blast_acknowledge(&r.intents.blast));
    assert_true(cycle_comes_early(&leader));
}

static void assert_resume_brings_a_cycle(const char *health)
{
    leader.paused = true;
    poll_with(health, &leader);
    assert_false(cycle_comes_early(&leader));
    leader.paused = false;
    assert_true(cycle_comes_early(&leader));
}

TEST_AFTER(set_up_options, the_end_of_a_pause_brings_a_cycle_for_a_member_that_is_no_voter)
{
    static const struct muster_place one_voter = {.count = MEMBERS, .voters = 1, .names = names};
    restart_at(&one_voter);
    member_fails(1);
    assert_resume_brings_a_cycle(HEALTHY);
}

TEST_AFTER(set_up_options, the_end_of_a_pause_brings_a_cycle_when_all_members_wait)
{
    member_fails(1);
    member_fails(2);
    assert_resume_brings_a_cycle(BROKEN);
}

TEST_AFTER(set_up_options, the_deadline_is_the_end_of_the_limit_that_stops_an_action)
{
    options.limited = true;
    options.limits.max_actions_per_hour = 1;
    restart_at(&place);
    (void)start(LATER - S(5), RESTART, 0);
    poll_with(RETRIES_FAIL, &leader);
    advance(LATER, &leader);
    assert_int_equal(kind->deadline(&r), LATER - S(5) + HOUR);
}

TEST_AFTER(set_up_options, a_rule_that_no_time_clears_sets_no_deadline_when_the_clock_begins)
{
    config.recovery.action[PURGE].enabled = false;
    cycle(0, RETRIES_FAIL, &leader);
    advance(0, &leader);
    assert_true(kind->deadline(&r) == MUSTER_NEVER);
}

TEST_AFTER(set_up_options, no_cycle_comes_early_in_the_largest_cluster_while_the_rule_stays)
{
    static const struct muster_member_view views[MUSTER_MEMBERS_MAX];
    static const struct muster_place largest = {.count = MUSTER_MEMBERS_MAX,
                                                .voters = 3,
                                                .names = names};
    struct muster_health own;
    struct muster_turn t = turn(LATER, &leader);
    muster_health_parse(&own, muster_text_bytes(RETRIES_FAIL));
    config.recovery.action[PURGE].enabled = false;
    restart_at(&largest);
    assert_true(kind->poll(&r, LATER));
    kind->cycle(&r, &t, &(struct muster_sight){&own, views, MUSTER_MEMBERS_MAX});
    assert_false(cycle_comes_early(&leader));
}
