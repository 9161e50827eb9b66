/* SPDX-License-Identifier: Apache-2.0 */
/* Which faults make sense in a cluster, and how long it must stay quiet after the last one. */
#include "sim/fuzz/plan_inside.h"

#include "core/anomalies/enhanced_state.h"

#include <string.h>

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
        set |= MUSTER_FAULT_BIT(CLOCK_STEP);
    if (assumptions & MUSTER_ASSUME_DURABLE)
        set |= MUSTER_FAULT_BIT(CRASH_LOST) | MUSTER_FAULT_BIT(DISK_LOST) |
               MUSTER_FAULT_BIT(DISK_ROT) | MUSTER_FAULT_BIT(VOTER_INIT) |
               MUSTER_FAULT_BIT(DISK_DUMP) | MUSTER_FAULT_BIT(DISK_RESTORE);
    if (assumptions & MUSTER_ASSUME_UNIQUE)
        set |= MUSTER_FAULT_BIT(TWIN);
    if (assumptions & MUSTER_ASSUME_FENCING)
        set |= MUSTER_FAULT_BIT(TARGET_UNFENCED);
    return set;
}

uint64_t plan_senseless(struct plan_makeup m)
{
    uint64_t set = MUSTER_FAULT_BIT(NONE) | MUSTER_FAULT_BIT(HEAL) |
                   MUSTER_FAULT_BIT(STORE_RESTART) | MUSTER_FAULT_BIT(STORE_REJOIN) |
                   MUSTER_FAULT_BIT(DISK_GOOD) | MUSTER_FAULT_BIT(COMMAND) |
                   MUSTER_FAULT_BIT(STORE_SET);
    if (!m.changes)
        set |= MUSTER_FAULT_BIT(RESTART);
    if (m.old) /* version 0.1.0 refuses to start with a state that it cannot read */
        set |= MUSTER_FAULT_BIT(VOTER_INIT);
    if (m.replicas == 0)
        set |= MUSTER_FAULT_BIT(STORE_FAILOVER) | MUSTER_FAULT_BIT(STORE_DEMOTE) |
               MUSTER_FAULT_BIT(STORE_STALE_ADDRESS);
    if (m.trusted)
        set |= MUSTER_FAULT_BIT(STORE_FLUSHALL) | MUSTER_FAULT_BIT(STORE_EVICT) |
               MUSTER_FAULT_BIT(STORE_DUMP) | MUSTER_FAULT_BIT(STORE_RESTORE) |
               MUSTER_FAULT_BIT(STORE_FAILOVER) | MUSTER_FAULT_BIT(STORE_DEMOTE) |
               MUSTER_FAULT_BIT(STORE_STALE_ADDRESS) | MUSTER_FAULT_BIT(CLOCK_STORE);
    return set;
}

#define ORDERS                                                                                     \
    (PLAN_ENHANCED_FAULTS | MUSTER_FAULT_BIT(TRIGGER) | MUSTER_FAULT_BIT(STEP_DOWN) |              \
     MUSTER_FAULT_BIT(SWITCHOVER) | MUSTER_FAULT_BIT(PAUSE_RECOVERY) |                             \
     MUSTER_FAULT_BIT(VOTER_INIT) | MUSTER_FAULT_BIT(WORK))

uint64_t plan_possible(const struct muster_scenario *s, const struct muster_plan_frame *f)
{
    const bool own = strcmp(s->process->name, "muster") == 0;
    const struct muster_config *config = own ? s->config : NULL;
    struct plan_makeup m = {.replicas = s->store.replicas, .changes = s->config_count > 1};
    for (uint32_t i = 0; own && i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        m.trusted |= muster_config_trusts_store(c, s->voters);
        m.old |= c->release_0_1;
    }
    uint64_t set = f->bounds.faults & ~plan_senseless(m);
    if (s->target_count == 0)
        set &= ~(MUSTER_FAULT_BIT(TARGET) | MUSTER_FAULT_BIT(TARGET_UNFENCED));
    if (!config)
        set &= ~ORDERS;
    if (!config || !config->enhanced)
        set &= ~PLAN_ENHANCED_FAULTS;
    else if (!config->enhanced->intents.bounded)
        set &= ~MUSTER_FAULT_BIT(ACKNOWLEDGE);
    if (config && config->enhanced && config->enhanced->policy_count == 0)
        set &= ~MUSTER_FAULT_BIT(ANOMALY); /* there is no type that a policy handles */
    if (config && config->work_items == 0)
        set &= ~MUSTER_FAULT_BIT(WORK);
    if (!config || !(config->duty.has_program || config->duty.has_on_change))
        set &= ~MUSTER_FAULT_BIT(PROGRAM);
    return set;
}

muster_dur plan_quiet(const struct muster_scenario *s)
{
    const bool own = strcmp(s->process->name, "muster") == 0;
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
