/* SPDX-License-Identifier: Apache-2.0 */
/* Varies the network and the timers of a whole run, and adds faults just after events. */
#include "sim/fuzz/strategy.h"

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

bool strategy_conditions(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_begin(p, f, t->seed), *r = &random;
    const struct period busy = draw_busy_period(p, f, r);
    const uint32_t least = p->count + f->bounds.low, most = p->count + f->bounds.high;
    if (plan_loses_data(f) && one_in(r, f->members > 1 ? 4 : 2))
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
    return true;
}
