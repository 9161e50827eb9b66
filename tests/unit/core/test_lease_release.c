/* SPDX-License-Identifier: Apache-2.0 */
/* Freeing the own leader record: after the last action, with the successor's name, and when it
 * appears late (R1, R12, R15). */
#include "tests/lib/lease_steps_fixture.h"

/* ---- after the last action ---- */

static void poll_finds_anothers_record(void)
{
    put_others_record(l.pair.epoch, ATTEMPT, 0);
    poll_at(now);
}

static void renewal_finds_anothers_record(void)
{
    send_renewal();
    put_others_record(l.pair.epoch, ATTEMPT, 0);
    answer_script();
}

TEST_AFTER(under_voters, a_lost_record_that_comes_back_is_released_after_the_stop_time)
{
    void (*const losses[])(void) = {poll_finds_anothers_record, renewal_finds_anothers_record};
    for (size_t i = 0; i < COUNT(losses); i++) {
        lead();
        losses[i]();
        assert_note(MUSTER_NOTE_LEADER_LOST, l.pair.epoch, l.pair.attempt, MUSTER_LOST_RECORD_GONE);
        const muster_time lost = now;
        put_own_record(l.pair, 0);
        poll_at(now + 1);
        assert_note(MUSTER_NOTE_ZOMBIE_RELEASED, l.pair.epoch, l.pair.attempt);
        assert_int_equal(muster_lease_deadline(&l), lost + STOP_TIME);
        release();
    }
}

TEST_AFTER(under_store, a_leader_whose_acquire_ends_with_an_error_keeps_the_stop_time)
{
    campaign();
    execute_script();
    poll_at(now);
    disk_takes();
    refuse_script();
    assert_note(MUSTER_NOTE_LEADER_LOST, 1, l.pair.attempt, MUSTER_LOST_RECORD_GONE);
    poll_at(now);
    expect_script_at(MUSTER_LEASE_RELEASE, now + STOP_TIME);
}

TEST_AFTER(under_voters, the_record_of_an_attempt_that_never_led_is_released_at_once)
{
    acquire();
    poll_finds_anothers_record();
    put_own_record(l.pair, 0);
    poll_at(now);
    assert_int_equal(l.script.wanted, MUSTER_LEASE_RELEASE);
}

TEST_AFTER(leading_by_voters, stepping_down_again_does_not_hasten_the_release)
{
    step_down(MUSTER_LOST_FENCED, STOP_TIME);
    step_down(MUSTER_LOST_SHUTDOWN, 0);
    assert_int_equal(out.count, 0);
    expect_script_at(MUSTER_LEASE_RELEASE, now + STOP_TIME);
}

TEST_AFTER(leading_by_voters, a_leader_that_steps_down_drops_a_renewal_that_is_not_sent_yet)
{
    tick_at(now + RENEW_EVERY);
    assert_true(muster_lease_wants_script(&l));
    step_down(MUSTER_LOST_FENCED, STOP_TIME);
    assert_false(muster_lease_wants_script(&l));
}

TEST_AFTER(leading_by_voters, after_a_lost_reply_the_record_is_read_before_it_is_released)
{
    send_renewal();
    step_down(MUSTER_LOST_FENCED, STOP_TIME);
    lose_reply();
    tick_at(now + STOP_TIME);
    assert_false(muster_lease_wants_script(&l));
    poll_at(now);
    assert_int_equal(l.script.wanted, MUSTER_LEASE_RELEASE);
}

TEST_AFTER(leading_by_voters, a_record_whose_release_is_planned_or_on_its_way_is_no_zombie)
{
    step_down(MUSTER_LOST_FENCED, STOP_TIME);
    poll_at(now);
    assert_int_equal(out.count, 0);
    tick_at(now + STOP_TIME);
    send_script(MUSTER_LEASE_RELEASE);
    poll_at(now);
    assert_int_equal(out.count, 0);
}

/* ---- the reply ---- */

static void send_release(void)
{
    step_down(MUSTER_LOST_SHUTDOWN, 0);
    tick_at(now);
    send_script(MUSTER_LEASE_RELEASE);
}

TEST(only_the_own_tombstone_in_the_reply_counts_as_released)
{
    enum { OWN_TOMBSTONE, DAMAGED_TOMBSTONE, OTHERS_TOMBSTONE, OWN_RECORD, REPLIES };
    for (int reply = 0; reply < REPLIES; reply++) {
        leading_by_voters(state);
        send_release();
        execute_script();
        if (reply == DAMAGED_TOMBSTONE)
            damage_record();
        else if (reply == OTHERS_TOMBSTONE)
            put_others_tombstone(2, "");
        else if (reply == OWN_RECORD)
            put_own_record(l.pair, 1);
        l.wake = false;
        answer_script();
        assert_int_equal(notes(MUSTER_NOTE_RELEASED), reply == OWN_TOMBSTONE);
        assert_int_equal(l.wake, reply == OWN_TOMBSTONE);
    }
}

TEST_AFTER(leading_by_voters, a_release_that_the_store_refuses_is_repeated_after_a_poll_every)
{
    send_release();
    refuse_script();
    poll_at(now);
    expect_script_at(MUSTER_LEASE_RELEASE, now + POLL_EVERY);
}

/* ---- the successor's name ---- */

static void hand_over_to(const char *successor)
{
    muster_lease_hand_over(&l, now, MUSTER_LOST_SWITCHOVER, successor, 0, effects());
}

static void expect_tombstone_for(const char *successor)
{
    release();
    const struct muster_lease_view v = view();
    assert_true(v.has_leader && v.leader.released);
    assert_string_equal(v.leader.successor, successor);
}

TEST_AFTER(leading_by_voters, each_tombstone_names_its_own_successor)
{
    hand_over_to("a-long-name");
    expect_tombstone_for("a-long-name");
    now += CONFIRM_TIMEOUT;
    lead();
    hand_over_to("n2");
    expect_tombstone_for("n2");
}

TEST_AFTER(leading_by_voters, a_released_record_that_comes_back_is_released_without_a_successor)
{
    hand_over_to("n2");
    expect_tombstone_for("n2");
    put_own_record(l.pair, 0);
    poll_at(now);
    complete_script(MUSTER_LEASE_RELEASE);
    assert_string_equal(view().leader.successor, "");
}

TEST_AFTER(leading_by_store, a_successor_that_was_never_written_is_not_named_by_the_next_leadership)
{
    hand_over_to("n2");
    lose_record();
    tick_at(now);
    complete_script(MUSTER_LEASE_RELEASE);
    lead();
    step_down(MUSTER_LOST_SHUTDOWN, 0);
    expect_tombstone_for("");
}

/* ---- the record of an earlier attempt, during the next ---- */

/* The reply to the acquire is lost, and a poll shows the record of an attempt before it. */
static void find_an_earlier_record(void)
{
    campaign();
    lose_reply();
    put_own_record((struct muster_pair){1, ATTEMPT}, 0);
    poll_at(now);
    assert_note(MUSTER_NOTE_ZOMBIE_RELEASED, 1, ATTEMPT);
}

TEST(an_attempt_that_ends_does_not_release_an_earlier_record_a_second_time)
{
    for (int is_refused = 0; is_refused <= 1; is_refused++) {
        under_voters(state);
        find_an_earlier_record();
        send_script(MUSTER_LEASE_RELEASE);
        if (is_refused) {
            refuse_script();
        } else {
            execute_script();
            answer_script();
        }
        assert_int_equal(l.state, MUSTER_LEASE_ACQUIRING);
        tick_at(now + CONFIRM_TIMEOUT);
        assert_true(muster_lease_is_released(&l));
    }
}

TEST_AFTER(under_voters, a_release_without_a_reply_keeps_its_pace_during_an_attempt)
{
    find_an_earlier_record();
    send_script(MUSTER_LEASE_RELEASE);
    lose_reply();
    poll_at(now);
    expect_script_at(MUSTER_LEASE_RELEASE, now + POLL_EVERY);
}

TEST_AFTER(under_voters, the_planned_release_of_an_earlier_record_spares_the_one_that_replaces_it)
{
    l.is_kept = true;
    find_an_earlier_record();
    put_own_record((struct muster_pair){2, l.pair.attempt}, 0);
    poll_at(now);
    l.is_kept = false;
    expect_script_at(MUSTER_LEASE_RENEW, now + RENEW_EVERY);
}
