/* SPDX-License-Identifier: Apache-2.0 */
/* The report of a member describes its actions, phases and orders. */
#include "core/node/node_report.h"
#include "tests/lib/next_config.h"
#include "tests/lib/played_parts_fixture.h"

#define UNSEALED "seal_targets: false\n"
#define ENHANCED UNSEALED "orchestrator: enhanced\n"

static struct muster_node_report report;

static const struct muster_recovery_report *recovery(void)
{
    muster_node_report(n->node, n->now, &report);
    return &report.recovery;
}

/* Start as n2, with the orchestrator that the config asks for. */
static void start_with(const char *config)
{
    n->config = next_config(config, NULL);
    n->parts.orchestrator = NULL;
    n->place.index = 1;
    start_played();
}

static void end_action(enum muster_result result)
{
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
    node_end_action(n, node_effect(n, MUSTER_OUT_ACTION)->effect.tag, 1, result, 0);
}

/* ---- actions ---- */

TEST_IN(with_played_parts, each_action_is_reported_with_the_rule_that_stops_it_and_its_remedy)
{
    start_with(UNSEALED);
    const struct muster_recovery_report *r = recovery();
    const struct muster_action_report *a = &r->actions[MUSTER_ACTION_SAFE_MODE];
    assert_string_equal(a->name, "safe_mode");
    assert_int_equal(a->scope, MUSTER_SCOPE_CLUSTER);
    assert_int_equal(a->why_not.result, MUSTER_RESULT_SKIPPED_NOT_LEADER);
    assert_int_equal(a->why_not.subject, 1);
    assert_string_equal(a->remedy, "leadership of this member; else the leader acts");
    assert_false(a->has_breaker);
    assert_null(r->actions[r->action_count].remedy);
}

static void assert_under_way(uint32_t circuit_restart, uint32_t cache_purge)
{
    const struct muster_action_report *a = recovery()->actions;
    assert_int_equal(a[MUSTER_ACTION_CIRCUIT_RESTART].under_way, circuit_restart);
    assert_int_equal(a[MUSTER_ACTION_CACHE_PURGE].under_way, cache_purge);
    assert_int_equal(a[MUSTER_ACTION_SAFE_MODE].under_way, 0);
}

TEST_IN(with_played_parts, an_intent_is_under_way_for_its_own_action_until_it_ends)
{
    start_with(UNSEALED);
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    assert_under_way(1, 0);
    end_action(MUSTER_RESULT_SUCCESS);
    assert_under_way(0, 0);
    node_command(n, MUSTER_VERB_TRIGGER, "cache_purge");
    assert_under_way(0, 1);
}

TEST_IN(with_played_parts, a_breaker_is_reported_as_of_the_time_of_the_report)
{
    start_with(UNSEALED "action_breaker: {failure_threshold: 1, recovery_timeout: 2s}");
    node_command(n, MUSTER_VERB_TRIGGER, "cache_purge");
    end_action(MUSTER_RESULT_FAILED);
    const struct muster_action_report *a = &recovery()->actions[MUSTER_ACTION_CACHE_PURGE];
    assert_true(a->has_breaker);
    node_stall(n, S(2) - 1);
    (void)recovery();
    assert_int_equal(a->breaker.state, MUSTER_CIRCUIT_OPEN);
    node_stall(n, 1);
    (void)recovery();
    assert_int_equal(a->breaker.state, MUSTER_CIRCUIT_HALF_OPEN);
}

/* ---- the orchestrator ---- */

TEST_IN(with_played_parts, the_mode_is_that_of_the_cluster_and_not_the_own_vote)
{
    start_with(UNSEALED);
    played.decision = (struct muster_agreement){1, 1, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_SAFE};
    played.has_decision = true;
    node_timer(n);
    assert_true(node_says(n, "vote=PRIMARY"));
    assert_int_equal(recovery()->mode, MUSTER_MODE_SAFE);
    assert_false(report.recovery.is_enhanced);
}

TEST_IN(with_played_parts, the_enhanced_orchestrator_reports_all_phases_and_the_present_one)
{
    start_with(ENHANCED "phases: {A: {}, B: {}, SAFE_MODE: {}}\ninitial_phase: B");
    const struct muster_recovery_report *r = recovery();
    assert_true(r->is_enhanced);
    assert_int_equal(r->phase, 1);
    assert_int_equal(r->phase_count, 3);
    assert_string_equal(r->phases[0], "A");
    assert_string_equal(r->phases[1], "B");
    assert_string_equal(r->phases[2], "SAFE_MODE");
    assert_string_equal(r->phases[3], "");
}

TEST_IN(with_played_parts, a_dry_run_is_reported_once_it_is_ordered)
{
    start_with(ENHANCED);
    assert_false(recovery()->dry_run);
    node_command(n, MUSTER_VERB_DRY_RUN, "on");
    assert_true(recovery()->dry_run);
}

TEST_IN(with_played_parts, a_storm_is_reported)
{
    start_with(ENHANCED "blast_radius: {min_healthy: 2}\npoll_interval: 5");
    assert_int_equal(recovery()->storm, MUSTER_STORM_NONE);
    node_wait(n, n->config.vote_ttl + S(10));
    assert_int_equal(recovery()->storm, MUSTER_STORM_ON);
}
