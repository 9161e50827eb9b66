/* SPDX-License-Identifier: Apache-2.0 */
/* The leader's decision about a record: see work_leader.h. */
#include "core/work/work_leader.h"

#include "core/recovery/claimed_periods.h"
#include "core/work/work_assignment.h"
#include "core/work/work_claim.h"

/* The parameters of a claim may begin with "seconds=N". */
static struct muster_claimed_period period_of(const struct muster_work_record *r, muster_time now)
{
    struct muster_bytes rest = muster_text_bytes(r->params), key;
    uint64_t seconds;
    if (!muster_text_split(&rest, '=', &key) || !muster_text_equal(key, "seconds") ||
        !muster_text_take_u64(&rest, UINT64_MAX, &seconds))
        seconds = 0;
    return muster_period_of(r->id, r->intent, seconds, now);
}

static bool end_claim(const struct muster_work_record *r, enum muster_result result,
                      struct muster_work_record *ret_next)
{
    muster_work_record_copy(ret_next, r);
    ret_next->state = MUSTER_WORK_DONE;
    ret_next->result = result;
    return true;
}

static bool refuse_claim(const struct muster_work_record *r, enum muster_work_refusal reason,
                         struct muster_work_record *ret_next)
{
    (void)end_claim(r, MUSTER_RESULT_FAILED, ret_next);
    ret_next->epoch = reason;
    return true;
}

static bool can_store(const struct muster_work_turn *t)
{
    return t->ledger == MUSTER_WORK_LEDGER_READY && !t->standing->lacks_holders;
}

static enum muster_work_refusal why_no_room(const struct muster_work_turn *t,
                                            const struct muster_claimed_period *claim)
{
    const struct muster_claimed_period *merged = muster_periods_merged_into(t->periods, claim);
    if (!merged || merged->until <= t->now)
        return MUSTER_WORK_REFUSED_LEDGER_FULL;
    return merged->length > 0 ? MUSTER_WORK_REFUSED_MERGED : MUSTER_WORK_REFUSED_MERGED_ANY;
}

/* True: the offered claim cannot have its period, and *ret_next says so. Reserves nothing. */
static bool is_denied(const struct muster_work_turn *t, const struct muster_work_record *r,
                      struct muster_work_record *ret_next)
{
    if (!can_store(t))
        return refuse_claim(r, MUSTER_WORK_REFUSED_NO_LEDGER, ret_next);
    const struct muster_claimed_period claim = period_of(r, t->now);
    struct muster_claimed_periods trial = *t->periods;
    switch (muster_periods_reserve(&trial, t->now, &claim)) {
    case MUSTER_PERIOD_RESERVED:
        break;
    case MUSTER_PERIOD_TAKEN:
        return end_claim(r, MUSTER_RESULT_CANCELLED, ret_next);
    case MUSTER_PERIOD_CLOSED:
        return refuse_claim(r, MUSTER_WORK_REFUSED_CLOSED, ret_next);
    case MUSTER_PERIOD_FORGOTTEN:
        return refuse_claim(r, MUSTER_WORK_REFUSED_FORGOTTEN, ret_next);
    case MUSTER_PERIOD_NO_ROOM:
        return refuse_claim(r, why_no_room(t, &claim), ret_next);
    }
    return false;
}

/* Reserve the period, which is noted as a further assignment. WORK_PUT: a majority has stored it.
 * WORK_REMOVE: the claim cannot have it. */
static enum work_change store_period(const struct muster_work *w, struct muster_work_turn *t,
                                     const struct muster_work_record *r)
{
    const struct muster_claimed_period claim = period_of(r, t->now);
    if (!can_store(t))
        return WORK_REMOVE;
    if (!muster_periods_has(t->periods, &claim)) {
        if (muster_periods_reserve(t->periods, t->now, &claim) != MUSTER_PERIOD_RESERVED)
            return WORK_REMOVE;
        work_note(t->out, MUSTER_NOTE_WORK_ASSIGNED, r->intent, r->number, t->standing->epoch,
                  work_member(w, r->submitter), r->id);
    }
    const bool is_stored = muster_periods_settle(t->periods, &claim, t->standing->ledger_stored);
    return is_stored ? WORK_PUT : WORK_KEEP;
}

static enum work_change lead_offer(struct muster_work *w, struct muster_work_turn *t,
                                   const struct muster_work_record *r,
                                   struct muster_work_record *ret_next)
{
    if (is_denied(t, r, ret_next))
        return WORK_PUT;
    if (!work_has_caller(w, t, r) || !work_assign(w, t, r, ret_next))
        return WORK_KEEP;
    ret_next->result = WORK_PENDING;
    return WORK_PUT;
}

static enum work_change lead_claim(struct muster_work *w, struct muster_work_turn *t,
                                   const struct muster_work_record *r,
                                   struct muster_work_record *ret_next)
{
    const struct muster_claimed_period claim = period_of(r, t->now);
    const uint64_t stored = t->standing->ledger_stored;
    const bool has_table = t->ledger == MUSTER_WORK_LEDGER_READY;
    if (t->ledger == MUSTER_WORK_LEDGER_AWAITED)
        return WORK_KEEP;
    if (work_is_withdrawn_claim(r)) {
        if (!has_table || r->number == 1)
            return WORK_REMOVE;
        muster_periods_release(t->periods, &claim);
        return muster_periods_settle(t->periods, &claim, stored) ? WORK_REMOVE : WORK_KEEP;
    }
    const bool has_period = has_table && muster_periods_has(t->periods, &claim);
    if (work_is_abandoned(w, t, r)) {
        if (!has_period || r->state == MUSTER_WORK_DONE)
            return WORK_REMOVE;
        (void)end_claim(r, MUSTER_RESULT_UNKNOWN, ret_next); /* the store may have lost its grant */
        return WORK_PUT;
    }
    if (r->state == MUSTER_WORK_OFFERED)
        return lead_offer(w, t, r, ret_next);
    if (work_assign(w, t, r, ret_next))
        return WORK_PUT;
    if (!work_is_pending_claim(r) || work_awaits_assignee(w, t, r) || !work_has_caller(w, t, r))
        return WORK_KEEP;
    muster_work_record_copy(ret_next, r);
    ret_next->result = WORK_STORED;
    return store_period(w, t, r);
}

enum work_change work_lead(struct muster_work *w, struct muster_work_turn *t,
                           const struct muster_work_record *r, struct muster_work_record *ret_next)
{
    if (work_is_claim(r))
        return lead_claim(w, t, r, ret_next);
    if (work_is_abandoned(w, t, r))
        return WORK_REMOVE;
    return work_assign(w, t, r, ret_next) ? WORK_PUT : WORK_KEEP;
}
