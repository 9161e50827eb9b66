/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which a disk takes no writes, or a machine loses its power during a write. */
#include "sim/musterd/stories/story_parts.h"

/* A process is killed during a sync. Its next incarnation reads data that was never synced, and
 * then loses it in a power failure. */
void story_killed_during_sync(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    const char *who = draw_member(f, r);
    bool work = p->allowed & FAULT(WORK) && one_in(r, 2);
    if (!has_room(p, FAULT(CRASH), 3))
        return;
    muster_time at = draw_time(p, r);
    if (work)
        add_entry(p, MUSTER_FAULT_WORK, at, 0,
                  MAP("work", FORMAT("id", "w%u", below(r, 1000)), WORD("action", "cache_purge")),
                  WORD("on", who));
    else if (!f->spares_members) /* the others promise to follow a new leader */
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 8 * p->pace, 16 * p->pace, r),
                  WORD("crash", "leader"));
    struct muster_plan_entry *killed =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  WORD("crash", who), WORD("disk", "cached"));
    set_own_moment(killed, DISK_REQUEST, draw_length(r, MUSTER_MICROSECOND, p->pace / 60));
    struct muster_plan_entry *dark =
        add_entry(p, MUSTER_FAULT_CRASH, at + MUSTER_MICROSECOND,
                  draw_stay(f, MUSTER_MILLISECOND, 2 * p->pace, r), WORD("crash", who));
    set_own_moment(dark, MUSTER_EVENT_RESTART, draw_length(r, MUSTER_MILLISECOND, 2 * p->pace));
}

/* A disk refuses a sync, and its machine loses power before the next one. */
void story_failed_sync(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const char *who = draw_member(f, r);
    if (!has_room(p, FAULT(DISK_ERROR) | FAULT(CRASH), 2))
        return;
    const muster_dur stay = draw_stay(f, p->pace, p->pace, r);
    const muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_DISK_ERROR, at, stay, WORD("disk", "error"), WORD("on", who))
        ->when.event = DISK_REQUEST;
    struct muster_plan_entry *dark =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  WORD("crash", who));
    set_own_moment(dark, DISK_REQUEST,
                   draw_length(r, MUSTER_MILLISECOND, p->pace / 4 + MUSTER_MILLISECOND));
}

/* One machine loses its power during one of its first writes, before PLAN_FIRST. The others must be
 * enough to found the cluster. */
void story_torn_founding(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if (f->base || p->voters < 3 || p->configs > 0 || !has_room(p, FAULT(CRASH_TORN), 1))
        return;
    const char *who = draw_member(f, r);
    const muster_time at = draw_length(r, p->pace / 100, p->pace / 2);
    struct muster_plan_entry *e =
        add_entry(p, MUSTER_FAULT_CRASH_TORN, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  WORD("crash", who), WORD("disk", "torn"));
    set_own_moment(e, DISK_REQUEST, draw_length(r, MUSTER_MICROSECOND, MUSTER_MILLISECOND));
    e->early = true;
}

/* All disks fill up while an action runs, so that its record finds no room in the history. */
void story_full_disks(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    if (!is_everybody(f) || !has_room(p, FAULT(DISK_FULL), 1))
        return;
    const muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_DISK_FULL, at, draw_stay(f, p->pace, 12 * p->pace, r),
              WORD("disk", "full"), WORD("on", "all"))
        ->when.event = NOTE(ACTION_STARTED);
}

/* A member is made the leader, and its disk takes no writes for long. Some share that volume with
 * another member. */
void story_leader_disk(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur stay = draw_stay(f, 20 * p->pace, 40 * p->pace, r);
    const muster_time at = draw_led_start(p, stay + p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    add_entry(p, MUSTER_FAULT_DISK_READ_ONLY, at + p->pace, stay, WORD("disk", "read_only"),
              WORD("on", who));
    if (one_in(r, 3))
        add_entry(p, MUSTER_FAULT_DISK_READ_ONLY, at + p->pace, stay, WORD("disk", "read_only"),
                  WORD("on", "follower"));
}

/* The disk of a follower takes no writes any more. Much later the leader is shut down. */
void story_follower_disk(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const muster_dur stay = draw_stay(f, 12 * p->pace, 20 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    const muster_dur down = draw_stay(f, p->pace, 2 * p->pace, r);
    add_entry(p, MUSTER_FAULT_DISK_READ_ONLY, at, stay, WORD("disk", "read_only"),
              WORD("on", "follower"));
    add_entry(p, MUSTER_FAULT_STOP, muster_time_since(at + stay, down), down,
              WORD("stop", "leader"));
}
