/* SPDX-License-Identifier: Apache-2.0 */
/* The columns for whole nodes and for the leader: see columns.h. */
#include "sim/fuzz/matrix/columns.h"
#include "sim/fuzz/services.h"

#include "sim/history/workload.h"

#define HANG (10 * MUSTER_SECOND) /* within a stretch, beside the minute */

struct plan_period column_part_of_load(const struct aim *a, uint32_t from, uint32_t until)
{
    const muster_dur load = muster_time_since(plan_end_of_load(a->p), a->from);
    const muster_dur unit = (load > 0 ? load : a->span) / 20;
    return (struct plan_period){a->from + from * unit, (until - from) * unit};
}

struct plan_period column_minute(const struct aim *a, muster_time earliest)
{
    const struct plan_period usual = column_part_of_load(a, 2, 14);
    if (usual.length >= PLAN_MINUTE || a->f->baseline->stretch_max < PLAN_MINUTE_STRETCH)
        return usual;
    const struct plan_period period = {muster_time_max(plan_stretch_start(a), earliest),
                                       PLAN_MINUTE};
    plan_stretch(a, period.from, PLAN_MINUTE_STRETCH);
    return period;
}

static bool is_store(const struct muster_matrix_row *row)
{
    return row->node == MUSTER_PEER_STORE;
}

static bool has_any(struct muster_member_set a, struct muster_member_set b)
{
    return muster_member_set_count(muster_member_set_common(a, b)) > 0;
}

/* ---- power failures ---- */

/* A node without files only restarts, which is another column. But if no node has any, all of them
 * failing together is what loses data. */
const char *check_power_failure(const struct aim *a, const struct muster_matrix_row *row)
{
    const struct muster_member_set writers = a->f->baseline->writers;
    return column_if(!is_store(row) && (has_any(writers, plan_kind_of(a->f, row->node)) ||
                                        !has_any(writers, plan_members(a->f))));
}

/* A single node has the column `restart` for that. */
const char *check_all_killed(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(!is_store(row) && !row->is_load &&
                     !(a->f->crash_variants & MUSTER_CRASH_POWER_LOSS) &&
                     muster_member_set_count(plan_replicas(a->f, row->node)) > 1);
}

/* It hits the node's replicas, too, which would hide a loss. */
void add_power_failure(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    struct muster_member_set nodes = plan_replicas(a->f, c->row->node);
    if (plan_sets(a->f, "at_once"))
        nodes = plan_only(draw_among(nodes, a->r));
    const muster_dur down = a->p->count > 0 ? a->p->entry[0].lasts
                                            : draw_bounded(a->f, a->p->pace / 2, a->p->pace, a->r);
    /* A server that syncs every second loses nothing between writes that are further apart. */
    const struct muster_workload *load = a->f->scenario->workload;
    const bool awaits_write = load && load->write && load->pause_max >= MUSTER_SECOND;
    const muster_dur lead = down + (awaits_write ? 2 * load->pause_max : 0);
    const struct plan_period period = {
        muster_time_max(a->from, muster_time_since(plan_end_of_load(a->p), lead)), down};
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_CRASH, period, a->r);
    if (e && awaits_write)
        e->when.event = MUSTER_EVENT_OP_OK;
    a->p->count += e && ENTRY_SET(e, NODES("crash", a->f, nodes));
}

/* ---- outages ---- */

const char *check_outage(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(!row->is_load);
}

const char *check_pause(const struct aim *a, const struct muster_matrix_row *row)
{
    return is_store(row) ? COLUMN_UNSUITED : check_outage(a, row);
}

static struct muster_member_set remote_partners(const struct aim *a, uint32_t node)
{
    return muster_member_set_without(a->f->baseline->partners[node], plan_same_address(a->f, node));
}

static bool uses_store(const struct aim *a, uint32_t node)
{
    const struct muster_matrix *m = a->f->matrix;
    for (const struct muster_matrix_row *row = m->row; row < m->row + m->row_count; row++)
        if (row->kind == MUSTER_ROW_LINK && row->peer == MUSTER_PEER_STORE &&
            muster_member_set_has(plan_kind_of(a->f, node), row->node))
            return true;
    return false;
}

const char *check_isolation(const struct aim *a, const struct muster_matrix_row *row)
{
    const bool talks = is_store(row) || uses_store(a, row->node) ||
                       muster_member_set_count(remote_partners(a, row->node)) > 0;
    return talks ? check_outage(a, row) : COLUMN_UNSUITED;
}

/* It keeps the nodes that faults spare, unless it talks to no others. */
static bool isolate(const struct aim *a, struct muster_plan_entry *e, uint32_t node)
{
    const struct muster_member_set others =
        muster_member_set_without(plan_others(a->f, node), plan_same_address(a->f, node));
    const bool are_enough = uses_store(a, node) || has_any(others, remote_partners(a, node)) ||
                            muster_member_set_count(remote_partners(a, node)) == 0;
    return entry_cut(e, a->f, plan_only(node), are_enough ? others : remote_partners(a, node),
                     false);
}

/* The restart comes first, because it would repair what the others leave in a connection. */
static struct plan_period period_of_outage(const struct cell_turn *c)
{
    if (c->column->fault == MUSTER_FAULT_CRASH)
        return column_part_of_load(c->a, 1, 2);
    if (c->count == 1)
        return column_part_of_load(c->a, 2, 18);
    return c->column->fault == MUSTER_FAULT_PARTITION ? column_part_of_load(c->a, 5, 11)
                                                      : column_part_of_load(c->a, 13, 19);
}

/* A crash is a kill: a power failure would add damaged files, which other columns test. Replicas
 * may have roles that muster cannot see, so each column has another rank among them. */
static void take_away(const struct cell_turn *c, struct plan_period period, uint32_t rank)
{
    const struct aim *a = c->a;
    const uint32_t fault = c->column->fault;
    const bool kills = fault == MUSTER_FAULT_CRASH;
    struct muster_plan_entry *e = plan_next_entry(
        a->p, a->f, kills && is_store(c->row) ? MUSTER_FAULT_STORE_CRASH : fault, period, a->r);
    if (!e)
        return;
    if (is_store(c->row)) {
        const char *const side[] = {c->row->label, NULL};
        a->p->count += !kills ? entry_partition(e, plan_all_names(a->f).at, side)
                       : c->row->master > 0
                           ? ENTRY_SET(e, WORD("store", "crash"),
                                       FORMAT("master", "%u", c->row->master))
                           : ENTRY_SET(e, WORD("store", "crash"));
        return;
    }
    const struct muster_member_set alike = plan_replicas(a->f, c->row->node);
    const uint32_t node =
        muster_member_set_at(alike, (rank + c->is_retry) % muster_member_set_count(alike));
    if (fault == MUSTER_FAULT_PARTITION)
        a->p->count += isolate(a, e, node);
    else
        a->p->count += ENTRY_SET(e, WORD(muster_fault_names[fault], a->f->names[node]),
                                 WORD("disk", kills ? "cached" : NULL));
}

void add_outage(const struct cell_turn *c)
{
    const uint32_t fault = c->column->fault;
    take_away(c, period_of_outage(c),
              fault == MUSTER_FAULT_CRASH ? 0 : 1 + (fault == MUSTER_FAULT_PAUSE));
}

/* Sessions and leases expire meanwhile, and there is time left to see what follows. */
void add_downtime(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct plan_period usual = column_part_of_load(a, 2, 14);
    struct plan_period period = usual;
    if (c->row->is_secondary)
        period = column_minute(a, (usual.from + usual.length) / MUSTER_MILLISECOND *
                                      MUSTER_MILLISECOND);
    /* A server often hangs before it dies. Then deadlines expire in the middle of calls, and the
     * replies come late. That begins before the stretch, which thins the load. */
    if (c->row->is_secondary && a->p->stretch.by > 0 && !is_store(c->row)) {
        const struct muster_column hang = {.fault = MUSTER_FAULT_PAUSE};
        period.from += HANG;
        take_away(&(struct cell_turn){a, c->row, &hang, .is_retry = c->is_retry},
                  (struct plan_period){usual.from, period.from - usual.from - HANG / 4}, 1);
    }
    take_away(c, period, 1);
}

/* ---- the leader ---- */

static bool runs_load(const struct muster_workload *load, uint32_t node)
{
    for (uint32_t i = 0; load && i < load->command_count; i++)
        if (load->commands[i].runs_on[node])
            return true;
    return load && load->is_client[node];
}

/* None unless its replicas talk to each other; the holders of a lock do not. Without a workload,
 * all other nodes count. With one, the rest may be monitors that must lose it to replace it. */
static struct muster_member_set clients_of_leader(const struct aim *a, uint32_t leader)
{
    const uint32_t node = leader < a->f->members ? leader : a->f->baseline->leader;
    const struct muster_member_set kind = plan_kind_of(a->f, node);
    const struct muster_workload *load = a->f->scenario->workload;
    struct muster_member_set clients = {{0}};
    if (!has_any(a->f->baseline->partners[node], kind))
        return clients;
    for (uint32_t i = 0; i < a->f->members; i++)
        if (!muster_member_set_has(kind, i) && (!load || runs_load(load, i)))
            muster_member_set_add(&clients, i);
    return clients;
}

/* An isolated leader keeps the clients that faults spare anyway. */
const char *check_leader_clients(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(has_any(clients_of_leader(a, row->node), plan_members(a->f)) &&
                     muster_member_set_count(plan_replicas(a->f, row->node)) > 1);
}

static struct muster_plan_entry *cut_off_leader(const struct cell_turn *c,
                                                struct plan_period period)
{
    const struct aim *a = c->a;
    const uint32_t leader = c->row->node;
    struct muster_member_set far = plan_members(a->f);
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_PARTITION, period, a->r);
    if (c->column->how)
        far = muster_member_set_without(far, clients_of_leader(a, leader));
    const char *const near[] = {"leader", NULL};
    if (!e || !(leader < a->f->members
                    ? entry_cut(e, a->f, plan_only(leader),
                                muster_member_set_without(far, plan_only(leader)), false)
                : c->column->how ? entry_partition(e, near, plan_names(a->f, far, NULL).at)
                                 : entry_cut_leader(e, a->f, false)))
        return NULL;
    a->p->count++;
    return e;
}

/* A random outage would choose whether the leader keeps its clients. */
void add_leader_outage(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct plan_period period = column_part_of_load(a, 2, 18);
    const uint32_t leader = c->row->node;
    const bool chooses_side =
        c->column->fault == MUSTER_FAULT_PARTITION && !check_leader_clients(a, c->row);
    plan_hold_outage(a->f,
                     chooses_side
                         ? cut_off_leader(c, period)
                         : plan_add_outage(a->p, a->f, c->column->fault, leader, period, a->r),
                     leader);
}

/* ---- disks ---- */

const char *check_disk(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(!is_store(row) &&
                     has_any(a->f->baseline->routine_writers, plan_kind_of(a->f, row->node)));
}

const char *check_syncs(const struct aim *a, const struct muster_matrix_row *row)
{
    const char *obstacle = check_disk(a, row);
    return obstacle ? obstacle
                    : column_if(muster_member_set_has(a->f->baseline->syncers, row->node));
}

void add_disk_fault(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const uint32_t node = draw_among(plan_replicas(a->f, c->row->node), a->r);
    /* Otherwise a read would fail first. */
    const bool fails_syncs = c->column->fault == MUSTER_FAULT_DISK_ERROR &&
                             muster_member_set_has(a->f->baseline->syncers, node);
    struct muster_plan_entry *e =
        plan_next_entry(a->p, a->f, c->column->fault, column_part_of_load(a, 3, 14), a->r);
    a->p->count += e && ENTRY_SET(e, WORD("disk", c->column->how), WORD("on", a->f->names[node]),
                                  WORD("fails", fails_syncs ? "syncs" : NULL));
}
