/* SPDX-License-Identifier: Apache-2.0 */
/* Beginning to lead, and leading on: a majority confirms what this member has sent (R4, R11, R13).
 */
#include "core/lease/lease_parts.h"

#include <assert.h>

/* ---- the lease ---- */

static void begin_to_lead(struct muster_lease *l, muster_time now, struct muster_effects *out)
{
    l->state = MUSTER_LEASE_LEADING;
    l->leader.stalling_since = now;
    l->candidate.confirm_by = MUSTER_NEVER;
    l->publish = l->wake = true;
    muster_put_note(out, MUSTER_NOTE_LEADER_ELECTED, l->pair.epoch, l->pair.attempt,
                    l->leader.until);
}

/* The lease lasts from the sending of what was confirmed. */
void lease_confirm(struct muster_lease *l, muster_time now, uint64_t counter,
                   struct muster_effects *out)
{
    muster_time at;
    if (!lease_sent_at(l, counter, &at))
        return;
    muster_time until =
        muster_time_min(muster_time_add(at, muster_time_since(l->leader.length, l->cfg->margin)),
                        l->lock.until);
    bool news = l->state == MUSTER_LEASE_CONFIRMING || at > l->leader.echoed;
    if (!news || now >= until || now >= muster_time_add(at, l->cfg->renew_deadline))
        return;
    l->leader.echoed = at;
    l->leader.until = until;
    if (l->state == MUSTER_LEASE_LEADING)
        muster_put_note(out, MUSTER_NOTE_LEASE_EXTENDED, l->pair.epoch, l->pair.attempt, until,
                        counter);
    else
        begin_to_lead(l, now, out);
}

/* Did a majority promise or echo something new? */
static void count_echoes(struct muster_lease *l, muster_time now, const struct muster_lease_view *v,
                         struct muster_effects *out)
{
    uint64_t counter = 0;
    if (!muster_pair_equal(muster_lease_promise(l), l->pair) || !lease_has_majority(l, v, &counter))
        return;
    lease_confirm(l, now, counter, out);
    if (l->state == MUSTER_LEASE_LEADING && !l->cfg->hold_history)
        muster_lease_settle(l, out);
}

/* ---- the own record, as a poll shows it ---- */

static void update_own_record(struct muster_lease *l, const struct muster_lease_view *v)
{
    lease_remember_record(l, v->leader_text);
    if (v->leader.counter > l->leader.acknowledged)
        l->leader.acknowledged = v->leader.counter;
}

/* The lease rests on the voters' echoes, so the record only carries renewals to them (R20). Any
 * other record ends the leadership (R1). */
void lease_record_gone(struct muster_lease *l, muster_time now, struct muster_bytes found,
                       struct muster_effects *out)
{
    if (!muster_config_restores_record(l->cfg) || l->state != MUSTER_LEASE_LEADING ||
        found.size > 0 || !l->record.text[0]) {
        muster_lease_step_down(l, now, MUSTER_LOST_RECORD_GONE, l->cfg->stop_time, out);
        return;
    }
    if (l->script.running)
        return; /* its reply is newer */
    const muster_time soon = muster_time_add(l->script.sent_at, l->cfg->poll_every / 2); /* R11 */
    l->record.is_known = l->record.is_lost = true;
    l->leader.renew_at = muster_time_min(l->leader.renew_at, muster_time_max(now, soon));
}

void lease_check_record(struct muster_lease *l, muster_time now, const struct muster_lease_view *v,
                        struct muster_effects *out)
{
    if (!v->has_leader || !lease_is_current(l, &v->leader) ||
        !muster_pair_equal(v->leader.pair, l->pair)) {
        lease_record_gone(l, now, v->leader_text, out);
        return;
    }
    if (!l->script.running)
        update_own_record(l, v);
    if (l->trusts_store && l->known > l->pair.epoch) {
        /* The store has lost its memory: it gave out an epoch below one that a voter knows. */
        muster_lease_step_down(l, now, MUSTER_LOST_FENCED, l->cfg->stop_time, out);
        return;
    }
    if (l->trusts_store)
        lease_confirm(l, now, l->leader.acknowledged, out);
    else
        count_echoes(l, now, v, out);
}

/* ---- stalls ---- */

void muster_lease_stalled(struct muster_lease *l, muster_time now)
{
    if (now >= muster_time_add(l->leader.fresh_from, LEASE_STALL_GAP * l->cfg->renew_every))
        l->leader.stalling_since = now;
    l->leader.fresh_from = now;
    if (l->state >= MUSTER_LEASE_CONFIRMING)
        l->leader.renew_at = now;
}
