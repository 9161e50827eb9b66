/* SPDX-License-Identifier: Apache-2.0 */
/* See native_deadlocks.h. */
#include "sim/hosts/native/watch/native_deadlocks.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/thread_dump.h"
#include "sim/hosts/native/nodes/native_test_nodes.h"
#include "sim/supervisor/thread_states.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

static void report(struct native_node *n, const char *deadlock, const char *threads,
                   const char *stacks)
{
    struct muster_world *w = n->run->world;
    char *text = w->failed ? w->verdict.text : w->recovery->text;
    const size_t size = w->failed ? sizeof w->verdict.text : sizeof w->recovery->text;
    char line[512];
    for (const char *at = stacks; !w->failed && *at; at += strspn(at, "\n")) {
        (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
        native_record_stack_line(n, line);
        at += strcspn(at, "\n");
    }
    if (w->failed || w->recovery->stage == RECOVERY_WAIT_NOT_RECOVERED) {
        service_text_append(text, size, "; ");
        service_text_append(text, size, deadlock);
        struct muster_evidence *e = w->failed ? &w->verdict.evidence : &w->recovery->evidence;
        service_text_append(e->quote, sizeof e->quote, e->quote[0] ? "; " : "");
        service_text_append(e->quote, sizeof e->quote, threads);
    } else {
        native_fail_with(n, EVIDENCE(DEADLOCK, .quote = threads), "%s", deadlock);
    }
}

static bool judge(struct native_node *n, const char *dump, bool fails_anyway)
{
    char text[sizeof n->run->world->verdict.text];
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
        if (n->config->is_test || n->now.phase == NATIVE_DOWN || n->now.is_paused ||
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
