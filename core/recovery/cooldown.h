/* SPDX-License-Identifier: Apache-2.0 */
/* Cooldowns: after an action has ended, whatever its result, the same action does not start again
 * for a while. The rule that asks for them is check_cooldown in rules.c.
 *
 * Times are of the lease clock, never of a wall clock. A member that has lost its memory takes a
 * cooldown for longer than it is, never for shorter (R16).
 */
#ifndef MUSTER_CORE_RECOVERY_COOLDOWN_H
#define MUSTER_CORE_RECOVERY_COOLDOWN_H

#include "core/config.h"

struct muster_cooldowns {
    muster_time until[MUSTER_ACTIONS_MAX]; /* by action: free from then on; 0: it never ran */
};

/* Whether the action has a cooldown for each member (recent_runs.h). `until` is then the latest of
 * them. A local action is only ever for one member. */
static inline bool muster_action_cools_per_member(const struct muster_action_config *a)
{
    return a->cooldown_per == MUSTER_COOLDOWN_PER_MEMBER && a->scope == MUSTER_SCOPE_CLUSTER;
}

static inline bool muster_has_member_cooldowns(const struct muster_recovery_config *cfg)
{
    for (uint32_t i = 0; i < cfg->action_count; i++)
        if (muster_action_cools_per_member(&cfg->action[i]))
            return true;
    return false;
}

void muster_cooldown_init(struct muster_cooldowns *c);
/* The action has just ended. */
void muster_cooldown_start(struct muster_cooldowns *c, uint32_t action, muster_time now,
                           muster_dur length);
/* Another member, or an earlier life of this one, ended the action `age` ago; MUSTER_NEVER: nobody
 * knows when, which counts as just now. Never shortens a cooldown. */
void muster_cooldown_inherit(struct muster_cooldowns *c, uint32_t action, muster_time now,
                             muster_dur age, muster_dur length);
/* How long ago the action ended, given the length of its cooldown; MUSTER_NEVER: it never ran. */
muster_dur muster_cooldown_age(const struct muster_cooldowns *c, uint32_t action, muster_time now,
                               muster_dur length);
/* When the cooldown ends; 0 when the action is free now. */
muster_time muster_cooldown_until(const struct muster_cooldowns *c, uint32_t action,
                                  muster_time now);

#endif
