/* SPDX-License-Identifier: Apache-2.0 */
/* Intents: every rule, dry run, verification, concurrency, one end each. */
#include <stdio.h>

#include <string.h>

#include "core/notes.h"
#include "core/recovery/intents.h"
#include "tests/lib/unit_test.h"

#define BASE  UINT64_C(1000)
#define LATER (1000 * MUSTER_SECOND)
#define DELAY (30 * MUSTER_SECOND)

static const char *const names[] = {"n1", "n2", "n3"};
static const struct muster_place place = {.count = 3, .voters = 3, .names = names};
static struct muster_config config;
static struct muster_intents a;
static struct muster_intents_options options;
static struct muster_authority leader, follower;
static struct muster_effects out;
static struct muster_why_not block;
static struct muster_end end;

static void init(uint64_t base)
{
    muster_intents_init(&a, &config.recovery, &place, &options, base);
}

static int set_up(void **state)
{
    muster_config_defaults(&config);
    muster_intents_options_basic(&options);
    muster_limits_defaults(&options.limits);
    muster_blast_defaults(&options.blast);
    leader = (struct muster_authority){.leads = true, .epoch = 4, .not_after = MUSTER_NEVER};
    follower = (struct muster_authority){.refusal = MUSTER_RESULT_SKIPPED_NOT_LEADER};
    memset(&block, 0, sizeof block);
    memset(&out, 0, sizeof out);
    init(BASE);
    return 0;
}

static struct muster_turn turn(muster_time now, const struct muster_authority *authority)
{
    out.count = out.used = 0;
    return (struct muster_turn){now, authority, &out, MUSTER_TURN_NOTES_MAX};
}

static enum muster_result want(muster_time now, uint32_t action, uint32_t subject)
{
    struct muster_trigger d = {.action = action,
                               .subject = subject,
                               .is_true = true,
                               .cause = MUSTER_CAUSE_MANUAL};
    struct muster_turn t = turn(now, &leader);
    return muster_intents_consider(&a, &t, &d, &block);
}

static bool ends(muster_time now, uint64_t intent, uint64_t attempt, enum muster_result result)
{
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .now = now, .tag = intent};
    in.action.attempt = attempt;
    in.action.result = result;
    struct muster_turn t = turn(now, &leader);
    return muster_intents_ended(&a, &t, &in, &end) == MUSTER_STAGE_ENDED;
}

static bool look(muster_time now, enum muster_look what)
{
    struct muster_turn t = turn(now, &leader);
    struct muster_run *run = muster_intents_to_verify(&a, now);
    assert_non_null(run);
    return muster_intents_look(&a, &t, run, what, &end);
}

static const struct muster_effect *find(uint16_t kind, uint16_t note)
{
    for (uint32_t i = 0; i < out.count; i++)
        if (out.at[i].kind == kind && out.at[i].note == note)
            return &out.at[i];
    return NULL;
}

/* Nothing in a config of the basic orchestrator says how much history it keeps. */
TEST_AFTER(set_up, the_basic_one_keeps_all_the_history_there_can_be)
{
    assert_int_equal(a.history.bounds.entries_max, MUSTER_HISTORY_ENTRIES_MAX);
    assert_true(a.history.bounds.retention == MUSTER_HISTORY_DAYS_MAX * MUSTER_HISTORY_DAY);
}

/* ---- rules ---- */

TEST_AFTER(set_up, rules_are_asked_in_their_order)
{
    options.limited = true;
    options.limits.max_actions_per_hour = 0;
    init(BASE);
    struct muster_trigger d = {.action = 2, .is_true = true, .cause = MUSTER_CAUSE_MANUAL};
    struct muster_turn t = turn(LATER, &follower);
    config.recovery.action[2].enabled = false;
    a.restrictions.unread = true;
    a.restrictions.forbidden = 1u << 2;
    muster_cooldown_inherit(&a.cooldowns, 2, LATER, 0, config.recovery.action[2].cooldown);
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block), MUSTER_RESULT_SKIPPED_DISABLED);
    config.recovery.action[2].enabled = true;
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block), MUSTER_RESULT_SKIPPED_PAUSED);
    a.restrictions.unread = false;
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block), MUSTER_RESULT_SKIPPED_NOT_LEADER);
    t.authority = &leader;
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block),
                     MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION);
    a.restrictions.forbidden = 0;
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block), MUSTER_RESULT_SKIPPED_COOLDOWN);
    t.now = LATER + 300 * MUSTER_SECOND;
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block), MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    assert_null(find(MUSTER_OUT_ACTION, 0));
    assert_int_equal(a.counts[MUSTER_RESULT_SKIPPED_RATE_LIMIT], 1);
}

TEST_AFTER(set_up, limit_stops_until_the_oldest_leaves_its_hour)
{
    options.limited = true;
    options.limits.max_actions_per_hour = 2;
    init(BASE);
    config.recovery.action[1].cooldown = 0;
    for (uint64_t i = 0; i < 2; i++) {
        assert_int_equal(want(LATER + i, 1, 0), MUSTER_RESULT_SUCCESS);
        assert_true(ends(LATER + i, BASE + i, 1, MUSTER_RESULT_SUCCESS));
    }
    assert_int_equal(want(LATER + 2, 1, 0), MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    assert_true(block.until == LATER + 3600 * MUSTER_SECOND);
    assert_int_equal(want(LATER + 3600 * MUSTER_SECOND - 1, 1, 0),
                     MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    assert_int_equal(want(LATER + 3600 * MUSTER_SECOND, 1, 0), MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, safe_mode_has_a_limit_of_its_own)
{
    options.limited = true;
    options.limits.max_safe_mode_entries_per_day = 1;
    init(BASE);
    config.recovery.action[2].cooldown = 0;
    assert_int_equal(want(LATER, 2, 0), MUSTER_RESULT_SUCCESS);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    assert_int_equal(want(LATER + 1, 2, 0), MUSTER_RESULT_SKIPPED_RATE_LIMIT);
    assert_int_equal(want(LATER + 1, 1, 0), MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, blast_radius_stops_in_a_storm)
{
    options.bounded = true;
    init(BASE);
    muster_blast_see(&a.blast, LATER, 1);
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SKIPPED_BLAST_RADIUS);
    assert_true(muster_blast_acknowledge(&a.blast));
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    assert_int_equal(a.blast.running[1], 1);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_FAILED));
    assert_int_equal(a.blast.running[1], 0);
}

TEST_AFTER(set_up, dry_run_runs_nothing_and_costs_nothing)
{
    options.limited = true;
    init(BASE);
    a.restrictions.dry_run = true;
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SKIPPED_DRY_RUN);
    assert_null(find(MUSTER_OUT_ACTION, 0));
    assert_int_equal(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_SKIPPED)->arg[0],
                     MUSTER_RESULT_SKIPPED_DRY_RUN);
    assert_int_equal(muster_limits_used(&a.limits, LATER, MUSTER_LIMIT_ACTIONS), 0);
    a.restrictions.dry_run = false;
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS); /* no cooldown */
}

TEST_AFTER(set_up, every_refusal_names_what_clears_it)
{
    for (uint64_t r = MUSTER_RESULT_SKIPPED_COOLDOWN; r < MUSTER_RESULT_COUNT; r++)
        assert_string_not_equal(muster_rules_remedy(&leader, &a.restrictions, r), "nothing");
    assert_string_equal(muster_rules_remedy(&leader, &a.restrictions, MUSTER_RESULT_SUCCESS),
                        "nothing");
    assert_string_equal(muster_rules_remedy(&leader, &a.restrictions, MUSTER_RESULT_SKIPPED_PAUSED),
                        "the operator's resume");
    a.restrictions.unread = true; /* as the orchestrator is until it has read its orders */
    assert_string_equal(muster_rules_remedy(&leader, &a.restrictions, MUSTER_RESULT_SKIPPED_PAUSED),
                        "an answer of this member's disk, and then the cluster's phase");
    struct muster_authority leaving = leader;
    leaving.draining = true;
    assert_string_equal(muster_rules_remedy(&leaving, &a.restrictions,
                                            MUSTER_RESULT_SKIPPED_PAUSED),
                        "a restart: this member is shutting down");
    leaving.has_twin = true;
    assert_string_equal(muster_rules_remedy(&leaving, &a.restrictions,
                                            MUSTER_RESULT_SKIPPED_PAUSED),
                        "a restart after the other process with this member's id has stopped");
    leaving.is_stranger = true;
    assert_non_null(strstr(muster_rules_remedy(&leaving, &a.restrictions,
                                               MUSTER_RESULT_SKIPPED_PAUSED),
                           "another cluster uses this Redis"));
}

TEST_AFTER(set_up, refusal_without_a_rule_is_told_once_with_its_remedy)
{
    struct muster_trigger d = {.action = 1,
                               .is_true = true,
                               .cause = MUSTER_CAUSE_MANUAL,
                               .remedy = "a higher severity"};
    struct muster_turn t = turn(LATER, &leader);
    muster_intents_refuse(&a, &t, &d, MUSTER_RESULT_CONDITION_NOT_MET, &block);
    muster_intents_refuse(&a, &t, &d, MUSTER_RESULT_CONDITION_NOT_MET, &block);
    assert_int_equal(out.count, 1);
    assert_int_equal(a.counts[MUSTER_RESULT_CONDITION_NOT_MET], 2);
    assert_non_null(strstr((const char *)out.at[0].data.at, "cleared by a higher severity"));
}

/* ---- intents ---- */

TEST_AFTER(set_up, concurrency_counts_what_runs)
{
    options.concurrent_max = 2;
    init(BASE);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    assert_int_equal(want(LATER, 0, 0), MUSTER_RESULT_SKIPPED_CONCURRENCY);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    assert_int_equal(want(LATER, 0, 0), MUSTER_RESULT_SUCCESS);
    assert_false(muster_intents_drained(&a));
}

TEST_AFTER(set_up, running_action_is_not_started_again)
{
    options.concurrent_max = 8;
    init(BASE);
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    assert_null(find(MUSTER_OUT_ACTION, 0)); /* it runs already */
    struct muster_trigger d = {.action = 2, .subject = 1, .is_true = true};
    struct muster_turn t = turn(LATER, &leader);
    d.cause = MUSTER_CAUSE_MANUAL;
    assert_int_equal(muster_intents_consider_manual(&a, &t, &d), MUSTER_RESULT_SKIPPED_CONCURRENCY);
}

TEST_AFTER(set_up, timeout_is_multiplied_and_never_wraps)
{
    options.timeout_ppm = 1500000;
    init(BASE);
    config.recovery.action[1].timeout = 3 * MUSTER_SECOND + 1;
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(find(MUSTER_OUT_ACTION, 0)->action.timeout == 4500 * MUSTER_MILLISECOND + 1);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    config.recovery.action[2].timeout = MUSTER_NEVER - 5;
    assert_int_equal(want(LATER, 2, 0), MUSTER_RESULT_SUCCESS);
    assert_true(find(MUSTER_OUT_ACTION, 0)->action.timeout == MUSTER_NEVER);
}

TEST_AFTER(set_up, demand_brings_its_own_timeout_and_parameters)
{
    struct muster_trigger d = {.action = 1,
                               .is_true = true,
                               .cause = MUSTER_CAUSE_MANUAL,
                               .timeout = 7,
                               .params = "{\"aggressive\":true}"};
    struct muster_turn t = turn(LATER, &leader);
    assert_int_equal(muster_intents_consider(&a, &t, &d, &block), MUSTER_RESULT_SUCCESS);
    const struct muster_effect *e = find(MUSTER_OUT_ACTION, 0);
    assert_int_equal(e->action.timeout, 7);
    assert_int_equal(e->data.at[1], 4); /* action, subject, reason, parameters */
    assert_memory_equal(e->data.at + e->data.size - 19, "{\"aggressive\":true}", 19);
}

TEST_AFTER(set_up, intents_run_on_from_their_base_and_around)
{
    config.recovery.action[1].cooldown = 0;
    init(MUSTER_HISTORY_TAGS - 1);
    assert_int_equal(want(1, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(ends(1, MUSTER_HISTORY_TAGS - 1, 1, MUSTER_RESULT_SUCCESS));
    assert_int_equal(want(1, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(ends(1, 1, 1, MUSTER_RESULT_SUCCESS)); /* 0 is no intent */
}

TEST_AFTER(set_up, inherited_cooldown_holds)
{
    muster_cooldown_inherit(&a.cooldowns, 1, LATER, 100 * MUSTER_SECOND,
                            config.recovery.action[1].cooldown);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SKIPPED_COOLDOWN);
    assert_true(block.until == LATER + 200 * MUSTER_SECOND);
}

TEST_AFTER(set_up, end_of_another_life_is_passed_over)
{
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_false(ends(LATER, BASE + 7, 1, MUSTER_RESULT_SUCCESS));
    assert_false(ends(LATER, BASE, 2, MUSTER_RESULT_SUCCESS));
    assert_false(ends(LATER, 0, 0, MUSTER_RESULT_SUCCESS));
    assert_false(muster_intents_drained(&a));
}

/* ---- verification ---- */

static void verify_it(uint32_t attempts)
{
    options.verify_delay = DELAY;
    options.verify_attempts = attempts;
    init(BASE);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(muster_intents_look_at(&a) == MUSTER_NEVER);
    assert_false(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    assert_true(muster_intents_look_at(&a) == LATER + DELAY);
    assert_true(muster_intents_drained(&a));            /* it does not run any more … */
    assert_true(muster_intents_runs(&a, 1, 0) == BASE); /* … but has not ended */
}

TEST_AFTER(set_up, success_counts_once_the_fault_is_gone)
{
    verify_it(3);
    assert_null(muster_intents_to_verify(&a, LATER + DELAY - 1));
    assert_true(look(LATER + DELAY, MUSTER_LOOK_GONE));
    assert_int_equal(end.result, MUSTER_RESULT_SUCCESS);
    assert_int_equal(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_ENDED)->arg[2],
                     MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, fault_that_persists_makes_it_unverified)
{
    verify_it(3);
    assert_false(look(LATER + DELAY, MUSTER_LOOK_PERSISTS));
    assert_true(muster_intents_look_at(&a) == LATER + 2 * DELAY);
    assert_false(look(LATER + 2 * DELAY, MUSTER_LOOK_UNKNOWN));
    assert_true(look(LATER + 3 * DELAY, MUSTER_LOOK_PERSISTS));
    assert_int_equal(end.result, MUSTER_RESULT_UNVERIFIED);
    assert_int_equal(want(LATER + 3 * DELAY, 1, 0), MUSTER_RESULT_SKIPPED_COOLDOWN);
}

TEST_AFTER(set_up, fault_that_goes_at_the_last_look_is_a_success)
{
    verify_it(2);
    assert_false(look(LATER + DELAY, MUSTER_LOOK_UNKNOWN));
    assert_true(look(LATER + 2 * DELAY, MUSTER_LOOK_GONE));
    assert_int_equal(end.result, MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, failure_needs_no_verification)
{
    options.verify_delay = DELAY;
    options.verify_attempts = 1;
    init(BASE);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_FAILED));
    assert_int_equal(end.result, MUSTER_RESULT_FAILED);
}

TEST_AFTER(set_up, lost_lease_ends_what_is_verified_and_cancels_what_runs)
{
    options.verify_delay = DELAY;
    options.verify_attempts = 3;
    options.concurrent_max = 2;
    init(BASE);
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    assert_false(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    config.recovery.action[2].cooldown = 0;
    assert_int_equal(want(LATER, 2, 2), MUSTER_RESULT_SUCCESS);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS); /* local: stays */
    struct muster_turn t = turn(LATER, &follower);
    muster_intents_lost(&a, &t);
    assert_int_equal(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_ENDED)->arg[0], BASE);
    assert_int_equal(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_ENDED)->arg[2],
                     MUSTER_RESULT_UNVERIFIED);
    assert_int_equal(find(MUSTER_OUT_CANCEL, 0)->tag, BASE + 1);
    t = turn(LATER, &follower);
    muster_intents_lost(&a, &t);
    assert_int_equal(out.count, 0); /* once */
    assert_true(muster_intents_runs(&a, 1, 0));
}

TEST_AFTER(set_up, shutdown_waits_for_no_verification)
{
    verify_it(3);
    struct muster_turn t = turn(LATER, &follower);
    muster_intents_drain(&a, &t);
    assert_int_equal(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_ENDED)->arg[2],
                     MUSTER_RESULT_UNVERIFIED);
    assert_true(muster_intents_look_at(&a) == MUSTER_NEVER);
}

TEST_AFTER(set_up, every_place_may_be_taken_by_what_is_verified)
{
    options.verify_delay = DELAY;
    options.verify_attempts = 1;
    for (uint32_t i = 0; i < 3; i++)
        config.recovery.action[i].cooldown = 0;
    init(BASE);
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        assert_int_equal(want(LATER, i / 3, i % 3), MUSTER_RESULT_SUCCESS);
        assert_false(ends(LATER, BASE + i, 1, MUSTER_RESULT_SUCCESS));
    }
    assert_true(muster_intents_drained(&a)); /* nothing runs, and yet there is no room */
    assert_int_equal(want(LATER, 2, 2), MUSTER_RESULT_SKIPPED_CONCURRENCY);
    assert_true(look(LATER + DELAY, MUSTER_LOOK_GONE));
    assert_int_equal(want(LATER + DELAY, 2, 2), MUSTER_RESULT_SUCCESS);
}

TEST_AFTER(set_up, handover_waits_for_what_runs_under_the_lease_only)
{
    options.verify_delay = DELAY;
    options.verify_attempts = 1;
    options.concurrent_max = 2;
    init(BASE);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS); /* local */
    assert_true(muster_intents_idle(&a));
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    assert_false(muster_intents_idle(&a));
    assert_false(ends(LATER, BASE + 1, 1, MUSTER_RESULT_SUCCESS)); /* it is verified */
    assert_true(muster_intents_idle(&a));
}

TEST_AFTER(set_up, success_of_what_was_cancelled_or_ends_in_a_shutdown_is_not_verified)
{
    options.verify_delay = DELAY;
    options.verify_attempts = 1;
    options.concurrent_max = 2;
    init(BASE);
    assert_int_equal(want(LATER, 2, 1), MUSTER_RESULT_SUCCESS);
    struct muster_turn t = turn(LATER, &follower);
    muster_intents_lost(&a, &t);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    leader.draining = true;
    assert_true(ends(LATER, BASE + 1, 1, MUSTER_RESULT_SUCCESS));
    assert_int_equal(end.result, MUSTER_RESULT_SUCCESS);
    assert_true(muster_intents_look_at(&a) == MUSTER_NEVER);
}

TEST_AFTER(set_up, probe_has_the_time_that_is_configured)
{
    options.breaks = true;
    muster_breaker_defaults(&options.breaker);
    options.breaker.failure_threshold = 1;
    options.breaker.probe_timeout = 5 * MUSTER_SECOND;
    config.recovery.action[1].cooldown = 0;
    init(BASE);
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_FAILED));
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN);
    const muster_time probe = LATER + options.breaker.recovery_timeout;
    options.concurrent_max = 2;
    assert_int_equal(want(probe, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_int_equal(a.breaker[1].cfg.probe_timeout, 5 * MUSTER_SECOND);
}

TEST_AFTER(set_up, refusal_with_another_end_of_its_reason_is_news)
{
    assert_int_equal(want(LATER, 1, 0), MUSTER_RESULT_SUCCESS);
    assert_true(ends(LATER, BASE, 1, MUSTER_RESULT_SUCCESS));
    assert_int_equal(want(LATER + 1, 1, 0), MUSTER_RESULT_SKIPPED_COOLDOWN);
    assert_non_null(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_SKIPPED));
    assert_int_equal(want(LATER + 2, 1, 0), MUSTER_RESULT_SKIPPED_COOLDOWN);
    assert_null(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_SKIPPED)); /* no news */
    block.until++;
    assert_int_equal(want(LATER + 3, 1, 0), MUSTER_RESULT_SKIPPED_COOLDOWN);
    assert_non_null(find(MUSTER_OUT_NOTE, MUSTER_NOTE_ACTION_SKIPPED));
}
