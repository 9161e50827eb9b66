/* SPDX-License-Identifier: Apache-2.0 */
/* Faults just before, just after or across an operation of a real program. */
#include "sim/fuzz/guide.h"

#include "sim/fuzz/plan_inside.h"

#define SERIES_MAX      6 /* faults */
#define SLOWED_MAX      4 /* nodes */
#define HANDSHAKE_TRIPS 4

struct aim {
    struct muster_plan *p;
    const struct muster_plan_frame *f;
    const struct muster_guide *g;
    struct muster_random *r;
    muster_time from; /* the time from the end of start-up to `calm` */
    muster_dur span;
};

static struct aim aim_of(struct muster_plan *p, const struct muster_plan_frame *f,
                         const struct muster_guide *g, struct muster_random *r)
{
    const muster_time from = plan_steady(p, f->baseline);
    return (struct aim){.p = p, .f = f, .g = g, .r = r, .from = from, .span = p->calm - from};
}

/* ---- which fault, and for how long ---- */

/* Such a call usually follows a check, which may no longer hold if the call is late. */
static bool destroys(uint16_t kind)
{
    return kind == MUSTER_EVENT_FILE_REMOVED || kind == MUSTER_EVENT_FILE_RENAMED;
}

/* MUSTER_FAULT_NONE if the plan allows none that suits the operation. */
static uint8_t draw_fault(const struct aim *a, const struct muster_operation *op)
{
    static const struct {
        muster_fault_set faults;
        uint8_t weight[MUSTER_FAMILIES]; /* file, network, event, output */
    } choices[] = {
        {FAULT(CRASH), {10, 2, 4, 3}},
        {FAULT(CRASH_TORN), {2, 0, 0, 0}},
        {FAULT(DISK_ERROR) | FAULT(DISK_FULL), {1, 0, 0, 0}},
        {FAULT(STALL), {3, 1, 0, 0}},
        {FAULT(PAUSE), {1, 3, 6, 3}},
        {FAULT(RESET), {0, 5, 1, 3}},
        {FAULT(PARTITION), {0, 2, 2, 2}},
        {FAULT(PARTITION_ONE_WAY) | FAULT(RESET_SILENT) | FAULT(STORE_LOSE_REPLY), {0, 2, 1, 1}},
    };
    const bool talks = muster_member_set_has(a->f->baseline->talkers, op->sample.node);
    const muster_fault_set allowed = plan_relevant(a->p, a->f) & ~(talks ? 0 : NETWORK_FAULTS);
    uint64_t total = 0;
    muster_fault_set chosen = 0;
    for (size_t i = 0; i < sizeof choices / sizeof *choices; i++)
        if ((choices[i].faults & allowed) &&
            draw_replaces(a->r, choices[i].weight[op->family], &total))
            chosen = choices[i].faults & allowed;
    return (uint8_t)draw_bit(a->r, chosen);
}

/* One of the baseline's timeouts, cut so that several faults fit into a run. */
static muster_dur draw_short_timeout(const struct aim *a)
{
    return muster_time_min(draw_timeout(a->f, a->r), a->span / 4);
}

/* Long enough for others to overtake a thread, and mostly too short for a timeout. */
static muster_dur draw_delay(const struct aim *a)
{
    const muster_dur timeout = draw_short_timeout(a);
    return draw_bounded(a->f, timeout / 8, timeout, a->r);
}

static muster_dur draw_outage(const struct aim *a, uint8_t fault)
{
    if (!plan_fault_lasts(fault))
        return 0;
    if (fault == MUSTER_FAULT_STALL || ((TAKES_DOWN >> fault & 1) && one_in(a->r, 2)))
        return draw_delay(a);
    if (one_in(a->r, 2)) /* the timeout that matters may not have shown yet */
        return draw_bounded(a->f, a->span / 8, a->span / 3, a->r);
    const muster_dur timeout = draw_short_timeout(a);
    return draw_bounded(a->f, timeout, muster_time_min(4 * timeout, a->span / 2), a->r);
}

/* ---- entries ---- */

/* The `call` of a stall at an event of this kind; null if there is none. */
static const char *call_of(uint16_t kind)
{
    static const char *const calls[MUSTER_EVENT_WORLD_END] = {
        [MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST] = "send",
        [MUSTER_EVENT_NET_SENT] = "send",
        [MUSTER_EVENT_NET_RECEIVED] = "receive",
        [MUSTER_EVENT_FILE_CREATED] = "create",
        [MUSTER_EVENT_FILE_WRITTEN] = "write",
        [MUSTER_EVENT_FILE_TRUNCATED] = "write",
        [MUSTER_EVENT_FILE_SYNCED] = "sync",
        [MUSTER_EVENT_FILE_RENAMED] = "rename",
        [MUSTER_EVENT_FILE_REMOVED] = "remove",
    };
    return kind < MUSTER_EVENT_WORLD_END ? calls[kind] : NULL;
}

static void put_call(struct muster_plan_entry *e, const struct muster_occurrence *o, bool is_after)
{
    is_after |= o->kind == MUSTER_EVENT_NET_RECEIVED;
    const bool fits =
        ENTRY_ADD(e, WORD("call", call_of(o->kind)), WORD("point", is_after ? "after" : NULL),
                  QUOTED("file", o->path[0] ? o->path : NULL));
    assert(fits);
}

static struct muster_entry_trigger trigger_of(const struct muster_occurrence *o)
{
    struct muster_entry_trigger t = {.at = o->after,
                                     .event = o->kind,
                                     .of = (uint16_t)(o->node + 1),
                                     .then = o->then,
                                     .port = o->port,
                                     .nth = o->nth};
    memcpy(t.path, o->path, sizeof o->path);
    return t;
}

/* Append a fault of the occurrence's node, at its time. Null if it does not fit. */
static struct muster_plan_entry *add_fault(const struct aim *a, uint8_t fault,
                                           const struct muster_occurrence *o)
{
    if (fault == MUSTER_FAULT_NONE || plan_spare(a->p, a->f) == 0)
        return NULL;
    struct muster_plan_entry *e = &a->p->entry[a->p->count];
    *e = (struct muster_plan_entry){.fault = fault, .when.at = o->after};
    e->lasts = draw_outage(a, fault);
    const bool is_plain = fault == MUSTER_FAULT_STALL || fault == MUSTER_FAULT_RESET ||
                          fault == MUSTER_FAULT_PAUSE;
    if (!(is_plain ? ENTRY_SET(e, WORD(muster_fault_names[fault], a->f->names[o->node]))
                   : entry_hit(e, a->p, a->f, o->node, o->peer, a->r)))
        return NULL;
    a->p->count++;
    return e;
}

/* ---- series ---- */

/* The nodes that faults may hit, of the kind that performs an operation. */
static struct muster_member_set performers(const struct aim *a, const struct muster_operation *op)
{
    return muster_member_set_common(plan_kind_of(a->f, op->sample.node), plan_members(a->f));
}

/* Choose a family by its weight, then any of its routine operations. Null if there is none. */
static const struct muster_operation *draw_routine(const struct aim *a,
                                                   const uint8_t weight[MUSTER_FAMILIES])
{
    const struct muster_operations *all = &a->g->routine;
    const struct muster_operation *of_family[MUSTER_FAMILIES] = {0}, *chosen = NULL;
    uint64_t count[MUSTER_FAMILIES] = {0}, total = 0;
    for (const struct muster_operation *op = all->at; op < all->at + all->count; op++)
        if (muster_member_set_count(performers(a, op)) > 0 &&
            draw_replaces(a->r, 1, &count[op->family]))
            of_family[op->family] = op;
    for (uint32_t i = 0; i < MUSTER_FAMILIES; i++)
        if (of_family[i] && draw_replaces(a->r, weight[i], &total))
            chosen = of_family[i];
    return chosen;
}

/* The next entry, not yet counted. It spans the period for faults, in parts if `length` says so. */
static struct muster_plan_entry *begin_background(const struct aim *a, uint8_t fault)
{
    struct muster_plan_entry *e = &a->p->entry[a->p->count];
    *e = (struct muster_plan_entry){.fault = fault, .when.at = a->from};
    e->lasts = draw_bounded(a->f, a->span, a->span, a->r);
    e->every = e->lasts + MUSTER_MICROSECOND;
    e->count = (uint32_t)muster_time_min(a->span / e->every, 1000);
    return e;
}

/* Such delays add up over the calls of one task, and the sum should respect `length`, too. */
static muster_dur draw_repeated_delay(const struct aim *a)
{
    const muster_dur delay = draw_delay(a), most = a->f->bounds.longest / 8;
    return plan_sets(a->f, "length") && delay > most ? draw_length(a->r, most / 2, most) : delay;
}

static void stall_all(const struct aim *a, struct muster_member_set nodes, const char *call,
                      bool is_after)
{
    if (plan_spare(a->p, a->f) == 0)
        return;
    struct muster_plan_entry *e = begin_background(a, MUSTER_FAULT_STALL);
    a->p->count += ENTRY_SET(e, NODES("stall", a->f, nodes), LENGTH("by", draw_repeated_delay(a)),
                             WORD("call", call), WORD("point", is_after ? "after" : NULL));
}

/* Delay some kinds of calls that these nodes make routinely. Most races lie after a read or before
 * a change. Reads have no records, but files that are written are probably read, too. */
static void stall_calls(const struct aim *a, struct muster_member_set nodes)
{
    const struct muster_operations *all = &a->g->routine;
    bool is_routine[MUSTER_EVENT_WORLD_END] = {0};
    for (const struct muster_operation *op = all->at; op < all->at + all->count; op++)
        if (call_of(op->sample.kind) &&
            a->g->kind_of[op->sample.node] == a->g->kind_of[muster_member_set_at(nodes, 0)])
            is_routine[op->sample.kind] = true;
    if (is_routine[MUSTER_EVENT_FILE_WRITTEN] && one_in(a->r, 2))
        stall_all(a, nodes, "read", true);
    for (uint32_t kind = 0; kind < MUSTER_EVENT_WORLD_END; kind++)
        if (is_routine[kind] && one_in(a->r, destroys((uint16_t)kind) ? 2 : 4))
            stall_all(a, nodes, call_of((uint16_t)kind),
                      kind == MUSTER_EVENT_NET_RECEIVED || one_in(a->r, 6));
}

/* At different speeds, one node can take several steps between two steps of another. */
static void slow_unevenly(const struct aim *a, struct muster_member_set nodes)
{
    const uint32_t count = muster_member_set_count(nodes), first = below(a->r, count);
    muster_dur by = draw_repeated_delay(a) / 2;
    for (uint32_t i = 0; i < count && i < SLOWED_MAX && plan_spare(a->p, a->f) > 0; i++, by /= 2) {
        const uint32_t node = muster_member_set_at(nodes, (first + i) % count);
        struct muster_plan_entry *e = begin_background(a, MUSTER_FAULT_SLOW);
        a->p->count +=
            ENTRY_SET(e, WORD("slow", a->f->names[node]), LENGTH("by", draw_length(a->r, by, by)));
    }
}

/* After a reset, break the next connection in its handshake. */
static void reset_again(const struct aim *a, const struct muster_occurrence *first)
{
    const uint64_t handshake_us = HANDSHAKE_TRIPS * plan_round_trip(a->f) / MUSTER_MICROSECOND;
    struct muster_occurrence o = {.after = first->after,
                                  .kind = MUSTER_EVENT_NET_OPENED,
                                  .node = first->node};
    o.then = muster_random_below(a->r, handshake_us) * MUSTER_MICROSECOND;
    struct muster_plan_entry *e = add_fault(a, MUSTER_FAULT_RESET, &o);
    if (e)
        e->when = trigger_of(&o);
}

static void add_strikes(const struct aim *a, const struct muster_operation *op)
{
    const uint8_t fault = draw_fault(a, op);
    uint8_t same_family[MUSTER_FAMILIES] = {0};
    muster_time at = a->from + draw_length(a->r, a->span / 64, a->span / 8);
    same_family[op->family] = 1;
    for (uint32_t i = 0; i < SERIES_MAX && at < a->p->calm; i++) {
        const struct muster_member_set nodes = performers(a, op);
        struct muster_occurrence o = op->sample;
        o.node = (uint16_t)muster_member_set_at(nodes, below(a->r, muster_member_set_count(nodes)));
        o.after = at;
        o.nth = 1 + (op->family == MUSTER_FAMILY_NETWORK ? below(a->r, 4) : 0);
        struct muster_plan_entry *e = add_fault(a, fault, &o);
        if (!e)
            return;
        e->when = trigger_of(&o);
        if (fault == MUSTER_FAULT_RESET)
            reset_again(a, &o);
        at += e->lasts + draw_length(a->r, a->span / 32, a->span / 6);
        op = draw_routine(a, same_family);
        assert(op);
    }
}

void plan_add_delays(struct muster_plan *p, const struct muster_plan_frame *f,
                     const struct muster_guide *g, struct muster_random *r)
{
    static const uint8_t weight[MUSTER_FAMILIES] = {[MUSTER_FAMILY_FILE] = 6,
                                                    [MUSTER_FAMILY_NETWORK] = 2,
                                                    [MUSTER_FAMILY_EVENT] = 1};
    const struct aim a = aim_of(p, f, g, r);
    const struct muster_operation *op = draw_routine(&a, weight);
    const uint32_t count = p->count;
    if (op && (p->allowed & FAULT(STALL)))
        stall_calls(&a, performers(&a, op));
    if (op && p->count == count && (p->allowed & FAULT(SLOW)))
        slow_unevenly(&a, performers(&a, op));
}

void plan_add_series(struct muster_plan *p, const struct muster_plan_frame *f,
                     const struct muster_guide *g, struct muster_random *r)
{
    static const uint8_t weight[MUSTER_FAMILIES] = {[MUSTER_FAMILY_FILE] = 6,
                                                    [MUSTER_FAMILY_NETWORK] = 4,
                                                    [MUSTER_FAMILY_EVENT] = 8,
                                                    [MUSTER_FAMILY_OUTPUT] = 1};
    const struct aim a = aim_of(p, f, g, r);
    const struct muster_operation *op = draw_routine(&a, weight);
    if (op)
        add_strikes(&a, op);
}

/* ---- follow-ups ---- */

/* Without `stall`, no single call can be delayed. Slow down the nodes that may race for it. */
static bool slow_around(struct aim a, const struct muster_operation *op)
{
    const uint32_t count = a.p->count;
    a.from = muster_time_max(a.from, muster_time_since(op->sample.after, MUSTER_MICROSECOND));
    slow_unevenly(&a, performers(&a, op));
    return a.p->count > count;
}

bool plan_add_follow_up(struct muster_plan *p, const struct muster_plan_frame *f,
                        const struct muster_guide *g, const struct muster_operation *op,
                        bool is_first_try, struct muster_random *r)
{
    const struct aim a = aim_of(p, f, g, r);
    const struct muster_occurrence *o = &op->sample;
    const bool removes = o->kind == MUSTER_EVENT_FILE_REMOVED && o->then == 0;
    const uint8_t delay = (p->allowed & FAULT(STALL)) ? MUSTER_FAULT_STALL : MUSTER_FAULT_SLOW;
    uint8_t fault = removes ? delay : MUSTER_FAULT_CRASH; /* the likeliest to harm a file */
    if (op->family != MUSTER_FAMILY_FILE || !(p->allowed >> fault & 1) ||
        (!is_first_try && one_in(r, 2)))
        fault = draw_fault(&a, op);
    if (fault == MUSTER_FAULT_SLOW)
        return slow_around(a, op);
    struct muster_plan_entry *e = add_fault(&a, fault, o);
    if (!e)
        return false;
    if (e->fault == MUSTER_FAULT_STALL && call_of(o->kind) && o->then == 0) {
        e->when.at = muster_time_since(e->when.at, MUSTER_MICROSECOND);
        put_call(e, o, !destroys(o->kind) && one_in(r, 2));
    } else if (op->family != MUSTER_FAMILY_FILE && one_in(r, 3)) {
        const muster_dur trip = plan_round_trip(f);
        e->when.at = muster_time_since(e->when.at, draw_length(r, trip / 8, trip));
    } else {
        e->when = trigger_of(o);
    }
    return true;
}
