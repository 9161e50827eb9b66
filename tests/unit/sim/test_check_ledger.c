/* SPDX-License-Identifier: Apache-2.0 */
/* What properties say of the ledger that goes from leader to leader: each is made to fire. */
#include "tests/lib/check_world.h"

#include "core/anomalies/enhanced_state.h"
#include "core/lease/voter_state.h"
#include "core/records/ledger.h"

#define WRITES  (MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK)
#define WRITTEN (MUSTER_EVENT_INPUT + MUSTER_IN_DISK)
#define ACTION  (MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION)

static void open_holding(const struct muster_property *property)
{
    open_world(property);
    world.config.hold_history = true;
    world.scenario.assumptions = UINT32_MAX;
}

static void start(muster_time t, uint16_t p, uint64_t intent, uint64_t epoch)
{
    SEE(t, p, NOTE(ACTION_STARTED), intent, epoch, 2, 0);
}

static void end(muster_time t, uint16_t p, uint64_t intent, uint64_t epoch)
{
    SEE(t, p, NOTE(ACTION_ENDED), intent, epoch, MUSTER_RESULT_SUCCESS, 2);
}

/* ---- cooldowns ---- */

TEST(cooldown_of_the_cluster_outlives_its_leader)
{
    open_holding(&muster_check_cooldown_kept);
    ELECTED(S(1), 0, 3, 7, S(9));
    start(S(10), 0, 1, 3);
    end(S(20), 0, 1, 3);
    SEE(S(21), 0, MUSTER_EVENT_CRASH, 0);
    ELECTED(S(40), 1, 4, 8, S(55));
    start(S(320), 1, 2, 4);
    holds();
    start(S(619), 2, 3, 5);
    fires("n3 started safe_mode (intent 3) 299.000 s after the cluster last began or ended "
          "it; its cooldown is 300.000 s");
}

TEST(end_that_a_successor_cannot_know_binds_it_no_longer)
{
    open_holding(&muster_check_cooldown_kept);
    ELECTED(S(1), 0, 3, 7, S(9));
    start(S(10), 0, 1, 3);
    ELECTED(S(40), 1, 4, 8, S(55));
    end(S(60), 0, 1, 3); /* of the former leader, which was slow */
    start(S(340), 1, 2, 4);
    holds();
    open_holding(&muster_check_cooldown_kept);
    ELECTED(S(1), 0, 3, 7, S(9));
    start(S(10), 0, 1, 3);
    SEE(S(309), 0, NOTE(ACTION_ENDED), 2, 3, MUSTER_RESULT_CANCELLED, 2); /* prepared */
    start(S(311), 1, 3, 4);
    holds();
}

TEST(action_of_a_dead_leader_counts_as_just_ended)
{
    open_holding(&muster_check_cooldown_kept);
    ELECTED(S(1), 0, 3, 7, S(9));
    start(S(10), 0, 1, 3);
    SEE(S(11), 0, MUSTER_EVENT_CRASH, 0);
    ELECTED(S(40), 1, 4, 8, S(55));
    ELECTED(S(60), 2, 5, 9, S(75)); /* may have heard from that one how old it is */
    start(S(340), 2, 2, 5);
    holds();
    open_holding(&muster_check_cooldown_kept);
    ELECTED(S(1), 0, 3, 7, S(9));
    start(S(10), 0, 1, 3);
    SEE(S(11), 0, MUSTER_EVENT_CRASH, 0);
    ELECTED(S(40), 1, 4, 8, S(55));
    start(S(339), 1, 2, 4);
    fires("n2 started safe_mode (intent 2) 299.000 s after the cluster last began or ended "
          "it; its cooldown is 300.000 s");
}

TEST(cooldown_of_the_cluster_is_not_judged_where_nothing_is_held)
{
    for (int given_up = 0; given_up < 4; given_up++) {
        open_holding(&muster_check_cooldown_kept);
        world.config.hold_history = given_up != 0;
        if (given_up == 1)
            world.scenario.assumptions &= ~(uint32_t)MUSTER_ASSUME_DURABLE;
        if (given_up == 2)
            world.config.authority = MUSTER_AUTHORITY_STORE;
        world.config.local = given_up == 3; /* each its own cluster */
        start(S(10), 0, 1, 3);
        start(S(20), 1, 2, 4);
        says_nothing();
    }
    start(S(30), 1, 3, 5); /* the same one, alone */
    fires("n2 started safe_mode (intent 3) 10.000 s after the cluster last began or ended it; "
          "its cooldown is 300.000 s");
}

TEST(cooldown_holds_while_the_first_run_is_verified)
{
    open_holding(&muster_check_cooldown_kept);
    start(S(10), 0, 1, 3);
    start(S(20), 0, 2, 3);
    fires("n1 started safe_mode (intent 2) 10.000 s after the cluster last began or ended it; "
          "its cooldown is 300.000 s");
}

/* ---- limits ---- */

TEST(limits_of_the_cluster_count_all_its_leaders)
{
    static struct muster_enhanced_config enhanced;
    open_holding(&muster_check_limits_kept);
    enhanced.intents.limited = true;
    enhanced.intents.limits.max_actions_per_hour = 2;
    enhanced.intents.limits.max_safe_mode_entries_per_day = 64;
    world.config.enhanced = &enhanced;
    start(S(10), 0, 1, 3);
    start(S(20), 1, 2, 4);
    SEE(S(30), 1, NOTE(ACTION_STARTED), 3, 0, 0, 0); /* local */
    start(S(3610), 2, 4, 5);
    holds();
    start(S(3611), 0, 5, 6);
    fires("n1 started intent 5 beyond 'max_actions_per_hour: 2' of the cluster");
}

/* ---- the held history ---- */

/* A voter writes a ledger that says that this intent is open. */
static void write_ledger(muster_time t, uint16_t p, uint64_t intent, uint16_t status)
{
    static uint8_t record[MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX], bytes[MUSTER_LEDGER_PLACE];
    struct muster_ledger l = {.version = {3, intent}};
    l.size = (uint32_t)snprintf((char *)l.text, sizeof l.text,
                                "ended 1 open 5 open 2 safe_mode 77 safe_mode %u storm 0 0",
                                (unsigned)intent);
    uint64_t cluster = muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, "", 0);
    size_t size = muster_ledger_encode(&l, cluster, record);
    size = muster_durable_encode(intent, (struct muster_bytes){record, size}, bytes);
    show((struct muster_record){.time = t,
                                .process = p,
                                .kind = WRITES,
                                .arg = {MUSTER_DISK_WRITE, MUSTER_LEDGER_FILE},
                                .data = {bytes, size}});
    show((struct muster_record){.time = t,
                                .process = p,
                                .kind = WRITTEN,
                                .status = status,
                                .arg = {MUSTER_DISK_WRITE, MUSTER_LEDGER_FILE}});
}

static void hand_out(muster_time t, uint64_t intent, uint64_t epoch, uint64_t attempt)
{
    show((struct muster_record){
        .time = t, .kind = ACTION, .tag = intent, .arg = {epoch, attempt, S(9), 0}});
}

TEST(actions_start_when_a_majority_of_the_disks_has_them)
{
    open_holding(&muster_check_history_held);
    hand_out(S(1), 9, 0, 1); /* local */
    hand_out(S(1), 9, 3, 0); /* a seal */
    hand_out(S(1), 9, 3, 2); /* a later attempt */
    says_nothing();
    write_ledger(S(2), 0, 9, 0);
    SEE(S(2), 0, WRITTEN, MUSTER_DISK_SYNC, MUSTER_LEDGER_FILE);
    write_ledger(S(2), 2, 9, 0);
    SEE(S(2), 2, WRITTEN, MUSTER_DISK_SYNC, MUSTER_LEDGER_FILE);
    hand_out(S(3), 9, 3, 1);
    hand_out(S(3), 77, 3, 1);
    holds();
    hand_out(S(4), 10, 3, 1);
    fires("n1 handed out intent 10 with epoch 3, which only 0 of 3 voters have in the ledger "
          "on their disks");
}

TEST(ledger_without_a_sync_is_not_stored)
{
    for (int lack = 0; lack < 3; lack++) {
        open_holding(&muster_check_history_held);
        write_ledger(S(2), 0, 9, 0);
        SEE(S(2), 0, WRITTEN, MUSTER_DISK_SYNC, MUSTER_LEDGER_FILE);
        write_ledger(S(2), 2, 9, lack == 0 ? MUSTER_STATUS_NOSPACE : 0);
        if (lack != 1)
            SEE(S(2), 2, WRITTEN, MUSTER_DISK_SYNC, lack == 2 ? 1 : MUSTER_LEDGER_FILE);
        hand_out(S(3), 9, 3, 1);
        fires("n1 handed out intent 9 with epoch 3, which only 1 of 3 voters have in the "
              "ledger on their disks");
    }
}

TEST(own_disk_counts_where_it_is_the_authority)
{
    open_holding(&muster_check_history_held);
    world.config.authority = MUSTER_AUTHORITY_STORE;
    write_ledger(S(2), 0, 9, 0);
    SEE(S(2), 0, WRITTEN, MUSTER_DISK_SYNC, MUSTER_LEDGER_FILE);
    hand_out(S(3), 9, 3, 1);
    holds();
    world.config.hold_history = false;
    hand_out(S(4), 10, 3, 1);
    holds();
}

TEST(successor_takes_the_newest_that_was_held)
{
    open_holding(&muster_check_history_held);
    SEE(S(1), 0, NOTE(LEDGER_DURABLE), 3, 8);
    SEE(S(2), 0, NOTE(LEDGER_DURABLE), 3, 9);
    SEE(S(3), 1, NOTE(LEDGER_INHERITED), 3, 9);
    holds();
    SEE(S(4), 2, NOTE(LEDGER_INHERITED), 3, 8);
    fires("n3 goes on with ledger 8 of epoch 3, although 9 of epoch 3 was held before");
    for (int lost = 0; lost < 2; lost++) {
        open_holding(&muster_check_history_held);
        world.config.authority = MUSTER_AUTHORITY_STORE; /* then the own disk says it */
        SEE(S(1), 0, NOTE(LEDGER_DURABLE), 3, 10);
        write_ledger(S(2), 1, 9, 0);
        if (lost)
            SEE(S(2), 1, MUSTER_EVENT_CRASH, 0);
        SEE(S(2), 1, WRITTEN, MUSTER_DISK_SYNC, MUSTER_LEDGER_FILE);
        SEE(S(3), 1, NOTE(LEDGER_INHERITED), 3, 8);
        if (lost)
            holds();
        else
            fires("n2 goes on with ledger 8 of epoch 3, although 9 of epoch 3 was held before");
    }
}

/* ---- intents that are only prepared ---- */

TEST(prepared_intents_start_once_and_end_once)
{
    open_holding(&muster_check_one_terminal_record);
    SEE(S(1), 0, NOTE(ACTION_PREPARED), 5, 3, 2, 0);
    start(S(2), 0, 5, 3);
    end(S(3), 0, 5, 3);
    SEE(S(4), 0, NOTE(ACTION_PREPARED), 6, 3, 2, 0);
    end(S(5), 0, 6, 3); /* given up */
    holds();
    start(S(6), 0, 6, 3);
    fires("n1 started intent 6, a number already used");
    open_holding(&muster_check_one_terminal_record);
    SEE(S(1), 0, NOTE(ACTION_PREPARED), 5, 3, 2, 0);
    end(S(1), 0, 5, 3);
    SEE(S(2), 1, NOTE(ACTION_PREPARED), 5, 3, 2, 0);
    fires("n2 started intent 5, a number already used");
}
