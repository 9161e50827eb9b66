/* SPDX-License-Identifier: Apache-2.0 */
/* The executor: timeouts, cancelling, closing, and that nothing is left behind. */
#include "tests/lib/executor_fixture.h"

#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>

#define FILES_MAX 128
#define SLOW_MS   500 /* a timeout within which a script has begun */

static struct muster_effect brief_effect(uint64_t intent, uint64_t timeout_ms)
{
    struct muster_effect e = local_effect(intent);
    e.action.timeout = timeout_ms * MUSTER_MILLISECOND;
    return e;
}

TEST_IN(set_up, timeout_ends_a_command_that_obeys)
{
    muster_time start = muster_live_clock();
    expect_run("slow", "echo $$ >pid; exec sleep 30", brief_effect(1, SLOW_MS),
               MUSTER_RESULT_TIMED_OUT, 0);
    muster_dur taken = muster_live_clock() - start;
    assert_in_range(taken, (SLOW_MS - 10) * MUSTER_MILLISECOND, 5 * MUSTER_SECOND);
    assert_true(was_said("timed_out, killed by signal 15\n"));
    assert_dead(read_pid("pid"));
}

TEST_IN(set_up, timeout_kills_a_command_that_ignores_sigterm)
{
    muster_time start = muster_live_clock();
    expect_run("deaf", "trap '' TERM; echo $$ >pid; while :; do sleep 0.05; done",
               brief_effect(2, SLOW_MS), MUSTER_RESULT_TIMED_OUT, 0);
    muster_dur taken = muster_live_clock() - start;
    assert_in_range(taken, (SLOW_MS + 190) * MUSTER_MILLISECOND,
                    5 * MUSTER_SECOND); /* + stop_time / 2 */
    assert_true(was_said("killed by signal 9\n"));
    assert_dead(read_pid("pid"));
}

TEST_IN(set_up, children_that_ignore_sigterm_do_not_outlive_their_leader)
{
    expect_run("family",
               "sh -c 'trap \"\" TERM; echo $$ >child; while :; do sleep 0.05; done' &\n"
               "until [ -s child ]; do sleep 0.01; done\n"
               "echo $$ >pid; exec sleep 30",
               brief_effect(3, SLOW_MS), MUSTER_RESULT_TIMED_OUT, 0);
    assert_dead(read_pid("pid"));
    assert_dead(read_pid("child"));
}

TEST_IN(set_up, processes_that_a_command_leaves_behind_are_killed)
{
    muster_time start = muster_live_clock();
    expect_run("orphan",
               "sh -c 'trap \"\" TERM HUP; echo $$ >child; exec sleep 30' &\n"
               "until [ -s child ]; do sleep 0.01; done",
               local_effect(4), MUSTER_RESULT_SUCCESS, 0);
    assert_true(muster_live_clock() - start < 10 * MUSTER_SECOND);
    assert_dead(read_pid("child"));
}

/* As daemon(3) does: the child is in the group yet when its parent ends. */
TEST_IN(set_up, command_that_becomes_a_daemon_has_time_to_leave_its_group)
{
    expect_run("restart",
               "sh -c 'sleep 0.03; exec setsid sh -c \"echo \\$\\$ >child; exec sleep 30\"' &",
               local_effect(7), MUSTER_RESULT_SUCCESS, 0);
    for (int i = 0; i < 500 && !exists("child"); i++)
        usleep(10000);
    pid_t child = read_pid("child");
    assert_true(runs(child));
    kill(child, SIGKILL);
}

TEST_IN(set_up, pipes_that_a_daemon_keeps_open_are_not_waited_for)
{
    muster_time start = muster_live_clock();
    expect_run("daemon",
               "setsid sh -c 'echo $$ >child; exec sleep 30' &\n"
               "until [ -s child ]; do sleep 0.01; done\n"
               "echo epoch=6 >&3; echo about to fail; exit 2",
               local_effect(5), MUSTER_RESULT_FAILED, 6);
    assert_true(muster_live_clock() - start < 10 * MUSTER_SECOND);
    assert_true(was_said("about to fail\n"));
    pid_t child = read_pid("child");
    assert_true(runs(child)); /* it has left the group: it survives, as documented */
    kill(child, SIGKILL);
}

TEST_IN(set_up, stranger_that_never_stops_writing_does_not_hold_the_end_up)
{
    expect_run("flood",
               "setsid sh -c 'echo $$ >child; exec yes' &\n"
               "until [ -s child ]; do sleep 0.01; done; exit 1",
               local_effect(6), MUSTER_RESULT_FAILED, 0);
    assert_dead(read_pid("child")); /* of a broken pipe */
}

TEST_IN(set_up, exit_status_0_after_the_timeout_is_no_success)
{
    expect_run("tidy", "trap 'exit 0' TERM; while :; do sleep 0.02; done", brief_effect(7, SLOW_MS),
               MUSTER_RESULT_TIMED_OUT, 0);
}

TEST_IN(set_up, command_may_report_a_success_after_its_timeout)
{
    expect_run("late", "trap 'echo result=success >&3; exit 0' TERM; while :; do sleep 0.02; done",
               brief_effect(8, SLOW_MS), MUSTER_RESULT_SUCCESS, 0);
}

TEST_IN(set_up, result_that_a_command_tells_outweighs_its_timeout)
{
    script("fenced", "trap 'exit 76' TERM; echo epoch=8 >&3; while :; do sleep 0.02; done");
    script("unsure", "echo result=unknown >&3; sleep 30");
    script("failed", "echo result=failed >&3; sleep 30");
    begin("fenced", brief_effect(1, SLOW_MS));
    await(1);
    begin("unsure", brief_effect(2, SLOW_MS));
    await(2);
    begin("failed", brief_effect(3, SLOW_MS));
    await(3);
    expect_end(0, 1, MUSTER_RESULT_FENCED, 8);
    expect_end(1, 2, MUSTER_RESULT_UNKNOWN, 0);
    expect_end(2, 3, MUSTER_RESULT_TIMED_OUT, 0);
}

TEST_IN(set_up, cancel_before_the_start_starts_nothing)
{
    script("act", "touch done");
    begin("act", local_effect(8));
    muster_live_executor_cancel(f.executor, 8);
    muster_live_executor_cancel(f.executor, 8);
    assert_int_equal(f.ends, 0);
    await(1);
    nothing_ends_for(50);
    expect_end(0, 8, MUSTER_RESULT_CANCELLED, 0);
    assert_false(exists("done"));
}

TEST_IN(set_up, cancel_stops_a_running_command)
{
    script("slow", "echo $$ >pid; exec sleep 30");
    begin("slow", local_effect(9));
    await_file("pid");
    muster_live_executor_cancel(f.executor, 10); /* of somebody else: nothing */
    nothing_ends_for(20);
    muster_live_executor_cancel(f.executor, 9);
    muster_live_executor_cancel(f.executor, 9);
    await(1);
    expect_end(0, 9, MUSTER_RESULT_CANCELLED, 0);
    assert_dead(read_pid("pid"));
    muster_live_executor_cancel(f.executor, 9); /* it has ended: nothing */
    nothing_ends_for(20);
}

TEST_IN(set_up, cancel_kills_a_command_that_ignores_sigterm)
{
    script("deaf", "trap '' TERM; echo $$ >pid; while :; do sleep 0.05; done");
    begin("deaf", local_effect(10));
    await_file("pid");
    muster_time start = muster_live_clock();
    muster_live_executor_cancel(f.executor, 10);
    await(1);
    expect_end(0, 10, MUSTER_RESULT_CANCELLED, 0);
    assert_true(muster_live_clock() - start >= 190 * MUSTER_MILLISECOND);
    assert_dead(read_pid("pid"));
}

TEST_IN(set_up, cancel_after_the_timeout_is_still_a_timeout)
{
    script("deaf", "trap '' TERM; while :; do sleep 0.05; done");
    begin("deaf", brief_effect(11, SLOW_MS));
    nothing_ends_for(SLOW_MS + 100);
    muster_live_executor_cancel(f.executor, 11);
    await(1);
    expect_end(0, 11, MUSTER_RESULT_TIMED_OUT, 0);
}

TEST_IN(set_up, stopped_command_is_killed)
{
    script("stopped", "echo $$ >pid; kill -STOP $$");
    begin("stopped", local_effect(12));
    await_file("pid");
    muster_live_executor_cancel(f.executor, 12);
    await(1);
    expect_end(0, 12, MUSTER_RESULT_CANCELLED, 0);
    assert_dead(read_pid("pid"));
}

TEST_IN(set_up, close_ends_what_runs_and_answers_nothing)
{
    script("deaf", "trap '' TERM\n"
                   "sh -c 'trap \"\" TERM; echo $$ >child; while :; do sleep 0.05; done' &\n"
                   "until [ -s child ]; do sleep 0.01; done\n"
                   "echo $$ >pid; while :; do sleep 0.05; done");
    script("late", "touch done");
    begin("deaf", local_effect(13));
    await_file("pid");
    begin("late", local_effect(14)); /* waits for the loop */
    close_executor();
    nothing_ends_for(50);
    assert_int_equal(f.ends, 0);
    assert_false(exists("done"));
    assert_dead(read_pid("pid"));
    assert_dead(read_pid("child"));
    assert_int_equal(waitpid(-1, NULL, WNOHANG), -1); /* reaped: no child of ours is left */
}

static void close_from_within_an_end(const struct muster_input *in)
{
    muster_live_executor_close(f.executor, fixture_closed, NULL);
    f.executor = NULL;
}

TEST_IN(set_up, close_may_come_from_within_an_end)
{
    script("act", "true");
    script("slow", "exec sleep 30");
    f.on_input = close_from_within_an_end;
    begin("slow", local_effect(15));
    begin("act", local_effect(16));
    await(1);
    nothing_ends_for(200);
    assert_true(f.closed);
    expect_end(0, 16, MUSTER_RESULT_SUCCESS, 0);
}

TEST_IN(set_up, idle_executor_closes_from_the_loop)
{
    open_executor();
    close_executor();
}

static uint32_t count_files(void)
{
    uint32_t count = 0;
    DIR *folder = opendir("/proc/self/fd");
    assert_non_null(folder);
    while (readdir(folder))
        count++;
    closedir(folder);
    return count;
}

TEST_IN(set_up, many_in_sequence_leave_nothing_open)
{
    script("act", "echo epoch=$MUSTER_INTENT >&3; exit $((MUSTER_INTENT % 2))");
    f.config.command[1] = (struct muster_live_command){"absent", {"/nonexistent", NULL}};
    f.config.count = 2;
    begin("act", local_effect(0));
    await(1);
    nothing_ends_for(10);
    uint32_t before = count_files();
    for (uint32_t i = 1; i < ENDS_MAX; i++) {
        bool absent = i % 8 == 7;
        begin(absent ? "absent" : "act", local_effect(i));
        await(i + 1);
        expect_end(i, i, i % 2 ? MUSTER_RESULT_FAILED : MUSTER_RESULT_SUCCESS, absent ? 0 : i);
    }
    nothing_ends_for(10);
    assert_int_equal(count_files(), before);
}

TEST_IN(set_up, begin_without_descriptors_left_fails_and_leaks_nothing)
{
    int taken[FILES_MAX];
    uint32_t count = 0;
    struct rlimit limit, usual;
    getrlimit(RLIMIT_NOFILE, &usual);
    limit = (struct rlimit){FILES_MAX, usual.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    script("act", "true");
    begin("act", local_effect(0));
    await(1);
    uint32_t before = count_files();
    for (uint32_t spare = 0; spare < 10; spare++) {
        while (count < FILES_MAX && (taken[count] = open("/dev/null", O_RDONLY | O_CLOEXEC)) >= 0)
            count++;
        assert_in_range(count, 10, FILES_MAX - 1);
        for (uint32_t i = 0; i < spare; i++)
            close(taken[--count]);
        begin("act", local_effect(spare + 1));
        run_loop(spare + 2, PATIENCE_MS);
        while (count > 0)
            close(taken[--count]);
        assert_int_equal(f.ends, spare + 2);
        bool enough = spare >= 6; /* two pipes and the guard's socket */
        expect_end(spare + 1, spare + 1, enough ? MUSTER_RESULT_SUCCESS : MUSTER_RESULT_FAILED, 0);
        nothing_ends_for(5);
        assert_int_equal(count_files(), before);
    }
    assert_true(was_said("too many open files"));
    setrlimit(RLIMIT_NOFILE, &usual);
}
