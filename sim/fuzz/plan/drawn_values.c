/* SPDX-License-Identifier: Apache-2.0 */
/* Draws the numbers, lengths and names that every part of a plan is made of. */
#include "sim/fuzz/plan/plan_inside.h"

#include <assert.h>

uint64_t draw_wide(struct muster_random *r, uint64_t low, uint64_t high)
{
    assert(low > 0);
    if (high <= low)
        return low;
    uint32_t first = 63 - (uint32_t)__builtin_clzll(low);
    uint32_t last = 63 - (uint32_t)__builtin_clzll(high);
    uint32_t order = (uint32_t)muster_random_between(r, first, last);
    uint64_t from = UINT64_C(1) << order, to = order < 63 ? from * 2 - 1 : UINT64_MAX - 1;
    return muster_random_between(r, from > low ? from : low, to < high ? to : high);
}

uint32_t draw_bit(struct muster_random *r, muster_fault_set set)
{
    uint32_t n = muster_fault_set_size(set);
    if (n == 0)
        return 0;
    for (uint64_t skip = muster_random_below(r, n); skip > 0; skip--)
        set &= set - 1;
    return muster_fault_first(set);
}

muster_dur draw_length(struct muster_random *r, muster_dur low, muster_dur high)
{
    uint64_t us = draw_wide(r, low / MUSTER_MICROSECOND + 1, high / MUSTER_MICROSECOND + 1);
    return us >= 100000 ? us / 1000 * MUSTER_MILLISECOND : us * MUSTER_MICROSECOND;
}

muster_dur draw_stay(const struct muster_plan_frame *f, muster_dur low, muster_dur high,
                     struct muster_random *r)
{
    const muster_dur longest = f->bounds.longest;
    return draw_length(r, muster_time_min(low, longest), muster_time_min(high, longest));
}

struct muster_member_set plan_members(const struct muster_plan_frame *f)
{
    return muster_member_set_common(f->bounds.named, muster_member_set_first(f->members));
}

bool is_everybody(const struct muster_plan_frame *f)
{
    return muster_member_set_count(plan_members(f)) == f->members;
}

uint32_t draw_index(const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_member_set members = plan_members(f);
    const uint32_t count = muster_member_set_count(members);
    return count > 0 ? muster_member_set_at(members, (uint32_t)muster_random_below(r, count)) : 0;
}

const char *draw_member(const struct muster_plan_frame *f, struct muster_random *r)
{
    return f->names[draw_index(f, r)];
}

const char *draw_anomaly(const struct muster_plan *p, struct muster_random *r)
{
    return p->anomaly[muster_random_below(r, p->anomalies)];
}

const char *draw_phase(const struct muster_plan *p, struct muster_random *r)
{
    return p->phase[muster_random_below(r, p->phases)];
}
