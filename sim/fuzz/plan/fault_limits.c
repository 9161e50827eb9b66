/* SPDX-License-Identifier: Apache-2.0 */
/* Which faults make sense in a cluster, and how long it must stay quiet after the last one. */
#include "sim/fuzz/plan/plan_inside.h"

#include "sim/hosts.h"

muster_fault_set plan_breaking(uint32_t assumptions)
{
    muster_fault_set set = 0;
    if (assumptions & MUSTER_ASSUME_DRIFT)
        set |= FAULT(CLOCK_STEP);
    if (assumptions & MUSTER_ASSUME_DURABLE)
        set |= FAULT(CRASH_LOST) | FAULT(DISK_LOST) | FAULT(DISK_ROT) | FAULT(VOTER_INIT) |
               FAULT(DISK_DUMP) | FAULT(DISK_RESTORE);
    if (assumptions & MUSTER_ASSUME_UNIQUE)
        set |= FAULT(TWIN);
    if (assumptions & MUSTER_ASSUME_FENCING)
        set |= FAULT(TARGET_UNFENCED);
    return set;
}

muster_fault_set plan_senseless(uint32_t replicas, bool changes)
{
    muster_fault_set set = FAULT(NONE) | FAULT(HEAL) | FAULT(STORE_RESTART) | FAULT(STORE_REJOIN) |
                   FAULT(DISK_GOOD) | FAULT(COMMAND) | FAULT(STORE_SET);
    if (!changes)
        set |= FAULT(RESTART);
    if (replicas == 0)
        set |= FAULT(STORE_FAILOVER) | FAULT(STORE_DEMOTE) | FAULT(STORE_STALE_ADDRESS);
    return set;
}

muster_fault_set plan_excluded(const struct muster_fuzz_profile *profile)
{
    muster_fault_set set = 0;
    for (uint32_t i = 0; i < MUSTER_PLAN_EXCLUDED_MAX; i++)
        set |= profile->excluded[i].faults;
    return set;
}

struct muster_fuzz_profile plan_profile(const struct muster_scenario *s)
{
    const struct muster_system *system = muster_system_of(s);
    struct muster_fuzz_profile profile = {.kinds = MUSTER_FAULT_SET_ALL & ~PLAN_COMMANDS,
                                          .pace = s->duration / 30,
                                          .deadline = s->duration / 30 * 3,
                                          .quiet = s->duration / 3};
    profile.kinds &= ~PROGRAM_FAULTS;
    if (system->fuzz_profile)
        system->fuzz_profile(s, &profile);
    if (!muster_host_of(s)->stall) /* a hook may ask for MUSTER_FAULT_SET_ALL */
        profile.kinds &= ~PROGRAM_FAULTS;
    profile.kinds &= ~plan_senseless(s->store.replicas, s->config_count > 1);
    profile.kinds &= ~plan_excluded(&profile);
    if (s->target_count == 0)
        profile.kinds &= ~(FAULT(TARGET) | FAULT(TARGET_UNFENCED));
    return profile;
}

void plan_limit_faults(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_fuzz_profile *sampled)
{
    const struct muster_fuzz_profile base = plan_profile(f->scenario);
    const muster_fault_set regained = plan_excluded(&base) & f->bounds.kinds & sampled->kinds;
    const uint32_t kept = plan_has_own_surroundings(f) ? p->assumptions : f->scenario->assumptions;
    p->possible = (f->base->possible | regained) & ~plan_excluded(sampled);
    p->allowed = p->possible & ~plan_breaking(kept);
}

muster_fault_set muster_plan_faults(const struct muster_scenario *s)
{
    return plan_profile(s).kinds;
}
