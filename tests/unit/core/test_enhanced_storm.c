/* SPDX-License-Identifier: Apache-2.0 */
/* How the enhanced orchestrator counts healthy members for the blast radius. Two of three are
 * needed. */
#include "tests/lib/anomaly_fixture.h"

#define VOTE_TTL 7 /* seconds */

static const struct muster_authority blind = {.orders = &orders,
                                              .refusal = MUSTER_RESULT_SKIPPED_STORE_LOST};

static int bounded(void **state)
{
    set_up(state);
    config.vote_ttl = S(VOTE_TTL);
    config.heartbeat_every = config.poll_every = S(1);
    enhanced.intents.bounded = true;
    enhanced.intents.limited = false;
    start();
    return 0;
}

/* A storm began at T(10). */
static int in_a_storm(void **state)
{
    bounded(state);
    cycle(T(0), FINE, 2);
    cycle(T(10), FINE, 0);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_ON, 1, 2);
    return 0;
}

static void cycle_as(muster_time now, uint32_t healthy_others, const struct muster_authority *a)
{
    struct muster_sight sight = sight_of(FINE, healthy_others);
    struct muster_turn t = turn(now, a);
    table->cycle(e, &t, &sight);
    table->advance(e, &t);
}

/* A sample without a cycle. Returns the mode to vote for. */
static enum muster_fallback_mode observe(muster_time now, uint32_t healthy_others)
{
    struct muster_sight sight = sight_of(FINE, healthy_others);
    struct muster_turn t = turn(now, &leader);
    return table->observe(e, &t, &sight);
}

static bool may_act(muster_time now, const struct muster_authority *a)
{
    event_as(now, MUSTER_VERB_TRIGGER, "log_detailed_state", a);
    return started() == LOG;
}

static void assert_storm_begins_at(muster_time when, const struct muster_authority *a)
{
    cycle_as(when - 1, 0, a);
    assert_null(note(MUSTER_NOTE_STORM));
    cycle_as(when, 0, a);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_ON, 1, 2);
}

/* ---- counting ---- */

TEST_IN(bounded, too_few_are_a_storm_one_vote_ttl_after_the_first_cycle)
{
    /* With the legacy wire a lease can outlast the store. */
    struct muster_authority leader_without_store = leader;
    leader_without_store.refusal = MUSTER_RESULT_SKIPPED_STORE_LOST;
    const struct muster_authority *all[] = {&leader, &follower, &leader_without_store};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        start();
        cycle_as(T(0), 0, all[i]);
        assert_storm_begins_at(T(VOTE_TTL), all[i]);
    }
}

TEST_IN(bounded, too_few_are_a_storm_one_vote_ttl_after_the_store_is_back)
{
    cycle_as(T(0), 2, &follower);
    advance_as(T(100), &blind);
    assert_storm_begins_at(T(100 + VOTE_TTL), &follower);
}

TEST_IN(bounded, exactly_enough_healthy_members_count_at_once)
{
    cycle_as(T(0), 1, &follower);
    assert_true(may_act(T(0), &follower));
}

TEST_IN(bounded, member_without_the_store_acts_only_on_an_earlier_count)
{
    cycle_as(T(0), 0, &blind);
    assert_false(may_act(T(0), &blind));
    cycle_as(T(1), 2, &follower);
    cycle_as(T(2), 0, &blind);
    assert_true(may_act(T(2), &blind));
}

TEST_IN(bounded, record_that_may_be_old_does_not_count_but_the_own_sample_does)
{
    const struct muster_member_view old = {.fresh = true, .maybe_old = true};
    const struct muster_member_view views[] = {old, old, old, {.fresh = true}};
    cycle(T(0), FINE, 2);
    const struct muster_sight sight = {&own, views, 3}; /* the fourth is no member */
    struct muster_turn t = turn(T(10), &leader);
    table->cycle(e, &t, &sight);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_ON, 1, 2);
}

TEST_IN(bounded, sample_between_cycles_begins_no_storm)
{
    cycle(T(0), FINE, 2);
    (void)observe(T(10), 0);
    assert_null(note(MUSTER_NOTE_STORM));
}

TEST_IN(in_a_storm, every_sample_counts_while_the_storm_blocks)
{
    (void)observe(T(11), 2);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_OVER, 3, 2);
    (void)observe(T(12), 0);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_ON, 1, 2);
}

TEST_IN(set_up, member_votes_for_its_own_health_whatever_the_cluster_has_decided)
{
    assert_int_equal(observe(T(0), 2), MUSTER_MODE_PRIMARY);
    struct muster_turn t = turn(T(1), &leader);
    assert_true(table->agreed(e, &t, MUSTER_MODE_SAFE));
    assert_int_equal(observe(T(2), 2), MUSTER_MODE_PRIMARY);
}

/* ---- acknowledgements and the ledger ---- */

TEST_IN(in_a_storm, only_its_verb_acknowledges_and_the_ledger_tells_of_it)
{
    table->entrusted(e, 1);
    event_as(T(11), MUSTER_VERB_CUSTOM, "", &leader);
    assert_null(note(MUSTER_NOTE_STORM));
    event_as(T(12), MUSTER_VERB_ACKNOWLEDGE, "", &leader);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_ACKNOWLEDGED, 1, 2);
    assert_begins(next_ledger(T(12)), "ended 0 open 0 storm 3 1 ");
}

TEST_IN(in_a_storm, acknowledgement_of_the_last_leader_is_noted_once)
{
    inherit(T(11), "ended 0 open 0 storm 3 1 " NO_LIMITS);
    assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_ACKNOWLEDGED, 1, 2);
    inherit(T(12), "ended 0 open 0 storm 3 1 " NO_LIMITS);
    assert_null(note(MUSTER_NOTE_STORM));
}

TEST_IN(bounded, storm_of_the_last_leader_blocks_but_is_not_noted_as_an_own_count)
{
    for (uint32_t has_counted = 0; has_counted < 2; has_counted++) {
        start();
        if (has_counted)
            cycle(T(0), FINE, 2);
        inherit(T(1), "ended 0 open 0 storm 1 0 " NO_LIMITS);
        if (has_counted) /* enough are healthy, so it only waits for an acknowledgement */
            assert_note(MUSTER_NOTE_STORM, MUSTER_STORM_OVER, 3, 2);
        else
            assert_null(note(MUSTER_NOTE_STORM));
        cycle(T(2), FINE, 2);
        assert_false(may_act(T(2), &leader));
    }
}

/* ---- zones ---- */

TEST_IN(bounded, member_that_does_not_vote_has_its_zone_too)
{
    static const struct muster_place one_voter = {.count = 3, .voters = 1, .names = names};
    enhanced.intents.concurrent_max = 2;
    enhanced.intents.blast.share_ppm = MUSTER_PPM;
    enhanced.zoned[enhanced.zoned_count++] = (struct muster_zoned){"n3", 1};
    start_unread(&one_voter);
    advance(T(0));
    cycle(T(0), FINE, 1);
    assert_int_equal(started(), SAFE);
    assert_false(may_act(T(1), &leader));
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_BLAST_RADIUS);
}

TEST_IN(set_up, bounds_of_a_blast_radius_that_is_off_do_not_matter)
{
    enhanced.intents.blast.healthy_min = 4;
    start();
    assert_true(may_act(T(0), &leader));
}

TEST_IN(bounded, rare_polls_get_time_to_show_two_records)
{
    config.poll_every = S(10);
    cycle(T(0), FINE, 0);
    assert_storm_begins_at(T(22), &leader);
}

TEST_IN(bounded, late_version_of_the_ledger_brings_neither_storm_nor_dry_run)
{
    struct muster_authority late = leader;
    late.corrects = true;
    cycle(T(0), FINE, 2);
    struct muster_turn t = turn(T(1), &late);
    table->inherit(e, &t, muster_text_bytes("dry_run damaged"), 0);
    assert_true(may_act(T(2), &leader));
}
