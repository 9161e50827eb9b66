/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which members restart at a bad time for themselves or for another member. */
#include "sim/musterd/stories/story_parts.h"

#define OTHERS_MAX 4 /* members that crash together */

/* A member restarts, and is shut down within its first round trips. */
void story_short_life(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    if (!has_room(p, FAULT(CRASH) | FAULT(STOP), 2))
        return;
    const char *who = draw_member(f, r);
    const muster_time at = draw_start(p, 4 * p->pace, r);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
              WORD("crash", who));
    struct muster_plan_entry *stop =
        add_entry(p, MUSTER_FAULT_STOP, at, draw_stay(f, p->pace, 2 * p->pace, r),
                  WORD("stop", who));
    set_own_moment(stop, MUSTER_EVENT_RESTART,
                   draw_length(r, 100 * MUSTER_MICROSECOND, p->pace / 50 + MUSTER_MILLISECOND));
}

/* While one member is away, the others may fall ill, and then crash. It comes back to records that
 * are new to it, and whose writers are dead. */
void story_missed_crashes(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    if (!is_everybody(f) || f->members < 2 || f->members > 1 + OTHERS_MAX || !(p->allowed & AWAY) ||
        !has_room(p, FAULT(CRASH), 2 * f->members))
        return;
    const uint32_t who = draw_index(f, r);
    const bool ill = p->allowed & FAULT(HEALTH) && !one_in(r, 3);
    const muster_dur stay = draw_stay(f, 8 * p->pace, 14 * p->pace, r);
    const muster_dur lives = draw_length(r, p->pace, 4 * p->pace);
    const muster_time at = draw_start(p, stay + lives, r);
    add_absence(p, f->names[who], at, stay, r);
    for (uint32_t i = 1; i < f->members; i++) {
        const char *other = f->names[(who + i) % f->members];
        if (ill)
            add_entry(p, MUSTER_FAULT_HEALTH, at, stay,
                      MAP("health", MAP(other, WORD("failed_components", "2"))));
        add_entry(p, MUSTER_FAULT_CRASH, at + lives, stay, WORD("crash", other));
    }
}

/* A supervisor takes the leader for dead, and starts it again while it runs. */
void story_second_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if (is_everybody(f) && has_room(p, FAULT(TWIN), 1))
        add_entry(p, MUSTER_FAULT_TWIN, draw_start(p, 0, r), 0, WORD("twin", "leader"));
}

/* Every machine boots in turn, as for an update of its kernel, so that none knows how long ago
 * anything was. Sometimes one stays down meanwhile, and the others must remember it. */
void story_rolling_reboots(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    if (!is_everybody(f) || !has_room(p, FAULT(CRASH), f->members))
        return;
    const muster_dur gap = draw_length(r, p->pace / 4, 4 * p->pace);
    const muster_dur round = f->members * gap;
    const muster_time early = draw_led_start(p, round, r), late = draw_led_start(p, round, r);
    const muster_time start = muster_time_max(early, late);
    const uint32_t first = draw_index(f, r);
    const bool first_stays = f->members > 2 && one_in(r, 3);
    for (uint32_t i = 0; i < f->members; i++) {
        const muster_dur down = draw_stay(f, gap / 16, gap, r);
        const bool stays = i == 0 && first_stays && !plan_sets(f, "length");
        add_entry(p, MUSTER_FAULT_CRASH, start + i * gap, stays ? p->calm : down,
                  WORD("crash", f->names[(first + i) % f->members]));
    }
}
