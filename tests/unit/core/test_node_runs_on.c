/* SPDX-License-Identifier: Apache-2.0 */
/* A member compares `runs_on` with the others. */
#include <string.h>

#include "core/node/node_state.h"
#include "tests/lib/node_fixture.h"

#define DIFFERS MUSTER_NOTE_SETTING_DIFFERS
#define AGREES  MUSTER_NOTE_SETTING_AGREES
#define PUBLISH "PUBLISH {muster:muster}:state "

static struct muster_redis_coordinator *c;

/* n leads three voters and the member n4. */
static void lead_with(enum muster_runs_on runs_on)
{
    n = node_open(&(struct node_options){.members = 4, .voters = 3, .peers_vote = true});
    n->config.recovery.action[MUSTER_ACTION_SAFE_MODE].runs_on = runs_on;
    node_start(n, true);
    c = n->node->coordinator;
    node_wait(n, S(20));
    assert_true(node_says(n, "lease=leading epoch=1"));
    node_mark(n);
}

static int on_leader(void **state)
{
    lead_with(MUSTER_RUNS_ON_DEFAULT);
    return 0;
}

static int on_subject(void **state)
{
    lead_with(MUSTER_RUNS_ON_SUBJECT);
    return 0;
}

static void hear(const char *message, uint32_t times)
{
    for (uint32_t i = 0; i < times; i++) {
        node_push(n, message);
        node_wait(n, 10 * NODE_ROUND_TRIP);
    }
}

static void assert_one_warning(const char *text)
{
    assert_int_equal(node_notes(n, DIFFERS), 1);
    assert_non_null(strstr(node_note(n, DIFFERS)->text, text));
}

TEST_IN(on_subject, the_state_lists_the_actions_before_the_database)
{
    n->node->cfg.database = 4;
    n->node->cfg.recovery.action[MUSTER_ACTION_CACHE_PURGE].runs_on = MUSTER_RUNS_ON_SUBJECT;
    node_wait(n, n->config.heartbeat_every);
    assert_non_null(strstr(node_request(n, PUBLISH "S n1")->text,
                           " on_subject=cache_purge,safe_mode database=4"));
}

TEST_IN(on_subject, a_difference_and_its_end_are_logged_once)
{
    hear("S n2 on_subject=unknown,safe_mode", 1);
    assert_int_equal(node_notes(n, DIFFERS), 0);
    hear("S n2 on_subject=unknown", 2);
    assert_one_warning("runs_on of safe_mode is subject here and not at n2");
    hear("S n2 on_subject=safe_mode", 2);
    assert_int_equal(node_notes(n, AGREES), 1);
}

TEST_IN(on_subject, strangers_other_databases_and_disabled_actions_do_not_count)
{
    hear("S x1 on_subject=", 1);
    hear("S n1 on_subject=", 1);
    hear("S n2 on_subject= database=3", 1);
    n->node->cfg.recovery.action[MUSTER_ACTION_SAFE_MODE].enabled = false;
    hear("S n2 on_subject=", 1);
    assert_int_equal(node_notes(n, DIFFERS), 0);
}

TEST_IN(on_subject, a_voter_that_is_or_may_be_a_witness_does_not_differ)
{
    c->settings.of[1].uses |= MUSTER_USES_WITNESS;
    c->lease.others.unread = 1 << 2;
    node_push(n, "S n2 on_subject=");
    node_push(n, "S n3 on_subject=");
    assert_int_equal(node_notes(n, DIFFERS), 0);
}

TEST_IN(on_leader, the_leader_skips_only_what_the_subject_expects_on_its_own_machine)
{
    hear("S n4 on_subject=safe_mode", 1);
    assert_one_warning("runs_on of safe_mode is leader here and subject at n4");
    n->peer[3].failed = 3;
    node_wait(n, 2 * n->config.recovery.poll_interval);
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    assert_non_null(strstr(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->text, "the same `runs_on`"));
    n->peer[1].failed = 3;
    node_wait(n, 2 * n->config.recovery.poll_interval);
    assert_non_null(strstr(node_effect(n, MUSTER_OUT_ACTION)->text, "safe_mode n2"));
    hear("S n4 on_subject=", 1);
    assert_int_equal(node_notes(n, AGREES), 1);
}

TEST_IN(on_leader, a_push_without_a_text_says_nothing)
{
    uint8_t room[16];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 0);
    node_input(n, &(struct muster_input){.kind = MUSTER_IN_PUSH, .data = muster_flat_written(&w)});
    assert_int_equal(node_notes(n, DIFFERS), 0);
}
