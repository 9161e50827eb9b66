/* SPDX-License-Identifier: Apache-2.0 */
/* Replicating the ledger (R16): which keys a voter reads and writes, and when a version is stored.
 */
#include "tests/lib/coordinator_fixture.h"

#define EPOCH 7

static struct muster_replication h;
static struct muster_lease lease;
static struct muster_member_record record[MUSTER_VOTERS_MAX];
static bool present[MUSTER_VOTERS_MAX];

static void run_disk(void)
{
    struct muster_input in;
    muster_replication_advance(&h, now, &out);
    while (next_disk_end(&in))
        (void)muster_replication_disk_ended(&h, &in, &out);
}

/* n1 of three voters and one more member; all are present. It has not read its disk yet. */
static int follower(void **state)
{
    set_up_cluster(4, 3);
    memset(&h, 0, sizeof h);
    muster_replication_init(&h, &config, 1);
    muster_lease_init(&lease, &config, &place, (struct muster_incarnation){1, 2}, 3, now);
    for (uint32_t i = 0; i < place.count; i++) {
        present[i] = true;
        record[i] = (struct muster_member_record){.state = MUSTER_MEMBER_ACTIVE,
                                                  .electorate = lease.electorate.digest};
    }
    return 0;
}

/* n1 leads with EPOCH, which all have promised. */
static int leader(void **state)
{
    follower(state);
    run_disk();
    lease.state = MUSTER_LEASE_LEADING;
    lease.pair = (struct muster_pair){EPOCH, 0xabc};
    lease.leader.echoed = now;
    lease.leader.until = now + config.lease_ttl;
    for (uint32_t i = 0; i < place.count; i++)
        record[i].promise = lease.pair;
    return 0;
}

static int leader_by_the_store(void **state)
{
    leader(state);
    lease.trusts_store = true;
    return 0;
}

static void polled(void)
{
    static const bool shares[MUSTER_VOTERS_MAX] = {true, true, true};
    const struct muster_lease_view v = {.voter = record,
                                        .present = present,
                                        .has_settings = shares};
    muster_replication_polled(&h, now, &lease, &v, &out);
}

/* One key was read, with this version. */
static void fetched(uint64_t all, uint64_t epoch, uint64_t count)
{
    char value[64];
    uint8_t room[128];
    struct muster_text t = muster_text_in(value, sizeof value);
    muster_ledger_write(&(struct muster_ledger){.version = {epoch, count}}, &t);
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 1);
    muster_flat_text(&w, MUSTER_FLAT_BULK, value);
    muster_replication_fetched(&h, now, all, muster_flat_written(&w));
}

/* The own key is written, as by the coordinator. */
static void publish(bool well)
{
    h.publishing = h.known.version;
    h.publish = false;
    muster_replication_published(&h, well);
}

static void write_version(void)
{
    (void)muster_replication_write(&h, now, EPOCH, muster_text_bytes("a"));
}

/* ---- the disk ---- */

TEST_IN(follower, bad_disk_is_no_damage_once_a_ledger_is_known_from_the_store)
{
    fetched(0, 3, 1);
    ledger_file.status = MUSTER_STATUS_IOERROR;
    run_disk();
    assert_false(h.known.damaged);
    ledger_file.status = MUSTER_STATUS_OK;
    damage(&ledger_file, 0);
    now += config.renew_every;
    run_disk();
    assert_true(muster_durable_is_sure(&h.file));
    assert_false(h.known.damaged);
}

TEST_IN(follower, torn_write_beside_the_ledger_of_another_cluster_is_no_damage)
{
    put_ledger(cluster_hash() + 1, 3, 1);
    damage(&ledger_file, MUSTER_LEDGER_PLACE);
    run_disk();
    assert_int_equal(h.known.version.epoch, 0);
    assert_false(h.known.damaged);
}

TEST_IN(leader, ages_in_a_version_count_from_its_writing)
{
    for (int i = 0; i < 2; i++) {
        now += S(1);
        write_version();
        assert_int_equal(h.known.read_at, now);
    }
}

/* ---- the keys ---- */

TEST_IN(follower, newer_version_is_adopted_and_published_and_no_other)
{
    const muster_time first_read = now;
    fetched(0, 3, 2);
    assert_true(h.publish);
    publish(true);
    now += S(1);
    fetched(0, 3, 2);
    fetched(0, 2, 9);
    assert_int_equal(h.known.version.epoch, 3);
    assert_int_equal(h.known.read_at, first_read);
    assert_false(h.publish);
}

TEST_IN(follower, refused_key_is_written_again_after_the_next_poll_only)
{
    fetched(0, 3, 2);
    publish(false);
    assert_false(h.publish);
    polled();
    assert_true(h.publish);
    publish(true);
    polled();
    assert_false(h.publish);
}

TEST_IN(follower, only_the_keys_of_other_present_voters_of_this_electorate_are_read)
{
    for (uint32_t i = 0; i < place.count; i++)
        record[i].ledger = (struct muster_ledger_version){3, 1};
    polled();
    assert_int_equal(h.fetch, 1 << 1 | 1 << 2);
    present[1] = false;
    polled();
    assert_int_equal(h.fetch, 1 << 2);
    record[2].electorate++;
    polled();
    assert_int_equal(h.fetch, 0);
}

/* ---- the voters are the authority ---- */

TEST_IN(leader, leader_whose_majority_knows_no_more_reads_no_key)
{
    polled();
    assert_int_equal(h.fetch, 0);
    assert_int_equal(h.knows_newest_in, EPOCH);
}

TEST_IN(leader, electorate_is_settled_by_the_poll_that_shows_no_newer_ledger)
{
    lease.electorate.settled = false;
    polled();
    assert_notes({MUSTER_NOTE_ELECTORATE_SETTLED, {1, lease.electorate.digest}});
}

TEST_IN(leader, own_disk_counts_for_the_majority_and_the_own_key_does_not)
{
    write_version();
    publish(true);
    record[1].ledger = h.known.version;
    polled();
    assert_no_notes();
    run_disk();
    polled();
    assert_notes({MUSTER_NOTE_LEDGER_DURABLE, {EPOCH, 1}});
}

TEST_IN(leader, each_stored_version_is_noted_once)
{
    for (uint64_t count = 1; count <= 2; count++) {
        write_version();
        run_disk();
        record[1].ledger = h.known.version;
        polled();
        polled();
        assert_notes({MUSTER_NOTE_LEDGER_DURABLE, {EPOCH, count}});
    }
}

/* ---- the store is the authority ---- */

TEST_IN(leader_by_the_store, keys_of_all_voters_are_wanted_only_while_leading)
{
    polled();
    assert_true(h.all);
    assert_int_equal(h.fetch, 1 << 0 | 1 << 1 | 1 << 2);
    lease.state = MUSTER_LEASE_IDLE;
    polled();
    assert_false(h.all);
    assert_int_equal(h.fetch, 0);
}

TEST_IN(leader_by_the_store, reply_that_is_no_list_is_no_read_of_all_keys)
{
    uint8_t room[16];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_nil(&w);
    muster_replication_fetched(&h, now, EPOCH, muster_flat_written(&w));
    polled();
    assert_true(h.all);
}

TEST_IN(leader_by_the_store, voter_that_shows_more_than_its_key_had_is_read_again_alone)
{
    record[2].ledger = (struct muster_ledger_version){3, 2};
    fetched(EPOCH, 3, 1);
    polled();
    assert_int_equal(h.fetch, 1 << 2);
    assert_int_equal(h.knows_newest_in, 0);
    fetched(0, 3, 2);
    polled();
    assert_int_equal(h.fetch, 0);
    assert_int_equal(h.knows_newest_in, EPOCH);
}

/* The disk and the key begin with version 9 of a former leader. */
static int informed_by_the_store(void **state)
{
    leader_by_the_store(state);
    fetched(EPOCH, 3, 9);
    run_disk();
    publish(true);
    return 0;
}

TEST_IN(informed_by_the_store, version_on_disk_is_stored_when_the_store_has_taken_it)
{
    for (uint64_t count = 1; count <= 2; count++) {
        write_version();
        run_disk();
        publish(false);
        polled();
        assert_no_notes();
        publish(true);
        polled();
        assert_notes({MUSTER_NOTE_LEDGER_DURABLE, {EPOCH, count}});
    }
}

TEST_IN(informed_by_the_store, version_in_the_store_is_stored_when_the_disk_has_it)
{
    for (uint64_t count = 1; count <= 2; count++) {
        write_version();
        publish(true);
        polled();
        assert_no_notes();
        run_disk();
        polled();
        assert_notes({MUSTER_NOTE_LEDGER_DURABLE, {EPOCH, count}});
    }
}
