/* SPDX-License-Identifier: Apache-2.0 */
/* The properties of work items, by records made by hand: each fires, and is silent next to that. */
#include "core/work/work.h"
#include "tests/lib/check_world.h"

#define ITEM                    (MUSTER_WORK_INTENTS | 0xa)
#define TEXT                    "item 1800000000000a"
#define TEXT_GIVEN              "n1 gave " TEXT " to"
#define ACCEPTED(t, idempotent) SEE(t, 0, NOTE(WORK_ACCEPTED), ITEM, idempotent, 0)
#define GRANTED(t, number)      SEE(t, 0, NOTE(WORK_GRANTED), ITEM, number, 1, 1)
#define TAKEN(t, number)        SEE(t, 1, MUSTER_EVENT_TARGET_STARTED, ITEM, 1, number, 0)
#define OVER(t, result, again)  SEE(t, 0, NOTE(WORK_ENDED), ITEM, 1, result, again)

static const struct muster_entry timeline[] = {
    {.verb = MUSTER_DO_TRIGGER},
    {.verb = MUSTER_DO_WORK, .count = 4},
};

/* As open_world, with a timeline in it: the table has room for its items. */
static void open_with_items(const struct muster_property *property)
{
    open_world(property);
    world.config.work_items = 4;
    world.config.work_timeout = S(10);
    world.config.vote_ttl = S(30);
    world.scenario.timeline = timeline;
    world.scenario.entry_count = 2;
    reset_property();
}

TEST(run_needs_a_grant)
{
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), false);
    GRANTED(S(2), 1);
    TAKEN(S(3), 1);
    OVER(S(4), MUSTER_RESULT_SUCCESS, 0);
    OVER(S(5), MUSTER_RESULT_SUCCESS, 1); /* restated */
    holds();
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), true);
    GRANTED(S(2), 1);
    TAKEN(S(3), 2);
    fires(TEXT " runs at n2 with number 2, which its submitter has not journaled");
}

TEST(numbers_are_accepted_once_and_in_order)
{
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), true);
    GRANTED(S(2), 3);
    TAKEN(S(3), 1);
    TAKEN(S(4), 3);
    holds();
    TAKEN(S(5), 3);
    fires(TEXT " was accepted with number 3 after number 3");
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), true);
    GRANTED(S(2), 3);
    TAKEN(S(3), 3);
    TAKEN(S(4), 1);
    fires(TEXT " was accepted with number 1 after number 3");
}

TEST(item_that_is_not_idempotent_is_accepted_once)
{
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), false);
    GRANTED(S(2), 3);
    TAKEN(S(3), 1);
    holds();
    TAKEN(S(4), 3);
    fires(TEXT " is not idempotent, and was accepted twice: with number 3 after number 1");
}

TEST(terminal_record_is_one_and_true)
{
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), false);
    OVER(S(2), MUSTER_RESULT_FENCED, 0);
    holds();
    OVER(S(3), MUSTER_RESULT_FENCED, 0);
    fires("n1 ended " TEXT " a second time: as fenced, and now as fenced");
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), false);
    OVER(S(2), MUSTER_RESULT_UNKNOWN, 0);
    OVER(S(3), MUSTER_RESULT_FAILED, 1);
    fires("n1 ended " TEXT " a second time: as unknown, and now as failed");
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), false);
    OVER(S(2), MUSTER_RESULT_SUCCESS, 0);
    fires("n1 ended " TEXT " as success, and no target has accepted it");
    open_with_items(&muster_check_work_once);
    ACCEPTED(S(1), false);
    GRANTED(S(2), 1);
    TAKEN(S(3), 1);
    OVER(S(4), MUSTER_RESULT_CANCELLED, 0);
    fires("n1 ended " TEXT " as cancelled, which says that nothing was done, and a target has "
          "accepted it");
}

TEST(effects_of_others_are_not_judged)
{
    open_with_items(&muster_check_work_once);
    SEE(S(1), 1, MUSTER_EVENT_TARGET_STARTED, 17, 1, 1, 0); /* an orchestrator's intent */
    world.process.name = "another";
    TAKEN(S(2), 1);
    says_nothing();
}

TEST(accepted_item_needs_its_end)
{
    /* failover 21 s, noticed 30 + 15 s, two runs of 10 + 1 + 4 s: 96 s, and drift */
    open_with_items(&muster_check_work_ends);
    ACCEPTED(S(10), false);
    finish(S(10 + 96));
    says_nothing();
    finish(S(10 + 97));
    fires("n1 accepted item 1800000000000a at 10.000 s and has no end of it 97.000 s after "
          "everything was well");
    open_with_items(&muster_check_work_ends);
    ACCEPTED(S(10), false);
    OVER(S(20), MUSTER_RESULT_FAILED, 0);
    finish(S(500));
    holds();
}

TEST(time_for_the_end_counts_from_when_all_was_well)
{
    open_with_items(&muster_check_work_ends);
    ACCEPTED(S(10), false);
    world.calm = S(50);
    finish(S(50 + 96));
    SEE(S(200), 0, MUSTER_EVENT_RESTART, 2);
    SEE(S(201), 0, NOTE(WORK_ACCEPTED), ITEM, 0, 1); /* restated: accepted long ago */
    finish(S(200 + 96));
    world.down[0] = true;
    finish(S(900));
    world.down[0] = false;
    SEE(S(900), 0, MUSTER_EVENT_PAUSE, 0);
    finish(S(1900));
    says_nothing();
    SEE(S(2000), 0, MUSTER_EVENT_RESUME, 0);
    finish(S(2000 + 97));
    assert_int_equal(world.violated, 1);
}

TEST(items_beyond_the_table_are_passed_over)
{
    open_with_items(&muster_check_work_ends);
    for (uint64_t i = 0; i < 1000; i++)
        SEE(S(10), 0, NOTE(WORK_ACCEPTED), MUSTER_WORK_INTENTS | i, 0, 0);
    finish(S(20));
    says_nothing();
}

static void say(muster_time t, uint16_t kind, uint64_t a, const char *text)
{
    show((struct muster_record){
        .time = t, .kind = kind, .arg = {a}, .data = muster_text_bytes(text)});
}

TEST(refused_items_stay_refused)
{
    const uint16_t told = MUSTER_EVENT_INPUT + MUSTER_IN_COMMAND;
    open_world(&muster_check_refused_work_void);
    say(S(1), NOTE(WORK_REFUSED), MUSTER_WORK_REFUSED_DUPLICATE, "w1: open here");
    say(S(2), NOTE(WORK_ACCEPTED), ITEM, "w1");
    say(S(3), NOTE(WORK_REFUSED), MUSTER_WORK_REFUSED_DISK, "w2: the disk");
    say(S(4), told, MUSTER_VERB_WORK, "id=w2 action=cache_purge"); /* another item */
    say(S(5), NOTE(WORK_ACCEPTED), ITEM, "w2");
    holds();
    say(S(6), NOTE(WORK_REFUSED), MUSTER_WORK_REFUSED_DISK, "w3:1: the disk");
    say(S(7), NOTE(WORK_ACCEPTED), ITEM, "w3:1");
    fires("n1 has taken up item w3:1 (1800000000000a), which it had refused: whoever submitted "
          "it may have had it done elsewhere");
}

static void give(muster_time t, uint64_t member)
{
    SEE(t, 0, NOTE(WORK_ASSIGNED), ITEM, 1, 3, member);
}

TEST(failed_member_gets_no_work)
{
    open_world(&muster_check_work_for_the_healthy);
    world.config.vote_ttl = S(30);
    SEE(S(10), 1, NOTE(HEALTH), 400000);
    SEE(S(20), 1, NOTE(HEALTH), 300000);
    give(S(40), 1); /* its last good vote may live */
    SEE(S(41), 2, NOTE(HEALTH), 500000);
    give(S(90), 2);
    world.calm = S(60); /* no news came through until then */
    give(S(90), 1);
    holds();
    world.calm = 0;
    give(S(90), 1);
    fires(TEXT_GIVEN " n2, which has failed since 10.000 s");
    open_world(&muster_check_work_for_the_healthy);
    world.config.vote_ttl = S(30);
    SEE(S(10), 1, MUSTER_EVENT_CRASH, 0);
    SEE(S(11), 1, MUSTER_EVENT_RESTART, 2);
    give(S(90), 1);
    holds();
    SEE(S(91), 1, MUSTER_EVENT_CRASH, 0);
    give(S(150), 1);
    fires(TEXT_GIVEN " n2, which has been down since 91.000 s");
}
