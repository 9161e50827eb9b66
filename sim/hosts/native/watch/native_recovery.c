/* SPDX-License-Identifier: Apache-2.0 */
/* Reports what keeps a node from having recovered, to sim/judge/recovery/recovery_wait.h. */
#include "sim/hosts/native/load/native_workload.h"

#include "sim/document/search_keys.h"
#include "sim/hosts/command/command_recovery.h"
#include "sim/hosts/native/load/native_preparation.h"
#include "sim/hosts/native/watch/native_daemon.h"
#include "sim/hosts/native/watch/native_deployment.h"
#include "sim/hosts/native/watch/native_facts.h"
#include "sim/judge/programs/readiness.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

static void check_restarts(const struct native_node *n, struct recovery_status *status)
{
    const struct muster_world *w = n->run->world;
    if (service_is_in_crash_loop(&n->incarnations, w))
        recovery_report(status, RECOVERY_LOOPING, &n->crash_loop,
                        "%s is still in a crash loop: it %s", n->name, n->last_exit);
    else if (n->now.phase == NODE_IS_DOWN || n->now.kill_at)
        recovery_report(status, RECOVERY_UNCERTAIN, NULL, "%s has not started again", n->name);
    else if (n->last_exit[0] && !n->restarts.finished &&
             !service_has_outlived_failures(&n->incarnations, w))
        recovery_report(status, RECOVERY_UNCERTAIN, NULL, "%s has failed too recently", n->name);
}

static void check_readiness(struct native_node *n, struct recovery_status *status)
{
    const struct native_readiness *r = &n->now.readiness;
    const char *probe = r->problem;
    if (n->now.phase == NODE_WAITS) {
        recovery_report(status, RECOVERY_UNCERTAIN, NULL, "%s still waits for another group",
                        n->name);
    } else if (!n->now.is_ready) {
        recovery_report(status, RECOVERY_STUCK,
                        EVIDENCE(NOT_READY, .node = n->name, .detail = r->failure,
                                 .quote = r->words), "%s %s%s", n->name,
                        n->config->ready.exits ? "has still not finished" : "is still not ready",
                        probe);
    } else if (n->now.hook.program) {
        recovery_report(status, RECOVERY_STUCK,
                        EVIDENCE(NOT_READY, .node = n->name, .detail = "hook"),
                        "%s still runs a `post_start` hook", n->name);
    } else if (native_owes_probe(n)) {
        recovery_report(status, RECOVERY_STUCK,
                        EVIDENCE(NOT_READY, .node = n->name, .subject = "health",
                                 .detail = r->failure, .quote = r->words),
                        "%s is still unhealthy%s", n->name, probe);
        native_wake_at(n->run, 0);
    }
}

/* In a run that does not probe its nodes. A node that never starts, and a test that hangs, fail
 * such a run at once. */
static bool is_worth_waiting_for(const struct native_node *n)
{
    const struct muster_world *w = n->run->world;
    if (n->config->is_test || w->now < w->scenario->duration ||
        (!n->run->saw_fault && !n->was_ready))
        return false;
    if (service_checks_recovery(w->scenario) || world_is_prolonged(w))
        return true;
    return n->run->saw_fault && (service_is_in_crash_loop(&n->incarnations, w) ||
                                 native_singleton_is_in_crash_loop(n->run) ||
                                 (n->now.phase != NODE_IS_DOWN && !n->now.is_ready));
}

/* Whether `service_runs` or `services_recover` would fail, which lost data does not excuse. */
static bool is_inexcusable(const struct native_node *n, enum recovery_level level)
{
    const struct muster_scenario *s = n->run->scenario;
    bool all_return = true;
    if (muster_faults_are_generated(s->root) && s->recovery == MUSTER_RECOVERY_REQUIRED)
        return false; /* the faults are generated, and nobody has promised to survive them */
    for (uint32_t p = 0; p < s->members; p++)
        all_return &= !recovery_wait_spares(n->run->world, p);
    if (level >= RECOVERY_STUCK && all_return && service_checks_recovery(s))
        return true;
    const struct node_facts facts = native_node_facts(n);
    return s->recovery != MUSTER_RECOVERY_WAIVED &&
           (readiness_is_hung(&facts) || (!n->was_ready && n->now.phase >= NODE_SETS_UP));
}

void native_check_recovery(void *self, uint32_t node, struct recovery_status *status)
{
    struct native_node *n = &((struct native_run *)self)->node[node];
    const bool is_demanded = n->run->world->recovery->is_demanded;
    status->has_program |= !n->config->is_idle;
    if (!is_demanded && !is_worth_waiting_for(n))
        return;
    if (n->run->workload)
        native_workload_check_recovery(n, status);
    /* A periodic job is down most of the time. */
    if (n->incarnations.succeeded > muster_world_calm_since(n->run->world))
        return;
    check_restarts(n, status);
    if (n->now.phase != NODE_IS_DOWN)
        check_readiness(n, status);
    status->is_inexcusable |= is_inexcusable(n, status->level);
    native_singleton_check_recovery(n->run, status);
    if (!is_demanded)
        return;
    /* Its timeout may be longer than `within`. If it never gives up, the other checks decide. */
    const muster_time gives_up_by =
        n->run->world->faults_end + recovery_wait_patience(n->run->scenario) / 12 * 11;
    if (native_now() < gives_up_by && muster_supervisor_awaits_reply((int)node))
        recovery_report(status, RECOVERY_UNCERTAIN, NULL, "%s still waits for a reply", n->name);
    native_exec_check_recovery(n, status);
    native_daemon_check_recovery(n, status);
    if (node + 1 == n->run->scenario->members) /* a node that is stuck is the better reason */
        native_preparation_check_recovery(n->run, status);
}
