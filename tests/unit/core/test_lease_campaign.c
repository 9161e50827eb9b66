/* SPDX-License-Identifier: Apache-2.0 */
/* When a member campaigns: once nobody leads, and after those that should go first (R12). */
#include "tests/lib/lease_steps_fixture.h"

/* ---- dead records ---- */

static void expect_dead_from(muster_time t)
{
    poll_at(t - 1);
    assert_false(muster_lease_sees_no_leader(&l) && view().has_leader);
    assert_string_equal(muster_lease_dead_record(&l), "");
    poll_at(t);
    assert_true(muster_lease_sees_no_leader(&l));
    assert_string_equal(muster_lease_dead_record(&l), stored);
}

TEST_AFTER(under_store, a_record_is_dead_when_it_has_stood_for_the_length_of_its_own_lease)
{
    put_others_record(4, muster_attempt_with_length(1, SECONDS(7)), 0);
    poll_at(now);
    expect_dead_from(now + MS(7070));
}

TEST_AFTER(under_store, a_text_that_is_no_record_is_dead_after_the_own_lease_ttl)
{
    strcpy(stored, "Hello, world");
    poll_at(now);
    strcpy(stored, "Hello");
    poll_at(now + SECONDS(1));
    expect_dead_from(now + WAIT);
}

TEST_AFTER(under_store, a_dead_record_that_is_renewed_is_alive_again)
{
    put_others_record(4, ATTEMPT, 0);
    poll_at(now);
    expect_dead_from(now + WAIT);
    put_others_record(4, ATTEMPT, 1);
    poll_at(now);
    assert_false(muster_lease_sees_no_leader(&l));
}

TEST_AFTER(under_store, a_record_that_was_missing_in_between_is_watched_anew)
{
    put_others_record(4, ATTEMPT, 0);
    poll_at(now);
    lose_record();
    poll_at(now + SECONDS(1));
    put_others_record(4, ATTEMPT, 0);
    poll_at(now + 1);
    expect_dead_from(now + WAIT);
}

TEST_AFTER(under_store, a_tombstone_is_never_named_as_the_dead_record)
{
    put_others_tombstone(4, "");
    poll_at(now);
    poll_at(now + 2 * WAIT);
    assert_string_equal(muster_lease_dead_record(&l), "");
}

TEST(only_a_text_that_fits_a_record_is_named_as_the_dead_record)
{
    static uint8_t text[MUSTER_RECORD_MAX];
    memset(text, 'H', sizeof text);
    for (size_t size = sizeof text - 1; size <= sizeof text; size++) {
        under_store(state);
        struct muster_lease_view v = view();
        v.leader_text = (struct muster_bytes){text, size};
        muster_lease_polled(&l, SECONDS(200), &v, effects());
        muster_lease_polled(&l, SECONDS(300), &v, effects());
        assert_int_equal(strlen(muster_lease_dead_record(&l)), size < sizeof text ? size : 0);
    }
}

/* ---- the random delay ---- */

TEST_AFTER(under_voters, later_polls_do_not_move_a_planned_campaign)
{
    poll_at(now);
    const muster_time planned = muster_lease_deadline(&l);
    assert_in_range(planned, now + 3, now + JITTER);
    poll_at(now + 1);
    expect_script_at(MUSTER_LEASE_ACQUIRE, planned);
}

TEST(the_seed_decides_a_delay_from_nothing_up_to_the_whole_jitter)
{
    uint32_t at_once = 0;
    for (uint64_t seed = 1; seed <= 32; seed++) {
        under_store(state);
        config.jitter = 1;
        muster_lease_init(&l, &config, &three_voters, OWN, seed, now);
        muster_lease_begin(&l, NULL);
        l.active = true;
        at_once += would_campaign_within(now, 0);
        assert_true(would_campaign_within(now, 1));
    }
    assert_in_range(at_once, 1, 31);
}

TEST_AFTER(under_voters, a_planned_campaign_is_dropped_when_the_member_withdraws)
{
    poll_at(now);
    l.active = false;
    tick_at(now + JITTER);
    assert_false(muster_lease_wants_script(&l));
}

/* ---- successors ---- */

TEST_AFTER(under_store, the_others_wait_for_a_successor_only_while_the_tombstone_names_it)
{
    put_others_tombstone(4, "n3");
    poll_at(now);
    assert_may_campaign_from(now + CONFIRM_TIMEOUT);
    lose_record();
    assert_true(would_campaign(now));
}

TEST_AFTER(under_voters, a_successor_goes_first_only_while_the_tombstone_names_it)
{
    const muster_time free_from = now;
    put_others_tombstone(4, "n1");
    poll_at(free_from - 1);
    assert_true(would_campaign_within(free_from, 0));
    lose_record();
    assert_false(would_campaign_within(free_from, 0));
    assert_true(would_campaign(free_from));
}

TEST_AFTER(under_voters, a_tombstone_that_comes_back_does_not_make_the_others_wait_anew)
{
    const muster_time first_read = now - SECONDS(2);
    put_others_tombstone(4, "n3");
    poll_at(first_read);
    put_others_tombstone(5, "n1");
    poll_at(now + MS(500));
    put_others_tombstone(4, "n3");
    poll_at(now + MS(500));
    assert_may_campaign_from(first_read + CONFIRM_TIMEOUT);
}

TEST_AFTER(under_voters, a_member_that_has_waited_for_a_successor_tries_again_after_a_refusal)
{
    put_others_tombstone(4, "n3");
    poll_at(now);
    now += CONFIRM_TIMEOUT;
    campaign();
    refuse_script();
    assert_may_campaign_from(now + POLL_EVERY);
}

TEST_AFTER(under_voters, a_tombstone_from_before_the_own_leadership_lifts_no_wait)
{
    store_epoch = 4;
    lead();
    muster_lease_hand_over(&l, now, MUSTER_LOST_STEP_DOWN, NULL, 0, effects());
    release();
    put_others_tombstone(4, "n1");
    assert_may_campaign_from(now + TTL);
    now += TTL;
    muster_lease_store_back(&l, now);
    assert_may_campaign_from(now + RENEW_EVERY);
}

TEST_AFTER(leading_by_voters, a_successor_that_stood_back_tries_a_refused_acquire_at_the_usual_pace)
{
    muster_lease_hand_over(&l, now, MUSTER_LOST_STEP_DOWN, NULL, 0, effects());
    release();
    put_others_tombstone(2, "n1");
    campaign();
    refuse_script();
    assert_may_campaign_from(now + POLL_EVERY);
}

TEST_AFTER(under_voters, a_leader_that_steps_down_stands_back_for_a_lease_ttl_each_time)
{
    for (int round = 0; round < 2; round++) {
        lead();
        muster_lease_hand_over(&l, now, MUSTER_LOST_STEP_DOWN, NULL, 0, effects());
        release();
        muster_lease_store_back(&l, now);
        assert_may_campaign_from(now + TTL);
        now += TTL;
    }
}

/* ---- a member whose disk takes no ledger ---- */

TEST_AFTER(under_store, a_stuck_member_lets_the_others_go_first_in_each_vacancy)
{
    l.is_stuck = true;
    for (uint64_t epoch = 1; epoch <= 2; epoch++) {
        put_others_record(epoch, ATTEMPT, 0);
        poll_at(now + SECONDS(1));
        put_others_tombstone(epoch, "");
        const muster_time vacant = now + SECONDS(1);
        poll_at(vacant);
        poll_at(vacant + SECONDS(1));
        assert_may_campaign_from(vacant + CONFIRM_TIMEOUT);
    }
}

TEST_AFTER(leading_by_store, a_stuck_member_does_not_go_first_for_having_led_last)
{
    l.is_stuck = true;
    lose_record();
    poll_at(now);
    poll_at(now);
    assert_false(would_campaign_within(now + CONFIRM_TIMEOUT, 0));
    assert_true(would_campaign(now + CONFIRM_TIMEOUT));
}

/* ---- after an outage ---- */

TEST_AFTER(under_store, after_each_outage_a_follower_waits_for_a_poll_every)
{
    for (int round = 0; round < 2; round++) {
        muster_lease_store_back(&l, now);
        assert_may_campaign_from(now + POLL_EVERY);
        now += TTL;
    }
}

TEST(the_last_leader_goes_first_unless_it_gave_the_lead_up_or_was_replaced)
{
    static const struct {
        enum muster_lost reason;
        bool goes_first;
    } cases[] = {
        {MUSTER_LOST_EXPIRED, true},     {MUSTER_LOST_DEADLINE, true},
        {MUSTER_LOST_RECORD_GONE, true}, {MUSTER_LOST_FENCED, false},
        {MUSTER_LOST_SWITCHOVER, false},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        leading_by_store(state);
        step_down(cases[i].reason, 0);
        if (!muster_lease_is_released(&l))
            release();
        lose_record();
        muster_lease_store_back(&l, now);
        assert_int_equal(would_campaign_within(now, 0), cases[i].goes_first);
        assert_true(would_campaign(now + POLL_EVERY));
    }
}

TEST_AFTER(leading_by_store, the_last_leader_does_not_go_first_once_another_has_taken_an_epoch)
{
    step_down(MUSTER_LOST_RECORD_GONE, 0);
    put_others_tombstone(store_epoch + 1, "");
    assert_false(would_campaign_within(now, 0));
    assert_true(would_campaign(now));
}

TEST_AFTER(leading_by_store, the_poll_that_finds_the_record_gone_begins_the_next_leadership)
{
    lose_record();
    poll_at(now);
    complete_script(MUSTER_LEASE_ACQUIRE);
    assert_note(MUSTER_NOTE_LEADER_ELECTED, 2, l.pair.attempt, now + USABLE);
}

/* ---- a store that forgets ---- */

static void store_forgets_the_epoch(void)
{
    put_others_tombstone(4, "");
    poll_at(now);
    put_others_tombstone(3, ""); /* an older dump */
    store_epoch = 3;
}

TEST_AFTER(under_store, the_wait_for_a_forgotten_lease_ends_when_the_store_has_the_epoch_again)
{
    store_forgets_the_epoch();
    poll_at(now);
    assert_may_campaign_from(now + WAIT);
    store_epoch = 4;
    assert_true(would_campaign(now));
}

TEST_AFTER(under_voters, voters_that_are_free_do_not_wait_because_the_store_forgot)
{
    member[N2].known = 4;
    assert_true(would_campaign(now));
}

/* ---- the own record comes first ---- */

TEST_AFTER(leading_by_store, no_campaign_begins_while_the_last_actions_may_still_run)
{
    step_down(MUSTER_LOST_DEADLINE, SECONDS(2));
    lose_record();
    assert_false(would_campaign(now));
}

TEST_AFTER(leading_by_store, a_poll_during_the_release_plans_no_campaign)
{
    step_down(MUSTER_LOST_DEADLINE, 0);
    tick_at(now);
    send_script(MUSTER_LEASE_RELEASE);
    execute_script();
    poll_at(now);
    answer_script();
    assert_true(muster_lease_is_released(&l));
    assert_true(would_campaign(now));
}

/* ---- a second lock ---- */

TEST_AFTER(under_store, a_campaign_asks_for_a_lock_that_has_ended_until_another_member_leads)
{
    poll_at(now);
    l.lock.until = now + JITTER;
    tick_at(now + JITTER);
    assert_true(l.lock.wanted);
    assert_false(muster_lease_wants_script(&l));
    put_others_record(4, ATTEMPT, 0);
    poll_at(now);
    assert_false(l.lock.wanted);
}

TEST_AFTER(under_store, a_member_that_shuts_down_asks_for_no_lock)
{
    l.lock.until = 0;
    l.draining = true;
    poll_at(now);
    tick_at(now + JITTER);
    assert_false(l.lock.wanted);
}

/* ---- a disk that refuses a promise ---- */

TEST_AFTER(under_voters, after_each_refused_promise_even_a_successor_waits_for_a_lease_ttl)
{
    for (uint64_t epoch = 1; epoch <= 2; epoch++) {
        put_others_record(epoch, ATTEMPT, 0);
        poll_at(now);
        disk_refuses();
        const muster_time refused = now;
        tick_at(muster_lease_deadline(&l));
        disk_takes();
        put_others_tombstone(epoch, "n1");
        assert_may_campaign_from(refused + TTL);
        now = refused + TTL;
    }
}

TEST_AFTER(under_voters, after_a_refused_promise_no_campaign_begins_until_the_disk_takes_a_state)
{
    put_others_record(1, ATTEMPT, 0);
    poll_at(now);
    disk_refuses();
    lose_record();
    tick_at(now + TTL);
    disk_refuses();
    assert_false(would_campaign(now));
    tick_at(now + RENEW_EVERY);
    disk_takes();
    assert_true(would_campaign(now));
}

/* ---- a voter whose settings are missing ---- */

static void attempt_times_out(void)
{
    acquire();
    tick_at(now + CONFIRM_TIMEOUT);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
    complete_script(MUSTER_LEASE_RELEASE);
}

TEST_AFTER(under_voters, after_an_attempt_without_a_majority_the_next_may_follow_at_once)
{
    attempt_times_out();
    campaign();
}

TEST_AFTER(under_voters, after_each_attempt_without_a_majority_an_old_voter_may_try_first)
{
    has_settings[N2] = false;
    for (int round = 0; round < 2; round++) {
        attempt_times_out();
        poll_at(now);
        assert_may_campaign_from(now + CONFIRM_TIMEOUT);
        put_others_tombstone(store_epoch + 1, "n1");
        assert_may_campaign_from(now + CONFIRM_TIMEOUT);
        now += CONFIRM_TIMEOUT;
    }
}

TEST_AFTER(under_voters, an_attempt_that_ends_for_another_reason_does_not_give_way_to_an_old_voter)
{
    has_settings[N2] = false;
    acquire();
    tick_at(now + 1);
    muster_lease_heard(&l, now, 7, effects());
    release();
    campaign();
    lose_reply();
    tick_at(now + CONFIRM_TIMEOUT);
    assert_true(would_campaign(now));
}

TEST_AFTER(under_voters, an_old_tombstone_does_not_let_a_stuck_member_go_first)
{
    store_epoch = 4;
    lead();
    step_down(MUSTER_LOST_STUCK, 0);
    release();
    l.is_stuck = true;
    assert_false(would_campaign(now));
    put_others_tombstone(4, "n1");
    assert_false(would_campaign_within(now, 0));
}
