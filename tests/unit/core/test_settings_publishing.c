/* SPDX-License-Identifier: Apache-2.0 */
/* The keys with the voters' settings: what a voter writes to its own, and when it writes and reads
 * them. */
#include "tests/lib/settings_fixture.h"

/* The own settings after the next read of the keys, which shows whether they are out of date. */
static const struct muster_member_settings *published(void)
{
    c->members.polled = now;
    read_keys();
    advance();
    return &member[N1].settings;
}

/* The time from a read of the keys that is sent now to the next one. */
static muster_dur pause_after_read(void)
{
    assert_true(advance().reads_keys);
    answer_read();
    return settings_deadline(c) - now;
}

static void lose_own_record(void)
{
    member[N1].is_up = true;
    poll_store();
    member[N1].is_up = false;
    poll_store();
}

/* ---- the own key ---- */

TEST_IN(three_voters, voter_writes_its_settings_after_its_first_poll)
{
    assert_false(advance().writes_key);
    poll_store();
    assert_true(advance().writes_key);
    const struct muster_member_settings *own = &member[N1].settings;
    assert_true(muster_incarnation_equal(own->incarnation, member[N1].record.incarnation));
    assert_int_equal(own->lease_ttl, S(15));
    assert_true(own->hold_history);
    assert_false(own->trusts_store);
    assert_false(advance().writes_key);
}

TEST_IN(three_voters, member_that_is_no_voter_only_reads_the_keys_once)
{
    place.index = N4;
    start();
    load_disk(0, true);
    assert_int_equal(c->settings.memory.known.disk, 0);
    read_keys();
    poll_store();
    const struct requests r = advance();
    assert_false(r.writes_key || r.reads_keys);
    assert_int_equal(settings_deadline(c), MUSTER_NEVER);
    assert_int_equal(c->lease.others.unread, 0);
    assert_false(settings_is_current(c, N2));
}

TEST_IN(three_voters, voter_is_blank_only_with_a_new_disk_and_until_it_has_a_state)
{
    load_disk(0, false);
    assert_false(published()->is_blank);
    start();
    load_disk(0, true);
    assert_true(published()->is_blank);
    become_fit();
    assert_false(published()->is_blank);
}

TEST_IN(three_voters, voter_without_a_state_is_not_blank_if_its_disk_remembers_its_vote)
{
    c->settings.memory.known = (struct muster_cluster_memory){.disk = 71, .voter = {71}};
    load_disk(0, true);
    assert_false(published()->is_blank);
}

TEST_IN(three_voters, memory_is_published_only_once_it_is_on_disk)
{
    load_disk(0, true);
    assert_int_equal(published()->memory.disk, 0);
    write_memory();
    assert_int_not_equal(published()->memory.disk, 0);
}

/* ---- the disk at the start ---- */

TEST_IN(three_voters, new_disk_remembers_no_voter)
{
    load_disk(0, true);
    write_memory();
    for (uint32_t i = N1; i <= N3; i++)
        assert_int_equal(published()->memory.voter[i], 0);
}

TEST_IN(three_voters, new_disks_of_two_lives_differ)
{
    load_disk(0, true);
    const uint64_t first = c->settings.memory.known.disk;
    start();
    c->incarnation.low += 2;
    load_disk(0, true);
    assert_int_not_equal(c->settings.memory.known.disk, first);
}

TEST_IN(three_voters, upgraded_disk_keeps_its_id_and_assumes_that_every_voter_had_a_vote)
{
    load_disk(44, false);
    write_memory();
    const struct muster_cluster_memory *m = &published()->memory;
    assert_int_equal(m->disk, 44);
    for (uint32_t i = N1; i <= N3; i++)
        assert_int_equal(m->voter[i], MUSTER_DISK_UNKNOWN);
    read_keys();
    assert_false(advance().writes_key);
}

TEST_IN(three_voters, restart_keeps_what_the_disk_remembers)
{
    const struct muster_cluster_memory before = {71, .voter = {71, 72, 0}, .under_voters = 1};
    c->settings.memory.known = before;
    load_disk(44, false);
    assert_memory_equal(&c->settings.memory.known, &before, sizeof before);
}

/* ---- a store that forgets ---- */

TEST_IN(three_voters, settings_are_written_again_once_when_the_own_record_is_lost)
{
    member[N1].is_up = false; /* not written yet */
    poll_store();
    advance();
    poll_store();
    assert_false(advance().writes_key);
    for (int round = 0; round < 2; round++) {
        lose_own_record();
        assert_true(advance().writes_key);
        poll_store();
        assert_false(advance().writes_key);
    }
}

TEST_IN(three_voters, missing_settings_are_read_with_each_poll_for_a_heartbeat_after_each_loss)
{
    member[N2].has_settings = false;
    exchange();
    for (int round = 0; round < 2; round++) {
        now += S(20);
        lose_own_record();
        now += S(5) - 1;
        assert_int_equal(pause_after_read(), MS(1500));
    }
    now += S(20);
    lose_own_record();
    now += S(5);
    assert_int_equal(pause_after_read(), S(5));
}

TEST_IN(three_voters, settings_of_a_restarting_voter_count_as_missing_after_a_loss)
{
    exchange();
    begin_restart(N2);
    read_keys();
    now += S(5);
    lose_own_record();
    assert_int_equal(pause_after_read(), MS(1500));
}

TEST_IN(three_voters, loss_brings_no_extra_reads_if_all_present_voters_are_known)
{
    member[N3].is_up = false;
    exchange();
    now += S(5);
    lose_own_record();
    member[N1].is_up = true;
    poll_store();
    assert_int_equal(pause_after_read(), S(5));
}

TEST_IN(three_voters, missing_settings_bring_no_extra_reads_without_a_loss)
{
    now = S(1); /* the clock began less than a heartbeat ago */
    start();
    poll_store();
    assert_int_equal(pause_after_read(), S(5));
}

/* ---- reading ---- */

TEST_IN(three_voters, no_read_is_due_while_one_is_under_way)
{
    begin_read();
    const muster_time sent = now;
    assert_int_equal(settings_deadline(c), MUSTER_NEVER);
    answer_read();
    assert_int_equal(settings_deadline(c), sent + S(5));
}

TEST_IN(three_voters, error_or_short_reply_does_not_count_as_a_read)
{
    uint8_t room[64];
    poll_store();
    for (int is_error = 0; is_error < 2; is_error++) {
        struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
        if (is_error) {
            muster_flat_text(&w, MUSTER_FLAT_ERROR, "LOADING");
        } else {
            muster_flat_array(&w, 1);
            muster_flat_nil(&w);
        }
        begin_read();
        reply_to(MUSTER_ASK_SETTINGS_GET, &w);
        poll_store();
        assert_int_equal(c->lease.others.unread, 1 << N2 | 1 << N3);
    }
}

TEST_IN(three_voters, garbage_in_a_key_leaves_the_settings_as_they_were_last_read)
{
    become_fit();
    member[N2].settings.longest = S(40);
    exchange();
    member[N2].settings.lease_ttl = 0; /* no valid record says that */
    exchange();
    assert_int_equal(c->lease.others.longest, S(40));
}
