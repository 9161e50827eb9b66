/* SPDX-License-Identifier: Apache-2.0 */
/* The life cycle of a node: waiting for other groups, set-up, output and exit. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/op_recorder.h"
#include "sim/hosts/command/child.h"
#include "sim/hosts/command/guard.h"
#include "sim/hosts/native/nodes/native_lifecycle.h"
#include "sim/hosts/native/nodes/native_test_nodes.h"
#include "sim/hosts/native/setup/cached_setup.h"
#include "sim/hosts/native/watch/native_census.h"
#include "sim/hosts/native/watch/native_daemon.h"
#include "sim/hosts/native/watch/native_deadlocks.h"
#include "sim/hosts/native/watch/native_deployment.h"
#include "sim/hosts/native/watch/native_facts.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/supervisor/containers.h"
#include "sim/world/limit_reached.h"
#include "sim/world/observe/goals.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <string.h>
#include <sys/wait.h>

#define WAKING_MAX     (250 * MUSTER_MILLISECOND) /* for a node that never waits */
#define WAKING_POLL    (50 * MUSTER_MICROSECOND)
#define DISK_POLL      (100 * MUSTER_MILLISECOND)
#define ASSERTION      "{\"antithesis_assert\""
#define LINES_A_SECOND 2000000 /* printing takes no time, so an endless loop must be stopped */

static struct native_node *node_of(void *self, uint32_t node)
{
    return &((struct native_run *)self)->node[node];
}

/* Inputs of a slow node are late by so much, which its deadlines must allow for. */
static muster_time deadline(const struct native_node *n, muster_dur after)
{
    native_wake_at(n->run, 0);
    return native_now() + after + n->run->world->process[n->index].slow;
}

/* ---- starting ---- */

/* The program has succeeded. Its node stays up for commands. */
static void complete(struct native_node *n)
{
    n->now.phase = NODE_HAS_FINISHED;
    native_dns_set_running(n, false);
    if (native_may_finish(n)) { /* as a container, it ends with its first process */
        n->restarts.finished = n->config;
        n->incarnations.failures = 0;
        muster_supervisor_kill_program((int)n->index, n->now.program);
    }
    muster_supervisor_release_volumes((int)n->index);
    leader_set(&n->run->leaders, n->index, false, 0);
    native_set_ready(n);
}

/* What the commands of an idle node write down must last. */
static bool has_durable_disk(const struct native_node *n)
{
    for (const struct native_node *x = n; x < n->run->node + n->run->scenario->members; x++)
        if (x->machine == n && !x->config->is_idle)
            return false;
    return true;
}

static void launch(struct native_node *n)
{
    if (n->restarts.finished == n->config) { /* Docker does not run it again after a reboot */
        complete(n);
        return;
    }
    if (n->now.phase == NODE_WAITS)
        native_container_start(n);
    const bool sets_up = n->config->setup.word[0] && !n->is_set_up;
    const bool is_idle = n->config->is_idle;
    n->now.phase = sets_up ? NODE_SETS_UP : is_idle ? NODE_HAS_FINISHED : NODE_RUNS;
    n->now.quote = (struct service_exit_quote){0};
    n->now.disturbed = world_is_disturbed(n->run->world) ? native_now() : MUSTER_NEVER;
    n->has_launched = true;
    native_dns_set_running(n, true);
    muster_outside_advance(n->run->world, native_now());
    service_incarnation_begin(&n->incarnations, n->run->world);
    n->restarts.finished = NULL;
    if (n == n->machine)
        muster_supervisor_log_disk((int)n->index,
                                   !sets_up && !has_durable_disk(n) && !native_is_initializing(n));
    n->now.program = native_launch(n, sets_up ? &n->config->setup : &n->config->run);
    if (!sets_up && !n->first_program)
        n->first_program = n->now.program;
    native_wake_at(n->run, 0);
    if (!sets_up && n->config->protocol == MUSTER_SERVICE_MAELSTROM)
        native_maelstrom_start(n);
    else if (!sets_up && !n->config->ready.is_given)
        native_set_ready(n);
}

void native_start(void *self, uint32_t node, const struct muster_input *in)
{
    struct native_node *n = node_of(self, node);
    n->config = muster_service_config_of(n->run->world, node);
    n->now = (struct native_incarnation){.phase = NODE_WAITS};
    n->early_messages.used = 0;
    if (!n->restarts.is_automatic && n->restarts.finished != n->config)
        n->restarts.count = n->hooks_done = 0;
    n->restarts.is_automatic = false;
    service_matches_see(&n->run->leaders.matches, n->run->world, node, MUSTER_IN_START);
    service_matcher_open(&n->matcher, n->config, n->run->world, n->index);
    (void)native_record(n, (struct muster_record){.kind = MUSTER_IN_START,
                                                  .in_start.flags = in->start.flags});
    native_dns_start(n);
    native_wake_at(n->run, 0);
}

/* ---- output ---- */

static void on_match(void *cookie, const struct muster_record *r)
{
    struct native_node *n = cookie;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_READY)
        native_set_ready(n);
    else
        leader_take_match(&n->run->leaders, n->index, r);
}

/* A one-off command emits `events`, but does not speak for the node's program: it may only be
 * printing a log. */
static void on_side_match(void *cookie, const struct muster_record *r)
{
    struct native_node *n = cookie;
    if (r->kind >= MUSTER_EVENT_NOTE + MUSTER_SERVICE_EVENT)
        on_match(n, r);
    else if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_JOB_DONE && !native_final_check(n))
        muster_remark(n->run->world, false,
                      "a command's line matches `acts`, but only the jobs of a node's own program "
                      "are checked");
}

static void record_line(struct native_node *n, const char *line, size_t size, uint64_t flags)
{
    for (size_t at = 0; at == 0 || at < size; at += SERVICE_RECORDED_MAX) {
        const struct muster_bytes part =
            service_recorded_part((struct muster_bytes){(const uint8_t *)line, size}, at);
        const uint16_t kind = MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED;
        struct muster_record r = {.kind = kind, .arg = {flags}, .data = part};
        if (n->config->is_test && at + part.size < size)
            r.arg[0] |= SERVICE_LINE_CONTINUES;
        (void)native_record(n, r);
    }
}

static bool is_message(const struct native_node *n, enum muster_supervisor_stream stream)
{
    return n->config->protocol == MUSTER_SERVICE_MAELSTROM && n->now.phase == NODE_RUNS &&
           stream == MUSTER_STREAM_STDOUT;
}

static void match_line(struct native_node *n, struct service_line line)
{
    if (n->now.phase != NODE_RUNS)
        return;
    service_matcher_read(&n->matcher, line, on_match, n);
    if (n->matcher.warning)
        service_warn(n->run->world, "%s", n->matcher.warning);
    if (n->matcher.is_ambiguous)
        native_warn(n, SERVICE_AMBIGUOUS SERVICE_AMBIGUOUS_REMEDY);
    n->matcher.is_ambiguous = false;
}

void native_unfinished(void *self, int node, enum muster_supervisor_stream stream, const char *line)
{
    struct native_node *n = node_of(self, (uint32_t)node);
    if (stream != MUSTER_STREAM_CHANNEL)
        match_line(n, (struct service_line){line, stream, true, native_now()});
    else if (n->now.phase != NODE_IS_DOWN)
        native_read_assertions(n, line, true);
}

void native_printed(void *self, int node, int program, enum muster_supervisor_stream stream,
                    const char *line, size_t size)
{
    struct native_node *n = node_of(self, (uint32_t)node);
    const bool is_side = native_is_side_program(n, program);
    if (n->now.phase == NODE_IS_DOWN ||
        (stream != MUSTER_STREAM_CHANNEL && native_ready_printed(n, program, line)))
        return;
    if (native_now() >= n->now.second_ends) {
        n->now.second_ends = native_now() + MUSTER_SECOND;
        n->now.lines = 0;
    }
    if (++n->now.lines > LINES_A_SECOND)
        muster_limit_reached(n->run->world, "%s floods its output: more than %d lines a second",
                             n->name, LINES_A_SECOND);
    if (!is_side && is_message(n, stream)) {
        native_maelstrom_printed(n, line);
        return;
    }
    record_line(n, line, size, native_test_line_flags(n, stream));
    if (stream == MUSTER_STREAM_CHANNEL) {
        native_read_assertions(n, line, false);
        return;
    }
    if (is_side) {
        native_exec_printed(n, program, line);
        native_hook_printed(n, program, line);
        service_matcher_read(&n->matcher, (struct service_line){.text = line}, on_side_match, n);
        n->matcher.is_ambiguous = false;
        return;
    }
    if (strncmp(line, ASSERTION, strlen(ASSERTION)) == 0)
        muster_fail_unless(n->run->world, false,
                           "a printed assertion is not checked; append it to the file in "
                           "ANTITHESIS_SDK_LOCAL_OUTPUT");
    if (n->config->protocol != MUSTER_SERVICE_MAELSTROM &&
        muster_history_is_report(n->run->world, n->index, line))
        native_report(n, line);
    service_exit_quote_add(&n->now.quote, line, native_now());
    if (n->now.quote.uncaught_at == native_now())
        n->now.reporter = n->run->event_thread;
    native_dead_threads_read(n, line);
    native_census_read(n, line);
    native_daemon_read(n, line);
    match_line(n, (struct service_line){line, stream, false, native_now()});
}

/* ---- ending ---- */

/* On a shared machine they would outlive the node, or end before the others have noticed. */
static void close_connections(struct native_node *n, bool of_machine)
{
    for (struct native_node *x = n->machine; x < n->run->node + n->run->scenario->members; x++) {
        if (x == n || (of_machine && x->machine == n->machine)) {
            native_http_close(&x->now.readiness.http);
            native_http_cancel(x);
            native_probe_cancel(x);
        }
    }
}

void native_crash(struct native_node *n, enum muster_disk_crash how)
{
    native_note_going_down(n);
    if (n->run->scenario->machine)
        close_connections(n, how != MUSTER_DISK_CACHED);
    muster_supervisor_kill((int)n->index, how != MUSTER_DISK_CACHED);
    if (n == n->machine)
        native_disk_crash(n, how);
    native_dns_set_running(n, false);
    native_http_forget(n);
    n->now = (struct native_incarnation){0};
    leader_forget(&n->run->leaders, n->index);
    native_wake_at(n->run, 0);
}

static void finish_stop(struct native_node *n)
{
    native_deadlocks_stopped(n);
    leader_set(&n->run->leaders, n->index, false, 0);
    native_crash(n, MUSTER_DISK_CACHED);
    native_note(n, MUSTER_NOTE_STOPPED, "");
}

void native_stop(void *self, uint32_t node, const struct muster_input *in)
{
    struct native_node *n = node_of(self, node);
    assert(in->kind == MUSTER_IN_COMMAND && in->command.verb == MUSTER_VERB_SHUTDOWN);
    if (n->now.kill_at)
        return; /* a second SIGTERM would hurry it */
    const muster_dur stalled = muster_time_since(n->now.stall.until, native_now());
    n->now.kill_at = deadline(n, stalled + n->config->stop_timeout);
    if (!n->run->leaders.node[n->index].is_waking)
        (void)native_record(n, (struct muster_record){.kind = MUSTER_IN_COMMAND,
                                                      .in_command.verb = in->command.verb});
    native_deadlocks_stopping(n);
    if (n->now.phase == NODE_RUNS)
        muster_supervisor_signal((int)node, n->now.program, muster_service_stop_signal(n->config));
}

/* Stopping is a correct answer to an I/O error, and to data that cannot be trusted. */
static void exit_on_disk_fault(struct native_node *n, int status)
{
    const muster_dur delay = native_restarts(n, status) ? native_restart_delay(n) : 0;
    const bool can_recover = n->now.has_met_disk_error;
    native_exec_interrupt(n);
    muster_outside_advance(n->run->world, native_now());
    muster_outside_died(n->run->world, n->index);
    n->now.has_met_disk_error = can_recover;
    if (can_recover || delay > 0)
        n->now.restart_at = deadline(n, muster_time_max(delay, DISK_POLL));
}

/* A program only has to last for `duration`, and final checks may need the node of a periodic job
 * between two of its runs. */
static bool stays_up_after_exit(const struct native_node *n)
{
    const struct muster_world *w = n->run->world;
    return world_is_prolonged(w) &&
           (!native_restarts(n, 0) || w->recovery->stage == RECOVERY_WAIT_CHECKING);
}

static void schedule_restart(struct native_node *n, int status)
{
    char how[CHILD_END_ROOM];
    const muster_dur delay = native_restart_delay(n);
    if (status == 0 && native_is_job(n))
        native_set_ready(n);
    const bool has_served = n->now.is_ready && !native_quits_early(n);
    (void)snprintf(n->last_exit, sizeof n->last_exit, "%s%s", child_end(status, how),
                   n->now.quote.text);
    n->crash_loop =
        *EVIDENCE(CRASH_LOOP, .node = n->name, .status = &status, .quote = n->now.quote.words);
    const struct exit_facts facts = {.status = status,
                                     .started = n->incarnations.started,
                                     .ended = native_now(),
                                     .reported = n->now.quote.uncaught_at,
                                     .reporter_ended = n->now.reporter_ended,
                                     .disturbed = n->now.disturbed,
                                     .states_ready = n->config->ready.is_given,
                                     .was_ready = n->now.is_ready};
    const struct service_crash *crash = &n->now.quote.crash;
    const char *notice = service_matcher_abort_notice(&n->matcher, crash, n->run->world);
    status = service_matcher_status(&n->matcher, status, crash, n->run->world);
    native_exec_interrupt(n);
    muster_outside_advance(n->run->world, native_now());
    service_judge_restart(n->run->world, n->index, status, &n->now.quote, notice);
    service_judge_uncaught(n->run->world, n->index, &facts, &n->now.quote);
    n->is_committed = true; /* it may exit on purpose, so the next start must find its files */
    muster_outside_died(n->run->world, n->index);
    service_incarnation_exit(&n->incarnations, n->run->world, status, has_served);
    n->now.restart_at = deadline(n, delay);
}

static const char *exit_detail(const struct native_node *n, int status)
{
    if (n->config->is_test)
        return NULL;
    if (status != 0 && n->restarts.count > 0 && n->restarts.count == n->config->restart.attempts)
        return "no_restarts_left";
    return muster_supervisor_stop_signals((int)n->index) > 0 ? "stopped_by_service" : NULL;
}

static const char *why_it_stays_down(const struct native_node *n, int status)
{
    if (n->config->is_test)
        return "";
    if (status != 0 && n->restarts.count > 0 && n->restarts.count == n->config->restart.attempts)
        return " and has no restarts left";
    if (muster_supervisor_stop_signals((int)n->index) > 0)
        return " after a signal from another service on its machine, and nothing restarts it";
    return n->config->restart.follows_unit && status != SERVICE_NOT_EXECUTED
               ? " by itself, and the systemd unit would not restart it"
               : " by itself";
}

void native_ended(void *self, int node, int program, int status)
{
    struct native_node *n = node_of(self, (uint32_t)node);
    const bool sets_up = n->now.phase == NODE_SETS_UP;
    char how[CHILD_END_ROOM];
    native_ready_ended(n, program, status);
    native_exec_ended(n, program, status);
    native_hook_ended(n, program, status);
    if (n->now.phase == NODE_HAS_FINISHED && !n->config->is_idle)
        muster_supervisor_release_volumes(node);
    if (program != n->now.program)
        return;
    if (status == 0) /* it has flushed its buffers */
        n->now.channel.is_pending = false;
    else
        native_test_reports_quote(n, program, &n->now.quote);
    if (status == 0 && !sets_up)
        native_test_count(n, program);
    if (status != 0 && native_test_excuses(n, status))
        status = 0;
    if (status != 0 && !service_is_fatal(status) && n->now.quote.crash.code == 0)
        service_exit_quote_end(&n->now.quote,
                               sets_up || n->config->is_test || n->config->ready.exits);
    if (n->now.kill_at && service_is_fatal(status) && !native_disk_excuses(n, status)) {
        world_identify(n->run->world, &muster_service_runs, n->now.quote.crash.identity);
        native_fail_with(n,
                         EVIDENCE(EXITED, .detail = "stopping", .status = &status,
                                  .quote = n->now.quote.words), "%s %s while it was stopping%s",
                         n->name, child_end(status, how), n->now.quote.text);
    } else if (n->now.kill_at) {
        finish_stop(n);
    } else if (sets_up && status == 0) {
        n->is_set_up = true;
        launch(n);
    } else if (status == 0 && (n->config->ready.exits || native_may_finish(n))) {
        complete(n);
        native_test_passed(n);
    } else if (status == 0 && stays_up_after_exit(n)) {
        n->now.phase = NODE_HAS_FINISHED;
        native_dns_set_running(n, false);
        n->now.restart_at = native_restarts(n, 0) ? deadline(n, native_restart_delay(n)) : 0;
        leader_set(&n->run->leaders, n->index, false, 0);
    } else if (!sets_up && native_disk_excuses(n, status)) {
        exit_on_disk_fault(n, status);
    } else if (status != 0 && !n->run->saw_fault && n->config->restart.policy == RESTART_UNSTATED &&
               ++n->early_failures == SERVICE_CRASH_LOOP) {
        native_fail_with(n, EVIDENCE(CRASH_LOOP, .status = &status, .quote = n->now.quote.words),
                         "%s is in a crash loop: it %s, its third failure without a fault%s",
                         n->name, child_end(status, how), n->now.quote.text);
    } else if (!sets_up && native_restarts(n, status) && status != SERVICE_NOT_EXECUTED) {
        schedule_restart(n, status);
    } else {
        if (status == SERVICE_NOT_EXECUTED)
            service_not_executed(n->run->world, n->index, "service_runs");
        native_clues_exited(n, status);
        service_identify(n->run->world, NULL, n->config, &n->now.quote, child_end(status, how));
        native_fail_with(n,
                         EVIDENCE(EXITED, .detail = sets_up ? "setup" : exit_detail(n, status),
                                  .status = &status, .quote = n->now.quote.words), "%s%s %s%s%s",
                         sets_up ? "the setup of " : "", n->name, child_end(status, how),
                         sets_up ? "" : why_it_stays_down(n, status), n->now.quote.text);
        world_identify(n->run->world, NULL, "");
    }
}

/* ---- pauses and timers ---- */

void native_pause(void *self, uint32_t node, bool paused)
{
    struct native_node *n = node_of(self, node);
    native_probe_cancel(n);
    native_locate_fault(n);
    native_repairs_pause(n, paused);
    muster_supervisor_pause((int)node, paused);
    n->now.is_paused = paused;
    n->now.resumed_at = paused ? 0 : native_now();
    n->run->leaders.node[n->index].is_waking = true;
    n->now.awake_at = paused ? 0 : deadline(n, WAKING_MAX);
    if (n->now.kill_at)
        n->now.kill_at = deadline(n, n->config->stop_timeout);
}

/* Clears a timer that has expired. */
static bool expires(struct native_node *n, muster_time *timer)
{
    if (*timer > native_now())
        native_wake_at(n->run, *timer);
    if (*timer == 0 || *timer > native_now())
        return false;
    *timer = 0;
    return true;
}

/* A resumed node has had its chance to notice once all its threads wait again. */
static void watch_waking(struct native_node *n)
{
    if (expires(n, &n->now.awake_at) || muster_supervisor_is_idle((int)n->index))
        leader_set_awake(&n->run->leaders, n->index);
    else
        native_wake_at(n->run, native_now() + WAKING_POLL);
}

/* An init system kills a service that is slow to stop, and carries on. */
static void end_slow_stop(struct native_node *n)
{
    native_deadlocks_stopped(n);
    if (!n->config->allows_slow_stop) {
        native_fail_with(n, EVIDENCE(NOT_STOPPED),
                         "%s ignores %s: it still runs after its stop_timeout", n->name,
                         muster_service_stop_signal_name(n->config));
        return;
    }
    native_note(n, MUSTER_SERVICE_WARNING, SERVICE_SLOW_STOP);
    service_warn(n->run->world, SERVICE_SLOW_STOP);
    finish_stop(n);
}

static void restart(struct native_node *n)
{
    if ((n->now.has_met_disk_error && native_disk_is_failing(n)) || native_final_check(n)) {
        n->now.restart_at = deadline(n, DISK_POLL);
        return;
    }
    if (n->now.phase == NODE_HAS_FINISHED)
        muster_outside_died(n->run->world, n->index);
    n->restarts.is_automatic = true;
    muster_outside_restart(n->run->world, n->index);
}

/* A node that is only down for a while keeps its claim to its volumes. */
static bool has_left(const struct native_node *n)
{
    const struct layer *layers = n->run->world->process[n->index].layers;
    return n->now.phase == NODE_IS_DOWN && layers_value(layers, NODE_DOWN, false) &&
           layers_end(layers, NODE_DOWN) == MUSTER_NEVER;
}

void native_node_tick(struct native_node *n)
{
    if (native_stall_tick(n))
        n->now.awake_at = deadline(n, WAKING_MAX);
    muster_time child_due = n->incarnations.child.due;
    if (expires(n, &child_due)) {
        muster_outside_advance(n->run->world, native_now());
        service_judge_child(&n->incarnations, n->run->world, n->index);
    }
    if (expires(n, &n->now.restart_at))
        restart(n);
    if (has_left(n))
        muster_supervisor_release_volumes((int)n->index);
    if (n->now.phase == NODE_IS_DOWN || n->now.is_paused)
        return;
    if (n->now.kill_at && n->now.phase != NODE_RUNS)
        finish_stop(n);
    if (expires(n, &n->now.kill_at))
        end_slow_stop(n);
    if (n->run->leaders.node[n->index].is_waking && !n->config->leads.url && !n->now.stall.trap)
        watch_waking(n);
    const struct native_node *blocker =
        n->now.phase == NODE_WAITS ? native_find_blocker(n) : NULL;
    if (n->run->world->recovery)
        n->run->world->recovery->majority.blocker[n->index] =
            (uint16_t)(blocker ? 1 + blocker->index : 0);
    if (n->now.phase == NODE_WAITS && !blocker)
        launch(n);
    native_setup_tick(n);
    if (n->now.phase >= NODE_RUNS) {
        native_hooks_tick(n);
        native_ready_tick(n);
        native_exec_tick(n);
        native_items_tick(n);
        native_http_tick(n);
    }
    if (n->now.phase == NODE_RUNS)
        native_probe_tick(n);
}

void native_node_finish(struct native_node *n)
{
    for (size_t i = 0; i < SERVICE_UNFINISHED_MAX; i++) {
        const char *line = n->matcher.stream[i].unfinished;
        if (line)
            record_line(n, line, strlen(line), 0);
    }
    if (n->lacks_probe && n->run->scenario->expect_failure)
        service_not_executed(n->run->world, n->index, n->run->scenario->expect_failure->name);
    service_judge_child(&n->incarnations, n->run->world, n->index);
    native_restarts_finish(n);
    native_judge_node(n, STAGE_NODE_STOPS);
    native_test_finish(n);
    if (n->now.phase != NODE_IS_DOWN)
        native_warn_of_lost_output(n);
    native_judge_node(n, STAGE_NODE_HAS_STOPPED);
    if (n->now.phase == NODE_RUNS && !n->now.is_paused)
        service_matcher_flush(&n->matcher, native_now(), on_match, n);
    native_judge_node(n, STAGE_NODE_IS_FLUSHED);
}
