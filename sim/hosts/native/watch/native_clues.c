/* SPDX-License-Identifier: Apache-2.0 */
/* Records the likely causes of a failure that the other events of a trace do not show. They are no
 * part of its message, by which findings are compared. */
#include "sim/hosts/native/native_run.h"

#include "sim/os/external_tool.h"
#include "sim/shared_machines.h"
#include "sim/supervisor/node_files.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"
#include "trace/clue_topics.h"

#define DAMAGE_MAX 2048 /* files of a node; half of that is kept for those that it has opened */

void native_clue(struct native_node *n, const char *topic, const char *sentence)
{
    char *text = muster_tool_format(&n->run->memory, "%s%s", topic, sentence);
    (void)world_say(n->run->world, MUSTER_EVENT_OBSTACLE, (uint16_t)n->index, 0, 0, 0, 0, text);
}

/* The shim of such a manager executes it by its name, and it then starts a dozen shell scripts. */
static void note_shim(struct native_run *run, const char *executed)
{
    static const char *const managers[] = {"pyenv", "rbenv", "nodenv", "plenv", "jenv", "asdf"};
    for (size_t i = 0; i < sizeof managers / sizeof *managers; i++)
        if (strcspn(executed, "/") == strlen(managers[i]) &&
            strncmp(executed, managers[i], strlen(managers[i])) == 0)
            muster_remark(run->world, false,
                          "a program starts through a shim of %s, which can triple the cost of "
                          "each start; put the real program's directory first on PATH",
                          managers[i]);
}

void native_clues_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if (e->kind == MUSTER_SV_EXECUTED)
        note_shim(run, e->data);
    const struct muster_scenario *s = run->scenario;
    const bool has_failed = e->kind == MUSTER_SV_REFUSED || e->kind == MUSTER_SV_RESET ||
                            e->kind == MUSTER_SV_TIMED_OUT;
    if ((!has_failed && e->kind != MUSTER_SV_OPENED) || (uint32_t)e->node >= s->members)
        return;
    struct native_node *n = &run->node[e->node];
    const uint32_t peer = (uint32_t)e->net.peer;
    if (!e->net.is_client || peer >= s->members + s->store.masters)
        return;
    if (peer < s->members)
        muster_member_set_add(&n->servers, peer);
    n->now.was_reset = has_failed ? e->kind == MUSTER_SV_RESET : n->now.was_reset;
    if (has_failed)
        n->now.lost_server = 1 + peer;
    else if (n->now.lost_server == 1 + peer)
        n->now.lost_server = 0;
}

/* The nodes of a cluster are meant to outlive each other. */
static bool depends_on(const struct native_node *n, const struct native_node *other)
{
    return muster_member_set_has(n->servers, other->index) &&
           !muster_member_set_has(other->servers, n->index) &&
           n->config->group != other->config->group;
}

/* The name of a dependency that is unavailable, or null. *ret_is_up: only a connection is lost. */
static const char *find_missing(const struct native_node *n, bool *ret_is_up)
{
    const uint32_t members = n->run->scenario->members;
    for (const struct native_node *other = n->run->node; other < n->run->node + members; other++) {
        const bool is_away = !other->now.is_ready || other->now.is_paused || other->now.kill_at;
        *ret_is_up = !is_away && n->now.was_reset;
        if (depends_on(n, other) && (is_away || n->now.lost_server == 1 + other->index))
            return other->name;
    }
    *ret_is_up = n->now.was_reset;
    return n->now.lost_server > members ? "Redis" : NULL;
}

void native_clues_exited(struct native_node *n, int status)
{
    bool is_up;
    const char *missing = find_missing(n, &is_up);
    if (!missing || !n->run->saw_fault || service_is_fatal(status) || n->config->is_test ||
        n->now.phase != NODE_RUNS || n->restarts.count > 0)
        return;
    native_clue(n, MUSTER_CLUE_DEPENDENCY,
                muster_tool_format(&n->run->memory,
                                   "%s exited %s %s was %s; if it is restarted in production, give "
                                   "it `%s`", n->name, is_up ? "after a connection to" : "while",
                                   missing, is_up ? "reset" : "unavailable",
                                   n->config->restart.policy == RESTART_UNSTATED
                                       ? "restart_after: 1s" : "restart: always"));
}

/* The latest is recorded last. An event says enough about a file that nothing has looked at. */
static void record_damage(struct native_node *n)
{
    const struct muster_supervisor_damage *all[DAMAGE_MAX] = {0};
    uint32_t count = 0;
    for (const struct muster_supervisor_damage *d = muster_supervisor_damage((int)n->index); d;
         d = d->next)
        if (count < (d->opened ? DAMAGE_MAX : DAMAGE_MAX / 2) &&
            (d->opened || d->is_listed || !d->has_event))
            all[count++] = d;
    while (count-- > 0) {
        const struct muster_supervisor_damage *d = all[count];
        (void)world_say(n->run->world, MUSTER_EVENT_OBSTACLE, (uint16_t)n->index, (uint64_t)d->time,
                        d->opened, d->is_listed, 0,
                        muster_tool_format(&n->run->memory, MUSTER_CLUE_FILE "%s", d->text));
    }
}

void native_clues_finish(struct native_run *run)
{
    if (muster_supervisor_error())
        return;
    for (struct native_node *n = run->node; n < run->node + run->scenario->members; n++) {
        if (muster_machine_of(run->scenario, n->index) == n->index) /* it has the disk */
            record_damage(n);
        native_dead_threads_finish(n);
    }
}
