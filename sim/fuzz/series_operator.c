/* SPDX-License-Identifier: Apache-2.0 */
/* Series in which an operator gives an order twice, or at a bad time. */
#include "sim/fuzz/series.h"

/* An operator runs an action by hand, and moves the leadership while that action waits for the
 * voters, or has just started. */
void series_hurried_switchover(struct muster_plan *p, const struct muster_plan_frame *f,
                               struct muster_random *r)
{
    (void)f;
    const muster_time at = draw_led_start(p, 4 * p->pace, r);
    const bool runs = muster_random_below(r, 4) == 0;
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: follower")->event =
        runs ? NOTE(ACTION_STARTED) : NOTE(ACTION_PREPARED);
    add_entry(p, MUSTER_FAULT_TRIGGER, at + MUSTER_MILLISECOND, 0,
              "trigger: safe_mode, on: leader");
}

/* An operator pauses or resumes the recovery. A script repeats that order, and runs an action
 * without waiting for the answer. */
void series_repeated_pause(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    (void)f;
    const char *on = muster_random_below(r, 3) == 0 ? "true" : "false";
    muster_time at = draw_led_start(p, 2 * p->pace, r);
    add_entry(p, MUSTER_FAULT_PAUSE_RECOVERY, at, 0, "pause_recovery: %s", on);
    at += draw_length(r, p->pace / 4, 2 * p->pace);
    add_entry(p, MUSTER_FAULT_PAUSE_RECOVERY, at, 0, "pause_recovery: %s", on);
    at += draw_length(r, 10 * MUSTER_MICROSECOND, p->pace / 50);
    add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, "trigger: safe_mode, on: leader");
}

/* A leader begins a dry run, and hands over. Its successor is told to end the dry run. It stands
 * still for a moment, so the operator says that again. Then the first member leads once more. */
void series_repeated_end(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const char *first = draw_member(f, r);
    const muster_dur step = draw_length(r, p->pace, 2 * p->pace);
    const muster_dur stay = draw_stay(f, p->pace / 2, 2 * p->pace, r);
    const muster_time at = draw_led_start(p, 6 * step + stay, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", first);
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + step, 0, "dry_run: true, on: leader");
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 2 * step, 0, "switchover: follower");
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + 3 * step, 0, "dry_run: false, on: leader");
    add_entry(p, MUSTER_FAULT_PAUSE, at + 4 * step, stay, "pause: leader");
    add_entry(p, MUSTER_FAULT_DRY_RUN, at + 4 * step + stay / 2, 0, "dry_run: false, on: leader");
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 6 * step + stay, 0, "switchover: %s", first);
}

/* A leader that is cut off is told of a phase. Its successor dies while it answers an anomaly,
 * which may change the phase, too. Then the first member leads once more, and knows of both. */
void series_two_phases(struct muster_plan *p, const struct muster_plan_frame *f,
                       struct muster_random *r)
{
    const char *first = draw_member(f, r);
    muster_time at = draw_led_start(p, 20 * p->pace, r);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", first);
    at += draw_length(r, p->pace / 2, p->pace);
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, 8 * p->pace, 9 * p->pace, r),
              "partition: [[%s], [store]]", first);
    add_entry(p, MUSTER_FAULT_PHASE, at + draw_length(r, MUSTER_MILLISECOND, p->pace), 0,
              "phase: %s, on: %s", p->phase[muster_random_below(r, p->phases)], first);
    const muster_dur reported = draw_length(r, p->pace / 8, p->pace / 2);
    set_moment(add_entry(p, MUSTER_FAULT_ANOMALY, at, 0,
                         "anomaly: {type: %s, severity: 0.9, confidence: 0.9}",
                         p->anomaly[muster_random_below(r, p->anomalies)]),
               NOTE(LEADER_ELECTED), reported);
    set_moment(add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, p->pace, 4 * p->pace, r),
                         "crash: leader"),
               NOTE(LEADER_ELECTED), reported + draw_length(r, p->pace / 4, 3 * p->pace / 2));
    set_moment(add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 9 * p->pace, 0, "switchover: %s", first),
               NOTE(LEADER_ELECTED), draw_length(r, p->pace / 8, p->pace));
}
