/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which Redis loses, refuses or delays certain commands, or serves another cluster. */
#include "sim/musterd/stories/story_parts.h"

#include "core/records/records.h"

#include <inttypes.h>

#define STOP_TIME (100 * MUSTER_MILLISECOND) /* the default of stop_time */
#define PREFIX    "{muster:muster}:"         /* of the keys of a cluster with the default name */

/* The leader crashes, and the campaigns of all members fail in the same way: Redis refuses them for
 * a while, or it has forgotten the script and the connection breaks before it says so. */
void story_failed_campaigns(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const bool refused = one_in(r, 2);
    const muster_fault_set needed =
        refused ? FAULT(STORE_ANSWER) : FAULT(STORE_FORGET_SCRIPTS) | FAULT(RESET);
    if (!is_everybody(f) || p->notes || !has_room(p, FAULT(CRASH) | needed, 2 + f->members))
        return;
    const muster_time at = draw_start(p, 8 * p->pace, r);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
              WORD("crash", "leader"));
    if (refused) {
        add_entry(p, MUSTER_FAULT_STORE_ANSWER, at, draw_stay(f, p->pace / 2, p->pace, r),
                  WORD("store", "answer"), WORD("error", "READONLY"))
            ->when.event = NOTE(CAMPAIGN);
        return;
    }
    add_entry(p, MUSTER_FAULT_STORE_FORGET_SCRIPTS, at, 0, WORD("store", "forget_scripts"));
    for (uint32_t i = 0; i < f->members; i++) {
        struct muster_plan_entry *reset =
            add_entry(p, MUSTER_FAULT_RESET, at, 0, WORD("reset", f->names[i]));
        set_own_moment(reset, NOTE(CAMPAIGN), 0);
    }
}

/* Redis delays the last commands of a leader that shuts down. They arrive when that member is back
 * and may lead again, and is paused. */
void story_late_release(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const muster_fault_set needed = FAULT(STOP) | FAULT(CRASH) | FAULT(STORE_SLOW) | FAULT(PAUSE);
    if (!is_everybody(f) || !has_room(p, needed, 4))
        return;
    const muster_time at = draw_start(p, 2 * SLOWEST * p->pace, r);
    const muster_dur by = draw_length(r, 2 * p->pace, SLOWEST * p->pace);
    const muster_dur brief = draw_stay(f, p->pace / 100, p->pace / 8, r);
    const char *who = draw_member(f, r);
    add_entry(p, MUSTER_FAULT_STORE_SLOW, at, brief, WORD("store", "slow"),
              FORMAT("latency", "%ums", in_milliseconds(by)));
    add_entry(p, MUSTER_FAULT_STOP, at, brief, WORD("stop", who));
    add_entry(p, MUSTER_FAULT_CRASH, at + brief, brief, WORD("crash", who));
    add_entry(p, MUSTER_FAULT_PAUSE, at + by - brief, draw_stay(f, p->pace, 4 * p->pace, r),
              WORD("pause", "leader"));
}

/* A leader gets an order to step down. Redis crashes as it releases its record, and the connection
 * breaks at each further try. */
void story_failed_release(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const muster_fault_set needed = FAULT(STEP_DOWN) | FAULT(STORE_CRASH) | FAULT(STORE_RESET);
    if (!is_everybody(f) || !has_room(p, needed, 3))
        return;
    muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, WORD("step_down", "leader"));
    struct muster_plan_entry *crash =
        add_entry(p, MUSTER_FAULT_STORE_CRASH, at, MUSTER_MILLISECOND, WORD("store", "crash"));
    set_moment(crash, NOTE(LEADER_LOST), STOP_TIME);
    struct muster_plan_entry *reset =
        add_entry(p, MUSTER_FAULT_STORE_RESET, at, 0, WORD("store", "reset"));
    reset->when.event = NOTE(ZOMBIE_RELEASED);
    reset->when.whenever = true;
}

/* Redis delays one command after the other for long, and a member restarts meanwhile. So the
 * heartbeats of its former life go on arriving. */
void story_late_heartbeats(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const muster_dur by = SLOWEST * p->pace;
    if (!has_room(p, FAULT(STORE_SLOW) | FAULT(CRASH), 2))
        return;
    const muster_time at = draw_start(p, 2 * by, r);
    const muster_dur stay = draw_stay(f, p->pace / 5, p->pace / 2, r);
    struct muster_plan_entry *slow =
        add_entry(p, MUSTER_FAULT_STORE_SLOW, at, stay, WORD("store", "slow"),
                  FORMAT("latency", "%ums", in_milliseconds(by)));
    slow->every = 2 * stay;
    slow->count = (uint32_t)(by / slow->every);
    const muster_dur lives = slow->count * slow->every - stay;
    add_entry(p, MUSTER_FAULT_CRASH, at + lives,
              muster_time_min(by - lives + stay, f->bounds.longest),
              WORD("crash", draw_member(f, r)));
}

/* An operator repeats the order: it is refused while the successor's last heartbeat is unread. */
static void add_repeated_switchover(struct muster_plan *p, muster_time at, const char *successor)
{
    struct muster_plan_entry *order =
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", successor));
    order->every = p->pace / 8;
    order->count = 4;
}

/* A new leader gets no echoes, and steps down. The replies to its release and to its next campaign
 * are lost. A replica that gets no updates takes over and shows the old record once more. Before
 * the member releases that again, the former master is back, and the voters resume and promise. */
void story_record_of_the_past(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    const muster_fault_set needed =
        AWAY | FAULT(SWITCHOVER) | FAULT(STORE_LOSE_REPLY) | FAULT(STORE_FAILOVER);
    const muster_dur stay = /* the voters resume shortly before the next poll */
        p->deadline + STOP_TIME + draw_length(r, 11 * p->pace / 25, 12 * p->pace / 25);
    if (!is_everybody(f) || f->members != 3 || p->replicas < 2 || stay > f->bounds.longest ||
        !has_room(p, needed, 8))
        return;
    const uint32_t who = draw_index(f, r);
    const char *leader = f->names[who];
    muster_time at = draw_start(p, 3 * p->pace + stay, r);
    add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, p->pace / 2, WORD("store", "failover"),
              WORD("replica", "1"));
    at = muster_time_max(at + p->pace, usual_lease(p) + p->pace / 2); /* there is a leader */
    add_repeated_switchover(p, at, leader);
    add_entry(p, MUSTER_FAULT_PAUSE, at, stay, WORD("pause", "followers"))->when.event =
        NOTE(LEADER_ELECTED);
    at += p->pace;
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT("store.1", "store.2"));
    struct muster_plan_entry *release = add_entry(p, MUSTER_FAULT_STORE_LOSE_REPLY, at, 0,
                                                  WORD("store", "lose_reply"), WORD("on", leader));
    set_moment(release, NOTE(LEADER_LOST), STOP_TIME);
    add_entry(p, MUSTER_FAULT_STORE_LOSE_REPLY, at, 0, WORD("store", "lose_reply"),
              WORD("on", leader))
        ->when.event = NOTE(CAMPAIGN);
    struct muster_plan_entry *stale =
        add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, p->pace, WORD("store", "failover"),
                  WORD("replica", "2"),
                  NAMES("stay", f->names[(who + 1) % 3], f->names[(who + 2) % 3]));
    set_moment(stale, NOTE(CAMPAIGN), draw_length(r, p->pace / 50, p->pace / 5));
    add_entry(p, MUSTER_FAULT_STORE_FAILOVER, at, p->pace, WORD("store", "failover"),
              WORD("replica", "1"))
        ->when.event = NOTE(ZOMBIE_RELEASED);
}

/* A successor is named, leads, and gets an order to step down. Then Redis is restored to the moment
 * when the successor was named. */
void story_restored_successor(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    const muster_fault_set needed =
        FAULT(SWITCHOVER) | FAULT(STORE_DUMP) | FAULT(STEP_DOWN) | FAULT(STORE_RESTORE);
    if (!is_everybody(f) || !has_room(p, needed, 4))
        return;
    muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", draw_member(f, r)));
    struct muster_plan_entry *dump =
        add_entry(p, MUSTER_FAULT_STORE_DUMP, at, 0, WORD("store", "dump"));
    set_moment(dump, NOTE(RELEASED), MUSTER_MILLISECOND);
    at += muster_random_between(r, p->pace, 3 * p->pace); /* a tombstone expires after five */
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, WORD("step_down", "leader"));
    add_entry(p, MUSTER_FAULT_STORE_RESTORE, at, 0, WORD("store", "restore"))->when.event =
        NOTE(CAMPAIGN);
}

/* A planned failover behind a proxy. All connections are closed, and members that reconnect before
 * the proxy changes reach the old master, now a read-only replica. */
void story_stale_proxy(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const muster_fault_set needed =
        FAULT(STORE_DEMOTE) | FAULT(STORE_STALE_ADDRESS) | FAULT(STORE_RESET);
    if (!has_room(p, needed, 3))
        return;
    muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_STORE_STALE_ADDRESS, at, draw_stay(f, p->pace / 4, 8 * p->pace, r),
              WORD("store", "stale_address"));
    add_entry(p, MUSTER_FAULT_STORE_RESET, at, 0, WORD("store", "reset"));
    add_entry(p, MUSTER_FAULT_STORE_DEMOTE, at, 0, WORD("store", "demote"));
}

/* Redis is short of memory from the time when faults may begin, and keeps evicting the settings or
 * the ledgers. So a member that is new to the cluster may never read any. */
void story_short_of_memory(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    if (!has_room(p, FAULT(STORE_EVICT), 1))
        return;
    const char *key = one_in(r, 2) ? "settings" : "ledger";
    const muster_dur stay = draw_stay(f, 2 * usual_lease(p), 4 * usual_lease(p), r);
    struct muster_plan_entry *evict = add_entry(p, MUSTER_FAULT_STORE_EVICT, p->first, 0,
                                                WORD("store", "evict"), WORD("key", key));
    evict->every = draw_length(r, p->pace / 50, p->pace / 10);
    evict->count = (uint32_t)(stay / evict->every);
}

/* A member of another cluster publishes its settings, and has the leader record for a while. That
 * ends a leadership as an eviction does. Often a member of this cluster starts meanwhile. */
void story_foreign_cluster(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    if (p->notes || !has_room(p, FAULT(STORE_EVICT) | FAULT(CRASH), 3))
        return;
    const muster_dur stay = draw_stay(f, 2 * p->pace, 8 * p->pace, r);
    const muster_time at = draw_start(p, stay, r);
    const uint64_t life = muster_random_next(r);
    const unsigned epoch = (unsigned)draw_wide(r, 1, 100), lease = in_milliseconds(usual_lease(p));
    const struct plan_scalar settings =
        plan_format("M %032" PRIx64 " lease_ttl=%u longest=%u voter=x1:%016x voter=x2:%016x", life,
                    lease, lease, 1U, 2U);
    const struct plan_scalar leader =
        plan_format("H %u %016" PRIx64 " 1 x1 %032" PRIx64 " 0 0", epoch,
                    muster_attempt_with_length(life, usual_lease(p)), life);
    add_entry(p, MUSTER_FAULT_STORE_SET, at, stay, WORD("store", "set"),
              QUOTED("key", PREFIX "settings:x1"), QUOTED("value", settings.text));
    add_entry(p, MUSTER_FAULT_STORE_SET, at, stay, WORD("store", "set"),
              QUOTED("key", PREFIX "leader"), QUOTED("value", leader.text));
    if (!one_in(r, 2))
        return;
    const char *who = draw_member(f, r);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, stay, r),
              WORD("crash", who));
}
