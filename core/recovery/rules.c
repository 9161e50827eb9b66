/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that may stop a recovery action: see rules.h. */
#include "core/recovery/rules.h"

#include "core/recovery/action_names.h"

#include <assert.h>

/* ---- one function for each rule ---- */

static const struct muster_why_not nothing_stops = {0, MUSTER_RESULT_SUCCESS, 0};

static struct muster_why_not stop_if(bool stops, enum muster_result rule, muster_time until)
{
    return stops ? (struct muster_why_not){until, rule, 0} : nothing_stops;
}

static struct muster_why_not check_enabled(const struct muster_rule_facts *f)
{
    bool enabled = f->cfg->enabled && f->cfg->action[f->action].enabled;
    return stop_if(!enabled, MUSTER_RESULT_SKIPPED_DISABLED, 0);
}

/* A new voter waits for its first state: only then does it know whether there are orders. */
static struct muster_why_not check_ready(const struct muster_rule_facts *f)
{
    bool waits = f->restrictions->none_given && f->authority->forming;
    bool unread = f->restrictions->unread || f->authority->unread;
    return stop_if(unread || f->authority->draining || waits, MUSTER_RESULT_SKIPPED_PAUSED, 0);
}

static struct muster_why_not check_freeze(const struct muster_rule_facts *f)
{
    return stop_if(f->authority->frozen, MUSTER_RESULT_SKIPPED_STORE_LOST, 0);
}

/* A cluster action runs only under a valid lease, and only under the one that decided on it. */
static struct muster_why_not check_leadership(const struct muster_rule_facts *f)
{
    const struct muster_authority *a = f->authority;
    if (f->cfg->action[f->action].scope == MUSTER_SCOPE_LOCAL)
        return nothing_stops;
    if (a->leads && a->paused)
        return stop_if(true, MUSTER_RESULT_SKIPPED_PAUSED, 0);
    if (a->leads)
        return stop_if(f->now >= a->not_after || f->epoch != a->epoch,
                       MUSTER_RESULT_SKIPPED_NOT_LEADER, 0);
    assert(a->refusal >= MUSTER_RESULT_SKIPPED_NOT_LEADER);
    assert(a->refusal <= MUSTER_RESULT_SKIPPED_STORE_LOST);
    return stop_if(true, a->refusal, 0);
}

/* An action that the voters do not store would only be prepared and given up again. */
static struct muster_why_not check_ledger(const struct muster_rule_facts *f)
{
    bool cluster = f->cfg->action[f->action].scope == MUSTER_SCOPE_CLUSTER;
    bool waits = f->ledger_waits || f->authority->lacks_holders;
    return stop_if(cluster && waits, MUSTER_RESULT_SKIPPED_NO_QUORUM, 0);
}

static struct muster_why_not check_phase(const struct muster_rule_facts *f)
{
    return stop_if(f->restrictions->forbidden >> f->action & 1,
                   MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION, 0);
}

/* A run that is being verified is over at its target, so the other subjects already wait. */
static struct muster_why_not check_cooldown(const struct muster_rule_facts *f)
{
    muster_time until = muster_cooldown_until(f->cooldowns, f->action, f->now);
    const struct muster_action_config *action = &f->cfg->action[f->action];
    if (muster_action_cools_per_member(action)) {
        const muster_dur age = muster_recent_age(f->recent, f->now, f->action, f->subject);
        const muster_dur left = muster_time_since(action->cooldown, age);
        until = left > 0 ? muster_time_min(until, muster_time_add(f->now, left)) : 0;
    } else if (f->succeeded_for_another > 0) {
        until = muster_time_max(until, muster_time_add(f->succeeded_for_another, action->cooldown));
    }
    return stop_if(until > f->now, MUSTER_RESULT_SKIPPED_COOLDOWN, until);
}

/* Asks a copy: a breaker takes a call that it lets go for one that is made. */
static struct muster_why_not check_circuit(const struct muster_rule_facts *f)
{
    if (!f->breaker)
        return nothing_stops;
    struct muster_breaker copy = *f->breaker;
    struct muster_breaker_answer answer = muster_breaker_ask(&copy, f->now);
    bool open = copy.state == MUSTER_CIRCUIT_OPEN; /* else the end of a probe clears it, not time */
    return stop_if(!answer.go, MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN, open ? answer.until : 0);
}

static struct muster_why_not check_limits(const struct muster_rule_facts *f)
{
    if (!f->limits)
        return nothing_stops;
    struct muster_limit_answer answer =
        muster_limits_ask(f->limits, f->now, muster_action_is_safe_mode(f->cfg, f->action));
    return stop_if(answer.limit != MUSTER_LIMIT_NONE, MUSTER_RESULT_SKIPPED_RATE_LIMIT,
                   answer.until);
}

static struct muster_why_not check_blast_radius(const struct muster_rule_facts *f)
{
    if (!f->blast)
        return nothing_stops;
    struct muster_blast_answer answer = muster_blast_ask(f->blast, f->now, f->subject);
    return stop_if(answer.rule != MUSTER_BLAST_FREE, MUSTER_RESULT_SKIPPED_BLAST_RADIUS,
                   answer.until);
}

/* Runs that share a cooldown cannot overlap, because it lies between them. */
static struct muster_why_not check_concurrency(const struct muster_rule_facts *f)
{
    const struct muster_action_config *action = &f->cfg->action[f->action];
    const bool is_shared = action->cooldown > 0 && !muster_action_cools_per_member(action);
    return stop_if(!f->has_room || f->is_under_way || (is_shared && f->runs_for_another),
                   MUSTER_RESULT_SKIPPED_CONCURRENCY, 0);
}

/* The subject expects the command on its own machine, where this config would not run it, or the
 * config allows no run for another member. */
static struct muster_why_not check_runs_on(const struct muster_rule_facts *f)
{
    const uint32_t *on_subject = f->authority->on_subject;
    const enum muster_runs_on runs_on = f->cfg->action[f->action].runs_on;
    const bool differs = on_subject && (on_subject[f->subject] >> f->action & 1) &&
                         runs_on != MUSTER_RUNS_ON_SUBJECT;
    return stop_if(differs || (runs_on == MUSTER_RUNS_ON_SELF && f->is_for_another),
                   MUSTER_RESULT_SKIPPED_DISABLED, 0);
}

/* A voter that has lost its disk cannot know whether a dry run was ordered, so it assumes one. */
static struct muster_why_not check_dry_run(const struct muster_rule_facts *f)
{
    bool assumed = f->restrictions->none_given && f->authority->unfit && !f->authority->forming;
    return stop_if(f->restrictions->dry_run || assumed, MUSTER_RESULT_SKIPPED_DRY_RUN, 0);
}

/* ---- all rules, in the order in which they are asked ---- */

#define START   MUSTER_MOMENT_START
#define RELEASE MUSTER_MOMENT_RELEASE
#define RETRY   MUSTER_MOMENT_RETRY

static const struct {
    struct muster_why_not (*check)(const struct muster_rule_facts *f);
    uint32_t moments; /* at which the rule counts */
} rules[] = {
    {check_enabled, START},
    {check_ready, START | RELEASE | RETRY},
    {check_freeze, START | RELEASE | RETRY},
    {check_leadership, START | RELEASE | RETRY},
    {check_ledger, START},
    {check_phase, START | RELEASE | RETRY},
    {check_cooldown, START | RELEASE},
    {check_circuit, START | RELEASE | RETRY},
    {check_limits, START},
    {check_blast_radius, START | RELEASE},
    {check_concurrency, START},
    {check_runs_on, START | RELEASE | RETRY},
    {check_dry_run, START | RELEASE | RETRY},
};

struct muster_why_not muster_rules_ask(const struct muster_rule_facts *f)
{
    struct muster_why_not why = nothing_stops;
    for (size_t i = 0; i < sizeof rules / sizeof rules[0] && why.result == MUSTER_RESULT_SUCCESS;
         i++)
        if (rules[i].moments & f->moment)
            why = rules[i].check(f);
    why.subject = f->subject;
    return why;
}

static const char *remedy_for_pause(const struct muster_authority *authority,
                                    const struct muster_restrictions *restrictions)
{
    if (authority->is_stranger)
        return "a restart with the right `store` and `state`: another cluster uses this Redis";
    if (authority->has_twin)
        return "a restart after the other process with this member's id has stopped";
    if (authority->draining)
        return "a restart: this member is shutting down";
    if (restrictions->unread)
        return "an answer of this member's disk, and then the cluster's phase";
    if (authority->unread)
        return "an answer of this member's disk";
    return restrictions->none_given && authority->forming ? "this voter's first state"
                                                          : "the operator's resume";
}

const char *muster_rules_remedy(const struct muster_authority *authority,
                                const struct muster_restrictions *restrictions, uint64_t result)
{
    switch (result) {
    case MUSTER_RESULT_SKIPPED_COOLDOWN:
        return "the end of the cooldown";
    case MUSTER_RESULT_SKIPPED_CONCURRENCY:
        return "the end of the action that runs";
    case MUSTER_RESULT_SKIPPED_NOT_LEADER:
        return "leadership of this member; else the leader acts";
    case MUSTER_RESULT_SKIPPED_NO_QUORUM:
        if (authority->leads && authority->lacks_holders)
            return "a majority of the voters that is up and has `hold_history: true`";
        return authority->leads ? "disks of a majority of the voters that take the ledger"
                                : "a majority of the voters";
    case MUSTER_RESULT_SKIPPED_STORE_LOST:
        return "an answer of the store";
    case MUSTER_RESULT_SKIPPED_PAUSED:
        return remedy_for_pause(authority, restrictions);
    case MUSTER_RESULT_SKIPPED_DISABLED:
        return "`enabled: true` in the config";
    case MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION:
        return "a phase that allows it";
    case MUSTER_RESULT_SKIPPED_RATE_LIMIT:
        return "time, or a higher limit in the config";
    case MUSTER_RESULT_SKIPPED_BLAST_RADIUS:
        return "the end of a recovery that runs, healthy members, or an acknowledgement";
    case MUSTER_RESULT_SKIPPED_DRY_RUN:
        return authority->unfit ? "the end of the dry run, or voter-init: this voter's disk is lost"
                                : "the end of the dry run";
    case MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN:
        return "a probe that ends well";
    case MUSTER_RESULT_CONDITION_NOT_MET:
        return "the name of a configured action";
    default:
        return "nothing";
    }
}
