/* SPDX-License-Identifier: Apache-2.0 */
/* Series of faults that do harm only one after the other, and would hardly ever be drawn like this.
 * A plan sometimes gets such a series, if it has room and allows the faults. */
#include "sim/fuzz/series.h"

#include <string.h>

/* The leader is separated from all others, and crashes before it can tell them what it knows. */
static void draw_alone(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    static const struct {
        uint8_t fault;
        const char *what;
    } away[] = {{MUSTER_FAULT_CRASH, "crash: followers"},
                {MUSTER_FAULT_PAUSE, "pause: followers"},
                {MUSTER_FAULT_PARTITION, "partition: [[followers], [store]]"}};
    uint32_t i = (uint32_t)muster_random_below(r, 3);
    if (!is_everybody(f) || f->members < 2 ||
        !has_room(p, MUSTER_FAULT_BIT(CRASH) | UINT64_C(1) << away[i].fault, 2))
        return;
    muster_time at = draw_time(p, r);
    muster_dur stay = draw_stay(f, 2 * p->pace, 16 * p->pace, r);
    add_entry(p, away[i].fault, at, stay, "%s", away[i].what);
    add_entry(p, MUSTER_FAULT_CRASH, at + draw_length(r, MUSTER_MILLISECOND, 3 * p->pace),
              muster_time_min(2 * stay, f->bounds.longest), "crash: leader");
}

/* Repeat an order to the leader while it is paused. */
static void repeat_order(struct muster_plan *p, muster_time at, const char *word,
                         struct muster_random *r)
{
    muster_dur stay = muster_random_between(r, p->pace / 4, p->pace);
    add_entry(p, MUSTER_FAULT_PAUSE, at, stay / MUSTER_MILLISECOND * MUSTER_MILLISECOND,
              "pause: leader");
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + stay / 2, 0, "dry_run: %s, on: leader", word);
}

/* An operator gives an order to a leader, or to any member while there is no leader. That leader
 * crashes, and its successor gets the opposite order, perhaps twice, and crashes as well. So the
 * next leader knows one order, both or none. */
static void draw_words(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    bool on = muster_random_below(r, 2) == 0, early = muster_random_below(r, 4) == 0;
    bool twice = muster_random_below(r, 3) == 0 && (p->allowed & MUSTER_FAULT_BIT(PAUSE)) != 0;
    if (!is_everybody(f) || !has_room(p, MUSTER_FAULT_BIT(DRY_RUN) | MUSTER_FAULT_BIT(CRASH), 6))
        return;
    muster_time at = early ? p->first : (draw_time(p, r) + p->first) / 2;
    for (uint32_t i = 0; i < 2; i++) {
        bool led = i > 0 || !early;
        add_entry(p, MUSTER_FAULT_DRY_RUN, at, 0, "dry_run: %s, on: %s", on ? "true" : "false",
                  led ? "leader" : "any");
        at += led ? 0 : 6 * p->pace;
        at += draw_length(r, p->pace, 4 * p->pace); /* until a majority knows the order */
        if (i > 0 && twice) {
            repeat_order(p, at, on ? "true" : "false", r);
            at += 2 * p->pace;
        }
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 8 * p->pace, 16 * p->pace, r),
                  "crash: leader");
        at += draw_length(r, 7 * p->pace, 12 * p->pace); /* until another member leads */
        on = !on;
    }
}

/* A process is killed during a sync. Its next incarnation reads data that was never synced, and
 * then loses it in a power failure. */
static void draw_twice(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const char *who = draw_member(f, r);
    bool work = p->allowed & MUSTER_FAULT_BIT(WORK) && muster_random_below(r, 2) == 0;
    if (!has_room(p, MUSTER_FAULT_BIT(CRASH), 3))
        return;
    muster_time at = draw_time(p, r);
    if (work)
        add_entry(p, MUSTER_FAULT_WORK, at, 0, "work: {id: w%u, action: cache_purge}, on: %s",
                  (unsigned)muster_random_below(r, 1000), who);
    else /* the others promise to follow a new leader */
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 8 * p->pace, 16 * p->pace, r),
                  "crash: leader");
    struct muster_plan_entry *killed =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  "crash: %s, disk: cached", who);
    killed->event = MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK;
    killed->own = true;
    killed->then = draw_length(r, MUSTER_MICROSECOND, p->pace / 60);
    struct muster_plan_entry *dark =
        add_entry(p, MUSTER_FAULT_CRASH, at + MUSTER_MICROSECOND,
                  draw_stay(f, MUSTER_MILLISECOND, 2 * p->pace, r), "crash: %s", who);
    dark->event = MUSTER_EVENT_RESTART;
    dark->own = true;
    dark->then = draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
}

/* Redis delays an attempt to become leader, until the member has given it up and tries again. Then
 * Redis is fast, and the first attempt arrives. */
static void draw_held(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    const uint64_t needed = MUSTER_FAULT_BIT(CRASH) | MUSTER_FAULT_BIT(STORE_SLOW);
    if (!is_everybody(f) || !has_room(p, needed, 2))
        return;
    muster_time at = draw_time(p, r);
    muster_dur by = muster_random_between(r, 5 * p->pace / 2, SLOWEST * p->pace);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 12 * p->pace, 16 * p->pace, r),
              "crash: leader");
    struct muster_plan_entry *slow =
        add_entry(p, MUSTER_FAULT_STORE_SLOW, at,
                  muster_time_min(muster_random_between(r, 2 * p->pace, by), f->bounds.longest),
                  "store: slow, latency: %ums", (unsigned)(by / MUSTER_MILLISECOND));
    slow->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN;
    slow->lasts = slow->lasts / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

/* A leader that is too slow to keep its lease learns that Redis does not know its script, while a
 * member that has just started watches whether the leader's record still changes. */
static void draw_behind(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(SLOW) | MUSTER_FAULT_BIT(STORE_FORGET_SCRIPTS) | MUSTER_FAULT_BIT(CRASH);
    if (!is_everybody(f) || !has_room(p, needed, 3))
        return;
    muster_time at = draw_time(p, r);
    uint32_t by = (uint32_t)(draw_length(r, p->pace, 2 * p->pace) / MUSTER_MILLISECOND);
    add_entry(p, MUSTER_FAULT_STORE_FORGET_SCRIPTS, at, 0, "store: forget_scripts");
    add_entry(p, MUSTER_FAULT_SLOW, at, draw_stay(f, 8 * p->pace, 12 * p->pace, r),
              "slow: leader, by: %ums", (unsigned)by);
    add_entry(p, MUSTER_FAULT_CRASH, at + muster_random_between(r, p->pace, 4 * p->pace),
              draw_stay(f, MUSTER_MILLISECOND, p->pace, r), "crash: any");
}

/* Early work items have just started when Redis loses its last second, and the leader is paused
 * until another member leads. */
static void draw_forgotten(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(WORK) | MUSTER_FAULT_BIT(STORE_CRASH) | MUSTER_FAULT_BIT(PAUSE);
    if (!is_everybody(f) || !strstr(p->head, "persistence: everysec") || !has_room(p, needed, 3))
        return;
    struct muster_plan_entry *work =
        add_entry(p, MUSTER_FAULT_WORK, p->first, 0, /* there is no leader yet */
                  "work: {id: w%u, action: cache_purge}, on: any",
                  (unsigned)muster_random_below(r, 1000));
    work->every = 50 * MUSTER_MILLISECOND;
    work->count = 4;
    struct muster_plan_entry *crash =
        add_entry(p, MUSTER_FAULT_STORE_CRASH, p->first, draw_stay(f, p->pace / 2, p->pace, r),
                  "store: crash");
    crash->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_WORK_STARTED;
    crash->then = draw_length(r, MUSTER_MILLISECOND, p->pace / 10);
    struct muster_plan_entry *pause =
        add_entry(p, MUSTER_FAULT_PAUSE, p->first, draw_stay(f, 6 * p->pace, 10 * p->pace, r),
                  "pause: leader");
    pause->event = crash->event;
    pause->then = crash->then + draw_length(r, MUSTER_MILLISECOND, p->pace / 2);
}

/* A successor is named, leads, and gets an order to step down. Then Redis is restored to the moment
 * when the successor was named. */
static void draw_named(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const uint64_t needed = MUSTER_FAULT_BIT(SWITCHOVER) | MUSTER_FAULT_BIT(STORE_DUMP) |
                            MUSTER_FAULT_BIT(STEP_DOWN) | MUSTER_FAULT_BIT(STORE_RESTORE);
    if (!is_everybody(f) || !has_room(p, needed, 4))
        return;
    muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", draw_member(f, r));
    struct muster_plan_entry *dump = add_entry(p, MUSTER_FAULT_STORE_DUMP, at, 0, "store: dump");
    dump->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_RELEASED;
    dump->then = MUSTER_MILLISECOND;
    at += muster_random_between(r, p->pace, 3 * p->pace); /* a tombstone expires after five */
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, "step_down: leader");
    add_entry(p, MUSTER_FAULT_STORE_RESTORE, at, 0, "store: restore")->event =
        MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN;
}

/* A leader gets an order to step down. Redis crashes as it releases its record, and the connection
 * breaks at each further try. */
static void draw_unreleased(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(STEP_DOWN) | MUSTER_FAULT_BIT(STORE_CRASH) | MUSTER_FAULT_BIT(STORE_RESET);
    if (!is_everybody(f) || !has_room(p, needed, 3))
        return;
    muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, "step_down: leader");
    struct muster_plan_entry *crash =
        add_entry(p, MUSTER_FAULT_STORE_CRASH, at, MUSTER_MILLISECOND, "store: crash");
    crash->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST;
    crash->then = 100 * MUSTER_MILLISECOND; /* the default of stop_time */
    struct muster_plan_entry *reset = add_entry(p, MUSTER_FAULT_STORE_RESET, at, 0, "store: reset");
    reset->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_ZOMBIE_RELEASED;
    reset->whenever = true;
}

/* A planned failover behind a proxy. All connections are closed, and members that reconnect before
 * the proxy changes reach the old master, now a read-only replica. */
static void draw_unnoticed(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const uint64_t needed = MUSTER_FAULT_BIT(STORE_DEMOTE) | MUSTER_FAULT_BIT(STORE_STALE_ADDRESS) |
                            MUSTER_FAULT_BIT(STORE_RESET);
    if (!has_room(p, needed, 3))
        return;
    muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_STORE_STALE_ADDRESS, at, draw_stay(f, p->pace / 4, 8 * p->pace, r),
              "store: stale_address");
    add_entry(p, MUSTER_FAULT_STORE_RESET, at, 0, "store: reset");
    add_entry(p, MUSTER_FAULT_STORE_DEMOTE, at, 0, "store: demote");
}

/* A disk refuses a sync, and its machine loses power before the next one. */
static void draw_unsynced(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const char *who = draw_member(f, r);
    if (!has_room(p, MUSTER_FAULT_BIT(DISK_ERROR) | MUSTER_FAULT_BIT(CRASH), 2))
        return;
    struct muster_plan_entry *error =
        add_entry(p, MUSTER_FAULT_DISK_ERROR, draw_time(p, r), draw_stay(f, p->pace, p->pace, r),
                  "disk: error, on: %s", who);
    struct muster_plan_entry *dark =
        add_entry(p, MUSTER_FAULT_CRASH, error->at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  "crash: %s", who);
    error->event = dark->event = MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK;
    dark->own = true;
    dark->then = draw_length(r, MUSTER_MILLISECOND, p->pace / 4 + MUSTER_MILLISECOND);
}

/* All disks fill up while an action runs, so that its record finds no room in the history. */
static void draw_unrecorded(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    if (!is_everybody(f) || !has_room(p, MUSTER_FAULT_BIT(DISK_FULL), 1))
        return;
    const muster_time at = draw_time(p, r);
    add_entry(p, MUSTER_FAULT_DISK_FULL, at, draw_stay(f, p->pace, 12 * p->pace, r),
              "disk: full, on: all")
        ->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED;
}

/* A member dies as it begins a work item, and meanwhile another one restarts, which may have
 * submitted the item. */
static void draw_orphaned(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const char *assignee = draw_member(f, r);
    const char *submitter = draw_member(f, r);
    if (f->items == 0 || !has_room(p, MUSTER_FAULT_BIT(CRASH), 2))
        return;
    const muster_time at = draw_time(p, r);
    struct muster_plan_entry *dead =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 4 * p->pace, 16 * p->pace, r),
                  "crash: %s", assignee);
    dead->event = MUSTER_EVENT_NOTE + MUSTER_NOTE_WORK_STARTED;
    dead->own = true;
    struct muster_plan_entry *back =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  "crash: %s", submitter);
    back->event = MUSTER_EVENT_CRASH;
    back->then = draw_length(r, MUSTER_MILLISECOND, 4 * p->pace);
}

void series_draw(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    static const struct {
        series_function *add;
    } series[] = {
        {draw_alone},
        {draw_words},
        {draw_twice},
        {series_late_timer},
        {draw_held},
        {draw_behind},
        {draw_forgotten},
        {series_left_behind},
        {draw_named},
        {series_late_candidate},
        {series_missed_handovers},
        {draw_unreleased},
        {draw_unnoticed},
        {draw_unsynced},
        {draw_unrecorded},
        {draw_orphaned},
    };
    for (uint32_t i = 0; i < sizeof series / sizeof series[0]; i++)
        if (muster_random_below(r, 8) == 0)
            series[i].add(p, f, r);
}
