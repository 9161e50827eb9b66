/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the policy's clock: see situation_truth.h. */
#include "sim/musterd/check/situation/situation_truth.h"

static void check_pace(const struct situation_check *x, const struct last_decision *last)
{
    const muster_dur passed = x->node->now - last->lease_clock;
    const muster_dur shown = muster_time_since(x->s->now, last->now);
    DEMAND(x, x->s->now >= last->now && shown <= passed + ROUNDING && passed <= shown + ROUNDING,
           SECONDS " have passed since its last decision, but it is " SECONDS, SECONDS_OF(shown),
           SECONDS_OF(passed));
}

static void check_bounds(const struct situation_check *x, const struct clock_bounds *b,
                         muster_dur setback)
{
    const muster_time now = x->s->now;
    DEMAND(x, now + ROUNDING >= b->floor,
           "the time is " SECONDS " earlier than a change of leader may make it",
           SECONDS_OF(b->floor - now));
    /* The clocks of two members also drift apart while the ledger is not written. */
    const muster_dur passed = x->now - b->read_at;
    const muster_time ceiling =
        b->reading + situation_stretch(x->config, passed + 2 * setback) - 2 * setback;
    DEMAND(x, b->reading == 0 || now <= ceiling,
           "the time is " SECONDS " later than it can be", SECONDS_OF(now - ceiling));
}

/* A leader can promise nothing for the time in which the voters do not store its ledger. */
static void raise_bounds(const struct situation_check *x, const struct last_decision *last,
                         struct clock_bounds *b, muster_dur setback)
{
    const struct muster_ledger_version v = x->node->kind->ledger(x->node->coordinator)->version;
    if (v.epoch == x->standing.epoch && v.count <= x->standing.ledger_stored &&
        muster_ledger_is_newer(v, b->stored)) {
        b->stored = v;
        b->reading = x->s->now;
        b->read_at = x->now;
    }
    if (v.epoch == b->stored.epoch && v.count == b->stored.count)
        b->floor = muster_time_max(muster_time_max(b->floor, last->changed_state),
                                   muster_time_since(last->now, setback));
}

void situation_check_clock(const struct situation_check *x)
{
    const struct true_cluster *c = muster_shared(x->w);
    struct last_decision *last = &situation_member(x->w, x->leader)->decision;
    struct clock_bounds *b = &situation_member(x->w, muster_check_cluster(x->w, x->leader))->clock;
    const muster_dur setback = MUSTER_POLICY_CLOCK_LEASES * x->config->lease_ttl;
    if (last->epoch == x->standing.epoch) {
        check_pace(x, last);
    } else {
        *last = (struct last_decision){.epoch = x->standing.epoch};
        if (x->s->state_lost) /* and the clock with it */
            *b = (struct clock_bounds){0};
    }
    if (muster_check_hands_on(x->w, x->leader) && !c->has_clock_step && !c->has_lost_data) {
        check_bounds(x, b, setback);
        raise_bounds(x, last, b, setback);
    }
    last->now = x->s->now;
    last->lease_clock = x->node->now;
}
