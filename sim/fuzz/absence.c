/* SPDX-License-Identifier: Apache-2.0 */
/* Adds faults with `until_progress` (majority_wait.h). Outages follow the leader or the changes of
 * voters, or as many nodes as `tolerates` allows stay away at the end of a plan. Those leave just
 * before the last outage ends, so that its victim is needed while it is behind. */
#include "sim/fuzz/outages.h"

#include "sim/judge/recovery/majority_wait.h"

#define ABSENCE_ONE_IN 2 /* inputs */
#define STAGES_MAX     4 /* of a moving outage, each with its own kind and delay */
#define CHANGE_TRIPS   4 /* round trips in which all nodes learn of a joint change of voters */
#define ABSENCES       (FAULT(CRASH) | FAULT(PAUSE) | FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY))

static struct muster_member_set dispensable_in(const struct muster_plan_frame *f, uint32_t group)
{
    struct muster_member_set nodes = {{0}};
    for (uint32_t i = 0; i < f->members && f->scenario->tolerance->most[group] > 0; i++)
        if (muster_group_of(f->scenario, i) == group)
            muster_member_set_add(&nodes, i);
    return muster_member_set_common(nodes, plan_members(f));
}

static struct muster_plan_entry *last_outage(struct muster_plan *p)
{
    struct muster_plan_entry *last = NULL;
    for (struct muster_plan_entry *e = p->entry; e < p->entry + p->count; e++)
        if ((ABSENCES >> e->fault & 1) && e->lasts > 0 && e->count <= 1 && !e->when.whenever &&
            (!last || e->when.at + e->lasts >= last->when.at + last->lasts))
            last = e;
    return last;
}

static bool hold(struct muster_plan_entry *e)
{
    struct muster_plan_entry held = *e;
    held.lasts = 0;
    if (!ENTRY_ADD(&held, FLAG("until_progress", true)))
        return false;
    *e = held;
    return true;
}

static void send_away(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t victim,
                      muster_time at, struct muster_random *r)
{
    const uint32_t kind = draw_bit(r, plan_outages(p, f, victim) & ABSENCES);
    struct muster_plan_entry *e = plan_add_outage(p, f, kind, victim, (struct plan_period){at}, r);
    p->count -= e && !hold(e);
}

/* Most outages are too short for their victim to miss an election, a snapshot or a change of
 * membership. This one lasts until the faults end. Null if it does not fit. */
static struct muster_plan_entry *add_straggler(struct muster_plan *p,
                                               const struct muster_plan_frame *f, uint32_t node,
                                               struct muster_random *r)
{
    const muster_dur span = p->calm - plan_steady(p, f->baseline);
    const muster_dur length = draw_length(r, span / 4, span / 3 * 2);
    /* A paused node would catch up from its sockets. */
    const uint32_t kind = draw_bit(r, plan_outages(p, f, node) & (FAULT(CRASH) | FAULT(PARTITION)));
    return plan_add_outage(p, f, kind, node, (struct plan_period){p->calm - length, length}, r);
}

static bool demands_majority(const struct muster_plan_frame *f)
{
    return f->baseline && f->scenario->tolerance && f->scenario->recovery != MUSTER_RECOVERY_WAIVED;
}

bool plan_can_hold_outage(const struct muster_plan_frame *f, uint32_t victim)
{
    const uint32_t node = victim == PLAN_LEADER ? f->baseline->leader : victim;
    return demands_majority(f) &&
           f->scenario->tolerance->most[muster_group_of(f->scenario, node)] > 0;
}

void plan_hold_outage(const struct muster_plan_frame *f, struct muster_plan_entry *e,
                      uint32_t victim)
{
    if (e && plan_can_hold_outage(f, victim))
        (void)hold(e);
}

void plan_hold_hang(const struct muster_plan_frame *f, struct muster_plan_entry *e)
{
    if (e && f->scenario->recovery != MUSTER_RECOVERY_WAIVED)
        (void)hold(e);
}

/* Appends an outage that begins at a trigger and has `until_progress`. Null if it does not fit. */
static struct muster_plan_entry *hold_at(struct muster_plan *p, const struct muster_plan_frame *f,
                                         uint32_t kind, uint32_t victim,
                                         struct muster_entry_trigger when, struct muster_random *r)
{
    struct muster_plan_entry *e =
        plan_add_outage(p, f, kind, victim, (struct plan_period){when.at}, r);
    if (!e)
        return NULL;
    /* `followers` would leave out a predecessor that is down, or still believes that it leads. */
    const char *const side[] = {plan_victim_name(f, victim), NULL};
    const char *const others[] = {"all", f->baseline->uses_store ? "store" : NULL, NULL};
    e->when = when;
    const bool cuts_all = kind == MUSTER_FAULT_PARTITION && is_everybody(f);
    if ((!cuts_all || entry_partition(e, side, others)) && hold(e))
        return e;
    p->count--;
    return NULL;
}

/* Mostly by a partition, in which the leader goes on taking requests that it cannot commit. */
static void hold_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_entry_trigger when, struct muster_random *r)
{
    const muster_fault_set kinds =
        plan_outages(p, f, PLAN_LEADER) & (FAULT(PARTITION) | FAULT(CRASH) | FAULT(PAUSE));
    const bool prefers_partition = (kinds & FAULT(PARTITION)) && one_in(r, 2);
    const uint32_t kind = prefers_partition ? MUSTER_FAULT_PARTITION : draw_bit(r, kinds);
    (void)hold_at(p, f, kind, PLAN_LEADER, when, r);
}

static bool can_move_outage(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    return demands_majority(f) && plan_has_roles(f) && !plan_sets(f, "at_once") &&
           plan_spare(p, f) >= 2 &&
           f->scenario->tolerance->most[muster_group_of(f->scenario, f->baseline->leader)] > 0;
}

bool plan_add_moving_outage(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    if (!can_move_outage(p, f))
        return false;
    const struct muster_tolerance *tolerance = f->scenario->tolerance;
    const uint32_t before = p->count;
    const uint32_t most = (uint32_t)muster_time_min(plan_spare(p, f) / 2, STAGES_MAX);
    const uint32_t stages = 1 + below(r, most);
    const muster_time from = plan_steady(p, f->baseline);
    const muster_dur span = p->calm - from;
    const muster_dur length = span / stages / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    for (uint32_t i = 0; i < stages; i++) {
        struct muster_entry_trigger when = {.at = from + i * length};
        if (i == 0 || tolerance->voters_event) /* a change of voters may have ended the outage */
            hold_leader(p, f, when, r);
        when.event = NOTE(LEADER_ELECTED);
        when.whenever = true;
        when.until = when.at + length;
        when.then = draw_length(r, plan_round_trip(f) / 2, span / 16);
        hold_leader(p, f, when, r);
    }
    return p->count > before;
}

/* ---- at changes of voters ---- */

static struct muster_entry_trigger at_every_change(const struct muster_plan *p,
                                                   const struct muster_plan_frame *f,
                                                   muster_dur then)
{
    return (struct muster_entry_trigger){.at = plan_steady(p, f->baseline), .then = then,
                                         .event = f->scenario->tolerance->voters_event,
                                         .whenever = true};
}

/* The successor has to complete the change. It takes a crash, because a partition that leaves no
 * quorum would end before anyone noticed it. */
static bool interrupt_changes(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    const muster_dur trip = plan_round_trip(f), then = draw_length(r, trip / 32, trip);
    struct muster_plan_entry *e =
        hold_at(p, f, MUSTER_FAULT_CRASH, PLAN_LEADER, at_every_change(p, f, then), r);
    if (e)
        e->own = true;
    return e != NULL;
}

/* An outage ends at once if it leaves no quorum, and the older one ends when the other begins. So
 * the straggler stays away after its own removal, and returns when the next change has made it a
 * voter that the others need. Both are partitions, because a restarted node reports its voters. */
static bool miss_changes(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const muster_dur spread = CHANGE_TRIPS * plan_round_trip(f);
    const muster_dur then = draw_length(r, spread, 2 * spread);
    const uint32_t straggler = draw_among(plan_replicas(f, PLAN_LEADER), r);
    struct muster_entry_trigger later = at_every_change(p, f, then + spread);
    later.of = (uint16_t)(straggler + 1);
    return hold_at(p, f, MUSTER_FAULT_PARTITION, PLAN_LEADER, at_every_change(p, f, then), r) &&
           hold_at(p, f, MUSTER_FAULT_PARTITION, straggler, later, r);
}

static bool follows_voters(const struct muster_plan_frame *f)
{
    return demands_majority(f) && f->scenario->tolerance->voters_event != 0;
}

bool plan_add_outages_at_changes(struct muster_plan *p, const struct muster_plan_frame *f,
                                 uint64_t turn, struct muster_random *r)
{
    return follows_voters(f) && can_move_outage(p, f) &&
           (turn % 2 == 0 ? miss_changes : interrupt_changes)(p, f, r);
}

/* ---- in the plans of any strategy ---- */

void plan_add_absence(struct muster_plan *p, const struct muster_plan_frame *f,
                      struct muster_random *r)
{
    if (!demands_majority(f))
        return;
    const bool is_wanted = one_in(r, ABSENCE_ONE_IN);
    const uint32_t moves_one_in = last_outage(p) ? 6 : 2;
    uint64_t total = 0;
    uint32_t group = 0;
    for (uint32_t i = 0; i < p->count; i++)
        if (plan_is_held(&p->entry[i]))
            return;
    if (!is_wanted && follows_voters(f) && one_in(r, moves_one_in))
        (void)plan_add_outages_at_changes(p, f, below(r, 2), r);
    if (!is_wanted || (one_in(r, moves_one_in) && plan_add_moving_outage(p, f, r)))
        return;
    for (uint32_t i = 0; i <= f->scenario->group_count; i++)
        group = draw_replaces(r, muster_member_set_count(dispensable_in(f, i)), &total) ? i : group;
    struct muster_member_set nodes = dispensable_in(f, group);
    struct muster_plan_entry *last = plan_sets(f, "at_once") ? NULL : last_outage(p);
    const bool has_leader = plan_has_roles(f) && muster_member_set_has(nodes, f->baseline->leader);
    if (has_leader && !plan_sets(f, "at_once") && plan_spare(p, f) > 1 && !one_in(r, 3))
        last = add_straggler(p, f, draw_among(nodes, r), r);
    if (has_leader && last && entry_names(last, "leader") && one_in(r, 2) && hold(last))
        return;
    const muster_time at = last ? last->when.at + last->lasts - MUSTER_MICROSECOND : p->calm;
    const uint32_t behind = last ? entry_first_name(last, f->names, f->members) : f->members;
    if (behind < f->members)
        muster_member_set_remove(&nodes, behind);
    for (uint32_t i = 0; i < f->scenario->tolerance->most[group]; i++) {
        if (muster_member_set_count(nodes) == 0)
            return;
        const uint32_t node = draw_among(nodes, r);
        muster_member_set_remove(&nodes, node);
        send_away(p, f, i == 0 && has_leader && !one_in(r, 6) ? PLAN_LEADER : node, at, r);
    }
}
