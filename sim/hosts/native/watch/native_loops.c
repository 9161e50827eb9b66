/* SPDX-License-Identifier: Apache-2.0 */
/* See native_loops.h. */
#include "sim/hosts/native/watch/native_loops.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/recovery/spins.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/loops.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

static bool has_had_fault(void *self)
{
    return ((const struct native_run *)self)->saw_fault;
}

static bool is_disturbed(void *self)
{
    const struct muster_world *w = ((const struct native_run *)self)->world;
    return world_is_disturbed(w) || recovery_wait_is_impaired(w);
}

static const char *group_name(const struct muster_scenario *s, uint32_t node)
{
    const char *name = s->groups[muster_group_of(s, node)].name;
    return name ? name : "a node";
}

static bool is_known_spin(void *self, int node, uint64_t point)
{
    const struct native_run *run = self;
    return run->saw_fault &&
           spin_is_known(run->world, group_name(run->scenario, (uint32_t)node), point);
}

void native_loops_open(void)
{
    static const struct muster_loop_callbacks callbacks = {has_had_fault, is_disturbed,
                                                           is_known_spin};
    muster_supervisor_watch_loops(&callbacks);
}

void native_loops_report(struct native_run *run)
{
    const struct muster_spin *spin = muster_supervisor_spin();
    if (spin)
        run->symptoms[spin->node].spin = muster_tool_format(&run->memory, "%s", spin->place);
    if (!run->world->recovery->has_endless_loop)
        return;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const char *clause = muster_supervisor_loop((int)p);
        if (clause && !recovery_wait_spares(run->world, p))
            run->symptoms[p].endless_loop = muster_tool_format(&run->memory, "%s", clause);
    }
}

void native_loops_observe(const struct native_run *run, struct control_loops *ret)
{
    ret->has_spun = muster_supervisor_spin();
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (muster_supervisor_loop((int)p))
            muster_member_set_add(&ret->loops, p);
}
