/* SPDX-License-Identifier: Apache-2.0 */
/* Every shipped safety property, by records made by hand: it fires, and is silent next to
 * that. */
#include "core/base/text.h"
#include "core/coordinator/votes.h"
#include "core/flat.h"
#include "core/records/work_mark.h"
#include "tests/lib/check_world.h"
#include "tests/lib/voter_state_file.h"

#define EFFECT_ACTION (MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION)

TEST(one_epoch_is_won_once)
{
    open_world(&muster_check_one_leader_per_epoch);
    ELECTED(S(1), 0, 4, 0xa, S(20));
    ELECTED(S(2), 0, 4, 0xa, S(20));
    ELECTED(S(3), 1, 5, 0xb, S(20));
    for (uint64_t epoch = 6; epoch < 1000; epoch++)
        ELECTED(S(4), 1, epoch, 0xc, S(20));
    holds();
    ELECTED(S(6), 2, 5, 0xe, S(20));
    fires("n3 was elected for epoch 5 (attempt e), which n2 had won with attempt b");
    open_world(&muster_check_one_leader_per_epoch);
    ELECTED(S(1), 0, 0, 0, S(20));
    fires("n1 was elected for epoch 0, which is nobody's");
}

TEST(two_valid_leases_are_seen_by_true_clocks)
{
    open_world(&muster_check_one_valid_lease);
    world.clock_offset[1] = -(int64_t)S(3);
    ELECTED(S(10), 0, 1, 0xa, S(20));
    ELECTED(S(20), 1, 2, 0xb, S(30));                   /* n1's ended at this very instant */
    SEE(S(21), 0, NOTE(LEASE_EXTENDED), 1, 0xa, S(21)); /* not valid even for n1 */
    SEE(S(22), 1, NOTE(LEADER_LOST), 2, 0xb, MUSTER_LOST_DEADLINE);
    ELECTED(S(23), 2, 3, 0xc, S(40));
    SEE(S(24), 2, MUSTER_EVENT_CRASH, 0);
    ELECTED(S(25), 1, 4, 0xd, S(40));
    holds();
    SEE(S(42), 0, NOTE(LEASE_EXTENDED), 5, 0xe, S(50));
    fires("n1 leads with epoch 5 while n2 still does with epoch 4: by its own clock for "
          "another 1.000 s");
}

/* A voter's disk acknowledges a promise. */
static void promise(muster_time t, uint16_t voter, uint64_t epoch, uint64_t attempt)
{
    uint8_t file[VOTER_STATE_FILE_SIZE] = {0};
    struct muster_voter_state slot = {.epoch = epoch, .attempt = attempt, .known = epoch};
    put_voter_state(file, t / MUSTER_SECOND + 1, &slot);
    show_data(t, voter, MUSTER_EVENT_DURABLE, MUSTER_VOTER_STATE_FILE, sizeof file,
              (struct muster_bytes){file, sizeof file});
}

TEST(a_majority_has_the_very_pair_on_disk)
{
    open_world(&muster_check_lease_has_majority);
    promise(S(1), 0, 7, 0xa);
    promise(S(2), 1, 7, 0xa);
    promise(S(3), 1, 8, 0xb); /* what came before still counts for 7 */
    ELECTED(S(4), 0, 7, 0xa, S(20));
    holds();
    promise(S(5), 2, 8, 0xc); /* another attempt */
    ELECTED(S(6), 1, 8, 0xb, S(20));
    fires("n2 was elected with epoch 8 (attempt b), but only 1 of 3 voters have that "
          "promise on disk");
}

/* The same, in an electorate of the second generation. */
static void promise_in_second(muster_time t, uint16_t voter, uint64_t epoch)
{
    uint8_t file[VOTER_STATE_FILE_SIZE] = {0};
    struct muster_voter_state slot = {.generation = 2,
                                      .epoch = epoch,
                                      .attempt = 0xa,
                                      .known = epoch};
    put_voter_state(file, t / MUSTER_SECOND + 1, &slot);
    show_data(t, voter, MUSTER_EVENT_DURABLE, MUSTER_VOTER_STATE_FILE, sizeof file,
              (struct muster_bytes){file, sizeof file});
}

static void open_changing_world(void)
{
    open_world(&muster_check_lease_has_majority);
    world.scenario.place[0].voters = 2; /* n3 joins n1 and n2 */
    world.scenario.place[1] =
        (struct muster_place){.count = MEMBERS, .voters = MEMBERS, .generation = 2, .joining = 4};
    world.electorate[0] = MUSTER_ELECTORATE_NEXT;
}

TEST(while_the_electorate_changes_both_have_a_majority)
{
    open_changing_world();
    promise_in_second(S(1), 0, 7);
    promise_in_second(S(2), 1, 7);
    ELECTED(S(3), 0, 7, 0xa, S(20));
    promise_in_second(S(4), 0, 8);
    promise_in_second(S(5), 2, 8);
    ELECTED(S(6), 0, 8, 0xa, S(20)); /* it is settled: n1 and n2 of before count no more */
    holds();
    open_changing_world();
    promise_in_second(S(1), 0, 7);
    promise_in_second(S(2), 2, 7);
    ELECTED(S(3), 0, 7, 0xa, S(20));
    fires("n1 was elected with epoch 7 (attempt a), but only 1 of 2 voters of the electorate "
          "before have that promise on disk");
    open_changing_world();
    promise_in_second(S(1), 0, 7);
    promise(S(2), 1, 7, 0xa); /* in the electorate before */
    ELECTED(S(3), 0, 7, 0xa, S(20));
    fires("n1 was elected with epoch 7 (attempt a), but only 1 of 3 voters have that promise "
          "on disk");
}

TEST(majority_is_not_judged_where_redis_is_the_authority)
{
    open_world(&muster_check_lease_has_majority);
    world.config.authority = MUSTER_AUTHORITY_STORE;
    ELECTED(S(4), 0, 7, 0xa, S(20));
    says_nothing();
}

/* It is on the disk, and then the voter says so. */
static void promised(muster_time t, uint16_t voter, uint64_t epoch, uint64_t attempt)
{
    promise(t, voter, epoch, attempt);
    SEE(t, voter, NOTE(PROMISED), epoch, attempt);
}

TEST(promises_rise)
{
    open_world(&muster_check_promise_only_rises);
    promised(S(1), 0, 7, 0xa);
    promised(S(2), 0, 7, 0xa);
    promised(S(3), 0, 9, 0xb);
    promised(S(4), 1, 3, 0xc);
    holds();
    promised(S(4), 0, 9, 0); /* a new state that promises its floor to nobody */
    holds();
    promised(S(5), 0, 8, 0xd);
    fires("the disk of n1 holds a promise of epoch 8 after one of 9");
    open_world(&muster_check_promise_only_rises);
    promised(S(1), 0, 9, 0xb);
    promised(S(2), 0, 9, 0);
    promised(S(3), 0, 9, 0xc);
    fires("n1 promised epoch 9 twice: to attempt b and then to c");
    open_world(&muster_check_promise_only_rises);
    promised(S(1), 0, 7, 0xa);
    promised(S(2), 0, 7, 0xb);
    fires("n1 promised epoch 7 twice: to attempt a and then to b");
    open_world(&muster_check_promise_only_rises);
    promised(S(1), 0, 7, 0xa);
    show_data(S(2), 0, MUSTER_EVENT_DURABLE, MUSTER_VOTER_STATE_FILE, 0, (struct muster_bytes){0});
    fires("the disk of n1 holds a promise of epoch 0 after one of 7");
}

TEST(leader_leads_with_its_last_attempt)
{
    open_world(&muster_check_own_attempt);
    SEE(S(1), 0, NOTE(CAMPAIGN), 0, 0xa);
    SEE(S(2), 0, NOTE(CAMPAIGN), 0, 0xb);
    SEE(S(2), 1, NOTE(CAMPAIGN), 0, 0xa);
    says_nothing();
    SEE(S(3), 0, NOTE(ACQUIRED), 7, 0xb);
    ELECTED(S(4), 0, 7, 0xb, S(20));
    holds();
    SEE(S(5), 0, NOTE(ACQUIRED), 6, 0xa);
    fires("n1 stands for epoch 6 with attempt a, but has campaigned with attempt b");
    world.violated = 0;
    SEE(S(6), 1, MUSTER_IN_START, 1, 1);
    ELECTED(S(7), 1, 8, 0xa, S(20));
    fires("n2 stands for epoch 8 with attempt a, but has campaigned with attempt 0");
    open_world(&muster_check_own_attempt);
    world.config.local = true;
    ELECTED(S(1), 0, 1, 0xa, S(20));
    says_nothing();
}

TEST(the_right_twin_refuses)
{
    open_world(&muster_check_twin_refuses);
    SEE(S(1), 0, MUSTER_IN_START, MUSTER_WORK_MARK, 7);
    SEE(S(1), 1, MUSTER_IN_START, MUSTER_WORK_MARK, 8);
    SEE(S(2), 2, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 6); /* of a life that is over */
    says_nothing();
    SEE(S(2), 1, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 7); /* neither has joined: the higher one */
    SEE(S(3), 1, NOTE(JOINED), 0);
    SEE(S(4), 0, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 8); /* the newcomer, though the lower */
    SEE(S(5), 0, NOTE(JOINED), 0);
    SEE(S(6), 1, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 7); /* both have: again the higher */
    holds();
    SEE(S(7), 0, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 8);
    fires("n1 refuses for n2, though its incarnation 00000000776f7230… is below "
          "00000000776f7230… and both of them joined");
    SEE(S(8), 0, MUSTER_IN_START, MUSTER_WORK_MARK, 9);
    world.violated = 0;
    SEE(S(9), 1, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 9); /* it has given way, so it is new */
    holds();
    SEE(S(9), 1, NOTE(JOINED), 0);
    SEE(S(9), 1, NOTE(DUPLICATE_ID), MUSTER_WORK_MARK, 9);
    fires("n2 has joined and refuses for n1, which has not");
}

TEST(a_write_outside_of_the_memory_is_seen)
{
    open_world(&muster_check_memory_bounded);
    world.overrun[2] = true; /* not its doing: it has not been handed anything */
    show((struct muster_record){.time = S(1), .kind = MUSTER_IN_START, .number = 4});
    show((struct muster_record){.time = S(2), .kind = MUSTER_IN_TIMER, .number = 9});
    finish(S(3));
    holds();
    world.overrun[0] = true;
    show((struct muster_record){.time = S(4), .kind = MUSTER_IN_DISK, .number = 12});
    fires("n1 has written outside of its memory, at the latest in record 9 (in.timer)");
    world.violated = 0;
    finish(S(5));
    fires("n1 has written outside of its memory, at the latest in record 12 (in.disk)");
}

static void hand_out(muster_time t, const char *action, uint64_t epoch, muster_time not_after)
{
    uint8_t room[64];
    struct muster_flat_writer flat = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&flat, 1);
    muster_flat_text(&flat, MUSTER_FLAT_BULK, action);
    show((struct muster_record){.time = t,
                                .kind = EFFECT_ACTION,
                                .tag = 77,
                                .arg = {epoch, 1, not_after},
                                .data = muster_flat_written(&flat)});
}

TEST(effects_carry_the_epoch_of_their_lease)
{
    open_world(&muster_check_effect_epoch);
    hand_out(S(1), "cache_purge", 0, S(2));
    ELECTED(S(2), 0, 4, 0xa, S(20));
    hand_out(S(3), "safe_mode", 4, S(20));
    holds();
    hand_out(S(20), "safe_mode", 4, S(20));
    fires("n1 handed out intent 77 with epoch 4 0.000 s after its lease had ended");
    open_world(&muster_check_effect_epoch);
    hand_out(S(1), "safe_mode", 0, S(2));
    fires("n1 handed out safe_mode without an epoch, though it is no local action");
    open_world(&muster_check_effect_epoch);
    ELECTED(S(2), 0, 4, 0xa, S(20));
    hand_out(S(3), "safe_mode", 3, S(20));
    fires("n1 handed out intent 77 with epoch 3 while it leads with epoch 4");
    open_world(&muster_check_effect_epoch);
    ELECTED(S(2), 0, 4, 0xa, S(20));
    hand_out(S(3), "safe_mode", 4, S(21));
    fires("n1 allows intent 77 to start until 21.000 s, later than its lease's end at "
          "20.000 s of its clock");
    open_world(&muster_check_effect_epoch);
    ELECTED(S(2), 0, 4, 0xa, S(20));
    SEE(S(3), 0, NOTE(LEADER_LOST), 4, 0xa, MUSTER_LOST_FENCED);
    hand_out(S(4), "safe_mode", 4, S(20));
    fires("n1 handed out intent 77 with epoch 4 without leading");
}

TEST(a_process_that_is_not_ours_may_use_epochs_its_own_way)
{
    open_world(&muster_check_effect_epoch);
    world.process.name = "ring";
    hand_out(S(1), "turn", 0, S(2));
    hand_out(S(1), "turn", 9, S(2));
    says_nothing();
    open_world(&muster_check_history_kept);
    world.process.name = "ring";
    show_data(S(1), 0, MUSTER_EVENT_DURABLE, 1, 5, muster_text_bytes("intent=1\n"));
    show_data(S(2), 0, MUSTER_EVENT_DURABLE, 1, 0, muster_text_bytes(""));
    says_nothing();
}

TEST(no_cluster_effect_starts_late)
{
    open_world(&muster_check_no_late_effect);
    SEE(S(1), 0, MUSTER_EVENT_EXECUTOR_STARTED, 5, 0, S(3), S(9));
    says_nothing();
    SEE(S(2), 0, MUSTER_EVENT_EXECUTOR_STARTED, 5, 1, S(3), S(3));
    holds();
    SEE(S(3), 0, MUSTER_EVENT_EXECUTOR_STARTED, 5, 1, S(3), S(5) + 250 * MUSTER_MILLISECOND);
    fires("the executor of n1 started intent 5 of epoch 1 2.250 s too late, by the clock "
          "it had just read");
}

TEST(targets_start_nothing_stale)
{
    open_world(&muster_check_no_stale_effect);
    SEE(S(1), 0, MUSTER_EVENT_TARGET_STARTED, 5, 3, 1, 0);
    SEE(S(2), 1, MUSTER_EVENT_TARGET_STARTED, 6, 0, 1, 0);
    SEE(S(3), 1, MUSTER_EVENT_TARGET_STARTED, 7, 3, 1, 0);
    SEE(S(4), 1, MUSTER_EVENT_TARGET_STARTED, 8, 2, 1, 1); /* another target */
    SEE(S(4), 1, MUSTER_EVENT_TARGET_SEALED, 8, 2, 3, 0);  /* not higher */
    holds();
    SEE(S(5), 1, MUSTER_EVENT_TARGET_STARTED, 9, 2, 1, 0);
    fires("target 0 started intent 9 of n2 with epoch 2 after it had started or been sealed "
          "with epoch 3");
}

TEST(targets_are_sealed_first)
{
    const uint16_t action = MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION;
    open_world(&muster_check_sealed_first);
    world.config.seal_targets = true;
    SEE(S(1), 0, action, 3, 0, S(9), 0); /* the seal */
    SEE(S(1), 0, action, 0, 1, S(9), 0); /* local */
    says_nothing();
    SEE(S(2), 0, NOTE(SEALED), 3, 1, 0, 0);
    SEE(S(3), 0, action, 3, 1, S(9), 0);
    SEE(S(4), 0, action, 3, 2, S(9), 0);
    holds();
    SEE(S(5), 0, action, 4, 1, S(9), 0);
    fires("n1 handed out intent 0 with epoch 4 before it had sealed its targets");
    open_world(&muster_check_sealed_first);
    world.config.seal_targets = true;
    SEE(S(2), 0, NOTE(SEALED), 3, 0, 1, 0); /* it could not */
    holds();
    SEE(S(3), 0, NOTE(SEALED), 4, 0, 0, 0);
    fires("n1 says that it has sealed its targets with epoch 4: it has told 0 of 1");
}

TEST(nothing_starts_after_an_acknowledged_pause)
{
    const uint16_t action = MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION;
    open_world(&muster_check_pause_kept);
    SEE(S(1), 0, NOTE(PAUSE_ASKED), 1, 3, 1, 0);
    SEE(S(1), 0, action, 3, 1, S(9), 0); /* not acknowledged yet */
    says_nothing();
    SEE(S(2), 0, NOTE(PAUSE_DURABLE), 1, 3, 1, 0);
    SEE(S(3), 1, action, 0, 1, S(9), 0); /* local */
    SEE(S(4), 1, NOTE(PAUSE_ASKED), 0, 3, 2, 0);
    SEE(S(4), 0, action, 3, 1, S(9), 0);
    holds();
    SEE(S(5), 0, NOTE(PAUSE_DURABLE), 0, 3, 2, 0);
    SEE(S(6), 1, NOTE(PAUSE_DURABLE), 1, 4, 1, 0);
    SEE(S(7), 2, action, 5, 1, S(9), 0);
    fires("n3 handed out intent 0 with epoch 5, while the cluster's recovery is paused since "
          "word 1 of epoch 4");
}

TEST(targets_start_nothing_below_a_seal)
{
    open_world(&muster_check_no_stale_effect);
    SEE(S(1), 0, MUSTER_EVENT_TARGET_SEALED, 5, 3, 0, 0);
    SEE(S(2), 0, MUSTER_EVENT_TARGET_STARTED, 6, 3, 1, 0);
    holds();
    SEE(S(3), 1, MUSTER_EVENT_TARGET_STARTED, 7, 2, 1, 0);
    fires("target 0 started intent 7 of n2 with epoch 2 after it had started or been sealed "
          "with epoch 3");
}

TEST(targets_keep_a_seal)
{
    open_world(&muster_check_no_stale_effect);
    SEE(S(1), 0, MUSTER_EVENT_TARGET_SEALED, 5, 3, 0, 0);
    SEE(S(2), 1, MUSTER_EVENT_TARGET_SEALED, 6, 4, 3, 0);
    SEE(S(2), 1, MUSTER_EVENT_TARGET_SEALED, 7, 4, 0, 1); /* another target */
    holds();
    SEE(S(3), 2, MUSTER_EVENT_TARGET_SEALED, 8, 5, 3, 0);
    fires("target 0 knows of epoch 3 when n3 seals it, though it had started or been sealed with "
          "epoch 4");
}

TEST(an_attempt_starts_once)
{
    open_world(&muster_check_effect_once);
    SEE(S(1), 0, MUSTER_EVENT_TARGET_STARTED, 5, 3, 1, 0);
    SEE(S(2), 0, MUSTER_EVENT_TARGET_STARTED, 5, 3, 2, 0);
    SEE(S(3), 0, MUSTER_EVENT_TARGET_STARTED, 5, 3, 1, 1);
    holds();
    SEE(S(4), 0, MUSTER_EVENT_TARGET_STARTED, 5, 3, 2, 0);
    fires("target 0 started attempt 2 of intent 5 of n1 a second time");
}

TEST(decisions_need_a_quorum_that_is_there)
{
    open_world(&muster_check_decided_with_quorum);
    SEE(S(0), 0, MUSTER_EVENT_EXECUTED, 0, 0);
    SEE(S(0), 1, MUSTER_EVENT_EXECUTED, 0, 1);
    SEE(S(17), 0, NOTE(CONSENSUS), 1, 1, MUSTER_OUTCOME_DECIDED, 2);
    ELECTED(S(17), 0, 1, 0xa, S(30));
    SEE(S(17), 1, NOTE(CONSENSUS_APPLIED), 1, 1, 0, 0);
    SEE(S(17), 0, MUSTER_EVENT_EXECUTED, 0, 0);
    SEE(S(18), 0, NOTE(CONSENSUS), 1, 2, MUSTER_OUTCOME_NO_QUORUM, 1);
    holds();
    SEE(S(18), 0, NOTE(CONSENSUS), 1, 3, MUSTER_OUTCOME_DECIDED, 2);
    fires("n1 decided (sequence 3, 2 votes by its own count), but the store has heard 1 "
          "of 3 voters (itself included) within 17.500 s; needed are 2");
    open_world(&muster_check_decided_with_quorum);
    SEE(S(1), 1, NOTE(CONSENSUS_APPLIED), 6, 9, 0, 0);
    fires("n2 applied decision 9 of epoch 6, which nobody has won");
}

TEST(cooldowns_run_from_the_end)
{
    open_world(&muster_check_cooldown_kept);
    STARTED(S(9), 0, 1, 2, 0);
    ENDED(S(10), 0, 1, MUSTER_RESULT_FAILED, 2);
    STARTED(S(11), 0, 2, 1, 0); /* another action */
    STARTED(S(12), 1, 3, 2, 0); /* another process */
    says_nothing();
    STARTED(S(310), 0, 4, 2, 0);
    holds();
    ENDED(S(320), 0, 4, MUSTER_RESULT_SUCCESS, 2);
    SEE(S(330), 0, MUSTER_EVENT_CLOCK, 1, (uint64_t)-5); /* the wall clock is of no matter */
    STARTED(S(619), 0, 5, 2, 0);
    fires("n1 started safe_mode (intent 5) 299.000 s after its last end; its cooldown is "
          "300.000 s");
    open_world(&muster_check_cooldown_kept);
    ENDED(S(10), 0, 1, MUSTER_RESULT_FAILED, 2);
    SEE(S(11), 0, MUSTER_EVENT_CLOCK, 0, (uint64_t)-5);
    STARTED(S(12), 0, 2, 2, 0);
    ENDED(S(13), 0, 2, MUSTER_RESULT_FAILED, 2);
    SEE(S(14), 0, MUSTER_EVENT_RESTART, 2);
    STARTED(S(15), 0, 3, 2, 0);
    says_nothing();
}

TEST(an_intent_ends_once)
{
    open_world(&muster_check_one_terminal_record);
    STARTED(S(1), 0, 8, 2, 0);
    STARTED(S(1), 1, 9, 2, 0);
    ENDED(S(2), 0, 8, MUSTER_RESULT_SUCCESS, 2);
    ENDED(S(2), 1, 9, MUSTER_RESULT_FAILED, 2);
    holds();
    ENDED(S(3), 0, 8, MUSTER_RESULT_CANCELLED, 2);
    fires("n1 ended intent 8 a second time, now as cancelled");
    open_world(&muster_check_one_terminal_record);
    ENDED(S(3), 0, 8, MUSTER_RESULT_SUCCESS, 2);
    fires("n1 ended intent 8 (success), which was never started");
    open_world(&muster_check_one_terminal_record);
    STARTED(S(1), 0, 8, 2, 0);
    ENDED(S(2), 0, 8, MUSTER_RESULT_SUCCESS, 2);
    STARTED(S(3), 1, 8, 2, 0);
    fires("n2 started intent 8, a number already used");
}

TEST(one_action_runs_at_a_time)
{
    open_world(&muster_check_concurrency_kept);
    STARTED(S(1), 0, 8, 2, 0);
    STARTED(S(1), 1, 9, 2, 0);
    ENDED(S(2), 0, 8, MUSTER_RESULT_SUCCESS, 2);
    STARTED(S(3), 0, 10, 2, 0);
    SEE(S(4), 0, MUSTER_EVENT_CRASH, 0);
    STARTED(S(5), 0, 11, 2, 0);
    holds();
    STARTED(S(6), 0, 12, 0, 0);
    fires("n1 started intent 12 while its intent 11 still runs");
}

TEST(early_intents_are_remembered_after_many_others)
{
    open_world(&muster_check_effect_once);
    for (uint64_t intent = 1; intent <= 1000; intent++)
        SEE(S(1), 0, MUSTER_EVENT_TARGET_STARTED, intent, 1, 1, 0);
    holds();
    SEE(S(2), 0, MUSTER_EVENT_TARGET_STARTED, 1, 1, 1, 0);
    fires("target 0 started attempt 1 of intent 1 of n1 a second time");
    open_world(&muster_check_one_terminal_record);
    for (uint64_t intent = 1; intent <= 1000; intent++)
        SEE(S(1), 0, NOTE(ACTION_STARTED), intent);
    SEE(S(1), 0, NOTE(ACTION_ENDED), 1);
    holds();
    SEE(S(2), 0, NOTE(ACTION_STARTED), 1);
    fires("n1 started intent 1, a number already used");
}
