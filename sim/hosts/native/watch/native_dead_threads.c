/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the threads that have died of an uncaught exception while their program lives on. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/command/output/thread_death.h"
#include "sim/os/external_tool.h"
#include "trace/clue_topics.h"

/* Of one incarnation. */
struct dead_threads {
    struct dead_thread {
        struct thread_death report; /* the first with its name */
        bool follows_fault;
    } at[DEAD_THREADS_MAX];
    uint32_t count;
};

static bool has_name(const struct dead_threads *all, const char *name)
{
    assert(all->count <= DEAD_THREADS_MAX);
    for (uint32_t i = 0; i < all->count; i++)
        if (strcmp(all->at[i].report.name, name) == 0)
            return true;
    return false;
}

void native_dead_threads_read(struct native_node *n, const char *line)
{
    struct dead_threads *all = n->now.dead_threads;
    struct thread_death report;
    if (n->config->is_test || n->now.phase != NODE_RUNS)
        return;
    if (!thread_death_begin(&report, line)) {
        if (all)
            thread_death_continue(&all->at[all->count - 1].report, line);
        return;
    }
    if (!all)
        all = n->now.dead_threads = muster_memory_take(&n->run->memory, sizeof *all);
    if (all->count < DEAD_THREADS_MAX && !has_name(all, report.name))
        all->at[all->count++] = (struct dead_thread){report, n->run->saw_fault};
}

void native_dead_threads_finish(struct native_node *n)
{
    if (n->now.dead_threads && !muster_supervisor_program_runs((int)n->index, n->now.program))
        n->now.dead_threads = NULL; /* its exit says more */
    struct dead_threads *all = n->now.dead_threads;
    if (!all)
        return;
    for (const struct dead_thread *t = all->at; t < all->at + all->count; t++)
        if (t->follows_fault)
            native_clue(n, MUSTER_CLUE_THREAD,
                        muster_tool_format(&n->run->memory, "thread '%s' of %s died%s%s",
                                           t->report.name, n->name, t->report.error[0] ? ": " : "",
                                           t->report.error));
}

void native_dead_threads_report(const struct native_node *n, struct node_kin *ret)
{
    const struct dead_threads *all = n->now.dead_threads;
    for (uint32_t i = 0; all && i < all->count; i++) {
        if (!all->at[i].follows_fault)
            continue;
        ret->dead_threads[ret->dead_thread_count].name = all->at[i].report.name;
        ret->dead_threads[ret->dead_thread_count++].error = all->at[i].report.error;
    }
}
