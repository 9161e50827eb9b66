/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses among the series that a scenario calls for: its `often` names the faults that mark them.
 * Such a series gets half of the plans, and is told nearly alone. */
#include "sim/fuzz/series.h"

#define FAULT(id) MUSTER_FAULT_BIT(id)
#define KEPT_MAX  2 /* drawn entries that stay beside the series */

static const struct {
    series_function *add;
    uint64_t marks;
    uint32_t weight;
} series[] = {
    {series_missed_handovers, FAULT(PARTITION) | FAULT(SWITCHOVER), 1},
    {series_failed_campaigns, FAULT(STORE_ANSWER) | FAULT(STORE_FORGET_SCRIPTS), 1},
    {series_record_of_the_past, FAULT(STORE_FAILOVER) | FAULT(STORE_LOSE_REPLY), 3},
    {series_late_heartbeats, FAULT(STORE_SLOW) | FAULT(CRASH), 1},
    {series_missed_restart, FAULT(CRASH) | FAULT(PAUSE), 1},
    {series_second_leader, FAULT(TWIN), 1},
    {series_short_of_memory, FAULT(STORE_EVICT) | FAULT(STORE_FLUSHALL), 1},
    {series_forgotten_leader, FAULT(PAUSE) | FAULT(STORE_EVICT), 2},
    {series_late_candidate, FAULT(PAUSE) | FAULT(STORE_EVICT), 1},
    {series_short_ttl, FAULT(RESTART) | FAULT(CLOCK_STORE), 1},
    {series_lost_leader, FAULT(CRASH) | FAULT(PARTITION), 4},
};
#define SERIES (sizeof series / sizeof series[0])

/* The series that these faults call for, a bit each. */
static uint64_t find_series(uint64_t often)
{
    uint64_t found = 0;
    for (uint32_t i = 0; i < SERIES; i++)
        found |= (uint64_t)((often & series[i].marks) == series[i].marks) << i;
    return found;
}

/* Draw the index of one of these series, by their weights. */
static uint32_t draw_series(uint64_t among, struct muster_random *r)
{
    uint32_t chosen = 0, sum = 0;
    for (uint32_t i = 0; i < SERIES; i++) {
        if ((among >> i & 1) == 0)
            continue;
        sum += series[i].weight;
        if (muster_random_below(r, sum) < series[i].weight)
            chosen = i;
    }
    return chosen;
}

/* The draws come from a generator of their own, so that the others do not depend on them. */
bool series_draw_often(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_random *r)
{
    struct muster_random own = {r->state ^ UINT64_C(0x589965cc75374cc3)};
    const uint32_t before = p->count;
    uint64_t untried = find_series(f->bounds.often);
    if (muster_random_below(&own, 2) != 0)
        return false;
    while (untried != 0 && p->count == before) {
        const uint32_t i = draw_series(untried, &own);
        untried &= ~(UINT64_C(1) << i);
        series[i].add(p, f, &own);
    }
    if (p->count == before)
        return false;
    const uint32_t kept = f->base->count + (uint32_t)muster_random_below(&own, KEPT_MAX + 1);
    if (kept < before) {
        memmove(&p->entry[kept], &p->entry[before], (p->count - before) * sizeof p->entry[0]);
        p->count -= before - kept;
    }
    return true;
}
