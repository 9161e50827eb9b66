/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses among the series that a scenario asks for, by naming their kinds of faults in `often`.
 * Half of its plans get one of them, in place of most other faults. Drawn clusters get any of
 * them now and then. */
#include "sim/fuzz/series.h"

#define ONE_OF_SCENARIO 2 /* one plan in so many gets a series */
#define ONE_OF_DRAWN    16
#define KEPT_MAX        2 /* drawn entries that stay beside a series */
#define SERIES_MAX      8 /* entries that a series may add without asking for room */

#define FAULT(id) MUSTER_FAULT_BIT(id)

/* When a series can be told. It may find that it cannot even then, and adds nothing. */
enum series_needs {
    ASKS_ITSELF,   /* it tests the plan's faults and members on its own */
    NAMED_MEMBERS, /* the plan must allow its faults; it hits only members that may be hit */
    ANY_MEMBER,    /* the plan must allow its faults, and that they hit anybody */
};

static const struct series {
    series_function *add;
    uint32_t weight;
    enum series_needs needs;
    uint64_t often;  /* the kinds of faults that the scenario must name */
    uint64_t others; /* its other kinds */
} series[] = {
    /* elections, Redis and settings */
    {series_missed_handovers, 1, ASKS_ITSELF, FAULT(PARTITION) | FAULT(SWITCHOVER)},
    {series_failed_campaigns, 1, ASKS_ITSELF, FAULT(STORE_ANSWER) | FAULT(STORE_FORGET_SCRIPTS)},
    {series_record_of_the_past, 3, ASKS_ITSELF, FAULT(STORE_FAILOVER) | FAULT(STORE_LOSE_REPLY)},
    {series_late_heartbeats, 1, ASKS_ITSELF, FAULT(STORE_SLOW) | FAULT(CRASH)},
    {series_missed_restart, 1, ASKS_ITSELF, FAULT(CRASH) | FAULT(PAUSE)},
    {series_second_leader, 1, ASKS_ITSELF, FAULT(TWIN)},
    {series_short_of_memory, 1, ASKS_ITSELF, FAULT(STORE_EVICT) | FAULT(STORE_FLUSHALL)},
    {series_forgotten_leader, 2, ASKS_ITSELF, FAULT(PAUSE) | FAULT(STORE_EVICT)},
    {series_late_candidate, 1, ASKS_ITSELF, FAULT(PAUSE) | FAULT(STORE_EVICT)},
    {series_short_ttl, 1, ASKS_ITSELF, FAULT(RESTART) | FAULT(CLOCK_STORE)},
    {series_lost_leader, 4, ASKS_ITSELF, FAULT(CRASH) | FAULT(PARTITION)},
    /* operators */
    {series_hurried_switchover, 1, ANY_MEMBER, FAULT(SWITCHOVER) | FAULT(TRIGGER)},
    {series_repeated_pause, 1, ANY_MEMBER, FAULT(PAUSE_RECOVERY) | FAULT(TRIGGER)},
    {series_repeated_end, 1, ANY_MEMBER, FAULT(DRY_RUN) | FAULT(SWITCHOVER), FAULT(PAUSE)},
    {series_two_phases, 1, ANY_MEMBER, FAULT(PHASE) | FAULT(PARTITION),
     FAULT(SWITCHOVER) | FAULT(ANOMALY) | FAULT(CRASH)},
    /* machines */
    {series_failing_program, 1, ANY_MEMBER, FAULT(PROGRAM)},
    {series_slow_program, 1, ANY_MEMBER, FAULT(PROGRAM)},
    {series_target_outage, 1, ANY_MEMBER, FAULT(PARTITION) | FAULT(SWITCHOVER)},
    {series_leader_disk, 1, ANY_MEMBER, FAULT(DISK_READ_ONLY) | FAULT(SWITCHOVER)},
    {series_follower_disk, 1, ANY_MEMBER, FAULT(DISK_READ_ONLY) | FAULT(STOP)},
    {series_late_timer, 1, ANY_MEMBER, FAULT(SLOW) | FAULT(TRIGGER), FAULT(PARTITION)},
    /* work items */
    {series_lost_grant, 1, ANY_MEMBER, FAULT(WORK) | FAULT(STORE_RESTORE),
     FAULT(STORE_DUMP) | FAULT(PAUSE) | FAULT(STOP) | FAULT(SWITCHOVER)},
    {series_late_run, 1, ANY_MEMBER, FAULT(WORK) | FAULT(PARTITION),
     FAULT(CRASH) | FAULT(SWITCHOVER)},
    {series_absent_submitter, 1, NAMED_MEMBERS, FAULT(PAUSE) | FAULT(STORE_FLUSHALL),
     FAULT(SWITCHOVER)},
};
#define SERIES (sizeof series / sizeof series[0])

static bool is_possible(const struct series *s, const struct muster_plan *p,
                        const struct muster_plan_frame *f)
{
    if (s->needs == ASKS_ITSELF)
        return true;
    return has_room(p, s->often | s->others, SERIES_MAX) &&
           (s->needs == NAMED_MEMBERS || is_everybody(f));
}

/* The series that the scenario asks for and the plan allows, a bit each. */
static uint64_t find_wanted(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    const uint64_t often = f->base ? f->bounds.often : MUSTER_FAULTS_ALL;
    uint64_t wanted = 0;
    for (uint32_t i = 0; i < SERIES; i++)
        if ((often & series[i].often) == series[i].often && is_possible(&series[i], p, f))
            wanted |= UINT64_C(1) << i;
    return wanted;
}

/* Draw the index of one of these series, by their weights. */
static uint32_t draw_series(uint64_t among, struct muster_random *r)
{
    uint32_t chosen = 0, sum = 0;
    for (uint32_t i = 0; i < SERIES; i++)
        if ((among >> i & 1) != 0 && draw_replaces(&sum, series[i].weight, r))
            chosen = i;
    return chosen;
}

/* The draws come from a generator of their own, so that the others do not depend on them. */
bool series_draw_often(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_random *r)
{
    struct muster_random own = {r->state ^ UINT64_C(0x589965cc75374cc3)};
    const uint32_t pinned = f->base ? f->base->count : 0, before = p->count;
    if (muster_random_below(&own, f->base ? ONE_OF_SCENARIO : ONE_OF_DRAWN) != 0)
        return false;
    for (uint64_t untried = find_wanted(p, f); untried != 0 && p->count == before;) {
        const uint32_t i = draw_series(untried, &own);
        untried &= ~(UINT64_C(1) << i);
        series[i].add(p, f, &own);
    }
    if (p->count == before)
        return false;
    remove_entries(p, pinned + (uint32_t)muster_random_below(&own, KEPT_MAX + 1), before);
    return true;
}
