/* SPDX-License-Identifier: Apache-2.0 */
/* Series of faults in which Redis loses, refuses or delays certain commands. */
#include "sim/fuzz/series.h"

#define STOP_TIME (100 * MUSTER_MILLISECOND) /* the default of stop_time */

/* The leader crashes, and the campaigns of all members fail in the same way: Redis refuses them for
 * a while, or it has forgotten the script and the connection breaks before it says so. */
void series_failed_campaigns(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    const bool refused = muster_random_below(r, 2) == 0;
    const uint64_t needed = refused
                                ? MUSTER_FAULT_BIT(STORE_ANSWER)
                                : MUSTER_FAULT_BIT(STORE_FORGET_SCRIPTS) | MUSTER_FAULT_BIT(RESET);
    if (!is_everybody(f) || p->notes ||
        !has_room(p, MUSTER_FAULT_BIT(CRASH) | needed, 2 + f->members))
        return;
    const muster_time at = draw_start(p, 8 * p->pace, r);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
              "crash: leader");
    if (refused) {
        add_entry(p, MUSTER_FAULT_STORE_ANSWER, at, draw_stay(f, p->pace / 2, p->pace, r),
                  "store: answer, error: READONLY")
            ->event = NOTE(CAMPAIGN);
        return;
    }
    add_entry(p, MUSTER_FAULT_STORE_FORGET_SCRIPTS, at, 0, "store: forget_scripts");
    for (uint32_t i = 0; i < f->members; i++) {
        struct muster_plan_entry *reset =
            add_entry(p, MUSTER_FAULT_RESET, at, 0, "reset: %s", f->names[i]);
        reset->event = NOTE(CAMPAIGN);
        reset->own = true;
    }
}

/* Redis delays the last commands of a leader that shuts down. They arrive when that member is back
 * and may lead again, and is paused. */
void series_late_release(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const uint64_t needed = MUSTER_FAULT_BIT(STOP) | MUSTER_FAULT_BIT(CRASH) |
                            MUSTER_FAULT_BIT(STORE_SLOW) | MUSTER_FAULT_BIT(PAUSE);
    if (!is_everybody(f) || !has_room(p, needed, 4))
        return;
    const muster_time at = draw_start(p, 2 * SLOWEST * p->pace, r);
    const muster_dur by = draw_length(r, 2 * p->pace, SLOWEST * p->pace);
    const muster_dur brief = draw_stay(f, p->pace / 100, p->pace / 8, r);
    const char *who = draw_member(f, r);
    add_entry(p, MUSTER_FAULT_STORE_SLOW, at, brief, "store: slow, latency: %ums",
              in_milliseconds(by));
    add_entry(p, MUSTER_FAULT_STOP, at, brief, "stop: %s", who);
    add_entry(p, MUSTER_FAULT_CRASH, at + brief, brief, "crash: %s", who);
    add_entry(p, MUSTER_FAULT_PAUSE, at + by - brief, draw_stay(f, p->pace, 4 * p->pace, r),
              "pause: leader");
}

/* Redis delays one command after the other for long, and a member restarts meanwhile. So the
 * heartbeats of its former life go on arriving. */
void series_late_heartbeats(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const muster_dur by = SLOWEST * p->pace;
    if (!has_room(p, MUSTER_FAULT_BIT(STORE_SLOW) | MUSTER_FAULT_BIT(CRASH), 2))
        return;
    const muster_time at = draw_start(p, 2 * by, r);
    const muster_dur stay = draw_stay(f, p->pace / 5, p->pace / 2, r);
    struct muster_plan_entry *slow = add_entry(p, MUSTER_FAULT_STORE_SLOW, at, stay,
                                               "store: slow, latency: %ums", in_milliseconds(by));
    slow->every = 2 * stay;
    slow->count = (uint32_t)(by / slow->every);
    const muster_dur lives = slow->count * slow->every - stay;
    add_entry(p, MUSTER_FAULT_CRASH, at + lives,
              muster_time_min(by - lives + stay, f->bounds.longest), "crash: %s",
              draw_member(f, r));
}

/* An operator repeats the order: it is refused while the successor's last heartbeat is unread. */
static void add_switchover(struct muster_plan *p, muster_time at, const char *successor)
{
    struct muster_plan_entry *order =
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", successor);
    order->every = p->pace / 8;
    order->count = 4;
}

/* A new leader gets no echoes, and steps down. The replies to its release and to its next campaign
 * are lost. A replica that gets no updates takes over and shows the old record once more. Before
 * the member releases that again, the former master is back, and the voters resume and promise. */
void series_record_of_the_past(struct muster_plan *p, const struct muster_plan_frame *f,
                               struct muster_random *r)
{
    const uint64_t needed = AWAY | MUSTER_FAULT_BIT(SWITCHOVER) |
                            MUSTER_FAULT_BIT(STORE_LOSE_REPLY) | MUSTER_FAULT_BIT(STORE_FAILOVER);
    const muster_dur stay = /* the voters resume shortly before the next poll */
        p->deadline + STOP_TIME + draw_length(r, 11 * p->pace / 25, 12 * p->pace / 25);
    if (!is_everybody(f) || f->members != 3 || p->replicas < 2 || stay > f->bounds.longest ||
        !has_room(p, needed, 8))
        return;
    const uint32_t who = draw_index(f, r);
    const char *leader = f->names[who];
    muster_time at = draw_start(p, 3 * p->pace + stay, r);
    add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, p->pace / 2, "store: failover, replica: 1");
    at = muster_time_max(at + p->pace, usual_lease(p) + p->pace / 2); /* there is a leader */
    add_switchover(p, at, leader);
    add_entry(p, MUSTER_FAULT_PAUSE, at, stay, "pause: followers")->event = NOTE(LEADER_ELECTED);
    at += p->pace;
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[store.1], [store.2]]");
    struct muster_plan_entry *release =
        add_entry(p, MUSTER_FAULT_STORE_LOSE_REPLY, at, 0, "store: lose_reply, on: %s", leader);
    release->event = NOTE(LEADER_LOST);
    release->then = STOP_TIME;
    add_entry(p, MUSTER_FAULT_STORE_LOSE_REPLY, at, 0, "store: lose_reply, on: %s", leader)->event =
        NOTE(CAMPAIGN);
    struct muster_plan_entry *stale = add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, p->pace,
                                                "store: failover, replica: 2, stay: [%s, %s]",
                                                f->names[(who + 1) % 3], f->names[(who + 2) % 3]);
    stale->event = NOTE(CAMPAIGN);
    stale->then = draw_length(r, p->pace / 50, p->pace / 5);
    add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, p->pace, "store: failover, replica: 1")->event =
        NOTE(ZOMBIE_RELEASED);
}

/* The followers of a leader of version 0.1.0 are upgraded, and later miss a renewal. Before
 * they read the TTL, the leader is paused for long and the clock of Redis is set forward by most of
 * a lease. So their last measurement of that lease is too short. */
void series_short_ttl(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    const uint64_t needed = MUSTER_FAULT_BIT(CRASH) | MUSTER_FAULT_BIT(RESTART) |
                            MUSTER_FAULT_BIT(CLOCK_STORE) | MUSTER_FAULT_BIT(PAUSE);
    const muster_dur lease = usual_lease(p);
    if (!is_everybody(f) || p->configs == 0 || !strstr(p->head, "release: 0.1.0") ||
        !has_room(p, needed, 5))
        return;
    char config[MUSTER_NAME_MAX + 1]; /* a copy, because new entries are written to the same plan */
    memcpy(config, p->config[muster_random_below(r, p->configs)], sizeof config);
    muster_time at = muster_time_max(draw_start(p, 20 * p->pace, r), lease + 2 * p->pace);
    add_entry(p, MUSTER_FAULT_CRASH, at, p->pace, "crash: followers");
    add_entry(p, MUSTER_FAULT_RESTART, at + MUSTER_MILLISECOND, 0, "restart: all, config: %s",
              config);
    at += draw_length(r, 3 * p->pace, 8 * p->pace);
    const muster_dur stay = draw_stay(f, p->pace, 5 * p->pace / 4, r);
    add_entry(p, MUSTER_FAULT_PAUSE, at, stay, "pause: followers");
    at += stay - MUSTER_MILLISECOND;
    add_entry(p, MUSTER_FAULT_PAUSE, at, draw_stay(f, 8 * p->pace, 12 * p->pace, r),
              "pause: leader");
    const muster_dur left = draw_length(r, p->pace, 7 * p->pace / 4);
    add_entry(p, MUSTER_FAULT_CLOCK_STORE, at, 0, "clock: store, step: +%ums",
              in_milliseconds(muster_time_max(muster_time_since(lease, left), p->pace)));
}

/* Redis is short of memory from the time when faults may begin, and keeps evicting the settings or
 * the ledgers. So a member that is new to the cluster may never read any. */
void series_short_of_memory(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    if (!has_room(p, MUSTER_FAULT_BIT(STORE_EVICT), 1))
        return;
    const char *key = muster_random_below(r, 2) == 0 ? "settings" : "ledger";
    const muster_dur stay = draw_stay(f, 2 * usual_lease(p), 4 * usual_lease(p), r);
    struct muster_plan_entry *evict =
        add_entry(p, MUSTER_FAULT_STORE_EVICT, p->first, 0, "store: evict, key: %s", key);
    evict->every = draw_length(r, p->pace / 50, p->pace / 10);
    evict->count = (uint32_t)(stay / evict->every);
}
