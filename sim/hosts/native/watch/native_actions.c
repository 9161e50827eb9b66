/* SPDX-License-Identifier: Apache-2.0 */
/* Follows each action from its start to its effect: see native_deployment.h.
 *
 * An action has helped if a member that was unhealthy at its start is healthy again, if requests
 * that were failing succeed, or if another action continues its work. All that must precede the
 * next change of the faults. */
#include "sim/hosts/native/watch/native_deployment.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/os/external_tool.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/observe/goals.h"
#include "trace/clue_topics.h"

#include <inttypes.h>
#include <string.h>

#define NEVER_SUCCEEDED "the action '%s' never succeeded"
#define NEVER_HELPED                                                                               \
    "the action '%s' has succeeded, but never helped: no member became healthy, and no failing "   \
    "request worked again"
#define HEALTH_LAG     (5 * MUSTER_SECOND) /* until a probe shows that a fault has ended */
#define FAILING_STREAK 2  /* requests */
#define OUTCOMES_SHOWN 8u /* the first and the last half of them */

struct native_action {
    struct native_action *next;
    const char *name;
    uint64_t intent;
    uint32_t subject;
    muster_time started;
    struct muster_member_set unhealthy; /* machines, at its start */
    bool requests_failed;               /* likewise */
    bool can_help;                      /* likewise; see has_work */
    uint32_t *stop_signals;             /* likewise, by node */
    bool is_running, has_succeeded, has_helped;
    bool is_disturbed; /* by the timeline, since its start */
};

/* Equal results of one action for one subject, since the first fault. */
struct native_outcome {
    struct native_outcome *next;
    const char *what, *result; /* as in "'restart' for n1" and "success" */
    const char *output; /* of the latest; "" or ", TEXT" */
    muster_time first;
    uint32_t count;
};

static const struct request_query ALL_REQUESTS = {UINT64_MAX};

/* ---- results ---- */

/* An action that has run is then held back by itself, again and again. */
static bool is_routine_skip(const struct native_outcome *o, const char *what, enum muster_result r)
{
    if (r != MUSTER_RESULT_SKIPPED_COOLDOWN && r != MUSTER_RESULT_SKIPPED_CONCURRENCY)
        return r == MUSTER_RESULT_SKIPPED_NOT_LEADER; /* as every follower says */
    while (o && (strcmp(o->what, what) != 0 || strstr(o->result, "skipped")))
        o = o->next;
    return o;
}

static void name_outcome(const struct native_run *run, const struct native_action_line *line,
                         char what[256])
{
    (void)snprintf(what, 256, "'%s'%s%s", line->name, line->subject == MUSTER_ANY ? "" : " for ",
                   line->subject == MUSTER_ANY ? "" : run->node[line->subject].name);
}

static void add_outcome(struct native_run *run, const struct native_action_line *line,
                        const char *result, const char *output)
{
    struct native_outcome *o = run->deployment->outcomes;
    char what[256];
    name_outcome(run, line, what);
    if (!recovery_wait_has_had_fault(run->world) || is_routine_skip(o, what, line->result))
        return;
    while (o && (strcmp(o->what, what) != 0 || strcmp(o->result, result) != 0))
        o = o->next;
    if (!o) {
        o = muster_memory_take(&run->memory, sizeof *o);
        *o = (struct native_outcome){run->deployment->outcomes,
                                     muster_tool_format(&run->memory, "%s", what), result, "",
                                     .first = native_now()};
        run->deployment->outcomes = o;
    }
    if (output[0]) /* the log has it only once a minute */
        o->output = muster_tool_format(&run->memory, ", %s", output);
    o->count++;
}

/* The summary reads clues from the last to the first. */
static void record_outcomes(struct native_run *run)
{
    struct muster_memory *m = &run->memory;
    uint32_t count = 0, place = 0;
    for (const struct native_outcome *o = run->deployment->outcomes; o; o = o->next)
        count++;
    if (count == 0)
        native_clue(run->node, MUSTER_CLUE_ACTION, "no action has started since the first fault");
    for (const struct native_outcome *o = run->deployment->outcomes; o; o = o->next, place++) {
        const char *times = o->count > 1 ? muster_tool_format(m, " (%u times)", o->count) : "";
        if (place < OUTCOMES_SHOWN / 2 || count - place <= OUTCOMES_SHOWN / 2)
            native_clue(run->node, MUSTER_CLUE_ACTION,
                        muster_tool_format(m, "%s %" PRIu64 " s, %s: %s%s%s",
                                           o->count > 1 ? "from" : "at", o->first / MUSTER_SECOND,
                                           o->what, o->result, times, o->output));
        else if (place == OUTCOMES_SHOWN / 2)
            native_clue(run->node, MUSTER_CLUE_ACTION,
                        muster_tool_format(m, "`muster logs` shows the %u other results of actions",
                                           count - OUTCOMES_SHOWN));
    }
}

/* ---- effects ---- */

static bool has_helped(const struct native_run *run, const struct native_action *a)
{
    for (uint32_t i = 0; i < muster_member_set_count(a->unhealthy); i++)
        if (native_machine_is_healthy(
                &run->deployment->machine[muster_member_set_at(a->unhealthy, i)]))
            return true;
    const struct request_query since = {ALL_REQUESTS.sources, .from = a->started};
    return a->requests_failed && requests_tally(run->world, since).successes > 0;
}

/* A planned switchover has nothing to improve, and nothing revives what the timeline keeps down. */
static bool has_work(const struct native_run *run, const struct native_action *a)
{
    return a->subject != MUSTER_ANY && muster_member_set_has(a->unhealthy, a->subject) &&
           (a->requests_failed || !repair_is_kept_down(run->world, a->subject));
}

/* is_over: it can no longer help. A run that ends early has not given it that time. */
static void judge(const struct native_run *run, const struct native_action *a, bool is_over)
{
    if (a->has_succeeded && (a->has_helped || (a->can_help && is_over)))
        muster_remark_shown(run->world, a->has_helped, NEVER_HELPED, a->name);
}

void native_actions_review(struct native_run *run, bool is_disturbed)
{
    if (run->deployment && is_disturbed)
        run->deployment->faults_changed = native_now();
    for (struct native_action **at = run->deployment ? &run->deployment->runs : NULL; at && *at;) {
        struct native_action *a = *at;
        a->has_helped |= !a->is_disturbed && has_helped(run, a);
        a->is_disturbed |= is_disturbed;
        judge(run, a, a->is_disturbed);
        if (!a->is_running && (a->has_helped || a->is_disturbed))
            *at = a->next;
        else
            at = &a->next;
    }
}

/* ---- lines ---- */

/* An action that is repeated throughout a fault may start once more before the health shows its
 * end. It must not get the credit for that recovery. */
static bool trails_a_fault(const struct native_run *run, const struct native_action_line *line)
{
    const struct native_deployment *x = run->deployment;
    const struct native_outcome *o = x->outcomes;
    char what[256];
    name_outcome(run, line, what);
    while (o && (strcmp(o->what, what) != 0 || strcmp(o->result, "success") != 0))
        o = o->next;
    return o && o->first < x->faults_changed && native_now() < x->faults_changed + HEALTH_LAG;
}

static void begin(struct native_run *run, const struct native_action_line *line)
{
    struct native_deployment *x = run->deployment;
    const uint32_t members = run->scenario->members;
    for (struct native_action *a = x->runs; a; a = a->next)
        a->has_helped |=
            !a->is_disturbed && a->subject == line->subject && strcmp(a->name, line->name) != 0;
    struct native_action *a = muster_memory_take(&run->memory, sizeof *a);
    *a = (struct native_action){
        x->runs, muster_tool_format(&run->memory, "%s", line->name), line->intent, line->subject,
        native_now(),
        .requests_failed =
            requests_tally(run->world, ALL_REQUESTS).failure_streak >= FAILING_STREAK,
        .stop_signals = muster_memory_take(&run->memory, members * sizeof *a->stop_signals),
        .is_running = true};
    for (uint32_t p = 0; p < members; p++) {
        a->stop_signals[p] = muster_supervisor_stop_signals((int)p);
        if (x->machine[p].daemon && !native_machine_is_healthy(&x->machine[p]))
            muster_member_set_add(&a->unhealthy, p);
    }
    a->is_disturbed = trails_a_fault(run, line);
    a->can_help = !a->is_disturbed && has_work(run, a);
    x->runs = a;
    x->output[0] = 0;
}

/* Its subject, if there are several; null if there is none. */
static const struct native_node *find_stopped(const struct native_run *run,
                                              const struct native_action *a)
{
    const struct native_node *stopped = NULL;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->deployment->machine[p].daemon && (!stopped || p == a->subject) &&
            muster_supervisor_stop_signals((int)p) > a->stop_signals[p])
            stopped = &run->node[p];
    return stopped;
}

/* An expectation about an action may well be that it fails. */
static void judge_result(const struct native_run *run, const char *name, bool has_succeeded)
{
    const struct muster_scenario *s = run->scenario;
    bool is_expected = false;
    for (const struct muster_expectation *x = s->expect; x < s->expect + s->expect_count; x++)
        is_expected |= x->filter && x->filter->action && strcmp(x->filter->action, name) == 0;
    muster_warn_unless(run->world, has_succeeded || is_expected, NEVER_SUCCEEDED, name);
}

/* Returns the service that it has tried to stop, or null. */
static const struct native_node *end(struct native_run *run, const struct native_action_line *line)
{
    const bool has_succeeded = line->result == MUSTER_RESULT_SUCCESS;
    struct native_action *a = run->deployment->runs;
    while (a && !(a->is_running && a->intent == line->intent))
        a = a->next;
    add_outcome(run, line, muster_result_text(line->result),
                has_succeeded ? "" : run->deployment->output);
    run->deployment->output[0] = 0;
    judge_result(run, line->name, has_succeeded);
    if (!a)
        return NULL;
    a->is_running = false;
    a->has_succeeded = has_succeeded;
    return find_stopped(run, a);
}

void native_actions_take(struct native_node *daemon, const struct native_action_line *line)
{
    struct native_run *run = daemon->run;
    const struct native_node *stopped = NULL;
    if (line->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED)
        begin(run, line);
    else if (line->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED)
        stopped = end(run, line);
    else if (line->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED)
        add_outcome(run, line, muster_result_text(line->result), "");
    native_repairs_take(run, line, stopped);
    native_actions_review(run, false);
}

void native_actions_finish(struct native_run *run, bool is_complete)
{
    const struct native_deployment *x = run->deployment;
    if (!x)
        return;
    native_actions_review(run, false);
    for (const struct native_action *a = x->runs; a; a = a->next) {
        judge(run, a, is_complete);
        if (a->is_running)
            add_outcome(run, &(struct native_action_line){.name = a->name, .subject = a->subject},
                        "no result", "");
    }
    if (x->uses_systemctl)
        muster_warn_unless(run->world, false,
                           "an action calls systemctl, and the simulation has no systemd; put a "
                           "script of that name on the daemon's PATH");
    if (recovery_wait_has_had_fault(run->world) && (x->outcomes || x->has_actions))
        record_outcomes(run);
}
