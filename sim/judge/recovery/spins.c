/* SPDX-License-Identifier: Apache-2.0 */
/* See spins.h. */
#include "sim/judge/recovery/spins.h"

#include "sim/judge/machine_problems.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/scenario_hash.h"
#include "sim/world/world_inside.h"

bool spin_is_known(struct muster_world *w, const char *group, uint64_t point)
{
    struct spin_memory *spin = &w->spin;
    if (!spin->is_known)
        return false;
    spin->run_key = muster_hash_mix(w->hash, "spin", point);
    spin->presumed_key = muster_hash_mix(w->hash, "presumed spin", point);
    spin->group_key = muster_hash_mix(0, group, 0);
    if (spin->is_known(spin->run_key))
        return true;
    const bool presumes = (spin->may_presume && spin->is_known(spin->group_key)) ||
                          (spin->is_repeat && spin->is_known(spin->presumed_key));
    w->recovery->gave_up_early |= presumes;
    return presumes;
}

void spin_blame(struct muster_world *w, const char *identity, const char *text)
{
    if (w->verdict.cause != MUSTER_CAUSE_SUPERVISOR) /* the machine may be at fault */
        return;
    w->failed = false;
    w->spin.is_finding = true;
    world_identify(w, &muster_recovery_property, identity);
    world_fail_with(w, MUSTER_CAUSE_UNMET, muster_recovery_property.name,
                    EVIDENCE(BUSY_LOOP, .detail = "spin"), text, (struct muster_mark){0});
}

bool spin_was_found(const struct muster_world *w)
{
    return w->spin.is_finding;
}
