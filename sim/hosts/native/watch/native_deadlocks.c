/* SPDX-License-Identifier: Apache-2.0 */
/* See native_deadlocks.h. */
#include "sim/hosts/native/watch/native_deadlocks.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/thread_dump.h"
#include "sim/hosts/native/nodes/native_test_nodes.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/verdict.h"
#include "sim/supervisor/thread_states.h"
#include "sim/world/world_inside.h"

static void report(struct native_node *n, const char *deadlock, const char *threads,
                   const char *stacks)
{
    struct muster_world *w = n->run->world;
    char line[512];
    for (const char *at = stacks; !w->failed && *at; at += strspn(at, "\n")) {
        (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
        native_record_stack_line(n, line);
        at += strcspn(at, "\n");
    }
    if (judge_failure(w)) {
        judge_explain(
            w, muster_tool_format(&n->run->memory, "%s; %s", judge_failure(w)->text, deadlock),
            threads);
    } else if (w->failed || w->recovery->stage == RECOVERY_WAIT_NOT_RECOVERED) {
        recovery_wait_explain(w, deadlock, threads);
    } else {
        native_fail_with(n, EVIDENCE(DEADLOCK, .quote = threads), "%s", deadlock);
    }
}

static bool judge(struct native_node *n, const char *dump, bool fails_anyway)
{
    char text[FAILURE_TEXT_SIZE];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add(&t, n->name);
    muster_text_add(&t, " is in a deadlock: ");
    const char *threads = text + t.length;
    if (!(fails_anyway || thread_dump_is_certain(dump)) || !thread_dump_find_deadlock(dump, &t))
        return false;
    report(n, text, threads, dump);
    return true;
}

void native_deadlocks_finish(struct native_run *run)
{
    const struct muster_world *w = run->world;
    const struct muster_service_config *config = run->scenario->config;
    const bool fails = w->failed || w->recovery->stage == RECOVERY_WAIT_NOT_RECOVERED;
    /* The program runs on for a moment, and `check` must get files that agree with the trace. */
    if (run->is_collecting || (!fails && config->check.word[0]))
        return;
    for (struct native_node *n = run->node; n < run->node + run->scenario->members; n++) {
        if (n->config->is_test || n->now.phase == NODE_IS_DOWN || n->now.is_paused ||
            n != n->machine)
            continue;
        if (judge(n, muster_supervisor_last_dump((int)n->index, fails), fails))
            return;
    }
}

void native_deadlocks_stopping(const struct native_node *n)
{
    /* A dump changes the schedule, and covers a whole machine. */
    if (n == n->machine)
        muster_supervisor_request_parting_dump((int)n->index);
}

void native_deadlocks_stopped(struct native_node *n)
{
    if (!n->run->world->failed && n == n->machine)
        (void)judge(n, muster_supervisor_parting_dump((int)n->index), false);
}
