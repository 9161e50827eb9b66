/* SPDX-License-Identifier: Apache-2.0 */
/* Faults that strike just after events. */
#include "sim/fuzz/adaptive.h"

#include "sim/fuzz/plan/plan_inside.h"

/* Choose a family first, so that the many kinds of Redis and disk faults do not dominate. */
static uint32_t draw_kind(muster_fault_set among, struct muster_random *r)
{
    static const muster_fault_set families[] = {
        FAULT(CRASH),
        FAULT(PARTITION),
        TAKES_DOWN,
        FAULT(PAUSE) | FAULT(SLOW),
        FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY) | FAULT(LINK),
        STORE_FAULTS,
        MUSTER_FAULT_SET_ALL & ~STORE_FAULTS,
    };
    uint64_t present = 0;
    for (uint32_t i = 0; i < sizeof families / sizeof *families; i++)
        present |= (families[i] & among) ? UINT64_C(1) << i : 0;
    const muster_fault_set family = families[draw_bit(r, present)];
    return draw_bit(r, family & among);
}

/* Within a round trip, up to a timeout, or beyond one. Short faults rarely repay the cost of
 * running real programs. */
static muster_dur draw_duration(const struct muster_plan_frame *f, struct muster_random *r)
{
    const muster_dur trip = plan_round_trip(f), timeout = draw_timeout(f, r);
    switch (below(r, f->real_programs ? 8 : 4)) {
    case 0:
        return draw_bounded(f, trip / 8, 2 * trip, r);
    case 1:
        return draw_bounded(f, trip, timeout, r);
    case 2:
        return draw_bounded(f, timeout / 2, 3 * timeout, r);
    default:
        return draw_bounded(f, timeout, 12 * timeout, r);
    }
}

/* Append a fault of the event's node or of its peer, just after the event. Null if none fits. */
static struct muster_plan_entry *add_after(struct muster_plan *p, const struct muster_plan_frame *f,
                                           uint32_t fault, struct muster_sampled_event event,
                                           struct muster_random *r)
{
    if (fault == MUSTER_FAULT_NONE || plan_room(p) == 0)
        return NULL;
    struct muster_plan_entry *e = &p->entry[p->count];
    const bool hits_peer = event.peer < f->members && one_in(r, 4);
    uint32_t node = hits_peer ? event.peer : event.node;
    if (!muster_member_set_has(plan_members(f), node) || one_in(r, 8))
        node = draw_index(f, r);
    *e = (struct muster_plan_entry){.fault = (uint8_t)fault};
    e->when.at = (event.at / MUSTER_MICROSECOND + 1) * MUSTER_MICROSECOND;
    if (plan_fault_lasts(fault))
        e->lasts = draw_duration(f, r);
    const bool may_use_roles = one_in(r, f->baseline->has_leader ? 3 : 8);
    if (!(may_use_roles ? entry_draw_what(e, p, f, r)
                        : entry_hit(e, p, f, node, hits_peer ? event.node : event.peer, r)))
        return NULL;
    p->count++;
    return e;
}

muster_dur draw_lag(const struct muster_plan_frame *f, struct muster_random *r)
{
    const muster_dur trip = plan_round_trip(f);
    return one_in(r, 2) ? 0 : draw_length(r, trip / 16, trip);
}

/* With another seed and other faults, the baseline's events happen at other times and nodes. So
 * the fault waits for the next event of that kind. */
static void add_triggered(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t fault,
                          struct muster_random *r)
{
    const struct muster_sampled_event *seen = muster_sample_pick(&f->baseline->events, r);
    if (!seen || fault == MUSTER_FAULT_RESTART) {
        plan_add_drawn(p, f, fault, r);
        return;
    }
    struct muster_sampled_event event = *seen;
    const muster_dur timeout = draw_timeout(f, r);
    const bool is_starting = f->real_programs && event.at < f->baseline->settled;
    const bool waits = is_starting ? one_in(r, 8) : !one_in(r, 3);
    if (is_starting ? !waits : one_in(r, 4))
        event.at = muster_time_max(draw_time(p, r), is_starting ? f->baseline->settled : 0);
    else
        event.at = muster_time_since(event.at + muster_random_below(r, 2 * timeout), timeout);
    if (one_in(r, 4))
        event.node = (uint16_t)draw_index(f, r);
    struct muster_plan_entry *e = add_after(p, f, fault, event, r);
    if (!e || !waits)
        return;
    e->when.event = event.kind;
    e->when.of = (uint16_t)(event.node + 1);
    e->when.then = draw_lag(f, r);
    e->when.whenever = e->lasts > 0 && !f->real_programs && one_in(r, 3);
    if (e->when.whenever)
        e->when.until = e->when.at + FIRINGS_MAX * e->lasts;
}

void plan_add_aimed(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t count,
                    struct muster_random *r)
{
    muster_fault_set enabled = f->bounds.often_kinds & p->allowed;
    for (uint32_t kinds = 1 + below(r, 4); kinds > 0; kinds--)
        enabled |= muster_fault_only(draw_kind(plan_relevant(p, f), r));
    for (; count > 0; count--)
        add_triggered(p, f, draw_bit(r, enabled), r);
}

void plan_inherit(struct muster_plan *p, const struct muster_plan *from, uint64_t seed)
{
    muster_plan_copy(p, from);
    p->seed = seed;
    p->first_seed = muster_plan_first_seed(from);
    p->keeps_seed = true;
}
