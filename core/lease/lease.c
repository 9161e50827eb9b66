/* SPDX-License-Identifier: Apache-2.0 */
/* The lease's way in: a poll was answered, time has passed, an epoch was heard of. Each role has a
 * file of its own: voter.c, candidate.c, leader.c; lease_end.c says how a lease ends. */
#include "core/lease/lease_parts.h"

#include <assert.h>

void muster_lease_init(struct muster_lease *l, const struct muster_config *cfg,
                       const struct muster_place *place, struct muster_incarnation incarnation,
                       uint64_t seed, muster_time now)
{
    memset(l, 0, sizeof *l);
    l->cfg = cfg;
    l->place = place;
    l->incarnation = incarnation;
    l->random.state = seed;
    l->voter.wait_from = now;
    l->trusts_store = muster_config_trusts_store(cfg);
    l->candidate.campaign_at = l->leader.renew_at = l->candidate.confirm_by = l->record.release_at =
        l->lock.until = MUSTER_NEVER;
    l->electorate.generation = muster_electorate_generation(place);
    l->electorate.digest = muster_electorate_digest(place, MUSTER_ELECTORATE_NOW);
    l->electorate.settled = !muster_electorate_changes(place);
}

/* ---- the store was read ---- */

/* Check each epoch separately, so that one corrupt value cannot mask the others. */
static void learn_epoch(struct muster_lease *l, uint64_t epoch)
{
    if (epoch <= MUSTER_INTEGER_MAX && epoch > l->known)
        l->known = epoch;
}

static void learn_epochs(struct muster_lease *l, const struct muster_lease_view *v)
{
    if (v->epoch <= MUSTER_FLOOR_MAX) /* else the next acquire passes over it, too */
        learn_epoch(l, v->epoch);
    if (v->has_leader)
        learn_epoch(l, v->leader.pair.epoch);
    for (uint32_t i = 0; i < l->place->voters; i++)
        if (i != l->place->index && v->present[i])
            learn_epoch(l, v->voter[i].known);
}

void muster_lease_polled(struct muster_lease *l, muster_time now, const struct muster_lease_view *v,
                         struct muster_effects *out)
{
    learn_epochs(l, v);
    lease_learn_pauses(l, v);
    lease_learn_electorate(l, v, out);
    lease_watch_record(l, now, v);
    l->seen.nobody_leads = !v->has_leader || v->leader.released || l->seen.is_dead;
    bool own = v->has_leader && lease_wrote(l, &v->leader) && !v->leader.released;
    if (l->state == MUSTER_LEASE_ACQUIRING && own && lease_is_current(l, &v->leader))
        lease_acquired(l, now, &v->leader, v->leader_text, out);
    else if (own && (l->state < MUSTER_LEASE_CONFIRMING || !lease_is_current(l, &v->leader)) &&
             !(l->state == MUSTER_LEASE_ACQUIRING && l->script.running))
        lease_release_zombie(l, now, v, out);
    lease_vote(l, now, v, out);
    if (l->state >= MUSTER_LEASE_CONFIRMING)
        lease_check_record(l, now, v, out);
    lease_plan_campaign(l, now, v);
    muster_lease_tick(l, now, out);
}

/* ---- something else was heard of ---- */

void muster_lease_heard(struct muster_lease *l, muster_time now, uint64_t epoch,
                        struct muster_effects *out)
{
    if (epoch > l->known && epoch <= MUSTER_INTEGER_MAX)
        l->known = epoch;
    if (l->state >= MUSTER_LEASE_CONFIRMING && epoch > l->pair.epoch)
        muster_lease_step_down(l, now, MUSTER_LOST_FENCED, l->cfg->stop_time, out);
}

/* ---- time ---- */

static muster_time release_due(const struct muster_lease *l)
{
    return l->is_kept ? MUSTER_NEVER : l->record.release_at;
}

void muster_lease_tick(struct muster_lease *l, muster_time now, struct muster_effects *out)
{
    if (l->state != MUSTER_LEASE_IDLE)
        lease_end_when_due(l, now, out);
    if (now >= lease_write_due(l))
        lease_write_news(l);
    if (l->script.running)
        return;
    if (now >= release_due(l)) {
        l->record.release_at = MUSTER_NEVER;
        if (l->record.is_known) /* else the next poll shows what there is to release */
            lease_want_script(l, MUSTER_LEASE_RELEASE);
    } else if (l->state >= MUSTER_LEASE_CONFIRMING && now >= l->leader.renew_at &&
               l->record.is_known) {
        lease_want_script(l, MUSTER_LEASE_RENEW);
    } else if (now >= l->candidate.campaign_at) {
        l->lock.wanted = now >= l->lock.until;
        if (l->lock.wanted)
            return;
        l->candidate.campaign_at = MUSTER_NEVER;
        if (l->seen.nobody_leads && !l->draining && lease_may_campaign(l, now)) {
            l->state = MUSTER_LEASE_ACQUIRING;
            lease_want_script(l, MUSTER_LEASE_ACQUIRE);
        }
    }
}

muster_time muster_lease_deadline(const struct muster_lease *l)
{
    muster_time t = lease_write_due(l);
    if (l->state == MUSTER_LEASE_LEADING)
        t = muster_time_min(t, muster_time_min(l->leader.until,
                                               muster_time_add(l->leader.echoed,
                                                               l->cfg->renew_deadline)));
    else if (l->state == MUSTER_LEASE_CONFIRMING)
        t = muster_time_min(t, l->candidate.confirm_by);
    if (l->script.running) /* its end comes first, and then this is asked again */
        return t;
    if (l->state == MUSTER_LEASE_ACQUIRING)
        t = muster_time_min(t, l->candidate.confirm_by);
    if (l->record.is_known)
        t = muster_time_min(t, l->leader.renew_at);
    if (!l->lock.wanted)
        t = muster_time_min(t, l->candidate.campaign_at);
    return muster_time_min(t, release_due(l));
}
