/* SPDX-License-Identifier: Apache-2.0 */
/* Crashes of unmodified programs, aimed at their file operations. A site is a routine kind of
 * operation with its call stack; the sweep visits all sites in turn, many in each run. */
#include "sim/fuzz/matrix/columns.h"
#include "sim/fuzz/services.h"

#define POWER_LOSS (FAULT(CRASH) | FAULT(CRASH_TORN))
#define STRIKES    12 /* in one input, at most */

/* ---- at any operation, also during start-up ---- */

/* The crash waits for the next event of this kind on this node. */
static struct muster_plan_entry *add_crash(struct muster_plan *p, const struct muster_plan_frame *f,
                                           struct muster_sampled_event event, bool hits_all,
                                           struct muster_random *r)
{
    struct muster_plan_entry *e = &p->entry[p->count];
    const bool tears = (p->allowed & FAULT(CRASH_TORN)) &&
                       (!(p->allowed & FAULT(CRASH)) || !one_in(r, 3));
    *e = (struct muster_plan_entry){.fault = tears ? MUSTER_FAULT_CRASH_TORN : MUSTER_FAULT_CRASH,
                                    .when.event = event.kind,
                                    .when.of = (uint16_t)(event.node + 1),
                                    .when.at = event.at / MUSTER_MICROSECOND * MUSTER_MICROSECOND};
    e->lasts = draw_bounded(f, p->pace / 8, p->pace, r);
    if (!tears || one_in(r, 4)) /* time to acknowledge what is not durable */
        e->when.then = draw_length(r, 100 * MUSTER_MICROSECOND, 20 * MUSTER_MILLISECOND);
    p->count += ENTRY_SET(e, WORD("crash", hits_all ? "all" : f->names[event.node]),
                          WORD("disk", tears ? "torn" : NULL),
                          WORD("keeps", tears && one_in(r, 3) ? "metadata" : NULL));
    return e;
}

void plan_add_power_loss(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t most,
                         struct muster_random *r)
{
    const struct muster_event_sample *events = &f->baseline->file_events;
    most = (uint32_t)muster_time_min(most, p->count + plan_room(p));
    if (!(p->allowed & POWER_LOSS) || p->count >= most)
        return;
    struct muster_sampled_event event = *muster_sample_pick(events, r);
    if (!muster_member_set_has(plan_members(f), event.node))
        event.node = (uint16_t)draw_index(f, r);
    /* Replicas hide what a single node has lost. */
    const bool hits_all = f->members > 1 && is_everybody(f) && one_in(r, 2);
    event.at = muster_time_max(muster_time_since(event.at, p->pace), p->first);
    (void)add_crash(p, f, event, hits_all, r);
    if (p->count == most || one_in(r, 2))
        return;
    event.kind = MUSTER_EVENT_RESTART;
    struct muster_plan_entry *again = add_crash(p, f, event, hits_all, r);
    const muster_dur startup = muster_time_max(f->baseline->settled, 20 * MUSTER_MILLISECOND);
    again->when.then = draw_length(r, MUSTER_MILLISECOND, startup);
}

bool plan_loses_data(const struct muster_plan_frame *f)
{
    return f->scenario->disk_model != MUSTER_MODEL_DURABLE && f->baseline->file_events.count > 0 &&
           (f->base->possible & POWER_LOSS);
}

/* ---- the sweep ---- */

enum blow {
    KILL,
    POWER_FAILURE,
    TORN_WRITE,  /* a power failure between a write and its sync */
    TORN_RECORD, /* likewise, but never with the metadata alone */
};

static bool is_rare(const struct aim *a, const struct muster_operation *op)
{
    return aim_period_of(a, op) >= a->span / STRIKES / 2;
}

/* Whether this is the last sync of a file that is rarely synced at all, such as a finished copy. */
static bool completes_file(const struct aim *a, const struct muster_operation *op)
{
    for (uint32_t i = 0; i < a->g->routine.site_count; i++) {
        const struct muster_operation *other = &a->g->routine.site[i].op;
        if (other->sample.site == op->sample.site && (other->last > op->last || !is_rare(a, other)))
            return false;
    }
    return true;
}

/* The relative time between two visits. Other strategies hit frequent sites by chance. */
static uint64_t interval_of(const struct aim *a, const struct muster_operation *op)
{
    const bool syncs = op->sample.kind == MUSTER_EVENT_FILE_SYNCED;
    if (aim_destroys(op->sample.kind) || (syncs && completes_file(a, op)))
        return 1;
    return !syncs ? 16 : is_rare(a, op) ? 2 : 6;
}

static bool precedes_sync(const struct aim *a, const struct muster_operation *op)
{
    for (uint32_t i = 0; i < a->g->routine.site_count; i++) {
        const struct muster_occurrence *other = &a->g->routine.site[i].op.sample;
        if (other->kind == MUSTER_EVENT_FILE_SYNCED && strcmp(other->path, op->sample.path) == 0)
            return op->sample.kind == MUSTER_EVENT_FILE_WRITTEN;
    }
    return false;
}

/* The site that is most overdue, or null. */
static const struct muster_file_site *next_site(const struct aim *a)
{
    const struct muster_operations *all = &a->g->routine;
    const struct muster_file_site *next = NULL;
    uint64_t soonest = UINT64_MAX;
    for (uint32_t i = 0; i < all->site_count; i++) {
        const struct muster_operation *op = &all->site[i].op;
        if (muster_member_set_count(aim_performers(a, op)) == 0)
            continue;
        const uint64_t due =
            ((a->g->crashes[i] + UINT64_C(1)) * 256 + below(a->r, 256)) * interval_of(a, op);
        if (due < soonest) {
            soonest = due;
            next = &all->site[i];
        }
    }
    return next;
}

/* A stack ties a finding to the names of functions, so only a site that needs one gets it. */
static bool needs_stack(const struct aim *a, const struct muster_file_site *site)
{
    uint32_t alike = 0;
    for (uint32_t i = 0; i < a->g->routine.site_count; i++)
        alike += a->g->routine.site[i].op.sample.site == site->op.sample.site;
    return alike > 1;
}

/* Crash the node at the next such operation in the window. False if it does not fit. */
static bool strike(const struct aim *a, const struct muster_file_site *site, uint32_t node,
                   struct plan_period window, enum blow blow)
{
    struct muster_plan *p = a->p;
    const bool tears = (p->allowed & FAULT(CRASH_TORN)) &&
                       (!(p->allowed & FAULT(CRASH)) || blow >= TORN_WRITE ||
                        (blow == POWER_FAILURE && one_in(a->r, 2)));
    const bool keeps_size = tears && blow == TORN_WRITE && p->count % 2 == 0;
    const struct plan_period down = {window.from, draw_length(a->r, p->pace / 16, p->pace / 4)};
    struct muster_plan_entry *e =
        plan_next_entry(p, a->f, tears ? MUSTER_FAULT_CRASH_TORN : MUSTER_FAULT_CRASH, down, a->r);
    if (!e || !ENTRY_SET(e, WORD("crash", a->f->names[node]),
                         WORD("disk", tears ? "torn" : blow == KILL ? "cached" : NULL),
                         WORD("keeps", keeps_size ? "metadata" : NULL)))
        return false;
    struct muster_occurrence o = site->op.sample;
    o.after = e->when.at;
    o.node = (uint16_t)node;
    e->when = aim_trigger(&o);
    e->when.nth = 1;
    if (needs_stack(a, site))
        memcpy(e->when.stack, site->stack, sizeof site->stack);
    else if (!aim_destroys(o.kind)) /* a task may do the same several times */
        e->when.nth = (uint32_t)draw_wide(a->r, 1, muster_time_min(site->op.count, 3));
    e->when.until = o.after + window.length / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    p->count++;
    return true;
}

/* Damage may show only when a node next reads its files. */
static void restart_last(const struct aim *a, struct muster_member_set nodes)
{
    const struct plan_period down = {a->p->calm, a->p->pace / 16};
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_CRASH, down, a->r);
    if (!e || muster_member_set_count(nodes) == 0)
        return;
    e->when.at = muster_time_since(e->when.at, e->lasts);
    a->p->count += ENTRY_SET(e, NODES("crash", a->f, nodes), WORD("disk", "cached"));
}

static void sweep_sites(const struct aim *a, struct muster_guide *g, enum blow blow)
{
    const bool stays = one_in(a->r, 4);
    const struct muster_file_site *site = next_site(a);
    struct muster_member_set struck = {{0}};
    for (muster_time at = a->from; site; site = stays ? site : next_site(a)) {
        const struct muster_operation *op = &site->op;
        const muster_dur period = aim_period_of(a, op);
        const struct plan_period window = {
            at, muster_time_max(period + period / 8, a->span / STRIKES)};
        /* Leave time for the interrupted task to run again, on what the crash has left. */
        if (a->p->count > 0 &&
            (at + window.length + period / 2 > a->p->calm || plan_spare(a->p, a->f) < 2))
            break;
        const struct muster_member_set again =
            muster_member_set_common(struck, aim_performers(a, op));
        uint32_t node = muster_member_set_count(again) > 0 ? muster_member_set_at(again, 0)
                                                           : op->sample.node;
        if (!muster_member_set_has(plan_members(a->f), node))
            node = draw_among(aim_performers(a, op), a->r);
        if (!strike(a, site, node, window, blow))
            break;
        g->crashes[site - g->routine.site]++;
        muster_member_set_add(&struck, node);
        at += window.length;
    }
    restart_last(a, struck);
}

/* ---- columns ---- */

static const char *check_torn(const struct aim *a, const struct muster_matrix_row *row,
                              bool has_model)
{
    return column_if(has_model && row->timing != MUSTER_AFTER_CAUSE &&
                     precedes_sync(a, &row->site.op));
}

const char *check_torn_xfs(const struct aim *a, const struct muster_matrix_row *row)
{
    const uint32_t model = a->f->scenario->disk_model;
    return check_torn(a, row, model != MUSTER_MODEL_DURABLE && model != MUSTER_MODEL_EXT4);
}

const char *check_torn_ext4(const struct aim *a, const struct muster_matrix_row *row)
{
    const uint32_t model = a->f->scenario->disk_model;
    return check_torn(a, row, model == MUSTER_MODEL_LINUX || model == MUSTER_MODEL_EXT4);
}

const char *check_large_write(const struct aim *a, const struct muster_matrix_row *row)
{
    return check_torn(a, row,
                      a->f->scenario->disk_model != MUSTER_MODEL_DURABLE &&
                          row->timing == MUSTER_ROUTINELY && plan_can_write_large(a->f));
}

const char *check_file_power_failure(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(a->f->scenario->disk_model != MUSTER_MODEL_DURABLE &&
                     (row->timing == MUSTER_AFTER_CAUSE || !precedes_sync(a, &row->site.op)));
}

static bool restarts_last(const struct muster_plan *p, const char *node)
{
    for (const struct muster_plan_entry *e = p->entry; e < p->entry + p->count; e++)
        if (e->cell && e->when.event == 0 && e->fault == MUSTER_FAULT_CRASH && entry_names(e, node))
            return true;
    return false;
}

/* The cells take turns. What a torn write leaves is a matter of chance, so they get many. */
void add_file_crash(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct muster_operation *op = &c->row->site.op;
    const bool tears = c->column->fault == MUSTER_FAULT_CRASH_TORN;
    const bool is_large = c->column->check == check_large_write;
    const enum blow blow = is_large                 ? TORN_RECORD
                           : tears                  ? TORN_WRITE
                           : c->column->loses_power ? POWER_FAILURE
                                                    : KILL;
    const bool is_routine = c->row->timing == MUSTER_ROUTINELY;
    const uint32_t turns = tears && is_routine ? STRIKES : c->count, before = a->p->count;
    const muster_dur turn = is_routine ? column_part_of_load(a, 0, 18).length / turns : 0;
    uint32_t node = c->row->node;
    if (!muster_member_set_has(plan_members(a->f), node))
        node = draw_among(aim_performers(a, op), a->r);
    if (is_large && !plan_can_write_large(a->f)) /* an earlier input has shown that */
        return;
    if (c->column->how && a->f->scenario->disk_model == MUSTER_MODEL_LINUX)
        a->p->file_system = strcmp(c->column->how, "xfs") == 0 ? MUSTER_MODEL_XFS
                                                               : MUSTER_MODEL_EXT4;
    for (uint32_t i = c->index; i < turns; i += c->count) {
        const muster_dur period = aim_period_of(a, op) / 8 * 9;
        const muster_dur wait = i == c->index ? a->span : muster_time_max(turn, period);
        if (!strike(a, &c->row->site, node, (struct plan_period){c->at + i * turn, wait}, blow))
            break;
        if (i == c->index || is_large)
            a->p->entry[a->p->count - 1].when.nth = 1;
        if (is_large)
            plan_add_large_write(a->p, a->f, c->at + i * turn, a->r);
    }
    if (is_large && a->p->count > before && c->index == 0) /* one that is acknowledged */
        plan_add_large_write(a->p, a->f, c->at + turns * turn, a->r);
    if (a->p->count > before && !restarts_last(a->p, a->f->names[node]))
        restart_last(a, plan_only(node));
}

/* ---- patterns ---- */

bool plan_has_files(const struct muster_strategy_turn *t)
{
    return t->frame->baseline->file_events.count > 0 && (t->frame->base->possible & POWER_LOSS);
}

bool pattern_file_crashes(const struct muster_strategy_turn *t)
{
    struct muster_random r = plan_begin(t->plan, t->frame, t->seed);
    const struct aim a = aim_of(t->plan, t->frame, t->guide, &r);
    sweep_sites(&a, t->guide, t->step % 2 == 1 ? POWER_FAILURE : KILL);
    return t->plan->count > 0;
}
