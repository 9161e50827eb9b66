/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out a struct muster_inspection. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/command/inspection.h"
#include "sim/supervisor/debugger.h"
#include "sim/world/world_inside.h"

#define AFTER_SIGNAL MUSTER_SECOND

static struct muster_inspection *wanted;

void native_inspect(struct muster_inspection *inspection)
{
    wanted = inspection;
    muster_supervisor_stop_before_death(0);
}

muster_time native_inspect_time(void)
{
    return wanted ? wanted->time : MUSTER_NEVER;
}

static bool send_signal(void)
{
    const int pid = muster_supervisor_choose_process((int)wanted->node, wanted->pid);
    if (!pid)
        return false;
    muster_supervisor_signal((int)wanted->node, pid, wanted->signal);
    wanted->has_signalled = true;
    wanted->pid = pid;
    wanted->record = UINT64_MAX;
    wanted->time = native_now() + AFTER_SIGNAL;
    return true;
}

bool native_inspect_poll(struct native_run *run, bool is_end)
{
    if (!wanted)
        return false;
    if (wanted->at_death && native_now() >= wanted->born)
        muster_supervisor_stop_before_death(wanted->pid);
    if (!wanted->is_over) {
        if (!is_end && native_now() < wanted->time && run->world->numbers < wanted->record)
            return false;
        if (!is_end && wanted->signal && !wanted->has_signalled && send_signal())
            return false;
        wanted->is_over = true;
        wanted->look(wanted, native_now(),
                     muster_supervisor_hand_over((int)wanted->node, wanted->pid));
    }
    muster_outside_fail(run->world, MUSTER_CAUSE_INTERNAL, "inspected", "");
    return true;
}
