/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for nodes that are not ready, keep failing, spin or loop. */
#include "sim/judge/programs/readiness.h"
#include "sim/judge/programs/uncaught_errors.h"
#include "tests/lib/judge_fixture.h"
#include "trace/failure_evidence.h"

static struct node_facts *const n1 = fx.nodes;

RULE(unfinished_hook_fails_unless_recovery_has_settled_it)
{
    n1->open_hook = 2;
    assert_decides(ROW_START_HOOK, JUDGE_FAIL, "hook 2 of n1");
    assert_ptr_equal(fx.result.node, n1);
    fx.scenario.recovery = MUSTER_RECOVERY_WAIVED;
    assert_passes(ROW_START_HOOK);
}

/* Its first start took 1 s. */
RULE(excused_restart_warns_after_twice_the_first_start_and_a_second)
{
    n1->is_ready = false;
    n1->started = SECONDS(57);
    assert_passes(ROW_RESTART);
    assert_null(fx.result.notes);
    n1->started -= 1;
    assert_passes(ROW_RESTART);
    assert_non_null(note_with("not ready after its restart"));
}

RULE(node_may_wait_for_a_peer)
{
    n1->is_ready = false;
    assert_true(readiness_is_hung(n1));
    n1->are_all_up = false;
    assert_false(readiness_is_hung(n1));
}

RULE(node_that_always_exits_first_fails_unless_its_disk_did)
{
    *n1 = (struct node_facts){.name = "n1", .will_restart = true, .has_launched = true};
    assert_decides(ROW_RESTART, JUDGE_FAIL, "it exited first");
    n1->has_met_disk_error = true;
    assert_passes(ROW_RESTART);
    assert_non_null(note_with("had never been ready"));
}

RULE(node_that_was_never_ready_fails_unless_another_is_to_blame)
{
    n1->is_ready = n1->was_ready = false;
    assert_decides(ROW_FIRST_START, JUDGE_FAIL, "its `ready` condition was not met");
    n1->awaits_init = true;
    assert_decides(ROW_FIRST_START, JUDGE_FAIL, "did not answer `init`");
    n1->awaits_init = false;
    n1->phase = NODE_WAITS;
    n1->blocker.name = "db";
    assert_passes(ROW_FIRST_START);
    n1->blocker.is_down = true;
    assert_decides(ROW_FIRST_START, JUDGE_NOT_JUDGED, "because db went down");
    n1->blocker.has_started = true;
    assert_decides(ROW_FIRST_START, JUDGE_FAIL, "the run ended before its start");
}

RULE(program_without_a_probe_has_started_after_half_a_second)
{
    *n1 = (struct node_facts){.phase = NODE_RUNS, .now = SECONDS(0.5)};
    assert_true(readiness_has_not_begun(n1));
    n1->now++;
    assert_false(readiness_has_not_begun(n1));
    n1->is_probed = true;
    assert_true(readiness_has_not_begun(n1));
}

RULE(singleton_fails_only_for_what_no_fault_explains)
{
    struct singleton_facts *x = &fx.programs.singleton;
    *x = (struct singleton_facts){true, .is_looping = true, .last_exit = "code 3", .daemon = 1};
    assert_passes(ROW_SINGLETON);
    x->failed_early = true;
    assert_decides(ROW_SINGLETON, JUDGE_FAIL, "never kept running: code 3");
    assert_ptr_equal(fx.result.node, &fx.nodes[1]);
    x->has_run = true;
    assert_passes(ROW_SINGLETON);
    fx.programs.saw_fault = false;
    assert_decides(ROW_SINGLETON, JUDGE_FAIL, "is in a crash loop");
}

RULE(missing_feature_explains_only_the_exit_of_the_node_that_met_it)
{
    fx.symptoms[0] = (struct node_symptoms){"io_uring is missing", .has_ended_program = true};
    assert_passes(ROW_MISSING_FEATURE);
    fail_with(MUSTER_CAUSE_VIOLATION, "service_runs", EVIDENCE(EXITED, .node = "n2"));
    assert_passes(ROW_MISSING_FEATURE);
    fail_with(MUSTER_CAUSE_VIOLATION, "no_lost_items", EVIDENCE(LOST_ITEMS));
    assert_passes(ROW_MISSING_FEATURE);
    fail_with(MUSTER_CAUSE_VIOLATION, "service_runs", EVIDENCE(EXITED, .node = "n1"));
    assert_decides(ROW_MISSING_FEATURE, JUDGE_NOT_JUDGED, "io_uring is missing. This may have");
    fx.symptoms[0].has_ended_program = false;
    assert_passes(ROW_MISSING_FEATURE);
}

RULE(missing_feature_explains_a_failed_final_check)
{
    fx.symptoms[1] = (struct node_symptoms){"io_uring is missing", .has_ended_command = true};
    fx.wait.stage = RECOVERY_WAIT_CHECK_FAILED;
    fx.wait.evidence = *EVIDENCE(COMMAND_FAILED);
    assert_decides(ROW_MISSING_FEATURE, JUDGE_NOT_JUDGED, "the failure of a final check");
}

RULE(spin_is_a_finding_only_if_the_control_has_none)
{
    fx.symptoms[1].spin = "in retry()";
    fail_with(MUSTER_CAUSE_SUPERVISOR, "supervisor", EVIDENCE(NONE));
    assert_asks(ROW_SPIN);
    assert_int_equal(fx.result.question->scenario.entry_count, 0);
    struct control_loops *control = answer(MUSTER_ASK_LOOPS, MUSTER_ANSWERED);
    assert_decides(ROW_SPIN, JUDGE_FAIL, "a thread of n2 spins without a system call, in retry()");
    assert_string_equal(fx.result.identity, "web spins");
    fx.failure.cause = MUSTER_CAUSE_MACHINE;
    assert_passes(ROW_SPIN);
    fx.failure.cause = MUSTER_CAUSE_SUPERVISOR;
    control->has_spun = true;
    assert_passes(ROW_SPIN);
}

RULE(endless_loop_fails_unless_the_same_node_loops_without_faults)
{
    fx.symptoms[0].endless_loop = "polls a closed socket";
    fx.wait.loops_since = SECONDS(70);
    assert_asks(ROW_ENDLESS_LOOP);
    assert_int_equal(fx.result.question->scenario.duration, SECONDS(72));
    struct control_loops *control = answer(MUSTER_ASK_LOOPS, MUSTER_ANSWERED);
    muster_member_set_add(&control->loops, 1);
    assert_decides(ROW_ENDLESS_LOOP, JUDGE_FAIL, "40 s after the last fault, and n1 still polls");
    muster_member_set_add(&control->loops, 0);
    assert_passes(ROW_ENDLESS_LOOP);
}

static const struct exit_facts death = {.status = 1 << 8,
                                        .started = SECONDS(10),
                                        .reported = SECONDS(11),
                                        .ended = SECONDS(12),
                                        .disturbed = MUSTER_NEVER};

RULE(uncaught_error_must_end_the_program_with_an_error_within_a_second)
{
    struct exit_facts late = death, succeeds = death, killed = death, silent = death;
    assert_true(uncaught_error_fails(&death));
    late.ended += 1;
    assert_false(uncaught_error_fails(&late));
    succeeds.status = 0;
    assert_false(uncaught_error_fails(&succeeds));
    killed.status = 9;
    assert_false(uncaught_error_fails(&killed));
    silent = (struct exit_facts){.status = 1 << 8, .states_ready = true, .was_ready = true};
    assert_false(uncaught_error_fails(&silent));
}

RULE(program_without_ready_runs_after_an_undisturbed_second)
{
    struct exit_facts x = death;
    x.disturbed = SECONDS(11);
    assert_true(uncaught_error_fails(&x));
    x.disturbed -= 1;
    assert_false(uncaught_error_fails(&x));
    x = death;
    x.started += 1;
    assert_false(uncaught_error_fails(&x));
}

RULE(program_with_ready_runs_once_it_is_ready)
{
    struct exit_facts x = death;
    x.states_ready = true;
    assert_false(uncaught_error_fails(&x));
    x.was_ready = true;
    x.started = x.disturbed = x.reported;
    assert_true(uncaught_error_fails(&x));
}
