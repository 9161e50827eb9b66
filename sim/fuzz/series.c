/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses among the series that most other faults would spoil. A plan gets at most one of them, and
 * then often drops its other faults. The fewer of these series a plan allows, the more often it
 * gets each. */
#include "sim/fuzz/series.h"

#define ONE_IN   4 /* plans gets such a series */
#define KEPT_MAX 2 /* drawn entries that stay beside a series which has dropped the others */

/* A series that few plans allow, or that seldom hits its moment, has more weight. */
static const struct {
    series_function *add;
    uint32_t weight;
} delicate[] = {
    {series_torn_ledger, 4},       {series_lost_ledger, 1},      {series_short_life, 1},
    {series_missed_crashes, 1},    {series_missed_restart, 8},   {series_evicted_settings, 8},
    {series_late_informant, 16},   {series_failed_campaigns, 2}, {series_late_release, 2},
    {series_late_heartbeats, 1},   {series_short_ttl, 12},       {series_record_of_the_past, 4},
    {series_foreign_cluster, 1},   {series_worse_storm, 4},      {series_clock_set_right, 2},
    {series_stopped_candidate, 2},
};
#define DELICATE (sizeof delicate / sizeof delicate[0])

/* Draw the index of one of these series, by their weights. */
static uint32_t draw_series(uint64_t among, struct muster_random *r)
{
    uint32_t chosen = 0, sum = 0;
    for (uint32_t i = 0; i < DELICATE; i++)
        if ((among >> i & 1) != 0 && draw_replaces(&sum, delicate[i].weight, r))
            chosen = i;
    return chosen;
}

/* The draws come from a generator of their own, so that the others do not depend on them. */
bool series_draw_delicate(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct muster_random *r)
{
    struct muster_random own = {r->state ^ UINT64_C(0xa0761d6478bd642f)};
    const uint32_t pinned = f->base ? f->base->count : 0, before = p->count;
    uint64_t untried = (UINT64_C(1) << DELICATE) - 1;
    if (muster_random_below(&own, ONE_IN) != 0)
        return false;
    while (untried != 0 && p->count == before) {
        const uint32_t i = draw_series(untried, &own);
        untried &= ~(UINT64_C(1) << i);
        delicate[i].add(p, f, &own);
    }
    if (p->count == before || muster_random_below(&own, 3) == 0)
        return false;
    remove_entries(p, pinned + (uint32_t)muster_random_below(&own, KEPT_MAX + 1), before);
    return true;
}
