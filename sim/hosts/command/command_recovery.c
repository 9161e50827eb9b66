/* SPDX-License-Identifier: Apache-2.0 */
/* See command_recovery.h. */
#include "sim/hosts/command/command_recovery.h"

#include "sim/hosts/command/command_verdicts.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"
#include "trace/failure_evidence.h"

static void on_process(void *, struct muster_world *w, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_PROCESS_STARTED)
        muster_judged(w);
    if (r->kind == MUSTER_EVENT_PROCESS_EXITED && service_is_fatal((int)r->process_exited.signal))
        muster_violated_with(w,
                             EVIDENCE(EXITED, .node = muster_world_name(w, r->process),
                                      .status = &(int){(int)r->process_exited.signal}),
                             "a process of %s died of %s", muster_world_name(w, r->process),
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

static void judge_recovery(void *, struct muster_world *w)
{
    const struct recovery_wait *x = w->recovery;
    if (!x || x->stage < RECOVERY_WAIT_NOT_RECOVERED)
        return;
    muster_judged(w);
    if (x->stage == RECOVERY_WAIT_NOT_RECOVERED &&
        (w->scenario->recovery != MUSTER_RECOVERY_REQUIRED ||
         w->scenario->expect_failure == &muster_services_recover))
        muster_violated_with(w, &x->evidence, "%s", x->text);
}

const struct muster_property muster_services_recover = {
    .name = "services_recover",
    .rule = "in virtual time, after the faults every `ready` probe passes again and no node is in "
            "a crash loop",
    .explain = "These are two conditions of `recovery`, which reports them. If you name this "
               "property, they also hold after a fault that destroys synced data, and with "
               "`recovery: false`.",
    .class = MUSTER_LIVENESS,
    .kinds = (const uint16_t[]){0},
    .end = judge_recovery,
};
