/* SPDX-License-Identifier: Apache-2.0 */
/* How long a fault of Redis lasts: see lasting_store_faults.h. */
#include "tools/muster/lasting_store_faults.h"

bool muster_store_fault_lasts(const struct muster_record *fault)
{
    const uint64_t what = fault->store.what;
    return what == MUSTER_STORE_CRASH || what == MUSTER_STORE_ANSWER || what == MUSTER_STORE_SLOW ||
           what == MUSTER_STORE_FAILOVER || what == MUSTER_STORE_STALE_ADDRESS;
}

static bool is_ended_by_fault(const struct muster_record *fault, const struct muster_record *later)
{
    const uint64_t what = later->store.what;
    const bool same_server = later->store.instance == fault->store.instance;
    const bool restarts = what == MUSTER_STORE_RESTART || what == MUSTER_STORE_CRASH;
    const bool promotes = what == MUSTER_STORE_FAILOVER || what == MUSTER_STORE_DEMOTE;
    switch (fault->store.what) {
    case MUSTER_STORE_CRASH:
        return same_server && restarts;
    case MUSTER_STORE_ANSWER:
        return same_server && (restarts || promotes || what == MUSTER_STORE_ANSWER);
    case MUSTER_STORE_SLOW: /* all servers share one latency */
        return what == MUSTER_STORE_SLOW;
    case MUSTER_STORE_FAILOVER:
        return what == MUSTER_STORE_REJOIN;
    default:
        return false;
    }
}

/* The end of any failover lets all former masters rejoin. The end of a later crash starts all
 * servers again, unless they are independent masters. */
static bool is_ended_with_entry(const struct muster_scenario *s, const struct muster_record *fault,
                                const struct muster_record *ended)
{
    if (ended->ended.entry >= s->entry_count)
        return false;
    const struct muster_entry *e = &s->timeline[ended->ended.entry];
    if (e->verb != MUSTER_DO_STORE || e->store.fault != fault->store.what)
        return false;
    if (e->store.fault == MUSTER_STORE_CRASH)
        return s->store.masters == 1 && ended->cause > fault->number;
    return e->store.fault == MUSTER_STORE_FAILOVER;
}

bool muster_store_fault_is_ended_by(const struct muster_scenario *s,
                                    const struct muster_record *fault,
                                    const struct muster_record *later)
{
    return later->kind == MUSTER_EVENT_ENDED ? is_ended_with_entry(s, fault, later)
                                             : is_ended_by_fault(fault, later);
}
