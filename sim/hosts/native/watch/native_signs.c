/* SPDX-License-Identifier: Apache-2.0 */
/* See native_signs.h. */
#include "sim/hosts/native/watch/native_signs.h"

#include "sim/hosts/native/watch/native_census.h"
#include "sim/judge/programs/damage_signs.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

constexpr muster_dur WATCH_STEP = MUSTER_SECOND;

static bool are_rivals(const struct native_run *run, uint32_t a, uint32_t b)
{
    return muster_service_can_lead(run->node[a].config) &&
           muster_service_can_lead(run->node[b].config) && service_are_rivals(run->world, a, b);
}

static void take_kin(struct native_run *run)
{
    const uint32_t count = run->scenario->members;
    run->kin = run->kin ? run->kin : muster_memory_take(&run->memory, count * sizeof *run->kin);
    for (const struct native_node *n = run->node; n < run->node + count; n++) {
        const struct muster_service_config *c = n->config;
        struct node_kin *x = &run->kin[n->index];
        *x = (struct node_kin){
            .group = c->group,
            .can_lead = muster_service_can_lead(c),
            .is_active = n->now.phase == NODE_RUNS && !c->is_idle,
            .has_group_config = c == muster_service_group_config(run->scenario, c->group)};
        native_dead_threads_report(n, x);
        for (uint32_t p = 0; p < count; p++)
            if (are_rivals(run, n->index, p))
                muster_member_set_add(&x->rivals, p);
    }
}

static struct sign_facts sign_facts_of(const struct native_run *run, enum sign_stage stage)
{
    return (struct sign_facts){run->scenario, run->census, run->kin,
                               muster_world_calm_since(run->world), stage};
}

void native_signs_take(struct native_run *run)
{
    native_census_take(run);
    take_kin(run);
}

bool native_is_flooding(void *self)
{
    struct native_run *run = self;
    const struct muster_world *w = run->world;
    static struct damage_signs signs;
    if (!w->recovery || run->scenario->recovery == MUSTER_RECOVERY_WAIVED || world_is_disturbed(w))
        return false;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].now.phase == NODE_IS_DOWN)
            return false;
    run->census->now = native_now();
    take_kin(run);
    const struct sign_facts facts = sign_facts_of(run, SIGNS_SUSPECTED);
    const struct census *usual = w->recovery->usual;
    damage_signs_find(&facts, usual && usual->now > 0 ? usual : nullptr, &signs);
    for (uint32_t i = 0; i < signs.count; i++)
        if (signs.at[i].kind == SIGN_FLOODING)
            return true;
    return false;
}

bool native_watch_signs(void *self, struct sign_watch *watch)
{
    struct native_run *run = self;
    struct muster_member_set restarts = {};
    if (native_now() < watch->until ||
        (watch->signs.count > 0 && native_now() < run->census->now + WATCH_STEP))
        return true;
    native_signs_take(run);
    const struct sign_facts facts = sign_facts_of(run, SIGNS_WATCHED);
    const bool goes_on = sign_watch_advance(watch, &facts, &restarts);
    for (struct native_node *n = run->node; n < run->node + run->scenario->members; n++) {
        if (!muster_member_set_has(restarts, n->index))
            continue;
        if (n->now.phase != NODE_IS_DOWN)
            muster_outside_died(run->world, n->index);
        n->now.restart_at = native_now() + MUSTER_SECOND;
        native_wake_at(run, 0);
    }
    return goes_on;
}
