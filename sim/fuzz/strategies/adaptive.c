/* SPDX-License-Identifier: Apache-2.0 */
/* Generates and mutates inputs whose faults strike just after events. */
#include "sim/fuzz/adaptive.h"

#include "sim/fuzz/plan_inside.h"

#define FIRINGS_MAX 64 /* of an entry with `whenever`: a crash loop is slow to simulate */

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

static muster_dur draw_lag(const struct muster_plan_frame *f, struct muster_random *r)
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

/* ---- conditions of a whole run ---- */

/* The next entry, not yet counted; null if the plan is full or does not allow the fault. */
static struct muster_plan_entry *next_entry(struct muster_plan *p, uint8_t fault, muster_time at)
{
    if (!(p->allowed >> fault & 1) || plan_room(p) == 0)
        return NULL;
    p->entry[p->count] =
        (struct muster_plan_entry){.fault = fault,
                                   .when.at = at / MUSTER_MICROSECOND * MUSTER_MICROSECOND};
    return &p->entry[p->count];
}

struct period {
    muster_time from;
    muster_dur length;
};

/* Mostly the time in which the baseline had traffic, plus a few timeouts. Beyond that, a system
 * that would have finished only retries. */
static struct period draw_busy_period(const struct muster_plan *p,
                                      const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_baseline *b = f->baseline;
    const muster_time from = muster_time_max(p->first, f->real_programs ? b->settled : 0);
    const muster_time end = b->last_traffic <= from || f->real_programs || one_in(r, 32)
                                ? p->calm
                                : muster_time_min(b->last_traffic, p->calm);
    const muster_dur busy = muster_time_since(end, from), timeout = draw_timeout(f, r);
    const muster_dur length = draw_bounded(f, busy + timeout, busy + 4 * timeout, r);
    return (struct period){muster_random_between(r, from, muster_time_since(end, length)), length};
}

/* Network conditions are a timeline entry, so that they end before liveness is checked. */
static void vary_network(struct muster_plan *p, const struct muster_plan_frame *f, const char *to,
                         struct period busy, struct muster_random *r)
{
    struct muster_plan_entry *e = next_entry(p, MUSTER_FAULT_LINK, busy.from);
    if (!e)
        return;
    e->lasts = busy.length;
    const char *from = is_everybody(f) ? "all" : draw_member(f, r);
    p->count += entry_degrade(e, f, from, to, r);
}

/* Randomized timers keep nodes from competing. After a pause of all nodes, they fire at once. */
static void align_timers(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct period busy, struct muster_random *r)
{
    const muster_dur timeout = muster_durations_longest(&f->baseline->timeouts);
    const bool later = one_in(r, 4);
    const muster_dur lag = later ? muster_random_below(r, busy.length) : plan_round_trip(f);
    struct muster_plan_entry *e = next_entry(p, MUSTER_FAULT_PAUSE, busy.from + lag);
    if (!e || timeout == 0 || !is_everybody(f))
        return;
    e->lasts = draw_bounded(f, timeout, timeout + timeout / 4, r);
    p->count += ENTRY_SET(e, WORD("pause", "all"));
}

/* One node loses power each time it has told others something, and is back at once. This shows
 * whether it had made that durable. */
static void reboot_repeatedly(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct period busy, struct muster_random *r)
{
    const muster_dur trip = plan_round_trip(f), span = FIRINGS_MAX * trip;
    const struct muster_sampled_event *seen = muster_sample_pick(&f->baseline->events, r);
    const muster_dur lag = muster_random_between(r, 0, muster_time_since(busy.length, span));
    struct muster_plan_entry *e = next_entry(p, MUSTER_FAULT_CRASH, busy.from + lag);
    if (!e || !seen)
        return;
    const uint32_t node = draw_index(f, r);
    e->when.event = seen->kind >= MUSTER_EVENT_NOTE || !f->baseline->sends
                        ? seen->kind
                        : MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND;
    e->when.of = (uint16_t)(node + 1);
    e->when.whenever = true;
    e->when.until = e->when.at + span / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    e->lasts = draw_bounded(f, trip / 4, 2 * trip, r);
    p->count += ENTRY_SET(e, WORD("crash", f->names[node]));
}

void muster_plan_adapt(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t seed)
{
    struct muster_random random = plan_begin(p, f, seed), *r = &random;
    const struct period busy = draw_busy_period(p, f, r);
    const uint32_t least = p->count + f->bounds.low, most = p->count + f->bounds.high;
    plan_add_power_loss(p, f, most, r);
    if (f->baseline->sends && f->members > 1 && (f->bounds.high > 1 || one_in(r, 2)) &&
        (p->count < most || !f->real_programs))
        vary_network(p, f, "all", busy, r);
    if (f->baseline->uses_store && p->count + 1 < most)
        vary_network(p, f, "store", busy, r);
    if (p->count < most && one_in(r, f->real_programs ? 8 : 2))
        align_timers(p, f, busy, r);
    if (p->count < most && !f->real_programs && one_in(r, 5))
        reboot_repeatedly(p, f, busy, r);
    /* More faults often stop the system before a race can happen. */
    const bool has_races = f->baseline->sends && !f->real_programs && (p->allowed & FAULT(LINK));
    uint64_t total = p->count;
    if (!has_races || one_in(r, 2))
        total += draw_wide(r, f->bounds.low, f->bounds.high);
    total = total < least ? least : total > most ? most : total;
    plan_add_aimed(p, f, total - p->count, r);
    plan_finish(p, f, r);
}

/* ---- mutation ---- */

void plan_inherit(struct muster_plan *p, const struct muster_plan *from, uint64_t seed)
{
    muster_plan_copy(p, from);
    p->seed = seed;
    p->first_seed = muster_plan_first_seed(from);
    p->keeps_seed = true;
}

static void remove_one(struct muster_plan *p, struct muster_random *r)
{
    const uint32_t i = below(r, p->count);
    plan_remove_entries(p, i, i + 1);
}

void muster_plan_extend(struct muster_plan *p, const struct muster_plan_frame *f,
                        const struct muster_plan *from, const struct muster_event_sample *events,
                        uint64_t seed)
{
    struct muster_random random = plan_generator(seed), *r = &random;
    plan_inherit(p, from, seed);
    if (events->count == 0 || one_in(r, 4)) {
        p->keeps_seed = false;
        p->change_count = 0;
    }
    for (uint32_t left = 1 + below(r, 2); left > 0; left--) {
        if (p->count >= f->bounds.high)
            remove_one(p, r);
        const uint32_t fault = draw_kind(plan_relevant(p, f), r);
        if (!p->keeps_seed || fault == MUSTER_FAULT_RESTART) {
            add_triggered(p, f, fault, r);
            continue;
        }
        struct muster_sampled_event event = *muster_sample_pick(events, r);
        event.at += draw_lag(f, r);
        (void)add_after(p, f, fault, event, r);
    }
    plan_repair(p);
}
