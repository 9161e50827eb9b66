/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a node has recovered, for sim/world/overtime.h. */
#include "sim/hosts/native/native_workload.h"

#include "sim/world/overtime.h"
#include "sim/world/world_inside.h"

static void check_restarts(const struct native_node *n, struct recovery_status *status)
{
    const struct muster_world *w = n->run->world;
    if (service_is_in_crash_loop(&n->incarnations, w))
        recovery_report(status, RECOVERY_LOOPING, "%s is still in a crash loop: it %s", n->name,
                        n->last_exit);
    else if (n->now.phase == NATIVE_DOWN || n->now.kill_at)
        recovery_report(status, RECOVERY_UNCERTAIN, "%s has not started again", n->name);
    else if (n->last_exit[0] && !n->restarts.finished &&
             !service_has_outlived_failures(&n->incarnations, w))
        recovery_report(status, RECOVERY_UNCERTAIN, "%s has failed too recently", n->name);
}

static void check_readiness(struct native_node *n, struct recovery_status *status)
{
    const char *probe = n->now.readiness.problem;
    if (n->now.phase == NATIVE_WAITING) {
        recovery_report(status, RECOVERY_UNCERTAIN, "%s still waits for another group", n->name);
    } else if (!n->now.is_ready) {
        recovery_report(status, RECOVERY_STUCK, "%s %s%s", n->name,
                        n->config->ready.exits ? "has still not finished" : "is still not ready",
                        probe);
    } else if (n->now.hook.program) {
        recovery_report(status, RECOVERY_STUCK, "%s still runs a `post_start` hook", n->name);
    } else if (native_owes_probe(n)) {
        recovery_report(status, RECOVERY_STUCK, "%s is still unhealthy%s", n->name, probe);
        native_wake_at(n->run, 0);
    }
}

void native_check_recovery(void *self, uint32_t node, struct recovery_status *status)
{
    struct native_node *n = &((struct native_run *)self)->node[node];
    assert(n->run->world->overtime);
    if (n->run->workload)
        native_workload_check_recovery(n, status);
    /* A periodic job is down most of the time. */
    if (n->incarnations.succeeded > muster_world_calm_since(n->run->world))
        return;
    check_restarts(n, status);
    if (n->now.phase != NATIVE_DOWN)
        check_readiness(n, status);
    native_exec_check_recovery(n, status);
}
