/* SPDX-License-Identifier: Apache-2.0 */
/* Properties of storms and cooldowns: they stop actions for as long as they must, and no longer. */
#include "core/node/local_ledger.h"
#include "core/records/ledger.h"
#include "sim/world/machines/virtual_disk.h"
#include "tests/lib/check_enhanced.h"
#include "tests/lib/check_timeline.h"

#define COOLDOWN MUSTER_RESULT_SKIPPED_COOLDOWN

/* ---- storm_noticed ---- */

static void sample(muster_time t, uint16_t p, const char *health)
{
    uint8_t room[128];
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_text(&f, MUSTER_FLAT_BULK, health);
    show_data(t, p, INPUT(REPLY), MUSTER_ENDPOINT_HEALTH, 0, muster_flat_written(&f));
}

/* Two of three members are needed. n2 and n3 count as healthy for 29 s after they fell ill. */
static void open_storm(const char *health)
{
    open_enhanced(&muster_check_storm_noticed);
    enhanced.intents.bounded = true;
    muster_blast_defaults(&enhanced.intents.blast);
    for (uint16_t p = 0; p < MEMBERS; p++)
        sample(S(1), p, "system=HEALTHY failed=0");
    sample(S(10), 1, health);
    sample(S(10), 2, health);
}

TEST(action_long_after_most_members_fell_ill_is_noticed)
{
    static const char *const sick[] = {"system=FAILED failed=0", "system=UNKNOWN failed=0",
                                       "system=DEGRADED failed=1"};
    for (int i = 0; i < 3; i++) {
        open_storm(sick[i]);
        STARTED(S(39), 0, 7, PURGE, 0);
        holds();
        STARTED(S(40), 0, 8, PURGE, 0);
        fires("n1 started intent 8 in a storm: 1 members were healthy lately, and 2 are needed");
    }
}

TEST(acknowledgement_covers_its_number_of_healthy_members_and_no_fewer)
{
    open_storm("system=FAILED");
    SAY(S(50), 0, NOTE(STORM), "acknowledged", MUSTER_STORM_ACKNOWLEDGED, 1, 2);
    STARTED(S(70), 0, 7, PURGE, 0);
    holds();
    sample(S(80), 0, "system=FAILED");
    STARTED(S(140), 0, 8, PURGE, 0);
    fires("n1 started intent 8 in a storm: 0 members were healthy lately, and 1 are needed");
}

TEST(partition_excuses_local_actions_and_a_slow_link_all)
{
    open_storm("system=FAILED");
    fire(S(20), MUSTER_DO_PARTITION);
    STARTED(S(70), 0, 7, PURGE, 0);
    says_nothing();
    SEE(S(70), 0, NOTE(ACTION_STARTED), 8, 3, SAFE_MODE, 0);
    assert_int_equal(world.violated, 1);
    open_storm("system=FAILED");
    fire(S(20), MUSTER_DO_LINK);
    SEE(S(70), 0, NOTE(ACTION_STARTED), 8, 3, SAFE_MODE, 0);
    says_nothing();
}

/* ---- cooldown_ends ---- */

/* An action of n1 ends at 30 s, and cools down until 330 s. */
static void open_cooling(uint64_t action)
{
    const uint64_t epoch = action == SAFE_MODE ? 3 : 0;
    open_world(&muster_check_cooldown_ends);
    join_all();
    ELECTED(S(20), 0, 3, 7, S(1000));
    SEE(S(29), 0, NOTE(ACTION_STARTED), 7, epoch, action, 0);
    SEE(S(30), 0, NOTE(ACTION_ENDED), 7, epoch, MUSTER_RESULT_SUCCESS, action);
}

/* n1 crashes, is back at 400 s, and begins the cooldown anew. */
static void cool_again(muster_time crash, enum muster_disk_crash how, uint64_t action)
{
    fire(crash, MUSTER_DO_CRASH);
    SEE(crash, 0, EVENT(CRASH), how);
    SEE(S(400), 0, INPUT(DISK), MUSTER_DISK_READ, MUSTER_LEDGER_FILE);
    SEE(S(400), 0, INPUT(DISK), MUSTER_DISK_READ, MUSTER_LOCAL_LEDGER_FILE);
    ELECTED(S(420), 0, 4, 8, S(1000));
    SEE(S(420), 0, NOTE(LEDGER_INHERITED), 3, 2);
    SEE(S(421), 0, NOTE(ACTION_SKIPPED), COOLDOWN, action, S(700));
}

TEST(cooldown_that_was_over_or_ran_out_meanwhile_does_not_come_back)
{
    open_cooling(SAFE_MODE);
    cool_again(S(340), MUSTER_DISK_KEPT, SAFE_MODE);
    fires("n1 waits for the cooldown of safe_mode until 700.000 s, and it ends at 330.151 s at the "
          "latest");
    open_cooling(PURGE);
    cool_again(S(100), MUSTER_DISK_CACHED, PURGE);
    fires("n1 waits for the cooldown of cache_purge until 700.000 s, and it ends at 330.151 s at "
          "the latest");
}

TEST(cooldown_may_begin_anew_after_a_power_cut_or_before_its_end_is_stored)
{
    for (uint64_t action = PURGE; action <= SAFE_MODE; action++) {
        open_cooling(action);
        cool_again(S(332), MUSTER_DISK_KEPT, action);
        holds();
        open_cooling(action);
        cool_again(S(32), MUSTER_DISK_CACHED, action);
        holds();
    }
}

/* ---- blocked_steps_return ---- */

#define FOR_POWER "cache_purge for n1 (power_fault of severity 0.9)"

/* A rule stops what the leader is told of at 30 s. It has 20 s to act once that is over. */
static void open_stopped(enum muster_result rule, muster_time until)
{
    open_enhanced(&muster_check_blocked_steps_return);
    ELECTED(S(20), 0, 3, 7, S(1000));
    world.now = S(30);
    told(MUSTER_VERB_ANOMALY, "type=power_fault severity_ppm=900000");
    said(S(30), NOTE(ACTION_SKIPPED), rule, PURGE, until, FOR_POWER);
}

TEST(step_that_stays_away_after_its_cooldown_or_storm_is_noticed)
{
    const char *text =
        "n1 has not taken up cache_purge for power_fault, though nothing has stopped "
        "it since 60.000 s";
    open_stopped(COOLDOWN, S(60));
    finish(S(80));
    says_nothing();
    finish(S(81));
    fires(text);
    open_stopped(MUSTER_RESULT_SKIPPED_BLAST_RADIUS, 0);
    finish(S(59));
    said(S(60), NOTE(STORM), MUSTER_STORM_NONE, 3, 2, "");
    fire(S(81), MUSTER_DO_CRASH);
    fires(text);
}

TEST(step_that_starts_or_is_no_longer_owed_passes)
{
    open_stopped(COOLDOWN, S(60));
    said(S(60), NOTE(ACTION_STARTED), 7, 0, PURGE, "power_fault of severity 0.9");
    ENDED(S(61), 0, 7, MUSTER_RESULT_FAILED, PURGE);
    finish(S(200));
    holds();
    for (int excuse = 0; excuse < 3; excuse++) {
        open_stopped(COOLDOWN, excuse == 0 ? S(320) : S(60)); /* active until 330 s */
        if (excuse == 1)
            ENDED(S(40), 0, 7, MUSTER_RESULT_SUCCESS, SAFE_MODE);
        if (excuse == 2)
            SEE(S(40), 0, NOTE(DRY_RUN), 1);
        finish(S(500));
        says_nothing();
    }
}
