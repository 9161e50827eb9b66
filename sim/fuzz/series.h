/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with plan_inside.h: the parts from which a series of faults is built. */
#ifndef MUSTER_SIM_FUZZ_SERIES_H
#define MUSTER_SIM_FUZZ_SERIES_H

#include "sim/fuzz/plan_inside.h"

#include <stdarg.h>
#include <stdio.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

#define FIRST_LEADER 6 /* renewals, after which a new cluster mostly has a leader */

/* Faults that keep a member from reading Redis. */
#define AWAY (MUSTER_FAULT_BIT(PAUSE) | MUSTER_FAULT_BIT(PARTITION))

/* Add an entry: a fault, its time and its length. */
static inline struct muster_plan_entry *add_entry(struct muster_plan *p, uint32_t fault,
                                                  muster_time at, muster_dur lasts,
                                                  const char *format, ...)
    __attribute__((format(printf, 5, 6)));

static inline struct muster_plan_entry *add_entry(struct muster_plan *p, uint32_t fault,
                                                  muster_time at, muster_dur lasts,
                                                  const char *format, ...)
{
    struct muster_plan_entry *e = &p->entry[p->count++];
    va_list ap;
    *e = (struct muster_plan_entry){.fault = (uint8_t)fault, .at = at, .lasts = lasts};
    va_start(ap, format);
    vsnprintf(e->what, sizeof e->what, format, ap);
    va_end(ap);
    return e;
}

/* Remove the entries from `from` up to `to`. */
static inline void remove_entries(struct muster_plan *p, uint32_t from, uint32_t to)
{
    if (from >= to)
        return;
    memmove(&p->entry[from], &p->entry[to], (p->count - to) * sizeof p->entry[0]);
    p->count -= to - from;
}

/* Let an entry wait for an event, and happen `then` after it. */
static inline void set_moment(struct muster_plan_entry *e, uint16_t event, muster_dur then)
{
    e->event = event;
    e->then = then;
}

static inline bool has_room(const struct muster_plan *p, uint64_t faults, uint32_t entries)
{
    return (p->allowed & faults) == faults && p->count + entries <= MUSTER_PLAN_ENTRIES_MAX;
}

/* Draw a length from `least` to `most`, but no longer than faults may last. */
static inline muster_dur draw_stay(const struct muster_plan_frame *f, muster_dur least,
                                   muster_dur most, struct muster_random *r)
{
    const muster_dur longest = f->bounds.longest;
    return draw_length(r, muster_time_min(least, longest), muster_time_min(most, longest));
}

/* Draw the start of a series that takes so long, so that it ends before `calm` if it can. */
static inline muster_time draw_start(const struct muster_plan *p, muster_dur takes,
                                     struct muster_random *r)
{
    const muster_time last = muster_time_max(p->first, muster_time_since(p->calm, takes));
    return muster_random_between(r, p->first, last) / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

/* The same for a series that needs a leader from its start on. */
static inline muster_time draw_led_start(const struct muster_plan *p, muster_dur takes,
                                         struct muster_random *r)
{
    return muster_time_max(draw_start(p, takes, r), FIRST_LEADER * p->pace);
}

/* One step of a draw by weights: whether this candidate replaces the one chosen so far. *sum: the
 * weights of those before it, to which its own is added. */
static inline bool draw_replaces(uint32_t *sum, uint32_t weight, struct muster_random *r)
{
    *sum += weight;
    return muster_random_below(r, *sum) < weight;
}

static inline unsigned in_milliseconds(muster_dur d)
{
    return (unsigned)(d / MUSTER_MILLISECOND);
}

/* Keep a member from reading Redis: pause it, or cut it off. The plan must allow one of AWAY. */
static inline void add_absence(struct muster_plan *p, const char *who, muster_time at,
                               muster_dur stay, struct muster_random *r)
{
    if (draw_bit(r, p->allowed & AWAY) == MUSTER_FAULT_PAUSE)
        add_entry(p, MUSTER_FAULT_PAUSE, at, stay, "pause: %s", who);
    else
        add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [store]]", who);
}

/* The lease_ttl that goes with renew_deadline by default. */
static inline muster_dur usual_lease(const struct muster_plan *p)
{
    return p->deadline * 3 / 2;
}

/* A series adds its entries to the plan, or none if the plan does not allow them. */
typedef void series_function(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r);

/* series_clock.c */
series_function series_clock_set_right;
/* series_election.c */
series_function series_left_behind, series_late_candidate, series_missed_handovers,
    series_stopped_candidate;
/* series_ledger.c */
series_function series_torn_ledger, series_lost_ledger;
/* series_machine.c */
series_function series_failing_program, series_slow_program, series_target_outage,
    series_leader_disk, series_follower_disk, series_late_timer;
/* series_neighbour.c */
series_function series_foreign_cluster;
/* series_operator.c */
series_function series_hurried_switchover, series_repeated_pause, series_repeated_end,
    series_two_phases;
/* series_restart.c */
series_function series_short_life, series_missed_crashes, series_second_leader;
/* series_settings.c */
series_function series_forgotten_leader, series_lost_leader;
/* series_store.c */
series_function series_failed_campaigns, series_late_release, series_late_heartbeats,
    series_short_ttl, series_record_of_the_past, series_short_of_memory;
/* series_storm.c */
series_function series_worse_storm;
/* series_voter_init.c */
series_function series_missed_restart, series_evicted_settings, series_late_informant;
/* series_work.c */
series_function series_lost_grant, series_late_run, series_absent_submitter;

#endif
