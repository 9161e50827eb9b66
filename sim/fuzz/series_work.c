/* SPDX-License-Identifier: Apache-2.0 */
/* Series after which members disagree on whether a work item has run. */
#include "sim/fuzz/series.h"

#define ITEMS 6 /* submitted at once, so that most members get one */

static void add_items(struct muster_plan *p, const char *submitter, bool idempotent, muster_time at,
                      struct muster_random *r)
{
    struct muster_plan_entry *work =
        add_entry(p, MUSTER_FAULT_WORK, at, 0,
                  "work: {id: w%u, action: cache_purge, idempotent: %s}, on: %s",
                  (unsigned)muster_random_below(r, 1000), idempotent ? "true" : "false", submitter);
    work->every = MUSTER_MILLISECOND;
    work->count = ITEMS;
}

/* Items have just started when Redis goes back to before their grants, and an assignee is shut
 * down. The submitter stands still meanwhile, so the leader assigns the items again. */
void series_lost_grant(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const uint32_t leader = draw_index(f, r);
    const char *submitter = f->names[(leader + 1) % f->members];
    const char *assignee = f->names[(leader + 2) % f->members];
    const muster_dur stay = draw_stay(f, p->pace, 3 * p->pace, r);
    const muster_dur lost = draw_length(r, p->pace / 16, p->pace / 2);
    muster_time at = draw_led_start(p, stay + 2 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", f->names[leader]);
    at += p->pace / 2;
    add_items(p, submitter, false, at, r);
    add_entry(p, MUSTER_FAULT_STORE_DUMP, at, 0, "store: dump")->event = NOTE(WORK_GRANTED);
    set_moment(add_entry(p, MUSTER_FAULT_PAUSE, at, stay, "pause: %s", submitter),
               NOTE(WORK_GRANTED), lost);
    set_moment(add_entry(p, MUSTER_FAULT_STORE_RESTORE, at, 0, "store: restore"),
               NOTE(WORK_GRANTED), lost);
    set_moment(add_entry(p, MUSTER_FAULT_STOP, at, stay, "stop: %s", assignee), NOTE(WORK_GRANTED),
               lost + MUSTER_MILLISECOND);
}

/* A follower is cut off from its target, starts an idempotent item, and crashes. The effect
 * arrives when the item may have run elsewhere. */
void series_late_run(struct muster_plan *p, const struct muster_plan_frame *f,
                     struct muster_random *r)
{
    if (p->targets == 0)
        return;
    const uint32_t leader = draw_index(f, r);
    const char *who = f->names[(leader + 1) % f->members];
    const bool for_good = muster_random_below(r, 2) == 0;
    const muster_dur stay = draw_stay(f, 7 * p->pace, 12 * p->pace, r);
    muster_time at = draw_led_start(p, stay + p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", f->names[leader]);
    at += p->pace / 2;
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [%s]]", who, p->target);
    add_items(p, f->names[leader], true, at, r);
    struct muster_plan_entry *crash =
        add_entry(p, MUSTER_FAULT_CRASH, at, for_good ? 0 : stay, "crash: %s", who);
    set_moment(crash, NOTE(WORK_STARTED), draw_length(r, p->pace / 100, p->pace / 2));
    crash->own = true;
}

/* A member is made the leader, and submits items, and stands still for long when they start.
 * Redis loses its keys, so only the journal of that member tells of the items. */
void series_absent_submitter(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur stay = draw_stay(f, 11 * p->pace, 13 * p->pace, r);
    muster_time at = draw_led_start(p, stay + 3 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
    at += p->pace / 2;
    add_items(p, who, false, at, r);
    struct muster_plan_entry *pause = add_entry(p, MUSTER_FAULT_PAUSE, at, stay, "pause: %s", who);
    pause->event = NOTE(WORK_STARTED);
    set_moment(add_entry(p, MUSTER_FAULT_STORE_FLUSHALL, at, 0, "store: flushall"),
               MUSTER_EVENT_PAUSE, draw_length(r, p->pace / 4, 2 * p->pace));
}
