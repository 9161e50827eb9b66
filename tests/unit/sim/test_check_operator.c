/* SPDX-License-Identifier: Apache-2.0 */
/* What properties say of operators' words: each part fires, and is silent next to that. */
#include "core/orders/orders_file.h"
#include "tests/lib/check_world.h"

#include "sim/musterd/check/orders.h"
#include "tests/lib/voter_state_file.h"

#define STEP_DOWN  0
#define SWITCHOVER 1

static void open_asked(void)
{
    open_world(&muster_check_handover_kept);
    world.config.confirm_timeout = S(6);
    ELECTED(S(10), 0, 3, 7, S(24));
}

/* n1 is asked to give its leadership up, and does so at once. */
static void hand_over(muster_time t, bool planned, const char *to)
{
    show((struct muster_record){
        .time = t, .kind = NOTE(HANDOVER), .arg = {3, 7, planned}, .data = muster_text_bytes(to)});
    SEE(t, 0, NOTE(LEADER_LOST), 3, 7, planned ? MUSTER_LOST_SWITCHOVER : MUSTER_LOST_STEP_DOWN);
}

static void campaign(muster_time t, uint16_t p)
{
    SEE(t, p, NOTE(CAMPAIGN), 3, 8);
}

static void hand_out(muster_time t, uint64_t intent, uint64_t epoch)
{
    show((
        struct muster_record){.time = t, .kind = EFFECT(ACTION), .tag = intent, .arg = {epoch, 1}});
}

TEST(leader_that_stepped_down_does_not_campaign_for_a_lease_ttl)
{
    open_asked();
    hand_over(S(20), STEP_DOWN, "");
    campaign(S(21), 1); /* anybody else may */
    says_nothing();
    campaign(S(35), 0);
    holds();
    for (int excuse = 0; excuse < 4; excuse++) {
        open_asked();
        hand_over(S(20), STEP_DOWN, "");
        if (excuse == 1)
            SEE(S(21), 0, MUSTER_EVENT_CLOCK, 0, 1);
        if (excuse == 2)
            SEE(S(21), 0, MUSTER_EVENT_RESTART, 2);
        if (excuse == 3) { /* it is named itself */
            show((struct muster_record){.time = S(22),
                                        .process = 1,
                                        .kind = NOTE(HANDOVER),
                                        .arg = {4, 8, true},
                                        .data = muster_text_bytes("n1")});
            SEE(S(22), 1, NOTE(LEADER_LOST), 4, 8, MUSTER_LOST_SWITCHOVER);
        }
        campaign(S(34), 0);
        if (excuse == 0)
            fires("n1 campaigns 1.000 s too early: it was asked to step down and to leave the "
                  "leadership to others for a lease_ttl");
        else
            assert_int_equal(world.violated, 0);
    }
}

TEST(switchover_waits_for_what_runs)
{
    open_asked();
    hand_out(S(11), 5, 3);
    hand_out(S(12), 6, 0); /* local */
    show((struct muster_record){.time = S(13), .kind = INPUT(ACTION), .tag = 5});
    hand_over(S(20), SWITCHOVER, "n2");
    holds();
    open_asked();
    hand_out(S(11), 5, 3);
    hand_over(S(20), SWITCHOVER, "n2");
    fires("n1 gave epoch 3 up to n2 while its intent 5 was still running");
    open_asked();
    hand_out(S(11), 5, 3);
    hand_over(S(20), STEP_DOWN, ""); /* cancels it */
    says_nothing();
}

TEST(switchover_waits_for_nothing_else)
{
    enum { NO_EXCUSE, ACTION_RUNS, HAS_PROGRAM, REFUSED, EXCUSES };
    for (int excuse = NO_EXCUSE; excuse < EXCUSES; excuse++) {
        open_asked();
        world.config.duty.has_program = excuse == HAS_PROGRAM;
        SEE(S(11), 0, excuse == ACTION_RUNS ? NOTE(ACTION_STARTED) : NOTE(ACTION_PREPARED), 5, 3);
        SEE(S(12), 0, NOTE(HANDOVER), 3, 7, SWITCHOVER);
        SEE(S(13), 0, NOTE(LEASE_EXTENDED), 3, 7, S(27));
        assert_int_equal(world.violated, 0);
        if (excuse == REFUSED)
            SEE(S(14), 0, NOTE(HANDOVER_REFUSED), MUSTER_REFUSAL_NOT_LIVE);
        SEE(S(16), 0, NOTE(LEASE_EXTENDED), 3, 7, S(30));
        if (excuse == NO_EXCUSE)
            fires(
                "n1 goes on renewing its lease after a switchover, though no cluster action runs");
        else
            assert_int_equal(world.violated, 0);
    }
}

TEST(successor_has_its_turn)
{
    for (int excuse = 0; excuse < 7; excuse++) {
        open_asked();
        if (excuse == 1)
            SEE(S(15), 2, MUSTER_EVENT_PAUSE, 0);
        if (excuse == 2)
            show((struct muster_record){.time = S(15),
                                        .process = MUSTER_NOBODY,
                                        .kind = MUSTER_EVENT_STORE,
                                        .arg = {MUSTER_STORE_FAILOVER}});
        hand_over(S(20), SWITCHOVER, "n2");
        if (excuse != 3) /* nobody knows whether the record says so */
            SEE(S(21), 0, NOTE(RELEASED), 3, 7);
        if (excuse == 4)
            SEE(S(22), 1, NOTE(ATTEMPT_RELEASED), 4, 8);
        if (excuse == 0)
            campaign(S(22), 1);
        if (excuse == 5)
            show((struct muster_record){.time = S(22),
                                        .process = MUSTER_NOBODY,
                                        .kind = MUSTER_EVENT_STORE,
                                        .arg = {MUSTER_STORE_FLUSHALL}});
        campaign(excuse == 6 ? S(26) : S(25), 2);
        if (excuse == 0)
            fires("n3 campaigns 5.000 s after n1 gave the leadership up to n2, which has not "
                  "had its turn");
        else
            holds();
    }
}

TEST(leaders_take_an_operators_word)
{
    open_world(&muster_check_pause_kept);
    SEE(S(1), 1, NOTE(PAUSE_REFUSED), 1, MUSTER_REFUSAL_NOT_LEADER);
    ELECTED(S(10), 0, 3, 7, S(25)); /* sent at 10 s, until the renew_deadline at 20 s */
    SEE(S(11), 0, NOTE(PAUSE_REFUSED), 1, MUSTER_REFUSAL_ENDED);
    SEE(S(12), 0, NOTE(STALLED), 1);
    SEE(S(13), 0, NOTE(LEASE_EXTENDED), 3, 7, S(26)); /* that was sent before */
    SEE(S(14), 0, NOTE(PAUSE_REFUSED), 1, MUSTER_REFUSAL_NOT_LEADER);
    SEE(S(15), 0, NOTE(LEASE_EXTENDED), 3, 7, S(29));
    SEE(S(24), 0, NOTE(PAUSE_REFUSED), 1, MUSTER_REFUSAL_NOT_LEADER);
    says_nothing();
    SEE(S(24), 0, NOTE(LEASE_EXTENDED), 3, 7, S(34));
    SEE(S(25), 0, NOTE(PAUSE_REFUSED), 0, MUSTER_REFUSAL_NOT_LEADER);
    fires("n1 refused to resume the cluster's recovery as if it did not lead, and it does");
}

/* The disk of a voter acknowledges the newest word on the pause that it knows of. */
static void disk_has(muster_time t, uint16_t p, uint64_t epoch, uint64_t count)
{
    uint8_t place[MUSTER_ORDERS_PLACE];
    char text[128];
    snprintf(text, sizeof text, "orders phase 0 0 dry_run 0 0 pause 1 %d.%d 1", (int)epoch,
             (int)count);
    const size_t size = muster_durable_encode(1, muster_text_bytes(text), place);
    show_data(t, p, EFFECT(DISK), MUSTER_DISK_WRITE, MUSTER_ORDERS_FILE,
              (struct muster_bytes){place, size});
    SEE(t, p, INPUT(DISK), MUSTER_DISK_SYNC, MUSTER_ORDERS_FILE);
}

TEST(pause_is_acknowledged_by_the_disks)
{
    for (uint32_t trusts = 0; trusts < 2; trusts++) {
        open_world(&muster_check_pause_held);
        world.config.authority = trusts ? MUSTER_AUTHORITY_STORE : MUSTER_AUTHORITY_VOTERS;
        disk_has(S(1), 0, 3, 1);
        disk_has(S(1), 1, 4, 2); /* a newer word */
        disk_has(S(1), 2, 2, 1);
        SEE(S(2), 0, NOTE(PAUSE_DURABLE), 0, 3, 2); /* a resume needs nobody */
        says_nothing();
        SEE(S(2), 0, NOTE(PAUSE_DURABLE), 1, 3, 1);
        if (trusts)
            fires("n1 acknowledged that the cluster's recovery is paused (word 1 of epoch 3), "
                  "and 2 of 3 voters have that on disk; it takes 3");
        else
            holds();
    }
    open_world(&muster_check_pause_held);
    world.config.authority = MUSTER_AUTHORITY_VOTERS;
    disk_has(S(1), 0, 3, 1);
    SEE(S(2), 0, NOTE(PAUSE_DURABLE), 1, 3, 1);
    fires("n1 acknowledged that the cluster's recovery is paused (word 1 of epoch 3), and 1 of "
          "3 voters have that on disk; it takes 2");
    open_world(&muster_check_pause_held);
    world.config.local = true;
    SEE(S(2), 0, NOTE(PAUSE_DURABLE), 1, 3, 1);
    says_nothing();
}

TEST(pause_needs_the_electorate_before_until_the_next_is_settled)
{
    for (uint32_t settled = 0; settled < 2; settled++) {
        open_world(&muster_check_pause_held);
        world.config.authority = MUSTER_AUTHORITY_VOTERS;
        world.scenario.place[1] = /* n3 joins n1 and n2 */
            (struct muster_place){.count = MEMBERS,
                                  .voters = MEMBERS,
                                  .generation = 2,
                                  .joining = 4};
        world.electorate[0] = MUSTER_ELECTORATE_NEXT;
        disk_has(S(1), 0, 3, 1);
        disk_has(S(1), 2, 3, 1);
        if (settled)
            SEE(S(1), 2, NOTE(ELECTORATE_SETTLED), 2);
        SEE(S(2), 0, NOTE(PAUSE_DURABLE), 1, 3, 1);
        if (settled)
            holds();
        else
            fires("n1 acknowledged that the cluster's recovery is paused (word 1 of epoch 3), and "
                  "1 of 2 voters of the electorate before have that on disk; it takes 2");
    }
}
