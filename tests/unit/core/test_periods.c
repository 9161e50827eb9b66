/* SPDX-License-Identifier: Apache-2.0 */
/* The table of claimed periods: whatever it forgets, no period is given out twice. */
#include "core/random.h"
#include "core/recovery/claimed_periods.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

#define S(n) ((muster_dur)(n)*MUSTER_SECOND)
#define ALL  3800 /* bytes that are enough for a full table */

static struct muster_claimed_periods table;
static muster_time now;
static uint64_t intent;

static int set_up(void **state)
{
    table = (struct muster_claimed_periods){0};
    now = S(5);
    return 0;
}

/* A new claim of a job whose period is `length` seconds. */
static enum muster_period_answer claim(unsigned job, unsigned length, unsigned period)
{
    char id[32];
    (void)snprintf(id, sizeof id, "job%u:%x:%x", job, length, period);
    const struct muster_claimed_period c = muster_period_of(id, intent += 2, 0, now);
    return muster_periods_reserve(&table, now, &c);
}

/* Another leader, with another clock, continues from the ledger. */
static void fail_over(size_t room)
{
    char text[ALL + MUSTER_PERIODS_TEXT_MIN];
    struct muster_text t = muster_text_in(text, room + MUSTER_PERIODS_TEXT_MIN);
    (void)muster_periods_write(&table, now, room, 0, &t);
    assert_false(muster_text_is_cut(&t));
    (void)set_up(NULL);
    muster_periods_inherit(&table, now, muster_text_written(&t), 0, false);
}

TEST_AFTER(set_up, periods_of_a_job_are_independent_in_any_order)
{
    assert_int_equal(claim(1, 60, 8), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(1, 60, 7), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(1, 120, 7), MUSTER_PERIOD_RESERVED);
    fail_over(ALL);
    assert_int_equal(claim(1, 60, 7), MUSTER_PERIOD_TAKEN);
    assert_int_equal(claim(1, 60, 8), MUSTER_PERIOD_TAKEN);
}

TEST_AFTER(set_up, full_table_refuses_new_jobs_until_a_period_is_over)
{
    for (unsigned job = 0; job < MUSTER_PERIODS_MAX; job++)
        assert_int_equal(claim(job, 3600, 1), MUSTER_PERIOD_RESERVED);
    fail_over(ALL);
    now += S(3600);
    assert_int_equal(claim(999, 3600, 2), MUSTER_PERIOD_NO_ROOM);
    assert_int_equal(claim(0, 3600, 1), MUSTER_PERIOD_TAKEN);
    for (unsigned job = 0; job < MUSTER_PERIODS_MAX; job++)
        assert_int_equal(claim(job, 3600, 2), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(0, 3600, 1), MUSTER_PERIOD_CLOSED);
    now += S(3700) + MUSTER_PERIODS_MARGIN;
    assert_int_equal(claim(999, 3600, 3), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, frequent_job_leaves_room_for_others)
{
    for (unsigned period = 0; period < 1000; period++, now += S(1))
        assert_int_equal(claim(1, 1, period), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(2, 60, 1), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(1, 1, 500), MUSTER_PERIOD_CLOSED);
}

TEST_AFTER(set_up, call_from_the_future_blocks_no_later_period)
{
    assert_int_equal(claim(1, 86400, 9999), MUSTER_PERIOD_RESERVED);
    for (unsigned period = 1; period < 5; period++, now += S(86400))
        assert_int_equal(claim(1, 86400, period), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, period_that_did_not_fit_is_refused_until_it_is_over)
{
    assert_int_equal(claim(1, 3600, 1), MUSTER_PERIOD_RESERVED);
    fail_over(0);
    fail_over(0);
    now += S(3600);
    assert_int_equal(claim(1, 3600, 1), MUSTER_PERIOD_FORGOTTEN);
    assert_int_equal(claim(2, 60, 1), MUSTER_PERIOD_RESERVED);
    now += S(100) + MUSTER_PERIODS_MARGIN;
    assert_int_equal(claim(1, 3600, 2), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, ledger_without_a_table_keeps_the_own_and_a_damaged_one_casts_doubt)
{
    assert_int_equal(claim(1, 60, 1), MUSTER_PERIOD_RESERVED);
    muster_periods_inherit(&table, now, muster_text_bytes("ended 0"), 0, false);
    assert_int_equal(claim(1, 60, 1), MUSTER_PERIOD_TAKEN);
    assert_int_equal(claim(2, 60, 1), MUSTER_PERIOD_RESERVED);
    muster_periods_inherit(&table, now, muster_text_bytes("@once:0000short 0"), 0, false);
    assert_int_equal(claim(3, 60, 1), MUSTER_PERIOD_FORGOTTEN);
    (void)set_up(NULL);
    muster_periods_inherit(&table, now, muster_text_bytes(""), 0, true);
    assert_int_equal(claim(3, 60, 1), MUSTER_PERIOD_FORGOTTEN);
}

TEST_AFTER(set_up, inherited_period_is_stored_again_before_it_counts)
{
    const struct muster_claimed_period c = muster_period_of("report", 8, 0, now);
    assert_true(muster_periods_settle(&table, &c, 0)); /* there is nothing to store yet */
    assert_int_equal(muster_periods_reserve(&table, now, &c), MUSTER_PERIOD_RESERVED);
    fail_over(ALL);
    assert_true(muster_periods_has(&table, &c));
    assert_false(muster_periods_settle(&table, &c, 9));
    assert_true(table.news);
    muster_periods_entrusted(&table, 10);
    assert_false(muster_periods_settle(&table, &c, 9));
    assert_true(muster_periods_settle(&table, &c, 10));
}

TEST_AFTER(set_up, random_calls_and_failovers_never_reserve_a_period_twice)
{
    enum { JOBS = 110, LENGTH = 300, STEPS = 20000, LATE = 2 };
    static bool reserved[JOBS][STEPS / LENGTH + LATE + 1];
    struct muster_random r = {1};
    unsigned count = 0;
    for (unsigned second = 0; second < STEPS; second++, now += S(1)) {
        const unsigned job = (unsigned)muster_random_below(&r, JOBS);
        const unsigned period = second / LENGTH + (unsigned)muster_random_below(&r, LATE);
        if (claim(job, LENGTH, period) == MUSTER_PERIOD_RESERVED) {
            assert_false(reserved[job][period]);
            reserved[job][period] = true;
            count++;
        }
        if (muster_random_below(&r, 200) == 0)
            fail_over(muster_random_below(&r, 20) == 0 ? ALL / 2 : ALL);
    }
    assert_true(count > 1000);
}

/* ---- a full table ---- */

#define DAY 86400

static void fill(unsigned length, unsigned period)
{
    for (unsigned job = 0; table.count < MUSTER_PERIODS_MAX; job++, now += S(1))
        assert_int_equal(claim(job, length, period), MUSTER_PERIOD_RESERVED);
}

/* The table as release 0.10.0 reads it, and writes it again. */
static void pass_through_older_leader(void)
{
    char text[ALL + MUSTER_PERIODS_TEXT_MIN];
    struct muster_text t = muster_text_in(text, sizeof text);
    (void)muster_periods_write(&table, now, ALL, 0, &t);
    *strstr(text, " @jobs:") = 0;
    muster_periods_inherit(&table, now, muster_text_bytes(text), 0, false);
}

TEST_AFTER(set_up, jobs_of_the_most_frequent_length_make_way_and_do_not_run_again)
{
    fill(100 * DAY, 208);
    assert_int_equal(claim(500, 100 * DAY, 208), MUSTER_PERIOD_NO_ROOM);
    for (unsigned job = 0; job < 40; job++)
        assert_int_equal(claim(job, DAY, 20800), MUSTER_PERIOD_RESERVED);
    fail_over(ALL);
    assert_int_equal(claim(0, 7 * DAY, 100), MUSTER_PERIOD_RESERVED);
    for (unsigned job = 0; job < MUSTER_PERIODS_MAX; job++)
        assert_int_not_equal(claim(job, 100 * DAY, 208), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(0, 100 * DAY, 207), MUSTER_PERIOD_NO_ROOM);
    now += S(2 * DAY);
    assert_int_equal(claim(0, 100 * DAY, 208), MUSTER_PERIOD_NO_ROOM);
    assert_int_equal(claim(0, 100 * DAY, 209), MUSTER_PERIOD_RESERVED);
    now += S(102 * DAY);
    assert_int_equal(claim(1, 100 * DAY, 208), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, job_with_an_entry_is_not_taken_for_a_merged_one)
{
    assert_int_equal(claim(500, DAY, 7), MUSTER_PERIOD_RESERVED);
    table.at[0].period = 10; /* so that it is not the first to be merged */
    fill(DAY, 8);
    assert_int_equal(claim(0, 60, 1), MUSTER_PERIOD_RESERVED);
    table.at[0].period = 8;
    assert_int_equal(claim(501, DAY, 8), MUSTER_PERIOD_NO_ROOM);
    assert_int_equal(claim(500, DAY, 8), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, entries_of_unknown_length_make_way_for_shorter_periods)
{
    fill(100 * DAY, 208);
    pass_through_older_leader();
    assert_int_equal(claim(0, 100 * DAY, 207), MUSTER_PERIOD_NO_ROOM);
    assert_int_equal(claim(0, DAY, 20800), MUSTER_PERIOD_RESERVED);
    for (unsigned job = 0; job < MUSTER_PERIODS_MAX; job++)
        assert_int_not_equal(claim(job, 100 * DAY, 208), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, older_leader_doubts_every_period_beside_a_merged_entry)
{
    fill(100 * DAY, 208);
    assert_int_equal(claim(0, DAY, 20800), MUSTER_PERIOD_RESERVED);
    pass_through_older_leader();
    assert_true(table.doubt_until > now + S(190 * DAY));
}

TEST_AFTER(set_up, ledger_with_little_room_blocks_only_the_most_frequent_length)
{
    fill(100 * DAY, 208);
    fail_over(ALL / 4);
    assert_int_equal(claim(0, 7 * DAY, 3000), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(0, 100 * DAY, 208), MUSTER_PERIOD_NO_ROOM);
}

TEST_AFTER(set_up, names_are_passed_on_as_far_as_they_fit)
{
    fill(DAY, 1);
    fail_over(MUSTER_PERIODS_MAX * 31 + 12);
    assert_int_equal(table.count, MUSTER_PERIODS_MAX);
    assert_string_equal(table.at[1].name, "job1");
    assert_string_equal(table.at[2].name, "");
    assert_int_equal(table.at[99].length, DAY);
}

TEST_AFTER(set_up, damaged_name_casts_doubt_on_the_table)
{
    const char sizes[] = {'9', '?'}; /* more than is left, and no digit */
    for (size_t i = 0; i < sizeof sizes; i++, (void)set_up(NULL)) {
        char text[ALL];
        struct muster_text t = muster_text_in(text, sizeof text);
        assert_int_equal(claim(1, DAY, 1), MUSTER_PERIOD_RESERVED);
        (void)muster_periods_write(&table, now, 100, 0, &t);
        strstr(text, "job1")[-1] = sizes[i];
        muster_periods_inherit(&table, now, muster_text_bytes(text), 0, false);
        assert_int_equal(claim(1, DAY, 1), MUSTER_PERIOD_FORGOTTEN);
    }
}

TEST_AFTER(set_up, removal_of_the_last_job_replaces_the_table_of_a_former_leader)
{
    char text[ALL];
    struct muster_text t = muster_text_in(text, sizeof text);
    assert_int_equal(claim(1, DAY, 1), MUSTER_PERIOD_RESERVED);
    assert_int_equal(claim(1, DAY, 2), MUSTER_PERIOD_RESERVED);
    assert_int_equal(muster_periods_takes_place(&table, 0, now), false);
    assert_int_equal(muster_periods_takes_place(&table, 1, now), true);
    const struct muster_claimed_periods former = table;
    assert_int_equal(muster_periods_remove(&table, table.at[0].job + 1), 0);
    assert_int_equal(muster_periods_remove(&table, table.at[0].job), 2);
    muster_periods_entrusted(&table, 9);
    assert_int_equal(table.removal, 9);
    fail_over(ALL);
    assert_true(muster_periods_are_kept(&table, now));
    (void)muster_periods_write(&table, now, 100, 0, &t);
    table = former;
    muster_periods_inherit(&table, now, muster_text_written(&t), 0, false);
    assert_int_equal(claim(1, DAY, 2), MUSTER_PERIOD_RESERVED);
}

TEST_AFTER(set_up, random_lengths_and_clocks_never_reserve_a_period_twice)
{
    enum { JOBS = 70, LENGTHS = 3, PERIODS = 4, ROUNDS = 30, STEPS = 550 };
    struct muster_random r = {2};
    unsigned merged = 0;
    for (unsigned round = 0; round < ROUNDS; round++, (void)set_up(NULL)) {
        bool reserved[JOBS][LENGTHS][PERIODS] = {0};
        for (unsigned step = 0; step < STEPS; step++, now += S(1)) {
            const unsigned job = (unsigned)muster_random_below(&r, JOBS);
            const unsigned length = (unsigned)muster_random_below(&r, LENGTHS);
            const unsigned period = (unsigned)muster_random_below(&r, PERIODS);
            if (claim(job, DAY << length, period) == MUSTER_PERIOD_RESERVED) {
                assert_false(reserved[job][length][period]);
                reserved[job][length][period] = true;
            }
            if (step == round * 5)
                pass_through_older_leader();
            if (muster_random_below(&r, 100) == 0)
                fail_over(ALL / (1 + muster_random_below(&r, 2)));
        }
        for (uint32_t i = 0; i < table.count; i++)
            merged += muster_period_merged_jobs(&table.at[i]) > 0;
    }
    assert_true(merged > ROUNDS);
}
