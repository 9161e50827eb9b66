/* SPDX-License-Identifier: Apache-2.0 */
/* Deposes the leader in the middle of its work, and then each of its successors soon after its
 * election. The outages overlap, so that an earlier leader returns while a later one is away.
 * That leaves replicas with entries of different terms, and with commits that only one knows of.
 * Some inputs also restart a successor's voters, which must not vote again in that term.
 *
 * Other inputs cause their elections by an outage that follows the leader, by late packets, or by
 * outages at each change of voters. */
#include "sim/fuzz/aimed_faults.h"

#define FIRST_TRIPS 8 /* round trips in which a new leader establishes itself */

bool plan_can_depose(const struct muster_strategy_turn *t)
{
    /* Under `at_once`, each leader would have to be back before the next one goes. */
    return plan_has_roles(t->frame) && !plan_sets(t->frame, "at_once");
}

bool plan_can_move_outage(const struct muster_strategy_turn *t)
{
    return plan_can_depose(t) && plan_can_hold_outage(t->frame, PLAN_LEADER);
}

/* Mostly partitions: the leader goes on taking requests that it cannot commit. */
static uint32_t draw_outage_kind(const struct aim *a)
{
    const muster_fault_set kinds =
        plan_outages(a->p, a->f, PLAN_LEADER) & (FAULT(PARTITION) | FAULT(CRASH) | FAULT(PAUSE));
    return (kinds & FAULT(PARTITION)) && !one_in(a->r, 4) ? MUSTER_FAULT_PARTITION
                                                          : draw_bit(a->r, kinds);
}

/* A moment within the replication of some write. Replicas sync it one after the other, so it may be
 * on the leader's disk alone, or committed without the others knowing. */
static struct muster_entry_trigger draw_cue(const struct aim *a)
{
    static const uint8_t work[MUSTER_FAMILIES] = {
        [MUSTER_FAMILY_NETWORK] = 1, [MUSTER_FAMILY_EVENT] = 1};
    const struct muster_baseline *b = a->f->baseline;
    struct muster_entry_trigger t = {.event = MUSTER_EVENT_FILE_SYNCED};
    if (!muster_member_set_has(b->syncers, b->leader)) {
        const struct muster_operation *op = aim_draw_routine(a, work);
        t.event = op ? op->sample.kind : 0;
    }
    if (one_in(a->r, 2)) {
        t.nth = 2;
        t.then = draw_length(a->r, plan_round_trip(a->f) / 16, plan_round_trip(a->f) / 2);
    }
    return t;
}

/* `followers` would leave out a predecessor that is down, or still believes that it leads. */
static bool isolate_from_all(const struct aim *a, struct muster_plan_entry *e)
{
    const char *const leader[] = {"leader", NULL};
    const char *store = a->f->baseline->uses_store ? "store" : NULL;
    return entry_partition(e, leader, plan_names(a->f, plan_replicas(a->f, PLAN_LEADER), store).at);
}

static void trigger_within(struct muster_plan_entry *e, struct plan_period round,
                           struct muster_entry_trigger when)
{
    when.at = e->when.at;
    when.until = when.at + round.length;
    e->when = when;
}

/* Take the leader out at an event within the round. */
static void depose(const struct aim *a, struct plan_period round, struct muster_entry_trigger when,
                   muster_dur length)
{
    const struct plan_period period = {round.from, length};
    struct muster_plan_entry *e =
        plan_add_outage(a->p, a->f, draw_outage_kind(a), PLAN_LEADER, period, a->r);
    if (e && e->fault == MUSTER_FAULT_PARTITION && !isolate_from_all(a, e))
        a->p->count--;
    if (e && when.event != 0)
        trigger_within(e, round, when);
}

/* At the election itself, the voters have nothing from the new leader yet, so they could still
 * prefer its predecessor. */
static void restart_voters(const struct aim *a, struct plan_period round,
                           struct muster_entry_trigger election)
{
    const struct plan_period period = {round.from,
                                       draw_length(a->r, round.length / 64, round.length / 8)};
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_CRASH, period, a->r);
    const char *voters = "followers";
    if (!is_everybody(a->f)) /* that would include the spared nodes */
        voters = a->f->names[draw_among(plan_replicas(a->f, PLAN_LEADER), a->r)];
    if (!e || !ENTRY_SET(e, WORD("crash", voters)))
        return;
    trigger_within(e, round, election);
    a->p->count++;
}

/* How long a successor leads. */
static muster_dur draw_tenure(const struct aim *a, struct plan_period round)
{
    const muster_dur trip = plan_round_trip(a->f);
    const muster_dur brief = draw_length(a->r, trip, FIRST_TRIPS * trip);
    return one_in(a->r, 3) ? draw_length(a->r, brief, round.length / 8) : brief;
}

/* A late packet holds up only its own connection, so messages of earlier terms keep arriving. */
static bool delay_packets(const struct aim *a)
{
    const struct plan_period all = {a->from, a->span};
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, MUSTER_FAULT_LINK, all, a->r);
    const unsigned percent = 5 + below(a->r, 11);
    const muster_dur latest = draw_bounded(a->f, a->span / 10, a->span / 5, a->r);
    const struct muster_scenario *s = a->f->scenario;
    const struct muster_group *group = &s->groups[muster_group_of(s, a->f->baseline->leader)];
    const char *ends = is_everybody(a->f) ? "all" : group->count > 1 ? group->name : NULL;
    if (!e || !ends || !(plan_outages(a->p, a->f, PLAN_LEADER) & FAULT(LINK)) ||
        !ENTRY_SET(e, FORMAT("link", "%s-%s", ends, ends),
                   MAP("tail", FORMAT("share", "%u%%", percent), LENGTH("max", latest))))
        return false;
    a->p->count++;
    return true;
}

bool pattern_late_packets(const struct muster_strategy_turn *t)
{
    struct muster_random r = plan_begin(t->plan, t->frame, t->seed);
    const struct aim a = aim_of(t->plan, t->frame, t->guide, &r);
    return delay_packets(&a);
}

/* The three kinds take turns, if the nodes report their voters. */
bool pattern_moving_outage(const struct muster_strategy_turn *t)
{
    struct muster_random r = plan_begin(t->plan, t->frame, t->seed);
    const uint64_t turn = t->step % 3;
    return (turn > 0 && plan_add_outages_at_changes(t->plan, t->frame, turn - 1, &r)) ||
           plan_add_moving_outage(t->plan, t->frame, &r);
}

bool pattern_deposed_leaders(const struct muster_strategy_turn *t)
{
    struct muster_random random = plan_begin(t->plan, t->frame, t->seed), *r = &random;
    const struct aim a = aim_of(t->plan, t->frame, t->guide, r);
    const uint32_t rounds = one_in(r, 4) ? 4 : 2; /* each needs time for three elections */
    const bool restarts_voters = (t->plan->allowed & FAULT(CRASH)) && one_in(r, 3);
    struct plan_period round = {a.from, a.span / rounds / MUSTER_MICROSECOND * MUSTER_MICROSECOND};
    for (uint32_t i = 0; i < rounds; i++, round.from += round.length) {
        const struct muster_entry_trigger first = draw_cue(&a);
        depose(&a, round, first, draw_length(r, round.length / 4, round.length / 5 * 2));
        const uint32_t successors = 1 + below(r, 2);
        for (uint32_t nth = 1; nth <= successors; nth++) {
            struct muster_entry_trigger next = {.event = NOTE(LEADER_ELECTED), .nth = nth};
            if (restarts_voters && nth == 1)
                restart_voters(&a, round, next);
            else
                next.then = draw_tenure(&a, round);
            depose(&a, round, next, draw_length(r, round.length / 2, round.length));
        }
    }
    return t->plan->count > 0;
}
