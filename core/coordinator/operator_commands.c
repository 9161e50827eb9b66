/* SPDX-License-Identifier: Apache-2.0 */
/* Operators' commands about the leadership: see operator_commands.h. */
#include "core/coordinator/operator_commands.h"
#include "core/coordinator/reelection.h"

#include <assert.h>

static void refuse(struct muster_effects *out, enum muster_refusal refusal, const char *successor)
{
    muster_put_note_text(out, MUSTER_NOTE_HANDOVER_REFUSED, successor, refusal);
}

static void accept(const struct muster_redis_coordinator *c, bool planned, const char *successor,
                   struct muster_effects *out)
{
    const struct muster_pair *pair = &c->lease.pair;
    muster_put_note_text(out, MUSTER_NOTE_HANDOVER, successor, pair->epoch, pair->attempt, planned);
}

bool operator_can_follow(const struct muster_redis_coordinator *c, muster_time now, uint32_t index,
                         enum muster_refusal *ret_refusal)
{
    const struct muster_member_record *r = &c->members.at[index].record;
    if (!muster_electorate_has(c->place, MUSTER_ELECTORATE_NOW, index))
        *ret_refusal = MUSTER_REFUSAL_NO_VOTER;
    else if (index == c->place->index)
        *ret_refusal = MUSTER_REFUSAL_LEADS_ALREADY;
    else if (muster_redis_is_witness(c, index))
        *ret_refusal = MUSTER_REFUSAL_WITNESS;
    else if (muster_redis_lacks_program(c, index))
        *ret_refusal = MUSTER_REFUSAL_NO_PROGRAM;
    else if (!muster_redis_hears(c, now, index) || r->state != MUSTER_MEMBER_ACTIVE)
        *ret_refusal = MUSTER_REFUSAL_NOT_LIVE;
    else if (r->electorate != c->lease.electorate.digest ||
             (!c->lease.trusts_store && !muster_pair_equal(r->promise, c->lease.pair)))
        *ret_refusal = MUSTER_REFUSAL_NOT_READY;
    else
        return true;
    return false;
}

static void begin_handover(struct muster_redis_coordinator *c, uint32_t successor,
                           enum muster_lost reason)
{
    c->yielding = true;
    c->yields_for = reason;
    c->successor = successor;
}

void operator_fail_over(struct muster_redis_coordinator *c, uint32_t successor,
                        struct muster_effects *out)
{
    begin_handover(c, successor, MUSTER_LOST_UNHEALTHY);
    accept(c, true, c->place->names[successor], out);
}

void operator_hand_over(struct muster_redis_coordinator *c, uint32_t successor)
{
    begin_handover(c, successor, MUSTER_LOST_STUCK);
}

void operator_reelect(struct muster_redis_coordinator *c, struct muster_effects *out)
{
    begin_handover(c, c->place->index, MUSTER_LOST_REELECTION);
    accept(c, true, c->place->names[c->place->index], out);
}

static void hand_to_next(struct muster_redis_coordinator *c, muster_time now,
                         enum muster_lost reason, struct muster_effects *out)
{
    enum muster_refusal refusal;
    for (uint32_t i = 1; i < c->place->voters && !c->yielding; i++) {
        const uint32_t next = (c->place->index + i) % c->place->voters;
        if (!operator_can_follow(c, now, next, &refusal))
            continue;
        begin_handover(c, next, reason);
        accept(c, true, c->place->names[next], out);
    }
}

void operator_give_up(void *self, muster_time now, struct muster_effects *out)
{
    struct muster_redis_coordinator *c = self;
    assert(c->lease.state == MUSTER_LEASE_LEADING); /* else the program was told to stop */
    hand_to_next(c, now, MUSTER_LOST_PROGRAM, out);
}

void operator_make_way(struct muster_redis_coordinator *c, muster_time now,
                       struct muster_effects *out)
{
    if (c->lease.others.have_program && !c->lease.draining && muster_lease_leads(&c->lease, now))
        hand_to_next(c, now, MUSTER_LOST_NO_PROGRAM, out);
}

static void switch_over(struct muster_redis_coordinator *c, muster_time now,
                        struct muster_bytes name, struct muster_effects *out)
{
    enum muster_refusal refusal;
    uint32_t index = 0;
    while (index < c->place->count && !muster_text_equal(name, c->place->names[index]))
        index++;
    if (index == c->place->count) {
        refuse(out, MUSTER_REFUSAL_NO_MEMBER, NULL);
        return;
    }
    if (!operator_can_follow(c, now, index, &refusal)) {
        refuse(out, refusal, c->place->names[index]);
        return;
    }
    begin_handover(c, index, MUSTER_LOST_SWITCHOVER);
    accept(c, true, c->place->names[index], out);
}

static void step_down(struct muster_redis_coordinator *c, muster_time now,
                      struct muster_effects *out)
{
    c->yielding = false;
    accept(c, false, NULL, out);
    muster_lease_hand_over(&c->lease, now, MUSTER_LOST_STEP_DOWN, NULL, c->cfg->stop_time, out);
}

bool operator_command(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct muster_redis_coordinator *c = self;
    bool leads = muster_lease_takes_orders(&c->lease, in->now);
    switch (in->command.verb) {
    case MUSTER_VERB_STEP_DOWN:
    case MUSTER_VERB_SWITCHOVER:
        if (!leads)
            refuse(out, MUSTER_REFUSAL_NOT_LEADER, NULL);
        else if (in->command.verb == MUSTER_VERB_STEP_DOWN)
            step_down(c, in->now, out);
        else
            switch_over(c, in->now, in->data, out);
        return true;
    default:
        return false;
    }
}

void operator_yield(void *self, muster_time now, struct muster_effects *out)
{
    struct muster_redis_coordinator *c = self;
    enum muster_refusal refusal;
    assert(c->yielding);
    operator_advance(c, out);
    if (!c->yielding)
        return;
    c->yielding = false;
    if (operator_can_follow(c, now, c->successor, &refusal) ||
        (c->yields_for == MUSTER_LOST_REELECTION && reelection_would_succeed(c, now)))
        muster_lease_hand_over(&c->lease, now, c->yields_for, c->place->names[c->successor], 0,
                               out);
    else
        refuse(out, refusal, c->place->names[c->successor]); /* this member goes on leading */
}

void operator_advance(struct muster_redis_coordinator *c, struct muster_effects *out)
{
    if (!c->yielding || c->lease.state == MUSTER_LEASE_LEADING)
        return;
    c->yielding = false;
    refuse(out, MUSTER_REFUSAL_ENDED, c->place->names[c->successor]);
}
