/* SPDX-License-Identifier: Apache-2.0 */
/* A member that goes on from the text of its state, with the same config or another. */
#include "core/base/lease_times.h"
#include "core/node/reconfigure.h"
#include "tests/lib/next_config.h"
#include "tests/lib/played_parts_fixture.h"

#include <stdio.h>

#define LOCAL "coordinator: {type: local}\n"

static char saved[1 << 17];

static int alone(void **state)
{
    n = node_open(&(struct node_options){.members = 1});
    n->config.local = true;
    return 0;
}

/* Replace the node by a new one with its state. */
static void save_and_restore(void)
{
    char wrong[64];
    struct muster_text t = muster_text_in(saved, sizeof saved);
    muster_node_write_state(n->node, &t);
    memset(n->memory, 0, muster_node_size(&n->config, &n->place, NULL));
    muster_node_init(n->node, &n->config, &n->place, NULL);
    assert_null(muster_node_read_state(n->node, muster_text_written(&t), wrong, sizeof wrong));
}

TEST_IN(with_played_parts, a_member_whose_coordinator_tells_no_state_writes_none)
{
    struct muster_text t = muster_text_in(saved, sizeof saved);
    n->parts.orchestrator = NULL;
    start_played();
    muster_node_write_state(n->node, &t);
    assert_int_equal(t.length, 0);
}

TEST_IN(with_played_parts, a_description_has_coordinator_work_program_and_orchestrator_in_order)
{
    char text[128];
    n->config.work_items = 1;
    n->config.duty.has_program = true;
    muster_lease_times_follow(&n->config, 0);
    muster_config_finish(&n->config);
    start_played();
    (void)muster_node_describe(n->node, text, sizeof text);
    assert_string_equal(text, "played work=0 at_work=0 program=idle failures=0 played");
}

TEST_IN(alone, a_restored_member_knows_its_work_and_its_actions_before_any_input)
{
    n->config.work_items = 1;
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_WORK, "id=a action=x");
    node_command(n, MUSTER_VERB_TRIGGER, "cache_purge");
    node_wait(n, S(1));
    save_and_restore();
    assert_true(node_says(n, "work=1 at_work=1"));
    assert_true(node_says(n, "running=cache_purge"));
}

TEST_IN(alone, a_leader_that_has_sealed_the_greatest_number_of_actions_can_be_restored)
{
    struct muster_recovery_config *r = &n->config.recovery;
    for (; r->action_count < MUSTER_ACTIONS_MAX; r->action_count++) {
        struct muster_action_config *a = &r->action[r->action_count];
        *a = r->action[MUSTER_ACTION_SAFE_MODE];
        snprintf(a->name, sizeof a->name, "action%u", (unsigned)r->action_count);
    }
    node_start(n, false);
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_SEALED));
    save_and_restore();
}

TEST_IN(set_up, a_member_that_runs_delegated_actions_keeps_its_ticket_numbers)
{
    static char before[sizeof saved];
    n->config.recovery.action[MUSTER_ACTION_SAFE_MODE].runs_on = MUSTER_RUNS_ON_SUBJECT;
    node_start(n, true);
    node_wait(n, S(1));
    save_and_restore();
    memcpy(before, saved, sizeof saved);
    save_and_restore();
    assert_non_null(strstr(saved, "next_number"));
    assert_string_equal(saved, before);
}

/* ---- another config ---- */

/* Run with a config for a second, reload it, and give the member its TIMER. */
static void reload_after_a_second(const char *config)
{
    n->config = next_config(config, NULL);
    node_start(n, false);
    node_wait(n, S(1));
    const struct muster_config before = n->config;
    save_and_restore();
    muster_node_adapt(n->node, &before);
    node_mark(n);
    node_timer(n);
}

TEST_IN(alone, a_reload_asks_for_a_sample_with_the_next_input)
{
    reload_after_a_second(LOCAL);
    assert_int_equal(node_requests(n, ""), 1);
    reload_after_a_second(LOCAL "orchestrator: enhanced");
    assert_int_equal(node_requests(n, ""), 1);
}

TEST_IN(alone, a_reload_leaves_the_samples_as_they_are_while_recovery_is_disabled)
{
    reload_after_a_second(LOCAL "enabled: false");
    node_run(n, NODE_START + n->config.heartbeat_every - 1);
    assert_int_equal(node_requests(n, ""), 0);
}
