/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which something happens while an action runs, or before its cooldown is over. */
#include "sim/musterd/stories/story_parts.h"

/* The leader dies while it answers an anomaly, so its successor cannot know the result. */
void story_unfinished_action(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    const muster_time at = draw_early_time(p, r);
    add_anomaly(p, at, r);
    add_leader_crash(p, f, at + draw_length(r, p->pace / 8, 2 * p->pace), r);
}

/* A member has a fault that it alone sees. An operator makes it the leader and runs the action by
 * hand, which hangs. Meanwhile the fault goes and comes back, and the member steps down. */
void story_relapse(struct muster_plan *p, const struct muster_plan_frame *f,
                   struct muster_random *r)
{
    const char *who = draw_member(f, r);
    muster_time at = draw_early_time(p, r);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, MAP("health", MAP(who, WORD("accuracy", "0.5"))));
    at += draw_length(r, 2 * p->pace, 3 * p->pace);
    add_entry(p, MUSTER_FAULT_TARGET, at, draw_stay(f, p->pace, p->pace, r),
              WORD("target", p->target), WORD("result", "hang"));
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    set_moment(add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, WORD("trigger", "safe_mode"),
                         WORD("on", who)),
               NOTE(SEALED), 0);
    at += draw_length(r, p->pace / 2, p->pace);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, MAP("health", MAP(who, WORD("accuracy", "0.99"))));
    at += draw_length(r, 3 * p->pace, 7 * p->pace);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, MAP("health", MAP(who, WORD("accuracy", "0.5"))));
    at += draw_length(r, p->pace / 4, p->pace);
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, WORD("step_down", who));
}

/* All members lose their power long after an anomaly was answered. The next leader gets the same
 * report. */
void story_power_cut(struct muster_plan *p, const struct muster_plan_frame *f,
                     struct muster_random *r)
{
    const char *type = draw_anomaly(p, r);
    const muster_time at = draw_led_start(p, 32 * p->pace, r);
    const muster_time cut = at + draw_length(r, 12 * p->pace, 24 * p->pace);
    add_report(p, type, "0.75", at);
    add_entry(p, MUSTER_FAULT_CRASH, cut, draw_stay(f, p->pace / 8, 2 * p->pace, r),
              WORD("crash", "all"));
    struct muster_plan_entry *again = add_report(p, type, "0.75", cut);
    set_moment(again, NOTE(LEDGER_INHERITED), draw_length(r, MUSTER_MILLISECOND, p->pace));
}

/* An anomaly becomes critical while its first answer runs. */
void story_worsening_anomaly(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    (void)f;
    const char *type = draw_anomaly(p, r);
    const muster_time at = draw_led_start(p, 4 * p->pace, r);
    struct muster_plan_entry *worse = add_report(p, type, "1", at);
    set_moment(worse, NOTE(ACTION_STARTED), draw_length(r, MUSTER_MILLISECOND, p->pace));
    add_report(p, type, "0.75", at);
}

/* A member falls ill, and the leader is told to stop while an action runs. */
void story_shutdown_during_action(struct muster_plan *p, const struct muster_plan_frame *f,
                                  struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 12 * p->pace, r);
    struct muster_plan_entry *stop =
        add_entry(p, MUSTER_FAULT_STOP, at, draw_stay(f, 2 * p->pace, 8 * p->pace, r),
                  WORD("stop", "leader"));
    set_moment(stop, NOTE(ACTION_STARTED), draw_length(r, MUSTER_MILLISECOND, p->pace / 4));
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0,
              MAP("health", MAP(draw_member(f, r), WORD("failed_components", "2"))));
}

/* Redis is out of reach until the leader has lost its lease, and an operator asks for an action
 * just after that began. The leader can tell no voter, and gives the action up. The operator asks
 * the next leader again. */
void story_given_up_action(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 20 * p->pace, r);
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, p->deadline, 2 * usual_lease(p), r),
              CUT("all", "store"));
    add_entry(p, MUSTER_FAULT_TRIGGER, at + draw_length(r, MUSTER_MILLISECOND, p->pace), 0,
              WORD("trigger", "safe_mode"), WORD("on", "leader"));
    struct muster_plan_entry *again = add_entry(p, MUSTER_FAULT_TRIGGER, at, 0,
                                                WORD("trigger", "safe_mode"), WORD("on", "leader"));
    set_moment(again, NOTE(LEDGER_INHERITED), draw_length(r, MUSTER_MILLISECOND, p->pace / 2));
}

/* An operator asks one member for its local actions again and again, and the member restarts. */
void story_spent_limit(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    static const char *const actions[] = {"circuit_restart", "cache_purge"};
    const char *who = draw_member(f, r);
    const muster_dur span = p->calm - p->first;
    if (plan_room(p) < 3)
        return;
    for (uint32_t i = 0; i < 2; i++) {
        struct muster_plan_entry *e = add_entry(p, MUSTER_FAULT_TRIGGER, p->first + i * span / 64,
                                                0, WORD("trigger", actions[i]), WORD("on", who));
        e->every = span / 32 / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
        e->count = 31;
    }
    const muster_time at = p->first + draw_length(r, span / 4, span * 3 / 4);
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, p->pace / 8, p->pace, r), WORD("crash", who));
}

/* A fault of the leader or the subject, soon after a step of their exchange. */
static void add_interruption(struct muster_plan *p, const struct muster_plan_frame *f,
                             const char *subject, muster_time at, struct muster_random *r)
{
    static const uint16_t steps[] = {NOTE(ACTION_DELEGATED), NOTE(DELEGATION_ACCEPTED),
                                     NOTE(DELEGATION_ACCEPTED), MUSTER_EVENT_TARGET_ENDED};
    const muster_fault_set kinds =
        p->allowed & (FAULT(CRASH) | FAULT(STOP) | FAULT(PAUSE) | FAULT(PARTITION) | FAULT(TWIN) |
                      FAULT(STEP_DOWN) | FAULT(DISK_RESTORE));
    if (kinds == 0 || plan_room(p) < 3)
        return;
    const uint32_t kind = draw_bit(r, kinds);
    const char *who = one_in(r, 3) ? "leader" : subject;
    const muster_dur stay = draw_stay(f, p->pace / 8, 8 * p->pace, r);
    const uint16_t step = steps[below(r, sizeof steps / sizeof *steps)];
    const muster_dur then = one_in(r, 2) ? 0 : draw_length(r, MUSTER_MILLISECOND, p->pace);
    const uint32_t first = p->count;
    if (kind == MUSTER_FAULT_PARTITION) {
        add_entry(p, kind, at, stay, CUT(who, "store"));
    } else if (kind == MUSTER_FAULT_STEP_DOWN) {
        add_entry(p, kind, at, 0, WORD("step_down", "leader"));
    } else if (kind != MUSTER_FAULT_DISK_RESTORE) {
        add_entry(p, kind, at, stay, WORD(muster_fault_names[kind], who));
    } else if (has_room(p, FAULT(DISK_DUMP) | FAULT(CRASH), 3)) {
        add_entry(p, MUSTER_FAULT_CRASH, at, stay, WORD("crash", subject));
        add_entry(p, kind, at, 0, WORD("disk", "restore"), WORD("on", subject));
    }
    for (uint32_t i = first; i < p->count; i++)
        set_moment(&p->entry[i], step, then);
    if (kind == MUSTER_FAULT_DISK_RESTORE && p->count > first)
        add_entry(p, MUSTER_FAULT_DISK_DUMP, at, 0, WORD("disk", "dump"), WORD("on", subject));
}

/* A member falls ill, and the action that is to run on it meets one or two faults. */
void story_troubled_subject(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const char *subject = draw_member(f, r);
    const muster_time at = draw_early_time(p, r);
    if (plan_room(p) == 0)
        return;
    add_entry(p, MUSTER_FAULT_HEALTH, at, draw_stay(f, 4 * p->pace, 24 * p->pace, r),
              MAP("health",
                  MAP(subject, WORD("system", "FAILED"), WORD("failed_components", "3"))));
    for (uint32_t left = 1 + below(r, 2); left > 0; left--)
        add_interruption(p, f, subject, at, r);
}
