/* SPDX-License-Identifier: Apache-2.0 */
/* The first inputs of a campaign: the single faults that a person would try first. */
#include "sim/fuzz/aimed_faults.h"

#define PER_KIND 3 /* nodes of one kind; any of them may have a role that muster cannot see */
#define DNS_RESETS 24 /* during one outage */

enum move {
    PARTIAL_CUT, /* one other kind of node, such as the clients, still reaches the victim */
    PAUSE,
    ISOLATE,
    CRASH,
    REBOOT,    /* back before anyone notices */
    READDRESS, /* a reboot with a new address */
    /* Gray failures: */
    HANG,   /* the disk hangs, but the node still answers */
    STARVE, /* the node falls behind, and has to catch up over a thin link */
    BRIDGE, /* two halves reach each other only through one node */
    RING,   /* each node reaches a different majority */
    OTHER,
};
static const uint8_t fault_of[OTHER] = {
    [PARTIAL_CUT] = MUSTER_FAULT_PARTITION, [PAUSE] = MUSTER_FAULT_PAUSE,
    [ISOLATE] = MUSTER_FAULT_PARTITION,     [CRASH] = MUSTER_FAULT_CRASH,
    [REBOOT] = MUSTER_FAULT_CRASH,          [READDRESS] = MUSTER_FAULT_CRASH,
    [HANG] = MUSTER_FAULT_DISK_SLOW,        [STARVE] = MUSTER_FAULT_LINK,
    [BRIDGE] = MUSTER_FAULT_PARTITION,      [RING] = MUSTER_FAULT_PARTITION};

struct step {
    uint8_t move, fault;
    uint16_t node;
};

struct steps {
    uint32_t count;
    struct step at[(MUSTER_MEMBERS_MAX + 1) * OTHER + MUSTER_FAULT_COUNT];
};

/* Groups are usually servers, and the nodes before them their clients. */
static uint32_t first_server(const struct muster_plan_frame *f)
{
    return f->scenario->group_count > 0 ? f->scenario->groups[0].first : 0;
}

static struct muster_member_set other_kinds(const struct muster_plan_frame *f, uint32_t node)
{
    return muster_member_set_without(plan_others(f, node), plan_kind_of(f, node));
}

static bool has_partial_cut(const struct muster_plan_frame *f, uint32_t node)
{
    const bool is_only_server = f->members - muster_time_max(first_server(f), 1) == 1 ||
                                muster_member_set_count(plan_others(f, node)) == 1;
    return node >= first_server(f) && muster_member_set_count(other_kinds(f, node)) > 0 &&
           !(f->real_programs && is_only_server && !f->baseline->uses_store);
}

static bool suits(const struct muster_plan *p, const struct muster_plan_frame *f, uint32_t node,
                  enum move move)
{
    if (!(plan_outages(p, f, node) >> fault_of[move] & 1))
        return false;
    if (node == PLAN_LEADER)
        return plan_has_roles(f) && move != PARTIAL_CUT && move != READDRESS && move <= HANG;
    if (move == BRIDGE || move == RING)
        return f->baseline->sends && node >= first_server(f) &&
               muster_member_set_count(plan_replicas(f, node)) >= (move == RING ? 4U : 3U);
    return move == PARTIAL_CUT ? has_partial_cut(f, node)
                               : move != READDRESS || plan_may_readdress(p, f, node);
}

static void add_move(struct steps *s, const struct muster_plan *p,
                     const struct muster_plan_frame *f, uint32_t node, enum move move)
{
    if (suits(p, f, node, move))
        s->at[s->count++] = (struct step){(uint8_t)move, fault_of[move], (uint16_t)node};
}

/* Outages of the servers that muster provides. */
static void add_outages(struct steps *s, const struct muster_plan *p,
                        const struct muster_plan_frame *f)
{
    if (plan_relevant(p, f) & FAULT(STORE_CRASH))
        s->at[s->count++] = (struct step){REBOOT, MUSTER_FAULT_STORE_CRASH, 0};
    if (plan_relevant(p, f) & FAULT(DNS))
        s->at[s->count++] = (struct step){CRASH, MUSTER_FAULT_DNS, 0};
}

/* All moves of one node, then those of the next. */
static void list_by_node(struct steps *s, const struct muster_plan *p,
                         const struct muster_plan_frame *f)
{
    for (enum move move = PARTIAL_CUT; move < HANG; move++)
        add_move(s, p, f, PLAN_LEADER, move);
    struct muster_member_set left = plan_members(f);
    for (uint32_t rank = 0; rank < PER_KIND; rank++) {
        struct muster_member_set due = left;
        for (uint32_t i = 0; i < f->members; i++) {
            const uint32_t node = (i + first_server(f)) % f->members;
            if (!muster_member_set_has(due, node))
                continue;
            for (enum move move = PARTIAL_CUT; move < HANG; move++)
                add_move(s, p, f, node, move);
            due = muster_member_set_without(due, plan_kind_of(f, node));
            muster_member_set_remove(&left, node);
        }
    }
    add_outages(s, p, f);
}

/* One move for each kind of node that has more than `rank` nodes. `shift` rotates these. */
static void add_to_kinds(struct steps *s, const struct muster_plan *p,
                         const struct muster_plan_frame *f, enum move move, uint32_t rank,
                         uint32_t shift)
{
    struct muster_member_set due = plan_members(f);
    for (uint32_t i = 0; i < f->members; i++) {
        const uint32_t node = (i + first_server(f)) % f->members;
        if (!muster_member_set_has(due, node))
            continue;
        const struct muster_member_set kind = muster_member_set_common(due, plan_kind_of(f, node));
        const uint32_t count = muster_member_set_count(kind);
        if (rank < count)
            add_move(s, p, f, muster_member_set_at(kind, (rank + shift) % count), move);
        due = muster_member_set_without(due, kind);
    }
}

/* Move the steps from `first` on to just after the second. */
static void bring_forward(struct steps *s, uint32_t first)
{
    for (uint32_t to = 2; to < first && first < s->count; to++, first++) {
        const struct step step = s->at[first];
        memmove(&s->at[to + 1], &s->at[to], (first - to) * sizeof step);
        s->at[to] = step;
    }
}

/* Real programs may get only the first few steps, so consecutive ones hit different nodes. */
static void list_by_move(struct steps *s, const struct muster_plan *p,
                         const struct muster_plan_frame *f)
{
    static const enum move order[OTHER] = {PARTIAL_CUT, PAUSE,  CRASH, ISOLATE, HANG,
                                           BRIDGE,      STARVE, RING,  REBOOT,  READDRESS};
    for (uint32_t rank = 0; rank < PER_KIND; rank++) {
        for (uint32_t i = 0; i < OTHER; i++) {
            if (rank == 0 && order[i] != HANG)
                add_move(s, p, f, PLAN_LEADER, order[i]);
            /* The first node often has a special role, and many systems have no partial cut. */
            add_to_kinds(s, p, f, order[i], rank, i > 0 ? i - 1 : 0);
        }
    }
    const uint32_t of_nodes = s->count; /* each of the following tests the whole cluster */
    add_move(s, p, f, PLAN_LEADER, HANG);
    add_outages(s, p, f);
    bring_forward(s, of_nodes);
}

static void list_steps(struct steps *s, const struct muster_plan *p,
                       const struct muster_plan_frame *f)
{
    if (f->real_programs)
        list_by_move(s, p, f);
    else
        list_by_node(s, p, f);
    for (enum move move = HANG; !f->real_programs && move < OTHER; move++) {
        add_move(s, p, f, PLAN_LEADER, move);
        add_to_kinds(s, p, f, move, 0, 0);
    }
    const muster_fault_set rest =
        plan_relevant(p, f) & ~(FAULT(PARTITION) | FAULT(PAUSE) | FAULT(CRASH) | FAULT(RESTART));
    for (uint32_t fault = 0; fault < MUSTER_FAULT_COUNT; fault++)
        if (rest >> fault & 1)
            s->at[s->count++] = (struct step){OTHER, (uint8_t)fault, 0};
}

static bool write_cut(struct muster_plan_entry *e, const struct muster_plan_frame *f, struct step s,
                      struct muster_random *r)
{
    struct muster_member_set spared = {{0}};
    if (s.node == PLAN_LEADER)
        return entry_cut_leader(e, f, false);
    if (s.move == PARTIAL_CUT) {
        const struct muster_member_set others = other_kinds(f, s.node);
        const uint32_t one =
            muster_member_set_at(others, below(r, muster_member_set_count(others)));
        spared = first_server(f) > 0 ? muster_member_set_first(first_server(f))
                                     : plan_kind_of(f, one);
    }
    return entry_cut(e, f, plan_only(s.node),
                     muster_member_set_without(plan_others(f, s.node), spared), false);
}

/* Start soon after start-up. The timeout that matters may not show in the baseline, so take most of
 * the time there is, even if the known ones are short. */
static void draw_period(struct muster_plan_entry *e, const struct muster_plan *p,
                        const struct muster_plan_frame *f, struct muster_random *r)
{
    const muster_time from = muster_time_max(p->first, f->baseline->settled);
    const muster_dur timeout = muster_durations_longest(&f->baseline->timeouts);
    const muster_dur room = muster_time_min(muster_time_since(p->calm, from),
                                            muster_time_max(f->bounds.longest, 5 * timeout));
    const muster_time at = from + muster_random_between(r, room / 32, room / 6);
    e->when.at = at / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
    if (plan_fault_lasts(e->fault))
        e->lasts = draw_bounded(f, muster_time_max(room / 2, 2 * timeout), room / 6 * 5, r);
}

/* Most clients look up a name only to connect, so this also resets their connections. It does
 * so repeatedly, because one with a pool first uses up the addresses that it knows. */
static void add_dns_outage(struct muster_plan *p, const struct muster_plan_frame *f,
                           struct muster_plan_entry *e)
{
    p->count += ENTRY_SET(e, WORD("dns", "fail"), ALL_NODES("on", f));
    if (!(p->allowed & FAULT(RESET)) || plan_spare(p, f) == 0)
        return;
    struct muster_plan_entry *reset = &p->entry[p->count];
    *reset = (struct muster_plan_entry){.fault = MUSTER_FAULT_RESET,
                                        .when.at = e->when.at + MUSTER_MILLISECOND,
                                        .count = DNS_RESETS};
    reset->every = e->lasts / DNS_RESETS / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
    p->count += ENTRY_SET(reset, ALL_NODES("reset", f));
}

static void add_gray_failure(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct step s, struct plan_period period, struct muster_random *r)
{
    if (s.move == BRIDGE)
        plan_add_bridge(p, f, plan_replicas(f, s.node), period, r);
    else if (s.move == RING)
        plan_add_ring(p, f, plan_replicas(f, s.node), period, r);
    else
        (void)plan_add_outage(p, f, s.fault, s.node, period, r);
    period.length /= 2;
    if (s.move == STARVE)
        (void)plan_add_outage(p, f, MUSTER_FAULT_CRASH, s.node, period, r);
}

static void add_step(const struct muster_strategy_turn *t, struct step s, struct muster_random *r)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    const struct aim a = aim_of(p, f, t->guide, r);
    struct muster_plan_entry *e = &p->entry[p->count];
    *e = (struct muster_plan_entry){.fault = s.fault};
    draw_period(e, p, f, r);
    if (s.move == REBOOT || s.move == READDRESS)
        e->lasts = draw_bounded(f, plan_round_trip(f), 10 * plan_round_trip(f), r);
    if (s.move >= HANG && s.move < OTHER)
        add_gray_failure(p, f, s, (struct plan_period){e->when.at, e->lasts}, r);
    else if (s.move == OTHER && t->guide)
        p->count += aim_where_it_matters(&a, e);
    else if (s.move == OTHER || s.fault == MUSTER_FAULT_STORE_CRASH)
        p->count += entry_hit(e, p, f, draw_index(f, r), MUSTER_NOBODY, r);
    else if (s.fault == MUSTER_FAULT_DNS)
        add_dns_outage(p, f, e);
    else if (s.fault == MUSTER_FAULT_PARTITION)
        p->count += write_cut(e, f, s, r);
    else
        p->count += ENTRY_SET(e, WORD(muster_fault_names[s.fault], plan_victim_name(f, s.node)),
                              WORD("address", s.move == READDRESS ? "new" : NULL));
}

/* Consecutive steps isolate, pause and crash the leader and each kind of node, then try each other
 * kind of fault, and then start over. */
bool strategy_sweep(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_begin(p, f, t->seed), *r = &random;
    struct steps steps = {0};
    list_steps(&steps, p, f);
    if (steps.count > 0 && plan_room(p) > 0)
        add_step(t, steps.at[t->step % steps.count], r);
    plan_add_aimed(p, f, muster_time_min(f->bounds.low - 1, plan_spare(p, f)), r);
    plan_finish(p, f, r);
    if (t->guide && t->number >= MUSTER_GUIDE_ROUND && one_in(r, 2))
        plan_add_delays(p, f, t->guide, r);
    return true;
}
