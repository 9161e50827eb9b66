/* SPDX-License-Identifier: Apache-2.0 */
/* Series of faults in which one voter misses an election, leaves one, or holds one that the others
 * miss. */
#include "sim/fuzz/series.h"

/* During a failover of Redis, a member stays with the old master, where it considers the leader
 * lost. It writes a promise to itself to a slow disk, and meanwhile is sent to the new master. */
void series_left_behind(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const char *who = draw_member(f, r);
    if (!has_room(p, MUSTER_FAULT_BIT(STORE_FAILOVER) | MUSTER_FAULT_BIT(DISK_SLOW), 3))
        return;
    const muster_dur lease = usual_lease(p), stay = draw_stay(f, 7 * p->pace, 9 * p->pace, r);
    const muster_time at = muster_time_max(draw_start(p, stay + p->pace, r), lease + 2 * p->pace);
    const muster_dur latency = muster_random_between(r, p->pace / 2, 2 * p->pace);
    add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, stay, "store: failover, replica: 1, stay: [%s]",
              who);
    add_entry(p, MUSTER_FAULT_DISK_SLOW, at + p->pace, stay, "disk: slow, latency: %ums, on: %s",
              in_milliseconds(latency), who);
    struct muster_plan_entry *rejoin =
        add_entry(p, MUSTER_FAULT_STORE_REJOIN, at + lease / 2, 0, "store: rejoin");
    rejoin->event = NOTE(ACQUIRED);
    rejoin->then = draw_length(r, MUSTER_MILLISECOND, latency);
}

/* One member is paused just before it tries to become the first leader. Another member leads and
 * decides. Then all are paused, and Redis loses the leader's record and the epoch. The first member
 * resumes about when that lease ends, and gets the same epoch again. */
void series_late_candidate(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    static const char *const keys[] = {"epoch", "leader"};
    const uint64_t needed = MUSTER_FAULT_BIT(PAUSE) | MUSTER_FAULT_BIT(STORE_EVICT);
    if (!is_everybody(f) || f->members != 3 || p->first > usual_lease(p) || !has_room(p, needed, 5))
        return;
    const uint32_t who = draw_index(f, r);
    const muster_dur lease = usual_lease(p), led = draw_length(r, p->pace / 20, p->pace / 4);
    struct muster_plan_entry *e;
    for (uint32_t i = 0; i < f->members; i++) {
        const muster_dur stay = i == who ? draw_stay(f, lease - lease / 10, lease + lease / 5, r)
                                         : draw_stay(f, lease + 2 * p->pace, 2 * lease, r);
        e = add_entry(p, MUSTER_FAULT_PAUSE, p->first, stay, "pause: %s", f->names[i]);
        e->event = i == who ? NOTE(CAMPAIGN) : NOTE(CONSENSUS);
        e->then = i == who ? MUSTER_MICROSECOND : led;
    }
    for (uint32_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        e = add_entry(p, MUSTER_FAULT_STORE_EVICT, p->first, 0, "store: evict, key: %s", keys[i]);
        e->event = NOTE(CONSENSUS);
        e->then = led + p->pace;
    }
}

/* A voter cannot read Redis while the leadership moves to another member and on to a third. Then
 * that leader crashes for good, while all the rest works. The voter still waits for the leader
 * before. */
void series_missed_handovers(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(PARTITION) | MUSTER_FAULT_BIT(SWITCHOVER) | MUSTER_FAULT_BIT(CRASH);
    const muster_dur stay = draw_stay(f, p->pace, 5 * p->pace / 2, r);
    if (!is_everybody(f) || f->members < 3 || p->calm < p->first + stay + p->pace ||
        !has_room(p, needed, 5))
        return;
    const uint32_t who = draw_index(f, r);
    const char *last = f->names[(who + 2) % f->members];
    muster_time at = p->calm - stay;
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at - p->pace, 0, "switchover: %s", last);
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [store]]", f->names[who]);
    for (uint32_t i = 1; i <= 2; i++) {
        at += draw_length(r, stay / 4, stay / 3);
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s",
                  f->names[(who + i) % f->members]);
    }
    add_entry(p, MUSTER_FAULT_CRASH, p->calm, 0, "crash: %s", last);
}

/* The leader steps down, and a member whose way to Redis is slow tries to follow it. That member is
 * shut down before it learns whether another one was quicker. */
void series_stopped_candidate(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(LINK) | MUSTER_FAULT_BIT(STEP_DOWN) | MUSTER_FAULT_BIT(STOP);
    if (!is_everybody(f) || !has_room(p, needed, 3))
        return;
    const char *who = draw_member(f, r);
    const muster_dur latency = draw_length(r, p->pace / 16, p->pace / 7);
    const muster_dur stay = draw_stay(f, 3 * p->pace, 6 * p->pace, r);
    const muster_time at = draw_led_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_LINK, at, stay, "link: %s-store, latency: %ums", who,
              in_milliseconds(latency));
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, "step_down: leader");
    struct muster_plan_entry *stop =
        add_entry(p, MUSTER_FAULT_STOP, at, draw_stay(f, p->pace, stay, r), "stop: %s", who);
    set_moment(stop, NOTE(CAMPAIGN), draw_length(r, MUSTER_MILLISECOND, 2 * latency));
    stop->own = true;
}
