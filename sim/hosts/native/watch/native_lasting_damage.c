/* SPDX-License-Identifier: Apache-2.0 */
/* Fails a run whose faults have done lasting damage (native_damage_signs.h).
 *
 * A sign at the end of a run is only a suspicion, because a backoff, a lease or a circuit breaker
 * looks the same. Up to three other runs decide, so that this one and its hash stay as they are:
 *
 *   1. A control run shows whether the sign needs a fault.
 *   2. The same run is repeated, and goes on until each sign has cleared or has outlasted its wait.
 *   3. A control run of that length shows whether time alone brings the sign about. */
#include "sim/hosts/native/watch/native_damage_signs.h"

#include "sim/control.h"
#include "sim/os/external_tool.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/observe/goals.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>

#define WAIT         (600 * MUSTER_SECOND) /* long leases and circuit breakers last minutes */
#define FLOOD_WAIT   (120 * MUSTER_SECOND) /* a flood does its harm even if it ends later */
#define RESTART_WAIT (60 * MUSTER_SECOND)
#define WAIT_MIN     (5 * MUSTER_SECOND) /* after a run that has waited for something else */
#define IMPATIENCE   12                  /* divides the waits; see recovery_wait_is_overdue */
#define EVENTS_MAX   (UINT64_C(1) << 40) /* the waits bound these runs */

/* The question to any of the three runs, and then its answer. */
struct watch {
    muster_time from, until; /* the end of the first run; the least length of this one */
    struct damage_signs signs;
    struct outcome {
        enum { WATCHED, RESTARTED, CLEARED, LASTED } state;
        muster_time deadline; /* of that state, or when it was reached */
    } outcome[DAMAGE_SIGNS_MAX];
    struct census census; /* before any restart */
    bool has_restarted;
};

/* The state of a run that has ended with suspicions. */
struct lasting_damage {
    struct damage_signs signs;
    uint32_t stage; /* the number of questions that have been taken into account */
};

/* ---- suspicion ---- */

/* Otherwise the run without faults is no standard. */
static bool is_restored(const struct native_run *run)
{
    const struct muster_world *w = run->world;
    for (const struct native_node *n = run->node; n < run->node + run->scenario->members; n++)
        if (n->now.phase == NATIVE_DOWN && !n->now.restart_at)
            return false;
    return recovery_wait_is_restored(w) && recovery_wait_has_recovered(w) &&
           !world_is_disturbed(w) && !recovery_wait_is_impaired(w);
}

bool native_is_flooding(void *self)
{
    const struct native_run *run = self;
    const struct muster_world *w = run->world;
    struct damage_signs signs = {0};
    if (!w->recovery || run->scenario->recovery == MUSTER_RECOVERY_WAIVED || world_is_disturbed(w))
        return false;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].now.phase == NATIVE_DOWN)
            return false;
    run->census->now = native_now();
    damage_signs_find(run, w->recovery->harmless, &signs);
    for (uint32_t i = 0; i < signs.count; i++)
        if (signs.at[i].kind == SIGN_FLOODING)
            return true;
    return false;
}

void native_lasting_damage_finish(struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    const struct muster_world *w = run->world;
    if (w->failed || w->now < w->end || s->is_trial || s->luck_count > 0 || !w->recovery ||
        s->recovery == MUSTER_RECOVERY_WAIVED)
        return;
    for (uint32_t p = 0; p < s->members; p++)
        if (run->node[p].config->is_test)
            return;
    native_census_take(run);
    if (!muster_has_faults(s)) {
        if (s->fuzz.choice_count == 0) /* other values may have other rates */
            damage_signs_learn_rates(run, run->census, w->recovery->harmless);
        return;
    }
    run->damage = muster_memory_take(&run->memory, sizeof *run->damage);
    damage_signs_find(run, w->recovery->harmless, &run->damage->signs);
    const bool is_judged = is_restored(run);
    if (is_judged || run->damage->signs.count > 0)
        muster_remark(run->world, is_judged,
                      "lasting damage was not judged, because a node or link stays changed");
    if (!is_judged)
        run->damage->signs.count = 0;
}

/* ---- in the other runs ---- */

static void take_census(const struct muster_world *w, void *data)
{
    const struct native_run *run = w->outside;
    struct watch *x = data;
    native_census_take(run);
    if (!x->has_restarted)
        x->census = *run->census;
}

/* A server with a thread for each connection has fewer threads if its clients hold fewer
 * connections. Unlike a lost thread, those do not come back with a restart. */
static void restart_for_threads(struct native_run *run, struct watch *x)
{
    take_census(run->world, x);
    x->has_restarted = true;
    for (uint32_t i = 0; i < x->signs.count; i++) {
        struct native_node *n = &run->node[x->signs.at[i].node];
        if (x->outcome[i].state != WATCHED)
            continue;
        x->outcome[i] = (struct outcome){RESTARTED, native_now() + RESTART_WAIT};
        if (n->now.phase != NATIVE_DOWN)
            muster_outside_died(run->world, n->index);
        n->now.restart_at = native_now() + MUSTER_SECOND;
        native_wake_at(run, 0);
    }
}

/* Returns whether a sign is yet to be decided. One that is due for the restart is not. */
static bool advance(struct native_run *run, struct watch *x, uint32_t i)
{
    struct damage_sign *sign = &x->signs.at[i];
    struct outcome *o = &x->outcome[i];
    const struct census *c = run->census;
    const bool is_due = c->now >= o->deadline;
    if (o->state == RESTARTED && is_due) {
        const bool is_cured = c->node[sign->node].threads > x->census.node[sign->node].threads;
        *o = (struct outcome){is_cured ? LASTED : CLEARED, c->now - RESTART_WAIT};
    } else if (o->state == WATCHED && damage_sign_has_cleared(run, sign, x->from)) {
        *o = (struct outcome){CLEARED, c->now};
    } else if (o->state == WATCHED && is_due && sign->kind != SIGN_THREAD) {
        o->state = LASTED;
        if (sign->kind == SIGN_FLOODING)
            sign->level = census_recent_calls(c, census_find(c, sign->node, sign->habit));
    }
    return o->state == RESTARTED || (o->state == WATCHED && !is_due);
}

static bool keeps_watching(void *host, void *data)
{
    struct native_run *run = host;
    struct watch *x = data;
    bool is_open = false, needs_restart = false;
    if (native_now() < x->until)
        return true;
    native_census_take(run);
    for (uint32_t i = 0; i < x->signs.count; i++) {
        is_open |= advance(run, x, i);
        needs_restart |= x->outcome[i].state == WATCHED;
    }
    if (!is_open && needs_restart)
        restart_for_threads(run, x);
    return is_open || needs_restart;
}

/* ---- the verdict ---- */

/* Null while the question is open. */
static const struct muster_question *ask(struct native_run *run, enum muster_topic topic,
                                         struct watch *x)
{
    struct muster_question q = {topic, muster_without_faults(run->scenario, &run->memory), x,
                                sizeof *x, take_census, keeps_watching};
    if (topic == MUSTER_ASK_SIGNS_LAST) {
        q.scenario.timeline = run->scenario->timeline;
        q.scenario.entry_count = run->scenario->entry_count;
    }
    q.scenario.final_count = run->scenario->final_count;
    q.scenario.events_max = EVENTS_MAX;
    return native_ask(run, &q);
}

static muster_dur shortened(const struct muster_scenario *s, muster_dur wait)
{
    return s->is_impatient ? wait / IMPATIENCE : wait;
}

static const struct muster_question *ask_longer_run(struct native_run *run, struct watch *x)
{
    const struct muster_scenario *s = run->scenario;
    const muster_time calm = muster_time_max(s->duration, muster_world_calm_since(run->world));
    x->from = x->until = run->census->now;
    x->signs = run->damage->signs;
    for (uint32_t i = 0; i < x->signs.count; i++) {
        const muster_dur wait = x->signs.at[i].kind == SIGN_FLOODING
                                    ? FLOOD_WAIT
                                    : muster_time_max(WAIT, recovery_wait_limit(s));
        x->outcome[i].deadline = muster_time_max(calm + shortened(s, wait), x->from + WAIT_MIN);
    }
    return ask(run, MUSTER_ASK_SIGNS_LAST, x);
}

static const struct muster_question *ask_longer_control(struct native_run *run, struct watch *x)
{
    muster_dur wait = FLOOD_WAIT;
    for (uint32_t i = 0; i < run->damage->signs.count; i++)
        wait = run->damage->signs.at[i].kind == SIGN_FLOODING ? wait : WAIT;
    x->until = run->scenario->duration + shortened(run->scenario, wait);
    return ask(run, MUSTER_ASK_SIGNS_CONTROL, x);
}

static void drop_usual(struct native_run *run, const struct census *seen,
                       const struct watch *control, muster_time until)
{
    struct damage_signs *all = &run->damage->signs;
    uint32_t kept = 0;
    for (const struct damage_sign *sign = all->at; sign < all->at + all->count; sign++) {
        if (damage_sign_is_usual(run, sign, seen, &control->census, until))
            harmless_signs_add(run->world->recovery->harmless,
                               (struct harmless_sign){sign->key, MUSTER_NEVER});
        else
            all->at[kept++] = *sign;
    }
    all->count = kept;
}

static void drop_cleared(struct native_run *run, const struct watch *longer)
{
    struct damage_signs *all = &run->damage->signs;
    all->count = 0;
    for (uint32_t i = 0; i < longer->signs.count; i++) {
        const struct damage_sign *sign = &longer->signs.at[i];
        const muster_dur age = muster_time_since(longer->outcome[i].deadline, sign->since);
        if (longer->outcome[i].state == CLEARED)
            harmless_signs_add(run->world->recovery->harmless,
                               (struct harmless_sign){sign->key, age});
        else
            all->at[all->count++] = *sign;
    }
}

static const char *describe(struct native_run *run, const struct damage_sign *sign)
{
    struct muster_memory *m = &run->memory;
    const char *name = run->node[sign->node].name;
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

static const char *waiver_for(struct native_run *run, const struct damage_sign *sign)
{
    const char *group = run->scenario->groups[run->node[sign->node].config->group].name;
    const char *key = sign->kind == SIGN_THREAD
                          ? "child_crash: ignore"
                          : muster_tool_format(&run->memory, "may_stay: [%s]",
                                               damage_kind_name(sign->kind));
    return muster_tool_format(&run->memory, "to allow it, add `%s` to %s%s", key,
                              group ? "the group " : "cluster.config", group ? group : "");
}

static void report(struct native_run *run, const struct watch *longer)
{
    const struct damage_sign *sign = &run->damage->signs.at[0];
    struct muster_world *w = run->world;
    muster_time at = 0;
    for (uint32_t i = 0; i < longer->signs.count; i++)
        if (longer->signs.at[i].key == sign->key && longer->signs.at[i].node == sign->node)
            at = longer->outcome[i].deadline;
    w->recovery->gave_up_early |= run->scenario->is_impatient;
    /* Whichever error has ended a thread, it is the same bug. */
    recovery_wait_defer(
        w, &muster_recovery_property,
        EVIDENCE(LASTING_DAMAGE, .detail = damage_kind_name(sign->kind),
                 .node = run->node[sign->node].name, .subject = sign->subject,
                 .quote = sign->kind == SIGN_THROWING ? sign->error : NULL),
        muster_tool_format(&run->memory,
                           "in a longer run, %" PRIu64 " s after the last fault, %s; that does not "
                           "happen without faults; %s",
                           muster_time_since(at, muster_world_calm_since(w)) / MUSTER_SECOND,
                           describe(run, sign), waiver_for(run, sign)));
}

/* Whether the question has an answer. A run that could not finish leaves this one unjudged. */
static bool is_answered(struct native_run *run, const struct muster_question *q)
{
    const struct damage_sign *sign = &run->damage->signs.at[0];
    if (q && q->answer == MUSTER_UNFINISHED)
        world_fail_with(run->world, MUSTER_CAUSE_LIMIT, "limits",
                        EVIDENCE(LASTING_DAMAGE, .detail = "unconfirmed"),
                        muster_tool_format(&run->memory,
                                           "at the end, %s, and the run that would show whether "
                                           "that lasts could not finish: %s; %s",
                                           describe(run, sign), q->problem, waiver_for(run, sign)),
                        (struct muster_mark){0});
    return q && q->answer == MUSTER_ANSWERED;
}

void native_lasting_damage_judge(struct native_run *run)
{
    struct lasting_damage *x = run->damage;
    if (!x || x->signs.count == 0 || run->world->failed || run->world->recovery->deferred.property)
        return;
    struct watch *order = muster_memory_take(&run->memory, sizeof *order);
    const struct muster_question *q;
    if (x->stage == 0) {
        if (!is_answered(run, q = ask(run, MUSTER_ASK_SIGNS_USUAL, order)))
            return;
        drop_usual(run, run->census, q->data, damage_end_of_load(run->scenario));
        x->stage++;
    }
    if (x->stage == 1 && x->signs.count > 0) {
        if (!is_answered(run, q = ask_longer_run(run, order)))
            return;
        drop_cleared(run, q->data);
        memset(order, 0, sizeof *order);
        x->stage++;
    }
    if (x->signs.count == 0 || !is_answered(run, q = ask_longer_control(run, order)))
        return;
    const struct watch *longer = run->questions.asked[MUSTER_ASK_SIGNS_LAST]->data;
    drop_usual(run, &longer->census, q->data, MUSTER_NEVER);
    if (x->signs.count > 0)
        report(run, longer);
}
