/* SPDX-License-Identifier: Apache-2.0 */
/* The lease alone: one step at a time, where the whole node would hide the step. */
#include "tests/lib/lease_fixture.h"

static int confirming(void **state)
{
    set_up(state);
    now += config.lease_ttl;
    see();
    now = l.candidate.campaign_at;
    muster_lease_tick(&l, now, &out);
    run_script(true);
    assert_int_equal(l.state, MUSTER_LEASE_CONFIRMING);
    return 0;
}

static int leading(void **state)
{
    confirming(state);
    write_slot(MUSTER_STATUS_OK);
    others_promise(0);
    see();
    assert_int_equal(l.state, MUSTER_LEASE_LEADING);
    return 0;
}

TEST_AFTER(leading, lease_ends_at_its_exact_deadline)
{
    muster_time end = l.leader.echoed + config.renew_deadline;
    assert_true(end < l.leader.until);
    assert_true(muster_lease_leads(&l, end - 1));
    assert_false(muster_lease_leads(&l, end));
    assert_int_equal(l.leader.until, l.leader.echoed + config.lease_ttl - config.margin);
    l.leader.echoed = l.leader.until; /* were it not for renew_deadline */
    assert_true(muster_lease_leads(&l, l.leader.until - 1));
    assert_false(muster_lease_leads(&l, l.leader.until));
}

TEST_AFTER(set_up, fitness_and_activity_are_needed_for_a_promise)
{
    snprintf(stored, sizeof stored, "H 5 800005dc000000aa 0 n2 %032x 0 0", 9);
    now += config.lease_ttl;
    l.active = false;
    see();
    l.active = true;
    l.voter.fit = false;
    see();
    assert_false(l.voter.writes);
    l.voter.fit = true;
    see();
    assert_int_equal(l.voter.next.epoch, 5);
}

TEST_AFTER(confirming, candidate_whose_own_promise_fails_gives_the_attempt_up_and_lets_others_try)
{
    write_slot(MUSTER_STATUS_IOERROR);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
    assert_int_equal(notes(MUSTER_NOTE_ATTEMPT_RELEASED), 1);
    snprintf(stored, sizeof stored, "R 1 800005dc000000aa 0 n2 %032x", 9);
    now += config.lease_ttl - 1;
    see();
    assert_true(l.candidate.campaign_at == MUSTER_NEVER);
}

TEST_AFTER(confirming, member_that_withdraws_before_the_write_promises_nothing)
{
    assert_true(l.voter.writes);
    assert_int_equal(l.voter.next.epoch, 1);
    l.active = false; /* a twin is alive */
    assert_int_equal(muster_lease_to_write(&l)->epoch, 0);
}

TEST_AFTER(confirming, failed_promise_is_tried_again_once_in_renew_every)
{
    write_slot(MUSTER_STATUS_IOERROR);
    snprintf(stored, sizeof stored, "H 5 800005dc000000aa 0 n2 %032x 0 0", 9);
    now += config.renew_every - 1;
    see();
    assert_false(l.voter.writes);
    now += 1;
    see();
    assert_int_equal(l.voter.next.epoch, 5);
}

TEST_AFTER(confirming, promising_higher_gives_the_own_attempt_up)
{
    write_slot(MUSTER_STATUS_OK);
    l.voter.released = true; /* were it not for the wait */
    snprintf(stored, sizeof stored, "H 5 800005dc000000aa 0 n2 %032x 0 0", 9);
    see();
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
    assert_int_equal(notes(MUSTER_NOTE_ATTEMPT_RELEASED), 1);
    assert_int_equal(l.voter.next.epoch, 5);
}

TEST_AFTER(confirming, own_promise_is_needed_beside_those_of_the_others)
{
    others_promise(0);
    see();
    assert_int_equal(l.state, MUSTER_LEASE_CONFIRMING);
    write_slot(MUSTER_STATUS_OK);
    see();
    assert_int_equal(l.state, MUSTER_LEASE_LEADING);
}

TEST_AFTER(confirming, echo_that_comes_too_late_does_not_begin_a_lease)
{
    write_slot(MUSTER_STATUS_OK);
    others_promise(0);
    l.candidate.confirm_by = MUSTER_NEVER;
    now = l.script.sent_at + config.renew_deadline;
    see();
    assert_int_equal(l.state, MUSTER_LEASE_CONFIRMING);
}

TEST_AFTER(leading, counter_whose_sending_is_forgotten_extends_nothing)
{
    for (int i = 0; i < MUSTER_LEASE_SENDS; i++) {
        renew(true);
        l.leader.echoed = now; /* a majority follows, as far as it goes */
        l.leader.until = now + config.lease_ttl;
    }
    muster_time until = l.leader.until;
    others_promise(0); /* the slot of counter 0 has been taken by counter 8 */
    l.leader.echoed -= config.renew_every;
    see();
    assert_int_equal(notes(MUSTER_NOTE_LEASE_EXTENDED), 0);
    assert_int_equal(l.leader.until, until);
}

TEST_AFTER(leading, renewal_answered_with_anothers_record_is_lost)
{
    renew(false);
    snprintf(stored, sizeof stored, "H 5 800005dc000000aa 0 n2 %032x 0 0", 9);
    out.count = out.used = 0;
    muster_lease_script_done(&l, now, span(), &out);
    assert_int_equal(notes(MUSTER_NOTE_LEADER_LOST), 1);
    assert_int_equal(out.at[0].arg[2], MUSTER_LOST_RECORD_GONE);
    assert_false(l.record.is_known);
}

TEST_AFTER(leading, renewal_answered_with_another_attempt_of_ours_is_lost)
{
    renew(false);
    snprintf(stored, sizeof stored, "H 5 %llx 0 n1 %032x 0 0", (unsigned long long)l.pair.attempt,
             1); /* the attempt, but another epoch */
    muster_lease_script_done(&l, now, span(), &out);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
}

TEST_AFTER(leading, renewal_that_the_store_lost_is_sent_again_at_once)
{
    char before[MUSTER_RECORD_MAX];
    memcpy(before, stored, sizeof before);
    renew(true);
    memcpy(stored, before, sizeof stored); /* an older dump */
    renew(false);
    muster_lease_script_done(&l, now, span(), &out);
    assert_int_equal(l.script.wanted, MUSTER_LEASE_RENEW);
    run_script(true);
    struct muster_leader_record r;
    assert_int_equal(muster_leader_record_parse(&r, span()), 0);
    assert_int_equal(r.counter, l.leader.counter);
    assert_int_equal(l.state, MUSTER_LEASE_LEADING);
}

TEST_AFTER(set_up, acquire_of_a_held_record_changes_nothing)
{
    now += config.lease_ttl;
    see();
    now = l.candidate.campaign_at;
    muster_lease_tick(&l, now, &out);
    muster_lease_script_sent(&l, now, &out);
    snprintf(stored, sizeof stored, "H 5 800005dc000000aa 0 n2 %032x 0 0", 9);
    muster_lease_script_done(&l, now, span(), &out);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
    assert_int_equal(l.record.release_at, MUSTER_NEVER);
}

TEST_AFTER(set_up, record_that_is_read_before_the_acknowledgement_is_recognised)
{
    now += config.lease_ttl;
    see();
    now = l.candidate.campaign_at;
    muster_lease_tick(&l, now, &out);
    run_script(false);
    see();
    assert_int_equal(l.state, MUSTER_LEASE_CONFIRMING);
    muster_lease_script_done(&l, now, span(), &out); /* the acknowledgement adds nothing */
    assert_int_equal(l.state, MUSTER_LEASE_CONFIRMING);
}

TEST_AFTER(set_up, campaign_is_not_started_when_a_leader_has_come_meanwhile)
{
    now += config.lease_ttl;
    see();
    assert_true(l.candidate.campaign_at != MUSTER_NEVER);
    snprintf(stored, sizeof stored, "H 5 800005dc000000aa 0 n2 %032x 0 0", 9);
    see();
    assert_int_equal(l.candidate.campaign_at, MUSTER_NEVER);
}

TEST_AFTER(confirming, attempts_are_never_zero_and_differ)
{
    uint64_t first = l.pair.attempt;
    assert_true(first != 0);
    muster_lease_step_down(&l, now, MUSTER_LOST_DEADLINE, 0, &out);
    muster_lease_tick(&l, now, &out);
    if (l.script.wanted == MUSTER_LEASE_RELEASE)
        run_script(true);
    write_slot(MUSTER_STATUS_OK);
    see();
    now = l.candidate.campaign_at;
    muster_lease_tick(&l, now, &out);
    run_script(true);
    assert_true(l.pair.attempt != first);
    assert_int_equal(l.pair.epoch, 2);
}

TEST_AFTER(confirming, epoch_beyond_the_integers_is_not_heard)
{
    muster_lease_heard(&l, now, MUSTER_INTEGER_MAX + 1, &out);
    assert_int_equal(l.known, 1);
    muster_lease_heard(&l, now, 0, &out);
    assert_int_equal(l.known, 1);
}

TEST_AFTER(confirming, echo_that_comes_after_the_lease_would_have_ended_begins_none)
{
    write_slot(MUSTER_STATUS_OK);
    others_promise(0);
    l.candidate.confirm_by = MUSTER_NEVER;
    now = l.script.sent_at + config.lease_ttl;
    see();
    assert_int_equal(l.state, MUSTER_LEASE_CONFIRMING);
}

TEST_AFTER(leading, renewal_answered_with_the_own_tombstone_is_lost)
{
    renew(false);
    snprintf(stored, sizeof stored, "R 1 %llx 1 n1 %032x", (unsigned long long)l.pair.attempt, 1);
    out.count = out.used = 0;
    muster_lease_script_done(&l, now, span(), &out);
    assert_int_equal(out.at[0].arg[2], MUSTER_LOST_RECORD_GONE);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
}

TEST_AFTER(leading, own_attempt_under_another_epoch_is_not_the_own_record)
{
    snprintf(stored, sizeof stored, "H 7 %llx 0 n1 %032x 0 0", (unsigned long long)l.pair.attempt,
             1);
    see();
    assert_int_equal(notes(MUSTER_NOTE_LEADER_LOST), 1);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
}

TEST_AFTER(set_up, record_that_is_too_long_is_never_taken_for_dead)
{
    static char absurd[4 * MUSTER_RECORD_MAX];
    memset(absurd, 'H', sizeof absurd);
    struct muster_lease_view v = {.voter = voter, .present = present};
    v.leader_text = (struct muster_bytes){(const uint8_t *)absurd, sizeof absurd};
    for (int i = 0; i < 3; i++) {
        now += config.lease_ttl;
        out.count = out.used = 0;
        muster_lease_polled(&l, now, &v, &out);
        assert_false(l.seen.is_dead);
    }
}

TEST_AFTER(leading, script_answered_with_what_is_no_record_is_lost)
{
    static char absurd[4 * MUSTER_RECORD_MAX];
    memset(absurd, '1', sizeof absurd);
    renew(false);
    out.count = out.used = 0;
    muster_lease_script_done(&l, now, (struct muster_bytes){(const uint8_t *)absurd, sizeof absurd},
                             &out);
    assert_int_equal(notes(MUSTER_NOTE_LEADER_LOST), 1);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
}

TEST_AFTER(set_up, late_acquire_that_left_no_record_leaves_nothing_to_release)
{
    now += config.lease_ttl;
    see();
    now = l.candidate.campaign_at;
    muster_lease_tick(&l, now, &out);
    run_script(false);
    muster_lease_step_down(&l, now, MUSTER_LOST_SHUTDOWN, 0, &out);
    assert_false(muster_lease_is_released(&l)); /* its end is not known yet */
    muster_lease_script_done(&l, now, muster_text_bytes("?"), &out);
    assert_int_equal(l.script.wanted, MUSTER_LEASE_NOTHING);
    assert_int_equal(l.record.release_at, MUSTER_NEVER);
    assert_true(muster_lease_is_released(&l));
}

TEST_AFTER(leading, renewal_that_fails_after_stepping_down_leaves_the_release_due)
{
    renew(false);
    muster_lease_step_down(&l, now, MUSTER_LOST_SHUTDOWN, MUSTER_SECOND, &out);
    muster_lease_script_failed(&l, now, false, &out);
    assert_int_equal(l.leader.renew_at, MUSTER_NEVER);
    assert_false(muster_lease_is_released(&l));
    now += MUSTER_SECOND;
    muster_lease_tick(&l, now, &out);
    assert_int_equal(l.script.wanted, MUSTER_LEASE_RELEASE);
    run_script(true);
    assert_true(muster_lease_is_released(&l));
}

TEST_AFTER(set_up, campaign_whose_time_comes_while_draining_or_led_is_dropped)
{
    now += config.lease_ttl;
    see();
    now = l.candidate.campaign_at;
    assert_true(now != MUSTER_NEVER);
    l.draining = true;
    muster_lease_tick(&l, now, &out);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
    assert_int_equal(l.candidate.campaign_at, MUSTER_NEVER);
    l.draining = false;
    see();
    assert_true(l.candidate.campaign_at != MUSTER_NEVER);
    l.seen.nobody_leads = false;
    now = l.candidate.campaign_at;
    muster_lease_tick(&l, now, &out);
    assert_int_equal(l.state, MUSTER_LEASE_IDLE);
}

TEST_AFTER(confirming, promise_of_another_that_fails_gives_no_attempt_up)
{
    write_slot(MUSTER_STATUS_OK);
    others_promise(0);
    see();
    assert_int_equal(l.state, MUSTER_LEASE_LEADING);
    l.voter.next = l.voter.durable; /* what the voter half was asked for under the own leadership */
    l.voter.writes = true;
    l.voter.next.epoch = l.known = 5;
    write_slot(MUSTER_STATUS_IOERROR);
    assert_int_equal(notes(MUSTER_NOTE_PROMISE_FAILED), 1);
    assert_int_equal(l.state, MUSTER_LEASE_LEADING);
}

static void leader_shows(const char *record)
{
    snprintf(stored, sizeof stored, "%s n2 %032x 0 0", record, 9);
    see();
}

/* A promise may be on the disk before its voter hears of it, or though the write has failed. */
TEST_AFTER(set_up, voter_with_a_new_promise_echoes_the_old_pair_no_more)
{
    now += config.lease_ttl;
    leader_shows("H 5 800005dc000000aa 0");
    write_slot(MUSTER_STATUS_OK);
    leader_shows("H 5 800005dc000000aa 1");
    assert_int_equal(l.voter.echo, 1);
    now += config.lease_ttl;
    leader_shows("H 6 800005dc000000bb 0");
    assert_int_equal(l.voter.next.epoch, 6);
    leader_shows("H 5 800005dc000000aa 2"); /* the store has gone back */
    write_slot(MUSTER_STATUS_IOERROR);
    leader_shows("H 5 800005dc000000aa 3");
    assert_int_equal(l.voter.echo, 1);
    now += config.renew_every + config.poll_every;
    muster_lease_tick(&l, now, &out); /* it writes what it stands for once more */
    assert_int_equal(l.voter.next.epoch, 5);
    write_slot(MUSTER_STATUS_OK);
    leader_shows("H 5 800005dc000000aa 4");
    assert_int_equal(l.voter.echo, 4);
}
