/* SPDX-License-Identifier: Apache-2.0 */
/* The order of a plan's timeline, in which generated entries lie between the scenario's own. */
#include "sim/fuzz/plan/plan_inside.h"

uint32_t plan_position(const struct muster_plan *p, uint32_t index)
{
    assert(index < p->count && p->entry[index].given_after <= p->given.count);
    return index + p->given.count - p->entry[index].given_after;
}

uint32_t plan_generated_before(const struct muster_plan *p, uint32_t position)
{
    uint32_t count = 0;
    while (count < p->count && plan_position(p, count) < position)
        count++;
    return count;
}

const struct muster_plan_entry *plan_at(const struct muster_plan *p, uint32_t position)
{
    assert(position < plan_size(p));
    const uint32_t i = plan_generated_before(p, position);
    if (i < p->count && plan_position(p, i) == position)
        return &p->entry[i];
    return p->given.is_sorted ? p->given.by_time[position - i] : &p->given.entry[position - i];
}

void plan_sort(struct muster_plan *p)
{
    const struct muster_plan_entry *const *given = p->given.by_time;
    p->given.is_sorted = true;
    for (uint32_t i = 0; i < p->count; i++) {
        struct muster_plan_entry e = p->entry[i];
        uint32_t at = i, before = p->given.count - e.given_after;
        while (before > 0 && given[before - 1]->when.at > e.when.at)
            before--;
        while (before < p->given.count && given[before]->when.at < e.when.at)
            before++;
        e.given_after = p->given.count - before;
        for (; at > 0 && p->entry[at - 1].when.at > e.when.at; at--)
            p->entry[at] = p->entry[at - 1];
        p->entry[at] = e;
    }
}
