/* SPDX-License-Identifier: Apache-2.0 */
/* The executor: how commands are started and how their ends are told. */
#include "live/actions/action_environment.h"
#include "live/actions/action_output.h"
#include "live/actions/action_seal.h"
#include "live/actions/action_secrets.h"
#include "tests/lib/executor_fixture.h"

#include <signal.h>

TEST_IN(set_up, exit_code_0_is_success_and_says_nothing)
{
    expect_run("calm", "echo all is well; exit 0", local_effect(1), MUSTER_RESULT_SUCCESS, 0);
    assert_string_equal(f.said, "");
}

TEST_IN(set_up, other_exit_code_is_failure_and_says_the_output)
{
    expect_run("broken", "echo out; echo err >&2; exit 3", local_effect(2), MUSTER_RESULT_FAILED,
               0);
    assert_string_equal(f.said, "2 action_not_done: broken for n2 (intent 2, attempt 1): "
                                "failed, exit code 3: out err\n");
}

TEST_IN(set_up, exit_code_76_is_fenced)
{
    expect_run("stale", "echo epoch=9 >&3; exit 76", local_effect(3), MUSTER_RESULT_FENCED, 9);
    assert_true(was_said("fenced, exit code 76\n"));
}

TEST_IN(set_up, signal_is_failure_and_its_number_is_said)
{
    expect_run("crash", "kill -SEGV $$", local_effect(4), MUSTER_RESULT_FAILED, 0);
    assert_true(was_said("failed, killed by signal 11\n"));
}

TEST_IN(set_up, result_line_outweighs_the_exit_code)
{
    static const struct {
        const char *text;
        enum muster_result result;
    } row[] = {
        {"echo result=success >&3; exit 1", MUSTER_RESULT_SUCCESS},
        {"echo result=failed >&3; exit 0", MUSTER_RESULT_FAILED},
        {"echo result=fenced >&3; exit 0", MUSTER_RESULT_FENCED},
        {"echo result=unknown >&3; exit 76", MUSTER_RESULT_UNKNOWN},
        {"echo result=unknown >&3; kill -9 $$", MUSTER_RESULT_UNKNOWN},
        {"printf result=failed >/dev/fd/$MUSTER_RESULT_FD", MUSTER_RESULT_FAILED},
    };
    const uint32_t count = sizeof row / sizeof row[0];
    char name[8];
    for (uint32_t i = 0; i < count; i++) {
        snprintf(name, sizeof name, "a%u", i);
        script(name, row[i].text);
    }
    for (uint32_t i = 0; i < count; i++) {
        snprintf(name, sizeof name, "a%u", i);
        begin(name, local_effect(i + 1));
        await(i + 1);
        expect_end(i, i + 1, row[i].result, 0);
    }
}

TEST_IN(set_up, garbage_on_the_result_pipe_is_said_and_changes_nothing)
{
    expect_run("chatty",
               "head -c 300000 /dev/zero | tr '\\0' x >&3\n"
               "printf '\\nepoch=5\\nepoch=seven\\n\\001\\002' >&3",
               local_effect(5), MUSTER_RESULT_SUCCESS, 5);
    assert_true(was_said("2 action_report_wrong: chatty for n2 (intent 5, attempt 1): not "
                         "understood on the result pipe: 'xxxxxxxx"));
    assert_false(was_said("seven"));
}

/* The value of a variable in what `env -0` wrote; null when it is not there exactly once. */
static const char *value_of(const char *text, size_t size, const char *name)
{
    const char *found = NULL;
    for (const char *at = text; at < text + size; at += strlen(at) + 1) {
        if (strncmp(at, name, strlen(name)) != 0 || at[strlen(name)] != '=')
            continue;
        if (found)
            return NULL;
        found = at + strlen(name) + 1;
    }
    return found;
}

TEST_IN(set_up, environment_is_the_daemons_and_ours)
{
    static const char *const expected[][2] = {
        {"MUSTER_ACTION", "env"},
        {"MUSTER_SUBJECT", "n2"},
        {"MUSTER_REASON", "3 failed components"},
        {"MUSTER_PARAMS", "{\"rate\": 0.5}"},
        {"MUSTER_METADATA", "{\"bus\": 2}"},
        {"MUSTER_EPOCH", "9007199254740991"},
        {"MUSTER_INTENT", "18446744073709551615"},
        {"MUSTER_ATTEMPT", "1"},
        {"MUSTER_NOT_AFTER", "18446744073709551614"},
        {"MUSTER_TIMEOUT_MS", "15000"},
        {"MUSTER_NODE", "n1"},
        {"MUSTER_CLUSTER", "earth"},
        {"MUSTER_RESULT_FD", "3"},
        {"MUSTER_OWN", "of the daemon"},
        {"MUSTER_NODEX", "another"},
    };
    setenv("MUSTER_OWN", "of the daemon", 1);
    setenv("MUSTER_NODEX", "another", 1);
    setenv("MUSTER_EPOCH", "of the daemon's own surroundings", 1);
    f.config.command[0] =
        (struct muster_live_command){"env", {"sh", "-c", "exec env -0 >\"$0\"", f.path[0], NULL}};
    f.config.count = 1;
    snprintf(f.path[0], sizeof f.path[0], "%s/out", f.folder);
    struct muster_effect e = local_effect(UINT64_MAX);
    e.action.epoch = MUSTER_INTEGER_MAX;
    e.action.not_after = UINT64_MAX - 1;
    begin_with("env", "{\"rate\": 0.5}", e);
    await(1);
    expect_end(0, UINT64_MAX, MUSTER_RESULT_SUCCESS, 0);
    FILE *file = fopen(f.path[0], "r");
    static char text[65536];
    assert(file);
    size_t size = fread(text, 1, sizeof text - 1, file);
    fclose(file);
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        const char *value = value_of(text, size, expected[i][0]);
        assert_non_null(value);
        assert_string_equal(value, expected[i][1]);
    }
    assert_string_equal(value_of(text, size, "PATH"), getenv("PATH"));
    uint32_t count = 0, own = 0;
    for (const char *at = text; at < text + size; at += strlen(at) + 1)
        count++;
    while (environ[own])
        own++;
    /* Eleven are added, one is replaced; a shell adds PWD, OLDPWD, SHLVL and _ where they lack. */
    assert_in_range(count, own + 11, own + 15);
    unsetenv("MUSTER_OWN");
    unsetenv("MUSTER_NODEX");
    unsetenv("MUSTER_EPOCH");
}

TEST_IN(set_up, our_variable_replaces_every_one_of_its_name)
{
    char *inherited[] = {"A=1", "B=2", "A=3", "AB=4", "A", NULL};
    char **usual = environ;
    struct muster_memory memory = {0};
    struct muster_live_environment e;
    environ = inherited;
    muster_live_environment_init(&e, &memory);
    muster_live_environment_set(&e, "A", "own");
    muster_live_environment_set_u64(&e, "C", UINT64_MAX);
    muster_live_environment_set(&e, "A", "");
    environ = usual;
    const char *const expected[] = {"B=2", "AB=4", "A", "C=18446744073709551615", "A="};
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++)
        assert_string_equal(e.at[i], expected[i]);
    assert_null(e.at[5]);
    assert_int_equal(e.count, 5);
    muster_memory_free(&memory);
}

TEST_IN(set_up, command_has_four_descriptors_and_leads_its_own_session)
{
    script("look", "if read line; then exit 1; fi\n"
                   "cut -d' ' -f1,5,6 /proc/$$/stat >ids\n"
                   "grep -E 'Sig(Blk|Ign)' /proc/self/status >signals\n"
                   "exec ls -l /proc/self/fd >fds");
    int open_here = open("/dev/null", O_RDONLY | O_CLOEXEC);
    assert_true(open_here >= 0);
    sigset_t usual, blocked;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGUSR1);
    sigprocmask(SIG_BLOCK, &blocked, &usual);
    signal(SIGPIPE, SIG_IGN);
    begin("look", local_effect(6));
    await(1);
    signal(SIGPIPE, SIG_DFL);
    sigprocmask(SIG_SETMASK, &usual, NULL);
    close(open_here);
    expect_end(0, 6, MUSTER_RESULT_SUCCESS, 0);
    const char *const expected[] = {" 0 -> /dev/null\n", " 1 -> ", " 2 -> pipe:", " 3 -> pipe:",
                                    " 4 -> /proc/"}; /* the last is what ls reads */
    uint32_t lines = 0;
    const char *fds = read_text("fds");
    for (const char *at = strstr(fds, " -> "); at; at = strstr(at + 1, " -> "))
        lines++;
    assert_int_equal(lines, 5);
    for (uint32_t i = 0; i < lines; i++)
        assert_non_null(strstr(fds, expected[i]));
    int pid, group, session;
    assert_int_equal(sscanf(read_text("ids"), "%d %d %d", &pid, &group, &session), 3);
    assert_int_equal(pid, group);
    assert_int_equal(pid, session);
    assert_non_null(strstr(read_text("signals"), "SigBlk:\t0000000000000000\n"));
    assert_non_null(strstr(read_text("signals"), "SigIgn:\t0000000000000000\n"));
}

TEST_IN(set_up, big_output_does_not_block_and_its_end_is_said)
{
    expect_run("loud", "seq 1 200000; printf 'the \\033[1mend\\n' >&2; exit 1", local_effect(7),
               MUSTER_RESULT_FAILED, 0);
    assert_true(was_said(" 199999 200000 the  [1mend\n"));
    assert_in_range(f.said_size, 2048, 2048 + 200);
}

TEST_IN(set_up, output_from_before_the_end_counts_when_it_is_read_later)
{
    script("quick", "seq 1 5000; head -c 5000 /dev/zero | tr '\\0' '\\n' >&3\n"
                    "echo result=unknown >&3; touch done; exit 1");
    begin("quick", local_effect(8));
    run_loop(1, 0); /* starts it, and then stands still until it has ended */
    for (int i = 0; i < 1000 && !exists("done"); i++)
        usleep(5000);
    usleep(50000);
    assert_int_equal(f.ends, 0);
    await(1);
    expect_end(0, 8, MUSTER_RESULT_UNKNOWN, 0);
    assert_true(was_said(" 4999 5000\n"));
}

TEST_IN(set_up, pipes_that_the_command_has_closed_are_watched_no_more)
{
    expect_run("shut", "exec >/dev/null 2>&1 3>&-; sleep 0.3", local_effect(9),
               MUSTER_RESULT_SUCCESS, 0);
    assert_true(f.turns < 20);
}

TEST_IN(set_up, command_that_cannot_start_fails_and_is_logged)
{
    script("plain", "true");
    assert_int_equal(chmod(f.path[0], 0644), 0);
    f.config.command[1] = (struct muster_live_command){"absent", {"/nonexistent/command", NULL}};
    f.config.command[2] = (struct muster_live_command){"folder", {f.folder, NULL}};
    f.config.count = 3;
    begin("plain", local_effect(1));
    begin("absent", local_effect(2));
    begin("folder", local_effect(3));
    begin("unheard-of", local_effect(4));
    await(4);
    for (uint32_t i = 0; i < 4; i++)
        expect_end(i, f.end[i].tag, MUSTER_RESULT_FAILED, 0);
    assert_true(was_said("3 action_not_started: absent for n2 (intent 2, attempt 1): cannot "
                         "start '/nonexistent/command': no such file or directory\n"));
    assert_true(was_said("plain': permission denied\n"));
    assert_true(was_said("permission denied\n3 action_not_started: folder") ||
                was_said("folder for n2 (intent 3, attempt 1): cannot start"));
    assert_true(was_said("unheard-of for n2 (intent 4, attempt 1): no command under 'actions' "
                         "for this action, and no 'default'\n"));
}

TEST_IN(set_up, action_without_a_command_is_sealed_in_silence)
{
    struct muster_effect seal = local_effect(1);
    seal.action.attempt = 0;
    begin("unheard-of", seal);
    await(1);
    assert_int_equal(f.end[0].action.result, MUSTER_RESULT_SUCCESS);
    assert_false(was_said("action_not_started"));
}

TEST(params_are_masked_also_if_escaped_in_a_url_or_cut_off)
{
    static const char params[] = "{\"to\":\"pager\",\"db\":{\"pw\":\"ab\\\"cd\"},\"pin\":48151,"
                                 "\"urls\":[\"pg://u:cheetah@h\"]}";
    char text[] = "to pager ab\"cd ab\\\"cd 48151 bad login cheetah", tail[MUSTER_LIVE_TAIL_MAX];
    muster_live_mask_params(params, text, strlen(text));
    assert_string_equal(text, "to ***** ***** ****** ***** bad login *******");
    memset(tail, ' ', sizeof tail);
    memcpy(tail, "etah ok", strlen("etah ok") + 1);
    muster_live_mask_params(params, tail, sizeof tail);
    assert_string_equal(tail, "**** ok");
    char item[] = "denied: otter";
    muster_live_mask_params("token=otter", item, strlen(item));
    assert_string_equal(item, "denied: *****");
}

TEST_IN(set_up, default_command_serves_every_other_action)
{
    script("default", "echo $MUSTER_ACTION >>names");
    script("own", "echo the own one >>names");
    begin("anything", local_effect(1));
    await(1);
    begin("own", local_effect(2));
    await(2);
    expect_end(0, 1, MUSTER_RESULT_SUCCESS, 0);
    expect_end(1, 2, MUSTER_RESULT_SUCCESS, 0);
    assert_string_equal(read_text("names"), "anything\nthe own one\n");
}

TEST_IN(set_up, late_effect_with_an_epoch_is_dropped)
{
    script("act", "touch done");
    struct muster_effect e = local_effect(8);
    e.action.epoch = 4;
    e.action.not_after = muster_live_clock() - 1;
    begin("act", e);
    await(1);
    expect_end(0, 8, MUSTER_RESULT_FENCED, 0);
    assert_false(exists("done"));
    assert_true(was_said("2 action_late: act for n2"));
}

TEST_IN(set_up, clock_is_read_again_when_the_command_is_started)
{
    script("act", "touch done");
    struct muster_effect e = local_effect(9);
    e.action.epoch = 4;
    e.action.not_after = muster_live_clock() + 10 * MUSTER_MILLISECOND;
    begin("act", e);
    usleep(20 * 1000); /* the process stands still between the decision and the deed */
    await(1);
    expect_end(0, 9, MUSTER_RESULT_FENCED, 0);
    assert_false(exists("done"));
}

TEST_IN(set_up, effect_in_time_and_late_local_effect_are_run)
{
    script("act", "touch done.$MUSTER_EPOCH");
    struct muster_effect e = local_effect(10);
    e.action.not_after = 1;
    begin("act", e);
    e = local_effect(11);
    e.action.epoch = 4;
    begin("act", e);
    await(2);
    assert_true(exists("done.0") && exists("done.4"));
}

TEST_IN(set_up, data_that_is_no_array_has_no_action)
{
    script("act", "touch done");
    open_executor();
    struct muster_effect e = local_effect(12);
    muster_live_executor_begin(f.executor, &e);
    await(1);
    expect_end(0, 12, MUSTER_RESULT_FAILED, 0);
    assert_true(was_said("no command under 'actions'"));
}

TEST_IN(set_up, seal_of_a_fenced_command_raises_its_epoch_and_runs_nothing)
{
    char *fence = getenv("MUSTER_FENCE"), fenced_state[96];
    assert_non_null(fence);
    snprintf(fenced_state, sizeof fenced_state, "--state=%s/fence", f.folder);
    script("act", "touch done");
    struct muster_live_command *c = &f.config.command[0];
    c->argument[4] = c->argument[0];
    c->argument[0] = fence;
    c->argument[1] = "--release";
    c->argument[2] = fenced_state;
    c->argument[3] = "--";
    struct muster_effect e = local_effect(12);
    e.action.attempt = 0;
    e.action.epoch = 7;
    begin("act", e);
    await(1);
    assert_int_equal(f.end[0].action.result, MUSTER_RESULT_SUCCESS);
    assert_int_equal(f.end[0].action.epoch, 7);
    assert_int_not_equal(access(file_path("done"), F_OK), 0);
    e = local_effect(13);
    e.action.epoch = 6;
    begin("act", e);
    await(2);
    assert_int_equal(f.end[1].action.result, MUSTER_RESULT_FENCED);
    assert_int_equal(f.end[1].action.epoch, 7);
    assert_int_not_equal(access(file_path("done"), F_OK), 0);
}

TEST_IN(set_up, seal_of_any_other_command_fails_and_runs_nothing)
{
    script("act", "touch done");
    struct muster_effect e = local_effect(12);
    e.action.attempt = 0;
    e.action.epoch = 7;
    begin("act", e);
    await(1);
    assert_int_equal(f.end[0].action.result, MUSTER_RESULT_FAILED);
    assert_int_not_equal(access(file_path("done"), F_OK), 0);
}

TEST_IN(set_up, seal_is_made_of_the_state_that_is_named_before_the_command)
{
    static char *const whole[] = {
        "/usr/bin/muster-fence", "--release", "--state", "a b", "act", "--state", "other", NULL};
    static char *const none[] = {"muster-fence", "--release", "--", "--state", "x", NULL};
    static char *const cut[] = {"muster-fence", "--state", NULL};
    static char *const other[] = {"/opt/muster-fence/act", "--state", "x", NULL};
    struct muster_memory m = {0};
    char **seal = muster_live_seal_arguments(&m, whole, MUSTER_INTEGER_MAX);
    const char *const wanted[] = {"/usr/bin/muster-fence", "--state", "a b", "--seal",
                                  "9007199254740991"};
    for (size_t i = 0; i < 5; i++)
        assert_string_equal(seal[i], wanted[i]);
    assert_null(seal[5]);
    assert_null(muster_live_seal_arguments(&m, none, 1));
    assert_null(muster_live_seal_arguments(&m, cut, 1));
    assert_null(muster_live_seal_arguments(&m, other, 1));
    muster_memory_free(&m);
}

TEST_IN(set_up, more_than_may_run_at_once_fail)
{
    script("wait", "until [ -e go ]; do sleep 0.02; done");
    for (uint32_t i = 0; i < MUSTER_LIVE_RUNNING_MAX + 2; i++)
        begin("wait", local_effect(100 + i));
    await(2);
    expect_end(0, f.end[0].tag, MUSTER_RESULT_FAILED, 0);
    expect_end(1, f.end[1].tag, MUSTER_RESULT_FAILED, 0);
    assert_true(was_said("too many commands run already"));
    close(open(file_path("go"), O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
    await(MUSTER_LIVE_RUNNING_MAX + 2);
    for (uint32_t i = 2; i < f.ends; i++)
        expect_end(i, f.end[i].tag, MUSTER_RESULT_SUCCESS, 0);
}

/* As the core does: the next attempt is handed out from within the end of the one before. */
static void begin_next_attempt(const struct muster_input *in)
{
    struct muster_effect e = local_effect(in->tag);
    e.action.attempt = in->action.attempt + 1;
    if (e.action.attempt <= 3)
        begin("retry", e);
}

TEST_IN(set_up, next_attempt_may_begin_from_within_the_end_of_the_last)
{
    script("retry", "echo $MUSTER_ATTEMPT >>attempts; exit 1");
    f.on_input = begin_next_attempt;
    begin("retry", local_effect(13));
    await(3);
    for (uint32_t i = 0; i < 3; i++) {
        assert_int_equal(f.end[i].tag, 13);
        assert_int_equal(f.end[i].action.attempt, i + 1);
    }
    assert_string_equal(read_text("attempts"), "1\n2\n3\n");
}

/* What a command of musterd.yaml looks like with the wrapper before it. */
static void configure_fence(char *program)
{
    static char state[128], shell[256];
    snprintf(state, sizeof state, "%s/state", f.folder);
    snprintf(shell, sizeof shell,
             "cd '%s' && echo $MUSTER_EPOCH.$MUSTER_INTENT >>log; "
             "if [ $MUSTER_SUBJECT$MUSTER_INTENT = n23 ]; then trap '' TERM; echo up >deaf; "
             "while :; do sleep 0.02; done; fi",
             f.folder);
    f.config.command[0] =
        (struct muster_live_command){"act",
                                     {program, "--state", state, "--", "sh", "-c", shell, NULL}};
    f.config.count = 1;
}

TEST_IN(set_up, muster_fence_makes_a_command_fence_and_deduplicate)
{
    char *program = getenv("MUSTER_FENCE");
    if (!program)
        skip(); /* the build's test names it */
    configure_fence(program);
    const uint64_t epoch[] = {5, 4, 5, 5, 5}, intent[] = {1, 2, 1, 3, 3};
    const enum muster_result result[] = {MUSTER_RESULT_SUCCESS, MUSTER_RESULT_FENCED,
                                         MUSTER_RESULT_SUCCESS, MUSTER_RESULT_CANCELLED,
                                         MUSTER_RESULT_UNKNOWN};
    for (uint32_t i = 0; i < 5; i++) {
        struct muster_effect e = local_effect(intent[i]);
        e.action.epoch = epoch[i];
        begin("act", e);
        if (result[i] == MUSTER_RESULT_CANCELLED) {
            await_file("deaf");
            muster_live_executor_cancel(f.executor, intent[i]);
        }
        await(i + 1);
        expect_end(i, intent[i], result[i], 5);
    }
    assert_string_equal(read_text("log"), "5.1\n5.3\n");
    assert_true(was_said("fenced: epoch 4 is below 5; the command is not run\n"));
}
