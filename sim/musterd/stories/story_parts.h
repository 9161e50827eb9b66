/* SPDX-License-Identifier: Apache-2.0 */
/* The parts from which stories (stories.h) are built. Times are mostly multiples of p->pace. */
#ifndef MUSTER_SIM_FUZZ_STORIES_STORY_PARTS_H
#define MUSTER_SIM_FUZZ_STORIES_STORY_PARTS_H

#include "sim/musterd/stories/stories.h"

#define FIRST_LEADER 6 /* renewals, after which a new cluster mostly has a leader */

/* Faults that keep a member from reading Redis. */
#define AWAY (FAULT(PAUSE) | FAULT(PARTITION))

/* ---- entries ---- */

/* Add an entry: a fault, its time, its length, and its verb and keys. The plan must have room. */
#define add_entry(p, fault, at, lasts, ...) add_values(p, fault, at, lasts, VALUES(__VA_ARGS__))
static inline struct muster_plan_entry *add_values(struct muster_plan *p, uint32_t fault,
                                                   muster_time at, muster_dur lasts,
                                                   const struct plan_value *keys)
{
    assert(plan_room(p) > 0);
    struct muster_plan_entry *e = &p->entry[p->count++];
    *e = (struct muster_plan_entry){.fault = (uint8_t)fault, .when.at = at, .lasts = lasts};
    const bool fits = entry_set(e, keys);
    assert(fits);
    return e;
}

/* Let an entry wait for an event, and happen `then` after it. */
static inline void set_moment(struct muster_plan_entry *e, uint16_t event, muster_dur then)
{
    e->when.event = event;
    e->when.then = then;
}

/* The same for an event of the member that the entry hits. */
static inline void set_own_moment(struct muster_plan_entry *e, uint16_t event, muster_dur then)
{
    set_moment(e, event, then);
    e->own = true;
}

/* Whether the plan allows all these faults, and has room for so many more entries. */
static inline bool has_room(const struct muster_plan *p, muster_fault_set faults, uint32_t entries)
{
    return (p->allowed & faults) == faults && entries <= plan_room(p);
}

/* Draw any member but one. There must be two at least. */
static inline uint32_t draw_other_index(const struct muster_plan_frame *f, uint32_t one,
                                        struct muster_random *r)
{
    return (one + 1 + (uint32_t)muster_random_below(r, f->members - 1)) % f->members;
}

/* ---- times ---- */

/* Draw the start of a story that takes so long, so that it ends before `calm` if it can. */
static inline muster_time draw_start(const struct muster_plan *p, muster_dur takes,
                                     struct muster_random *r)
{
    const muster_time last = muster_time_max(p->first, muster_time_since(p->calm, takes));
    return muster_random_between(r, p->first, last) / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

/* The same for a story that needs a leader from its start on. */
static inline muster_time draw_led_start(const struct muster_plan *p, muster_dur takes,
                                         struct muster_random *r)
{
    return muster_time_max(draw_start(p, takes, r), FIRST_LEADER * p->pace);
}

/* Draw a time at which a member usually leads, and which leaves room for a long story. */
static inline muster_time draw_early_time(const struct muster_plan *p, struct muster_random *r)
{
    return FIRST_LEADER * p->pace +
           muster_random_below(r, p->calm / 3 / MUSTER_MILLISECOND) * MUSTER_MILLISECOND;
}

/* The lease_ttl that goes with renew_deadline by default. */
static inline muster_dur usual_lease(const struct muster_plan *p)
{
    return p->deadline * 3 / 2;
}

static inline unsigned in_milliseconds(muster_dur d)
{
    return (unsigned)(d / MUSTER_MILLISECOND);
}

/* ---- faults that stories of several subjects have ---- */

/* Keep a member from reading Redis: pause it, or cut it off. The plan must allow one of AWAY. */
static inline void add_absence(struct muster_plan *p, const char *who, muster_time at,
                               muster_dur stay, struct muster_random *r)
{
    if (draw_bit(r, p->allowed & AWAY) == MUSTER_FAULT_PAUSE)
        add_entry(p, MUSTER_FAULT_PAUSE, at, stay, WORD("pause", who));
    else
        add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(who, "store"));
}

static inline struct muster_plan_entry *add_leader_crash(struct muster_plan *p,
                                                         const struct muster_plan_frame *f,
                                                         muster_time at, struct muster_random *r)
{
    return add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, p->pace, 12 * p->pace, r),
                     WORD("crash", "leader"));
}

/* Report an anomaly that is bad enough for an action to the leader. */
static inline struct muster_plan_entry *add_anomaly(struct muster_plan *p, muster_time at,
                                                    struct muster_random *r)
{
    const char *type = draw_anomaly(p, r);
    return add_entry(p, MUSTER_FAULT_ANOMALY, at, 0,
                     MAP("anomaly", WORD("type", type),
                         WORD("severity", one_in(r, 2) ? "0.75" : "0.9"),
                         WORD("confidence", "0.9")));
}

/* Report an anomaly to all members, so that the report survives a change of the leader. */
static inline struct muster_plan_entry *add_report(struct muster_plan *p, const char *type,
                                                   const char *severity, muster_time at)
{
    return add_entry(p, MUSTER_FAULT_ANOMALY, at, 0,
                     MAP("anomaly", WORD("type", type), WORD("severity", severity),
                         WORD("confidence", "0.9")),
                     WORD("on", "all"));
}

#endif
