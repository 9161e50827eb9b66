/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which so many members are sick that no action may start. */
#include "sim/musterd/stories/story_parts.h"

#define ILL_MAX 4 /* members that fall ill together */

/* One component of a member fails. That calls for no action, but counts for a storm. */
static void add_sickness(struct muster_plan *p, const char *who, muster_time at, muster_dur stay)
{
    add_entry(p, MUSTER_FAULT_HEALTH, at, stay,
              MAP("health", MAP(who, WORD("failed_components", "1"))));
}

/* A member is sick for a while, and a detector reports an anomaly once in that time. */
void story_outbreak(struct muster_plan *p, const struct muster_plan_frame *f,
                    struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 16 * p->pace, r);
    const muster_dur stay = draw_stay(f, 6 * p->pace, 16 * p->pace, r);
    add_sickness(p, draw_member(f, r), at, stay);
    const muster_time reported = at + draw_length(r, stay / 2, stay);
    add_report(p, draw_anomaly(p, r), "0.75", reported);
}

/* An operator acknowledges a storm at the leader alone, and then moves the leadership. */
void story_acknowledged_storm(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    (void)f;
    const muster_time one = draw_led_start(p, 2 * p->pace, r);
    const muster_time at =
        muster_time_max(one, draw_led_start(p, 2 * p->pace, r)); /* operators come late */
    add_entry(p, MUSTER_FAULT_ACKNOWLEDGE, at, 0, WORD("acknowledge", "leader"));
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at + draw_length(r, p->pace / 8, 2 * p->pace), 0,
              WORD("switchover", "follower"));
}

/* A member is cut off, and dies before the partition ends. So its last heartbeats reach Redis long
 * after its death. Meanwhile a detector reports an anomaly, and another member may be sick. */
void story_last_heartbeats(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const uint32_t dead = draw_index(f, r);
    const muster_time at = draw_led_start(p, 28 * p->pace, r);
    const muster_dur stay = draw_stay(f, 10 * p->pace, 16 * p->pace, r);
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(f->names[dead], "store"));
    add_entry(p, MUSTER_FAULT_CRASH, at + draw_length(r, p->pace, 3 * p->pace), 0,
              WORD("crash", f->names[dead]));
    const muster_time reported = at + draw_length(r, stay / 2, stay);
    add_report(p, draw_anomaly(p, r), "0.75", reported);
    if (one_in(r, 3))
        add_sickness(p, f->names[(dead + 1) % f->members], at, 0);
}

/* All members but one fall ill, and an operator acknowledges that storm. Later the leader crashes,
 * and the last member is ill for a moment, too. */
void story_worse_storm(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const muster_fault_set needed = FAULT(HEALTH) | FAULT(ACKNOWLEDGE) | FAULT(CRASH);
    if (!is_everybody(f) || f->members < 3 || f->members > 1 + ILL_MAX ||
        !has_room(p, needed, 2 * f->members + 1))
        return;
    const uint32_t last = draw_index(f, r);
    const muster_dur storm = draw_length(r, 8 * p->pace, 14 * p->pace);
    const muster_time at = draw_start(p, storm + 8 * p->pace, r), worse = at + storm;
    for (uint32_t i = 1; i < f->members; i++) {
        const char *who = f->names[(last + i) % f->members];
        add_sickness(p, who, at, 0);
        add_entry(p, MUSTER_FAULT_HEALTH, worse + 8 * p->pace, 0,
                  MAP("health", MAP(who, WORD("failed_components", "0"))));
    }
    add_entry(p, MUSTER_FAULT_ACKNOWLEDGE, worse - draw_length(r, p->pace, 4 * p->pace), 0,
              WORD("acknowledge", "leader"));
    add_entry(p, MUSTER_FAULT_CRASH, worse, draw_stay(f, 5 * p->pace, 8 * p->pace, r),
              WORD("crash", "leader"));
    const muster_dur stay = draw_stay(f, p->pace, 3 * p->pace, r);
    add_sickness(p, f->names[last], worse + draw_length(r, p->pace / 8, p->pace), stay);
}
