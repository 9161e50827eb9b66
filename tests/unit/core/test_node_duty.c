/* SPDX-License-Identifier: Apache-2.0 */
/* A member with `while_leading` or `on_change`, whose guard the test plays (R17). */
#include "core/base/lease_times.h"
#include "tests/lib/node_fixture.h"

#include <stdlib.h>
#include <string.h>

static void configure(bool has_program, bool has_on_change)
{
    n->config.duty.has_program = has_program;
    n->config.duty.has_on_change = has_on_change;
    muster_lease_times_follow(&n->config, 0);
    muster_config_finish(&n->config);
}

/* The newest PROGRAM effect with this operation; null: there is none. */
static const struct muster_effect *order(enum muster_program_operation operation)
{
    for (uint32_t i = n->logged; i-- > 0;) {
        const struct muster_effect *e = &n->log[i].effect;
        if (e->kind == MUSTER_OUT_PROGRAM && e->program.operation == operation)
            return e;
    }
    return NULL;
}

static void end(uint64_t tag, enum muster_program_end how, uint64_t code)
{
    struct muster_input in = {.kind = MUSTER_IN_PROGRAM, .tag = tag};
    in.program.how = how;
    in.program.code = code;
    node_input(n, &in);
}

static void end_program(enum muster_program_end how)
{
    end(order(MUSTER_PROGRAM_START)->tag, how, 1);
}

/* ---- while_leading ---- */

static int with_program(void **state)
{
    set_up(state);
    configure(true, false);
    return 0;
}

static void lead(void)
{
    node_start(n, true);
    node_wait(n, S(20));
    assert_true(node_says(n, "lease=leading epoch=1"));
}

static int running(void **state)
{
    with_program(state);
    lead();
    assert_true(node_says(n, "program=running failures=0"));
    return 0;
}

static int running_alone(void **state)
{
    n = node_open(&(struct node_options){.members = 1});
    n->config.local = true;
    configure(true, false);
    lead();
    return 0;
}

TEST_IN(settled, member_without_the_keys_has_no_program)
{
    assert_null(muster_node_program(n->node));
    assert_false(node_says(n, "program="));
    end(2, MUSTER_END_EXITED, 0);
    assert_null(node_note(n, MUSTER_NOTE_PROGRAM_ENDED));
}

TEST_IN(running, limits_follow_the_lease_and_leave_the_stop_timeout_within_it)
{
    const struct muster_effect *first = order(MUSTER_PROGRAM_START);
    assert_int_equal(first->program.epoch, 1);
    assert_int_equal(first->program.kill_at,
                     node_note(n, MUSTER_NOTE_LEADER_ELECTED)->effect.arg[2]);
    assert_int_equal(first->program.kill_at - first->program.term_at, S(5));
    node_wait(n, S(10));
    const struct muster_effect *later = order(MUSTER_PROGRAM_EXTEND);
    assert_int_equal(later->tag, first->tag);
    assert_int_equal(later->program.kill_at,
                     node_note(n, MUSTER_NOTE_LEASE_EXTENDED)->effect.arg[2]);
    assert_int_equal(later->program.kill_at - later->program.term_at, S(5));
    assert_int_equal(muster_node_program(n->node)->runs, 1);
}

TEST_IN(running, record_is_released_only_when_the_program_has_ended)
{
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    assert_int_equal(order(MUSTER_PROGRAM_STOP)->program.term_at, n->now);
    assert_int_equal(order(MUSTER_PROGRAM_STOP)->program.kill_at, n->now + S(5));
    node_wait(n, S(4));
    assert_true(node_says(n, "program=stopping"));
    assert_null(node_note(n, MUSTER_NOTE_RELEASED));
    end_program(MUSTER_END_STOPPED);
    node_wait(n, 2 * NODE_ROUND_TRIP);
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
    assert_true(node_says(n, "program=idle"));
}

TEST_IN(running, stop_after_a_stall_does_not_move_kill_beyond_the_lease)
{
    const muster_time until = muster_node_program(n->node)->kill_at;
    node_stall(n, until - S(1) - n->now);
    node_timer(n);
    assert_int_equal(order(MUSTER_PROGRAM_STOP)->program.kill_at, until);
}

TEST_IN(running, switchover_waits_for_the_program)
{
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    assert_int_equal(node_note(n, MUSTER_NOTE_PROGRAM_STOPPING)->effect.arg[1],
                     MUSTER_STOP_HANDOVER);
    node_wait(n, S(4));
    assert_true(node_says(n, "lease=leading"));
    end_program(MUSTER_END_EXITED); /* by chance, before it got TERM */
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SWITCHOVER);
    assert_null(node_note(n, MUSTER_NOTE_PROGRAM_FAILED));
}

TEST_IN(running, program_starts_again_when_the_successor_has_gone)
{
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    n->peer[1].state = 'D';
    node_wait(n, S(4));
    end_program(MUSTER_END_STOPPED);
    assert_non_null(node_note(n, MUSTER_NOTE_HANDOVER_REFUSED));
    assert_int_equal(muster_node_program(n->node)->runs, 2);
}

TEST_IN(running, shutdown_keeps_the_lease_until_the_program_has_ended)
{
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(4));
    assert_true(node_says(n, "lease=leading"));
    end_program(MUSTER_END_KILLED);
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_int_equal(node_notes(n, MUSTER_NOTE_PROGRAM_STARTED), 1);
}

static void fail_and_wait(muster_dur pause)
{
    const uint64_t runs = muster_node_program(n->node)->runs;
    end_program(MUSTER_END_EXITED);
    node_wait(n, pause - 1);
    assert_true(node_says(n, "program=restarting"));
    node_wait(n, 1);
    assert_int_equal(muster_node_program(n->node)->runs, runs + 1);
}

TEST_IN(running, pauses_double_and_then_the_next_voter_that_can_follow_takes_over)
{
    n->peer[1].state = 'D';
    fail_and_wait(S(1));
    fail_and_wait(S(2));
    fail_and_wait(S(4));
    end_program(MUSTER_END_EXITED);
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_PROGRAM);
    node_wait(n, 2 * NODE_ROUND_TRIP);
    assert_non_null(strstr(n->leader, " n3"));
    assert_true(node_says(n, "program=idle failures=0"));
}

static int last_voter_beside_a_member_without_vote(void **state)
{
    n = node_open(
        &(struct node_options){.index = 2, .members = 4, .voters = 3, .peers_vote = true});
    configure(true, false);
    node_start(n, true);
    node_wait(n, S(30));
    assert_true(node_says(n, "lease=leading"));
    return 0;
}

TEST_IN(last_voter_beside_a_member_without_vote, search_for_a_successor_wraps_around_the_voters)
{
    n->peer[0].state = 'D';
    fail_and_wait(S(1));
    fail_and_wait(S(2));
    fail_and_wait(S(4));
    end_program(MUSTER_END_EXITED);
    node_wait(n, 2 * NODE_ROUND_TRIP);
    assert_non_null(strstr(n->leader, " n2"));
}

TEST_IN(running_alone, pauses_grow_to_a_minute_where_nobody_can_take_over)
{
    for (muster_dur pause = S(1); pause <= S(32); pause *= 2)
        fail_and_wait(pause);
    fail_and_wait(S(60));
    fail_and_wait(S(60));
    assert_null(node_note(n, MUSTER_NOTE_LEADER_LOST));
}

TEST_IN(running, long_run_ends_the_row_of_failures)
{
    fail_and_wait(S(1));
    node_wait(n, S(60));
    fail_and_wait(S(1));
}

TEST_IN(running_alone, end_by_the_guard_is_no_failure)
{
    node_stall(n, S(30));
    end_program(MUSTER_END_KILLED);
    assert_true(node_says(n, "program=running failures=0"));
    assert_int_equal(muster_node_program(n->node)->runs, 2);
}

TEST_IN(running, end_of_another_run_is_ignored)
{
    end(order(MUSTER_PROGRAM_START)->tag + 2, MUSTER_END_EXITED, 0);
    assert_true(node_says(n, "program=running"));
}

TEST_IN(with_program, member_that_is_to_stop_on_exit_shuts_down)
{
    n->config.duty.on_exit = MUSTER_ON_EXIT_STOP;
    lead();
    end_program(MUSTER_END_EXITED);
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(with_program, exit_during_a_shutdown_does_not_begin_a_second_one)
{
    n->config.duty.on_exit = MUSTER_ON_EXIT_STOP;
    lead();
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    end_program(MUSTER_END_EXITED);
    assert_int_equal(node_notes(n, MUSTER_NOTE_DRAINING), 1);
}

TEST_IN(running, state_as_text_keeps_the_program_and_its_lease)
{
    static char text[65536];
    char wrong[64];
    node_command(n, MUSTER_VERB_STEP_DOWN, "");
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_node_write_state(n->node, &t);
    memset(n->node, 0, muster_node_size(&n->config, &n->place, NULL));
    muster_node_init(n->node, &n->config, &n->place, NULL);
    assert_null(muster_node_read_state(n->node, muster_text_written(&t), wrong, sizeof wrong));
    node_wait(n, S(2));
    assert_true(node_says(n, "program=stopping"));
    assert_null(node_note(n, MUSTER_NOTE_RELEASED));
}

/* ---- on_change ---- */

static int with_on_change(void **state)
{
    set_up(state);
    configure(false, true);
    return 0;
}

/* The newest call says this; end it. */
static void assert_told(enum muster_program_operation operation, uint64_t epoch)
{
    const struct muster_effect *e = &node_effect(n, MUSTER_OUT_PROGRAM)->effect;
    assert_int_equal(e->program.operation, operation);
    assert_int_equal(e->program.epoch, epoch);
    end(e->tag, MUSTER_END_EXITED, 0);
}

TEST_IN(with_on_change, calls_wait_for_each_other_and_the_shutdown_for_the_last)
{
    lead();
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_RELEASED));
    assert_told(MUSTER_PROGRAM_TELL_FOLLOWER, 0);
    assert_told(MUSTER_PROGRAM_TELL_LEADER, 1);
    assert_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_told(MUSTER_PROGRAM_TELL_FOLLOWER, 1);
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
    assert_null(node_note(n, MUSTER_NOTE_ON_CHANGE_FAILED));
}

TEST_IN(with_on_change, follower_is_told_of_a_leader_but_not_of_a_candidate)
{
    n->peer[1].votes = n->peer[2].votes = false;
    node_start(n, true);
    node_wait(n, S(13));
    node_foreign_leader(n, 1, NODE_ATTEMPT, 0);
    node_wait(n, S(4));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ROLE_CHANGED), 1);
    n->peer[1].votes = true;
    node_wait(n, S(4));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ROLE_CHANGED), 2);
    assert_string_equal(node_note(n, MUSTER_NOTE_ROLE_CHANGED)->text, "n2");
    assert_told(MUSTER_PROGRAM_TELL_FOLLOWER, 0);
    assert_told(MUSTER_PROGRAM_TELL_FOLLOWER, 1);
}

TEST_IN(with_on_change, oldest_changes_give_way_while_a_call_hangs)
{
    n->config.authority = MUSTER_AUTHORITY_STORE;
    node_start(n, true);
    for (uint64_t epoch = 1; epoch <= MUSTER_ROLE_CHANGES_MAX + 2; epoch++) {
        node_foreign_leader(n, epoch, NODE_ATTEMPT, 0);
        node_wait(n, S(2));
    }
    assert_told(MUSTER_PROGRAM_TELL_FOLLOWER, 0);
    for (uint64_t epoch = 3; epoch <= MUSTER_ROLE_CHANGES_MAX + 2; epoch++)
        assert_told(MUSTER_PROGRAM_TELL_FOLLOWER, epoch);
}

TEST_IN(with_on_change, call_that_fails_or_is_killed_is_noted_and_not_repeated)
{
    lead();
    end(order(MUSTER_PROGRAM_TELL_FOLLOWER)->tag + 2, MUSTER_END_EXITED, 3); /* of no call */
    end(order(MUSTER_PROGRAM_TELL_FOLLOWER)->tag, MUSTER_END_EXITED, 3);
    const uint64_t tag = order(MUSTER_PROGRAM_TELL_LEADER)->tag;
    assert_int_equal(order(MUSTER_PROGRAM_TELL_LEADER)->program.kill_at, n->now + S(10));
    end(tag, MUSTER_END_KILLED, 137);
    node_wait(n, S(5));
    assert_int_equal(node_notes(n, MUSTER_NOTE_ON_CHANGE_FAILED), 2);
    assert_int_equal(node_effect(n, MUSTER_OUT_PROGRAM)->effect.tag, tag);
}
