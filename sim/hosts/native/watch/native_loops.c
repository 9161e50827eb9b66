/* SPDX-License-Identifier: Apache-2.0 */
/* See native_loops.h. */
#include "sim/hosts/native/watch/native_loops.h"

#include "sim/control.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/loops.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/recovery/spins.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>

#define LOOP_ONSET (2 * MUSTER_SECOND) /* a busy thread is recognized only after a second */

/* What a control run does at its end. */
struct control_loops {
    struct muster_member_set loops;
    bool has_spun;
};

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

void native_loops_finish(struct native_run *run)
{
    const struct muster_spin *spin = muster_supervisor_spin();
    if (spin)
        run->node[spin->node].spin = muster_tool_format(&run->memory, "%s", spin->place);
    if (recovery_wait_endless_loop_since(run->world) == 0)
        return;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const char *clause = muster_supervisor_loop((int)p);
        if (clause && !recovery_wait_spares(run->world, p))
            run->node[p].endless_loop = muster_tool_format(&run->memory, "%s", clause);
    }
}

static void observe_control(const struct muster_world *w, void *ret)
{
    const struct native_run *run = w->outside;
    struct control_loops *control = ret;
    control->has_spun = muster_supervisor_spin();
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (muster_supervisor_loop((int)p))
            muster_member_set_add(&control->loops, p);
}

/* Null while the question is open. */
static const struct control_loops *ask_control(struct native_run *run, muster_time until)
{
    struct muster_question ask = {MUSTER_ASK_LOOPS,
                                  muster_without_faults(run->scenario, &run->memory),
                                  .size = sizeof(struct control_loops), .observe = observe_control};
    ask.scenario.duration = muster_time_max(ask.scenario.duration, until);
    const struct muster_question *q = native_ask(run, &ask);
    return q ? q->data : NULL;
}

static void judge_spin(const struct native_node *n)
{
    struct native_run *run = n->run;
    const struct control_loops *control = ask_control(run, muster_world_now(run->world));
    if (!control || control->has_spun)
        return;
    spin_blame(
        run->world,
        muster_tool_format(&run->memory, "%s spins", group_name(run->scenario, n->index)),
        muster_tool_format(&run->memory,
                           "after a fault, a thread of %s spins without a system call, %s", n->name,
                           n->spin));
}

static void judge_endless_loop(const struct native_node *n)
{
    struct native_run *run = n->run;
    struct muster_world *w = run->world;
    const struct control_loops *control =
        ask_control(run, recovery_wait_endless_loop_since(w) + LOOP_ONSET);
    if (!control || muster_member_set_has(control->loops, n->index))
        return;
    const muster_dur waited = muster_world_now(w) - muster_world_calm_since(w);
    recovery_wait_defer(w, &muster_recovery_property, EVIDENCE(BUSY_LOOP, .node = n->name),
                        muster_tool_format(&run->memory,
                        "waited %" PRIu64 " s after the last fault, and %s still %s",
                        waited / MUSTER_SECOND, n->name, n->endless_loop));
}

void native_loops_judge(struct native_run *run)
{
    if (!run->saw_fault || !muster_has_faults(run->scenario))
        return;
    for (uint32_t p = 0; p < run->scenario->members && !run->questions.open; p++) {
        const struct native_node *n = &run->node[p];
        if (n->spin)
            judge_spin(n);
        else if (n->endless_loop && !muster_outside_has_failed(run->world))
            judge_endless_loop(n);
    }
}
