/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process has no more actions under way than it may. */
#include "sim/musterd/check/orders.h"

static uint32_t allowed(const struct muster_config *c)
{
    const struct muster_intents_options *o = c ? muster_check_options(c) : NULL;
    return o ? o->concurrent_max : 1;
}

HANDLER(on_started, void, none)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    uint64_t intent = r->action_started.intent, other = 0;
    uint32_t others = 0;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        const struct muster_open_action *a = &o->open[i];
        if (a->intent == 0 || a->intent == intent || !a->started || a->being_verified)
            continue;
        others++;
        other = a->intent > other ? a->intent : other;
    }
    JUDGE(w, r, others < allowed(config_of(w, r)),
          "started intent " U64 " while its intent " U64 " still runs", intent, other);
}

static const struct muster_on on[] = {{NOTE(ACTION_STARTED), on_started}, {0}};

const struct muster_property muster_check_concurrency_kept = {
    .name = "concurrency_kept",
    .rule = "a process has no more actions in progress than max_concurrent_actions",
    .explain =
        "With concurrent actions, nobody can tell which one helped. Actions beyond "
        "`max_concurrent_actions` (default 1) are skipped with a reason. An action counts until "
        "its last attempt returns, including between attempts but not during verification. A "
        "violation means that an action is considered finished too early, or a manual trigger "
        "bypasses the limit.",
    .by_default = true,
    .on = on,
};
