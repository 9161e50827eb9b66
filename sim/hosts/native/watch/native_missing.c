/* SPDX-License-Identifier: Apache-2.0 */
/* See native_missing.h. */
#include "sim/hosts/native/watch/native_missing.h"

#include "sim/hosts/native/native_run.h"
#include "sim/redis/unsupported.h"
#include "sim/world/timeline/faults_end.h"

#include <string.h>

#define SOON (5 * MUSTER_SECOND) /* enough for a few retries and an orderly shutdown */

static void meet(struct native_node *n, const char *feature)
{
    (void)snprintf(n->missing.feature, sizeof n->missing.feature, "%s", feature);
    n->missing.met_at = native_now();
    n->missing.is_of_redis = false;
}

/* A command's failure after a fault is what it is there to show. */
static void see_exit(struct native_node *n, const struct muster_supervisor_event *e)
{
    struct native_missing *x = &n->missing;
    if (e->size > 0 && !n->run->saw_fault)
        meet(n, e->data);
    if (e->process.id != e->process.program)
        return;
    const bool follows = x->feature[0] && native_now() <= x->met_at + SOON &&
                         world_faults_changed_at(n->run->world) <= x->met_at;
    if (e->process.program == n->now.program)
        x->has_ended_program |= follows;
    else
        x->has_ended_command = e->process.status != 0 && !n->run->saw_fault &&
                               (follows || x->has_ended_command);
}

/* A warning comes once a run, but all nodes of a group run the same program. */
void native_missing_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if (e->kind == MUSTER_SV_EXITED)
        see_exit(&run->node[e->node], e);
    if (e->kind != MUSTER_SV_WARNED || !e->warning.is_missing_call)
        return;
    const struct muster_scenario *s = run->scenario;
    for (uint32_t p = 0; p < s->members; p++)
        if (muster_group_of(s, p) == muster_group_of(s, (uint32_t)e->node) ||
            muster_machine_of(s, p) == (uint32_t)e->node)
            meet(&run->node[p], e->data);
}

/* Clients try new commands as they connect, so only the last one counts. */
void native_missing_see_reply(struct native_node *n, struct muster_bytes command,
                              struct muster_bytes reply)
{
    char feature[sizeof n->missing.feature];
    if (n->missing.is_of_redis && !n->missing.has_ended_program && !n->missing.has_ended_command)
        n->missing = (struct native_missing){0};
    if (reply.size == 0 || reply.at[0] != MUSTER_FLAT_ERROR ||
        !memmem(reply.at, reply.size, MUSTER_UNSUPPORTED, strlen(MUSTER_UNSUPPORTED)))
        return;
    (void)snprintf(feature, sizeof feature,
                   "the simulated Redis lacks what this %.*s needs; run a redis-server as a group",
                   (int)muster_time_min(command.size, 32), (const char *)command.at);
    meet(n, feature);
    n->missing.is_of_redis = true;
}
