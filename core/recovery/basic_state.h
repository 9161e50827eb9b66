/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the basic orchestrator (basic_recovery.h). */
#ifndef MUSTER_CORE_RECOVERY_BASIC_STATE_H
#define MUSTER_CORE_RECOVERY_BASIC_STATE_H

#include "core/health/fallback.h"
#include "core/recovery/intents.h"

/* Part of the node's block. Queries and tests read the fields. */
struct muster_basic_recovery {
    const struct muster_recovery_config *cfg;
    const struct muster_place *place;
    muster_time next_poll;
    struct muster_intents intents;
    struct muster_fallback fallback;
    /* The rule that stopped each trigger last time, so that it is noted once. */
    struct muster_why_not own[MUSTER_ACTIONS_MAX];     /* of this member, but for safe_mode */
    struct muster_why_not subject[MUSTER_MEMBERS_MAX]; /* of safe_mode or the policy, by member */
    uint32_t first_subject; /* the next cycle asks for this member first */
    bool is_blocked;        /* one of these rules stopped a trigger in the last cycle … */
    bool looks_again;       /* … and does so no longer: a cycle is due at once */
    muster_time again_at;   /* when time may clear one of them; MUSTER_NEVER: no time does */
};

#endif
