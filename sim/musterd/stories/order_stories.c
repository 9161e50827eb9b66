/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which an operator gives an order twice, or at a bad time. */
#include "sim/musterd/stories/story_parts.h"

/* Give the leader one of the ORDERS. `on` is false for the order that ends a pause or a dry run. */
static struct muster_plan_entry *add_order(struct muster_plan *p, uint32_t order, bool on,
                                           muster_time at, struct muster_random *r)
{
    const char *value = on ? "true" : "false";
    if (order == MUSTER_FAULT_PHASE)
        value = draw_phase(p, r);
    return add_entry(p, order, at, 0, WORD(muster_fault_names[order], value), WORD("on", "leader"));
}

/* Repeat an order to the leader while it is paused. */
static void repeat_order(struct muster_plan *p, muster_time at, const char *word,
                         struct muster_random *r)
{
    muster_dur stay = muster_random_between(r, p->pace / 4, p->pace);
    add_entry(p, MUSTER_FAULT_PAUSE, at, stay / MUSTER_MILLISECOND * MUSTER_MILLISECOND,
              WORD("pause", "leader"));
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + stay / 2, 0, WORD("dry_run", word),
              WORD("on", "leader"));
}

/* An operator gives an order to a leader, or to any member while there is no leader. That leader
 * crashes, and its successor gets the opposite order, perhaps twice, and crashes as well. So the
 * next leader knows one order, both or none. */
void story_opposite_orders(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    bool on = one_in(r, 2), early = one_in(r, 4);
    bool twice = one_in(r, 3) && (p->allowed & FAULT(PAUSE)) != 0;
    if (!is_everybody(f) || !has_room(p, FAULT(DRY_RUN) | FAULT(CRASH), 6))
        return;
    muster_time at = early ? p->first : (draw_time(p, r) + p->first) / 2;
    for (uint32_t i = 0; i < 2; i++) {
        bool led = i > 0 || !early;
        add_entry(p, MUSTER_FAULT_DRY_RUN, at, 0, WORD("dry_run", on ? "true" : "false"),
                  WORD("on", led ? "leader" : "any"));
        at += led ? 0 : 6 * p->pace;
        at += draw_length(r, p->pace, 4 * p->pace); /* until a majority knows the order */
        if (i > 0 && twice) {
            repeat_order(p, at, on ? "true" : "false", r);
            at += 2 * p->pace;
        }
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, 8 * p->pace, 16 * p->pace, r),
                  WORD("crash", "leader"));
        at += draw_length(r, 7 * p->pace, 12 * p->pace); /* until another member leads */
        on = !on;
    }
}

/* An order arrives while an action waits for the voters, or runs. Later the operator takes the
 * order back, and the detector reports again. */
void story_overruled_action(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    (void)f;
    const uint32_t order = draw_bit(r, p->allowed & ORDERS);
    const bool runs = one_in(r, 3);
    const uint16_t stage = runs ? NOTE(ACTION_STARTED) : NOTE(ACTION_PREPARED);
    const bool is_first = one_in(r, 3); /* no action has left a cooldown yet */
    const muster_time at = is_first ? PLAN_FIRST : draw_early_time(p, r);
    const muster_dur given = runs ? draw_length(r, MUSTER_MILLISECOND, p->pace) : 0;
    const muster_dur ended = given + draw_length(r, p->pace / 8, 2 * p->pace);
    set_moment(add_order(p, order, true, at, r), stage, given);
    set_moment(add_order(p, order, false, at, r), stage, ended);
    if (!(p->allowed & FAULT(ANOMALY)))
        return;
    add_anomaly(p, at + MUSTER_MILLISECOND, r);
    const muster_dur reported = ended + draw_length(r, p->pace / 8, 2 * p->pace);
    set_moment(add_anomaly(p, at, r), stage, reported);
}

/* A leader that is cut off enters a phase of which no other member learns. Its successor dies while
 * it answers an anomaly. So two members have different orders, and each may lead next. */
void story_untold_phase(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const muster_time at = draw_early_time(p, r);
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, 6 * p->pace, 12 * p->pace, r),
              CUT("leader", "store"));
    add_order(p, MUSTER_FAULT_PHASE, true, at + draw_length(r, MUSTER_MILLISECOND, p->pace), r);
    const muster_dur reported = draw_length(r, p->pace / 2, 2 * p->pace);
    const muster_dur dies = reported + draw_length(r, p->pace / 8, 2 * p->pace);
    set_moment(add_anomaly(p, at, r), NOTE(LEADER_ELECTED), reported);
    set_moment(add_leader_crash(p, f, at, r), NOTE(LEADER_ELECTED), dies);
}

/* A follower is told to begin a dry run, and then leads. Its successor is told to end the dry run,
 * and hands the leadership back. */
void story_returned_leadership(struct muster_plan *p, const struct muster_plan_frame *f,
                               struct muster_random *r)
{
    const char *who = draw_member(f, r);
    muster_time at = draw_early_time(p, r);
    add_entry(p, MUSTER_FAULT_DRY_RUN, at, 0, WORD("dry_run", "true"), WORD("on", who));
    at += draw_length(r, p->pace / 4, p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
    at += draw_length(r, p->pace, 4 * p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", "follower"));
    at += draw_length(r, p->pace, 4 * p->pace);
    add_order(p, MUSTER_FAULT_DRY_RUN, false, at, r);
    at += draw_length(r, p->pace, 4 * p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", who));
}

/* An operator names a phase, and the power fails while the members write that to their disks. */
void story_torn_order(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 4 * p->pace, r);
    const muster_dur writing = draw_length(r, 10 * MUSTER_MICROSECOND, 200 * MUSTER_MICROSECOND);
    add_entry(p, MUSTER_FAULT_PHASE, at, 0, WORD("phase", draw_phase(p, r)));
    add_entry(p, MUSTER_FAULT_CRASH_TORN, at + writing, draw_stay(f, p->pace / 8, 2 * p->pace, r),
              WORD("crash", "all"), WORD("disk", "torn"));
}

/* An operator runs an action by hand, and moves the leadership while that action waits for the
 * voters, or has just started. */
void story_hurried_switchover(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    (void)f;
    const muster_time at = draw_led_start(p, 4 * p->pace, r);
    const bool runs = one_in(r, 4);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", "follower"))->when.event =
        runs ? NOTE(ACTION_STARTED) : NOTE(ACTION_PREPARED);
    add_entry(p, MUSTER_FAULT_TRIGGER, at + MUSTER_MILLISECOND, 0, WORD("trigger", "safe_mode"),
              WORD("on", "leader"));
}

/* An operator pauses or resumes the recovery. A script repeats that order, and runs an action
 * without waiting for the answer. */
void story_repeated_pause(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    (void)f;
    const char *on = one_in(r, 3) ? "true" : "false";
    muster_time at = draw_led_start(p, 2 * p->pace, r);
    add_entry(p, MUSTER_FAULT_PAUSE_RECOVERY, at, 0, WORD("pause_recovery", on));
    at += draw_length(r, p->pace / 4, 2 * p->pace);
    add_entry(p, MUSTER_FAULT_PAUSE_RECOVERY, at, 0, WORD("pause_recovery", on));
    at += draw_length(r, 10 * MUSTER_MICROSECOND, p->pace / 50);
    add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, WORD("trigger", "safe_mode"), WORD("on", "leader"));
}

/* A leader begins a dry run, and hands over. Its successor is told to end the dry run. It stands
 * still for a moment, so the operator says that again. Then the first member leads once more. */
void story_repeated_end(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const char *first = draw_member(f, r);
    const muster_dur step = draw_length(r, p->pace, 2 * p->pace);
    const muster_dur stay = draw_stay(f, p->pace / 2, 2 * p->pace, r);
    const muster_time at = draw_led_start(p, 6 * step + stay, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", first));
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + step, 0, WORD("dry_run", "true"), WORD("on", "leader"));
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 2 * step, 0, WORD("switchover", "follower"));
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + 3 * step, 0, WORD("dry_run", "false"),
              WORD("on", "leader"));
    add_entry(p, MUSTER_FAULT_PAUSE, at + 4 * step, stay, WORD("pause", "leader"));
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + 4 * step + stay / 2, 0, WORD("dry_run", "false"),
              WORD("on", "leader"));
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 6 * step + stay, 0, WORD("switchover", first));
}

/* A leader that is cut off is told of a phase, or of several because it confirms none. Its
 * successor is told of another. Or that dies while it answers an anomaly, which may change the
 * phase, too, and then the first member leads once more, and knows of both. */
void story_two_phases(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    const char *first = draw_member(f, r);
    muster_time at = draw_led_start(p, 20 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, WORD("switchover", first));
    at += draw_length(r, p->pace / 2, p->pace);
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, 8 * p->pace, 9 * p->pace, r),
              CUT(first, "store"));
    muster_time told = at;
    for (uint64_t left = muster_random_between(r, 1, 3); left > 0; left--) {
        const char *phase = draw_phase(p, r);
        told += draw_length(r, MUSTER_MILLISECOND, p->pace);
        add_entry(p, MUSTER_FAULT_PHASE, told, 0, WORD("phase", phase), WORD("on", first));
    }
    const muster_dur reported = draw_length(r, p->pace / 8, p->pace / 2);
    if (one_in(r, 2)) {
        set_moment(add_order(p, MUSTER_FAULT_PHASE, true, at, r), NOTE(LEADER_ELECTED), reported);
        return;
    }
    set_moment(add_entry(p, MUSTER_FAULT_ANOMALY, at, 0,
                         MAP("anomaly", WORD("type", draw_anomaly(p, r)), WORD("severity", "0.9"),
                             WORD("confidence", "0.9"))),
               NOTE(LEADER_ELECTED), reported);
    const muster_dur dies = reported + draw_length(r, p->pace / 4, 3 * p->pace / 2);
    set_moment(add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, p->pace, 4 * p->pace, r),
                         WORD("crash", "leader")),
               NOTE(LEADER_ELECTED), dies);
    set_moment(add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 9 * p->pace, 0,
                         WORD("switchover", first)),
               NOTE(LEADER_ELECTED), draw_length(r, p->pace / 8, p->pace));
}
