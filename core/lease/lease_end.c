/* SPDX-License-Identifier: Apache-2.0 */
/* How a lease, or an attempt to get one, ends for the member that has it: here is every reason that
 * comes with time. Until then it may act (muster_lease_leads). The others learn of the end from a
 * tombstone in the store or from the silence, and wait for the full length of the lease (voter.c).
 */
#include "core/lease/lease_parts.h"

#include <assert.h>

#define STALLS_FOR 5 /* in lease_ttl: for so long a leader may stall again and again */

static bool has_just_stalled(const struct muster_lease *l, muster_time now)
{
    return now < muster_time_add(l->leader.fresh_from, LEASE_STALL_GAP * l->cfg->renew_every);
}

/* A leader that keeps stalling can renew its lease but, by R13, not act. Step down so that another
 * member can lead, if there is one. */
static bool stalls_all_the_time(const struct muster_lease *l, muster_time now)
{
    return l->state == MUSTER_LEASE_LEADING &&
           muster_electorate_size(l->place, MUSTER_ELECTORATE_NOW) >
               1 && /* else nobody could follow */
           has_just_stalled(l, now) &&
           now >= muster_time_add(l->leader.stalling_since, STALLS_FOR * l->cfg->lease_ttl);
}

void lease_end_when_due(struct muster_lease *l, muster_time now, struct muster_effects *out)
{
    /* A voter is present that would not wait for a lease of this length: let it campaign first. */
    if (l->candidate.gives_way && l->state == MUSTER_LEASE_CONFIRMING &&
        now >= l->candidate.confirm_by)
        l->candidate.from = muster_time_add(now, l->cfg->confirm_timeout);
    if (stalls_all_the_time(l, now)) {
        l->candidate.stand_back_until = muster_time_add(now, l->cfg->lease_ttl);
        muster_lease_step_down(l, now, MUSTER_LOST_STALLED, l->cfg->stop_time, out);
        return;
    }
    /* Usually a leader without echoes gives up at its renew_deadline, before the lease ends. The
     * lease itself ends first only behind a stall, or where a second lock ended it. */
    if (l->state == MUSTER_LEASE_LEADING && now >= l->leader.until)
        muster_lease_step_down(l, now, MUSTER_LOST_EXPIRED, l->cfg->stop_time, out);
    else if (l->state == MUSTER_LEASE_LEADING &&
             now >= muster_time_add(l->leader.echoed, l->cfg->renew_deadline))
        muster_lease_step_down(l, now, MUSTER_LOST_DEADLINE, l->cfg->stop_time, out);
    else if (l->state == MUSTER_LEASE_CONFIRMING && now >= l->candidate.confirm_by)
        muster_lease_step_down(l, now, MUSTER_LOST_DEADLINE, 0, out);
    else if (l->state == MUSTER_LEASE_ACQUIRING && now >= l->candidate.confirm_by &&
             !l->script.running)
        muster_lease_step_down(l, now, MUSTER_LOST_DEADLINE, 0, out);
}

void muster_lease_step_down(struct muster_lease *l, muster_time now, enum muster_lost reason,
                            muster_dur release_after, struct muster_effects *out)
{
    if (l->state == MUSTER_LEASE_IDLE)
        return;
    bool led = l->state == MUSTER_LEASE_LEADING;
    if (led)
        muster_put_note(out, MUSTER_NOTE_LEADER_LOST, l->pair.epoch, l->pair.attempt, reason);
    else if (l->state == MUSTER_LEASE_CONFIRMING)
        muster_put_note(out, MUSTER_NOTE_ATTEMPT_RELEASED, l->pair.epoch, l->pair.attempt);
    l->candidate.led_last =
        led && (reason == MUSTER_LOST_EXPIRED || reason == MUSTER_LOST_DEADLINE ||
                reason == MUSTER_LOST_RECORD_GONE);
    l->state = MUSTER_LEASE_IDLE;
    l->leader.until = 0;
    l->leader.renew_at = l->candidate.confirm_by = l->candidate.campaign_at = MUSTER_NEVER;
    if (!l->script.running)
        l->script.wanted = MUSTER_LEASE_NOTHING;
    if (reason == MUSTER_LOST_RECORD_GONE)
        lease_forget_record(l);
    if (led) /* nor is the record released sooner if a later poll finds it again */
        l->record.release_from =
            muster_time_max(l->record.release_from, muster_time_add(now, release_after));
    lease_want_release(l, led ? muster_time_add(now, release_after) : now);
}

void muster_lease_hand_over(struct muster_lease *l, muster_time now, enum muster_lost reason,
                            const char *successor, muster_dur release_after,
                            struct muster_effects *out)
{
    assert(l->state == MUSTER_LEASE_LEADING);
    if (successor) {
        assert(strlen(successor) < sizeof l->leader.successor);
        memcpy(l->leader.successor, successor, strlen(successor) + 1);
    } else {
        l->candidate.stand_back_until = muster_time_add(now, l->cfg->lease_ttl);
    }
    muster_lease_step_down(l, now, reason, release_after, out);
}

bool muster_lease_is_released(const struct muster_lease *l)
{
    return l->state == MUSTER_LEASE_IDLE && l->script.wanted == MUSTER_LEASE_NOTHING &&
           l->record.release_at == MUSTER_NEVER;
}

bool muster_lease_rests(const struct muster_lease *l, muster_time now)
{
    if (l->state != MUSTER_LEASE_LEADING)
        return muster_lease_is_released(l);
    return !has_just_stalled(l, now) && l->record.release_at == MUSTER_NEVER;
}

muster_time muster_lease_actions_end(const struct muster_lease *l)
{
    return l->record.release_from;
}
