/* SPDX-License-Identifier: Apache-2.0 */
/* The properties of a changed core: see custom_build.h. */
#include "sim/musterd/custom_build.h"

#include "config/node/policy_registry.h"
#include "config/yaml/memory.h"
#include "core/node/node_state.h"
#include "sim/musterd/check/check.h"

#define P(name) &muster_check_##name

/* clang-format off */
static const struct muster_property *const of_thresholds[] = {
    P(cause_is_present), P(members_take_turns), P(faults_answered),
    NULL};

static const struct muster_property *const of_orchestrator[] = {
    P(cooldown_kept), P(cooldown_ends), P(block_is_real), P(history_held), P(history_kept),
    P(history_saved), P(pause_is_real), P(attempts_wait), P(concurrency_kept),
    P(limits_at_target),
    NULL};

static const struct muster_property *const of_coordinator[] = {
    P(lease_has_majority), P(promise_only_rises), P(own_attempt), P(leader_record_kept),
    P(own_record), P(lease_from_sending), P(campaign_above), P(campaigns_spread), P(voter_waits),
    P(state_kept), P(new_state_above), P(newcomer_is_new), P(lost_lease_awaited),
    P(electorate_kept), P(init_informed), P(limits_said), P(unknown_read_first), P(store_spared),
    P(steps_down_in_time), P(decision_agreed), P(pause_held), P(bridge_has_lock), P(handover_kept),
    P(history_held), P(stuck_leader_leaves), P(store_reached), P(rises_above_targets),
    P(handover_helps), P(stuck_member_waits), P(majority_keeps_leader), P(program_goes_round),
    P(waits_for_deadline), P(vote_kept), P(votes_heard), P(stranger_named), P(subscription_watched),
    P(past_votes_ignored), P(twin_leaves_lock), P(health_failover_kept), P(cooldown_ends),
    P(leader_returns), P(members_listed), P(leadership_stable), P(lock_not_left),
    P(campaign_repeated), P(voters_back_leader), P(situation_is_true),
    NULL};

/* These also follow what one leader passes on to the next. */
static const struct muster_property *const of_ledger[] = {
    P(cooldown_kept), P(limits_kept), P(limits_at_target),
    NULL};
/* clang-format on */

static bool is_among(const struct muster_property *p, const struct muster_property *const *list)
{
    while (*list && *list != p)
        list++;
    return *list != NULL;
}

/* A process of its own passes its parts to muster_node_init, so only a node shows them. */
static struct muster_parts parts_of(const struct muster_scenario *s, const struct muster_config *c)
{
    struct muster_memory memory = {0};
    if (!musterd_is_renamed(s->process) || muster_config_check(c, 0, NULL, 0))
        return c->policy && c->policy->parts ? *c->policy->parts : (struct muster_parts){0};
    struct muster_node *n = muster_memory_take(&memory, s->process->size(c, &s->place[0]));
    s->process->init(n, c, &s->place[0]);
    const struct muster_parts parts = {n->kind, n->plan};
    muster_memory_free(&memory);
    return parts;
}

/* A copy of a built-in table that keeps its `init` has its state, and is checked like it. */
static const char *why_off_with(const struct muster_config *c, struct muster_parts parts,
                                const struct muster_property *p)
{
    const struct muster_parts usual = muster_node_default_parts(c);
    const struct muster_coordinator_kind *k = parts.coordinator;
    const struct muster_orchestrator_kind *o = parts.orchestrator;
    if (k && k->init != usual.coordinator->init &&
        (is_among(p, of_coordinator) || (c->hold_history && !k->ledger && is_among(p, of_ledger))))
        return "the program replaces the coordinator";
    if (o && o->init != usual.orchestrator->init &&
        (is_among(p, of_orchestrator) || is_among(p, of_thresholds)))
        return "the program replaces the orchestrator";
    if ((muster_deciding_policy(c) || (o && o->cycle != usual.orchestrator->cycle)) &&
        is_among(p, of_thresholds))
        return "the policy replaces the built-in thresholds";
    if (p == P(policy_settles) && muster_deciding_policy(c) && !c->policy->unfinished)
        return "the policy does not declare which of its state is `.unfinished` work";
    return NULL;
}

const char *musterd_why_off(const struct muster_scenario *s, const struct muster_property *p)
{
    const char *why = NULL;
    if (p == P(policy_settles) && s->recovery == MUSTER_RECOVERY_WAIVED &&
        muster_deciding_policy(s->config))
        return "`recovery` is false";
    for (uint32_t i = 0; i < s->config_count && !why; i++)
        why = why_off_with(s->configs[i], parts_of(s, s->configs[i]), p);
    return why;
}

void musterd_lint_custom_build(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_mark file = {s->sources.first, 0, 0};
    const struct muster_policy *unused = muster_registered_policies()[0];
    if (!muster_system_of(s)->why_off) {
        muster_complain(d, MUSTER_SEVERITY_WARNING, file,
                        "musterd's properties are not checked, because '%s' has its own `handle` "
                        "or `config_load`; register a policy instead (muster docs policies)",
                        s->process->name);
        return;
    }
    for (uint32_t i = 0; i < s->config_count; i++)
        unused = ((const struct muster_config *)s->configs[i])->policy ? NULL : unused;
    if (unused)
        muster_complain(d, MUSTER_SEVERITY_NOTE, file,
                        "this program's policy is not tested; add 'policy: {name: %s}' to the "
                        "config",
                        unused->name);
}
