/* SPDX-License-Identifier: Apache-2.0 */
/* Series of faults around actions, orders and work items. Each series builds up a state that one
 * more change of the leader would clear, so it replaces most other faults of its plan. */
#include "sim/fuzz/series.h"

#define SHARES_OF_SCENARIO 16 /* the plans of a scenario are so many shares … */
#define SHARES_OF_DRAWN    48 /* … and those of drawn clusters, which get many more inputs */
#define OTHERS_MAX         2  /* drawn entries that stay beside a series */
#define SERIES_MAX         7  /* entries of the longest series */

#define PREPARED     (MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_PREPARED)
#define STARTED      (MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED)
#define SEALED       (MUSTER_EVENT_NOTE + MUSTER_NOTE_SEALED)
#define WORK_STARTED (MUSTER_EVENT_NOTE + MUSTER_NOTE_WORK_STARTED)
#define ELECTED      (MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED)

#define FAULT(id) MUSTER_FAULT_BIT(id)
#define ORDERS    (FAULT(PAUSE_RECOVERY) | FAULT(DRY_RUN) | FAULT(PHASE))

/* ---- parts ---- */

/* Draw a time at which a member usually leads, and which leaves room for a long series. */
static muster_time draw_early_time(const struct muster_plan *p, struct muster_random *r)
{
    return 6 * p->pace +
           muster_random_below(r, p->calm / 3 / MUSTER_MILLISECOND) * MUSTER_MILLISECOND;
}

/* Let an entry wait for an event, and happen `then` after it. */
static void await(struct muster_plan_entry *e, uint16_t event, muster_dur then)
{
    e->event = event;
    e->then = then;
}

/* Report an anomaly that is bad enough for an action to the leader. */
static struct muster_plan_entry *add_anomaly(struct muster_plan *p, muster_time at,
                                             struct muster_random *r)
{
    const char *type = p->anomaly[muster_random_below(r, p->anomalies)];
    return add_entry(p, MUSTER_FAULT_ANOMALY, at, 0,
                     "anomaly: {type: %s, severity: %s, confidence: 0.9}", type,
                     muster_random_below(r, 2) == 0 ? "0.75" : "0.9");
}

/* Give the leader one of the ORDERS. `on` is false for the order that ends a pause or a dry run. */
static struct muster_plan_entry *add_order(struct muster_plan *p, uint32_t order, bool on,
                                           muster_time at, struct muster_random *r)
{
    const char *value = on ? "true" : "false";
    if (order == MUSTER_FAULT_PHASE)
        value = p->phase[muster_random_below(r, p->phases)];
    return add_entry(p, order, at, 0, "%s: %s, on: leader", muster_fault_names[order], value);
}

static struct muster_plan_entry *add_leader_crash(struct muster_plan *p,
                                                  const struct muster_plan_frame *f, muster_time at,
                                                  struct muster_random *r)
{
    return add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, p->pace, 12 * p->pace, r),
                     "crash: leader");
}

/* ---- series ---- */

/* An order arrives while an action waits for the voters, or runs. Later the operator takes the
 * order back, and the detector reports again. */
static void draw_overruled(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_random *r)
{
    (void)f;
    const uint32_t order = draw_bit(r, p->allowed & ORDERS);
    const bool runs = muster_random_below(r, 3) == 0;
    const uint16_t stage = runs ? STARTED : PREPARED;
    const bool is_first = muster_random_below(r, 3) == 0; /* no action has left a cooldown yet */
    const muster_time at = is_first ? PLAN_FIRST : draw_early_time(p, r);
    const muster_dur given = runs ? draw_length(r, MUSTER_MILLISECOND, p->pace) : 0;
    const muster_dur ended = given + draw_length(r, p->pace / 8, 2 * p->pace);
    await(add_order(p, order, true, at, r), stage, given);
    await(add_order(p, order, false, at, r), stage, ended);
    if (!(p->allowed & FAULT(ANOMALY)))
        return;
    add_anomaly(p, at + MUSTER_MILLISECOND, r);
    await(add_anomaly(p, at, r), stage, ended + draw_length(r, p->pace / 8, 2 * p->pace));
}

/* The leader dies while it answers an anomaly, so its successor cannot know the result. */
static void draw_unfinished(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const muster_time at = draw_early_time(p, r);
    add_anomaly(p, at, r);
    add_leader_crash(p, f, at + draw_length(r, p->pace / 8, 2 * p->pace), r);
}

/* A leader that is cut off enters a phase of which no other member learns. Its successor dies while
 * it answers an anomaly. So two members have different orders, and each may lead next. */
static void draw_untold(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const muster_time at = draw_early_time(p, r);
    add_entry(p, MUSTER_FAULT_PARTITION, at, draw_stay(f, 6 * p->pace, 12 * p->pace, r),
              "partition: [[leader], [store]]");
    add_order(p, MUSTER_FAULT_PHASE, true, at + draw_length(r, MUSTER_MILLISECOND, p->pace), r);
    const muster_dur reported = draw_length(r, p->pace / 2, 2 * p->pace);
    const muster_dur dies = reported + draw_length(r, p->pace / 8, 2 * p->pace);
    await(add_anomaly(p, at, r), ELECTED, reported);
    await(add_leader_crash(p, f, at, r), ELECTED, dies);
}

/* A follower is told to begin a dry run, and then leads. Its successor is told to end the dry run,
 * and hands the leadership back. */
static void draw_returned(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const char *who = draw_member(f, r);
    muster_time at = draw_early_time(p, r);
    add_entry(p, MUSTER_FAULT_DRY_RUN, at, 0, "dry_run: true, on: %s", who);
    at += draw_length(r, p->pace / 4, p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
    at += draw_length(r, p->pace, 4 * p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: follower");
    at += draw_length(r, p->pace, 4 * p->pace);
    add_order(p, MUSTER_FAULT_DRY_RUN, false, at, r);
    at += draw_length(r, p->pace, 4 * p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
}

/* A member is cut off while the leader acts. The leader dies for good, and Redis loses its keys
 * before the member is back. If that member leads next, it needs the ledger of another voter. */
static void draw_uninformed(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const uint32_t leader = draw_index(f, r);
    const uint32_t heir =
        (leader + 1 + (uint32_t)muster_random_below(r, f->members - 1)) % f->members;
    const muster_time at = draw_early_time(p, r);
    const muster_dur stay = draw_stay(f, 12 * p->pace, 24 * p->pace, r);
    const muster_time back = muster_time_min(at + stay, p->calm);
    const muster_time dies = muster_time_since(back, draw_length(r, p->pace, 8 * p->pace));
    const muster_time lost = muster_time_since(back, draw_length(r, MUSTER_MILLISECOND, p->pace));
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", f->names[leader]);
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [store]]", f->names[heir]);
    add_entry(p, MUSTER_FAULT_CRASH, dies, 0, "crash: %s", f->names[leader]);
    add_entry(p, MUSTER_FAULT_STORE_FLUSHALL, lost, 0, "store: flushall");
}

/* A member has a fault that it alone sees. An operator makes it the leader and runs the action by
 * hand, which hangs. Meanwhile the fault goes and comes back, and the member steps down. */
static void draw_relapse(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const char *who = draw_member(f, r);
    muster_time at = draw_early_time(p, r);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, "health: {%s: {accuracy: 0.5}}", who);
    at += draw_length(r, 2 * p->pace, 3 * p->pace);
    add_entry(p, MUSTER_FAULT_TARGET, at, draw_stay(f, p->pace, p->pace, r),
              "target: %s, result: hang", p->target);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
    await(add_entry(p, MUSTER_FAULT_TRIGGER, at, 0, "trigger: safe_mode, on: %s", who), SEALED, 0);
    at += draw_length(r, p->pace / 2, p->pace);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, "health: {%s: {accuracy: 0.99}}", who);
    at += draw_length(r, 3 * p->pace, 7 * p->pace);
    add_entry(p, MUSTER_FAULT_HEALTH, at, 0, "health: {%s: {accuracy: 0.5}}", who);
    at += draw_length(r, p->pace / 4, p->pace);
    add_entry(p, MUSTER_FAULT_STEP_DOWN, at, 0, "step_down: %s", who);
}

/* The leader stands still for long just after work has started, and Redis loses its keys. Then only
 * the journal of that member tells of its items, and the others run many more meanwhile. */
static void draw_absent(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const muster_time at = draw_early_time(p, r);
    const muster_dur paused = draw_length(r, p->pace / 32, p->pace / 4);
    const muster_dur lost = paused + draw_length(r, MUSTER_MILLISECOND, 2 * p->pace);
    await(add_entry(p, MUSTER_FAULT_PAUSE, at, draw_stay(f, 18 * p->pace, 30 * p->pace, r),
                    "pause: leader"),
          WORK_STARTED, paused);
    await(add_entry(p, MUSTER_FAULT_STORE_FLUSHALL, at, 0, "store: flushall"), WORK_STARTED, lost);
}

/* Work items wait for the first leader, and have just started when Redis loses its last second.
 * Their submitter stands still meanwhile, so the leader assigns them again. */
static void draw_reassigned(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur lost = draw_length(r, p->pace / 32, p->pace / 4);
    const muster_dur paused = lost + draw_length(r, MUSTER_MILLISECOND, p->pace / 16);
    struct muster_plan_entry *work = add_entry(p, MUSTER_FAULT_WORK, PLAN_FIRST, 0,
                                               "work: {id: w%u, action: cache_purge}, on: %s",
                                               (unsigned)muster_random_below(r, 1000), who);
    work->every = 50 * MUSTER_MILLISECOND;
    work->count = 4;
    await(add_entry(p, MUSTER_FAULT_STORE_CRASH, PLAN_FIRST, draw_stay(f, p->pace / 8, p->pace, r),
                    "store: crash"),
          WORK_STARTED, lost);
    await(add_entry(p, MUSTER_FAULT_PAUSE, PLAN_FIRST, draw_stay(f, 4 * p->pace, 10 * p->pace, r),
                    "pause: %s", who),
          WORK_STARTED, paused);
}

/* ---- choosing a series ---- */

static const struct series {
    void (*draw)(struct muster_plan *, const struct muster_plan_frame *, struct muster_random *);
    uint32_t shares;         /* of the plans that get it */
    uint64_t all_of, one_of; /* faults that the plan must allow; one_of may be empty */
    bool needs_items;        /* the scenario must submit work items */
} series[] = {
    {draw_overruled, 2, 0, ORDERS},
    {draw_unfinished, 1, FAULT(ANOMALY) | FAULT(CRASH)},
    {draw_untold, 1, FAULT(PARTITION) | FAULT(PHASE) | FAULT(ANOMALY) | FAULT(CRASH)},
    {draw_returned, 1, FAULT(DRY_RUN) | FAULT(SWITCHOVER)},
    {draw_uninformed, 1,
     FAULT(SWITCHOVER) | FAULT(PARTITION) | FAULT(CRASH) | FAULT(STORE_FLUSHALL)},
    {draw_relapse, 1,
     FAULT(HEALTH) | FAULT(SWITCHOVER) | FAULT(TRIGGER) | FAULT(TARGET) | FAULT(STEP_DOWN)},
    /* Scenarios with work items are costly and get few plans, so these series have more shares. */
    {draw_absent, 4, FAULT(PAUSE) | FAULT(STORE_FLUSHALL), 0, true},
    {draw_reassigned, 5, FAULT(PAUSE) | FAULT(STORE_CRASH) | FAULT(WORK), 0, true},
};

/* Draw a series by its shares; null: the plan gets none. */
static const struct series *draw_series(const struct muster_plan_frame *f, struct muster_random *r)
{
    uint64_t share = muster_random_below(r, f->base ? SHARES_OF_SCENARIO : SHARES_OF_DRAWN);
    for (uint32_t i = 0; i < sizeof series / sizeof series[0]; i++) {
        if (share < series[i].shares)
            return &series[i];
        share -= series[i].shares;
    }
    return NULL;
}

static bool allows(const struct muster_plan *p, const struct muster_plan_frame *f,
                   const struct series *s)
{
    return p->targets > 0 && f->members > 1 && is_everybody(f) &&
           (p->allowed & s->all_of) == s->all_of && (s->one_of == 0 || (p->allowed & s->one_of)) &&
           (!s->needs_items || f->items > 0);
}

void series_draw_recovery(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    const struct series *s = draw_series(f, r);
    const uint32_t pinned = f->base ? f->base->count : 0; /* these come first */
    if (!s || !allows(p, f, s) || pinned + OTHERS_MAX + SERIES_MAX > MUSTER_PLAN_ENTRIES_MAX)
        return;
    const uint32_t kept = pinned + (uint32_t)muster_random_below(r, OTHERS_MAX + 1);
    p->count = kept < p->count ? kept : p->count;
    s->draw(p, f, r);
}
