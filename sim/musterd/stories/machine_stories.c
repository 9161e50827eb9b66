/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which the program, a target, a timer or the wall clock of a member is broken. */
#include "sim/musterd/stories/story_parts.h"

/* A bad release of the program exits soon after each start: on all machines, or on the leader's. */
void story_failing_program(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const muster_dur stay = draw_stay(f, 3 * p->pace, 16 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    const char *who = one_in(r, 3) ? "leader" : "all";
    add_entry(p, MUSTER_FAULT_PROGRAM, at, stay, WORD("program", who),
              FORMAT("exits_after", "%ums",
                     1 + in_milliseconds(draw_length(r, MUSTER_MILLISECOND, p->pace))));
}

/* The program is slow to stop, and the leadership ends: by an order, a shutdown or a partition. */
void story_slow_program(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const muster_fault_set ends =
        FAULT(SWITCHOVER) | FAULT(STEP_DOWN) | FAULT(STOP) | FAULT(PARTITION);
    if ((p->allowed & ends) == 0)
        return;
    const uint32_t end = draw_bit(r, p->allowed & ends);
    const muster_dur stay = draw_stay(f, 5 * p->pace, 8 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_PROGRAM, at, stay, WORD("program", "all"),
              FORMAT("stops_in", "%ums",
                     in_milliseconds(draw_length(r, p->pace / 8, 4 * p->pace))));
    if (end == MUSTER_FAULT_PARTITION)
        add_entry(p, end, at + p->pace, stay, CUT("leader", "store"));
    else if (end == MUSTER_FAULT_STOP)
        add_entry(p, end, at + p->pace, stay, WORD("stop", "leader"));
    else
        add_entry(p, end, at + p->pace, 0,
                  WORD(muster_fault_names[end],
                       end == MUSTER_FAULT_SWITCHOVER ? "follower" : "leader"));
}

/* A target is out of reach for long: of all members, or of one that is made the leader. */
void story_target_outage(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if (p->targets == 0)
        return;
    const muster_dur stay = draw_stay(f, 12 * p->pace, 30 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    const bool of_all = one_in(r, 3);
    const char *who = of_all ? "all" : draw_member(f, r);
    if (!of_all)
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(who, p->target));
}

/* A member on an overloaded machine is cut off from Redis. It gets an order to act around the time
 * when it must stop acting, and its own timer is late. */
void story_late_timer(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_fault_set needed = FAULT(SLOW) | FAULT(PARTITION) | FAULT(TRIGGER);
    if (!strstr(p->head, "store_lost: freeze") || !has_room(p, needed, 3))
        return;
    const muster_dur by = draw_length(r, p->pace / 2, 2 * p->pace);
    const muster_dur stay = muster_time_min(p->deadline + 3 * p->pace, f->bounds.longest);
    const muster_time at = draw_led_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_SLOW, at, stay, WORD("slow", who),
              FORMAT("by", "%ums", in_milliseconds(by)));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(who, "store"));
    /* The order waits as every input does. */
    const muster_time order = muster_time_since(at + p->deadline, by);
    add_entry(p, MUSTER_FAULT_TRIGGER, order + draw_length(r, p->pace / 200, p->pace / 4), 0,
              WORD("trigger", "cache_purge"), WORD("on", who));
}

/* The wall clock of a member is set ahead by mistake, and NTP sets it right later. */
void story_clock_set_right(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    if (!strstr(p->head, "wire: astra") || !has_room(p, FAULT(CLOCK_WALL), 2))
        return;
    const char *who = draw_member(f, r);
    const unsigned by = in_milliseconds(draw_length(r, p->pace, 3600 * MUSTER_SECOND));
    const muster_dur stay = draw_stay(f, p->pace / 2, 4 * p->pace, r);
    const muster_time at = draw_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_CLOCK_WALL, at, 0, WORD("clock", who), WORD("which", "wall"),
              FORMAT("step", "+%ums", by));
    add_entry(p, MUSTER_FAULT_CLOCK_WALL, at + stay, 0, WORD("clock", who), WORD("which", "wall"),
              FORMAT("step", "-%ums", by));
}
