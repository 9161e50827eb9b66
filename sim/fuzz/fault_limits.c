/* SPDX-License-Identifier: Apache-2.0 */
/* Which faults make sense in a cluster, and how long it must stay quiet after the last one. */
#include "sim/fuzz/plan_inside.h"

#include "core/anomalies/enhanced_state.h"

/* The time that liveness properties (sim/check) need after the last fault: lease_ttl for a
 * restarted voter, the failover bound, heartbeats until all members are listed, and some time for
 * messages on their way. */
muster_dur plan_quiet_time(muster_dur lease_ttl, muster_dur renew, muster_dur beat, muster_dur poll)
{
    muster_dur lead = 2 * lease_ttl + 2 * renew, listed = 3 * beat + 4 * poll + renew;
    muster_dur longer = lead > listed ? lead : listed;
    return longer + longer / 100 + 2 * renew + MUSTER_SECOND;
}

/* The additional time for work items: until the vote of a lost member expires, and for two more
 * runs. */
static muster_dur work_quiet(muster_dur vote_ttl, muster_dur work_timeout, muster_dur renew)
{
    return vote_ttl + 2 * work_timeout + 4 * renew;
}

uint64_t plan_breaking(uint32_t assumptions)
{
    uint64_t set = 0;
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

uint64_t plan_senseless(struct plan_makeup m)
{
    uint64_t set = FAULT(NONE) | FAULT(HEAL) | FAULT(STORE_RESTART) | FAULT(STORE_REJOIN) |
                   FAULT(DISK_GOOD) | FAULT(COMMAND) | FAULT(STORE_SET);
    if (!m.changes)
        set |= FAULT(RESTART);
    if (m.old) /* version 0.1.0 refuses to start with a state that it cannot read */
        set |= FAULT(VOTER_INIT);
    if (m.replicas == 0)
        set |= FAULT(STORE_FAILOVER) | FAULT(STORE_DEMOTE) | FAULT(STORE_STALE_ADDRESS);
    if (m.trusted)
        set |= FAULT(STORE_FLUSHALL) | FAULT(STORE_EVICT) | FAULT(STORE_DUMP) |
               FAULT(STORE_RESTORE) | FAULT(STORE_FAILOVER) | FAULT(STORE_DEMOTE) |
               FAULT(STORE_STALE_ADDRESS) | FAULT(CLOCK_STORE);
    return set;
}

/* The faults that other processes than `muster` do not understand. */
#define MUSTER_ONLY                                                                                \
    (PLAN_ENHANCED_FAULTS | FAULT(TRIGGER) | FAULT(STEP_DOWN) | FAULT(SWITCHOVER) |                \
     FAULT(PAUSE_RECOVERY) | FAULT(VOTER_INIT) | FAULT(WORK))

uint64_t plan_possible(const struct muster_scenario *s, const struct muster_plan_frame *f)
{
    const bool own = plan_runs_muster(s);
    const struct muster_config *config = own ? s->config : NULL;
    struct plan_makeup m = {.replicas = s->store.replicas, .changes = s->config_count > 1};
    for (uint32_t i = 0; own && i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        m.trusted |= muster_config_trusts_store(c, s->voters);
        m.old |= c->release_0_1;
    }
    uint64_t set = f->bounds.faults & ~plan_senseless(m);
    if (s->target_count == 0)
        set &= ~(FAULT(TARGET) | FAULT(TARGET_UNFENCED));
    if (!config)
        set &= ~MUSTER_ONLY;
    if (!config || !config->enhanced)
        set &= ~PLAN_ENHANCED_FAULTS;
    else if (!config->enhanced->intents.bounded)
        set &= ~FAULT(ACKNOWLEDGE);
    if (config && config->enhanced && config->enhanced->policy_count == 0)
        set &= ~FAULT(ANOMALY); /* there is no type that a policy handles */
    if (config && config->work_items == 0)
        set &= ~FAULT(WORK);
    if (!config || !(config->duty.has_program || config->duty.has_on_change))
        set &= ~FAULT(PROGRAM);
    return set;
}

muster_dur plan_quiet(const struct muster_scenario *s)
{
    const bool own = plan_runs_muster(s);
    muster_dur longest = own ? 0 : s->duration / 3;
    for (uint32_t i = 0; own && i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        muster_dur still =
            plan_quiet_time(c->lease_ttl, c->renew_every, c->heartbeat_every, c->poll_every);
        if (c->work_items > 0)
            still += work_quiet(c->vote_ttl, c->work_timeout, c->renew_every);
        longest = muster_time_max(longest, still);
    }
    return longest;
}
