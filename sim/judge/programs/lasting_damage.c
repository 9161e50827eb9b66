/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for a run whose faults have done lasting damage (damage_signs.h).
 *
 * A sign at the end of a run is only a suspicion, because a backoff, a lease or a circuit breaker
 * looks the same. Up to three other runs decide, so that this one and its hash stay as they are:
 *
 *   1. A control run shows whether the sign needs a fault.
 *   2. The same run is repeated, and goes on until each sign has cleared or has outlasted its wait.
 *   3. A control run of that length shows whether time alone brings the sign about. */
#include "sim/control.h"
#include "sim/judge/programs/damage_signs.h"
#include "sim/judge/rows.h"
#include "sim/judge/thresholds.h"

#include <inttypes.h>

constexpr uint64_t EVENTS_MAX = UINT64_C(1) << 40; /* the waits bound these runs */

/* ---- in the other runs ---- */

/* Returns whether a sign is yet to be decided. One that is due for the restart is not. */
static bool advance(const struct sign_facts *run, struct sign_watch *x, uint32_t i)
{
    struct damage_sign *sign = &x->signs.at[i];
    struct sign_outcome *o = &x->outcome[i];
    const struct census *c = run->census;
    const bool is_due = c->now >= o->deadline;
    if (o->state == SIGN_RESTARTED && is_due) {
        const bool is_cured = c->node[sign->node].threads > x->census.node[sign->node].threads;
        *o = (struct sign_outcome){is_cured ? SIGN_LASTED : SIGN_CLEARED, c->now - RESTART_WAIT};
    } else if (o->state == SIGN_WATCHED && damage_sign_has_cleared(run, sign, x->from)) {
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
        x->outcome[i] = (struct sign_outcome){SIGN_RESTARTED, run->census->now + RESTART_WAIT};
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

/* ---- messages ---- */

static const char *describe(const struct judge_case *c, const struct damage_sign *sign)
{
    struct muster_memory *m = c->memory;
    const char *name = c->facts->programs->nodes[sign->node].name;
    switch (sign->kind) {
    case SIGN_THREAD:
        return muster_tool_format(m, "%s still lacks its thread '%s', which died of %s", name,
                                  sign->subject,
                                  sign->error[0] ? sign->error : "an uncaught exception");
    case SIGN_THROWING:
        return muster_tool_format(m, "%s keeps printing a stack trace: %s", name, sign->error);
    case SIGN_FLOODING:
        return muster_tool_format(m, "%s still sends %s %" PRIu64 " times a second", name,
                                  sign->subject, sign->level * MUSTER_SECOND / CENSUS_WINDOW);
    case SIGN_LEADERLESS:
        return muster_tool_format(m, "still no node leads in the election of %s", name);
    case SIGN_SILENT:
        break;
    }
    return muster_tool_format(m, "%s still sends nothing", name);
}

static const char *waiver_for(const struct judge_case *c, const struct damage_sign *sign)
{
    const char *group =
        c->facts->scenario->groups[c->facts->programs->kin[sign->node].group].name;
    const char *key = sign->kind == SIGN_THREAD
                          ? "child_crash: ignore"
                          : muster_tool_format(c->memory, "may_stay: [%s]",
                                               damage_kind_name(sign->kind));
    return muster_tool_format(c->memory, "to allow it, add `%s` to %s%s", key,
                              group ? "the group " : "cluster.config", group ? group : "");
}

static void report(const struct judge_case *c, const struct damage_sign *sign,
                   const struct sign_watch *longer)
{
    muster_time at = 0;
    for (uint32_t i = 0; i < longer->signs.count; i++)
        if (longer->signs.at[i].key == sign->key && longer->signs.at[i].node == sign->node)
            at = longer->outcome[i].deadline;
    c->result->shortcuts |= c->facts->shortcuts & MUSTER_SHORT_WAITS;
    /* Whichever error has ended a thread, it is the same bug. */
    judge_fail(c, MUSTER_CAUSE_UNMET, muster_recovery_property.name,
               EVIDENCE(LASTING_DAMAGE, .detail = damage_kind_name(sign->kind),
                        .node = c->facts->programs->nodes[sign->node].name,
                        .subject = sign->subject,
                        .quote = sign->kind == SIGN_THROWING ? sign->error : nullptr),
               JUDGE_TEXT(c, "in a longer run, %" PRIu64 " s after the last fault, %s; that does "
                             "not happen without faults; %s",
                          muster_time_since(at, c->facts->faults.ended) / MUSTER_SECOND,
                          describe(c, sign), waiver_for(c, sign)));
}

/* ---- the rule ---- */

struct suspicion {
    const struct judge_case *c;
    struct sign_facts run;
    struct damage_signs signs; /* that are left */
};

/* A link that stays slow may make a correct program time out, retry or lose its elections, but it
 * neither silences one nor kills its thread. */
static bool link_may_explain(const struct suspicion *x, const struct damage_sign *sign)
{
    return !x->c->facts->faults.is_restored && sign->kind != SIGN_SILENT &&
           sign->kind != SIGN_THREAD;
}

/* Whether the control runs for the signs that are left keep the links as they stay. */
static bool keeps_links(const struct suspicion *x)
{
    for (uint32_t i = 0; i < x->signs.count; i++)
        if (!link_may_explain(x, &x->signs.at[i]))
            return false;
    return true;
}

/* Returns the answer. Null if there is none yet, or none at all; a run that could not finish leaves
 * this one not judged. */
static const struct sign_watch *ask(const struct suspicion *x, enum muster_topic topic,
                                    struct sign_watch *order)
{
    const struct judge_case *c = x->c;
    const struct muster_scenario *s = x->run.scenario;
    struct muster_question question = {topic,
                                       keeps_links(x) ? muster_with_lasting_links(s, c->memory)
                                                      : muster_without_faults(s, c->memory),
                                       order, sizeof *order};
    if (topic == MUSTER_ASK_SIGNS_LAST) {
        question.scenario.timeline = s->timeline;
        question.scenario.entry_count = s->entry_count;
    }
    question.scenario.final_count = s->final_count;
    question.scenario.events_max = EVENTS_MAX;
    const struct muster_question *q = judge_ask(c, &question);
    if (q && q->answer == MUSTER_UNFINISHED)
        judge_fail(c, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS,
                   EVIDENCE(LASTING_DAMAGE, .detail = "unconfirmed"),
                   JUDGE_TEXT(c, "at the end, %s, and the run that would show whether that lasts "
                                 "could not finish: %s; %s",
                              describe(c, x->signs.at), q->problem, waiver_for(c, x->signs.at)));
    return q && q->answer == MUSTER_ANSWERED ? q->data : nullptr;
}

static muster_dur shortened(const struct suspicion *x, muster_dur wait)
{
    return x->c->facts->shortcuts & MUSTER_SHORT_WAITS ? wait / SHORT_DIVISOR : wait;
}

static const struct sign_watch *ask_longer_run(const struct suspicion *x)
{
    const struct muster_scenario *s = x->run.scenario;
    const muster_time calm = muster_time_max(s->duration, x->run.faults_ended);
    struct sign_watch *order = muster_memory_take(x->c->memory, sizeof *order);
    order->from = order->until = x->run.census->now;
    order->signs = x->signs;
    for (uint32_t i = 0; i < x->signs.count; i++) {
        const muster_dur wait = x->signs.at[i].kind == SIGN_FLOODING
                                    ? FLOOD_WAIT
                                    : muster_time_max(SIGN_WAIT, recovery_wait_limit(s));
        order->outcome[i].deadline =
            muster_time_max(calm + shortened(x, wait), order->from + SIGN_WAIT_MIN);
    }
    return ask(x, MUSTER_ASK_SIGNS_LAST, order);
}

static const struct sign_watch *ask_longer_control(const struct suspicion *x)
{
    struct sign_watch *order = muster_memory_take(x->c->memory, sizeof *order);
    muster_dur wait = FLOOD_WAIT;
    for (uint32_t i = 0; i < x->signs.count; i++)
        wait = x->signs.at[i].kind == SIGN_FLOODING ? wait : SIGN_WAIT;
    order->until = x->run.scenario->duration + shortened(x, wait);
    return ask(x, MUSTER_ASK_SIGNS_CONTROL, order);
}

/* These two return whether any sign is left. */
static bool drop_usual(struct suspicion *x, const struct census *seen,
                       const struct sign_watch *control, muster_time until)
{
    struct damage_signs *all = &x->signs;
    struct harmless_signs *harmless = keeps_links(x) ? nullptr : x->c->result->harmless;
    uint32_t kept = 0;
    for (const struct damage_sign *sign = all->at; sign < all->at + all->count; sign++) {
        if (damage_sign_is_usual(&x->run, sign, seen, &control->census, until))
            harmless_signs_add(harmless, (struct harmless_sign){sign->key, MUSTER_NEVER});
        else
            all->at[kept++] = *sign;
    }
    return (all->count = kept) > 0;
}

static bool drop_cleared(struct suspicion *x, const struct sign_watch *longer)
{
    x->signs.count = 0;
    for (uint32_t i = 0; i < longer->signs.count; i++) {
        const struct damage_sign *sign = &longer->signs.at[i];
        const muster_dur age = muster_time_since(longer->outcome[i].deadline, sign->since);
        if (longer->outcome[i].state == SIGN_CLEARED)
            harmless_signs_add(x->c->result->harmless, (struct harmless_sign){sign->key, age});
        else
            x->signs.at[x->signs.count++] = *sign;
    }
    return x->signs.count > 0;
}

static void follow_up(struct suspicion *x)
{
    const struct sign_watch *usual = ask(x, MUSTER_ASK_SIGNS_USUAL, nullptr);
    if (!usual || !drop_usual(x, x->run.census, usual, damage_end_of_load(x->run.scenario)))
        return;
    const struct sign_watch *longer = ask_longer_run(x);
    if (!longer || !drop_cleared(x, longer))
        return;
    const bool has_kept_links = keeps_links(x);
    usual = ask_longer_control(x);
    if (!usual || !drop_usual(x, &longer->census, usual, MUSTER_NEVER))
        return;
    for (const struct damage_sign *sign = x->signs.at; sign < x->signs.at + x->signs.count; sign++)
        if (has_kept_links || !link_may_explain(x, sign))
            report(x->c, sign, longer); /* the first one counts */
    if (x->c->result->decision == JUDGE_PASS)
        judge_note(x->c, MUSTER_GOAL_NOTE, false,
                   "lasting damage was judged only in part, because a link stays changed");
}

void rule_lasting_damage(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct muster_scenario *s = f->scenario;
    const struct program_facts *p = f->programs;
    if (!p->census || s->is_trial || s->luck_count > 0 || s->recovery == MUSTER_RECOVERY_WAIVED)
        return;
    for (uint32_t i = 0; i < s->members; i++)
        if (p->nodes[i].is_test)
            return;
    struct suspicion *x = muster_memory_take(c->memory, sizeof *x);
    x->c = c;
    x->run = (struct sign_facts){s, p->census, p->kin, f->faults.ended};
    c->result->harmless = muster_memory_take(c->memory, sizeof *c->result->harmless);
    if (!muster_has_faults(s)) {
        if (s->fuzz.choice_count == 0) /* other values may have other rates */
            damage_signs_learn_rates(&x->run, p->census, c->result->harmless);
        return;
    }
    damage_signs_find(&x->run, f->wait->harmless, &x->signs);
    const bool is_judged = f->faults.has_recovered && !p->has_lost_node;
    if (is_judged || x->signs.count > 0)
        judge_note(c, MUSTER_GOAL_NOTE, is_judged,
                   "lasting damage was not judged, because a node is away or a fault never ends");
    if (is_judged && x->signs.count > 0 && !f->is_stopped && !f->has_open_failure)
        follow_up(x);
}
