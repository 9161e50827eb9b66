/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the commands of an Antithesis test template, and chooses among them by the rules of its
 * "Test commands" reference. See native_workload.h. */
#include "sim/hosts/native/load/native_workload.h"

#include "sim/document/document_parts.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/node_files.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define TEST_DIRECTORY    "/opt/antithesis/test/v1"
#define SUPPORT           "/muster/antithesis"
#define QUIET_SECONDS_MAX 1e6
#define TEXT(run, ...)    muster_tool_format(&(run)->memory, __VA_ARGS__)

static const char *const prefixes[WORKER_LOAD] = {
    "first_",   "parallel_driver_", "serial_driver_", "singleton_driver_",
    "anytime_", "eventually_",      "finally_"};

static void reject(struct native_run *run, const char *text)
{
    world_cannot_start(run->world);
    muster_outside_fail(run->world, MUSTER_CAUSE_UNMET, "workload", text);
}

/* ---- the environment ---- */

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* Whether the host's `source`, mounted at `path`, adds to the test directory. */
static bool provides_tests(const struct native_node *n, const char *source, const char *path)
{
    struct stat status;
    const char *directory =
        source[0] == '/' ? ""
                         : muster_service_directory(n->config, &n->config->run, &n->run->memory);
    return starts_with(path, TEST_DIRECTORY) ||
           (starts_with(TEST_DIRECTORY, path) &&
            lstat(TEXT(n->run, "%s/%s/%s", directory, source, &TEST_DIRECTORY[strlen(path)]),
                  &status) == 0);
}

bool native_template_is_on(const struct native_node *n)
{
    const struct muster_service_root *root = &n->config->root;
    for (uint32_t i = 0; i < root->mount_count; i++)
        if (root->mount[i].host && provides_tests(n, root->mount[i].host, root->mount[i].path))
            return true;
    return root->lower && provides_tests(n, root->lower, "/");
}

static bool create_support(struct native_run *run, const char *directory)
{
    static const char script[] =
        "#!/bin/sh\necho \"{\\\"stop_faults\\\": \\\"$1\\\"}\" >>" MUSTER_SUPERVISOR_CHANNEL "\n";
    const char *path = TEXT(run, "%s/stop-faults", directory);
    FILE *file = mkdir(directory, 0755) == 0 ? fopen(path, "we") : NULL;
    if (!file)
        return false;
    const bool is_written = fputs(script, file) >= 0;
    return fclose(file) == 0 && is_written && chmod(path, 0755) == 0 &&
           chmod(directory, 0755) == 0 &&
           symlink(MUSTER_SUPERVISOR_CHANNEL, TEXT(run, "%s/sdk.jsonl", directory)) == 0;
}

void native_template_open(struct native_run *run)
{
    run->workload->test.support = TEXT(run, "%s/.antithesis", run->folder.path);
    if (!create_support(run, run->workload->test.support))
        muster_outside_fail(run->world, MUSTER_CAUSE_MACHINE, "machine",
                            TEXT(run, "cannot write to $TMPDIR or /tmp: %s", strerror(errno)));
    run->world->recovery->awaits_host = true;
    timeline_keep_quiet(run->world, MUSTER_NEVER);
}

void native_template_environment(const struct native_node *n, struct service_environment *e)
{
    const struct native_workload *all = n->run->workload;
    if (!all || !all->test.is_present || !n->has_private_root)
        return;
    const struct muster_supervisor_source source = {MUSTER_MOUNT_COPY, .host = all->test.support};
    const int error = muster_supervisor_mount((int)n->index, SUPPORT, &source);
    if (error)
        reject(n->run, TEXT(n->run, "cannot mount " SUPPORT " on %s: %s", n->name,
                            strerror(error)));
    service_environment_set(e, "ANTITHESIS_OUTPUT_DIR", SUPPORT);
    service_environment_set(e, "ANTITHESIS_STOP_FAULTS", SUPPORT "/stop-faults");
}

static void request_quiet(struct native_node *n, const char *text)
{
    muster_time *until = &n->run->workload->test.quiet_until;
    char *end;
    const double seconds = strtod(text, &end);
    if (end == text || *end || !(seconds >= 0 && seconds <= QUIET_SECONDS_MAX)) {
        native_fail_with(n, EVIDENCE(INVALID_OUTPUT, .quote = text),
                         "%s gave ANTITHESIS_STOP_FAULTS '%.40s'; expected a number of seconds",
                         n->name, text);
        return;
    }
    const muster_dur duration = (muster_dur)(seconds * MUSTER_SECOND);
    *until = muster_time_max(*until, native_now() + duration);
    (void)native_record(n, (struct muster_record){.kind = MUSTER_EVENT_FAULTS_PAUSED,
                                                  .faults_paused.duration = duration});
}

void native_template_read(struct native_node *n, const json_t *object)
{
    const char *status =
        json_string_value(json_object_get(json_object_get(object, "antithesis_setup"), "status"));
    const char *seconds = json_string_value(json_object_get(object, "stop_faults"));
    if (!n->run->workload || !n->run->workload->test.is_present || !(status || seconds))
        return;
    n->run->workload->test.is_set_up |= status && strcmp(status, "complete") == 0;
    if (seconds)
        request_quiet(n, seconds);
    native_wake_at(n->run, 0);
}

/* ---- finding commands ---- */

struct listing {
    struct native_node *n;
    struct muster_doc *templates;
    const char *test_template;
};

static void add_template(void *cookie, const char *name, unsigned mode)
{
    struct listing *l = cookie;
    if (S_ISDIR(mode) && !starts_with(name, "helper_"))
        muster_doc_append_text(l->templates, NULL, TEXT(l->n->run, "%s", name), &l->n->run->memory);
    else if (mode & S_IXUSR && !starts_with(name, "helper_"))
        service_warn(l->n->run->world, "%.40s is in no test template; move it to a subdirectory",
                     name);
}

static void add_command(void *cookie, const char *name, unsigned mode)
{
    const struct listing *l = cookie;
    struct native_run *run = l->n->run;
    const char *path = TEXT(run, TEST_DIRECTORY "/%s/%s", l->test_template, name);
    struct native_worker x = {.node = l->n->index, .test_template = l->test_template};
    if (S_ISDIR(mode) || starts_with(name, "helper_"))
        return;
    while (x.role < WORKER_LOAD && !starts_with(name, prefixes[x.role]))
        x.role++;
    if (x.role == WORKER_LOAD) {
        if (mode & S_IXUSR)
            service_warn(run->world, "%.40s is no test command; start it with a known prefix or "
                                     "helper_", name);
        return;
    }
    if (!(mode & S_IXUSR))
        reject(run, TEXT(run, "%s on %s is not executable; use chmod +x", path, l->n->name));
    struct muster_doc *words = muster_doc_collection(MUSTER_NODE_SEQUENCE, &run->memory);
    muster_doc_append_text(words, NULL, path, &run->memory);
    x.command = run->workload->commands++;
    x.entry = (struct muster_entry){
        .verb = MUSTER_DO_EXEC, .text = path + sizeof TEST_DIRECTORY, .exec.words = words};
    if (x.role == WORKER_PARALLEL || x.role == WORKER_SERIAL || x.role == WORKER_ANYTIME) {
        x.pause_min = MUSTER_COMMAND_PAUSE_MIN;
        x.pause_max = MUSTER_COMMAND_PAUSE_MAX;
    }
    for (int copy = 0; copy < (x.role == WORKER_PARALLEL ? MUSTER_COMMAND_COPIES : 1); copy++)
        native_worker_add(run, &x);
}

static void find_commands(struct native_node *n, const char *wanted)
{
    struct listing l = {n, .templates = muster_doc_collection(MUSTER_NODE_SEQUENCE,
                                                              &n->run->memory)};
    muster_supervisor_list((int)n->index, TEST_DIRECTORY, add_template, &l);
    for (const struct muster_doc *name = l.templates->first; name; name = name->next) {
        l.test_template = name->text;
        if (!wanted || strcmp(wanted, name->text) == 0)
            muster_supervisor_list((int)n->index, TEXT(n->run, TEST_DIRECTORY "/%s", name->text),
                                   add_command, &l);
    }
}

/* ---- choosing commands ---- */

/* A random worker with one of these roles, or null. */
static struct native_worker *choose(struct native_run *run, uint32_t roles)
{
    struct muster_random r = native_workload_random(run);
    struct native_worker *chosen = NULL;
    uint64_t seen = 0;
    for (struct native_worker *x = run->workload->workers; x; x = x->next)
        if (roles >> x->role & 1 && muster_random_below(&r, ++seen) == 0)
            chosen = x;
    return chosen;
}

static void choose_template(struct native_run *run)
{
    const struct muster_workload *load = run->scenario->workload;
    const char *wanted = load ? load->test_template : NULL;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].has_private_root)
            find_commands(&run->node[p], wanted);
    const struct native_worker *chosen = choose(run, WORKER_DRIVERS | WORKER_BIT(ANYTIME));
    if (!chosen) {
        reject(run, TEXT(run, "no node has a driver or an anytime_ command in " TEST_DIRECTORY
                              "/%s; check its name and `workload.template`",
                         wanted ? wanted : "*"));
        return;
    }
    for (struct native_worker **x = &run->workload->workers; *x;) {
        if ((*x)->test_template && strcmp((*x)->test_template, chosen->test_template) != 0) {
            native_worker_declare_goal(run, *x); /* for another seed */
            *x = (*x)->next;
        } else {
            x = &(*x)->next;
        }
    }
    struct native_worker *first = choose(run, WORKER_BIT(FIRST));
    if (first)
        native_worker_schedule(run, first);
}

static void choose_drivers(struct native_run *run)
{
    const struct native_worker *chosen = choose(run, WORKER_DRIVERS);
    const bool is_alone = chosen && chosen->role == WORKER_SINGLETON;
    for (struct native_worker *x = run->workload->workers; x; x = x->next)
        if (x == chosen || x->role == WORKER_ANYTIME ||
            (!is_alone && (x->role == WORKER_PARALLEL || x->role == WORKER_SERIAL)))
            native_worker_schedule(run, x);
}

/* The roles of the checks that may follow what has run. */
static uint32_t allowed_checks(const struct native_run *run)
{
    bool has_driven = false, is_complete = true;
    for (const struct native_worker *x = run->workload->workers; x; x = x->next) {
        has_driven |= WORKER_DRIVERS >> x->role & 1 && x->has_started;
        is_complete &= !(x->test_template && x->was_killed);
    }
    return !has_driven ? 0 : is_complete ? WORKER_CHECKS : WORKER_BIT(EVENTUALLY);
}

/* A check may destroy data, so only one runs, and after those under `finally`. */
static void advance_check(struct native_run *run)
{
    struct native_workload *all = run->workload;
    struct recovery_wait *wait = run->world->recovery;
    struct native_worker *check = all->test.check;
    if (all->stage == WORKLOAD_RUNNING) {
        all->stage = WORKLOAD_DRAINING;
        all->test.check = choose(run, allowed_checks(run));
        if (all->test.check && all->test.check->role == WORKER_EVENTUALLY)
            native_workers_kill(run, WORKER_DRIVERS | WORKER_BIT(ANYTIME));
    } else if (all->stage != WORKLOAD_DRAINING) {
        wait->awaits_host = check && (check->is_running || !check->has_started) &&
                                run->node[check->node].now.phase >= NODE_RUNS;
    } else if (wait->stage == RECOVERY_WAIT_CHECKING &&
               wait->check.index == run->scenario->final_count) {
        all->stage = WORKLOAD_CHECKING;
        if (check && !(allowed_checks(run) >> check->role & 1))
            check = all->test.check = choose(run, allowed_checks(run));
        if (!check)
            return;
        check->entry.exec.timeout = recovery_wait_limit(run->scenario);
        native_worker_schedule(run, check);
    }
}

/* A node's files can be listed once it has started. */
static bool can_begin(const struct native_run *run)
{
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->workload->test.is_on[p] && run->node[p].now.phase < NODE_RUNS)
            return false;
    return run->workload->test.is_set_up;
}

static bool is_prepared(const struct native_run *run)
{
    for (const struct native_worker *x = run->workload->workers; x; x = x->next)
        if (x->due != MUSTER_NEVER || (x->has_started && !x->has_succeeded))
            return false;
    return true;
}

bool native_template_tick(struct native_run *run)
{
    struct native_workload *all = run->workload;
    const muster_time quiet = all->test.quiet_until;
    if (world_is_prolonged(run->world)) {
        advance_check(run);
    } else if (all->stage == WORKLOAD_STARTING && can_begin(run)) {
        all->stage = WORKLOAD_PREPARING;
        choose_template(run);
        native_wake_at(run, 0);
    } else if (all->stage == WORKLOAD_PREPARING && is_prepared(run)) {
        timeline_keep_quiet(run->world, muster_time_max(quiet, native_now()));
        choose_drivers(run);
        return true;
    } else if (quiet > run->world->quiet_until && quiet > native_now()) {
        timeline_keep_quiet(run->world, quiet);
    }
    return false;
}

void native_template_finish(struct native_run *run)
{
    const struct native_workload *all = run->workload;
    if (all->stage == WORKLOAD_STARTING)
        reject(run, "the test template did not run, because no program reported setup_complete in "
                    "time; raise `duration`, or write `workload: {template: none}`");
    else if (all->stage == WORKLOAD_PREPARING)
        reject(run, "the first_ command of the test template did not finish; raise `duration`");
}
