/* SPDX-License-Identifier: Apache-2.0 */
/* A member's knowledge at one instant: see node_report.h. */
#include "core/node/node_report.h"

#include "core/anomalies/enhanced_state.h"
#include "core/base/configured.h"
#include "core/health/witness_health.h"
#include "core/lease/electorate.h"
#include "core/node/node_orders.h"
#include "core/node/node_state.h"
#include "core/node/status_exchange.h"
#include "core/recovery/policy_numbers.h"

#include <assert.h>

static_assert(MUSTER_PHASES_MAX <= MUSTER_REPORT_PHASES_MAX, "a report names every phase");

static void copy_name(char *to, size_t size, const char *name)
{
    struct muster_text t = muster_text_in(to, size);
    muster_text_add(&t, name);
}

/* ---- the cluster ---- */

/* Null: the member is alone, or its coordinator comes from outside. */
static const struct muster_coordinator_view *view_of(const struct muster_node *n)
{
    if (MUSTER_LEGACY_WIRE && n->kind == &muster_coordinator_astra)
        return &muster_view_of_astra;
    if (MUSTER_LEGACY_WIRE && n->kind == &muster_coordinator_bridge)
        return &muster_view_of_bridge;
    return n->kind->init == muster_coordinator_redis.init ? &muster_view_of_redis : NULL;
}

/* An error reply, such as NOPERM or MOVED, is an answer but tells nothing about the cluster. */
static bool polls_fail(const struct muster_node *n, muster_time now)
{
    const muster_time polled = view_of(n) ? view_of(n)->members(n->coordinator)->polled : 0;
    return polled != 0 &&
           muster_time_since(now, polled) > n->cfg.poll_every + n->cfg.renew_deadline;
}

static void report_leadership(const struct muster_node *n, struct muster_node_report *r)
{
    const struct muster_standing *s = &r->standing;
    struct muster_leadership known = {s->epoch, n->place.names[n->place.index], s->until};
    if (n->kind->leadership)
        known = n->kind->leadership(n->coordinator);
    /* The own lease may have run out since the last input. Without the store, what this member
     * knows of another leader is old. */
    const bool lasts = s->leadership_lasts ? r->now < known.until : !r->is_stale;
    if (known.epoch == 0 || !lasts)
        return;
    r->epoch = known.epoch;
    r->lease_until = known.until;
    copy_name(r->leader, sizeof r->leader, known.leader);
}

static void report_self(const struct muster_node *n, const struct muster_node_report *r,
                        struct muster_member_report *m)
{
    m->liveness = MUSTER_MEMBER_LIVE;
    m->heard_at = r->now;
    m->state = n->draining           ? MUSTER_MEMBER_DRAINING
               : !r->standing.joined ? MUSTER_MEMBER_JOINING
               : r->standing.unfit   ? MUSTER_MEMBER_UNFIT
                                     : MUSTER_MEMBER_ACTIVE;
    m->is_fresh = true;
    m->score_ppm = n->self.score;
    m->failed_components = n->self.failed;
}

static void report_other(const struct muster_node *n, const struct muster_node_report *r,
                         uint32_t index, struct muster_member_report *m)
{
    const struct muster_member_view view = n->kind->member(n->coordinator, r->now, index);
    m->is_fresh = view.fresh;
    m->score_ppm = view.score;
    m->failed_components = view.failed_components;
    m->policy_differs = n->status && muster_status_differs(n->status, index);
    if (!view_of(n)) {
        m->liveness = view.live   ? MUSTER_MEMBER_LIVE
                      : view.gone ? MUSTER_MEMBER_GONE
                                  : MUSTER_MEMBER_UNSEEN;
        m->state = view.live ? MUSTER_MEMBER_ACTIVE : m->state;
        return;
    }
    const struct muster_member *known = &view_of(n)->members(n->coordinator)->at[index];
    m->liveness = r->is_stale ? MUSTER_MEMBER_UNSEEN : known->liveness;
    m->heard_at = known->advanced;
    m->state = known->record.state;
}

static bool store_refuses(const struct muster_node *n, const struct muster_node_report *r)
{
    if (!view_of(n) || n->cfg.wire == MUSTER_WIRE_ASTRA || r->store_is_lost)
        return false;
    const muster_time taken = view_of(n)->members(n->coordinator)->at[n->place.index].advanced;
    return taken != 0 &&
           muster_time_since(r->now, taken) > 2 * n->cfg.heartbeat_every + n->cfg.poll_every;
}

/* A voter that was away during an election must wait before it promises (R5). One whose floor or
 * promise is not below the epoch can back only the next leader. */
static bool owes_promise(const struct muster_node *n, const struct muster_node_report *r,
                         uint32_t index)
{
    if (!view_of(n) || r->epoch == 0 || strcmp(r->leader, n->place.names[index]) == 0 ||
        muster_config_trusts_store(&n->cfg))
        return false;
    const struct muster_member *all = view_of(n)->members(n->coordinator)->at;
    const struct muster_pair promise = all[index].record.promise;
    for (uint32_t i = 0; i < n->place.voters; i++)
        if (all[i].record.promise.epoch == r->epoch && strcmp(r->leader, n->place.names[i]) == 0)
            return !muster_pair_equal(promise, all[i].record.promise);
    return promise.epoch != r->epoch;
}

/* A witness needs no health source, and a program is probed only where it runs. */
static bool is_unchecked(const struct muster_node *n, const struct muster_node_report *r,
                         const struct muster_member_report *m)
{
    const bool is_standby =
        n->cfg.health_failover == MUSTER_FAILOVER_PROGRAM && strcmp(r->leader, m->name) != 0;
    if (m->is_witness && m->failed_components == 0 && m->score_ppm == MUSTER_WITNESS_HEALTH_SCORE)
        return true;
    return (m->is_witness || is_standby) && m->failed_components == MUSTER_COUNT_UNKNOWN &&
           m->score_ppm == MUSTER_PPM / 2;
}

static void report_members(const struct muster_node *n, struct muster_node_report *r)
{
    r->index = n->place.index;
    r->member_count = n->place.count;
    r->trusts_store = muster_config_trusts_store(&n->cfg);
    for (uint32_t i = 0; i < n->place.count; i++) {
        struct muster_member_report *m = &r->members[i];
        copy_name(m->name, sizeof m->name, n->place.names[i]);
        m->is_voter = muster_electorate_has(&n->place, MUSTER_ELECTORATE_NOW, i);
        r->voter_count += m->is_voter;
        m->owes_promise = m->is_voter && owes_promise(n, r, i);
        m->needs_election =
            m->owes_promise &&
            view_of(n)->members(n->coordinator)->at[i].record.promise.epoch >= r->epoch;
        m->is_witness = n->kind->member(n->coordinator, r->now, i).is_witness;
        if (i == n->place.index)
            report_self(n, r, m);
        else
            report_other(n, r, i, m);
        m->cannot_promise = m->is_voter && !r->trusts_store && view_of(n) &&
                            view_of(n)->disk_fails && view_of(n)->disk_fails(n->coordinator, i);
        m->phase = n->exchange && !r->is_stale ? node_exchange_phase_of(n, i) : MUSTER_NAME_NONE;
        m->is_unchecked = is_unchecked(n, r, m);
        if (n->cfg.policy)
            muster_policy_read_numbers(
                n->cfg.policy, muster_text_bytes(muster_status_numbers(n->status, i)), m->numbers);
    }
}

/* ---- recovery ---- */

static void report_action(const struct muster_intents *intents, const struct muster_turn *t,
                          uint32_t action, struct muster_action_report *a)
{
    copy_name(a->name, sizeof a->name, intents->cfg->action[action].name);
    a->scope = intents->cfg->action[action].scope;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        a->under_way +=
            intents->run[i].state != MUSTER_RUN_NONE && intents->run[i].record.action == action;
    a->why_not = muster_intents_ask(intents, t, action, intents->place->index);
    a->remedy = muster_intents_remedy(intents, t, action, a->why_not.result);
    a->has_breaker = intents->options.breaks;
    a->breaker = intents->breaker[action];
    if (a->has_breaker)
        muster_breaker_tick(&a->breaker, t->now);
}

static void report_phases(const struct muster_enhanced_recovery *e,
                          struct muster_recovery_report *r)
{
    r->is_enhanced = true;
    r->phase = e->phase.current;
    r->besides = e->phases & ~(UINT32_C(1) << r->phase);
    r->lacks_phase = e->lacked_phases != 0;
    r->phase_count = e->cfg->phases.phase_count;
    for (uint32_t i = 0; i < r->phase_count; i++)
        copy_name(r->phases[i], sizeof r->phases[i], e->cfg->phases.phase[i].name);
}

static void report_recovery(const struct muster_node *n, struct muster_node_report *report)
{
    struct muster_recovery_report *r = &report->recovery;
    if (node_orchestrator_is(n, &muster_orchestrator_enhanced))
        report_phases(n->orchestrator, r);
    else if (!node_orchestrator_is(n, &muster_orchestrator_recovery))
        return;
    const struct muster_basic_recovery *basic = n->orchestrator; /* the enhanced one begins so */
    const struct muster_authority authority = muster_node_authority(n, &report->standing);
    const struct muster_turn turn = {.now = report->now, .authority = &authority};
    r->dry_run = basic->intents.restrictions.dry_run ||
                 (basic->intents.restrictions.none_given && authority.unfit && !authority.forming);
    r->shares_phase = n->exchange && r->is_enhanced;
    if (r->is_enhanced)
        report->members[n->place.index].phase = r->phase;
    report->policy.commands = basic->intents.inbox.received;
    r->mode = basic->fallback.mode;
    r->storm = basic->intents.blast.storm;
    r->action_count = basic->cfg->action_count;
    for (uint32_t i = 0; i < r->action_count; i++)
        report_action(&basic->intents, &turn, i, &r->actions[i]);
}

/* The ledger has the leader's current state, and is all that a follower knows of it. */
static void report_policy(const struct muster_node *n, muster_time now,
                          struct muster_policy_report *r)
{
    r->policy = n->cfg.policy;
    r->knows_state = r->policy && muster_policy_has_state(r->policy) &&
                     (n->cfg.local || n->place.index < n->place.voters);
    const struct muster_ledger *l = r->knows_state ? n->kind->ledger(n->coordinator) : NULL;
    if (!l || (l->version.epoch == 0 && !l->damaged))
        return;
    struct muster_recent_runs recent = {0};
    muster_policy_from_ledger(r->policy, &n->place, muster_ledger_text(l), &r->state);
    muster_recent_inherit(&recent, (struct muster_recent_names){&n->cfg.recovery, &n->place}, now,
                          muster_ledger_text(l), muster_time_since(now, l->read_at));
    r->now = muster_recent_clock(&recent, now);
}

void muster_node_report(const struct muster_node *n, muster_time now, struct muster_node_report *r)
{
    assert(n->started && !n->inside);
    assert(now >= n->now);
    memset(r, 0, sizeof *r);
    r->now = now;
    copy_name(r->cluster, sizeof r->cluster, n->cfg.cluster);
    r->renew_every = n->cfg.renew_every;
    r->standing = n->kind->standing(n->coordinator, now);
    r->standing.paused = node_is_paused(n, &r->standing);
    r->is_draining = n->draining;
    r->has_store = !n->cfg.local;
    r->store_is_lost = r->standing.refusal == MUSTER_RESULT_SKIPPED_STORE_LOST;
    r->is_stale = r->store_is_lost || polls_fail(n, now);
    r->store_refuses = store_refuses(n, r);
    r->health = n->health;
    r->has_program = n->cfg.duty.has_program;
    r->program = n->duty.program;
    report_leadership(n, r);
    report_members(n, r);
    muster_node_report_votes(n, view_of(n), now, &r->votes);
    report_recovery(n, r);
    report_policy(n, now, &r->policy);
}

void muster_report_policy_values(const struct muster_node_report *r,
                                 struct muster_policy_values *ret_values)
{
    const char *names[MUSTER_MEMBERS_MAX];
    for (uint32_t i = 0; i < r->member_count; i++)
        names[i] = r->members[i].name;
    const struct muster_place place = {.count = r->member_count, .names = names};
    (void)muster_policy_decode(r->policy.policy, &place, r->policy.state.text, ret_values);
}

const struct muster_member_report *muster_report_member(const struct muster_node_report *r,
                                                        const char *name)
{
    for (uint32_t i = 0; i < r->member_count; i++)
        if (strcmp(r->members[i].name, name) == 0)
            return &r->members[i];
    return NULL;
}
