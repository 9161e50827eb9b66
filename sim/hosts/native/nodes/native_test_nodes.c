/* SPDX-License-Identifier: Apache-2.0 */
/* See native_test_nodes.h. */
#include "sim/hosts/native/nodes/native_test_nodes.h"

#include "sim/document/document_parts.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/thread_dump.h"
#include "sim/hosts/command/test_support.h"
#include "sim/supervisor/node_files.h"
#include "sim/supervisor/test_machine.h"
#include "sim/supervisor/thread_states.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

#include <pwd.h>
#include <sys/wait.h>
#include <unistd.h>

#define DUMP_TIME MUSTER_SECOND /* for a runtime to print its stacks */

static const struct muster_test_observer *observer;

static void observe(const struct muster_test_observer *wanted)
{
    observer = wanted;
}

const struct muster_test_support native_test_support = {observe, native_find_stale_binary};

/* ---- starting ---- */

static void report_begin(int64_t at)
{
    observer->began(observer->cookie, (muster_time)at);
}

/* Findings of 0.6.0 lack Node's suites, and may have pytest's message after its id. */
static bool is_ignored(const void *list, const char *test, const char *short_name)
{
    if (observer)
        observer->failed(observer->cookie, test);
    for (const struct muster_doc *name = muster_doc_child(list, 0); name; name = name->next) {
        const char *rest = service_text_after(name->text, test);
        if ((rest && !rest[0]) || strcmp(name->text, short_name) == 0 ||
            (rest && strstr(test, ".py::") && service_text_after(rest, " - ")))
            return true;
    }
    return false;
}

/* Not getpwuid: the static program of a release cannot safely load NSS modules. */
static const struct passwd *local_user(void)
{
    FILE *file = fopen("/etc/passwd", "re");
    if (!file)
        return NULL;
    const struct passwd *user = fgetpwent(file);
    while (user && user->pw_uid != geteuid())
        user = fgetpwent(file);
    (void)fclose(file);
    return user;
}

void native_test_prepare(struct native_node *n, const struct native_view *view,
                         const struct service_environment *e)
{
    /* Java reads the user database, which need not agree with HOME. */
    const struct passwd *user = n->image ? NULL : local_user();
    const char *home = n->image ? NULL : service_environment_get(e, "HOME");
    muster_supervisor_prepare_tests((int)n->index, user ? user->pw_dir : home,
                                    observer ? report_begin : NULL);
    if (home)
        muster_supervisor_expose((int)n->index, home);
    n->now.quote.tests.identity.ignores = is_ignored;
    n->now.quote.tests.identity.cookie = n->config->ignored_tests;
    if (observer && view->project)
        observer->launched(observer->cookie, view->project);
}

void native_test_inherit(struct service_environment *e)
{
    /* They differ between two commands in one shell. */
    static const char *const dropped[] = {"_", "PWD", "OLDPWD", "SHLVL", NULL};
    /* The caller's values of these replace ours. */
    static const char *const preferred[] = {"HOME",       "PORT",       "REDIS_URL", "REDIS_URLS",
                                            "REDIS_HOST", "REDIS_PORT", NULL};
    for (char *const *variable = environ; *variable; variable++) {
        const char *name = muster_memory_copy(&e->memory, *variable, strcspn(*variable, "="));
        if (strchr(*variable, '=') && !muster_word_is_one_of(name, dropped) &&
            (!service_environment_get(e, name) || muster_word_is_one_of(name, preferred)))
            service_environment_put(e, *variable);
    }
    /* LeakSanitizer needs ptrace, and would fail every run at its exit. */
    const char *options = service_environment_get(e, "ASAN_OPTIONS");
    options = muster_text_joined("detect_leaks=0:", options ? options : "", &e->memory);
    service_environment_set(e, "ASAN_OPTIONS", options);
}

/* ---- ending ---- */

bool native_test_excuses(struct native_node *n, int status)
{
    struct service_exit_quote *q = &n->now.quote;
    const struct test_identity *tests = &q->tests.identity;
    char names[MUSTER_IDENTITY_SIZE];
    struct muster_text others = muster_text_in(names, sizeof names);
    (void)test_identity_write(tests, NULL, &others);
    const char *gap = test_totals_find_gap(&q->tests.totals, tests->named);
    const bool is_explained = WIFEXITED(status) && !q->has_later_error && !gap &&
                              test_output_explains_exit(&q->output, WEXITSTATUS(status));
    if (observer && is_explained && others.length > 0)
        observer->explained(observer->cookie);
    if (!tests->has_ignored || q->has_later_error)
        return false;
    q->text[0] = q->words[0] = 0;
    if (others.length == 0 && gap) {
        service_text_append(q->text, sizeof q->text, "; apart from its ignored tests: ");
        service_text_append(q->text, sizeof q->text, gap);
    }
    if (others.length == 0) {
        /* Only a note, because some runners do not count the tests that pass. */
        const struct test_counts counts = test_totals_sum(&q->tests.totals);
        muster_remark(n->run->world, !is_explained || counts.ran > counts.failed,
                      "the totals of %s count only its `ignored_tests`", n->name);
        return is_explained;
    }
    service_text_append(q->text, sizeof q->text, "; failed test: ");
    service_text_append(q->text, sizeof q->text, names);
    service_text_append(q->words, sizeof q->words, names);
    return false;
}

void native_test_close(void)
{
    if (observer)
        observer->ended(observer->cookie, muster_supervisor_open_file);
}

void native_test_count(struct native_node *n, int program)
{
    if (!n->config->is_test)
        return;
    native_test_reports_quote(n, program, &n->now.quote);
    if (!service_demand_tests(n->run->world, &n->now.quote, n->name) && observer)
        observer->ran_nothing(observer->cookie);
}

void native_test_passed(const struct native_node *n)
{
    const struct native_run *run = n->run;
    const struct muster_scenario *s = run->scenario;
    if (!n->config->is_test || s->expect_count > 0 || s->final_count > 0 || s->workload)
        return;
    for (uint32_t p = 0; p < s->members; p++)
        if (run->node[p].config->is_test && run->node[p].now.phase != NODE_HAS_FINISHED)
            return;
    run->world->end = muster_time_min(run->world->end, native_now());
}

/* ---- hangs ---- */

static bool runs_test(const struct native_node *n)
{
    return n->config->is_test && n->now.phase == NODE_RUNS && !n->now.is_paused &&
           !n->run->world->failed;
}

uint64_t native_test_line_flags(const struct native_node *n, enum muster_supervisor_stream stream)
{
    if (runs_test(n) && n->now.program == 0)
        return SERVICE_LINE_IS_STACK;
    return n->config->is_test && stream != MUSTER_STREAM_STDOUT ? SERVICE_LINE_IS_STDERR : 0;
}

void native_record_stack_line(void *node, const char *line)
{
    (void)native_record(node,
                        (struct muster_record){.kind = MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED,
                                               .arg = {SERVICE_LINE_IS_STACK},
                                               .data = muster_text_bytes(line)});
}

static void report_hang(struct native_node *n, const char *what)
{
    const muster_time until = native_now() + DUMP_TIME;
    n->now.program = 0; /* if it exits now, that is our doing */
    muster_supervisor_dump_threads((int)n->index, native_record_stack_line, n);
    while (!muster_supervisor_is_stuck() && native_now() < until &&
           muster_supervisor_step((int64_t)until))
        continue;
    char *dump = muster_supervisor_dump(), text[FAILURE_TEXT_SIZE];
    struct muster_text deadlock = muster_text_in(text, sizeof text);
    muster_text_add(&deadlock, "is in a deadlock: ");
    const size_t label = deadlock.length;
    what = thread_dump_find_deadlock(dump, &deadlock) ? text : what;
    while (dump && *dump)
        native_record_stack_line(n, strsep(&dump, "\n"));
    native_fail_with(n,
                     EVIDENCE(DEADLOCK, .detail = what == text ? NULL : "hang",
                              .quote = what == text ? text + label : NULL), "%s %s", n->name, what);
}

bool native_test_find_deadlock(struct native_run *run)
{
    if (run->due != MUSTER_NEVER || !muster_supervisor_is_stuck() ||
        muster_outside_next(run->world) < run->world->end)
        return false;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (runs_test(&run->node[p]))
            report_hang(&run->node[p], "is in a deadlock: all threads wait without a timeout");
    return run->world->failed;
}

void native_test_finish(struct native_node *n)
{
    if (runs_test(n))
        report_hang(n, "hangs: it has not exited within the time limit");
}
