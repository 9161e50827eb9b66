/* SPDX-License-Identifier: Apache-2.0 */
/* When a node may start (`after`), and when it has started (`post_start`). */
#include "sim/hosts/native/nodes/native_lifecycle.h"

#include "sim/hosts/command/child.h"
#include "sim/hosts/command/config/command_lifecycle.h"

#include <string.h>

/* Computing takes no virtual time. This stands for the start of the next container, on which many
 * services without a health check rely. */
#define HEAD_START (500 * MUSTER_MILLISECOND)

static bool has_started(const struct native_node *n)
{
    if (n->started_up > native_now())
        native_wake_at(n->run, n->started_up);
    return n->started_up && n->started_up <= native_now();
}

/* A program must cope with an outage at a restart. A setup, such as a migration, gets one try. */
static bool is_ready_for(const struct native_node *n, const struct native_node *other)
{
    const bool sets_up = n->config->setup.word[0] && !n->is_set_up;
    return (sets_up ? other->now.is_ready : other->was_ready) &&
           (other->started_up || !other->config->post_start);
}

static bool waits_for(const struct native_node *n, const struct native_node *other,
                      const char *group)
{
    if (!n->config->after)
        return n->config->group == n->run->scenario->group_count && !is_ready_for(n, other);
    for (const struct muster_doc *item = n->config->after->first; item; item = item->next)
        if (strcmp(muster_service_awaited(item)->text, group) == 0 &&
            !(item->text ? is_ready_for(n, other) : has_started(other)))
            return true;
    return false;
}

struct native_node *native_find_blocker(const struct native_node *n)
{
    const struct muster_scenario *s = n->run->scenario;
    const struct native_node *m = n->machine;
    if (m != n && (!m->has_launched || (m->config->setup.word[0] && !m->is_set_up)))
        return n->machine;
    for (uint32_t g = 0; g < s->group_count; g++)
        for (uint32_t i = 0; i < s->groups[g].count; i++)
            if (waits_for(n, &n->run->node[s->groups[g].first + i], s->groups[g].name))
                return &n->run->node[s->groups[g].first + i];
    return NULL;
}

/* ---- hooks ---- */

void native_hooks_tick(struct native_node *n)
{
    const struct muster_doc *hook = n->config->post_start ? n->config->post_start->first : NULL;
    assert(n->now.phase >= NODE_RUNS);
    for (uint32_t i = 0; hook && i < n->hooks_done; i++)
        hook = hook->next;
    if (!hook && !n->started_up) {
        n->started_up = native_now() + HEAD_START;
        native_wake_at(n->run, 0);
    }
    if (!hook || n->now.hook.program || n->now.kill_at)
        return;
    struct muster_memory m = {0};
    struct muster_service_command command =
        muster_service_command_of(muster_doc_get(hook, "run"), &m);
    command.file = n->config->run.file;
    n->now.hook.program = native_launch_as(n, &command, hook);
    muster_memory_free(&m);
}

void native_hook_printed(struct native_node *n, int program, const char *line)
{
    if (program == n->now.hook.program)
        service_exit_quote_add(&n->now.hook.quote, line, native_now());
}

void native_hook_ended(struct native_node *n, int program, int status)
{
    char how[CHILD_END_ROOM];
    if (program != n->now.hook.program)
        return;
    n->hooks_done++;
    if (status != 0 && !n->now.kill_at && !native_disk_excuses(n, status))
        native_fail_with(n,
                         EVIDENCE(COMMAND_FAILED, .detail = "hook", .status = &status,
                                  .quote = n->now.hook.quote.words),
                         "`post_start` hook %u of %s %s%s", n->hooks_done, n->name,
                         child_end(status, how), n->now.hook.quote.text);
    n->now.hook = (struct native_command){0};
    native_wake_at(n->run, 0);
}
