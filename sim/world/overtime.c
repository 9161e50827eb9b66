/* SPDX-License-Identifier: Apache-2.0 */
/* Waits for recovery after `duration`: see overtime.h. */
#include "sim/world/overtime.h"

#include "sim/history/workload.h"
#include "sim/verb.h"
#include "sim/world/calm.h"
#include "sim/world/goals.h"
#include "sim/world/world_inside.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#define STEP            (100 * MUSTER_MILLISECOND)
#define PATIENCE_FACTOR 4
#define PATIENCE_MIN    (120 * MUSTER_SECOND) /* twice the longest of the usual timeouts */
#define QUIET_MIN       MUSTER_SECOND /* a program that has just started has had no time to fail */

/* A link that is at least this bad counts as broken. */
#define BROKEN_LOSS_PPM (MUSTER_PPM / 2)
#define BROKEN_LATENCY  (500 * MUSTER_MILLISECOND)

void recovery_report(struct recovery_status *status, enum recovery_level level, const char *format,
                     ...)
{
    va_list arguments;
    assert(level != RECOVERY_DONE);
    if (level <= status->level)
        return;
    status->level = level;
    va_start(arguments, format);
    (void)vsnprintf(status->text, sizeof status->text, format, arguments);
    va_end(arguments);
}

bool overtime_create(struct muster_world *w)
{
    return (w->scenario->recovery != MUSTER_RECOVERY_REQUIRED && w->scenario->final_count == 0) ||
           overtime_require(w);
}

bool overtime_require(struct muster_world *w)
{
    if (w->overtime)
        return true;
    w->overtime = muster_arena_take(w->arena, sizeof *w->overtime);
    if (w->overtime)
        w->overtime->first_fault = MUSTER_NEVER;
    return w->overtime;
}

void overtime_await(struct muster_world *w, struct recovery_condition *c, const char *name)
{
    assert(name);
    if (!w->overtime || c->name)
        return;
    c->name = name;
    c->next = w->overtime->conditions;
    w->overtime->conditions = c;
}

bool overtime_has_begun(const struct muster_world *w)
{
    return w->overtime && w->end > w->scenario->duration;
}

muster_dur overtime_patience(const struct muster_scenario *s)
{
    return muster_time_max(PATIENCE_FACTOR * s->duration, PATIENCE_MIN);
}

/* ---- what the scenario rules out ---- */

/* When the last `for` runs out; 0: none is running. */
static muster_time end_of_faults(struct muster_world *w)
{
    muster_time end = 0;
    for (uint32_t i = 0; w->active_faults > 0 && i < w->queue.count; i++) {
        const uint32_t slot = muster_queue_slot(w->queue.heap[i]);
        if (!(slot & MUSTER_QUEUE_TIMER) && world_at(w, slot)->type == EV_ENTRY_END)
            end = muster_time_max(end, w->queue.heap[i].time);
    }
    return end;
}

static bool has_lasting_fault(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        for (enum node_parameter dns = NODE_DNS_DELAY; dns <= NODE_DNS_STALE; dns++)
            if (layers_value(w->process[p].layers, dns, 0))
                return true;
    for (uint32_t i = 0; i < w->endpoints * w->endpoints; i++)
        if (w->traffic[i].layers &&
            (w->link[i].loss_ppm >= BROKEN_LOSS_PPM || w->link[i].latency.min >= BROKEN_LATENCY))
            return true;
    return world_is_disturbed(w);
}

static bool stays_down(const struct process *x)
{
    return !x->removed && layers_value(x->layers, NODE_DOWN, false);
}

/* Why a correct system may fail to recover in this run; null: it must recover. */
static const char *find_excuse(const struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t p = 0; p < w->process_count; p++)
        if (stays_down(&w->process[p]))
            return "the timeline leaves a node down";
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_timeline_verb *verb = muster_verbs[s->timeline[i].verb];
        if (w->entry[i].fired && verb->breaks &&
            verb->breaks(s, &s->timeline[i]) & (MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE))
            return "the timeline destroys synced data or duplicates a node";
    }
    return s->recovery == MUSTER_RECOVERY_WAIVED ? "`recovery` is false" : NULL;
}

/* ---- waiting ---- */

static void conclude(struct overtime *x, enum overtime_stage stage, const char *reason,
                     const char *detail)
{
    struct muster_text t = muster_text_in(x->text, sizeof x->text);
    muster_text_add(&t, reason);
    muster_text_add(&t, detail ? ", and " : "");
    muster_text_add(&t, detail ? detail : "");
    x->stage = stage;
}

static void give_up(struct muster_world *w, const struct recovery_status *status)
{
    const bool had_fault = w->overtime->first_fault != MUSTER_NEVER;
    const char *excuse = find_excuse(w);
    char waited[64];
    (void)snprintf(waited, sizeof waited, "waited %" PRIu64 " s %s",
                   (w->now - muster_world_calm_since(w)) / MUSTER_SECOND,
                   had_fault ? "after the last fault" : "without any fault");
    conclude(w->overtime,
             excuse || status->level == RECOVERY_UNCERTAIN ? OVERTIME_RULED_OUT
                                                           : OVERTIME_NOT_RECOVERED,
             excuse ? excuse : waited, status->text);
}

static void await_recovery(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    const muster_time heals = end_of_faults(w), calm = muster_world_calm_since(w);
    struct recovery_status status = {0};
    if (heals > 0 && heals <= s->duration + overtime_patience(s))
        return;
    if (has_lasting_fault(w)) {
        conclude(w->overtime, OVERTIME_RULED_OUT,
                 heals > 0 ? "a fault outlasts the run; shorten its `for`, or raise `duration`"
                           : "a fault never ends; give it a `for`",
                 NULL);
        return;
    }
    if (w->now < calm + QUIET_MIN)
        return;
    for (uint32_t p = 0; w->outside && p < w->process_count; p++)
        if (!stays_down(&w->process[p]))
            w->host->check_recovery(w->outside, p, &status);
    for (const struct recovery_condition *c = w->overtime->conditions; c; c = c->next)
        if (!c->held || c->held_at < calm)
            recovery_report(&status, RECOVERY_STUCK, "%s does not hold%s", c->name, c->reason);
    if (w->recorder)
        muster_workload_check_recovery(w, &status);
    if (status.level == RECOVERY_DONE)
        w->overtime->stage = OVERTIME_CHECKING;
    else if (w->now >= muster_time_max(calm, s->duration) + overtime_patience(s) ||
             (s->final_count == 0 && find_excuse(w)))
        give_up(w, &status);
}

bool overtime_extend(struct muster_world *w)
{
    struct overtime *x = w->overtime;
    assert(w->now == w->end && !w->failed);
    if (w->outside && !w->host->check_recovery)
        conclude(x, OVERTIME_RULED_OUT, "it needs virtual time", NULL);
    if (x->awaits_host && !overtime_has_begun(w)) /* a test template expects all faults to end */
        timeline_keep_quiet(w, MUSTER_NEVER);
    if (x->stage == OVERTIME_RECOVERING)
        await_recovery(w);
    if (x->stage == OVERTIME_CHECKING)
        final_checks_advance(w);
    if (x->stage != OVERTIME_RECOVERING && x->stage != OVERTIME_CHECKING)
        return false;
    w->end += STEP;
    return true;
}

/* ---- the property ---- */

const char *overtime_unexercised(const struct muster_world *w, const struct muster_property *p)
{
    const bool is_ours = p == &muster_recovery_property || p == &muster_finally_property;
    return is_ours && w->overtime ? w->overtime->text : NULL;
}

static void judge_recovery(void *self, struct muster_world *w)
{
    const bool is_decided = w->overtime && w->overtime->stage >= OVERTIME_NOT_RECOVERED;
    (void)self;
    /* In a finding, the search wrote the key, and the user does not rely on it. */
    if (!w->scenario->lenient && !muster_doc_get(w->scenario->root, "finding"))
        muster_goal(w, "the faults end, so that `recovery` can be checked", is_decided);
    if (!is_decided)
        return;
    muster_judged(w);
    if (w->overtime->stage == OVERTIME_NOT_RECOVERED)
        muster_violated(w, "%s", w->overtime->text);
}

const struct muster_property muster_recovery_property = {
    .name = "recovery",
    .rule = "after the faults, nodes are ready, none is in a crash loop, and final reads succeed",
    .explain = "Checked by searches, and by scenarios with `recovery: true` or `finally`. Before "
               "it fails, the run continues for four times its `duration`, and at least two "
               "minutes. A fault that never ends, or that destroys synced data, excuses the "
               "system. `recovery: false` turns the check off.",
    .class = MUSTER_LIVENESS,
    .kinds = (const uint16_t[]){0},
    .end = judge_recovery,
};
