/* SPDX-License-Identifier: Apache-2.0 */
/* Series in which something on the machines of members stays broken, while their processes run. */
#include "sim/fuzz/series.h"

/* A bad release of the program exits soon after each start: on all machines, or on the leader's. */
void series_failing_program(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const muster_dur stay = draw_stay(f, 3 * p->pace, 16 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    const char *who = muster_random_below(r, 3) == 0 ? "leader" : "all";
    add_entry(p, MUSTER_FAULT_PROGRAM, at, stay, "program: %s, exits_after: %ums", who,
              1 + in_milliseconds(draw_length(r, MUSTER_MILLISECOND, p->pace)));
}

/* The program is slow to stop, and the leadership ends: by an order, a shutdown or a partition. */
void series_slow_program(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const uint64_t ends = MUSTER_FAULT_BIT(SWITCHOVER) | MUSTER_FAULT_BIT(STEP_DOWN) |
                          MUSTER_FAULT_BIT(STOP) | MUSTER_FAULT_BIT(PARTITION);
    if ((p->allowed & ends) == 0)
        return;
    const uint32_t end = draw_bit(r, p->allowed & ends);
    const muster_dur stay = draw_stay(f, 5 * p->pace, 8 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_PROGRAM, at, stay, "program: all, stops_in: %ums",
              in_milliseconds(draw_length(r, p->pace / 8, 4 * p->pace)));
    if (end == MUSTER_FAULT_PARTITION)
        add_entry(p, end, at + p->pace, stay, "partition: [[leader], [store]]");
    else if (end == MUSTER_FAULT_STOP)
        add_entry(p, end, at + p->pace, stay, "stop: leader");
    else
        add_entry(p, end, at + p->pace, 0, "%s: %s", muster_fault_names[end],
                  end == MUSTER_FAULT_SWITCHOVER ? "follower" : "leader");
}

/* A target is out of reach for long: of all members, or of one that is made the leader. */
void series_target_outage(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    if (p->targets == 0)
        return;
    const muster_dur stay = draw_stay(f, 12 * p->pace, 30 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    const bool of_all = muster_random_below(r, 3) == 0;
    const char *who = of_all ? "all" : draw_member(f, r);
    if (!of_all)
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [%s]]", who, p->target);
}

/* A member is made the leader, and its disk takes no writes for long. Some share that volume with
 * another member. */
void series_leader_disk(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur stay = draw_stay(f, 20 * p->pace, 40 * p->pace, r);
    const muster_time at = draw_led_start(p, stay + p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
    add_entry(p, MUSTER_FAULT_DISK_READ_ONLY, at + p->pace, stay, "disk: read_only, on: %s", who);
    if (muster_random_below(r, 3) == 0)
        add_entry(p, MUSTER_FAULT_DISK_READ_ONLY, at + p->pace, stay,
                  "disk: read_only, on: follower");
}

/* The disk of a follower takes no writes any more. Much later the leader is shut down. */
void series_follower_disk(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const muster_dur stay = draw_stay(f, 12 * p->pace, 20 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    const muster_dur down = draw_stay(f, p->pace, 2 * p->pace, r);
    add_entry(p, MUSTER_FAULT_DISK_READ_ONLY, at, stay, "disk: read_only, on: follower");
    add_entry(p, MUSTER_FAULT_STOP, muster_time_since(at + stay, down), down, "stop: leader");
}

/* A member on an overloaded machine is cut off from Redis. It gets an order to act around the time
 * when it must stop acting, and its own timer is late. */
void series_late_timer(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const uint64_t needed =
        MUSTER_FAULT_BIT(SLOW) | MUSTER_FAULT_BIT(PARTITION) | MUSTER_FAULT_BIT(TRIGGER);
    if (!strstr(p->head, "store_lost: freeze") || !has_room(p, needed, 3))
        return;
    const muster_dur by = draw_length(r, p->pace / 2, 2 * p->pace);
    const muster_dur stay = muster_time_min(p->deadline + 3 * p->pace, f->bounds.longest);
    const muster_time at = draw_led_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_SLOW, at, stay, "slow: %s, by: %ums", who, in_milliseconds(by));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [store]]", who);
    /* The order waits as every input does. */
    const muster_time order = muster_time_since(at + p->deadline, by);
    add_entry(p, MUSTER_FAULT_TRIGGER, order + draw_length(r, p->pace / 200, p->pace / 4), 0,
              "trigger: cache_purge, on: %s", who);
}
