/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a work item that was refused because of the disk is not accepted later. */
#include "core/lease/voter_state.h"
#include "core/work/work.h"
#include "sim/musterd/check/check.h"

struct process {
    RING(uint64_t, 32) refused; /* hashes of the ids; 0: it was submitted again */
};

static uint64_t hash_of(struct muster_bytes id)
{
    return muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, id.at, id.size) | 1;
}

static uint64_t *find_refused(struct process *p, uint64_t id)
{
    for (uint64_t i = 0; i < RING_KEPT(&p->refused); i++)
        if (p->refused.at[i] == id)
            return &p->refused.at[i];
    return NULL;
}

/* An item that is submitted again is another item. */
HANDLER(on_command, struct process, p)
{
    struct muster_work_record item = {0};
    if (r->in_command.verb != MUSTER_VERB_WORK || p->refused.count == 0)
        return;
    (void)muster_work_record_submit(&item, r->data);
    uint64_t *old = find_refused(p, hash_of(muster_text_bytes(item.id)));
    if (old)
        *old = 0;
}

HANDLER(on_refused, struct process, p)
{
    if (r->work_refused.reason == MUSTER_WORK_REFUSED_DISK)
        *RING_ADD(&p->refused) = hash_of(muster_check_refused_id(r));
}

HANDLER_DOES(on_accepted, void, own,
             JUDGE(w, r, !find_refused(own, hash_of(r->data)),
                   "has taken up item %.*s (" X64
                   "), which it had refused: whoever submitted it may have had it done elsewhere",
                   (int)r->data.size, (const char *)r->data.at, r->work_accepted.intent))

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(WORK_REFUSED), on_refused},
    {NOTE(WORK_ACCEPTED), on_accepted},
    {0},
};

const struct muster_property muster_check_refused_work_void = {
    .name = "refused_work_void",
    .rule = "a work item that was refused because of the disk is not accepted later, nor run",
    .explain =
        "A refused client submits elsewhere, so a refusal must be final. A failed write may still "
        "have reached the disk, where a restart would find it. The submitter therefore durably "
        "voids the item before refusing it. Checked across restarts against what a process "
        "refused and accepted. A violation means that a refusal was sent before it was durable.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
