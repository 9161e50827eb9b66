/* SPDX-License-Identifier: Apache-2.0 */
/* This member's own leader record: what it has sent, and what stands in the store as far as it
 * knows. */
#include "core/lease/lease_parts.h"

#include <assert.h>

bool lease_wrote(const struct muster_lease *l, const struct muster_leader_record *r)
{
    return muster_incarnation_equal(r->incarnation, l->incarnation);
}

bool lease_is_current(const struct muster_lease *l, const struct muster_leader_record *r)
{
    return lease_wrote(l, r) && !r->released && r->pair.attempt == l->pair.attempt;
}

void lease_remember_record(struct muster_lease *l, struct muster_bytes text)
{
    assert(text.size < sizeof l->record.text);
    memcpy(l->record.text, text.at, text.size);
    l->record.text[text.size] = 0;
    l->record.is_known = true;
    l->record.is_lost = false;
}

void lease_forget_record(struct muster_lease *l)
{
    l->record.is_known = l->record.is_lost = false;
    l->record.text[0] = 0;
}

void lease_want_release(struct muster_lease *l, muster_time at)
{
    l->record.release_at = l->record.is_known ? at : MUSTER_NEVER;
}

/* ---- when renewals were sent ---- */

void lease_remember_sending(struct muster_lease *l, uint64_t counter, muster_time at)
{
    l->leader.sent[counter % MUSTER_LEASE_SENDS].counter = counter;
    l->leader.sent[counter % MUSTER_LEASE_SENDS].at = at;
}

/* When this counter was sent; false when that is forgotten, which is as if it never was. */
bool lease_sent_at(const struct muster_lease *l, uint64_t counter, muster_time *at)
{
    if (counter > l->leader.counter ||
        l->leader.sent[counter % MUSTER_LEASE_SENDS].counter != counter)
        return false;
    *at = l->leader.sent[counter % MUSTER_LEASE_SENDS].at;
    return true;
}
