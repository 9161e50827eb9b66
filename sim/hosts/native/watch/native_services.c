/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the services of a deployment apart by their recent traffic: see native_deployment.h. */
#include "sim/hosts/native/watch/native_deployment.h"

#include "sim/judge/recovery/recovery_wait.h"

#include <string.h>

#define PERIOD (5 * MUSTER_SECOND) /* traffic counts for one or two of these */

static void advance(struct native_deployment *x, uint32_t members)
{
    const uint64_t period = native_now() / PERIOD;
    for (struct native_machine *m = x->machine; period > x->period && m < x->machine + members;
         m++) {
        m->bytes[1] = period == x->period + 1 ? m->bytes[0] : 0;
        m->bytes[0] = 0;
    }
    x->period = period;
}

void native_services_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    struct native_deployment *x = run->deployment;
    const uint32_t members = run->scenario->members;
    if (x && e->kind == MUSTER_SV_EXECUTED && muster_has_daemon(run->scenario, (uint32_t)e->node))
        x->uses_systemctl |= strncmp(e->data, "systemctl/", strlen("systemctl/")) == 0;
    if (!x || e->kind != MUSTER_SV_SENT || (uint32_t)e->node >= members ||
        (uint32_t)e->net.peer >= members || e->net.peer == e->node)
        return;
    advance(x, members);
    x->machine[e->node].bytes[0] += e->net.size;
    x->machine[e->net.peer].bytes[0] += e->net.size;
    x->has_replicas |= x->machine[e->node].daemon && x->machine[e->net.peer].daemon &&
                       !recovery_wait_has_had_fault(run->world);
}

static bool is_working(const struct native_run *run, uint32_t node)
{
    return run->deployment->machine[node].daemon && muster_world_running(run->world, node) &&
           !run->node[node].now.is_paused;
}

static uint32_t find_busiest(const struct native_run *run)
{
    const struct native_machine *all = run->deployment->machine;
    uint32_t best = MUSTER_ANY;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (is_working(run, p) &&
            (best == MUSTER_ANY ||
             all[p].bytes[0] + all[p].bytes[1] > all[best].bytes[0] + all[best].bytes[1]))
            best = p;
    return best;
}

uint32_t native_find_service(void *self, enum muster_service_role role)
{
    const struct native_run *run = self;
    if (!run->deployment)
        return MUSTER_ANY;
    advance(run->deployment, run->scenario->members);
    const uint32_t busiest = find_busiest(run);
    uint32_t standby = MUSTER_ANY;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (is_working(run, p) && (standby == MUSTER_ANY || standby == busiest) &&
            !run->leaders.node[run->deployment->machine[p].daemon->index].leads)
            standby = p;
    return role == MUSTER_SERVICE_BUSIEST ? busiest : standby;
}
