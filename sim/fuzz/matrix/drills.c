/* SPDX-License-Identifier: Apache-2.0 */
/* The columns of a deployment's matrix, which an operator would call drills: see columns.h. */
#include "sim/fuzz/deployment.h"
#include "sim/fuzz/matrix/columns.h"
#include "sim/judge/recovery/majority_wait.h"
#include "sim/judge/recovery/repair_wait.h"
#include "sim/judge/verdict.h"
#include "sim/shared_machines.h"

#define NEEDS_SEVERAL_FAULTS "remove `fuzz.at_once`"
#define BUSIER_PERCENT       125 /* the traffic of equal services differs by less */

/* The roles follow a failover, and hold for every seed. But they could hit a spared node. */
static bool has_roles(const struct muster_plan_frame *f)
{
    return muster_member_set_count(plan_services(f)) == muster_member_set_count(plan_daemons(f));
}

static const char *name_busiest(const struct aim *a)
{
    const uint32_t node = aim_find_busiest_service(a);
    if (plan_leader_serves(a->f, node))
        return "leader";
    return has_roles(a->f) ? "busiest" : a->f->names[node];
}

static struct muster_member_set other_services(const struct aim *a)
{
    return muster_member_set_without(plan_services(a->f), plan_only(aim_find_busiest_service(a)));
}

static bool has_replicas(const struct aim *a)
{
    const struct muster_member_set partners = a->f->baseline->partners[aim_find_busiest_service(a)];
    return muster_member_set_count(muster_member_set_common(partners, other_services(a))) > 0;
}

static void hold(const struct aim *a, struct muster_plan_entry *e)
{
    plan_hold_outage(a->f, e, aim_find_busiest_service(a));
}

/* Adds to the time for faults, as far as the scenario allows. The load goes on to the end. */
static void extend(const struct aim *a, muster_dur by)
{
    const muster_time load_until = a->p->load_until;
    by = muster_time_min(by, a->f->baseline->stretch_max);
    if (by > 0)
        plan_stretch(a, plan_stretch_start(a), by);
    a->p->load_until = load_until;
}

/* A drill with fewer faults would be another one. */
static void keep_if_complete(const struct aim *a, uint32_t entries)
{
    a->p->count = a->p->count == entries ? entries : 0;
}

static const char *if_several_faults(const struct aim *a, bool suits)
{
    return suits && plan_sets(a->f, "at_once") ? NEEDS_SEVERAL_FAULTS : column_if(suits);
}

/* Without the busiest service, another would stand in for it, and the drills would say nothing. */
struct plan_scalar column_drill_obstacle(const struct aim *a, const struct muster_column *column)
{
    const struct muster_member_set daemons = plan_daemons(a->f);
    const uint32_t target = aim_find_busiest_service(a);
    for (uint32_t i = 0; i < muster_member_set_count(daemons); i++) {
        const uint32_t node = muster_machine_of(a->f->scenario, muster_member_set_at(daemons, i));
        if (target == MUSTER_NOBODY ||
            (column->check != check_standby_hangs &&
             a->f->baseline->rate[node] > a->f->baseline->rate[target] * BUSIER_PERCENT / 100))
            return plan_format("add %s to `fuzz.nodes`", a->f->names[node]);
    }
    return (struct plan_scalar){""};
}

/* ---- demands ---- */

void muster_demands_review(struct muster_unjudged_demands *ret, const struct muster_world *w)
{
    const char *repair = repair_why_unjudged(w), *progress = majority_why_unjudged(w);
    (void)snprintf(ret->verdict, sizeof ret->verdict, "%s", judge_abstention(w));
    ret->has_hang = repair_was_excused(w);
    (void)snprintf(ret->repair, sizeof ret->repair, "%s", repair ? repair : "");
    (void)snprintf(ret->progress, sizeof ret->progress, "%s", progress ? progress : "");
}

/* Every run is judged for lost writes and for its recovery. */
const char *column_why_unjudged(const struct muster_column *column, const struct muster_plan *p,
                                const struct muster_unjudged_demands *unjudged)
{
    if (column->check == check_standby_hangs)
        return unjudged->repair;
    /* The daemons keep their leader while a service hangs, so that shows nothing. */
    if (column->fault == MUSTER_FAULT_PAUSE && column->rows == MUSTER_ROW_DEPLOYMENT &&
        unjudged->has_hang && !p->scenario->workload)
        return "it was not repaired, and no workload shows whether the others take over";
    for (uint32_t i = 0; i < p->count && column->rows == MUSTER_ROW_DEPLOYMENT; i++)
        if (p->entry[i].cell && entry_value(&p->entry[i], "until_progress"))
            return unjudged->progress;
    return "";
}

/* ---- one failure ---- */

void add_service_failure(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    enum service_failure how = c->column->loses_power ? SERVICE_POWERED_OFF : SERVICE_KILLED;
    if (c->column->fault != MUSTER_FAULT_CRASH)
        how = c->column->fault == MUSTER_FAULT_PAUSE ? SERVICE_HANGS : SERVICE_ISOLATED;
    struct muster_plan_entry *e = aim_fail_service(a, how, name_busiest(a), aim_draw_outage(a));
    if (how != SERVICE_KILLED) /* one drill shows what follows the return under load */
        hold(a, e);
}

const char *check_standby_hangs(const struct aim *a, const struct muster_matrix_row *)
{
    const struct muster_member_set beside =
        muster_member_set_without(plan_services(a->f), plan_daemons(a->f));
    return column_if(muster_member_set_count(beside) > 0);
}

/* With one machine, that one leads. */
void add_standby_hang(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct muster_member_set others = other_services(a);
    const char *who = name_busiest(a);
    if (muster_member_set_count(others) > 0)
        who = has_roles(a->f) ? "standby" : a->f->names[muster_member_set_at(others, 0)];
    plan_hold_hang(a->f, aim_fail_service(a, SERVICE_HANGS, who, aim_draw_outage(a)));
}

/* A repair may leave something behind that blocks the next, such as a lock file. */
void add_repeated_hang(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct muster_member_set others = other_services(a);
    const char *who = a->f->names[muster_member_set_count(others) > 0
                                      ? muster_member_set_at(others, 0)
                                      : aim_find_busiest_service(a)];
    const struct plan_period outage = aim_draw_outage(a);
    extend(a, outage.length / 2);
    const muster_dur part = (a->p->calm - outage.from) / 16;
    plan_hold_hang(a->f, aim_fail_service(a, SERVICE_HANGS, who,
                                          (struct plan_period){outage.from, 14 * part}));
    plan_hold_hang(a->f, aim_fail_service(a, SERVICE_HANGS, who,
                                          (struct plan_period){outage.from + 15 * part, part}));
    keep_if_complete(a, 2);
}

const char *check_peers_lost(const struct aim *a, const struct muster_matrix_row *)
{
    return column_if(has_replicas(a));
}

void add_peers_lost(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    struct muster_plan_entry *e =
        plan_next_entry(a->p, a->f, MUSTER_FAULT_PARTITION, aim_draw_outage(a), a->r);
    const struct muster_member_set peers =
        has_roles(a->f) ? plan_services(a->f) : other_services(a);
    if (!e || !entry_partition(e, (const char *const[]){name_busiest(a), NULL},
                               plan_names(a->f, peers, NULL).at))
        return;
    a->p->count++;
    hold(a, e);
}

const char *check_service_disk(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(a->f->scenario->workload &&
                     muster_member_set_has(a->f->baseline->syncers, row->node));
}

void add_service_disk_hang(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    struct muster_plan_entry *e =
        plan_next_entry(a->p, a->f, MUSTER_FAULT_DISK_SLOW, aim_draw_outage(a), a->r);
    if (!e || !ENTRY_SET(e, WORD("disk", "slow"), WORD("on", name_busiest(a))))
        return;
    a->p->count++;
    hold(a, e);
}

static bool is_embedded(const struct muster_scenario *s, uint32_t node)
{
    const struct muster_doc *groups = muster_doc_get(muster_doc_get(s->root, "cluster"), "groups");
    const char *group = s->groups[muster_group_of(s, node)].name;
    const struct muster_doc *key = muster_doc_get(muster_doc_get(groups, group), "embedded");
    bool value = false;
    return key && muster_doc_boolean(key, &value, &(struct muster_diagnostics){0}) == 0 && value;
}

const char *check_member_stalls(const struct aim *a, const struct muster_matrix_row *)
{
    const struct muster_member_set daemons = plan_daemons(a->f);
    return column_if(muster_member_set_count(daemons) > 1 && a->f->baseline->has_leader &&
                     muster_member_set_count(
                         muster_member_set_without(daemons, plan_members(a->f))) == 0 &&
                     is_embedded(a->f->scenario, muster_member_set_at(daemons, 0)));
}

/* A pause stops all threads, and a member that is cut off says so in time. Only this leaves an
 * application at work that has not been told of its lost lease. The member's thread is the one
 * that renews the lease, with a script. */
void add_member_stall(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    struct plan_period outage = aim_draw_outage(a);
    outage.length -= outage.length / 4; /* the time in which a renewal must come */
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_STALL, outage, a->r);
    if (!e || !ENTRY_SET(e, WORD("stall", "leader")))
        return;
    e->own = true;
    e->when.event = MUSTER_EVENT_NET_SENT;
    (void)snprintf(e->when.calls, sizeof e->when.calls, "EVALSHA *");
    a->p->count++;
}

/* ---- several ---- */

const char *check_stale_replica(const struct aim *a, const struct muster_matrix_row *)
{
    return if_several_faults(a, has_replicas(a) && a->f->scenario->workload);
}

const char *check_lone_replica(const struct aim *a, const struct muster_matrix_row *row)
{
    return muster_member_set_count(other_services(a)) > 1 ? check_stale_replica(a, row)
                                                          : COLUMN_UNSUITED;
}

/* The first replica is the stale one, because a careless script takes the first that answers. It
 * returns before any daemon can have reacted to the primary's failure. */
void add_stale_replica(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct muster_member_set others = other_services(a);
    const struct plan_period outage = aim_draw_outage(a);
    const muster_dur lag = outage.length / 4;
    const struct plan_period later = {outage.from + lag, outage.length - lag};
    const uint32_t stale = muster_member_set_at(others, 0);
    const struct muster_member_set down =
        c->column->how ? muster_member_set_without(plan_services(a->f), plan_only(stale))
                       : plan_only(aim_find_busiest_service(a));
    (void)aim_fail_service(a, SERVICE_KILLED, a->f->names[stale],
                           (struct plan_period){outage.from, lag + lag / 16});
    struct muster_plan_entry *e = aim_fail_service(a, SERVICE_KILLED, name_busiest(a), later);
    if (e && c->column->how && !ENTRY_SET(e, NODES("crash", a->f, down), WORD("disk", "cached")))
        a->p->count--;
    keep_if_complete(a, 2);
}

const char *check_second_failure(const struct aim *a, const struct muster_matrix_row *)
{
    return column_if(muster_member_set_count(other_services(a)) > 0 && has_roles(a->f));
}

/* The first victim gets as long to rejoin as it has been away. */
void add_second_failure(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct plan_period outage = aim_draw_outage(a);
    const bool is_held = plan_can_hold_outage(a->f, aim_find_busiest_service(a));
    extend(a, is_held ? outage.length * 3 / 4 : outage.length * 3 / 2);
    const muster_dur part = (a->p->calm - outage.from) / (is_held ? 7 : 10);
    (void)aim_fail_service(a, SERVICE_KILLED, name_busiest(a),
                           (struct plan_period){outage.from, 3 * part});
    hold(a, aim_fail_service(a, SERVICE_KILLED, name_busiest(a),
                             (struct plan_period){outage.from + 6 * part, 4 * part}));
    keep_if_complete(a, 2);
}

/* ---- during an action ---- */

const char *check_action_failure(const struct aim *a, const struct muster_matrix_row *)
{
    if (muster_member_set_count(muster_member_set_without(plan_daemons(a->f), plan_members(a->f))))
        return "add all daemons to `fuzz.nodes`";
    return if_several_faults(a, true);
}

/* Repeats the failure after which the action has started; without one, it kills a service. */
static bool cause_action(const struct aim *a, const struct muster_matrix_row *row,
                         struct plan_period outage)
{
    if (row->cause.fault == MUSTER_FAULT_NONE)
        return aim_fail_service(a, SERVICE_KILLED, name_busiest(a), outage);
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, row->cause.fault, outage, a->r);
    if (!e)
        return false;
    e->keys = row->cause.keys;
    entry_remove(e, "until_progress");
    a->p->count++;
    if (e->fault == MUSTER_FAULT_PAUSE && row->timing == MUSTER_ROUTINELY)
        plan_hold_hang(a->f, e);
    return true;
}

void add_action_failure(const struct cell_turn *c)
{
    const struct aim *a = c->a;
    const struct plan_period outage = aim_draw_outage(a);
    const bool is_at_start = c->column->how;
    if (c->row->timing != MUSTER_ROUTINELY || c->is_retry)
        extend(a, outage.length);
    struct muster_plan_entry *e =
        cause_action(a, c->row, outage)
            ? aim_fail_service(a, SERVICE_POWERED_OFF, is_at_start ? "leader" : name_busiest(a),
                               (struct plan_period){outage.from + MUSTER_MILLISECOND,
                                                    outage.length / 4})
            : NULL;
    if (e) {
        e->when.event = is_at_start ? NOTE(ACTION_STARTED) : NOTE(ACTION_ENDED);
        (void)snprintf(e->when.action, sizeof e->when.action, "%.31s", c->row->call);
    }
    keep_if_complete(a, 2);
}

bool column_prefers_cause(const struct aim *a, const struct muster_plan_entry *e)
{
    return e->fault == MUSTER_FAULT_PAUSE && !has_replicas(a);
}
