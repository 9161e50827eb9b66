/* SPDX-License-Identifier: Apache-2.0 */
/* Notices whether a run has servers, requests that reach them, and checks of its own. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/workload.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/supervisor/listeners.h"
#include "sim/world/world_inside.h"

/* Whether `write` and `read` can reach a program only over the network. */
static bool has_remote_clients(const struct native_run *run)
{
    const struct muster_workload *load = run->scenario->workload;
    if (!load || !load->write)
        return false;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const struct muster_service_config *c = run->node[p].config;
        if (load->is_client[p] &&
            (!c->is_idle || muster_doc_get(c->keys, "mounts") || run->node[p].machine->index != p))
            return false;
    }
    return true;
}

void native_requests_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if (run->saw_request || (uint32_t)e->node >= run->scenario->members)
        return;
    if (has_remote_clients(run)) {
        run->saw_request = e->kind == MUSTER_SV_SENT && e->net.peer != MUSTER_SUPERVISOR_DNS &&
                           run->scenario->workload->is_client[e->node];
        return;
    }
    const bool is_accepted = e->kind == MUSTER_SV_OPENED && !e->net.is_client;
    const bool is_datagram = e->kind == MUSTER_SV_RECEIVED && e->net.connection == 0;
    if (!(is_accepted || is_datagram) || e->net.peer == MUSTER_SUPERVISOR_DNS)
        return;
    const bool is_probe = e->net.peer == e->node && run->node[e->node].now.readiness.program;
    run->saw_request |= !is_probe;
}

/* These hold for any program that starts and then waits. */
static bool is_basic(const struct muster_property *p)
{
    return p == &muster_service_runs || p == &muster_service_no_fatal_signal ||
           p == &muster_services_recover || p == &muster_recovery_property;
}

static bool has_own_checks(const struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    const struct muster_world *w = run->world;
    const struct muster_service_config *c;
    if (s->workload || run->workload || s->expect_count > 0 || s->expect_failure ||
        muster_doc_get(muster_doc_get(s->root, "cluster"), "script"))
        return true;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++)
        if (c->is_test || c->acts || c->check.word[0] || muster_service_can_lead(c))
            return true;
    for (uint32_t i = 0; i < w->use_count; i++)
        if (!is_basic(w->use[i].property) && (w->use[i].named || w->use[i].judged > 0))
            return true;
    return false;
}

void native_requests_report(struct native_run *run)
{
    struct program_facts *f = &run->facts;
    struct muster_listener any;
    f->saw_request = run->saw_request;
    f->has_remote_clients = has_remote_clients(run);
    f->has_own_checks = has_own_checks(run);
    for (uint32_t p = 0; p < run->scenario->members && !run->world->failed; p++)
        f->has_server |= run->node[p].config->ready.port > 0 ||
                         muster_supervisor_listener((int)p, 0, &any);
}
