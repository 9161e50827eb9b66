/* SPDX-License-Identifier: Apache-2.0 */
/* Why something that happened to Redis had no effect. */
#include "sim/verbs/verb_helpers.h"

#define UNUSED    "no node used Redis afterwards"
#define OR_UNUSED ", or " UNUSED

const char *why_store_fault_is_idle(const struct muster_scenario *s, const struct muster_entry *e)
{
    static const char *const reasons[MUSTER_STORE_FAULT_COUNT] = {
        [MUSTER_STORE_FLUSHALL] = "Redis had no keys" OR_UNUSED,
        [MUSTER_STORE_CRASH] = "nobody was connected to Redis or tried to connect meanwhile",
        [MUSTER_STORE_RESTART] = UNUSED,
        [MUSTER_STORE_FAILOVER] = "the replica was down or the primary already" OR_UNUSED,
        [MUSTER_STORE_REJOIN] = "there was no former primary" OR_UNUSED,
        [MUSTER_STORE_DUMP] = "no 'restore' came after it",
        [MUSTER_STORE_RESTORE] = UNUSED,
        [MUSTER_STORE_ANSWER] = "Redis had no command to refuse meanwhile",
        [MUSTER_STORE_SLOW] = "Redis had no command meanwhile",
        [MUSTER_STORE_RESET] = "no connection was open",
        [MUSTER_STORE_EVICT] = "no key had this in its name" OR_UNUSED,
        [MUSTER_STORE_LOSE_REPLY] = "Redis replied nothing after it",
        [MUSTER_STORE_FORGET_SCRIPTS] = "Redis had no scripts" OR_UNUSED,
        [MUSTER_STORE_SET] = "Redis refused the write" OR_UNUSED,
        [MUSTER_STORE_DEMOTE] = UNUSED,
        [MUSTER_STORE_STALE_ADDRESS] = "nobody connected to the former primary meanwhile",
    };
    if (e->store.fault == MUSTER_STORE_CRASH && store_fault_of(s, e).layer.instance != MUSTER_ANY)
        return "no client and no failover needed this replica meanwhile";
    return reasons[e->store.fault];
}
