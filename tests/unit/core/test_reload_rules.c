/* SPDX-License-Identifier: Apache-2.0 */
/* Which config may follow which in a running member, and the exact text of a refusal. */
#include "config/node/reload_rules.h"
#include "tests/lib/config_fixture.h"

#define RESTART " cannot change in a running member; restart it, or undo the change"
#define POLICY(action)                                                                             \
    "recovery_policies: {power_fault: {escalation_chain: [{action: " action "}]}}\n"

static struct config_fixture running, next;

/* The first complaint; empty if `after` may follow `before`. */
static const char *judge_of(const char *before, const char *after, uint32_t members)
{
    config_load(&running, before);
    config_load(&next, after);
    assert_int_equal(running.error, 0);
    assert_int_equal(next.error, 0);
    memset(&next.d, 0, sizeof next.d);
    int error = muster_reload_keep_actions(&next.c, &running.c.core, &next.d);
    if (error == 0)
        error = muster_reload_check(&next.c.core, &running.c.core, members, &next.d);
    assert_int_equal(error != 0, next.d.errors > 0);
    return next.d.at[0].text;
}

static const char *judge(const char *before, const char *after)
{
    return judge_of(before, after, 3);
}

TEST(settings_that_may_differ_between_members_may_change)
{
    assert_string_equal(judge("{}", "{lease_ttl: 60s, max_clock_drift_ppm: 9, stop_time: 1s,"
                                    " heartbeat_every: 14s, vote_ttl: 11s, quorum_threshold: 0.7,"
                                    " store_lost: freeze, seal_targets: false, enabled: false,"
                                    " poll_interval: 1, thresholds: {failed_components: 9},"
                                    " cooldowns: {safe_mode: 1}}"),
                        "");
}

TEST(keys_that_need_a_restart_are_named)
{
    static const char *const cases[][2] = {
        {"cluster: other", "'cluster'" RESTART},
        {"authority: store", "'authority'" RESTART},
        {"hold_history: false", "'hold_history'" RESTART},
        {"coordinator: {type: local}", "'coordinator'" RESTART},
        {"work_items: 4", "'work_items'" RESTART},
        {"orchestrator: enhanced", "'orchestrator'" RESTART},
        {"recovery_actions: {safe_mode: {scope: local}}",
         "'recovery_actions.safe_mode.scope'" RESTART},
        {"action_backoff: true",
         "'action_backoff' cannot be turned on in a running member; restart it, "
         "or undo the change"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(judge("{}", cases[i][0]), cases[i][1]);
    assert_string_equal(judge("{orchestrator: enhanced, blast_radius: {zones: {a: [n1]}}}",
                              "{orchestrator: enhanced, blast_radius: {zones: {a: [n2]}}}"),
                        "'blast_radius.zones'" RESTART);
    assert_non_null(
        strstr(judge("phases: {A: {}, SAFE_MODE: {}}", "phases: {B: {}, SAFE_MODE: {}}"),
               "the names of the 'phases'"));
}

/* The reference prints the effect, so it must agree with the checks. */
TEST(the_stated_effect_of_a_key_is_what_the_checks_do)
{
    static const struct {
        const char *key, *before, *accepted, *refused;
    } cases[] = {
        {"cluster", "a", NULL, "b"},
        {"coordinator", "{type: redis}", NULL, "{type: local}"},
        {"witness", "false", NULL, "true"},
        {"work_remembered", "0s", NULL, "1m"},
        {"orchestrator", "enhanced", NULL, "recovery"},
        {"initial_phase", "LAUNCH", NULL, "SAFE_MODE"},
        {"lease_ttl", "15s", "30s", NULL},
        {"cooldowns", "{safe_mode: 1}", "{safe_mode: 2}", NULL},
        {"dry_run_mode", "false", "true", NULL},
        {"on_change_timeout", "1s", "2s", NULL},
        {"vote_ttl", "30s", "40s", "90s"},
        {"thresholds", "{}", "{failed_components: 9}", "{system_failed: true}"},
        {"recovery_actions", "{}", "{safe_mode: {timeout: 9}}", "{safe_mode: {scope: local}}"},
        {"while_leading", "[a]", "[b]", "null"},
        {"advanced", "{}", "{max_actions_per_hour: 1}", "{verify_recovery_success: false}"},
        {"blast_radius", "{}", "{share: 20%}", "{zones: {a: [n1]}}"},
        {"action_breaker", "true", "{failure_threshold: 9}", "false"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *values[] = {cases[i].accepted, cases[i].refused};
        char before[100], after[100];
        const char *base = strcmp(cases[i].key, "orchestrator") ? "orchestrator: enhanced" : "";
        snprintf(before, sizeof before, "%s\n%s: %s", base, cases[i].key, cases[i].before);
        for (size_t k = 0; k < 2; k++) {
            if (!values[k])
                continue;
            snprintf(after, sizeof after, "%s\n%s: %s", base, cases[i].key, values[k]);
            if ((judge(before, after)[0] != 0) != (k == 1))
                fail_msg("%s is %s", after, k == 1 ? "accepted" : "refused");
        }
        assert_int_equal(muster_reload_effect(cases[i].key),
                         !values[0]   ? MUSTER_RELOAD_REFUSES
                         : !values[1] ? MUSTER_RELOAD_APPLIES
                                      : MUSTER_RELOAD_LIMITS);
    }
}

TEST(all_reasons_are_told_at_once)
{
    judge("{}", "{cluster: other, authority: store, action_breaker: true}");
    assert_int_equal(next.d.errors, 3);
}

TEST(heartbeats_change_by_less_than_three_times_unless_the_member_is_alone)
{
    assert_string_equal(judge("{}", "heartbeat_every: 15s"),
                        "'heartbeat_every' cannot go from 5s to 15s at once, or members would look "
                        "silent to each other; change it in steps of less than 3 times, each on "
                        "all members");
    assert_non_null(strstr(judge("{}", "health_ttl: 20s"), "from 60s to 20s"));
    assert_string_equal(judge_of("{}", "heartbeat_every: 15s", 1), "");
}

TEST(a_lease_that_does_not_carry_its_length_keeps_its_times)
{
    assert_string_equal(judge("coordinator: {wire: bridge}",
                              "{coordinator: {wire: bridge}, lease_ttl: 20s}"),
                        "'lease_ttl'" RESTART);
}

TEST(the_times_of_a_lease_are_kept_together_and_nothing_else)
{
    char text[256];
    judge("{}", "{lease_ttl: 4s, poll_interval: 1}");
    assert_true(muster_reload_keep_lease_times(&next.c.core, &running.c.core));
    assert_false(muster_reload_keep_lease_times(&next.c.core, &running.c.core));
    assert_null(muster_config_check(&next.c.core, 0, text, sizeof text));
    assert_int_equal(next.c.core.margin, running.c.core.margin);
    assert_int_equal(next.c.core.recovery.poll_interval, MUSTER_SECOND);
}

TEST(actions_keep_their_indices_and_policies_follow)
{
    assert_string_equal(judge("recovery_actions: {fan: {}, pump: {}}\n" POLICY("restart_radio"),
                              "recovery_actions: {valve: {}, pump: {timeout: 7}}\n" POLICY(
                                  "valve")),
                        "");
    const struct muster_recovery_config *r = &next.c.core.recovery;
    static const char *const names[] = {"fan", "pump", "restart_radio", "valve"};
    assert_int_equal(r->action_count, 3 + 4);
    for (uint32_t i = 0; i < 4; i++) {
        assert_string_equal(r->action[3 + i].name, names[i]);
        assert_int_equal(r->action[3 + i].enabled, i % 2 == 1);
    }
    assert_int_equal(r->action[4].timeout, 7 * MUSTER_SECOND);
    assert_ptr_equal(next.c.core.enhanced, &next.c.enhanced);
    assert_string_equal(r->action[next.c.enhanced.step[0].action].name, "valve");
}

TEST(removed_actions_count_for_the_limit)
{
    char text[2][1024];
    for (int k = 0; k < 2; k++) {
        struct muster_text t = muster_text_in(text[k], sizeof text[k]);
        muster_text_add(&t, "recovery_actions:\n");
        for (uint64_t i = 0; i < 20; i++) {
            muster_text_add_number(&t, k == 0 ? "  first" : "  second", i);
            muster_text_add(&t, ": {}\n");
        }
    }
    assert_string_equal(judge(text[0], text[1]),
                        "more than 32 actions, with those that the running member has; restart it");
}
