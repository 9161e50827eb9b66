/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for a run whose faults have done lasting damage (damage_signs.h).
 *
 * A sign at the end of a run is only a suspicion, because a backoff, a lease or a circuit breaker
 * looks the same. Up to three other runs decide, so that this one and its hash stay as they are:
 *
 *   1. A control run shows what recurs, and whether the sign needs a fault. In a campaign, the
 *      baseline stands in for it until a sign has lasted.
 *   2. The same run is repeated, and goes on until each sign has cleared or has outlasted its wait.
 *   3. A control run of that length shows whether time alone brings the sign about.
 *
 * A campaign remembers nothing about signs that have cleared, because the same sign may be
 * permanent after another fault. */
#include "sim/control.h"
#include "sim/judge/allowed.h"
#include "sim/judge/programs/damage_signs.h"
#include "sim/judge/rows.h"
#include "sim/judge/thresholds.h"

#include <inttypes.h>

constexpr uint64_t EVENTS_MAX = UINT64_C(1) << 40; /* the waits bound these runs */
constexpr char NOT_JUDGED[] =
    "lasting damage was not judged, because a node is away or a fault never ends";
/* Some work happens only on request, and a longer run cannot afford the whole load. */
constexpr muster_dur ROUND_PERIOD = 20 * MUSTER_SECOND;
constexpr muster_dur ROUND_LENGTH = 3 * WAIT_STEP;

/* ---- in the other runs ---- */

/* Returns whether a sign is yet to be decided. One that is due for the restart is not. */
static bool advance(const struct sign_facts *run, struct sign_watch *x, uint32_t i)
{
    struct damage_sign *sign = &x->signs.at[i];
    struct sign_outcome *o = &x->outcome[i];
    const struct census *c = run->census;
    const bool is_due = c->now >= o->deadline;
    const bool is_cured = c->node[sign->node].old_threads > x->census.node[sign->node].old_threads;
    if (o->state == SIGN_RESTARTED && (is_cured || is_due)) {
        *o = (struct sign_outcome){is_cured ? SIGN_LASTED : SIGN_CLEARED, x->census.now};
    } else if (o->state == SIGN_WATCHED && damage_sign_has_cleared(run, sign, &x->census)) {
        *o = (struct sign_outcome){SIGN_CLEARED, c->now};
    } else if (o->state == SIGN_WATCHED && is_due && sign->kind != SIGN_THREAD) {
        o->state = SIGN_LASTED;
        if (sign->kind == SIGN_FLOODING)
            sign->level = census_recent_calls(c, census_find(c, sign->node, sign->habit));
    }
    return o->state == SIGN_RESTARTED || (o->state == SIGN_WATCHED && !is_due);
}

/* A server with a thread for each connection has fewer threads if its clients hold fewer
 * connections. Unlike a lost thread, those do not come back with a restart. */
static void restart_for_threads(const struct sign_facts *run, struct sign_watch *x,
                                struct muster_member_set *ret_restarts)
{
    if (!x->has_restarted)
        x->census = *run->census;
    x->has_restarted = true;
    for (uint32_t i = 0; i < x->signs.count; i++) {
        if (x->outcome[i].state != SIGN_WATCHED)
            continue;
        x->outcome[i] = (struct sign_outcome){SIGN_RESTARTED, 2 * run->census->now + THREAD_AGE};
        muster_member_set_add(ret_restarts, x->signs.at[i].node);
    }
}

bool sign_watch_advance(struct sign_watch *x, const struct sign_facts *run,
                        struct muster_member_set *ret_restarts)
{
    bool is_open = false, needs_restart = false;
    for (uint32_t i = 0; i < x->signs.count; i++) {
        is_open |= advance(run, x, i);
        needs_restart |= x->outcome[i].state == SIGN_WATCHED;
    }
    if (!is_open && needs_restart)
        restart_for_threads(run, x, ret_restarts);
    return is_open || needs_restart;
}

bool sign_watch_runs_load(const struct sign_watch *x, muster_time now)
{
    return x->has_load && now >= x->from && (now - x->from) % ROUND_PERIOD < ROUND_LENGTH;
}

/* ---- messages ---- */

static const char *describe(const struct judge_case *c, const struct damage_sign *sign)
{
    struct muster_memory *m = c->memory;
    const char *name = c->facts->programs->nodes[sign->node].name;
    switch (sign->kind) {
    case SIGN_THREAD:
        return muster_tool_format(m, "%s still lacks its thread '%s', which died of %s", name,
                                  sign->thread,
                                  sign->text[0] ? sign->text : "an uncaught exception");
    case SIGN_THROWING:
        return muster_tool_format(m, "%s keeps printing a stack trace: %s", name, sign->text);
    case SIGN_FLOODING:
        return muster_tool_format(m, "%s still sends %s %" PRIu64 " times a second", name,
                                  sign->text, sign->level * MUSTER_SECOND / CENSUS_WINDOW);
    case SIGN_LEADERLESS:
        return muster_tool_format(m, "still no node leads in the election of %s", name);
    case SIGN_STOPPED_WORK:
        break;
    }
    if (sign->habit_kind == HABIT_CONTACT)
        return muster_tool_format(m, "%s no longer contacts any node", name);
    return muster_tool_format(m, sign->habit_kind == HABIT_CALL ? "%s no longer sends %s"
                                                                : "%s no longer prints '%s'",
                              name, sign->text);
}

static void report(const struct judge_case *c, const struct damage_sign *sign, muster_time at)
{
    const struct muster_evidence e = damage_evidence(c->facts->scenario, sign);
    c->result->shortcuts |= c->facts->shortcuts & MUSTER_SHORT_WAITS;
    judge_fail(c, MUSTER_CAUSE_UNMET, muster_recovery_property.name, &e,
               JUDGE_TEXT(c, "in a longer run, %" PRIu64 " s after the last fault, %s; that does "
                             "not happen without faults%s",
                          muster_time_since(at, c->facts->faults.ended) / MUSTER_SECOND,
                          describe(c, sign),
                          sign->is_demanded ? ", and `recurs` demands it"
                                            : allow_advice(c->facts->scenario, &e).text));
}

/* Only a call that is long overdue is worth a note. */
static void note_unclear_work(const struct judge_case *c, const struct sign_facts *run,
                              const struct census *usual)
{
    CENSUS_EACH (h, usual) {
        const struct census_habit *seen = census_find(run->census, h->node, h->name);
        const muster_time last = muster_time_max(seen ? seen->pulse.last : 0, run->faults_ended);
        const struct census_pulse pulse = {last, h->pulse.longest_gap};
        if (h->kind == HABIT_CALL && run->kin[h->node].has_group_config &&
            census_is_overdue(pulse, run->census->now) &&
            work_recurs(run, usual, h) && work_state_of(run, usual, h) == WORK_IS_UNCLEAR)
            judge_note(c, MUSTER_GOAL_NOTE, false,
                       JUDGE_TEXT(c, "after the faults, no node sends %s any more, but other work "
                                     "goes on; to demand that call, add `recurs: ['%s']`",
                                  h->text, allow_pattern(h->text).text));
    }
}

/* A pattern that matches nothing would demand nothing. */
static void check_demands(const struct judge_case *c, const struct sign_facts *run,
                          const struct census *usual)
{
    const struct muster_doc *list = muster_doc_get(run->scenario->root, "recurs");
    for (const struct muster_doc *one = list ? list->first : nullptr; one; one = one->next) {
        bool is_met = false;
        if (usual)
            CENSUS_EACH (h, usual)
                is_met |= work_recurs(run, usual, h) && work_is_named(one->text, h);
        judge_note(c, MUSTER_GOAL_FAILURE, is_met,
                   JUDGE_TEXT(c, "`recurs` names '%s', which was never checked: without faults it "
                                 "must occur at least twice within `duration`, and the system must "
                                 "be able to recover",
                              one->text));
    }
}

/* ---- the rule ---- */

struct suspicion {
    const struct judge_case *c;
    struct sign_facts run;
    struct damage_signs signs; /* that are left */
    bool keeps_links;          /* in the control runs, as they stay in this one */
};

static bool has_sign(const struct suspicion *x, enum damage_kind kind)
{
    for (uint32_t i = 0; i < x->signs.count; i++)
        if (x->signs.at[i].kind == kind)
            return true;
    return false;
}

/* Returns the answer. Null if there is none yet, or none at all; a run that could not finish leaves
 * this one not judged. */
static const struct sign_watch *ask(const struct suspicion *x, enum muster_topic topic,
                                    struct sign_watch *order)
{
    const struct judge_case *c = x->c;
    const struct muster_scenario *s = x->run.scenario;
    struct muster_question question = {topic,
                                       x->keeps_links ? muster_with_lasting_links(s, c->memory)
                                                      : muster_without_faults(s, c->memory),
                                       order, sizeof *order};
    if (topic == MUSTER_ASK_SIGNS_LAST) {
        question.scenario.timeline = s->timeline;
        question.scenario.entry_count = s->entry_count;
        /* `majority_works` decides when an outage ends, so the repeat needs it. */
        question.scenario.property_count = s->tolerance ? s->property_count : 0;
    }
    question.scenario.final_count = s->final_count;
    question.scenario.events_max = EVENTS_MAX;
    const struct muster_question *q = judge_ask(c, &question);
    if (q && q->answer == MUSTER_UNFINISHED && x->signs.count == 0) {
        judge_abstain(c, JUDGE_TEXT(c, "stopped work was not judged, because the run without "
                                       "faults could not finish: %s", q->problem));
    } else if (q && q->answer == MUSTER_UNFINISHED) {
        judge_fail(c, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS,
                   EVIDENCE(LASTING_DAMAGE, .detail = "unconfirmed"),
                   JUDGE_TEXT(c, "at the end, %s, and the run that would show whether that lasts "
                                 "could not finish: %s",
                              describe(c, x->signs.at), q->problem));
    }
    return q && q->answer == MUSTER_ANSWERED ? q->data : nullptr;
}

static muster_dur wait_for(const struct suspicion *x, enum damage_kind kind)
{
    const muster_dur limit = recovery_wait_limit(x->run.scenario);
    const muster_dur wait = kind == SIGN_FLOODING ? muster_time_min(FLOOD_WAIT, limit) : limit;
    return x->c->facts->shortcuts & MUSTER_SHORT_WAITS ? wait / SHORT_DIVISOR : wait;
}

static struct sign_watch *order_from(const struct suspicion *x, muster_time from)
{
    struct sign_watch *order = muster_memory_take(x->c->memory, sizeof *order);
    order->from = order->until = from;
    order->has_load = x->run.scenario->workload && has_sign(x, SIGN_STOPPED_WORK);
    return order;
}

static const struct sign_watch *ask_longer_run(const struct suspicion *x,
                                               const struct census *usual)
{
    const muster_time calm = muster_time_max(x->run.scenario->duration, x->run.faults_ended);
    struct sign_watch *order = order_from(x, x->run.census->now);
    order->signs = x->signs;
    order->census = *usual;
    for (uint32_t i = 0; i < x->signs.count; i++) {
        /* It takes time to see that something recurs, or that a thread stays. */
        const struct damage_sign *sign = &x->signs.at[i];
        const struct census_habit *h = census_find(usual, sign->node, sign->habit);
        const muster_dur proof = sign->kind == SIGN_THREAD ? THREAD_AGE
                                 : h ? 2 * muster_time_max(h->pulse.longest_gap, ROUND_PERIOD)
                                     : ROUND_PERIOD;
        order->outcome[i].deadline =
            muster_time_max(calm + wait_for(x, sign->kind), order->from + proof);
    }
    return ask(x, MUSTER_ASK_SIGNS_LAST, order);
}

static const struct sign_watch *ask_longer_control(const struct suspicion *x)
{
    struct sign_watch *order = order_from(x, x->run.scenario->duration);
    for (uint32_t i = 0; i < x->signs.count; i++)
        order->until =
            muster_time_max(order->until, order->from + wait_for(x, x->signs.at[i].kind));
    return ask(x, MUSTER_ASK_SIGNS_CONTROL, order);
}

static void follow_up(struct suspicion *x, const struct census *usual)
{
    const struct sign_watch *control = nullptr;
    /* A program may start threads at any time, so only a long control shows how many it needs. */
    if (has_sign(x, SIGN_THREAD) && !(control = ask_longer_control(x)))
        return;
    for (struct damage_sign *sign = x->signs.at; sign < x->signs.at + x->signs.count; sign++)
        if (control && sign->kind == SIGN_THREAD)
            sign->level = control->census.node[sign->node].old_threads;
    const struct sign_watch *longer = ask_longer_run(x, usual);
    if (!longer)
        return;
    struct sign_facts run = x->run;
    run.census = &longer->census;
    run.stage = SIGNS_DECIDED;
    for (uint32_t i = 0; i < longer->signs.count; i++) {
        if (longer->outcome[i].state == SIGN_CLEARED)
            continue;
        /* The baseline has another seed, and `muster run` must be able to repeat a finding. */
        const struct sign_watch *own = ask(x, MUSTER_ASK_SIGNS_USUAL, nullptr);
        if (own && damage_sign_is_usual(&x->run, &longer->signs.at[i], &own->census))
            continue;
        if (!own || (!control && !(control = ask_longer_control(x))))
            return;
        if (!damage_sign_is_usual(&run, &longer->signs.at[i], &control->census))
            report(x->c, &longer->signs.at[i], longer->outcome[i].deadline); /* the first counts */
    }
    if (x->signs.has_more)
        judge_abstain(x->c, "lasting damage was not judged, because it has too many signs");
}

/* Returns the census with which this run has been compared; null if it has needed none. */
static const struct census *find_signs(struct suspicion *x)
{
    const struct judge_case *c = x->c;
    const struct census *usual = c->facts->wait->usual;
    const bool learns = usual && usual->now == 0;
    damage_signs_find(&x->run, nullptr, &x->signs);
    /* A link that stays slow may make a correct program time out, retry or lose its elections. */
    x->keeps_links =
        !c->facts->faults.is_restored &&
        (has_sign(x, SIGN_THROWING) || has_sign(x, SIGN_FLOODING) || has_sign(x, SIGN_LEADERLESS));
    if (x->signs.count == 0 && !learns && !work_is_in_doubt(&x->run) &&
        !muster_doc_get(x->run.scenario->root, "recurs"))
        return nullptr;
    if (usual && !learns && !x->keeps_links && !work_is_unknown_to(&x->run, usual)) {
        damage_signs_find(&x->run, usual, &x->signs);
        return usual;
    }
    const struct sign_watch *control = ask(x, MUSTER_ASK_SIGNS_USUAL, nullptr);
    x->signs.count = 0;
    if (!control)
        return nullptr;
    c->result->usual = x->keeps_links ? nullptr : &control->census;
    damage_signs_find(&x->run, &control->census, &x->signs);
    return &control->census;
}

void rule_lasting_damage(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct muster_scenario *s = f->scenario;
    const struct program_facts *p = f->programs;
    if (!p->census || f->is_stopped)
        return;
    struct suspicion *x = muster_memory_take(c->memory, sizeof *x);
    x->c = c;
    x->run = (struct sign_facts){s, p->census, p->kin, f->faults.ended};
    bool applies = !s->is_trial && s->recovery != MUSTER_RECOVERY_WAIVED;
    for (uint32_t i = 0; i < s->members; i++)
        applies &= !p->nodes[i].is_test;
    const struct census *usual = nullptr;
    if (applies && !muster_has_faults(s)) {
        usual = c->result->usual = p->census;
    } else if (applies && f->faults.has_recovered && !p->has_lost_node) {
        judge_note(c, MUSTER_GOAL_NOTE, true, NOT_JUDGED);
        if (f->has_open_failure || !(usual = find_signs(x)))
            return;
        if (x->signs.count > 0)
            follow_up(x, usual);
        if (usual->has_forgotten || p->census->has_forgotten)
            judge_abstain(c, "stopped work was not judged, because the programs have too many "
                             "kinds of call and log line");
        note_unclear_work(c, &x->run, usual);
    } else if (applies && f->wait->stage != RECOVERY_WAIT_NOT_RECOVERED &&
               f->wait->stage != RECOVERY_WAIT_CHECK_FAILED) {
        damage_signs_find(&x->run, nullptr, &x->signs);
        if (x->signs.count > 0 || work_is_in_doubt(&x->run))
            judge_note(c, MUSTER_GOAL_NOTE, false, NOT_JUDGED);
    }
    check_demands(c, &x->run, usual);
}
