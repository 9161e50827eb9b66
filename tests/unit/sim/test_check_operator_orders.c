/* SPDX-License-Identifier: Apache-2.0 */
/* Properties of what operators have said, and of who reads what when: each holds on the edge and
 * fires beyond it. */
#include "core/orders/orders_file.h"
#include "core/lease/voter_state.h"
#include "core/records/records.h"
#include "core/records/work_mark.h"
#include "tests/lib/check_enhanced.h"

/* The next version of what it was told goes where it belongs. */
static void write_orders(uint64_t version, const char *words, bool synced)
{
    uint8_t place[MUSTER_ORDERS_PLACE];
    size_t size = muster_durable_encode(version, muster_text_bytes(words), place);
    uint64_t offset = (version & 1) * MUSTER_ORDERS_PLACE;
    show((struct muster_record){.time = world.now,
                                .kind = MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK,
                                .arg = {MUSTER_DISK_WRITE, MUSTER_ORDERS_FILE, offset},
                                .data = {place, size}});
    if (synced)
        SEE(world.now, 0, MUSTER_IN_DISK, MUSTER_DISK_SYNC, MUSTER_ORDERS_FILE);
}

TEST(kept_orders_stand_in_both_places)
{
    open_enhanced(&muster_check_orders_stand_twice);
    write_orders(1, "dry_run on 0 phase 0 0", true);
    write_orders(2, "dry_run on 0 phase 0 0", true);
    SEE(S(1), 0, NOTE(ORDERS_KEPT), 1);
    holds();
    write_orders(3, "dry_run off 0 phase 0 0", false);
    SEE(S(2), 0, MUSTER_EVENT_CRASH, 0); /* either may stand there now */
    SEE(S(3), 0, NOTE(ORDERS_KEPT), 0);
    holds();
    write_orders(3, "dry_run off 0 phase 0 0", true);
    SEE(S(4), 0, NOTE(ORDERS_KEPT), 0);
    fires("n1 says that it has kept what it was told of dry run and phase, but its disk has "
          "acknowledged that in one place of two only");
    open_enhanced(&muster_check_orders_stand_twice);
    write_orders(1, "dry_run on 0 phase 0 0", false);
    SEE(S(1), 0, NOTE(ORDERS_KEPT), 1);
    fires("n1 says that it has kept what it was told of dry run and phase, but its disk has "
          "acknowledged that in no place");
}

/* What was there before still is, or nobody knows. */
TEST(refused_word_does_not_stand_there)
{
    open_enhanced(&muster_check_orders_stand_twice);
    write_orders(1, "dry_run on 0 phase 0 0", true);
    write_orders(2, "dry_run off 0 phase 0 0", false);
    show((struct muster_record){.time = world.now,
                                .kind = MUSTER_IN_DISK,
                                .status = MUSTER_STATUS_NOSPACE,
                                .arg = {MUSTER_DISK_WRITE, MUSTER_ORDERS_FILE}});
    SEE(S(1), 0, MUSTER_IN_DISK, MUSTER_DISK_SYNC, MUSTER_ORDERS_FILE);
    SEE(S(1), 0, NOTE(ORDERS_KEPT), 1);
    says_nothing();
    write_orders(4, "dry_run off 0 phase 0 0", true);
    SEE(S(2), 0, NOTE(ORDERS_KEPT), 0);
    fires("n1 says that it has kept what it was told of dry run and phase, but its disk has "
          "acknowledged that in one place of two only");
}

TEST(nothing_pauses_a_member_alone)
{
    for (uint32_t lack = 0; lack < 8; lack++) {
        open_enhanced(&muster_check_local_not_paused);
        world.config.recovery.action[SAFE_MODE].scope = MUSTER_SCOPE_CLUSTER;
        if (lack != 1)
            SEE(S(1), 0, MUSTER_IN_DISK, MUSTER_DISK_READ, MUSTER_ORDERS_FILE);
        if (lack != 6) /* else nothing is there yet */
            SEE(S(2), 0, MUSTER_IN_DISK, MUSTER_DISK_WRITE, MUSTER_VOTER_STATE_FILE);
        if (lack != 2)
            SEE(S(2), 0, MUSTER_IN_DISK, MUSTER_DISK_SYNC, MUSTER_VOTER_STATE_FILE);
        if (lack != 3)
            SEE(S(3), 0, NOTE(JOINED), 0);
        if (lack == 4)
            SEE(S(4), 0, NOTE(DRAINING), 0);
        SEE(lack == 7 ? S(5) : S(7), /* at first it may wait for the cluster's phase */
            0, NOTE(ACTION_SKIPPED), MUSTER_RESULT_SKIPPED_PAUSED, lack == 5 ? SAFE_MODE : PURGE);
        if (lack == 0)
            fires("n1 refuses cache_purge, which concerns itself alone, as paused: nothing "
                  "pauses it");
        else
            says_nothing();
    }
}

/* A reading of the store with this leader record, and a campaign: in that moment, or later. */
static void read_and_campaign(muster_time t, const char *record, bool later)
{
    uint8_t room[256];
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&f, 3 + MEMBERS);
    muster_flat_text(&f, MUSTER_FLAT_BULK, record);
    const uint64_t number = t / MUSTER_SECOND;
    show((struct muster_record){.time = t,
                                .number = number,
                                .kind = MUSTER_IN_REPLY,
                                .arg = {MUSTER_ENDPOINT_STORE},
                                .data = muster_flat_written(&f)});
    show((struct muster_record){
        .time = t, .cause = number + later, .kind = NOTE(CAMPAIGN), .arg = {1, 2}});
}

TEST(candidates_wait_for_a_while)
{
    char named[256];
    struct muster_leader_record r = {.released = true, .pair = {1, 2}, .id = "n2"};
    snprintf(r.successor, sizeof r.successor, "n1");
    struct muster_text t = muster_text_in(named, sizeof named);
    muster_leader_record_write(&r, &t);
    open_world(&muster_check_campaigns_spread);
    world.config.jitter = S(1);
    read_and_campaign(S(10), "", false);
    read_and_campaign(S(20), "", false);
    read_and_campaign(S(30), "", true);
    read_and_campaign(S(40), "", false);
    read_and_campaign(S(50), "", false);
    read_and_campaign(S(60), named, false);
    holds();
    read_and_campaign(S(70), "", false);
    fires("n1 campaigns in the moment in which it reads that it may, as those did that "
          "campaigned before it: 3 in a row, with a jitter of 1.000 s");
    world.violated = 0;
    SEE(S(75), 0, MUSTER_EVENT_RESUME, 0); /* what was due meanwhile comes late */
    read_and_campaign(S(80), "", false);
    SEE(S(85), 0, MUSTER_EVENT_SLOW, 1);
    read_and_campaign(S(200), "", false);
    assert_int_equal(world.violated, 0);
}

TEST(twin_that_is_dead_is_no_reason_to_refuse)
{
    open_world(&muster_check_twin_refuses);
    world.config.vote_ttl = S(30);
    for (uint64_t life = 1; life <= 2; life++)
        show((struct muster_record){.time = S(10 * life),
                                    .clock = S(10 * life),
                                    .number = life,
                                    .kind = MUSTER_IN_START,
                                    .arg = {MUSTER_WORK_MARK, life}});
    SEE(S(50), 0, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 1); /* that went on for long */
    holds();
    world.now = 0;
    SEE(S(49), 0, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 1);
    fires("n1 refuses 29.000 s after its start for a process that was gone before it; what "
          "that one has sent may go on arriving for 30.000 s");
}
