/* SPDX-License-Identifier: Apache-2.0 */
/* Reports a thread that dies of an uncaught exception while its program lives on.
 *
 * A control run without the faults must show that they are the cause. Pools replace such a thread,
 * and one that serves a single request needs no successor. So this only gives notes. A second one
 * says if the node ends with fewer threads than it had then, and than in the control run. */
#include "sim/hosts/native/native_run.h"

#include "sim/control.h"
#include "sim/hosts/command/thread_death.h"
#include "sim/runner/external_tool.h"
#include "sim/supervisor/thread_states.h"
#include "sim/world/goals.h"
#include "sim/world/recovery_wait.h"
#include "sim/world/world_inside.h"
#include "trace/clue_topics.h"

#define NAMES_MAX 8 /* on one node; later ones add little to a report */

/* Of one incarnation. */
struct dead_threads {
    struct dead_thread {
        struct thread_death report; /* the first with its name */
        bool follows_fault;
        unsigned threads; /* of the node, including this one */
    } at[NAMES_MAX];
    uint32_t count;
    unsigned survivors; /* threads at the end of the run */
};

static bool has_name(const struct dead_threads *all, const char *name)
{
    assert(all->count <= NAMES_MAX);
    for (uint32_t i = 0; i < all->count; i++)
        if (strcmp(all->at[i].report.name, name) == 0)
            return true;
    return false;
}

void native_dead_threads_read(struct native_node *n, const char *line)
{
    struct dead_threads *all = n->now.dead_threads;
    struct thread_death report;
    if (n->config->is_test || n->now.phase != NATIVE_RUNNING)
        return;
    if (!thread_death_begin(&report, line)) {
        if (all)
            thread_death_continue(&all->at[all->count - 1].report, line);
        return;
    }
    if (!all)
        all = n->now.dead_threads = muster_memory_take(&n->run->memory, sizeof *all);
    if (all->count < NAMES_MAX && !has_name(all, report.name))
        all->at[all->count++] = (struct dead_thread){
            report, n->run->saw_fault, muster_supervisor_count_spawned((int)n->index)};
}

void native_dead_threads_finish(struct native_node *n)
{
    if (n->now.dead_threads && !muster_supervisor_program_runs((int)n->index, n->now.program))
        n->now.dead_threads = NULL; /* its exit says more */
    struct dead_threads *all = n->now.dead_threads;
    if (!all)
        return;
    all->survivors = muster_supervisor_count_spawned((int)n->index);
    for (const struct dead_thread *t = all->at; t < all->at + all->count; t++)
        if (t->follows_fault)
            native_clue(n, MUSTER_CLUE_THREAD,
                        muster_tool_format(&n->run->memory, "thread '%s' of %s died%s%s",
                                           t->report.name, n->name, t->report.error[0] ? ": " : "",
                                           t->report.error));
}

/* ---- the verdict ---- */

/* ret: one for each node. */
static void take_census(const void *host, void *ret)
{
    const struct native_run *run = host;
    struct dead_threads *all = ret;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const struct dead_threads *own = run->node[p].now.dead_threads;
        all[p] = own ? *own : (struct dead_threads){0};
        all[p].survivors = muster_supervisor_error() ? 0 : muster_supervisor_count_spawned((int)p);
    }
}

static bool is_suspect(const struct native_node *n)
{
    const struct dead_threads *all = n->now.dead_threads;
    return all && all->at[all->count - 1].follows_fault && n->config->warns_of_children;
}

static void report(const struct native_node *n, const struct dead_threads *control)
{
    const struct dead_threads *all = n->now.dead_threads;
    struct muster_world *w = n->run->world;
    for (const struct dead_thread *t = all->at; t < all->at + all->count; t++) {
        const char *name = t->report.name, *error = t->report.error;
        if (!t->follows_fault || has_name(control, name))
            continue;
        /* The rest of an error may differ in every run. */
        muster_remark(w, false, "only under faults, thread '%s' of %s dies (%.*s); to allow it: "
                                "`child_crash: ignore`",
                      name, n->name, error[0] ? (int)strcspn(error, ":") : INT_MAX,
                      error[0] ? error : "an uncaught exception");
        if (all->survivors < t->threads && all->survivors < control->survivors &&
            !recovery_wait_excuse(w) && !recovery_wait_spares(w, n->index))
            muster_remark(w, false, "thread '%s' of %s died after a fault, and was not replaced "
                                    "by the end of the run", name, n->name);
    }
}

void native_dead_threads_judge(struct native_run *run)
{
    const uint32_t members = run->scenario->members;
    bool has_suspect = false;
    for (uint32_t p = 0; p < members; p++)
        has_suspect |= is_suspect(&run->node[p]);
    if (!has_suspect || run->world->failed || run->scenario->is_trial)
        return;
    struct muster_question ask = {MUSTER_ASK_DEAD_THREADS,
                                  muster_without_faults(run->scenario, &run->memory),
                                  .size = members * sizeof(struct dead_threads),
                                  .observe = take_census};
    ask.scenario.duration = run->world->now; /* a thread may have died in the wait for recovery */
    ask.scenario.final_count = run->scenario->final_count;
    const struct muster_question *q = native_ask(run, &ask);
    for (uint32_t p = 0; p < members && q && q->answer == MUSTER_ANSWERED; p++)
        if (is_suspect(&run->node[p]))
            report(&run->node[p], (const struct dead_threads *)q->data + p);
}
