/* SPDX-License-Identifier: Apache-2.0 */
/* A voter learns from the other voters' settings: their version, the longest lease, the authority,
 * and the facts that its disk must remember. */
#include "tests/lib/settings_fixture.h"

static const struct muster_cluster_memory *remembered(void)
{
    return &c->settings.memory.known;
}

/* n2 restarts twice in quick succession. n1 knows the settings of the first of these lives. A read
 * that was sent before n1 saw that life's record then brings the settings of the second. */
static void restart_during_a_read(const struct muster_member_settings *second)
{
    read_keys();
    begin_read();
    poll_store();
    member[N2].settings = *second;
    begin_restart(N2);
    answer_read();
    poll_store();
}

/* ---- the version ---- */

TEST_IN(three_voters, only_voters_with_settings_are_of_the_current_version)
{
    member[N3].has_settings = false;
    exchange();
    assert_true(settings_is_current(c, N1));
    assert_true(settings_is_current(c, N2));
    assert_false(settings_is_current(c, N3));
    assert_false(settings_is_current(c, N4));
}

TEST_IN(three_voters, voter_is_not_taken_for_an_old_one_before_the_keys_are_read)
{
    poll_store();
    poll_store();
    assert_true(settings_is_current(c, N2));
    assert_false(settings_is_current(c, N4)); /* no voter: it has no settings to read */
}

TEST_IN(three_voters, voter_without_settings_is_an_old_one_only_when_its_record_advances)
{
    member[N2].has_settings = false;
    member[N2].is_silent = true;
    exchange();
    assert_true(settings_is_current(c, N2));
    member[N2].is_silent = false;
    poll_store();
    assert_false(settings_is_current(c, N2));
}

TEST_IN(three_voters, voter_stays_current_while_it_restarts)
{
    exchange();
    begin_restart(N2);
    for (int round = 0; round < 2; round++) {
        exchange();
        assert_true(settings_is_current(c, N2));
    }
}

TEST_IN(three_voters, voter_that_goes_back_to_the_old_version_is_not_current)
{
    exchange();
    restart_without_settings(N2);
    exchange();
    assert_false(settings_is_current(c, N2));
}

/* ---- settings that are not read yet ---- */

TEST_IN(three_voters, present_voter_is_unread_until_a_read_is_answered)
{
    member[N3].is_up = false;
    poll_store();
    assert_int_equal(c->lease.others.unread, 1 << N2);
    begin_read();
    poll_store();
    assert_int_equal(c->lease.others.unread, 1 << N2);
    answer_read();
    poll_store();
    assert_int_equal(c->lease.others.unread, 0);
}

TEST_IN(three_voters, voter_of_the_old_version_is_not_unread)
{
    member[N2].has_settings = false;
    exchange();
    assert_int_equal(c->lease.others.unread, 0);
}

TEST_IN(three_voters, voter_is_unread_again_if_an_earlier_read_brings_its_next_life)
{
    restart_during_a_read(&member[N2].settings);
    assert_int_equal(c->lease.others.unread, 1 << N2);
}

/* ---- the longest lease ---- */

TEST_IN(three_voters, longest_lease_is_the_own_one_at_the_start)
{
    assert_int_equal(c->lease.others.longest, S(15));
}

TEST_IN(three_voters, longest_lease_is_the_longest_that_any_voter_backs_or_remembers)
{
    become_fit();
    member[N2].settings.longest = S(40);
    exchange();
    assert_int_equal(c->lease.others.longest, S(40));
    member[N3].settings.memory.leases = S(45);
    exchange();
    assert_int_equal(c->lease.others.longest, S(45));
}

TEST_IN(three_voters, only_a_voter_with_a_state_forgets_a_long_lease)
{
    member[N2].settings.longest = S(40);
    exchange();
    member[N2].settings.longest = S(15);
    exchange();
    assert_int_equal(c->lease.others.longest, S(40));
    become_fit();
    poll_store();
    assert_int_equal(c->lease.others.longest, S(15));
}

TEST_IN(three_voters, unmeasured_lease_of_an_old_voter_counts_as_twice_the_own)
{
    member[N3].has_settings = false;
    exchange();
    assert_int_equal(c->lease.others.longest, S(30));
    member[N2].settings.longest = S(40);
    become_fit();
    exchange();
    assert_int_equal(c->lease.others.longest, S(40));
}

TEST_IN(three_voters, lease_of_a_record_that_has_lost_its_settings_counts_as_unmeasured)
{
    exchange();
    begin_restart(N2);
    exchange();
    assert_int_equal(c->lease.others.longest, S(30));
}

TEST_IN(three_voters, lease_of_a_known_voter_counts_while_it_has_no_record)
{
    exchange();
    member[N2].is_up = false;
    begin_restart(N2);
    member[N2].settings.longest = S(40);
    exchange();
    assert_int_equal(c->lease.others.longest, S(40));
}

/* ---- the authority ---- */

TEST_IN(three_voters, silent_voter_with_another_authority_counts_while_its_lease_may_last)
{
    member[N2].settings.trusts_store = true;
    member[N2].settings.longest = S(50);
    exchange();
    const muster_time heard = now;
    member[N2].is_silent = true;
    for (muster_dur late = 0; late <= 1; late++) {
        settings_polled(c, heard + S(50) + late, &out);
        assert_int_equal(c->lease.others.authority_differs, late == 0);
    }
}

TEST_IN(three_voters, authority_of_a_former_life_does_not_count_for_an_old_voter)
{
    member[N2].settings.trusts_store = true;
    exchange();
    assert_true(c->lease.others.authority_differs);
    restart_without_settings(N2);
    exchange();
    assert_false(c->lease.others.authority_differs);
}

TEST_IN(three_voters, voter_that_never_had_settings_has_no_other_authority)
{
    config.authority = MUSTER_AUTHORITY_STORE;
    start();
    member[N2].is_up = member[N2].has_settings = false;
    exchange();
    assert_false(c->lease.others.authority_differs);
}

/* ---- the memory ---- */

TEST_IN(three_voters, longer_lease_ttl_of_another_voter_is_remembered)
{
    member[N2].settings.longest = S(40);
    exchange();
    assert_int_equal(remembered()->leases, 0);
    member[N2].settings.lease_ttl = S(20);
    exchange();
    assert_int_equal(remembered()->leases, S(20));
}

TEST_IN(three_voters, lease_ttl_is_remembered_only_with_the_record_of_its_incarnation)
{
    exchange();
    begin_restart(N2);
    member[N2].settings.lease_ttl = member[N2].settings.longest = S(20);
    exchange();
    assert_int_equal(remembered()->leases, 0);
    end_restart(N2);
    poll_store();
    assert_int_equal(remembered()->leases, S(20));
}

TEST_IN(three_voters, disk_is_remembered_if_its_voter_votes_or_asks_for_a_first_vote)
{
    static const struct {
        uint64_t before;
        enum muster_member_state state;
        bool has_settings, is_blank;
        uint64_t disk, after;
    } rows[] = {
        {0, MUSTER_MEMBER_ACTIVE, true, false, 72, 72},
        {0, MUSTER_MEMBER_UNFIT, true, true, 72, 72},
        {0, MUSTER_MEMBER_UNFIT, true, false, 72, 0},
        {0, MUSTER_MEMBER_ACTIVE, false, false, 0, MUSTER_DISK_UNKNOWN},
        {0, MUSTER_MEMBER_UNFIT, false, false, 0, 0},
        {55, MUSTER_MEMBER_ACTIVE, false, false, 0, 55},
        {55, MUSTER_MEMBER_UNFIT, true, true, 72, 55},
        {MUSTER_DISK_UNKNOWN, MUSTER_MEMBER_ACTIVE, true, false, 72, 72},
        {MUSTER_DISK_UNKNOWN, MUSTER_MEMBER_ACTIVE, true, false, 0, MUSTER_DISK_UNKNOWN},
        {MUSTER_DISK_UNKNOWN, MUSTER_MEMBER_UNFIT, true, true, 72, MUSTER_DISK_UNKNOWN},
    };
    for (size_t i = 0; i < COUNT(rows); i++) {
        start();
        c->settings.memory.known.voter[N2] = rows[i].before;
        member[N2].record.state = rows[i].state;
        member[N2].has_settings = rows[i].has_settings;
        member[N2].settings.is_blank = rows[i].is_blank;
        member[N2].settings.memory.disk = rows[i].disk;
        exchange();
        assert_int_equal(remembered()->voter[N2], rows[i].after);
    }
}

TEST_IN(three_voters, disk_is_remembered_only_with_the_record_of_its_incarnation)
{
    struct muster_member_settings second = member[N2].settings;
    second.is_blank = true;
    member[N2].record.state = MUSTER_MEMBER_UNFIT;
    restart_during_a_read(&second);
    assert_int_equal(remembered()->voter[N2], 0);
    end_restart(N2);
    poll_store();
    assert_int_equal(remembered()->voter[N2], 72);
}

TEST_IN(three_voters, blank_voter_does_not_remember_itself)
{
    load_disk(0, true);
    write_memory();
    exchange();
    assert_int_equal(remembered()->voter[N1], 0);
}

TEST_IN(three_voters, only_settings_that_stay_missing_cost_the_wait_for_the_default_lease)
{
    config.lease_ttl = S(5);
    start();
    exchange();
    begin_restart(N2);
    exchange();
    exchange();
    assert_int_equal(c->lease.others.longest, 2 * config.lease_ttl);
    start();
    member[N2].has_settings = false;
    for (int i = 0; i < 3; i++)
        exchange();
    assert_int_equal(c->lease.others.longest, S(15));
}
