/* SPDX-License-Identifier: Apache-2.0 */
/* The systems that have hooks: musterd, and those that the program registers at start-up. */
#include "sim/musterd/custom_build.h"
#include "sim/musterd/musterd.h"

const struct muster_system *const muster_default_system = &musterd_system;

const struct plan_generators *plan_generators_of(const struct muster_system *system)
{
    static const struct plan_generators musterd = {musterd_draw_cluster, plan_add_stories,
                                                   musterd_draw_policy_input};
    return system == &musterd_system ? &musterd : NULL;
}

static const struct muster_system no_hooks;
static const struct muster_system *systems[1 + MUSTER_SYSTEMS_MAX] = {&musterd_system};

/* The slot with that name, else the first free one, else null. */
static const struct muster_system **find_slot(const char *process)
{
    for (uint32_t i = 0; i <= MUSTER_SYSTEMS_MAX; i++)
        if (!systems[i] || strcmp(systems[i]->process->name, process) == 0)
            return &systems[i];
    return NULL;
}

bool muster_system_register(const struct muster_system *system)
{
    const struct muster_system **slot = system->process ? find_slot(system->process->name) : NULL;
    if (!slot || *slot)
        return false;
    *slot = system;
    return true;
}

const struct muster_system *muster_system_named(const char *process)
{
    const struct muster_system **slot = find_slot(process);
    return slot && *slot ? *slot : &no_hooks;
}

const struct muster_system *muster_system_of(const struct muster_scenario *s)
{
    const struct muster_system *named = s->process ? muster_system_named(s->process->name) : NULL;
    const struct muster_system *own = named == &no_hooks ? musterd_system_for(s->process) : named;
    return own ? own : &no_hooks;
}
