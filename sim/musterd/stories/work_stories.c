/* SPDX-License-Identifier: Apache-2.0 */
/* Stories after which members disagree on whether a work item has run. */
#include "core/recovery/claimed_periods.h"
#include "core/work/work_claim.h"
#include "sim/musterd/stories/story_parts.h"

#define ITEMS 6 /* submitted at once, so that most members get one */

static void add_items(struct muster_plan *p, const char *submitter, bool idempotent, muster_time at,
                      struct muster_random *r)
{
    struct muster_plan_entry *work =
        add_entry(p, MUSTER_FAULT_WORK, at, 0,
                  MAP("work", FORMAT("id", "w%u", below(r, 1000)), WORD("action", "cache_purge"),
                      WORD("idempotent", idempotent ? "true" : "false")),
                  WORD("on", submitter));
    work->every = MUSTER_MILLISECOND;
    work->count = ITEMS;
}

/* Items have just started when Redis goes back to before their grants, and an assignee is shut
 * down. The submitter stands still meanwhile, so the leader assigns the items again. */
void story_lost_grant(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    const uint32_t leader = draw_index(f, r);
    const char *submitter = f->names[(leader + 1) % f->members];
    const char *assignee = f->names[(leader + 2) % f->members];
    const muster_dur stay = draw_stay(f, p->pace, 3 * p->pace, r);
    const muster_dur lost = draw_length(r, p->pace / 16, p->pace / 2);
    muster_time at = draw_led_start(p, stay + 2 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", f->names[leader]));
    at += p->pace / 2;
    add_items(p, submitter, false, at, r);
    add_entry(p, MUSTER_FAULT_STORE_DUMP, at, 0, WORD("store", "dump"))->when.event =
        NOTE(WORK_GRANTED);
    set_moment(add_entry(p, MUSTER_FAULT_PAUSE, at, stay, WORD("pause", submitter)),
               NOTE(WORK_GRANTED), lost);
    set_moment(add_entry(p, MUSTER_FAULT_STORE_RESTORE, at, 0, WORD("store", "restore")),
               NOTE(WORK_GRANTED), lost);
    set_moment(add_entry(p, MUSTER_FAULT_STOP, at, stay, WORD("stop", assignee)),
               NOTE(WORK_GRANTED), lost + MUSTER_MILLISECOND);
}

/* A follower is cut off from its target, starts an idempotent item, and crashes. The effect
 * arrives when the item may have run elsewhere. */
void story_late_run(struct muster_plan *p, const struct muster_plan_frame *f,
                    struct muster_random *r)
{
    if (p->targets == 0)
        return;
    const uint32_t leader = draw_index(f, r);
    const char *who = f->names[(leader + 1) % f->members];
    const bool for_good = one_in(r, 2);
    const muster_dur stay = draw_stay(f, 7 * p->pace, 12 * p->pace, r);
    muster_time at = draw_led_start(p, stay + p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", f->names[leader]));
    at += p->pace / 2;
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(who, p->target));
    add_items(p, f->names[leader], true, at, r);
    struct muster_plan_entry *crash =
        add_entry(p, MUSTER_FAULT_CRASH, at, for_good ? 0 : stay, WORD("crash", who));
    set_own_moment(crash, NOTE(WORK_STARTED), draw_length(r, p->pace / 100, p->pace / 2));
}

/* A member is made the leader, and submits items, and stands still for long when they start.
 * Redis loses its keys, so only the journal of that member tells of the items. */
void story_absent_submitter(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur stay = draw_stay(f, 11 * p->pace, 13 * p->pace, r);
    muster_time at = draw_led_start(p, stay + 3 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    at += p->pace / 2;
    add_items(p, who, false, at, r);
    struct muster_plan_entry *pause =
        add_entry(p, MUSTER_FAULT_PAUSE, at, stay, WORD("pause", who));
    pause->when.event = NOTE(WORK_STARTED);
    set_moment(add_entry(p, MUSTER_FAULT_STORE_FLUSHALL, at, 0, WORD("store", "flushall")),
               MUSTER_EVENT_PAUSE, draw_length(r, p->pace / 4, 2 * p->pace));
}

/* The leader stands still for long just after work has started, and Redis loses its keys. Then only
 * the journal of that member tells of its items, and the others run many more meanwhile. */
void story_absent_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const muster_time at = draw_early_time(p, r);
    const muster_dur paused = draw_length(r, p->pace / 32, p->pace / 4);
    const muster_dur lost = paused + draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
    set_moment(add_entry(p, MUSTER_FAULT_PAUSE, at, draw_stay(f, 18 * p->pace, 30 * p->pace, r),
                         WORD("pause", "leader")),
               NOTE(WORK_STARTED), paused);
    set_moment(add_entry(p, MUSTER_FAULT_STORE_FLUSHALL, at, 0, WORD("store", "flushall")),
               NOTE(WORK_STARTED), lost);
}

/* A member dies as it begins a work item, and meanwhile another one restarts, which may have
 * submitted the item. */
void story_orphaned_item(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const char *assignee = draw_member(f, r);
    const char *submitter = draw_member(f, r);
    if (f->items == 0 || !has_room(p, FAULT(CRASH), 2))
        return;
    const muster_time at = draw_time(p, r);
    struct muster_plan_entry *dead =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 4 * p->pace, 16 * p->pace, r),
                  WORD("crash", assignee));
    set_own_moment(dead, NOTE(WORK_STARTED), 0);
    struct muster_plan_entry *back =
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, r),
                  WORD("crash", submitter));
    back->when.event = MUSTER_EVENT_CRASH;
    back->when.then = draw_length(r, MUSTER_MILLISECOND, 4 * p->pace);
}

/* Early work items have just started when Redis loses its last second, and the leader is paused
 * until another member leads. */
void story_forgotten_items(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const muster_fault_set needed = FAULT(WORK) | FAULT(STORE_CRASH) | FAULT(PAUSE);
    if (!is_everybody(f) || !strstr(p->head, "persistence: everysec") || !has_room(p, needed, 3))
        return;
    struct muster_plan_entry *work =
        add_entry(p, MUSTER_FAULT_WORK, p->first, 0, /* there is no leader yet */
                  MAP("work", FORMAT("id", "w%u", below(r, 1000)), WORD("action", "cache_purge")),
                  WORD("on", "any"));
    work->every = 50 * MUSTER_MILLISECOND;
    work->count = 4;
    struct muster_plan_entry *crash =
        add_entry(p, MUSTER_FAULT_STORE_CRASH, p->first, draw_stay(f, p->pace / 2, p->pace, r),
                  WORD("store", "crash"));
    set_moment(crash, NOTE(WORK_STARTED), draw_length(r, MUSTER_MILLISECOND, p->pace / 10));
    struct muster_plan_entry *pause =
        add_entry(p, MUSTER_FAULT_PAUSE, p->first, draw_stay(f, 6 * p->pace, 10 * p->pace, r),
                  WORD("pause", "leader"));
    set_moment(pause, crash->when.event,
               crash->when.then + draw_length(r, MUSTER_MILLISECOND, p->pace / 2));
}

/* Work items wait for the first leader, and have just started when Redis loses its last second.
 * Their submitter stands still meanwhile, so the leader assigns them again. */
void story_reassigned_items(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur lost = draw_length(r, p->pace / 32, p->pace / 4);
    const muster_dur paused = lost + draw_length(r, MUSTER_MILLISECOND, p->pace / 16);
    struct muster_plan_entry *work =
        add_entry(p, MUSTER_FAULT_WORK, PLAN_FIRST, 0,
                  MAP("work", FORMAT("id", "w%u", below(r, 1000)), WORD("action", "cache_purge")),
                  WORD("on", who));
    work->every = 50 * MUSTER_MILLISECOND;
    work->count = 4;
    set_moment(add_entry(p, MUSTER_FAULT_STORE_CRASH, PLAN_FIRST,
                         draw_stay(f, p->pace / 8, p->pace, r), WORD("store", "crash")),
               NOTE(WORK_STARTED), lost);
    set_moment(add_entry(p, MUSTER_FAULT_PAUSE, PLAN_FIRST,
                         draw_stay(f, 4 * p->pace, 10 * p->pace, r), WORD("pause", who)),
               NOTE(WORK_STARTED), paused);
}

/* A member is lost at some step of its claim, often for so long that a rival comes and goes. */
void story_overtaken_claim(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    static const uint16_t steps[] = {NOTE(WORK_ACCEPTED), NOTE(WORK_GRANTED), NOTE(WORK_STARTED),
                                     NOTE(WORK_RAN), NOTE(WORK_ENDED)};
    static const enum muster_fault faults[] = {MUSTER_FAULT_PAUSE, MUSTER_FAULT_CRASH,
                                               MUSTER_FAULT_STOP, MUSTER_FAULT_PARTITION};
    const uint32_t first = draw_index(f, r);
    const char *who = f->names[first];
    const unsigned id = (unsigned)muster_random_below(r, 1000);
    const muster_dur stay = draw_stay(f, p->pace, 16 * p->pace, r);
    const muster_time at = draw_led_start(p, stay + p->pace, r);
    add_entry(p, MUSTER_FAULT_WORK, at, 0,
              MAP("work", FORMAT("id", "c%u", id), WORD("action", MUSTER_WORK_CLAIM),
                  WORD("wait", one_in(r, 3) ? "1ms" : NULL)),
              WORD("on", who));
    add_entry(p, MUSTER_FAULT_WORK, at + p->pace, 0,
              MAP("work", FORMAT("id", "c%u", id), WORD("action", MUSTER_WORK_CLAIM)),
              WORD("on", f->names[(first + 1) % f->members]));
    const enum muster_fault kind = faults[muster_random_below(r, sizeof faults / sizeof *faults)];
    struct muster_plan_entry *lost =
        kind == MUSTER_FAULT_PARTITION
            ? add_entry(p, kind, at, stay, CUT(who, "store"))
            : add_entry(p, kind, at, stay, WORD(muster_fault_names[kind], who));
    set_moment(lost, steps[muster_random_below(r, sizeof steps / sizeof *steps)], 0);
}

/* Returns when the last of the jobs has been called, and a little more. */
static muster_time add_jobs(struct muster_plan *p, muster_time at, const char *id,
                            const char *period, uint32_t count)
{
    struct muster_plan_entry *e = add_entry(
        p, MUSTER_FAULT_WORK, at, 0,
        MAP("work", WORD("id", id), WORD("action", MUSTER_WORK_CLAIM), WORD("period", period)),
        WORD("on", "any"));
    e->every = count > 1 ? p->pace / 16 : 0;
    e->count = count;
    return at + count * e->every + p->pace;
}

/* One-off jobs fill the ledger. Jobs with two other periods come, often so many that the first are
 * no longer the most. The leader may change, and the first jobs are called again. */
void story_full_ledger(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    static const char *const periods[] = {"1h", "1d", "100d", "1h", "1d"};
    const char *const *period = periods + muster_random_below(r, 3);
    const uint32_t others = one_in(r, 2) ? 1 : MUSTER_PERIODS_MAX / 2 + 5;
    muster_time at = draw_led_start(p, 24 * p->pace, r);
    (void)f;
    at = add_jobs(p, at, "once", period[0], MUSTER_PERIODS_MAX + 10);
    at = add_jobs(p, at, "other", period[1], others);
    at = add_jobs(p, at, "third", period[2], 1 + (uint32_t)muster_random_below(r, 2));
    if (one_in(r, 2) && p->allowed & FAULT(CRASH)) {
        add_entry(p, MUSTER_FAULT_CRASH, at, p->pace, WORD("crash", "leader"));
        at += 10 * p->pace;
    }
    (void)add_jobs(p, at, "once", period[0], 10);
}
