/* SPDX-License-Identifier: Apache-2.0 */
/* A member exchanges its orders with the others, whose keys the test writes (R16). */
#include "core/base/name_list.h"
#include "core/node/delegation_message.h"
#include "core/node/node_report.h"
#include "tests/lib/next_config.h"
#include "tests/lib/node_fixture.h"

#include <stdio.h>

#define CONFIG "orchestrator: enhanced\ninitial_phase: NOMINAL_OPS\n"
#define V0     " 1000000000000000"
#define V5     " 1000000000000005"
#define READ   "MGET {muster:muster}:phase:"

static void start_with(const char *config)
{
    n->config = next_config(config, NULL);
    node_start(n, true);
    node_wait(n, 20 * MUSTER_SECOND);
}

static void set_key(uint32_t member, const char *text)
{
    snprintf(n->phase[member], sizeof n->phase[member], "%s", text);
}

static void wait_a_heartbeat(void)
{
    node_wait(n, n->config.heartbeat_every + 4 * NODE_ROUND_TRIP);
}

static const struct muster_node_report *report(void)
{
    static struct muster_node_report r;
    muster_node_report(n->node, n->now, &r);
    return &r;
}

/* The call of on_change that the last input has caused. */
static const struct muster_effect *call(void)
{
    uint32_t i = 0;
    while (i < n->out.count && n->out.at[i].kind != MUSTER_OUT_PROGRAM)
        i++;
    assert_true(i < n->out.count);
    return &n->out.at[i];
}

TEST_IN(set_up, message_makes_a_member_read_at_once_and_follow_without_a_transition)
{
    start_with(CONFIG);
    set_key(1, "P 0 phase 1 LAUNCH" V5 " later words");
    node_push(n, "P");
    node_wait(n, 3 * NODE_ROUND_TRIP);
    assert_true(node_says(n, "phase=LAUNCH dry_run=off"));
    assert_non_null(strstr(n->phase[0], " phase 1 LAUNCH" V5));
    assert_string_equal(report()->recovery.phases[report()->members[1].phase], "LAUNCH");
    assert_int_equal(report()->members[2].phase, MUSTER_NAME_NONE);
}

TEST_IN(set_up, keys_without_an_order_of_this_cluster_change_nothing)
{
    static const char *const texts[] = {"P 0 phase 1 LAUNCH 0", "P 7 phase 1 LAUNCH" V5,
                                        "Q 0 phase 1 LAUNCH" V5, "P x phase 1 LAUNCH" V5,
                                        "P 0 phase 1 ECLIPSE 0", "P 0 phase 0 0",
                                        "P 0 phase 2 LAUNCH"};
    n->peer[1].identity = n->peer[2].identity = 3;
    start_with(CONFIG);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        set_key(1, texts[i]);
        wait_a_heartbeat();
        assert_true(node_says(n, "phase=NOMINAL_OPS dry_run=off"));
    }
}

TEST_IN(set_up, unconfirmed_order_outlasts_the_versions_that_return)
{
    n->peer[1].deaf = n->peer[2].deaf = true;
    start_with(CONFIG);
    node_command(n, MUSTER_VERB_PHASE, "SAFE_MODE");
    wait_a_heartbeat();
    assert_null(node_note(n, MUSTER_NOTE_ORDERS_HELD));
    set_key(1, "P 0 phase 1 PAYLOAD_OPS" V5);
    wait_a_heartbeat();
    assert_true(node_says(n, "phase=SAFE_MODE besides=PAYLOAD_OPS"));
}

static int with_voting_peers(void **state)
{
    set_up(state);
    n->peer[1].votes = n->peer[2].votes = true;
    return 0;
}

TEST_IN(with_voting_peers, confirmed_order_is_replaced_by_a_later_one)
{
    start_with(CONFIG);
    node_command(n, MUSTER_VERB_PHASE, "SAFE_MODE");
    wait_a_heartbeat();
    assert_int_equal(node_notes(n, MUSTER_NOTE_ORDERS_HELD), 1);
    set_key(1, "P 0 phase 1 LAUNCH" V5);
    wait_a_heartbeat();
    assert_true(node_says(n, "phase=LAUNCH dry_run=off"));
}

TEST_IN(with_voting_peers, order_of_a_voter_with_other_voters_is_not_obeyed)
{
    n->peer[2].electorate_off = 1;
    start_with(CONFIG);
    set_key(2, "P 0 phase 1 LAUNCH" V5);
    wait_a_heartbeat();
    assert_true(node_says(n, "phase=NOMINAL_OPS"));
    n->peer[2].electorate_off = 0;
    wait_a_heartbeat();
    wait_a_heartbeat();
    assert_true(node_says(n, "phase=LAUNCH"));
}

TEST_IN(set_up, equal_keys_of_the_past_confirm_nothing)
{
    start_with(CONFIG);
    node_command(n, MUSTER_VERB_PHASE, "SAFE_MODE");
    set_key(1, "P 0 phase 1 SAFE_MODE" V0 " dry_run 0 0 pause 0 0 storm 0 0 1 0 17");
    set_key(2, "P 0 phase 1 SAFE_MODE" V0 " dry_run 0 0 pause 0 0 storm 0 0 x");
    wait_a_heartbeat();
    assert_non_null(strstr(n->phase[0], "SAFE_MODE" V0));
    assert_null(node_note(n, MUSTER_NOTE_ORDERS_HELD));
}

TEST_IN(set_up, voter_answers_a_question_once_it_has_read_the_orders_beside_it)
{
    start_with(CONFIG);
    set_key(1, "P 0 phase 0 0 dry_run 1 on" V0 " pause 0 0 storm 0 0 1 4711");
    wait_a_heartbeat();
    assert_non_null(strstr(n->phase[0], " dry_run 1 on" V0 " pause 0 0 storm 0 0 1 0 4711"));
    assert_non_null(node_request(n, "PUBLISH {muster:muster}:state P"));
}

TEST_IN(with_voting_peers, leader_acts_only_when_a_voter_with_orders_has_answered)
{
    n->peer[1].has_orders = n->peer[2].has_orders = n->peer[1].deaf = n->peer[2].deaf = true;
    start_with("hold_history: false\n");
    assert_true(node_says(n, "lease=leading"));
    assert_int_equal(report()->recovery.actions[MUSTER_ACTION_SAFE_MODE].why_not.result,
                     MUSTER_RESULT_SKIPPED_NOT_LEADER);
    n->peer[2].deaf = false;
    wait_a_heartbeat();
    assert_int_equal(report()->recovery.actions[MUSTER_ACTION_SAFE_MODE].why_not.result,
                     MUSTER_RESULT_SUCCESS);
}

TEST_IN(with_voting_peers, basic_cluster_without_orders_uses_no_keys)
{
    start_with("poll_interval: 30s\n");
    assert_true(node_says(n, "lease=leading"));
    assert_int_equal(node_requests(n, READ), 0);
}

TEST_IN(with_voting_peers, lost_orders_are_a_dry_run_until_both_other_voters_have_answered)
{
    memset(n->orders, 'x', n->orders_size = sizeof n->orders);
    n->peer[2].deaf = true;
    start_with(CONFIG);
    assert_int_equal(node_notes(n, MUSTER_NOTE_ORDERS_LOST), 1);
    assert_true(node_says(n, "dry_run=on"));
    n->peer[2].deaf = false;
    wait_a_heartbeat();
    assert_true(node_says(n, "dry_run=off"));
}

TEST_IN(set_up, member_without_a_store_waits_one_heartbeat_for_the_phase)
{
    n->config = next_config(CONFIG, NULL);
    n->answer[MUSTER_TAG_PHASE] = NODE_REFUSE;
    node_start(n, true);
    node_wait(n, n->config.heartbeat_every - NODE_ROUND_TRIP);
    assert_int_equal(report()->recovery.actions[0].why_not.result, MUSTER_RESULT_SKIPPED_PAUSED);
    node_wait(n, 5 * NODE_ROUND_TRIP);
    assert_int_equal(report()->recovery.actions[0].why_not.result, MUSTER_RESULT_SUCCESS);
    assert_true(node_requests(n, READ) <= 4);
    assert_int_equal(n->spins--, 1); /* the first sample is due as soon as the wait is over */
}

TEST_IN(set_up, on_change_is_told_no_phase_until_the_clusters_is_known)
{
    set_key(1, "P 0 phase 1 SAFE_MODE" V5);
    n->config = next_config(CONFIG "on_change: [hook]\n", NULL);
    node_start(n, true);
    assert_true(muster_text_equal(call()->data, ",role,PRIMARY,"));
    struct muster_input ended = {.kind = MUSTER_IN_PROGRAM, .tag = call()->tag};
    ended.program.how = MUSTER_END_EXITED;
    node_wait(n, MUSTER_SECOND);
    node_input(n, &ended);
    assert_true(muster_text_equal(call()->data, ",phase,PRIMARY,SAFE_MODE"));
}

TEST_IN(set_up, state_has_the_phases_of_the_other_members)
{
    static char room[1 << 16];
    struct muster_text t = muster_text_in(room, sizeof room);
    set_key(1, "P 0 phase 1 SAFE_MODE" V5);
    start_with(CONFIG);
    muster_node_write_state(n->node, &t);
    assert_non_null(strstr(room, " phase_of="));
}

TEST_IN(set_up, subject_answers_no_leader_until_its_disk_has_told_of_a_dry_run)
{
    const struct muster_delegation_message ask = {.verb = MUSTER_DELEGATION_ASK,
                                                  .subject = "n1",
                                                  .action = "safe_mode",
                                                  .intent = 9,
                                                  .attempt = 1,
                                                  .epoch = 99};
    char text[MUSTER_DELEGATION_TEXT_MAX];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_delegation_write(&ask, &t);
    n->orders_read = NODE_HANG;
    start_with(CONFIG "recovery_actions: {safe_mode: {runs_on: subject}}\n");
    assert_true(report()->standing.joined);
    node_push(n, text);
    assert_int_equal(node_requests(n, "PUBLISH {muster:muster}:state G "), 0);
    assert_int_equal(node_requests(n, READ), 0);
    node_release(n, MUSTER_TAG_ORDERS, NODE_NORMAL);
    wait_a_heartbeat();
    node_push(n, text);
    assert_int_equal(node_requests(n, "PUBLISH {muster:muster}:state G "), 1);
}
