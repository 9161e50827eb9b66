/* SPDX-License-Identifier: Apache-2.0 */
/* Draws one entry of a timeline: its time or event, and its length. Prefers moments at which a
 * fault does most harm. */
#include "sim/fuzz/plan/plan_inside.h"

bool plan_fault_lasts(uint32_t fault)
{
    return faults_with(FAULT_LASTS) >> fault & 1;
}

/* Events during which a member is in the middle of an operation. */
static const uint16_t moments[] = {
    NOTE(CAMPAIGN),
    NOTE(ACQUIRED),
    NOTE(PROMISED),
    NOTE(LEADER_ELECTED),
    NOTE(LEADER_LOST),
    NOTE(RELEASED),
    NOTE(ATTEMPT_RELEASED),
    NOTE(LEASE_EXTENDED),
    NOTE(STORE_LOST),
    NOTE(STORE_BACK),
    NOTE(STALLED),
    NOTE(JOINED),
    NOTE(CONSENSUS),
    NOTE(MEMBER_GONE),
    NOTE(ACTION_STARTED),
    NOTE(ACTION_ENDED),
    NOTE(ACTION_SKIPPED),
    NOTE(HANDOVER),
    NOTE(PAUSE_ASKED),
    NOTE(SEALED),
    NOTE(WORK_ACCEPTED),
    NOTE(WORK_ASSIGNED),
    NOTE(WORK_GRANTED),
    NOTE(WORK_STARTED),
    NOTE(HISTORY_DURABLE),
    NOTE(PAUSE_DURABLE),
    NOTE(ACTION_PREPARED),
    NOTE(LEDGER_DURABLE),
    NOTE(WORK_REFUSED),
    NOTE(WORK_RAN),
    NOTE(ORDERS_KEPT),
    NOTE(ORDERS_HELD),
    DISK_REQUEST,
    MUSTER_EVENT_EXECUTOR_STARTED,
    MUSTER_EVENT_TARGET_STARTED,
    MUSTER_EVENT_TARGET_BUSY,
    MUSTER_EVENT_RESTART,
    MUSTER_EVENT_CRASH,
    MUSTER_EVENT_RESUME,
};
#define MOMENTS (sizeof moments / sizeof moments[0])
#define TURNS   7 /* the first ones: a change of the leadership is under way, which is rare */
#define OTHERS  3 /* the last ones, which occur in all processes */

static uint16_t draw_moment(const struct muster_plan *p, struct muster_random *r)
{
    uint32_t notes = 0;
    while (p->notes && p->notes[notes])
        notes++;
    if (!p->notes) {
        uint32_t among = one_in(r, 2) ? TURNS : (uint32_t)MOMENTS;
        return moments[muster_random_below(r, among)];
    }
    uint32_t i = (uint32_t)muster_random_below(r, notes + OTHERS);
    if (i < notes && p->trigger)
        return p->trigger((uint16_t)(NOTE(CUSTOM) + i));
    return i < notes ? (uint16_t)(NOTE(CUSTOM) + i) : moments[MOMENTS - OTHERS + (i - notes)];
}

/* Draw the time of an entry. Half of them are shortly after another entry, because faults that
 * coincide do most harm. */
muster_time draw_time(const struct muster_plan *p, struct muster_random *r)
{
    muster_time at = muster_random_between(r, p->first, p->calm);
    if (plan_size(p) > 0 && one_in(r, 2)) {
        at = plan_at(p, below(r, plan_size(p)))->when.at;
        at += draw_length(r, MUSTER_MICROSECOND, p->pace * 2);
    }
    at = at < p->first ? p->first : at;
    return at < p->calm ? at / MUSTER_MICROSECOND * MUSTER_MICROSECOND : p->calm;
}

/* Whether the entry hits one process, which its verb names. Such a fault does most harm at an
 * event of that process. */
static bool has_own_moments(const struct muster_plan_entry *e)
{
    return (TAKES_DOWN | FAULT(PAUSE) | FAULT(SLOW)) >> e->fault & 1;
}

void entry_draw_when(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r)
{
    const bool lasts = plan_fault_lasts(e->fault);
    e->when = (struct muster_entry_trigger){.at = draw_time(p, r)};
    e->own = false;
    e->lasts = 0;
    if (lasts || (e->fault == MUSTER_FAULT_HEALTH && one_in(r, 2)))
        e->lasts = draw_length(r, f->bounds.shortest, f->bounds.longest);
    if (!one_in(r, 3))
        return;
    e->when.event = draw_moment(p, r);
    e->own = has_own_moments(e) && one_in(r, 2);
    e->when.whenever = lasts && one_in(r, 4);
    if (one_in(r, 2))
        e->when.then = draw_length(r, MUSTER_MICROSECOND, p->pace);
    e->when.until = p->calm;
}

#define REPEATED 16 /* one in so many faults that last is repeated */

/* Let some faults come again and again, with a pause between them. */
static void draw_repetition(struct muster_plan_entry *e, const struct muster_plan *p,
                            const struct muster_random *r)
{
    struct muster_random own = side_generator(r, UINT64_C(0xd1b54a32d192ed03));
    if (e->fault == MUSTER_FAULT_STORE_EVICT && e->when.event == 0 &&
        muster_random_below(&own, 2)) {
        /* A Redis that is short of memory evicts a key as often as it is written. */
        e->count = (uint32_t)muster_random_between(&own, 8, 32);
        e->every = draw_length(&own, p->pace / 16, p->pace / 4);
    }
    if (e->lasts == 0 || e->when.event != 0 || !one_in(&own, REPEATED))
        return;
    e->count = (uint32_t)muster_random_between(&own, 2, 5);
    e->every = e->lasts + draw_length(&own, MUSTER_MILLISECOND, 2 * p->pace);
}

/* Move a third of the pauses between the decision for an action and its effect, and make them
 * outlast the lease. */
static void aim_pause(struct muster_plan_entry *e, const struct muster_plan *p,
                      const struct muster_plan_frame *f, struct muster_random *r)
{
    if (e->fault != MUSTER_FAULT_PAUSE || p->notes || p->targets == 0 || !is_everybody(f) ||
        !one_in(r, 3))
        return;
    ENTRY_SET(e, WORD("pause", "leader"));
    e->when.event = NOTE(ACTION_STARTED);
    e->when.whenever = false;
    e->when.then = 0;
    e->when.until = p->calm;
    e->lasts = draw_stay(f, 5 * p->pace, 10 * p->pace, r);
}

/* A member must be down before it can be restarted with another configuration. */
static void aim_restart(struct muster_plan_entry *e, const struct muster_plan *p,
                        struct muster_random *r)
{
    bool stopped = one_in(r, 2);
    e->when.event = stopped ? NOTE(STOPPED) : MUSTER_EVENT_CRASH;
    e->own = true;
    e->when.whenever = one_in(r, 2);
    e->when.then = draw_length(r, MUSTER_MICROSECOND, p->pace);
    e->when.until = p->calm;
}

/* Let half of the entries that need an operation in progress wait for it: torn writes for a write,
 * partitions from a target for an effect on its way to that target. */
static void aim_at_operation(struct muster_plan_entry *e, const struct muster_plan *p,
                             const struct muster_plan_frame *f, struct muster_random *r)
{
    if (e->fault == MUSTER_FAULT_CRASH && plan_has_own_surroundings(f) && !p->notes && one_in(r, 4))
        e->lasts = 0; /* for good; plan_repair limits it to one member that the cluster can lose */
    bool killed = e->fault == MUSTER_FAULT_CRASH && entry_says(e, "disk", "cached");
    bool torn = e->fault == MUSTER_FAULT_CRASH_TORN || killed; /* or the data is not synced yet */
    bool cut = e->fault == MUSTER_FAULT_PARTITION && p->target[0] && entry_names(e, p->target);
    if ((!torn && !cut) || p->notes || one_in(r, 2))
        return;
    e->when.event = torn ? DISK_REQUEST : (uint16_t)MUSTER_EVENT_EXECUTOR_STARTED;
    e->own = torn;
    e->when.whenever = false;
    e->when.then = torn ? draw_length(r, MUSTER_MICROSECOND, 4 * MUSTER_MILLISECOND) : 0;
    e->when.until = p->calm;
    if (cut) /* until another member has led */
        e->lasts = draw_stay(f, 5 * p->pace, 25 * p->pace, r);
}

bool plan_add_drawn(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t fault,
                    struct muster_random *r)
{
    if (fault == MUSTER_FAULT_NONE || plan_room(p) == 0)
        return false;
    struct muster_plan_entry *e = &p->entry[p->count];
    *e = (struct muster_plan_entry){.fault = (uint8_t)fault};
    entry_draw_when(e, p, f, r);
    if (!entry_draw_what(e, p, f, r))
        return false;
    if (fault == MUSTER_FAULT_RESTART)
        aim_restart(e, p, r);
    aim_pause(e, p, f, r);
    aim_at_operation(e, p, f, r);
    draw_repetition(e, p, r);
    p->count++;
    return true;
}
