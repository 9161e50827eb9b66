/* SPDX-License-Identifier: Apache-2.0 */
/* Branches of a plan: the same run up to an instant, and from there other faults and other luck. */
#include "sim/fuzz/plan_inside.h"

#define ADDED_MAX 4 /* entries that a branch adds */

static uint32_t changes_before(const struct muster_plan *p, muster_time at)
{
    uint32_t n = 0;
    while (n < p->change_count && p->change[n].at < at)
        n++;
    return n;
}

bool muster_plan_can_branch(const struct muster_plan *p, muster_time at)
{
    return !p->orders_events && at >= p->first && at < p->calm &&
           changes_before(p, at) < MUSTER_PLAN_CHANGES_MAX;
}

static void remove_entries_from(struct muster_plan *p, muster_time at)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < p->count; i++)
        if (p->entry[i].pinned || p->entry[i].at < at)
            p->entry[kept++] = p->entry[i];
    p->count = kept;
}

/* Half of the faults are of a kind that has led to the state: such a kind matters there. */
static uint32_t draw_fault(const struct muster_plan *p, struct muster_random *r)
{
    uint64_t used = 0;
    for (uint32_t i = 0; i < p->count; i++)
        used |= UINT64_C(1) << p->entry[i].fault;
    used &= p->allowed;
    return draw_bit(r, used != 0 && one_in(r, 2) ? used : p->allowed);
}

/* Add an entry soon after `after`, while the state of that instant may last. Returns its time. */
static muster_time add_entry_after(struct muster_plan *p, const struct muster_plan_frame *f,
                                   muster_time after, struct muster_random *r)
{
    const uint32_t fault = draw_fault(p, r);
    const muster_time at = after + draw_length(r, MUSTER_MICROSECOND, 8 * p->pace);
    if (!plan_add_drawn(p, f, fault, r))
        return after;
    p->entry[p->count - 1].at = at;
    return at;
}

void muster_plan_branch(struct muster_plan *p, const struct muster_plan_frame *f,
                        const struct muster_plan *from, muster_time at, uint64_t seed)
{
    struct muster_random random = {seed * UINT64_C(0xd6e8feb86659fd93) + 3}, *r = &random;
    assert(muster_plan_can_branch(from, at));
    muster_plan_copy(p, from);
    p->first_seed = muster_plan_first_seed(from);
    p->seed = seed;
    p->change_count = changes_before(from, at);
    p->change[p->change_count++] = (struct muster_luck_change){at, seed};
    if (one_in(r, 2))
        remove_entries_from(p, at);
    for (uint64_t left = 1 + muster_random_below(r, ADDED_MAX); left > 0; left--)
        at = add_entry_after(p, f, at, r);
    plan_repair(p);
}
