/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the commands under `finally`, one at a time, and retries them: see recovery_wait.h. */
#include "sim/judge/recovery/recovery_wait.h"

#include "sim/history/history_properties.h"
#include "sim/judge/end_of_properties.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/recovery/retries.h"
#include "sim/judge/thresholds.h"
#include "sim/shortcuts.h"
#include "sim/world/world_inside.h"

muster_dur retry_pause(struct muster_world *w, muster_dur spent, muster_dur within)
{
    const muster_dur brief = recovery_wait_patience(w->scenario) / SHORT_DIVISOR;
    const muster_dur limit = w->shortcuts & MUSTER_SHORT_WAITS ? muster_time_min(within, brief)
                                                               : within;
    if (spent < limit)
        return muster_time_min(muster_time_max(CHECK_PAUSE_MIN, spent * CHECK_PAUSE_FACTOR),
                               limit - spent);
    w->shortcuts_taken |= spent < within ? MUSTER_SHORT_WAITS : 0;
    return MUSTER_NEVER;
}

bool final_check_is(const struct muster_world *w, const struct muster_entry *e)
{
    return w->recovery && w->recovery->check.is_running &&
           e == &w->scenario->finals[w->recovery->check.index];
}

/* Lost items come first in the verdict, so a run with short waits does not retry after them. */
static bool is_decided(struct muster_world *w)
{
    const char *name = muster_history_properties[MUSTER_RULE_NO_LOST].name;
    const uint32_t index = property_index(w, name);
    const bool has_lost = (w->shortcuts & MUSTER_SHORT_WAITS) && index < w->use_count &&
                          !judge_looks_past(w->scenario, name, 0) &&
                          property_fails_at_end(w, index, &(struct world_failure){0});
    w->shortcuts_taken |= has_lost ? MUSTER_SHORT_WAITS : 0;
    return has_lost;
}

void final_check_ended(struct muster_world *w, uint32_t node, const char *problem,
                       const struct muster_evidence *e)
{
    struct recovery_wait *x = w->recovery;
    assert(x->stage == RECOVERY_WAIT_CHECKING && x->check.is_running);
    const muster_dur within = w->scenario->finals[x->check.index].lasts;
    const muster_dur pause = problem && !is_decided(w)
                                 ? retry_pause(w, w->now - x->check.began, within)
                                 : MUSTER_NEVER;
    x->check.is_running = false;
    const bool goes_on =
        w->scenario->is_trial ||
        judge_looks_past(w->scenario, muster_finally_property.name, x->check.index);
    if (!problem || (goes_on && pause == MUSTER_NEVER)) {
        muster_member_set_add(&x->check.passed, node);
        x->check.began = 0;
    } else if (pause != MUSTER_NEVER) {
        x->check.next_attempt = w->now + pause;
    } else {
        struct muster_text t = muster_text_in(x->text, sizeof x->text);
        muster_text_add(&t, problem);
        x->evidence = *e;
        x->stage = RECOVERY_WAIT_CHECK_FAILED;
    }
}

/* The next selected node on which the check has yet to pass, or MUSTER_ANY. */
static uint32_t next_node(struct muster_world *w, const struct muster_entry *e)
{
    uint32_t found[SELECTION_MAX];
    const uint32_t count = select_processes(w, &e->who, found);
    for (uint32_t i = 0; i < count; i++)
        if (!muster_member_set_has(w->recovery->check.passed, found[i]) &&
            !layers_value(w->process[found[i]].layers, NODE_DOWN, false))
            return found[i];
    return MUSTER_ANY;
}

static void rule_out(struct recovery_wait *x, const struct muster_entry *e)
{
    struct muster_text t = muster_text_in(x->text, sizeof x->text);
    muster_text_add(&t, "no node is up for ");
    muster_text_add(&t, e->text);
    x->stage = RECOVERY_WAIT_RULED_OUT;
}

static void attempt(struct muster_world *w, const struct muster_entry *e, uint32_t node)
{
    struct recovery_wait *x = w->recovery;
    if (x->check.began == 0)
        x->check.began = w->now;
    x->check.is_running = w->process[node].running && w->process[node].begun;
    if (x->check.is_running)
        w->host->exec(w->outside, node, e);
    else if (w->now > x->check.began + e->lasts + recovery_wait_limit(w->scenario))
        rule_out(x, e); /* until then, `restart_after` may bring the node back */
}

void final_checks_advance(struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    assert(x->stage == RECOVERY_WAIT_CHECKING);
    if (x->check.is_running || w->now < x->check.next_attempt)
        return;
    for (; x->check.index < w->scenario->final_count; x->check.index++) {
        const struct muster_entry *e = &w->scenario->finals[x->check.index];
        const uint32_t node = next_node(w, e);
        if (node != MUSTER_ANY) {
            attempt(w, e, node);
            return;
        }
        if (muster_member_set_count(x->check.passed) == 0 && !w->scenario->is_trial) {
            rule_out(x, e);
            return;
        }
        memset(&x->check.passed, 0, sizeof x->check.passed);
    }
    if (!x->awaits_host)
        x->stage = RECOVERY_WAIT_PASSED;
}

static void judge_checks(void *, struct muster_world *w)
{
    const struct recovery_wait *x = w->recovery;
    if (w->scenario->final_count == 0 || x->stage < RECOVERY_WAIT_CHECK_FAILED)
        return;
    muster_judged(w);
    if (x->stage == RECOVERY_WAIT_CHECK_FAILED)
        world_fail_with(w, MUSTER_CAUSE_UNMET, muster_finally_property.name, &x->evidence, x->text,
                        w->scenario->finals[x->check.index].mark);
}

const struct muster_property muster_finally_property = {
    .name = "finally",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN,
    .rule = "every command under `finally` exits with 0",
    .explain = "The commands run in order after `duration`, once the faults have healed and the "
               "nodes are ready. One with `within` is retried for that long. No fault occurs "
               "during them. If a fault never ends, they cannot start, and the run is not "
               "exercised.",
    .class = MUSTER_LIVENESS,
    .kinds = (const uint16_t[]){0},
    .end = judge_checks,
};
