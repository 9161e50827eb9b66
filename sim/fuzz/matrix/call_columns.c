/* SPDX-License-Identifier: Apache-2.0 */
/* The columns for one call of a program: see columns.h. They spare its other connections. */
#include "sim/fuzz/matrix/columns.h"

#define CALLERS_MAX        5 /* of one cell, so that those of a run fit */
#define RECONNECTION_TRIPS 4

/* ---- which rows ---- */

const char *check_reply(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(row->gets_reply);
}

/* A command of the workload ends at any error, and a first call has the same code as later ones. */
const char *check_cut_reply(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(row->gets_reply && !row->is_load && !row->recurs);
}

const char *check_write(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(row->has_connection && !row->is_load);
}

/* Such a run is costly, and a client that reconnects treats its other calls alike. */
const char *check_reply_partition(const struct aim *a, const struct muster_matrix_row *row)
{
    if (!row->gets_reply || !row->comes_first || row->is_repeat ||
        !(a->p->allowed & FAULT(RESET)))
        return COLUMN_UNSUITED;
    return column_if(column_can_cut(a, row));
}

/* Without the opt-in, `silent_server` is this fault for the first call on a connection. */
static bool has_silent_server(const struct aim *a, const struct muster_matrix_row *row)
{
    return row->opens && !(a->f->base->allowed & FAULT(NO_REPLY));
}

const char *check_no_reply(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(row->gets_reply && !row->is_load && !has_silent_server(a, row));
}

/* A client needs a timeout for this much, even if a long call may rightly have none. */
const char *check_silent_server(const struct aim *a, const struct muster_matrix_row *row)
{
    const struct muster_doc *fuzz = muster_doc_get(a->f->scenario->root, "fuzz");
    if (!row->gets_reply || row->is_load || !has_silent_server(a, row))
        return COLUMN_UNSUITED;
    if (muster_fault_list_of(fuzz, "without").kinds & FAULT(NO_REPLY))
        return "remove no_reply from `fuzz.without`";
    return muster_faults_exclude_others(fuzz) ? "add no_reply to `fuzz.often`" : NULL;
}

const char *check_idle_reset(const struct aim *, const struct muster_matrix_row *row)
{
    return column_if(row->stays_open && !row->is_load && !row->recurs);
}

const char *check_caller(const struct aim *a, const struct muster_matrix_row *row)
{
    if (row->is_load || row->steps > 0)
        return COLUMN_UNSUITED;
    return muster_member_set_has(plan_members(a->f), row->node) ? NULL
                                                                : "add the caller to `fuzz.nodes`";
}

/* Only another caller can act on what this one has read. */
const char *check_caller_with_peers(const struct aim *a, const struct muster_matrix_row *row)
{
    const bool has_peers = muster_member_set_count(plan_kind_of(a->f, row->node)) > 1;
    return has_peers && !row->recurs ? check_caller(a, row) : COLUMN_UNSUITED;
}

/* ---- faults ---- */

/* The cells of a run begin to wait one after another, unless their calls may not come again. Null
 * if the entry does not fit; otherwise the caller sets its keys. */
static struct muster_plan_entry *await_call(const struct cell_turn *c, uint32_t caller,
                                            muster_dur length)
{
    const struct aim *a = c->a;
    const muster_dur turn = column_part_of_load(a, 0, 12).length / c->count;
    struct plan_period period = {c->at, length};
    if (c->row->timing == MUSTER_ROUTINELY)
        period.from += c->index * turn + muster_random_below(a->r, turn / 4 + 1);
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, c->column->fault, period, a->r);
    if (!e)
        return NULL;
    e->own = caller == PLAN_LEADER;
    e->when.event = MUSTER_EVENT_NET_SENT;
    e->when.of = (uint16_t)(e->own ? 0 : caller + 1);
    e->when.port = c->row->port;
    memcpy(e->when.calls, c->row->call, sizeof e->when.calls);
    return e;
}

/* Each attempt at a handshake gets one step further. */
static void break_reply(const struct cell_turn *c, uint32_t caller)
{
    for (uint32_t i = 0; i == 0 || (i < c->row->steps && c->column->add == add_reply_fault); i++) {
        struct muster_plan_entry *e = await_call(c, caller, 0);
        if (e && c->row->steps > 0)
            memcpy(e->when.calls, c->a->f->matrix->step[c->row->first_step + i], MUSTER_CALL_SIZE);
        c->a->p->count += e && ENTRY_SET(e, WORD("reset", plan_victim_name(c->a->f, caller)),
                                         WORD("reply", c->column->how));
    }
}

/* A pause has to outlast the peers' work, or their timeouts. */
static void hit_caller(const struct cell_turn *c, uint32_t caller)
{
    const struct aim *a = c->a;
    const bool kills = c->column->fault == MUSTER_FAULT_CRASH;
    struct muster_plan_entry *e = await_call(c, caller, kills ? a->p->pace / 2 : a->span / 2);
    const char *victim = plan_victim_name(a->f, caller);
    a->p->count += e && ENTRY_SET(e, WORD(kills ? "crash" : "pause", victim),
                                  WORD("disk", kills ? "cached" : NULL));
}

/* Which node makes a call may differ between seeds, so a retry waits for it on each of the kind. */
static void for_callers(const struct cell_turn *c, void (*add)(const struct cell_turn *, uint32_t))
{
    const struct muster_member_set alike = plan_replicas(c->a->f, c->row->node);
    const uint32_t count = c->is_retry ? muster_member_set_count(alike) : 0;
    if (count == 0)
        add(c, c->row->is_of_leader ? PLAN_LEADER : c->row->node);
    for (uint32_t i = 0; i < count && i < CALLERS_MAX; i++)
        add(c, muster_member_set_at(alike, i));
}

void add_reply_fault(const struct cell_turn *c)
{
    for_callers(c, break_reply);
}

/* The partition begins within the call or within the first attempts to reconnect. */
void add_reply_partition(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct plan_period period = column_minute(a, 0);
    const struct cell_turn reset = {a, c->row, &(struct muster_column){.fault = MUSTER_FAULT_RESET,
                                                                       .how = c->column->how},
                                    .count = 1, .at = period.from};
    const uint32_t before = a->p->count;
    break_reply(&reset, c->row->node);
    struct muster_plan_entry *e =
        a->p->count > before ? column_cut_link(a, c->row, c->column->fault, period) : NULL;
    if (!e)
        return;
    e->when = a->p->entry[before].when;
    e->when.then = muster_random_below(a->r, RECONNECTION_TRIPS * plan_round_trip(a->f)) /
                   MUSTER_MICROSECOND * MUSTER_MICROSECOND;
}

/* The kind of fault stays opt-in for all other inputs. */
void add_silent_server(const struct cell_turn *c)
{
    const muster_fault_set allowed = c->a->p->allowed;
    c->a->p->allowed |= FAULT(NO_REPLY);
    for_callers(c, break_reply);
    c->a->p->allowed = allowed;
}

void add_caller_fault(const struct cell_turn *c)
{
    for_callers(c, hit_caller);
}
