/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which a leader is lost, or an election is missed, left or held too late. */
#include "sim/musterd/stories/story_parts.h"

/* The leader is separated from all others, and crashes before it can tell them what it knows. */
void story_isolated_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    static const uint8_t away[] = {MUSTER_FAULT_CRASH, MUSTER_FAULT_PAUSE, MUSTER_FAULT_PARTITION};
    uint32_t i = (uint32_t)muster_random_below(r, 3);
    if (!is_everybody(f) || f->members < 2 ||
        !has_room(p, FAULT(CRASH) | muster_fault_only(away[i]), 2))
        return;
    muster_time at = draw_time(p, r);
    muster_dur stay = draw_stay(f, 2 * p->pace, 16 * p->pace, r);
    add_entry(p, away[i], at, stay,
              away[i] == MUSTER_FAULT_PARTITION ? CUT("followers", "store")
                                                : WORD(muster_fault_names[away[i]], "followers"));
    add_entry(p, MUSTER_FAULT_CRASH, at + draw_length(r, MUSTER_MILLISECOND, 3 * p->pace),
              muster_time_min(2 * stay, f->bounds.longest), WORD("crash", "leader"));
}

/* Redis delays an attempt to become leader, until the member has given it up and tries again. Then
 * Redis is fast, and the first attempt arrives. */
void story_delayed_campaign(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const muster_fault_set needed = FAULT(CRASH) | FAULT(STORE_SLOW);
    if (!is_everybody(f) || !has_room(p, needed, 2))
        return;
    muster_time at = draw_time(p, r);
    muster_dur by = muster_random_between(r, 5 * p->pace / 2, SLOWEST * p->pace);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 12 * p->pace, 16 * p->pace, r),
              WORD("crash", "leader"));
    struct muster_plan_entry *slow =
        add_entry(p, MUSTER_FAULT_STORE_SLOW, at,
                  muster_time_min(muster_random_between(r, 2 * p->pace, by), f->bounds.longest),
                  WORD("store", "slow"), FORMAT("latency", "%ums", in_milliseconds(by)));
    slow->when.event = NOTE(CAMPAIGN);
    slow->lasts = slow->lasts / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

/* A leader that is too slow to keep its lease learns that Redis does not know its script, while a
 * member that has just started watches whether the leader's record still changes. */
void story_slow_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const muster_fault_set needed = FAULT(SLOW) | FAULT(STORE_FORGET_SCRIPTS) | FAULT(CRASH);
    if (!is_everybody(f) || !has_room(p, needed, 3))
        return;
    muster_time at = draw_time(p, r);
    const unsigned by = in_milliseconds(draw_length(r, p->pace, 2 * p->pace));
    add_entry(p, MUSTER_FAULT_STORE_FORGET_SCRIPTS, at, 0, WORD("store", "forget_scripts"));
    add_entry(p, MUSTER_FAULT_SLOW, at, draw_stay(f, 8 * p->pace, 12 * p->pace, r),
              WORD("slow", "leader"), FORMAT("by", "%ums", by));
    const muster_dur down = draw_stay(f, MUSTER_MILLISECOND, p->pace, r);
    add_entry(p, MUSTER_FAULT_CRASH, at + muster_random_between(r, p->pace, 4 * p->pace), down,
              WORD("crash", "any"));
}

/* During a failover of Redis, a member stays with the old master, where it considers the leader
 * lost. It writes a promise to itself to a slow disk, and meanwhile is sent to the new master. */
void story_left_behind(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const char *who = draw_member(f, r);
    if (!has_room(p, FAULT(STORE_FAILOVER) | FAULT(DISK_SLOW), 3))
        return;
    const muster_dur lease = usual_lease(p), stay = draw_stay(f, 7 * p->pace, 9 * p->pace, r);
    const muster_time at = muster_time_max(draw_start(p, stay + p->pace, r), lease + 2 * p->pace);
    const muster_dur latency = muster_random_between(r, p->pace / 2, 2 * p->pace);
    add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, stay, WORD("store", "failover"),
              WORD("replica", "1"), NAMES("stay", who));
    add_entry(p, MUSTER_FAULT_DISK_SLOW, at + p->pace, stay, WORD("disk", "slow"),
              FORMAT("latency", "%ums", in_milliseconds(latency)), WORD("on", who));
    struct muster_plan_entry *rejoin =
        add_entry(p, MUSTER_FAULT_STORE_REJOIN, at + lease / 2, 0, WORD("store", "rejoin"));
    set_moment(rejoin, NOTE(ACQUIRED), draw_length(r, MUSTER_MILLISECOND, latency));
}

/* One member is paused just before it tries to become the first leader. Another member leads and
 * decides. Then all are paused, and Redis loses the leader's record and the epoch. The first member
 * resumes about when that lease ends, and gets the same epoch again. */
void story_late_candidate(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    static const char *const keys[] = {"epoch", "leader"};
    const muster_fault_set needed = FAULT(PAUSE) | FAULT(STORE_EVICT);
    if (!is_everybody(f) || f->members != 3 || p->first > usual_lease(p) || !has_room(p, needed, 5))
        return;
    const uint32_t who = draw_index(f, r);
    const muster_dur lease = usual_lease(p), led = draw_length(r, p->pace / 20, p->pace / 4);
    struct muster_plan_entry *e;
    for (uint32_t i = 0; i < f->members; i++) {
        const muster_dur stay = i == who ? draw_stay(f, lease - lease / 10, lease + lease / 5, r)
                                         : draw_stay(f, lease + 2 * p->pace, 2 * lease, r);
        e = add_entry(p, MUSTER_FAULT_PAUSE, p->first, stay, WORD("pause", f->names[i]));
        set_moment(e, i == who ? NOTE(CAMPAIGN) : NOTE(CONSENSUS),
                   i == who ? MUSTER_MICROSECOND : led);
    }
    for (uint32_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        e = add_entry(p, MUSTER_FAULT_STORE_EVICT, p->first, 0, WORD("store", "evict"),
                      WORD("key", keys[i]));
        set_moment(e, NOTE(CONSENSUS), led + p->pace);
    }
}

/* A voter cannot read Redis while the leadership moves to another member and on to a third. Then
 * that leader crashes for good, while all the rest works. The voter still waits for the leader
 * before. */
void story_missed_handovers(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const muster_fault_set needed = FAULT(PARTITION) | FAULT(SWITCHOVER) | FAULT(CRASH);
    const muster_dur stay = draw_stay(f, p->pace, 5 * p->pace / 2, r);
    if (!is_everybody(f) || f->members < 3 || p->calm < p->first + stay + p->pace ||
        !has_room(p, needed, 5))
        return;
    const uint32_t who = draw_index(f, r);
    const char *last = f->names[(who + 2) % f->members];
    muster_time at = p->calm - stay;
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at - p->pace, 0, WORD("switchover", last));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(f->names[who], "store"));
    for (uint32_t i = 1; i <= 2; i++) {
        at += draw_length(r, stay / 4, stay / 3);
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0,
                  WORD("switchover", f->names[(who + i) % f->members]));
    }
    add_entry(p, MUSTER_FAULT_CRASH, p->calm, 0, WORD("crash", last));
}

/* The leader steps down, and a member whose way to Redis is slow tries to follow it. That member is
 * shut down before it learns whether another one was quicker. */
void story_stopped_candidate(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    const muster_fault_set needed = FAULT(LINK) | FAULT(STEP_DOWN) | FAULT(STOP);
    if (!is_everybody(f) || !has_room(p, needed, 3))
        return;
    const char *who = draw_member(f, r);
    const muster_dur latency = draw_length(r, p->pace / 16, p->pace / 7);
    const muster_dur stay = draw_stay(f, 3 * p->pace, 6 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_LINK, at, stay, FORMAT("link", "%s-store", who),
              FORMAT("latency", "%ums", in_milliseconds(latency)));
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, WORD("step_down", "leader"));
    struct muster_plan_entry *stop =
        add_entry(p, MUSTER_FAULT_STOP, at, draw_stay(f, p->pace, stay, r), WORD("stop", who));
    set_own_moment(stop, NOTE(CAMPAIGN), draw_length(r, MUSTER_MILLISECOND, 2 * latency));
}

/* A member is made the leader, and crashes for good. Another one is cut off until that lease is
 * over, so a third campaigns first, whether its settings let it win or not. */
void story_lost_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const muster_fault_set needed = FAULT(CRASH) | FAULT(PARTITION) | FAULT(SWITCHOVER);
    if (!is_everybody(f) || f->members < 3 || !has_room(p, needed, 3))
        return;
    const uint32_t who = draw_index(f, r);
    const uint32_t other = draw_other_index(f, who, r);
    const muster_dur stay = draw_stay(f, 2 * usual_lease(p), 3 * usual_lease(p), r);
    const muster_time at = muster_time_since(p->calm, stay);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, muster_time_since(at, 2 * p->pace), 0,
              WORD("switchover", f->names[who]));
    add_entry(p, MUSTER_FAULT_CRASH, at, 0, WORD("crash", f->names[who]));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(f->names[other], "store"));
}
