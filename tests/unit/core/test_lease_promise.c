/* SPDX-License-Identifier: Apache-2.0 */
/* A voter's promises and echoes, and how long it waits between two promises (R3, R4, R5). */
#include "tests/lib/lease_steps_fixture.h"

static void restart_with(struct muster_voter_state s)
{
    start_blank(&three_voters, MUSTER_AUTHORITY_VOTERS);
    s.known = s.epoch;
    muster_lease_restore(&l, &s);
}

static bool begins_to_promise(uint64_t epoch, uint64_t attempt, uint64_t counter)
{
    put_others_record(epoch, attempt, counter);
    poll_at(now);
    return muster_lease_writes(&l);
}

/* ---- promises ---- */

TEST_AFTER(under_voters, a_durable_promise_is_published_with_the_renewal_that_the_voter_has_read)
{
    assert_true(begins_to_promise(4, ATTEMPT, 6));
    muster_lease_write_again(&l);
    l.publish = l.wake = false;
    disk_takes();
    assert_true(l.publish);
    assert_true(l.wake);
    assert_int_equal(published().promise.epoch, 4);
    assert_int_equal(published().echo, 6);
    assert_true(muster_lease_has_written_again(&l));
}

TEST_AFTER(under_voters, a_voter_writes_one_promise_at_a_time)
{
    assert_true(begins_to_promise(4, ATTEMPT, 0));
    put_others_record(5, ATTEMPT, 0);
    poll_at(now);
    assert_int_equal(disk_takes().epoch, 4);
}

TEST_AFTER(under_voters, a_tombstone_gets_no_promise)
{
    put_others_record(4, ATTEMPT, 0);
    poll_at(now - 1);
    put_others_tombstone(4, "");
    poll_at(now + 1);
    assert_false(muster_lease_writes(&l));
}

TEST(a_record_that_has_stood_for_a_renew_every_gets_no_promise)
{
    for (muster_dur age = RENEW_EVERY - 1; age <= RENEW_EVERY; age++) {
        under_voters(state);
        put_others_record(4, ATTEMPT, 0);
        poll_at(now - age);
        poll_at(now + age);
        assert_int_equal(muster_lease_writes(&l), age < RENEW_EVERY);
    }
}

TEST_AFTER(under_voters, each_refused_promise_is_tried_again_after_a_renew_every)
{
    uint64_t counter = 0;
    assert_true(begins_to_promise(4, ATTEMPT, counter++));
    for (int round = 0; round < 2; round++) {
        disk_refuses();
        now += RENEW_EVERY - 1;
        assert_false(begins_to_promise(4, ATTEMPT, counter++));
        now++;
        assert_true(begins_to_promise(4, ATTEMPT, counter++));
    }
}

TEST(a_voter_that_withdraws_before_the_write_keeps_its_former_promise)
{
    restart_with((struct muster_voter_state){.epoch = 3000, .attempt = ATTEMPT});
    now += WAIT;
    assert_true(begins_to_promise(3001, ATTEMPT, 0));
    l.active = false;
    assert_int_equal(disk_takes().epoch, 3000);
}

/* ---- echoes ---- */

static int backing(void **state)
{
    under_voters(state);
    assert_true(begins_to_promise(4, ATTEMPT, 0));
    disk_takes();
    l.publish = false;
    return 0;
}

TEST_AFTER(backing, only_a_new_renewal_is_published)
{
    poll_at(now + 1);
    assert_false(l.publish);
    put_others_record(4, ATTEMPT, 1);
    poll_at(now + 1);
    assert_true(l.publish);
    assert_int_equal(published().echo, 1);
}

TEST_AFTER(backing, a_member_that_has_withdrawn_echoes_nothing)
{
    l.active = false;
    put_others_record(4, ATTEMPT, 1);
    poll_at(now);
    assert_int_equal(published().echo, 0);
}

TEST_AFTER(backing, a_damaged_record_is_not_echoed)
{
    put_others_record(4, ATTEMPT, 1);
    damage_record();
    poll_at(now);
    assert_int_equal(published().echo, 0);
}

/* ---- the wait ---- */

TEST_AFTER(backing, the_tombstone_of_the_promised_pair_ends_the_wait)
{
    const muster_time promised = now;
    put_others_tombstone(4, "");
    poll_at(now + SECONDS(1));
    assert_int_equal(muster_lease_wait_end(&l), promised);
}

TEST_AFTER(under_store, under_the_store_a_voter_does_not_wait_after_its_start)
{
    assert_int_equal(muster_lease_wait_end(&l), START);
    assert_false(muster_lease_waits_until(&l, START + 1));
}

TEST(a_restarted_voter_waits_from_its_first_echo_even_if_that_is_of_the_acquire)
{
    restart_with((struct muster_voter_state){.epoch = 4, .attempt = ATTEMPT});
    put_others_record(4, ATTEMPT, 0);
    poll_at(START + SECONDS(2));
    assert_int_equal(muster_lease_wait_end(&l), now + WAIT);
}

TEST_AFTER(under_voters, the_echo_of_a_renewal_from_before_the_promise_does_not_shorten_the_wait)
{
    assert_true(begins_to_promise(4, ATTEMPT, 0));
    put_others_record(4, ATTEMPT, 1);
    poll_at(now + SECONDS(1));
    now += SECONDS(1);
    disk_takes();
    poll_at(now);
    assert_int_equal(published().echo, 1);
    assert_int_equal(muster_lease_wait_end(&l), now + WAIT);
}

TEST(a_voter_waits_for_the_longest_lease_that_its_state_tells_of)
{
    const uint64_t of_20s = muster_attempt_with_length(1, SECONDS(20));
    const struct {
        struct muster_voter_state state;
        muster_dur longest;
    } cases[] = {
        {{.epoch = 4}, TTL}, /* a floor, which is no lease */
        {{.epoch = 4, .length = SECONDS(30)}, SECONDS(30)},
        {{.epoch = 4, .attempt = of_20s}, SECONDS(20)},
        {{.epoch = 4, .attempt = of_20s, .length = SECONDS(30)}, SECONDS(30)},
        {{.epoch = 4, .attempt = muster_attempt_with_length(1, SECONDS(5))}, TTL},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        restart_with(cases[i].state);
        assert_int_equal(muster_lease_longest(&l), cases[i].longest);
        assert_int_equal(muster_lease_wait_end(&l), START + cases[i].longest / 100 * 101);
    }
}

TEST_AFTER(under_voters, the_stretched_wait_is_rounded_up)
{
    config.lease_ttl = TTL + 1;
    assert_int_equal(muster_lease_wait_end(&l), START + WAIT + 2);
}

TEST_AFTER(under_voters, a_wait_surely_lasts_for_the_own_lease_ttl_and_no_longer)
{
    config.lease_ttl = TTL - SECONDS(1); /* unlike any other time of the config */
    assert_true(muster_lease_waits_until(&l, START + config.lease_ttl));
    assert_false(muster_lease_waits_until(&l, START + config.lease_ttl + 1));
}

TEST_AFTER(under_voters, no_wait_lasts_after_the_tombstone_of_the_promised_pair)
{
    assert_true(begins_to_promise(4, ATTEMPT, 0));
    disk_takes();
    assert_true(muster_lease_waits_until(&l, now + SECONDS(2)));
    put_others_tombstone(4, "");
    poll_at(now + SECONDS(1));
    assert_false(muster_lease_waits_until(&l, now + SECONDS(1)));
}

TEST_AFTER(under_voters, a_stored_attempt_without_a_length_lasts_two_leases_and_at_least_15s)
{
    assert_int_equal(muster_lease_length_of(&l, BARE_ATTEMPT), 2 * TTL);
    config.lease_ttl = SECONDS(7);
    assert_int_equal(muster_lease_length_of(&l, BARE_ATTEMPT), SECONDS(15));
}
