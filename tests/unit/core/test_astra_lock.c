/* SPDX-License-Identifier: Apache-2.0 */
/* The legacy wire's lock as one member sees it: how long it may rely on the lock, and what each end
 * of a script does. */
#include <string.h>

#include "core/flat.h"
#include "core/legacy_wire/astra_lock.h"
#include "tests/lib/unit_test.h"

#define S(count) ((muster_time)(count)*MUSTER_SECOND)
#define NOW      S(1000)

static struct muster_config config;
static struct muster_astra_lock l;
static uint8_t room[256];
static struct muster_flat_writer w;

static enum muster_astra_holder holder;

static enum muster_astra_news shows(muster_time asked, enum muster_astra_holder whom)
{
    holder = whom;
    return muster_astra_lock_seen(&l, asked, &holder, muster_text_bytes(""));
}

static int set_up(void **state)
{
    muster_config_defaults(&config);
    muster_config_finish(&config);
    muster_astra_lock_init(&l, &config);
    muster_astra_lock_start(&l, (struct muster_incarnation){1, 2});
    shows(S(1), MUSTER_ASTRA_NOBODY);
    return 0;
}

static struct muster_bytes integer(int64_t value)
{
    w = muster_flat_writer_in(room, sizeof room);
    muster_flat_integer(&w, value);
    return muster_flat_written(&w);
}

static struct muster_bytes text(const char *value)
{
    w = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&w, MUSTER_FLAT_BULK, value);
    return muster_flat_written(&w);
}

static struct muster_bytes two(const char *seconds, const char *rest)
{
    w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 2);
    muster_flat_text(&w, MUSTER_FLAT_BULK, seconds);
    muster_flat_text(&w, MUSTER_FLAT_BULK, rest);
    return muster_flat_written(&w);
}

static void take(muster_time sent)
{
    muster_astra_lock_take(&l);
    muster_astra_lock_sent(&l, sent);
    assert_int_equal(muster_astra_lock_done(&l, two("1767225600", "42")), MUSTER_ASTRA_TAKEN);
}

static enum muster_astra_news seen(muster_time asked, const char *attempt)
{
    holder = MUSTER_ASTRA_OWN;
    return muster_astra_lock_seen(&l, asked, &holder, muster_text_bytes(attempt));
}

static void take_again(muster_time sent)
{
    muster_astra_lock_drop(&l, MUSTER_NEVER);
    take(sent);
}

static muster_dur usable(void)
{
    return MUSTER_ASTRA_LOCK_TTL - muster_config_margin_min(MUSTER_ASTRA_LOCK_TTL,
                                                            config.max_clock_drift_ppm,
                                                            config.stop_time);
}

TEST_AFTER(set_up, lock_holds_from_the_sending_and_with_a_margin)
{
    assert_true(muster_astra_lock_is_idle(&l));
    assert_true(muster_astra_lock_deadline(&l) == MUSTER_NEVER);
    take(NOW);
    assert_true(l.held && l.until == NOW + usable());
    assert_true(l.taken == UINT64_C(1767225600000042));
    assert_true(muster_astra_lock_deadline(&l) == NOW + MUSTER_ASTRA_RENEW_EVERY);
}

TEST_AFTER(set_up, lock_of_another_is_not_taken)
{
    muster_astra_lock_take(&l);
    muster_astra_lock_sent(&l, NOW);
    assert_int_equal(muster_astra_lock_done(&l, text("n2")), MUSTER_ASTRA_SAME);
    assert_false(l.held);
    assert_true(muster_astra_lock_is_idle(&l));
    for (int i = 0; i < 4; i++) { /* answers of another form are no time */
        muster_astra_lock_take(&l);
        muster_astra_lock_sent(&l, NOW);
        struct muster_bytes answer = i == 0   ? integer(1)
                                     : i == 1 ? two("x", "1")
                                     : i == 2 ? two("1", "-1")
                                              : (struct muster_bytes){NULL, 0};
        assert_int_equal(muster_astra_lock_done(&l, answer), MUSTER_ASTRA_SAME);
        assert_false(l.held);
    }
    muster_astra_lock_take(&l);
    muster_astra_lock_sent(&l, NOW);
    assert_int_equal(muster_astra_lock_done(&l, two("99999999999999999", "1")), MUSTER_ASTRA_TAKEN);
    assert_true(l.taken == 0); /* a clock beyond all epochs tells nothing */
}

TEST_AFTER(set_up, renewal_extends_from_its_sending)
{
    take(NOW);
    muster_astra_lock_tick(&l, NOW + MUSTER_ASTRA_RENEW_EVERY - 1);
    assert_int_equal(l.script, MUSTER_ASTRA_NOTHING);
    muster_astra_lock_tick(&l, NOW + MUSTER_ASTRA_RENEW_EVERY);
    assert_int_equal(l.script, MUSTER_ASTRA_RENEW);
    muster_astra_lock_sent(&l, NOW + S(16));
    assert_true(muster_astra_lock_deadline(&l) == NOW + usable()); /* the old one, meanwhile */
    assert_int_equal(muster_astra_lock_done(&l, integer(1)), MUSTER_ASTRA_EXTENDED);
    assert_true(l.until == NOW + S(16) + usable() && l.renewals == 1);
}

TEST_AFTER(set_up, renewal_of_what_is_gone_loses_the_lock)
{
    take(NOW);
    muster_astra_lock_tick(&l, NOW + S(15));
    muster_astra_lock_sent(&l, NOW + S(15));
    assert_int_equal(muster_astra_lock_done(&l, integer(0)), MUSTER_ASTRA_LOST);
    assert_false(l.held);
    assert_true(l.until == 0 && muster_astra_lock_is_idle(&l)); /* nothing to give back */
}

TEST_AFTER(set_up, answer_that_is_no_yes_loses_the_lock)
{
    for (int i = 0; i < 3; i++) {
        take(NOW);
        muster_astra_lock_tick(&l, NOW + S(15));
        muster_astra_lock_sent(&l, NOW + S(15));
        struct muster_bytes answer = i == 0   ? text("1")
                                     : i == 1 ? integer(2)
                                              : (struct muster_bytes){NULL, 0};
        assert_int_equal(muster_astra_lock_done(&l, answer), MUSTER_ASTRA_LOST);
        assert_false(l.held);
        set_up(state);
    }
}

TEST_AFTER(set_up, failed_renewal_is_repeated_at_its_pace)
{
    take(NOW);
    muster_astra_lock_tick(&l, NOW + S(15));
    muster_astra_lock_sent(&l, NOW + S(15));
    muster_astra_lock_failed(&l, false);
    muster_astra_lock_tick(&l, NOW + S(15) + config.poll_every - 1);
    assert_int_equal(l.script, MUSTER_ASTRA_NOTHING);
    muster_astra_lock_tick(&l, NOW + S(15) + config.poll_every);
    assert_int_equal(l.script, MUSTER_ASTRA_RENEW);
    muster_astra_lock_sent(&l, NOW + S(17));
    muster_astra_lock_failed(&l, true); /* of unknown outcome: read first */
    muster_astra_lock_tick(&l, NOW + S(25));
    assert_int_equal(l.script, MUSTER_ASTRA_NOTHING);
    assert_true(muster_astra_lock_deadline(&l) == l.until);
    assert_int_equal(seen(NOW + S(16), l.attempt), MUSTER_ASTRA_SAME);
    assert_true(l.must_read); /* that reading was sent before */
    assert_int_equal(seen(NOW + S(25), l.attempt), MUSTER_ASTRA_SAME);
    muster_astra_lock_tick(&l, NOW + S(25));
    assert_int_equal(l.script, MUSTER_ASTRA_RENEW);
}

TEST_AFTER(set_up, refused_take_waits)
{
    muster_astra_lock_take(&l);
    muster_astra_lock_sent(&l, NOW);
    muster_astra_lock_failed(&l, false);
    assert_true(l.take_from == NOW + config.poll_every && muster_astra_lock_is_idle(&l));
    assert_false(l.must_read);
}

TEST_AFTER(set_up, reading_that_shows_another_loses_the_lock)
{
    take(NOW);
    assert_int_equal(shows(NOW - 1, MUSTER_ASTRA_NOBODY), MUSTER_ASTRA_SAME);
    assert_true(l.held); /* it was sent before the lock was taken */
    assert_int_equal(shows(NOW + S(1), MUSTER_ASTRA_OTHER), MUSTER_ASTRA_LOST);
    assert_int_equal(shows(NOW + S(2), MUSTER_ASTRA_OTHER), MUSTER_ASTRA_SAME);
}

/* Its own name, with an attempt that is not its own: a second process has taken the lock. */
TEST_AFTER(set_up, lock_that_a_twin_has_taken_is_left_to_it)
{
    static const char *const attempts[] = {"00000000000000030000000000000004.1", ""};
    for (int i = 0; i < 4; i++) {
        const char *twins = attempts[i / 2];
        set_up(state);
        take(NOW);
        assert_string_equal(l.attempt, "00000000000000010000000000000002.1");
        assert_int_equal(seen(NOW + S(1), l.attempt), MUSTER_ASTRA_SAME);
        if (i % 2) { /* the renewal finds out first */
            muster_astra_lock_tick(&l, NOW + S(15));
            muster_astra_lock_sent(&l, NOW + S(15));
            assert_int_equal(muster_astra_lock_done(&l, integer(0)), MUSTER_ASTRA_LOST);
        }
        assert_int_equal(seen(NOW + S(16), twins), i % 2 ? MUSTER_ASTRA_SAME : MUSTER_ASTRA_LOST);
        assert_int_equal(holder, MUSTER_ASTRA_OTHER);
        assert_false(l.held || l.stands);
        assert_int_equal(seen(NOW + S(17), twins), MUSTER_ASTRA_SAME);
        assert_int_equal(holder, MUSTER_ASTRA_OTHER);
        seen(NOW + S(18), "00000000000000050000000000000006.1"); /* the twin has restarted */
        assert_int_equal(holder, MUSTER_ASTRA_OTHER);
    }
}

/* A late reading changes nothing; one's own old attempt is taken again. */
TEST_AFTER(set_up, late_reading_says_nothing)
{
    take(NOW);
    take_again(NOW + S(3));
    assert_string_equal(l.beside, "00000000000000010000000000000002.2");
    assert_int_equal(seen(NOW + S(2), ""), MUSTER_ASTRA_SAME);
    assert_string_equal(l.beside, l.attempt);
    assert_int_equal(seen(NOW + S(4), "00000000000000010000000000000002.1"), MUSTER_ASTRA_LOST);
    assert_int_equal(holder, MUSTER_ASTRA_OWN);
}

TEST_AFTER(set_up, dropped_lock_is_released_when_it_is_due)
{
    take(NOW);
    muster_astra_lock_drop(&l, NOW + S(2));
    assert_false(l.held || muster_astra_lock_is_idle(&l));
    assert_true(muster_astra_lock_deadline(&l) == NOW + S(2));
    muster_astra_lock_tick(&l, NOW + S(2));
    assert_int_equal(l.script, MUSTER_ASTRA_RELEASE);
    muster_astra_lock_sent(&l, NOW + S(2));
    assert_int_equal(muster_astra_lock_done(&l, integer(1)), MUSTER_ASTRA_RELEASED);
    assert_true(muster_astra_lock_is_idle(&l));
    muster_astra_lock_clear(&l); /* what was found in the store */
    muster_astra_lock_sent(&l, NOW + S(3));
    assert_int_equal(muster_astra_lock_done(&l, integer(0)), MUSTER_ASTRA_SAME);
}

/* A renewal is under way when the lock is dropped: its end changes nothing, then it is released. */
TEST_AFTER(set_up, lock_that_is_dropped_stays_dropped)
{
    take(NOW);
    muster_astra_lock_tick(&l, NOW + S(15));
    muster_astra_lock_sent(&l, NOW + S(15));
    muster_astra_lock_drop(&l, NOW + S(15));
    assert_int_equal(muster_astra_lock_done(&l, integer(1)), MUSTER_ASTRA_SAME);
    assert_true(!l.held && l.until == 0);
    muster_astra_lock_tick(&l, NOW + S(15));
    assert_int_equal(l.script, MUSTER_ASTRA_RELEASE);
}

TEST_AFTER(set_up, release_after_an_unknown_outcome_is_left_to_the_next_reading)
{
    take(NOW);
    muster_astra_lock_tick(&l, NOW + S(15));
    muster_astra_lock_sent(&l, NOW + S(15));
    muster_astra_lock_failed(&l, true);
    muster_astra_lock_drop(&l, NOW + S(16));
    muster_astra_lock_tick(&l, NOW + S(16));
    assert_true(muster_astra_lock_is_idle(&l) && l.must_read);
}
