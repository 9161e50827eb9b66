/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which a version of the ledger is lost on its way to the voters. */
#include "sim/musterd/stories/story_parts.h"

/* All members lose their power while the first leader writes the ledger for its first action, and
 * Redis loses its copy. That member is made the leader again, and gets another order. */
void story_torn_ledger(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const muster_fault_set needed =
        FAULT(CRASH_TORN) | FAULT(STORE_EVICT) | FAULT(TRIGGER) | FAULT(SWITCHOVER);
    muster_time at = FIRST_LEADER * p->pace;
    /* Only policies have limits, which a damaged ledger fills. */
    if (!is_everybody(f) || p->anomalies == 0 || at < p->first || !has_room(p, needed, 6))
        return;
    const char *who = draw_member(f, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    at += p->pace / 2;
    struct muster_plan_entry *torn =
        add_entry(p, MUSTER_FAULT_CRASH_TORN, at, draw_stay(f, p->pace / 8, p->pace / 4, r),
                  WORD("crash", "all"), WORD("disk", "torn"));
    set_moment(torn, NOTE(ACTION_PREPARED),
               draw_length(r, 10 * MUSTER_MICROSECOND, MUSTER_MILLISECOND));
    add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, WORD("trigger", "safe_mode"), WORD("on", who));
    add_entry(p, MUSTER_FAULT_STORE_EVICT, at + p->pace / 10, 0, WORD("store", "evict"),
              WORD("key", "ledger"));
    at += draw_length(r, FIRST_LEADER * p->pace, (FIRST_LEADER + 1) * p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    add_entry(p, MUSTER_FAULT_TRIGGER, at + p->pace / 2, 0, WORD("trigger", "cache_purge"),
              WORD("on", who));
}

/* Three voters come to have three versions of the ledger: one is cut off before an action, and one
 * is paused while it runs. The leader, which has the newest, crashes for good. Redis loses the
 * ledgers, and keeps the leader's member record, because its clock is set back. Then the voter with
 * the oldest version falls ill. */
void story_lost_ledger(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const muster_fault_set needed = AWAY | FAULT(SWITCHOVER) | FAULT(TRIGGER) | FAULT(CRASH) |
                            FAULT(STORE_EVICT) | FAULT(CLOCK_STORE) | FAULT(HEALTH);
    if (!is_everybody(f) || f->members != 3 || !has_room(p, needed, 8))
        return;
    const uint32_t first = draw_index(f, r);
    const char *leader = f->names[first], *oldest = f->names[(first + 1) % 3];
    muster_time at = draw_led_start(p, 6 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", leader));
    at += 2 * p->pace;
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, 9 * p->pace / 4, 5 * p->pace / 2, r),
              CUT(oldest, "store"));
    add_entry(p, MUSTER_FAULT_PAUSE, at, draw_stay(f, 4 * p->pace, 5 * p->pace, r),
              WORD("pause", f->names[(first + 2) % 3]))
        ->when.event = NOTE(ACTION_STARTED);
    add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, WORD("trigger", "safe_mode"), WORD("on", leader));
    at += draw_length(r, 3 * p->pace / 2, 2 * p->pace);
    add_entry(p, MUSTER_FAULT_CRASH, at, 0, WORD("crash", leader));
    at += p->pace / 10;
    add_entry(p, MUSTER_FAULT_STORE_EVICT, at, 0, WORD("store", "evict"), WORD("key", "ledger"));
    add_entry(p, MUSTER_FAULT_CLOCK_STORE, at, 0, WORD("clock", "store"),
              FORMAT("step", "-%us", (unsigned)draw_wide(r, 60, 3600)));
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0,
              MAP("health", MAP(oldest, WORD("failed_components", "2"))));
}

/* A member is cut off while the leader acts. The leader dies for good, and Redis loses its keys
 * before the member is back. If that member leads next, it needs the ledger of another voter. */
void story_uninformed_successor(struct muster_plan *p, const struct muster_plan_frame *f,
                                struct muster_random *r)
{
    const uint32_t leader = draw_index(f, r);
    const uint32_t heir = draw_other_index(f, leader, r);
    const muster_time at = draw_early_time(p, r);
    const muster_dur stay = draw_stay(f, 12 * p->pace, 24 * p->pace, r);
    const muster_time back = muster_time_min(at + stay, p->calm);
    const muster_time dies = muster_time_since(back, draw_length(r, p->pace, 8 * p->pace));
    const muster_time lost = muster_time_since(back, draw_length(r, MUSTER_MILLISECOND, p->pace));
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", f->names[leader]));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(f->names[heir], "store"));
    add_entry(p, MUSTER_FAULT_CRASH, dies, 0, WORD("crash", f->names[leader]));
    add_entry(p, MUSTER_FAULT_STORE_FLUSHALL, lost, 0, WORD("store", "flushall"));
}
