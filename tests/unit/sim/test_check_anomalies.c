/* SPDX-License-Identifier: Apache-2.0 */
/* Properties of the enhanced orchestrator: each holds on the edge and fires beyond it. */
#include "core/node/local_ledger.h"
#include "core/orders/orders_file.h"
#include "tests/lib/check_enhanced.h"

/* Everything that can be lacking for it. */
/* Who leads again goes on with what was said to a later leader. */
/* The disk has the dry run of before, and a crash takes the one that was said since. */
TEST(hour_and_day_slide)
{
    open_enhanced(&muster_check_limits_kept);
    enhanced.intents.limits.max_actions_per_hour = 2;
    STARTED(S(10), 0, 1, PURGE, 0);
    STARTED(S(20), 0, 2, PURGE, 0);
    STARTED(S(20), 1, 3, PURGE, 0); /* another process */
    STARTED(S(3610), 0, 4, PURGE, 0);
    holds();
    STARTED(S(3620) - 1, 0, 5, PURGE, 0);
    fires("n1 started intent 5 beyond 'max_actions_per_hour: 2'");
    open_enhanced(&muster_check_limits_kept);
    enhanced.intents.limits.max_safe_mode_entries_per_day = 1;
    STARTED(S(10), 0, 1, SAFE_MODE, 0);
    STARTED(S(11), 0, 2, PURGE, 0);
    STARTED(S(86410), 0, 3, ENTER, 0);
    SEE(S(86411), 0, MUSTER_EVENT_RESTART, 0); /* not known any more */
    STARTED(S(86412), 0, 4, ENTER, 0);
    holds();
    STARTED(S(86413), 0, 5, SAFE_MODE, 0);
    fires("n1 started intent 5 beyond 'max_safe_mode_entries_per_day: 1'");
    open_enhanced(&muster_check_limits_kept);
    enhanced.intents.limits.max_actions_per_hour = 0;
    STARTED(S(10), 0, 1, PURGE, 0);
    fires("n1 started intent 1 beyond 'max_actions_per_hour: 0'");
}

TEST(a_stored_local_action_counts_after_a_restart)
{
    for (int is_stored = 0; is_stored < 2; is_stored++) {
        open_enhanced(&muster_check_limits_kept);
        enhanced.intents.limits.max_actions_per_hour = 1;
        STARTED(S(10), 0, 1, PURGE, 0);
        SEE(S(10), 0, EFFECT(DISK), MUSTER_DISK_WRITE, MUSTER_LOCAL_LEDGER_FILE);
        if (is_stored)
            SEE(S(11), 0, INPUT(DISK), MUSTER_DISK_SYNC, MUSTER_LOCAL_LEDGER_FILE);
        SEE(S(12), 0, MUSTER_EVENT_RESTART, 0);
        SEE(S(13), 0, INPUT(DISK), MUSTER_DISK_READ, MUSTER_LOCAL_LEDGER_FILE);
        STARTED(S(14), 0, 2, PURGE, 0);
        if (is_stored)
            fires("n1 started intent 2 beyond 'max_actions_per_hour: 1'");
        else
            holds();
    }
}

TEST(share_counts_targets_and_a_storm_stops_all)
{
    open_enhanced(&muster_check_blast_radius_kept);
    enhanced.intents.bounded = true;
    STARTED(S(1), 0, 1, PURGE, 0);
    SEE(S(1), 0, NOTE(ACTION_STARTED), 2, 4, PURGE, 0); /* the same target */
    ENDED(S(2), 0, 1, MUSTER_RESULT_SUCCESS, PURGE);
    ENDED(S(2), 0, 2, MUSTER_RESULT_SUCCESS, PURGE);
    SEE(S(3), 0, NOTE(ACTION_STARTED), 3, 4, PURGE, 2);
    holds();
    SEE(S(3), 0, NOTE(ACTION_STARTED), 4, 4, PURGE, 1);
    fires("n1 started intent 4: 2 targets are under recovery, at most 1 may be");
    open_enhanced(&muster_check_blast_radius_kept);
    enhanced.intents.bounded = true;
    SEE(S(1), 0, NOTE(STORM), MUSTER_STORM_ON);
    SEE(S(2), 0, NOTE(STORM), MUSTER_STORM_ACKNOWLEDGED);
    STARTED(S(3), 0, 1, PURGE, 0);
    holds();
    SEE(S(4), 0, NOTE(STORM), MUSTER_STORM_OVER);
    SEE(S(5), 0, NOTE(ACTION_STARTED), 2, 4, PURGE, 0);
    fires("n1 started intent 2 in a storm");
}

TEST(members_of_one_zone_recover_together)
{
    open_enhanced(&muster_check_blast_radius_kept);
    enhanced.intents.bounded = true;
    enhanced.intents.blast.share_ppm = MUSTER_PPM;
    enhanced.intents.blast.zones_max = 1;
    enhanced.zoned[0] = (struct muster_zoned){"n3", 1}; /* the others stand with the first */
    enhanced.zoned_count = 1;
    SEE(S(1), 0, NOTE(ACTION_STARTED), 1, 4, PURGE, 0);
    SEE(S(1), 0, NOTE(ACTION_STARTED), 2, 4, PURGE, 1);
    SEE(S(1), 1, NOTE(ACTION_STARTED), 9, 4, PURGE, 2); /* another process */
    holds();
    SEE(S(2), 0, NOTE(ACTION_STARTED), 3, 4, PURGE, 2);
    fires("n1 started intent 3: members of 2 zones are under recovery, at most 1 may be");
    enhanced.zoned_count = 0;
}

TEST(concurrency_follows_the_config_and_verification_runs_nothing)
{
    open_enhanced(&muster_check_concurrency_kept);
    enhanced.intents.concurrent_max = 2;
    STARTED(S(1), 0, 1, PURGE, 0);
    STARTED(S(1), 0, 2, SAFE_MODE, 0);
    came_back(1, MUSTER_RESULT_SUCCESS); /* being verified */
    STARTED(S(2), 0, 3, ENTER, 0);
    came_back(2, MUSTER_RESULT_FAILED); /* may be tried again */
    holds();
    STARTED(S(3), 0, 4, PURGE, 0);
    fires("n1 started intent 4 while its intent 3 still runs");
}

/* The data of an action that answers an anomaly. */
static void answered(uint64_t intent, const char *reason, const char *metadata)
{
    uint8_t room[256];
    struct muster_flat_writer f = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&f, metadata ? 5 : 3);
    muster_flat_text(&f, MUSTER_FLAT_BULK, "cache_purge");
    muster_flat_text(&f, MUSTER_FLAT_BULK, "n1");
    muster_flat_text(&f, MUSTER_FLAT_BULK, reason);
    if (metadata) {
        muster_flat_text(&f, MUSTER_FLAT_BULK, "");
        muster_flat_text(&f, MUSTER_FLAT_BULK, metadata);
    }
    struct muster_record r = {.time = world.now, .kind = EFFECT(ACTION), .tag = intent};
    r.arg[1] = 1;
    r.data = muster_flat_written(&f);
    take_record(&r);
}

TEST(metadata_is_that_of_the_anomaly)
{
    open_enhanced(&muster_check_metadata_passed_on);
    answered(1, "3 failed components", NULL);
    told(MUSTER_VERB_TRIGGER, "type=a metadata={}"); /* another verb */
    answered(2, "a of severity 0.000005", NULL);
    says_nothing();
    told(MUSTER_VERB_ANOMALY, "type=a severity_ppm=5 metadata={\"b\": 1}");
    told(MUSTER_VERB_ANOMALY, "type=c metadata={\"b\": 2}");
    answered(3, "a of severity 0.000005", "{\"b\": 1}");
    answered(4, "c", "{\"b\": 2}");
    holds();
    answered(5, "c", "{\"b\": 1}");
    fires("n1 handed intent 5 out with metadata '{\"b\": 1}', which no report of its anomaly had");
    world.violated = 0;
    answered(6, "a", NULL);
    fires("n1 handed intent 6 out with metadata '', which no report of its anomaly had");
    world.violated = 0;
    told(MUSTER_VERB_ANOMALY, "type=a");
    answered(7, "a", NULL);
    SEE(S(1), 0, MUSTER_EVENT_RESTART, 0);
    answered(8, "a", "{}"); /* of a former life */
    holds();
}

#define FAULT "type=power_fault severity_ppm=700000"
#define OWED                                                                                       \
    "n1 was told of power_fault, which has called for safe_mode since 20.000 s: neither was it "   \
    "started nor does a rule that lasts forbid it"

/* n1 leads, and safe_mode is the first step for a power fault. */
static void open_mission(void)
{
    open_enhanced(&muster_check_anomalies_answered);
    snprintf(enhanced.policy[0].type, sizeof enhanced.policy[0].type, "power_fault");
    enhanced.policy[0].severity_threshold_ppm = 700000;
    enhanced.policy[0].count = enhanced.policy_count = enhanced.step_count = 1;
    enhanced.step[0].action = SAFE_MODE;
    ELECTED(S(10), 0, 1, 0xa, S(10000));
    world.now = S(20);
}

TEST(anomaly_is_owed_an_action_once_nothing_holds_it_up)
{
    open_mission();
    told(MUSTER_VERB_ANOMALY, FAULT);
    said(S(20), NOTE(ACTION_SKIPPED), MUSTER_RESULT_SKIPPED_CONCURRENCY, SAFE_MODE, 0,
         "safe_mode for n1 (power_fault): cleared by the end of what runs");
    said(S(21), NOTE(ACTION_STARTED), 7, 0, SAFE_MODE, "manual"); /* for somebody else */
    finish(S(60));
    said(S(61), NOTE(ACTION_ENDED), 7, 0, 0, "");
    finish(S(81));
    says_nothing();
    finish(S(82));
    fires(OWED);
}

TEST(anomaly_is_answered_by_a_start_or_a_rule_that_lasts)
{
    open_mission();
    told(MUSTER_VERB_ANOMALY, FAULT);
    said(S(21), NOTE(ACTION_PREPARED), 7, 0, SAFE_MODE, "power_fault of severity 0.7");
    said(S(22), NOTE(ACTION_ENDED), 7, 0, 0, "");
    finish(S(100));
    holds();
    open_mission();
    told(MUSTER_VERB_ANOMALY, FAULT);
    said(S(21), NOTE(ACTION_SKIPPED), MUSTER_RESULT_SKIPPED_COOLDOWN, SAFE_MODE, 0,
         "safe_mode for n1 (power_fault of severity 0.7): cleared by the end of it");
    finish(S(100));
    holds();
}

TEST(standing_anomaly_is_answered_anew_when_orders_change)
{
    for (int noted = 0; noted < 2; noted++) {
        open_mission();
        SEE(S(20), 0, NOTE(DRY_RUN), 1);
        told(MUSTER_VERB_ANOMALY, FAULT);
        said(S(20), NOTE(ANOMALY), 0, 0, 0, "power_fault");
        said(S(20), NOTE(ACTION_SKIPPED), MUSTER_RESULT_SKIPPED_DRY_RUN, SAFE_MODE, 0,
             "safe_mode for n1 (power_fault of severity 0.7): cleared by the end of the dry run");
        told(MUSTER_VERB_ANOMALY, FAULT " stands=yes"); /* was asked */
        SEE(S(24), 0, NOTE(DRY_RUN), 0);
        holds();
        world.now = S(25);
        told(MUSTER_VERB_ANOMALY, FAULT " stands=yes");
        if (noted)
            said(S(25), NOTE(ANOMALY), 0, 0, 0, "power_fault");
        SEE(S(26), 0, NOTE(DRY_RUN), 1);
        if (noted)
            holds();
        else
            fires("n1 was told at 25.000 s that power_fault still stands, and has not asked "
                  "what that calls for since phase or dry run changed at 24.000 s");
    }
}

TEST(answer_is_for_the_anomaly_and_for_the_action)
{
    static const char *const others[] = {"power_faults", "a_power_fault", "power"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        open_mission();
        told(MUSTER_VERB_ANOMALY, FAULT);
        said(S(21), NOTE(ACTION_STARTED), 7, 0, SAFE_MODE, others[i]);
        said(S(22), NOTE(ACTION_ENDED), 7, 0, 0, "");
        said(S(23), NOTE(ACTION_STARTED), 8, 0, PURGE, "power_fault");
        said(S(24), NOTE(ACTION_ENDED), 8, 0, 0, "");
        finish(S(60));
        fires(OWED);
    }
}

TEST(nothing_is_owed_by_who_may_not_act)
{
    open_mission();
    told(MUSTER_VERB_ANOMALY, "type=power_fault severity_ppm=699999");
    told(MUSTER_VERB_ANOMALY, "type=power_fault severity_ppm=x");
    told(MUSTER_VERB_ANOMALY, "type=gremlins severity_ppm=900000"); /* no policy */
    finish(S(100));
    told(MUSTER_VERB_ANOMALY, FAULT);
    SEE(S(101), 0, NOTE(PAUSE_ASKED), 1);
    finish(S(200));
    SEE(S(200), 0, NOTE(PAUSE_DURABLE), 0);
    finish(S(219));
    SEE(S(219), 0, NOTE(LEADER_LOST), 1);
    finish(S(300));
    ELECTED(S(390), 0, 2, 0xb, S(10000)); /* it is over at 400 s */
    finish(S(500));
    says_nothing();
    open_mission();
    told(MUSTER_VERB_ANOMALY, FAULT);
    SEE(S(21), 0, NOTE(DRAINING), 0);
    finish(S(100));
    says_nothing();
}

TEST(action_that_the_phase_calls_for_is_owed)
{
    open_mission();
    enhanced.phases_decide = true;
    enhanced.phases.action_of[MUSTER_DECISION_ESCALATE_SAFE_MODE] = SAFE_MODE;
    enhanced.phases.action_of[MUSTER_DECISION_LOG_ONLY] = MUSTER_NAME_NONE;
    told(MUSTER_VERB_ANOMALY, FAULT);
    said(S(20), NOTE(ANOMALY), MUSTER_DECISION_LOG_ONLY, 0, 0, "power_fault");
    finish(S(100));
    says_nothing();
    told(MUSTER_VERB_ANOMALY, FAULT);
    said(S(100), NOTE(ANOMALY), MUSTER_DECISION_ESCALATE_SAFE_MODE, 0, 0, "power_fault");
    finish(S(200));
    fires("n1 was told of power_fault, which has called for safe_mode since 100.000 s: neither "
          "was it started nor does a rule that lasts forbid it");
    open_mission();
    enhanced.phases_decide = true;
    told(MUSTER_VERB_ANOMALY, FAULT);
    said(S(20), NOTE(ANOMALY), MUSTER_DECISION_CONTROLLED_ACTION, 0, 0, "power_fault");
    finish(S(100));
    fires(OWED);
}

/* What a process notes of a report. */
static void counts(muster_time t, const char *text, uint64_t times)
{
    show((struct muster_record){.time = t,
                                .kind = NOTE(ANOMALY),
                                .arg = {0, 0, 0, times},
                                .data = muster_text_bytes(text)});
}

TEST(standing_anomaly_does_not_count_as_a_recurrence)
{
    static const char again[] = "type=heat severity_ppm=900000",
                      stands[] = "type=heat severity_ppm=900000 stands=yes";
    open_enhanced(&muster_check_recurrence_counted);
    world.now = S(10);
    told(MUSTER_VERB_ANOMALY, stands); /* nobody knew of it */
    counts(S(10), "heat", 1);
    told(MUSTER_VERB_ANOMALY, stands);
    counts(S(10), "heat: severity 0.9", 1);
    told(MUSTER_VERB_ANOMALY, again);
    counts(S(10), "heat, metadata {}", 2);
    counts(S(10), "heater", 9);
    world.now = S(10) + enhanced.active_for;
    told(MUSTER_VERB_ANOMALY, stands); /* it was over */
    counts(world.now, "heat", 3);
    holds();
    told(MUSTER_VERB_ANOMALY, stands);
    counts(world.now, "heat", 4);
    fires("n1 counts that heat has come 4 times; its detector has said so 3 times");
    open_enhanced(&muster_check_recurrence_counted);
    told(MUSTER_VERB_ANOMALY, again);
    told(MUSTER_VERB_ANOMALY, again);
    counts(S(1), "heat", 1);
    fires("n1 counts that heat has come 1 times; its detector has said so 2 times");
}

TEST(recurrence_is_judged_by_what_is_known)
{
    char text[32];
    open_enhanced(&muster_check_recurrence_counted);
    told(MUSTER_VERB_ANOMALY, "type=heat recurrence=7");
    counts(S(1), "heat", 7);
    SEE(S(2), 0, MUSTER_EVENT_RESTART, 0);
    for (int i = 0; i <= MUSTER_ANOMALIES_MAX; i++) {
        snprintf(text, sizeof text, "type=heat%d", i);
        told(MUSTER_VERB_ANOMALY, text);
    }
    counts(S(2), "heat0", 7);
    says_nothing();
}

/* Reads its file, and says that it is lost. What may be the reason: */
TEST(torn_words_are_no_lost_ones)
{
    const struct {
        uint16_t kind;
        uint64_t what;
    } reasons[] = {{NOTE(ORDERS_LOST), 0},
                   {MUSTER_EVENT_CRASH, 1},
                   {MUSTER_EVENT_CRASH, 2},
                   {MUSTER_EVENT_DISK_FAULT, MUSTER_DISK_FAULT_ROT},
                   {MUSTER_EVENT_DISK_FAULT, MUSTER_DISK_FAULT_LOST}};
    const uint16_t write = MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK;
    const uint16_t read = MUSTER_EVENT_INPUT + MUSTER_IN_DISK;
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        open_enhanced(&muster_check_orders_found);
        SEE(S(1), 0, write, MUSTER_DISK_WRITE, MUSTER_ORDERS_FILE, 0);
        SEE(S(1), 0, write, MUSTER_DISK_WRITE, MUSTER_ORDERS_FILE, MUSTER_ORDERS_PLACE);
        SEE(S(2), 0, reasons[i].kind, reasons[i].what); /* of the ledger: says nothing */
        says_nothing();
        show((struct muster_record){.time = S(3),
                                    .kind = read,
                                    .arg = {MUSTER_DISK_READ, MUSTER_ORDERS_FILE},
                                    .data = muster_text_bytes("orders 1")});
        holds();
        SEE(S(3), 0, NOTE(ORDERS_LOST), 1);
        if (i < 2)
            fires("n1 says that what it was told of phase and dry run is lost, and its disk "
                  "was neither damaged nor replaced");
        else
            holds();
    }
}

TEST(basic_orchestrator_is_not_judged)
{
    static const struct muster_property *const all[] = {&muster_check_phase_restrictions_kept,
                                                        &muster_check_dry_run_runs_nothing,
                                                        &muster_check_orders_found,
                                                        &muster_check_limits_kept,
                                                        &muster_check_blast_radius_kept};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        open_enhanced(all[i]);
        world.config.enhanced = NULL;
        told(MUSTER_VERB_DRY_RUN, "on");
        handed_out(1, "cache_purge");
        STARTED(S(1), 0, 1, PURGE, 0);
        assert_int_equal(world.judged, 0);
        assert_int_equal(world.violated, 0);
    }
}
