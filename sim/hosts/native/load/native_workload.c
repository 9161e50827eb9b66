/* SPDX-License-Identifier: Apache-2.0 */
/* See native_workload.h. */
#include "sim/hosts/native/load/native_workload.h"

#include "sim/history/workload.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

#define POLL        (100 * MUSTER_MILLISECOND)
#define SERIAL_WAIT (5 * MUSTER_SECOND) /* a parallel driver may never end */
#define BACKOFF_DIVISOR 8 /* each attempt costs real time, so pauses grow with the time waited */

struct muster_random native_workload_random(struct native_run *run)
{
    return muster_random_named(run->world->seed, "workload commands", run->workload->draws++);
}

struct native_worker *native_worker_add(struct native_run *run, const struct native_worker *x)
{
    struct native_worker **end = &run->workload->workers;
    while (*end)
        end = &(*end)->next;
    *end = muster_memory_take(&run->memory, sizeof **end);
    **end = *x;
    (*end)->due = MUSTER_NEVER;
    return *end;
}

void native_workload_open(struct native_run *run)
{
    const struct muster_workload *load = run->scenario->workload;
    struct native_workload all = {.commands = load ? load->command_count : 0};
    const char *name = load ? load->test_template : NULL;
    for (uint32_t p = 0; p < run->scenario->members && !(name && strcmp(name, "none") == 0); p++) {
        all.test.is_on[p] = native_template_is_on(&run->node[p]);
        all.test.is_present |= all.test.is_on[p] || name;
    }
    if (all.commands == 0 && !all.test.is_present)
        return;
    run->world->recovery->is_demanded = true;
    run->workload = muster_memory_take(&run->memory, sizeof all);
    *run->workload = all;
    for (uint32_t i = 0; load && i < all.commands; i++) {
        const struct muster_workload_command *c = &load->commands[i];
        struct native_worker x = {.entry = c->entry, .command = i, .role = WORKER_LOAD,
                                  .pause_min = c->pause_min, .pause_max = c->pause_max};
        for (; x.node < run->scenario->members; x.node++)
            for (uint32_t copy = 0; c->runs_on[x.node] && copy < c->concurrency; copy++)
                native_worker_add(run, &x);
    }
    if (all.test.is_present)
        native_template_open(run);
}

/* ---- one worker ---- */

struct native_worker *native_worker_of(const struct native_run *run, const struct muster_entry *e)
{
    struct native_worker *x = run->workload ? run->workload->workers : NULL;
    while (x && &x->entry != e)
        x = x->next;
    return x;
}

void native_worker_schedule(struct native_run *run, struct native_worker *x)
{
    struct muster_random r = native_workload_random(run);
    const muster_time from = x->role == WORKER_LOAD ? run->scenario->workload->from : 0;
    x->due = muster_time_max(native_now(), from) +
             (x->has_started ? muster_random_between(&r, x->pause_min, x->pause_max)
                             : muster_random_between(&r, 0, muster_time_min(x->pause_max, POLL)));
    x->due = native_now() + muster_stretch_pause(muster_stretch_of(run->scenario->root),
                                                 native_now(), x->due - native_now());
    native_wake_at(run, 0);
}

void native_worker_ended(struct native_run *run, struct native_worker *x, bool has_succeeded)
{
    assert(x->is_running);
    x->is_running = false;
    x->has_succeeded |= has_succeeded;
    if (x->pause_max > 0)
        native_worker_schedule(run, x);
    native_wake_at(run, 0);
}

static bool is_overdue(const struct native_run *run)
{
    const struct recovery_wait *x = run->world->recovery;
    const muster_time resumed = muster_time_max(x->majority.judged_at, x->request_wait.ended);
    const muster_time end = muster_time_max(run->scenario->duration, resumed);
    return !majority_is_awaited(run->world) && !request_wait_sustains_load(run->world) &&
           native_now() >= end + recovery_wait_patience(run->scenario) / 2;
}

void native_workers_kill(struct native_run *run, uint32_t roles)
{
    for (struct native_worker *x = run->workload->workers; x; x = x->next) {
        if (!x->is_running || !(roles >> x->role & 1))
            continue;
        if (is_overdue(run))
            service_warn(run->world, "a command did not end, and was killed; give it a timeout: %s",
                         x->entry.text);
        x->was_killed = x->entry.exec.may_fail = true;
        native_exec_kill(&run->node[x->node], &x->entry, "was killed when the workload ended");
    }
}

/* ---- scheduling ---- */

/* Whether a workload command may start although the load is over. */
static bool is_awaited(const struct native_run *run, const struct native_worker *x)
{
    if (majority_is_awaited(run->world))
        return native_now() >=
               x->due + muster_time_since(x->due, run->scenario->duration) / BACKOFF_DIVISOR;
    return request_wait_runs_load(run->world);
}

static bool is_available(const struct native_run *run, const struct native_worker *x)
{
    const struct native_incarnation *node = &run->node[x->node].now;
    const muster_time until = x->role == WORKER_LOAD         ? run->scenario->workload->until
                              : WORKER_CHECKS >> x->role & 1 ? MUSTER_NEVER
                                                             : run->scenario->duration;
    return x->due <= native_now() && !preparation_holds_load(&run->world->preparation) &&
           (native_now() < until || (x->role == WORKER_LOAD && is_awaited(run, x))) &&
           node->phase >= NODE_RUNS && !node->is_paused && !node->kill_at;
}

/* A serial driver runs beside no other driver, and makes later ones wait for a while. */
static bool may_start(const struct native_run *run, const struct native_worker *x)
{
    uint32_t neighbors = 0;
    for (const struct native_worker *y = run->workload->workers; y; y = y->next) {
        const uint32_t roles = 1U << x->role | 1U << y->role;
        const bool is_ahead =
            y->due < x->due && is_available(run, y) && native_now() < y->due + SERIAL_WAIT;
        neighbors += y->is_running && y->node == x->node;
        if (roles & WORKER_BIT(SERIAL) && !(roles & ~WORKER_DRIVERS) && (y->is_running || is_ahead))
            return false;
    }
    return neighbors < MUSTER_WORKLOAD_COPIES_MAX;
}

/* The one that has waited longest goes first. Its start causes another tick. */
static void start_next(struct native_run *run)
{
    struct native_worker *next = NULL;
    for (struct native_worker *x = run->workload->workers; x; x = x->next) {
        if (x->due > native_now())
            native_wake_at(run, x->due);
        if (is_available(run, x) && (!next || x->due < next->due) && may_start(run, x))
            next = x;
    }
    if (!next)
        return;
    next->is_running = next->has_started = true;
    next->due = MUSTER_NEVER;
    native_exec(run, next->node, &next->entry);
}

/* After a fault, a node may take long to become ready, and the others should have load. */
static bool has_system_started(const struct native_run *run)
{
    for (uint32_t p = 0; p < run->scenario->members && !run->saw_fault; p++)
        if (!run->node[p].was_ready && !run->node[p].config->ready.exits)
            return false;
    return true;
}

void native_workload_tick(struct native_run *run)
{
    struct native_workload *all = run->workload;
    for (struct native_worker *x = all->workers; x; x = x->next) {
        if (x->is_running && !native_exec_has(&run->node[x->node], &x->entry)) {
            x->was_killed = true;
            native_worker_ended(run, x, false);
        }
    }
    const bool awaits_steps = run->world->preparation.stage == PREPARATION_STEPS;
    const bool begins = !awaits_steps && (all->test.is_present ? native_template_tick(run)
                                                               : has_system_started(run));
    if (begins && all->stage < WORKLOAD_RUNNING) {
        all->stage = WORKLOAD_RUNNING;
        for (struct native_worker *x = all->workers; x; x = x->next)
            if (x->role == WORKER_LOAD && !x->has_started)
                native_worker_schedule(run, x);
    }
    if (is_overdue(run) && run->world->recovery->last_step == 0)
        native_workers_kill(run, ~WORKER_CHECKS);
    start_next(run);
    native_wake_at(run, (native_now() / POLL + 1) * POLL);
}

void native_workload_note_ready(const struct native_node *n)
{
    if (n->run->saw_fault && n->config->ready.is_given && !n->config->ready.exits)
        n->run->world->requests.last_ready = native_now();
}

void native_workload_check_recovery(const struct native_node *n, struct recovery_status *status)
{
    for (const struct native_worker *x = n->run->workload->workers; x; x = x->next)
        if (x->is_running && x->node == n->index)
            recovery_report(status, RECOVERY_UNCERTAIN, NULL, "%s still runs its workload",
                            n->name);
}

void native_worker_declare_goal(struct native_run *run, const struct native_worker *x)
{
    char text[256];
    if (x->test_template)
        (void)snprintf(text, sizeof text, "test command %s succeeds", x->entry.text);
    else
        (void)snprintf(text, sizeof text, "workload command %u succeeds on %s", x->command + 1,
                       run->node[x->node].name);
    muster_goal(run->world, text, x->has_succeeded);
}

void native_workload_finish(struct native_run *run)
{
    for (const struct native_worker *x = run->workload->workers; x; x = x->next)
        native_worker_declare_goal(run, x);
    native_invariants_finish(run);
    if (run->workload->test.is_present)
        native_template_finish(run);
}
