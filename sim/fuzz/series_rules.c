/* SPDX-License-Identifier: Apache-2.0 */
/* Series of faults around the rules that stop an action: storms, cooldowns, orders, a shutdown,
 * and another action that runs. A series replaces most other faults of its plan. */
#include "sim/fuzz/series.h"

#define SHARES       80 /* the plans are so many shares; a series gets one of them … */
#define SHARES_OFTEN 10 /* … or so many, if the scenario's `often` names all its faults */
#define OTHERS_MAX   2  /* drawn entries that stay beside a series */
#define SERIES_MAX   4  /* entries of the longest series */

#define FAULT(id) MUSTER_FAULT_BIT(id)

/* ---- parts ---- */

static const char *draw_type(const struct muster_plan *p, struct muster_random *r)
{
    return p->anomaly[muster_random_below(r, p->anomalies)];
}

/* Report an anomaly to all members, so that the report survives a change of the leader. */
static struct muster_plan_entry *add_report(struct muster_plan *p, const char *type,
                                            const char *severity, muster_time at)
{
    return add_entry(p, MUSTER_FAULT_ANOMALY, at, 0,
                     "anomaly: {type: %s, severity: %s, confidence: 0.9}, on: all", type, severity);
}

/* One component of a member fails. That calls for no action, but counts for a storm. */
static void add_sickness(struct muster_plan *p, const char *who, muster_time at, muster_dur stay)
{
    add_entry(p, MUSTER_FAULT_HEALTH, at, stay, "health: {%s: {failed_components: 1}}", who);
}

/* ---- series ---- */

/* A member is sick for a while, and a detector reports an anomaly once in that time. */
static void draw_outbreak(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 16 * p->pace, r);
    const muster_dur stay = draw_stay(f, 6 * p->pace, 16 * p->pace, r);
    add_sickness(p, draw_member(f, r), at, stay);
    add_report(p, draw_type(p, r), "0.75", at + draw_length(r, stay / 2, stay));
}

/* An operator acknowledges a storm at the leader alone, and then moves the leadership. */
static void draw_acknowledged(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    (void)f;
    const muster_time one = draw_led_start(p, 2 * p->pace, r);
    const muster_time at =
        muster_time_max(one, draw_led_start(p, 2 * p->pace, r)); /* operators come late */
    add_entry(p, MUSTER_FAULT_ACKNOWLEDGE, at, 0, "acknowledge: leader");
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at + draw_length(r, p->pace / 8, 2 * p->pace), 0,
              "switchover: follower");
}

/* A member is cut off, and dies before the partition ends. So its last heartbeats reach Redis long
 * after its death. Meanwhile a detector reports an anomaly, and another member may be sick. */
static void draw_last_heartbeats(struct muster_plan *p, const struct muster_plan_frame *f,
                                 struct muster_random *r)
{
    const uint32_t dead = draw_index(f, r);
    const muster_time at = draw_led_start(p, 28 * p->pace, r);
    const muster_dur stay = draw_stay(f, 10 * p->pace, 16 * p->pace, r);
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [store]]", f->names[dead]);
    add_entry(p, MUSTER_FAULT_CRASH, at + draw_length(r, p->pace, 3 * p->pace), 0, "crash: %s",
              f->names[dead]);
    add_report(p, draw_type(p, r), "0.75", at + draw_length(r, stay / 2, stay));
    if (muster_random_below(r, 3) == 0)
        add_sickness(p, f->names[(dead + 1) % f->members], at, 0);
}

/* All members lose their power long after an anomaly was answered. The next leader gets the same
 * report. */
static void draw_power_cut(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    const char *type = draw_type(p, r);
    const muster_time at = draw_led_start(p, 32 * p->pace, r);
    const muster_time cut = at + draw_length(r, 12 * p->pace, 24 * p->pace);
    add_report(p, type, "0.75", at);
    add_entry(p, MUSTER_FAULT_CRASH, cut, draw_stay(f, p->pace / 8, 2 * p->pace, r), "crash: all");
    struct muster_plan_entry *again = add_report(p, type, "0.75", cut);
    again->event = NOTE(LEDGER_INHERITED);
    again->then = draw_length(r, MUSTER_MILLISECOND, p->pace);
}

/* An anomaly becomes critical while its first answer runs. */
static void draw_worsening(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    (void)f;
    const char *type = draw_type(p, r);
    const muster_time at = draw_led_start(p, 4 * p->pace, r);
    struct muster_plan_entry *worse = add_report(p, type, "1", at);
    worse->event = NOTE(ACTION_STARTED);
    worse->then = draw_length(r, MUSTER_MILLISECOND, p->pace);
    add_report(p, type, "0.75", at);
}

/* A member falls ill, and the leader is told to stop while an action runs. */
static void draw_shutdown(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 12 * p->pace, r);
    struct muster_plan_entry *stop =
        add_entry(p, MUSTER_FAULT_STOP, at, draw_stay(f, 2 * p->pace, 8 * p->pace, r),
                  "stop: leader");
    stop->event = NOTE(ACTION_STARTED);
    stop->then = draw_length(r, MUSTER_MILLISECOND, p->pace / 4);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, "health: {%s: {failed_components: 2}}",
              draw_member(f, r));
}

/* An operator names a phase, and the power fails while the members write that to their disks. */
static void draw_torn_order(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 4 * p->pace, r);
    const muster_dur writing = draw_length(r, 10 * MUSTER_MICROSECOND, 200 * MUSTER_MICROSECOND);
    add_entry(p, MUSTER_FAULT_PHASE, at, 0, "phase: %s",
              p->phase[muster_random_below(r, p->phases)]);
    add_entry(p, MUSTER_FAULT_CRASH_TORN, at + writing, draw_stay(f, p->pace / 8, 2 * p->pace, r),
              "crash: all, disk: torn");
}

/* Redis is out of reach until the leader has lost its lease, and an operator asks for an action
 * just after that began. The leader can tell no voter, and gives the action up. The operator asks
 * the next leader again. */
static void draw_given_up(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const muster_time at = draw_led_start(p, 20 * p->pace, r);
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, p->deadline, 2 * usual_lease(p), r),
              "partition: [[all], [store]]");
    add_entry(p, MUSTER_FAULT_TRIGGER, at + draw_length(r, MUSTER_MILLISECOND, p->pace), 0,
              "trigger: safe_mode, on: leader");
    struct muster_plan_entry *again =
        add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, "trigger: safe_mode, on: leader");
    again->event = NOTE(LEDGER_INHERITED);
    again->then = draw_length(r, MUSTER_MILLISECOND, p->pace / 2);
}

/* ---- choosing a series ---- */

static const struct series {
    series_function *draw;
    uint64_t faults;  /* that the plan must allow */
    bool needs_storm; /* the config must have a blast radius */
} series[] = {
    {draw_outbreak, FAULT(HEALTH) | FAULT(ANOMALY), true},
    {draw_acknowledged, FAULT(ACKNOWLEDGE) | FAULT(SWITCHOVER), true},
    {draw_last_heartbeats, FAULT(PARTITION) | FAULT(CRASH) | FAULT(HEALTH) | FAULT(ANOMALY), true},
    {draw_power_cut, FAULT(CRASH) | FAULT(ANOMALY)},
    {draw_worsening, FAULT(ANOMALY)},
    {draw_shutdown, FAULT(HEALTH) | FAULT(STOP)},
    {draw_torn_order, FAULT(PHASE) | FAULT(CRASH_TORN)},
    {draw_given_up, FAULT(PARTITION) | FAULT(TRIGGER)},
};
#define SERIES (sizeof series / sizeof series[0])

_Static_assert((SERIES * SHARES_OFTEN) <= SHARES, "every series gets its shares");

/* Draw a series by its shares; null: the plan gets none. */
static const struct series *draw_series(const struct muster_plan_frame *f, struct muster_random *r)
{
    uint64_t share = muster_random_below(r, SHARES);
    for (uint32_t i = 0; i < SERIES; i++) {
        const bool is_often = (f->bounds.often & series[i].faults) == series[i].faults;
        const uint32_t shares = is_often ? SHARES_OFTEN : 1;
        if (share < shares)
            return &series[i];
        share -= shares;
    }
    return NULL;
}

/* Only a config with a blast radius allows `acknowledge`. */
static bool allows(const struct muster_plan *p, const struct muster_plan_frame *f,
                   const struct series *s)
{
    const uint64_t needed = s->faults | (s->needs_storm ? FAULT(ACKNOWLEDGE) : 0);
    return p->targets > 0 && f->members > 1 && is_everybody(f) && (p->allowed & needed) == needed;
}

/* The draws come from a generator of their own, so that the others do not depend on them. */
void series_draw_rules(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_random *r)
{
    struct muster_random own = {r->state ^ UINT64_C(0x8ebc6af09c88c6e3)};
    const struct series *s = draw_series(f, &own);
    const uint32_t pinned = f->base ? f->base->count : 0; /* these come first */
    if (!s || !allows(p, f, s) || pinned + OTHERS_MAX + SERIES_MAX > MUSTER_PLAN_ENTRIES_MAX)
        return;
    const uint32_t kept = pinned + (uint32_t)muster_random_below(&own, OTHERS_MAX + 1);
    p->count = kept < p->count ? kept : p->count;
    s->draw(p, f, &own);
}
