/* SPDX-License-Identifier: Apache-2.0 */
/* Inputs that hit the first start of a prepared system: see services.h and first_start.h.
 *
 * Their faults wait for events, because each seed takes its own time. They aim before or after the
 * set-up steps, which need not survive an interruption. */
#include "sim/fuzz/matrix/columns.h"
#include "sim/fuzz/services.h"

#include "sim/history/workload.h"

#define STARTS_MAX 8 /* that one input interrupts */

static const struct muster_first_start *start_of(const struct muster_plan_frame *f)
{
    return &f->baseline->first_start;
}

static bool may_hit_first_start(const struct muster_plan_frame *f)
{
    return start_of(f)->ended > 0 && f->scenario->fuzz.from == 0;
}

bool plan_has_first_start(const struct muster_strategy_turn *t)
{
    return may_hit_first_start(t->frame);
}

muster_time aim_first_start_time(const struct aim *a)
{
    return may_hit_first_start(a->f) ? start_of(a->f)->began : a->p->first;
}

void aim_allow_first_start(const struct aim *a)
{
    struct muster_plan *p = a->p;
    if (!may_hit_first_start(a->f))
        return;
    for (struct muster_plan_entry *e = p->entry; e < p->entry + p->count; e++) {
        e->early = true;
        /* A command of the timeline does not wait for a fault that has yet to come. */
        if (p->has_set_up_commands && e->when.event != MUSTER_EVENT_PREPARE_WORKS)
            e->when.until = start_of(a->f)->commanded / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    }
}

const char *check_first_start(const struct aim *a, const struct muster_matrix_row *row)
{
    if (start_of(a->f)->ended == 0 || row->node == MUSTER_PEER_STORE ||
        !muster_member_set_has(a->f->baseline->writers, row->node))
        return COLUMN_UNSUITED;
    return may_hit_first_start(a->f) ? NULL : "remove `fuzz.from`";
}

/* ---- interruptions at each sync ---- */

static uint32_t count_first_syncs(const struct aim *a, uint32_t node)
{
    assert(muster_start_kinds[0] == MUSTER_EVENT_FILE_SYNCED);
    if (start_of(a->f)->ended > 0)
        return start_of(a->f)->count[node][0];
    return a->g->first_syncs[a->g->kind_of[node]];
}

const char *check_interrupted_start(const struct aim *a, const struct muster_matrix_row *row)
{
    if (row->node == MUSTER_PEER_STORE || count_first_syncs(a, row->node) == 0)
        return COLUMN_UNSUITED;
    return start_of(a->f)->ended > 0 ? check_first_start(a, row) : NULL;
}

/* A start that is cut short mostly begins again from nothing, so each gets one sync further. */
void add_interrupted_start(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const uint32_t node = c->row->node;
    const bool is_prepared = start_of(a->f)->ended > 0;
    const uint32_t alike = is_prepared ? 1 : muster_member_set_count(plan_kind_of(a->f, node));
    const uint32_t syncs = count_first_syncs(a, node) / alike;
    const struct plan_period down = {aim_first_start_time(a), a->p->pace / 16};
    for (uint32_t i = 1, nth = 1; i <= STARTS_MAX && i <= syncs + 1; nth += ++i) {
        struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_CRASH, down, a->r);
        if (!e || !ENTRY_SET(e, WORD("crash", a->f->names[node])))
            break;
        e->when = (struct muster_entry_trigger){
            .at = e->when.at, .event = MUSTER_EVENT_FILE_SYNCED, .of = (uint16_t)(node + 1),
            .nth = nth};
        a->p->count++;
    }
    aim_allow_first_start(a);
}

/* ---- a power failure before the disks are written back ---- */

static void cut_power(const struct aim *a, struct muster_member_set nodes, bool is_first)
{
    if (plan_sets(a->f, "at_once") || (!is_first && one_in(a->r, 2)))
        nodes = plan_only(draw_among(nodes, a->r));
    /* Files that exist but are empty do the most harm. */
    const bool tears = (a->p->allowed & FAULT(CRASH_TORN)) && (is_first || one_in(a->r, 2));
    const bool keeps_names = tears && (is_first || one_in(a->r, 2));
    const struct plan_period down = {start_of(a->f)->began, a->p->pace};
    struct muster_plan_entry *e = plan_next_entry(
        a->p, a->f, tears ? MUSTER_FAULT_CRASH_TORN : MUSTER_FAULT_CRASH, down, a->r);
    if (!e || !ENTRY_SET(e, NODES("crash", a->f, nodes), WORD("disk", tears ? "torn" : NULL),
                         WORD("keeps", keeps_names ? "metadata" : NULL)))
        return;
    const muster_dur settling = start_of(a->f)->settling / MUSTER_MILLISECOND + 1;
    e->when.event = MUSTER_EVENT_PREPARE_WORKS;
    e->when.then = (is_first ? settling : muster_random_below(a->r, settling)) * MUSTER_MILLISECOND;
    a->p->count++;
}

void add_first_start_power_failure(const struct cell_turn *c)
{
    cut_power(c->a, plan_replicas(c->a->f, c->row->node), true);
    aim_allow_first_start(c->a);
}

/* ---- any fault at any operation ---- */

static void add_fault_at_operation(const struct aim *a)
{
    const struct muster_first_start *start = start_of(a->f);
    struct muster_operation op = {.sample = {.after = start->began, .peer = MUSTER_NOBODY}};
    uint64_t total = 0;
    for (uint32_t node = 0; node < a->f->members; node++) {
        for (uint32_t i = 0; i < MUSTER_START_KINDS; i++) {
            const bool can_hit = muster_member_set_has(plan_members(a->f), node);
            if (!draw_replaces(a->r, can_hit && start->count[node][i] > 0, &total))
                continue;
            op.sample.node = (uint16_t)node;
            op.sample.kind = muster_start_kinds[i];
            op.sample.nth = 1 + below(a->r, start->count[node][i]);
        }
    }
    op.family = muster_event_is_file(op.sample.kind)  ? MUSTER_FAMILY_FILE
                : muster_event_is_net(op.sample.kind) ? MUSTER_FAMILY_NETWORK
                                                      : MUSTER_FAMILY_OUTPUT;
    struct muster_plan_entry *e =
        total > 0 ? aim_add_fault(a, aim_draw_fault(a, &op), &op.sample) : NULL;
    if (e)
        e->when = aim_trigger(&op.sample);
}

bool pattern_first_start(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    struct muster_random r = plan_begin(p, t->frame, t->seed);
    const struct aim a = aim_of(p, t->frame, t->guide, &r);
    assert(start_of(t->frame)->ended > 0);
    if (t->step % 3 == 1)
        cut_power(&a, plan_members(a.f), false);
    if (p->count == 0)
        add_fault_at_operation(&a);
    aim_allow_first_start(&a);
    return p->count > 0;
}
