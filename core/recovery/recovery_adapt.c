/* SPDX-License-Identifier: Apache-2.0 */
/* The state of recovery when its config has been replaced: see recovery_adapt.h. */
#include "core/recovery/recovery_adapt.h"

#include "core/recovery/intents_inside.h"

#include <assert.h>

static void adapt_cooldown(struct muster_intents *intents, uint32_t action, muster_dur old_length)
{
    muster_time *until = &intents->cooldowns.until[action];
    const muster_dur length = intents->cfg->action[action].cooldown;
    if (*until == 0 || length == old_length)
        return;
    const muster_time moved = muster_time_since(muster_time_add(*until, length), old_length);
    *until = muster_time_max(moved, 1); /* 0 would say that the action never ran */
    intents->news = true;
}

static void adapt_retries(const struct muster_intents *intents, struct muster_run *run)
{
    if (run->state != MUSTER_RUN_NONE)
        run->retry.cfg.max_attempts = 1 + intents->cfg->action[run->record.action].max_retries;
}

void muster_basic_recovery_adapt(struct muster_basic_recovery *r,
                                 const struct muster_recovery_config *before, muster_time now)
{
    assert(before->action_count <= r->cfg->action_count);
    for (uint32_t i = 0; i < before->action_count; i++) {
        assert(before->action[i].scope == r->cfg->action[i].scope);
        adapt_cooldown(&r->intents, i, before->action[i].cooldown);
    }
    if (!r->intents.policy && !muster_has_member_cooldowns(before) &&
        muster_has_member_cooldowns(r->cfg)) {
        r->intents.recent.count = 0; /* the runs until now were not recorded */
        r->intents.recent.horizon = muster_recent_clock(&r->intents.recent, now);
    }
    intents_init_breakers(&r->intents, before->action_count);
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        adapt_retries(&r->intents, &r->intents.run[i]);
    r->next_poll = muster_time_min(r->next_poll, now);
}
