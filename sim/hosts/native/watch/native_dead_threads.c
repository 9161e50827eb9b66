/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the threads that have died of an uncaught exception while their program lives on. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/command/output/thread_death.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/thread_states.h"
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
    if (n->config->is_test || n->now.phase != NODE_RUNS)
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
    for (const struct dead_thread *t = all->at; t < all->at + all->count; t++)
        if (t->follows_fault)
            native_clue(n, MUSTER_CLUE_THREAD,
                        muster_tool_format(&n->run->memory, "thread '%s' of %s died%s%s",
                                           t->report.name, n->name, t->report.error[0] ? ": " : "",
                                           t->report.error));
}

const struct thread_death *native_dead_thread(const struct native_node *n, uint32_t *ret_threads)
{
    const struct dead_threads *all = n->now.dead_threads;
    for (uint32_t i = 0; all && i < all->count; i++) {
        *ret_threads = all->at[i].threads;
        if (all->at[i].follows_fault)
            return &all->at[i].report;
    }
    return NULL;
}
