/* SPDX-License-Identifier: Apache-2.0 */
/* See command_recovery.h. */
#include "sim/hosts/command/command_recovery.h"

#include "sim/hosts/command/command_verdicts.h"
#include "sim/world/world_inside.h"

#define FAILED (MUSTER_EVENT_NOTE + MUSTER_SERVICE_FAILED)

static void on_process(void *self, struct muster_world *w, const struct muster_record *r)
{
    (void)self;
    if (r->kind == MUSTER_EVENT_PROCESS_STARTED)
        muster_judged(w);
    if (r->kind == MUSTER_EVENT_PROCESS_EXITED && service_is_fatal((int)r->process_exited.signal))
        muster_violated(w, "a process of %s died of %s", muster_world_name(w, r->process),
                        service_fatal_signal((int)r->process_exited.signal));
}

static const uint16_t processes[] = {MUSTER_EVENT_PROCESS_STARTED, MUSTER_EVENT_PROCESS_EXITED, 0};

const struct muster_property muster_service_no_fatal_signal = {
    .name = "no_fatal_signal",
    .rule = "in virtual time, no process dies of SIGSEGV, SIGABRT or a similar signal",
    .explain = "This includes child processes, and programs that `restart_after` would restart. "
               "It needs virtual time.",
    .class = MUSTER_SAFETY,
    .kinds = processes,
    .see = on_process,
};

bool service_checks_recovery(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->property_count; i++)
        if (s->properties[i].property == &muster_services_recover)
            return true;
    return false;
}

bool service_had_time_to_recover(const struct muster_world *w)
{
    return muster_service_is_virtual(muster_world_scenario(w)) &&
           muster_time_since(muster_world_now(w), muster_world_calm_since(w)) >=
               SERVICE_RECOVERY_TIME;
}

static void on_failure(void *self, struct muster_world *w, const struct muster_record *r)
{
    (void)self;
    if (r->kind == FAILED && r->arg[0] == SERVICE_NOT_RECOVERED)
        muster_violated(w, "%.*s", (int)r->data.size, (const char *)r->data.at);
}

/* A job with `restart: always` is down most of the time. */
static bool awaits_restart(const struct muster_world *w, uint32_t node)
{
    return muster_service_config_of(w, node)->restart.policy > RESTART_NO &&
           !layers_value(w->process[node].layers, NODE_DOWN, false);
}

static void judge_recovery(void *self, struct muster_world *w)
{
    (void)self;
    for (uint32_t p = 0; p < muster_world_scenario(w)->members; p++)
        if (!muster_world_running(w, p) && !awaits_restart(w, p))
            return;
    if (service_had_time_to_recover(w))
        muster_judged(w);
}

static const uint16_t failures[] = {FAILED, 0};

const struct muster_property muster_services_recover = {
    .name = "services_recover",
    .rule = "in virtual time, after the faults every `ready` probe passes again and no node is in "
            "a crash loop",
    .explain = "Each probe must pass once in the last 5 s of a run in virtual time. It is checked "
               "if the last 30 s had no fault, and no fault has left a node down.",
    .class = MUSTER_LIVENESS,
    .kinds = failures,
    .see = on_failure,
    .end = judge_recovery,
};
