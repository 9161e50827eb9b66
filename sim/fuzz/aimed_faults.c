/* SPDX-License-Identifier: Apache-2.0 */
/* Faults just before, just after or across an operation of a real program. */
#include "sim/fuzz/aimed_faults.h"

#define OFTEN_FACTOR 16 /* on the weight of a kind in `fuzz.often` */

struct aim aim_of(struct muster_plan *p, const struct muster_plan_frame *f,
                  const struct muster_guide *g, struct muster_random *r)
{
    const muster_time from = plan_steady(p, f->baseline);
    return (struct aim){.p = p, .f = f, .g = g, .r = r, .from = from, .span = p->calm - from};
}

/* ---- which fault, and for how long ---- */

bool aim_destroys(uint16_t kind)
{
    return kind == MUSTER_EVENT_FILE_REMOVED || kind == MUSTER_EVENT_FILE_RENAMED;
}

muster_fault_set aim_favored(const struct aim *a)
{
    const muster_fault_set often = a->p->allowed & a->f->bounds.often_kinds;
    return a->f->bounds.often_kinds == a->f->bounds.kinds ? 0 : often;
}

uint8_t aim_draw_fault(const struct aim *a, const struct muster_operation *op)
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
    for (size_t i = 0; i < sizeof choices / sizeof *choices; i++) {
        const muster_fault_set faults = choices[i].faults & allowed;
        const uint64_t factor = (faults & aim_favored(a)) ? OFTEN_FACTOR : 1;
        if (faults && draw_replaces(a->r, factor * choices[i].weight[op->family], &total))
            chosen = faults;
    }
    return (uint8_t)draw_bit(a->r, chosen);
}

/* One of the baseline's timeouts, cut so that several faults fit into a run. */
static muster_dur draw_short_timeout(const struct aim *a)
{
    return muster_time_min(draw_timeout(a->f, a->r), a->span / 4);
}

muster_dur aim_draw_delay(const struct aim *a)
{
    const muster_dur timeout = draw_short_timeout(a);
    return draw_bounded(a->f, timeout / 8, timeout, a->r);
}

static muster_dur draw_outage(const struct aim *a, uint8_t fault)
{
    if (!plan_fault_lasts(fault))
        return 0;
    if (fault == MUSTER_FAULT_STALL || ((TAKES_DOWN >> fault & 1) && one_in(a->r, 2)))
        return aim_draw_delay(a);
    if (one_in(a->r, 2)) /* the timeout that matters may not have shown yet */
        return draw_bounded(a->f, a->span / 8, a->span / 3, a->r);
    const muster_dur timeout = draw_short_timeout(a);
    return draw_bounded(a->f, timeout, muster_time_min(4 * timeout, a->span / 2), a->r);
}

/* ---- entries ---- */

const char *aim_call_of(uint16_t kind)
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

struct muster_entry_trigger aim_trigger(const struct muster_occurrence *o)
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

struct muster_plan_entry *aim_add_fault(const struct aim *a, uint8_t fault,
                                        const struct muster_occurrence *o)
{
    if (fault == MUSTER_FAULT_NONE || plan_spare(a->p, a->f) == 0)
        return NULL;
    struct muster_plan_entry *e = &a->p->entry[a->p->count];
    *e = (struct muster_plan_entry){.fault = fault, .when.at = o->after};
    e->lasts = draw_outage(a, fault);
    const bool is_plain =
        fault == MUSTER_FAULT_STALL || fault == MUSTER_FAULT_RESET || fault == MUSTER_FAULT_PAUSE;
    if (!(is_plain ? ENTRY_SET(e, WORD(muster_fault_names[fault], a->f->names[o->node]))
                   : entry_hit(e, a->p, a->f, o->node, o->peer, a->r)))
        return NULL;
    a->p->count++;
    return e;
}

/* ---- routine operations ---- */

struct muster_member_set aim_performers(const struct aim *a, const struct muster_operation *op)
{
    return muster_member_set_common(plan_kind_of(a->f, op->sample.node), plan_members(a->f));
}

const struct muster_operation *aim_draw_routine(const struct aim *a,
                                                const uint8_t weight[MUSTER_FAMILIES])
{
    const struct muster_operations *all = &a->g->routine;
    const struct muster_operation *of_family[MUSTER_FAMILIES] = {0}, *chosen = NULL;
    uint64_t count[MUSTER_FAMILIES] = {0}, total = 0;
    for (const struct muster_operation *op = all->at; op < all->at + all->count; op++)
        if (muster_member_set_count(aim_performers(a, op)) > 0 &&
            draw_replaces(a->r, 1, &count[op->family]))
            of_family[op->family] = op;
    for (uint32_t i = 0; i < MUSTER_FAMILIES; i++)
        if (of_family[i] && draw_replaces(a->r, weight[i], &total))
            chosen = of_family[i];
    return chosen;
}

muster_dur aim_period_of(const struct aim *a, const struct muster_operation *op)
{
    const uint32_t nodes = muster_member_set_count(plan_kind_of(a->f, op->sample.node));
    return muster_time_min(a->span * nodes / op->count, a->span);
}

/* Frequent ones are likelier. Null if no routine operation has this kind of event. */
static const struct muster_operation *draw_use(const struct aim *a, uint16_t kind)
{
    const struct muster_operations *all = &a->g->routine;
    const struct muster_operation *chosen = NULL;
    uint64_t total = 0;
    for (const struct muster_operation *op = all->at; op < all->at + all->count; op++)
        if (op->sample.kind == kind && muster_member_set_has(plan_members(a->f), op->sample.node) &&
            draw_replaces(a->r, op->count, &total))
            chosen = op;
    return chosen;
}

bool aim_where_it_matters(const struct aim *a, struct muster_plan_entry *e)
{
    const bool resets = e->fault == MUSTER_FAULT_RESET || e->fault == MUSTER_FAULT_RESET_SILENT;
    const struct muster_operation *use = NULL;
    if (NETWORK_FAULTS >> e->fault & 1) {
        use = draw_use(a, MUSTER_EVENT_NET_OPENED); /* else connections stay open */
        use = use || resets ? use : draw_use(a, MUSTER_EVENT_NET_SENT);
    } else if (DISK_FAULTS >> e->fault & 1) {
        use = draw_use(a, MUSTER_EVENT_FILE_WRITTEN);
    }
    if (use && e->lasts < 2 * aim_period_of(a, use) && (resets || e->lasts > 0)) {
        e->when.event = use->sample.kind;
        e->when.of = (uint16_t)(resets ? 0 : use->sample.node + 1);
    }
    if (STREAM_FAULTS >> e->fault & 1)
        return entry_draw_what(e, a->p, a->f, a->r);
    /* A single node may have no connection, or make no call. */
    if (resets || e->fault == MUSTER_FAULT_STALL)
        return ENTRY_SET(e, ALL_NODES(resets ? "reset" : "stall", a->f),
                         FLAG("silent", e->fault == MUSTER_FAULT_RESET_SILENT));
    const uint32_t node = use ? use->sample.node : draw_index(a->f, a->r);
    return entry_hit(e, a->p, a->f, node, use ? use->sample.peer : MUSTER_NOBODY, a->r);
}

bool plan_has_routine(const struct muster_strategy_turn *t)
{
    return t->guide->routine.count > 0;
}
