/* SPDX-License-Identifier: Apache-2.0 */
/* A voter with a blank disk gets a vote when enough other voters remember that very disk (R7). */
#include "core/coordinator/newcomer.h"
#include "tests/lib/settings_fixture.h"

#define WAITS        MUSTER_NOTE_NEWCOMER_WAITS
#define UNFIT        MUSTER_NOTE_VOTER_UNFIT
#define ANOTHER_DISK 55

static uint64_t own_disk(void)
{
    return c->settings.memory.known.disk;
}

/* n1 starts with a blank disk in a cluster that has had a leader. */
static void start_blank(void)
{
    start();
    load_disk(0, true);
    write_memory();
    muster_lease_heard(&c->lease, now, 7, &out);
}

static void blank_among(uint32_t voters)
{
    configure(voters);
    start_blank();
}

static int blank_among_three(void **state)
{
    blank_among(3);
    return 0;
}

static int blank_among_five(void **state)
{
    blank_among(5);
    return 0;
}

/* The voters from `first` to `last` remember n1 with this disk. */
static void remember(uint32_t first, uint32_t last, uint64_t disk)
{
    for (uint32_t i = first; i <= last; i++)
        member[i].settings.memory.voter[N1] = disk;
}

/* True if n1 writes its first voter state after the next exchange. */
static bool is_admitted(void)
{
    exchange();
    newcomer_check(c, now, &(struct muster_lease_view){0}, &out);
    return muster_lease_writes(&c->lease);
}

static void check_after(muster_dur pause)
{
    now += pause;
    newcomer_check(c, now, &(struct muster_lease_view){0}, &out);
}

static bool is_forming(void)
{
    return muster_coordinator_redis.standing(c, now).forming;
}

/* ---- admission ---- */

TEST_IN(blank_among_three, majority_of_all_voters_must_remember_the_disk_and_of_two_the_other)
{
    static const struct {
        uint32_t voters, needed;
    } rows[] = {{2, 1}, {3, 2}, {4, 3}, {5, 3}};
    for (size_t i = 0; i < COUNT(rows); i++) {
        blank_among(rows[i].voters);
        remember(N2, rows[i].needed - 1, own_disk());
        assert_false(is_admitted());
        remember(N2, rows[i].needed, own_disk());
        assert_true(is_admitted());
        assert_int_equal(muster_lease_to_write(&c->lease)->epoch, 7);
    }
}

TEST_IN(blank_among_three, admitted_voter_writes_one_state_and_does_not_say_that_it_waits)
{
    assert_false(is_admitted());
    now += S(10);
    remember(N2, N3, own_disk());
    assert_true(is_admitted());
    assert_true(is_admitted());
    assert_int_equal(out.count, 0);
}

TEST_IN(blank_among_three, only_bootstrap_all_founds_a_cluster_that_knows_no_epoch)
{
    for (int all = 0; all < 2; all++) {
        config.bootstrap = all ? MUSTER_BOOTSTRAP_ALL : MUSTER_BOOTSTRAP_NO;
        start();
        load_disk(0, true);
        write_memory();
        remember(N2, N3, own_disk());
        assert_int_equal(is_admitted(), all);
    }
}

TEST_IN(blank_among_three, voter_with_a_damaged_state_is_no_newcomer)
{
    start();
    load_disk(0, false);
    write_memory();
    muster_lease_heard(&c->lease, now, 7, &out);
    remember(N2, N3, own_disk());
    assert_false(is_admitted());
}

TEST_IN(blank_among_three, nobody_is_admitted_before_its_disk_has_its_id)
{
    start();
    load_disk(0, true);
    muster_lease_heard(&c->lease, now, 7, &out);
    assert_false(is_admitted());
    remember(N2, N3, own_disk());
    assert_false(is_admitted());
}

TEST_IN(blank_among_five, voter_that_leaves_the_electorate_is_not_admitted)
{
    place.generation = 2;
    place.leaving = 1 << N1;
    start_blank();
    remember(N2, N5, own_disk());
    assert_false(is_admitted());
}

TEST_IN(blank_among_five, memory_of_a_voter_that_leaves_the_electorate_does_not_count)
{
    place.generation = 2;
    place.leaving = 1 << N2;
    start_blank();
    remember(N2, N4, own_disk());
    assert_false(is_admitted());
    remember(N5, N5, own_disk());
    assert_true(is_admitted());
}

TEST_IN(blank_among_three, memory_of_an_absent_or_restarting_voter_does_not_count)
{
    for (int row = 0; row < 4; row++) {
        const bool is_absent = row & 1, has_another = row & 2;
        start_blank();
        remember(N2, N2, own_disk());
        assert_false(is_admitted());
        remember(N3, N3, has_another ? ANOTHER_DISK : own_disk());
        if (is_absent)
            member[N3].is_up = false;
        else
            begin_restart(N3);
        assert_false(is_admitted());
        check_after(S(10));
        assert_int_equal(notes(UNFIT), 0);
        assert_string_equal(text_of(note(WAITS, 0)), "no vote yet; waits for n3");
    }
}

/* ---- a lost disk ---- */

TEST_IN(blank_among_five, disk_is_lost_once_too_few_voters_are_left_to_remember_this_one)
{
    remember(N2, N2, ANOTHER_DISK);
    assert_false(is_admitted());
    assert_int_equal(notes(UNFIT), 0);
    assert_true(is_forming());
    remember(N3, N3, MUSTER_DISK_UNKNOWN);
    assert_false(is_admitted());
    check_after(S(10));
    assert_int_equal(notes(UNFIT), 1);
    assert_int_equal(notes(WAITS), 0);
    assert_false(is_forming());
}

TEST_IN(blank_among_three, single_voter_with_a_blank_disk_and_bootstrap_false_needs_an_operator)
{
    blank_among(1);
    c->bootstrap = false;
    assert_false(is_admitted());
    assert_int_equal(notes(UNFIT), 1);
}

TEST_IN(blank_among_three, single_voter_that_may_found_the_cluster_has_not_lost_its_disk)
{
    configure(1);
    start();
    c->bootstrap = true;
    load_disk(0, true);
    write_memory();
    check_after(0);
    assert_int_equal(notes(UNFIT), 0);
    assert_true(is_forming());
}

/* ---- the log ---- */

TEST_IN(blank_among_five, newcomer_says_after_two_heartbeats_for_whom_it_waits)
{
    remember(N3, N3, own_disk());
    assert_false(is_admitted());
    check_after(S(10) - 1);
    assert_int_equal(notes(WAITS), 0);
    check_after(1);
    assert_string_equal(text_of(note(WAITS, 0)), "no vote yet; waits for n2 n4 n5");
    assert_int_equal(note(WAITS, 0)->arg[0], 1);
    assert_int_equal(note(WAITS, 0)->arg[1], 3);
}

TEST_IN(blank_among_five, newcomer_says_it_again_only_when_another_voter_remembers_it)
{
    assert_false(is_admitted());
    for (uint32_t listed_by = 0; listed_by < 3; listed_by++) {
        remember(N2, listed_by, own_disk());
        assert_false(is_admitted());
        check_after(S(10));
        check_after(S(10));
        assert_int_equal(notes(WAITS), listed_by + 1);
        assert_int_equal(note(WAITS, listed_by)->arg[0], listed_by);
    }
}

TEST_IN(blank_among_three, voter_that_may_found_the_cluster_does_not_say_that_it_waits)
{
    c->bootstrap = true;
    assert_false(is_admitted());
    check_after(S(10));
    assert_int_equal(notes(WAITS), 0);
}

/* ---- with a vote ---- */

TEST_IN(blank_among_three, voter_with_a_vote_remembers_itself_and_what_the_others_remember)
{
    place.count = place.voters;
    start_blank();
    member[N3].is_up = false;
    member[N2].settings.memory.voter[N3] = 73;
    exchange();
    newcomer_has_vote(c);
    const struct muster_cluster_memory expected = {own_disk(), .voter = {own_disk(), 72, 73},
                                                   .under_voters = 1};
    assert_memory_equal(&c->settings.memory.known, &expected, sizeof expected);
    assert_false(is_forming());
}

TEST_IN(blank_among_three, memory_of_a_restarting_voter_is_not_taken_over)
{
    member[N3].is_up = false;
    member[N2].settings.memory.voter[N3] = 73;
    exchange();
    begin_restart(N2);
    exchange();
    newcomer_has_vote(c);
    assert_int_equal(c->settings.memory.known.voter[N3], 0);
}

TEST_IN(blank_among_three, largest_cluster_takes_over_only_the_memories_of_its_voters)
{
    configure(MUSTER_VOTERS_MAX);
    place.count = MEMBERS_MAX;
    start_blank();
    member[N3].is_up = false;
    exchange();
    struct muster_cluster_memory expected = c->settings.memory.known;
    expected.voter[N1] = own_disk();
    newcomer_has_vote(c);
    assert_memory_equal(&c->settings.memory.known, &expected, sizeof expected);
}

TEST_IN(blank_among_three, former_voter_leaves_its_memory_as_it_is)
{
    const struct muster_cluster_memory before = {.disk = 74, .voter = {71, 72, 73}};
    place.index = N4;
    start();
    c->settings.memory.known = before;
    newcomer_has_vote(c);
    assert_memory_equal(&c->settings.memory.known, &before, sizeof before);
}

TEST_IN(blank_among_three, voter_that_may_found_the_cluster_is_admitted_like_any_other)
{
    c->bootstrap = true;
    remember(N2, N3, own_disk());
    assert_true(is_admitted());
}

TEST_IN(blank_among_three, newcomer_that_all_remember_says_that_the_cluster_needs_a_founder)
{
    start();
    load_disk(0, true);
    write_memory();
    remember(N2, N3, own_disk());
    assert_false(is_admitted());
    check_after(S(60));
    assert_int_equal(out.count, 1);
    assert_true(muster_text_equal(
        out.at[0].data, "no vote yet; the cluster has never had a leader, and needs `bootstrap`"));
}
