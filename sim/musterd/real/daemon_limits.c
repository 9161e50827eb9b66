/* SPDX-License-Identifier: Apache-2.0 */
/* The scenarios and properties that need simulated members instead of a real musterd. */
#include "sim/hosts/real/playable.h"
#include "sim/musterd/check/check.h"
#include "sim/musterd/claims.h"
#include "sim/musterd/real/daemons.h"
#include "sim/scenario/time_option.h"

#include <string.h>

#define DAEMON_RUN_MAX (600 * MUSTER_SECOND)

/* These need the instant at which Redis executes a command, an executor reads its clock, or a
 * client reconnects; or timers that are never a millisecond late. */
static bool needs_instants(const struct muster_property *p)
{
    return p == &muster_check_leader_record_kept || p == &muster_check_decided_with_quorum ||
           p == &muster_check_decision_agreed || p == &muster_check_reconnects_paced ||
           p == &muster_check_no_late_effect || p == &muster_check_steps_down_in_time ||
           p == &muster_check_lock_not_left;
}

/* These rest on a bound for round trips and syncs, which a busy machine does not keep. */
static bool needs_bounds(const struct muster_property *p)
{
    return p == &muster_check_majority_keeps_leader || p == &muster_check_program_goes_round ||
           p == &muster_check_stuck_member_waits || p == &muster_check_handover_helps ||
           p == &muster_check_cooldown_ends || p == &muster_check_work_taken ||
           p == &muster_check_votes_heard || p == &muster_check_worse_storm_blocks ||
           p == &muster_check_subscription_watched || p == &muster_check_health_failover_kept;
}

bool daemon_needs_simulator(const struct muster_scenario *s, const struct muster_property *p)
{
    if (p == &muster_check_policy_settles || p == &muster_check_situation_is_true)
        return true; /* they read the memory of the leader */
    return needs_instants(p) || (needs_bounds(p) && !muster_runs_daemons(s));
}

const char *why_not_daemons(const struct muster_scenario *s)
{
    if (s->duration > DAEMON_RUN_MAX && !muster_runs_daemons(s))
        return "it lasts longer than 10 minutes";
    if (s->has_next || s->place[MUSTER_ELECTORATE_FIRST].generation > 1)
        return "its voters change";
    for (uint32_t i = 0; i < s->config_count && !muster_runs_daemons(s); i++) {
        const struct muster_config *c = s->configs[i];
        if (c->duty.has_program || c->duty.has_on_change)
            return "the programs of `while_leading` and `on_change` need `--clock virtual`";
    }
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_RELOAD)
            return "`reload` needs simulated members";
    if (musterd_has_claims(s))
        return "the callers of its claims need simulated members";
    if (muster_doc_get(s->root, "disk"))
        return "a real disk has its own speed";
    for (uint32_t i = 0; i < s->members; i++)
        if (s->clock[i].offset || s->clock[i].drift_ppm || s->clock[i].wall_offset)
            return MACHINE_CLOCKS;
    for (uint32_t i = 0; i < s->target_count; i++)
        if (s->target[i].fences != s->target[i].deduplicates ||
            (s->target[i].fences && s->target[i].busy == MUSTER_BUSY_NEVER))
            return "muster-fence fences, deduplicates and locks, or a target does none of that";
    return NULL;
}
