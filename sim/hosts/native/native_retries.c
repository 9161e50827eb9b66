/* SPDX-License-Identifier: Apache-2.0 */
/* A workload command that works without faults must work again after them. If it has not succeeded
 * since the last fault, it is retried after the final checks. One that works on all its nodes at
 * one time must do so on each again; any other may depend on a role, such as the leader's, so one
 * node suffices.
 *
 * A command may also stop succeeding by design, as when stock runs out, and that can coincide with
 * a fault. So before a run fails, a control run without the faults must show that it would not.
 * A final check may repair the system or shut it down, so the retries that count are those of a
 * control run without the final checks. */
#include "sim/hosts/native/native_workload.h"

#include "sim/control.h"
#include "sim/hosts/native/native_sustained_load.h"
#include "sim/world/calm.h"
#include "sim/world/goals.h"
#include "sim/world/overtime.h"
#include "sim/world/world_inside.h"

#define BACKOFF_DIVISOR 8 /* each attempt costs real time, so pauses grow with the time waited */

/* Those of a test template follow other rules. */
static uint32_t count_commands(const struct native_run *run)
{
    return run->scenario->workload ? run->scenario->workload->command_count : 0;
}

/* Failed attempts may have used up stock too, so the control run must have some to spare. */
static uint32_t control_margin(const struct command_record *c)
{
    return 2 + c->successes / 2;
}

/* node: the number of nodes stands for all of them. */
static struct command_record *record_of(const struct native_run *run, uint32_t command,
                                        uint32_t node)
{
    return &run->workload->records[command * (run->scenario->members + 1) + node];
}

static struct command_record *total_of(const struct native_run *run, uint32_t command)
{
    return record_of(run, command, run->scenario->members);
}

static bool has_recovered(const struct native_run *run, const struct command_record *c)
{
    const muster_time since =
        muster_time_max(world_undisturbed_since(run->world), run->workload->last_ready);
    return c->retry_successes > 0 || (c->successes > 0 && c->succeeded >= since);
}

static bool is_open(const struct native_run *run, const struct command_record *c)
{
    if (run->workload->is_control)
        return c->retry_successes < control_margin(c);
    return run->saw_fault && !c->is_spent && !has_recovered(run, c);
}

static bool works_everywhere_now(const struct native_run *run, uint32_t command)
{
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const struct command_record *c = record_of(run, command, p);
        if (run->scenario->workload->commands[command].runs_on[p] &&
            (c->failure[0] || !has_recovered(run, c)))
            return false;
    }
    return true;
}

/* The control run usually shows whether successes on several nodes came from a failover. It cannot
 * if the timeline runs commands, since it would promote a standby beside a healthy primary. */
static bool has_worked_everywhere(const struct native_run *run, uint32_t command)
{
    for (uint32_t i = 0; i < run->scenario->entry_count; i++)
        if (run->scenario->timeline[i].verb == MUSTER_DO_EXEC &&
            !total_of(run, command)->was_simultaneous)
            return false;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->scenario->workload->commands[command].runs_on[p] &&
            record_of(run, command, p)->successes == 0)
            return false;
    return true;
}

static bool is_owed_on(const struct native_run *run, uint32_t command, uint32_t node)
{
    const struct muster_workload_command *c = &run->scenario->workload->commands[command];
    if (c->may_fail || !c->runs_on[node] || overtime_spares(run->world, node))
        return false;
    return is_open(run, total_of(run, command)) ||
           (is_open(run, record_of(run, command, node)) && has_worked_everywhere(run, command));
}

/* The record that lacks a success, preferably that of all nodes; null if none is owed. */
static const struct command_record *find_owed(const struct native_run *run, uint32_t command)
{
    const struct command_record *total = total_of(run, command);
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (is_owed_on(run, command, p))
            return is_open(run, total) ? total : record_of(run, command, p);
    return NULL;
}

static void add_result(const struct native_run *run, struct command_record *c, muster_time started,
                       const char *problem)
{
    (void)snprintf(c->failure, sizeof c->failure, "%s", problem ? problem : "");
    if (problem) {
        c->is_spent |= !c->is_intermittent && has_recovered(run, c);
    } else {
        c->is_intermittent |= c->is_spent;
        c->is_spent = false;
        c->succeeded = muster_time_max(c->succeeded, started);
        ++*(run->world->overtime->last_step > 0 ? &c->retry_successes : &c->successes);
    }
}

void native_retries_note(struct native_run *run, const struct native_worker *x, muster_time started,
                         const char *problem)
{
    if (x->role != WORKER_LOAD)
        return;
    run->world->overtime->has_served |= !problem;
    native_load_ended(run, x->command, started, problem);
    struct majority_command *c = &run->world->overtime->majority.command[x->command];
    c->began = muster_time_max(c->began, problem ? 0 : started);
    add_result(run, record_of(run, x->command, x->node), started, problem);
    add_result(run, total_of(run, x->command), started, problem);
    if (works_everywhere_now(run, x->command))
        total_of(run, x->command)->was_simultaneous = true;
    native_retries_tick(run);
}

void native_retries_note_ready(const struct native_node *n)
{
    struct native_run *run = n->run;
    if (!run->saw_fault || !n->config->ready.is_given || n->config->ready.exits)
        return;
    for (uint32_t i = 0; i < count_commands(run); i++)
        for (struct command_record *c = record_of(run, i, 0); c <= total_of(run, i); c++)
            c->is_spent &= !has_recovered(run, c);
    run->workload->last_ready = native_now();
}

void native_retries_tick(struct native_run *run)
{
    bool is_any_owed = false;
    for (uint32_t i = 0; i < count_commands(run) && !is_any_owed; i++)
        is_any_owed = find_owed(run, i) != NULL;
    run->world->overtime->awaits_commands = is_any_owed;
}

static bool has_begun(const struct muster_world *w)
{
    return w->overtime->last_step > 0 && w->overtime->stage == OVERTIME_PASSED &&
           !overtime_excuse(w);
}

bool native_retries_allow(const struct native_run *run, const struct native_worker *x)
{
    if (x->role == WORKER_LOAD && majority_is_awaited(run->world))
        return native_now() >=
               x->due + muster_time_since(x->due, run->scenario->duration) / BACKOFF_DIVISOR;
    if (x->role != WORKER_LOAD || !has_begun(run->world) || !is_owed_on(run, x->command, x->node))
        return false;
    const muster_time since = muster_time_max(run->world->overtime->last_step,
                                              total_of(run, x->command)->succeeded);
    return native_now() >= x->due + muster_time_since(x->due, since) / BACKOFF_DIVISOR;
}

/* ---- control runs ---- */

/* Whether the control run has achieved what `run` still owes. */
static bool is_due_to_faults(const struct native_run *run, const struct native_run *control,
                             uint32_t command)
{
    const struct command_record *owed = find_owed(run, command);
    if (owed == total_of(run, command))
        return !is_open(control, total_of(control, command));
    return owed && has_worked_everywhere(control, command) && !find_owed(control, command);
}

static size_t records_size(const struct native_run *run)
{
    return sizeof(struct command_record) * count_commands(run) * (run->scenario->members + 1);
}

static void observe_records(const void *host, void *ret)
{
    const struct native_run *run = host;
    memcpy(ret, run->workload->records, records_size(run));
}

static const struct muster_question *ask(struct native_run *run, enum muster_topic topic,
                                         struct muster_scenario s)
{
    return native_ask(run, &(struct muster_question){topic, s, .size = records_size(run),
                                                     .observe = observe_records});
}

static bool has_retried_after_checks(const struct native_run *run)
{
    for (uint32_t i = 0; i < count_commands(run) && run->scenario->final_count > 0; i++)
        if (total_of(run, i)->retry_successes > 0 || (has_begun(run->world) && find_owed(run, i)))
            return true;
    return false;
}

static void waive_as_spent(struct overtime *x, uint32_t command)
{
    x->waivers |= OVERTIME_SPENT_COMMAND;
    x->majority.command[command].is_spent = true;
}

static void note_waivers(const struct native_run *run)
{
    struct overtime *x = run->world->overtime;
    if (x->awaits_commands && overtime_excuse(run->world))
        x->waivers |= OVERTIME_EXCUSED_COMMAND;
    for (uint32_t i = 0; i < count_commands(run); i++) {
        const struct command_record *c = total_of(run, i);
        if (c->is_spent && !has_recovered(run, c))
            waive_as_spent(x, i);
        else if (run->scenario->workload->commands[i].may_fail && is_open(run, c))
            x->waivers |= OVERTIME_OPTIONAL_COMMAND;
    }
}

static void waive_owed(const struct native_run *run)
{
    struct overtime *x = run->world->overtime;
    for (uint32_t i = 0; i < count_commands(run); i++)
        if (find_owed(run, i))
            waive_as_spent(x, i);
    if (x->late_command > 0)
        muster_remark(run->world, false, "a workload command also stops succeeding with no other "
                                         "fault than `exec` entries such as %s",
                      run->scenario->timeline[x->late_command - 1].text);
}

static void judge_owed(struct native_run *run)
{
    const struct muster_question *q =
        ask(run, MUSTER_ASK_SPENT_COMMANDS, muster_without_faults(run->scenario, &run->memory));
    if (!q)
        return;
    struct native_workload results = {q->data, .is_control = true};
    const struct native_run control = {run->world, run->scenario, .workload = &results};
    char text[OVERTIME_TEXT_SIZE];
    uint32_t i = 0;
    while (i < count_commands(run) && !(q->answer == MUSTER_ANSWERED
                                            ? is_due_to_faults(run, &control, i)
                                            : find_owed(run, i) != NULL))
        i++;
    if (i == count_commands(run)) {
        waive_owed(run);
        return;
    }
    if (q->answer == MUSTER_UNFINISHED)
        muster_remark(run->world, false, "the workload could not be checked without faults, "
                                         "because that run fails: %s", q->problem);
    const struct command_record *owed = find_owed(run, i);
    assert(owed);
    const char *failure = owed->failure;
    (void)snprintf(text, sizeof text,
                   "a workload command that succeeds without faults no longer %s: %s",
                   failure[0] ? "does" : "ends",
                   failure[0] ? failure : run->scenario->workload->commands[i].entry.text);
    overtime_defer(run->world, &muster_recovery_property, text);
}

void native_retries_judge(struct native_run *run)
{
    struct muster_world *w = run->world;
    struct muster_scenario unchecked = *run->scenario;
    unchecked.final_count = 0;
    if (!run->workload || w->failed || w->now < w->end ||
        w->scenario->recovery == MUSTER_RECOVERY_WAIVED)
        return;
    if (has_retried_after_checks(run)) {
        const struct muster_question *q = ask(run, MUSTER_ASK_WITHOUT_FINALS, unchecked);
        if (!q)
            return;
        if (q->answer != MUSTER_SKIPPED)
            run->workload->records = q->data;
        w->overtime->gave_up_early |= unchecked.is_impatient; /* that run may have */
    }
    native_retries_tick(run);
    note_waivers(run);
    if (has_begun(w) && w->overtime->awaits_commands)
        judge_owed(run);
}
