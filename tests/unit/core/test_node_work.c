/* SPDX-License-Identifier: Apache-2.0 */
/* Work inside a node: which inputs reach it, and what the node makes of its answers. */
#include <stdio.h>
#include <string.h>

#include "core/node/node_state.h"
#include "core/node/node_jobs.h"
#include "core/work/work.h"
#include "tests/lib/node_fixture.h"

static uint32_t asked; /* how often the strategy from outside was */

static int alone(void **state)
{
    asked = 0;
    n = node_open(&(struct node_options){.members = 1});
    n->config.local = true;
    n->config.work_items = 4;
    return 0;
}

static uint32_t first(const char *id, const struct muster_work_candidate *candidate, uint32_t count)
{
    assert_string_equal(id, "a");
    assert_string_equal(candidate[0].name, "n1");
    assert_int_equal(count, 1);
    asked++;
    return 0;
}

TEST_IN(set_up, node_without_work_refuses_it)
{
    node_start(n, true);
    node_command(n, MUSTER_VERB_WORK, "id=a action=x");
    assert_int_equal(node_note(n, MUSTER_NOTE_WORK_REFUSED)->effect.arg[0],
                     MUSTER_WORK_REFUSED_OFF);
    node_end_action(n, MUSTER_WORK_INTENTS | 5, 1, MUSTER_RESULT_SUCCESS, 0); /* nobody's */
    node_wait(n, S(60));
    assert_int_equal(node_requests(n, "HGETALL"), 0);
    assert_false(node_says(n, "work="));
}

TEST_IN(alone, item_runs_by_the_strategy_that_was_plugged_in)
{
    static const struct muster_work_strategy strategy = {.name = "first", .choose = first};
    n->parts.work_strategy = &strategy;
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_WORK, "id=a action=x idempotent=yes words");
    node_wait(n, S(1));
    assert_int_equal(asked, 1);
    const struct node_entry *action = node_effect(n, MUSTER_OUT_ACTION);
    assert_string_equal(action->text, "x a work of n1 words");
    assert_int_equal(action->effect.action.epoch, 1);
    assert_true(node_says(n, "work=1 at_work=1"));
    node_end_action(n, action->effect.tag, 1, MUSTER_RESULT_SUCCESS, 0);
    node_wait(n, S(1));
    assert_int_equal(node_notes(n, MUSTER_NOTE_WORK_ENDED), 1);
    assert_true(node_says(n, "work=0 at_work=0"));
}

static void forget(uint64_t job)
{
    char key[32];
    (void)snprintf(key, sizeof key, "%llx", (unsigned long long)job);
    node_command(n, MUSTER_VERB_FORGET, key);
}

TEST_IN(set_up, only_the_leader_forgets_a_job_and_stores_its_ledger_again)
{
    const struct muster_claimed_period job = muster_period_of("daily:15180:7", 2, 0, NODE_START);
    n->config.work_items = 4;
    n->config.hold_history = true;
    node_start(n, true);
    forget(job.job);
    node_wait(n, S(20));
    struct muster_claimed_periods *periods = &node_intents(n->node)->periods;
    assert_ptr_equal(muster_node_periods(n->node, n->now), periods);
    assert_int_equal(muster_periods_reserve(periods, n->now, &job), MUSTER_PERIOD_RESERVED);
    node_command(n, MUSTER_VERB_FORGET, "daily");
    assert_null(node_note(n, MUSTER_NOTE_JOB_FORGOTTEN));
    forget(job.job + 1);
    assert_int_equal(node_note(n, MUSTER_NOTE_JOB_FORGOTTEN)->effect.arg[0], 0);
    node_wait(n, S(5));
    assert_non_null(strstr(n->own_ledger, "daily"));
    forget(job.job);
    assert_int_equal(node_note(n, MUSTER_NOTE_JOB_FORGOTTEN)->effect.arg[0], 1);
    node_wait(n, S(5));
    assert_null(strstr(n->own_ledger, "daily"));
}

TEST_IN(alone, item_waits_while_the_orders_are_unread)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_intents(n->node)->restrictions.unread = true;
    node_command(n, MUSTER_VERB_WORK, "id=a action=x");
    node_wait(n, S(1));
    assert_null(node_note(n, MUSTER_NOTE_WORK_REFUSED));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    node_intents(n->node)->restrictions.unread = false;
    node_wait(n, S(20));
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION));
}

TEST_IN(alone, shutdown_waits_for_a_run_and_its_record)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_WORK, "id=a action=x");
    node_wait(n, S(1));
    const struct node_entry *action = node_effect(n, MUSTER_OUT_ACTION);
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(20));
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    node_end_action(n, action->effect.tag, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_null(node_note(n, MUSTER_NOTE_STOPPED)); /* the record is on its way to the disk */
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_WORK_ENDED));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(alone, target_that_refuses_a_run_is_heard_of)
{
    node_start(n, false);
    node_wait(n, S(1));
    node_command(n, MUSTER_VERB_WORK, "id=a action=x");
    node_wait(n, S(1));
    const struct node_entry *action = node_effect(n, MUSTER_OUT_ACTION);
    node_end_action(n, action->effect.tag, 1, MUSTER_RESULT_FENCED, 9);
    node_wait(n, S(3));
    assert_true(node_says(n, "known=10")); /* it has campaigned above, and gives the item anew */
    assert_int_equal(node_effect(n, MUSTER_OUT_ACTION)->effect.action.epoch, 10);
}

TEST_IN(set_up, draining_is_published_where_there_is_work)
{
    for (uint32_t items = 0; items < 2; items++) {
        n->config.work_items = items;
        node_start(n, true);
        node_wait(n, S(30));
        node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
        assert_memory_equal(n->own, "V A", 3);
        node_command(n, MUSTER_VERB_SHUTDOWN, "");
        node_wait(n, S(10));
        assert_memory_equal(n->own, items > 0 ? "V D" : "V A", 3);
        node_close(n);
        set_up(NULL);
    }
}

TEST_IN(set_up, member_with_work_reads_the_board_in_its_turn)
{
    n->config.work_items = 4;
    node_start(n, true);
    node_wait(n, S(30));
    node_mark(n);
    node_wait(n, S(15));
    assert_in_range(node_requests(n, "HGETALL {muster:muster}:work"), 9, 11);
    assert_int_equal(node_requests(n, "EVAL"), node_requests(n, "EVALSHA")); /* the lease's own */
    uint32_t reads = node_requests(n, "HGETALL");
    node_push(n, "I 1 -");
    assert_int_equal(node_requests(n, "HGETALL"), reads + 1);
}
